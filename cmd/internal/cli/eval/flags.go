package eval

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/matcher/eval/evalfaces"
	"vigie/matcher/face/onnx"
	"vigie/models"
	"vigie/node/search"
)

// The default folders of dlib's models, and of second encoders other than the recommended one.
const (
	firstDir  = "var/models"
	secondDir = "var/models-eval"
)

// secondFlags holds the flags that add a second encoder to a measurement.
type secondFlags struct{ recipe, dir string }

func (f *secondFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.recipe, "recipe", "",
		"add the second encoder of this recipe: a built-in name or a file NAME.json (default: dlib alone)")
	flags.StringVar(&f.dir, "recipe-dir", secondDir,
		"folder of the recipe's model file and of libonnxruntime.so.1, if they are not beside dlib's models")
}

// options returns the second encoder's options, or nil if none is requested. modelsDir is the folder of dlib's models.
func (f secondFlags) options(modelsDir string) (*onnx.Options, error) {
	if f.recipe == "" {
		return nil, nil
	}
	r, err := models.OpenRecipe(f.recipe)
	if err != nil {
		return nil, err
	}
	library, err := search.RuntimeLibrary()
	if err != nil {
		return nil, err
	}
	holdsModel := func(dir string) bool {
		_, err := os.Stat(filepath.Join(dir, r.File.Name))
		return err == nil
	}
	dir := f.dir
	if beside := filepath.Dir(f.recipe); dir == secondDir && beside != "." && holdsModel(beside) {
		dir = beside
	} else if dir == secondDir && holdsModel(modelsDir) {
		dir = modelsDir
	} else if f.recipe == models.RecommendedRecipe && !holdsModel(dir) {
		return nil, hint.Wrap(fmt.Errorf("%s is not installed: %s is missing", f.recipe, r.File.Name),
			"Run %s; or name its folder with --recipe-dir.", search.InstallRecommended)
	}
	o := &onnx.Options{Library: filepath.Join(dir, library.File.Name), Model: filepath.Join(dir, r.File.Name), Recipe: r}
	if err := search.VerifyRuntime(dir); err != nil {
		if f.dir != secondDir || search.VerifyRuntime(modelsDir) != nil {
			return nil, err
		}
		o.Library = filepath.Join(modelsDir, library.File.Name)
	}
	return o, nil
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

// below returns the flags for a second cache, in a folder of the first.
func (f cacheFlags) below(name string) cacheFlags {
	if f.dir != "" {
		f.dir = filepath.Join(f.dir, name)
	}
	return f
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
