package eval

import (
	"errors"
	"fmt"
	"path/filepath"
	"runtime"

	"github.com/spf13/pflag"

	"vigie/benchmarks/evalfaces"
	"vigie/internal/cli"
	"vigie/matcher/face/onnx"
	"vigie/models"
	"vigie/models/calibrate"
)

// secondDir is the default folder of second encoders.
const secondDir = "var/models-eval"

// secondFlags holds the flags that add a second encoder to a measurement.
type secondFlags struct{ recipe, dir string }

func (f *secondFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.recipe, "recipe", "",
		"add the second encoder of this recipe: a built-in name or a file NAME.json (default: dlib alone)")
	flags.StringVar(&f.dir, "recipe-dir", secondDir, "folder of the recipe's model file and of libonnxruntime.so.1")
}

// options returns the second encoder's options, or nil if none is requested.
func (f secondFlags) options() (*onnx.Options, error) {
	if f.recipe == "" {
		return nil, nil
	}
	r, err := models.OpenRecipe(f.recipe)
	if err != nil {
		return nil, err
	}
	library, err := runtimeLibrary()
	if err != nil {
		return nil, err
	}
	return &onnx.Options{Library: filepath.Join(f.dir, library.File.Name), Model: filepath.Join(f.dir, r.File.Name), Recipe: r}, nil
}

// runtimeLibrary returns the build of the ONNX Runtime for this platform.
func runtimeLibrary() (models.Library, error) {
	platform := runtime.GOOS + "/" + runtime.GOARCH
	lib, ok := models.LibraryFor(platform)
	if !ok {
		return lib, fmt.Errorf("no build of the ONNX Runtime is known for %s", platform)
	}
	return lib, nil
}

// parts returns how the combined templates divide between the two encoders.
func (f secondFlags) parts() ([]calibrate.Part, error) {
	if f.recipe == "" {
		return nil, nil
	}
	r, err := models.OpenRecipe(f.recipe)
	if err != nil {
		return nil, err
	}
	return calibrate.PartsFor(r), nil
}

// cacheFlags holds the flags that say where templates are cached while many photos are encoded.
type cacheFlags struct {
	dir  string
	keep bool
}

func (f *cacheFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.dir, "cache", "", "private folder that keeps templates (biometric data) until the run has succeeded")
	flags.BoolVar(&f.keep, "keep-cache", false, "do not remove the templates at the end")
}

func (f cacheFlags) check() error {
	if f.keep && f.dir == "" {
		return cli.Usagef("--keep-cache needs --cache DIR")
	}
	return nil
}

// open opens the cache for a model, or returns nil if no cache is requested.
func (f cacheFlags) open(model string) (*evalfaces.Cache, error) {
	if f.dir == "" {
		return nil, nil
	}
	return evalfaces.OpenCache(f.dir, model)
}

// closeCache closes the cache of a run that ended with err. A failed run keeps the cache so that it can resume, and
// the user is told where the templates are.
func closeCache(env *cli.Env, f cacheFlags, c *evalfaces.Cache, err error) error {
	if c == nil {
		return err
	}
	keep := f.keep || err != nil
	err = errors.Join(err, c.Close(keep))
	if keep {
		env.Note("templates (biometric data) are kept in %s; remove them when you no longer need them", f.dir)
	}
	return err
}
