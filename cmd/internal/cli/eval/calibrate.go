package eval

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/matcher/eval/evalfaces"
	"vigie/matcher/eval/evalnames"
	"vigie/matcher/face/apart"
	"vigie/matcher/face/onnx"
	"vigie/matcher/score"
	"vigie/models"
	"vigie/node/search"
)

// calibrateFlags holds the flags of 'vigie calibrate'.
type calibrateFlags struct {
	out, anchor, models string
	cache               cacheFlags
	second              secondFlags
}

// CalibrateCmd returns the command 'vigie calibrate'.
func CalibrateCmd(env *cli.Env) *cobra.Command {
	var f calibrateFlags
	cmd := &cobra.Command{
		Use:   "calibrate DIR --out FILE",
		Short: "Compute a face calibration from labelled photos", Args: cli.ExactArgs(1, "a folder of photos"),
		Long: `Reads DIR/<person>/<photo> or DIR/<group>/<person>/<photo> and writes a calibration.
DIR/exclude.csv lists pairs of persons to leave out. The calibration contains means,
covariance, score tables and error curves (DET). It contains no photo and no template.

You need 450 persons, 30 of them with two photos, or fewer persons with more photos. With
groups, these are of one group (west_african, if it exists), and you need 150 in the others
together and 20 in each. Without groups, fairness is unmeasured. The same folder, models and
kind of machine always give the same file.

With --recipe, the calibration is for dlib and that second encoder together. The command also
says whether they miss fewer persons than the models in force: those of the node's
configuration, or else those that a new node would run. Without --out it only compares, for
which 30 persons suffice, 10 of them with two photos.

With --cache, an interrupted run continues where it stopped. The cache folder must be yours
alone, and each template in it opens only with its photo. The templates are
removed after a successful run, unless you give --keep-cache.`,
		Example: `  vigie calibrate faces/ --out calibration.json
  vigie calibrate faces/ --recipe sface-2021dec --recipe-dir /usr/share/vigie/models --out both.json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := f.cache.check(); err != nil {
				return err
			}
			if f.out == "" && f.second.recipe == "" {
				return cli.Usagef("say where the calibration goes: --out FILE")
			}
			if f.out != "" {
				if err := checkWritable(f.out); err != nil {
					return err
				}
			}
			if f.second.recipe != "" {
				return compareEncoders(cmd.Context(), env, args[0], f)
			}
			return calibrateFaces(cmd.Context(), env, args[0], f)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&f.out, "out", "", "file to write (required without --recipe)")
	flags.StringVar(&f.anchor, "anchor", "", "group whose impostor scores set the false match rates (default: "+
		"west_african where there is such a group, else the one whose strangers are most alike)")
	flags.StringVar(&f.models, "models", "", "folder of the models (default: the folder that 'vigie serve' uses)")
	f.cache.add(flags)
	f.second.add(flags)
	env.AddConfigFlag(cmd)
	cmd.AddCommand(calibrateNamesCmd(env))
	return cmd
}

// calibrateFaces fits a calibration for dlib alone, writes its file and prints a summary.
func calibrateFaces(ctx context.Context, env *cli.Env, dir string, f calibrateFlags) (err error) {
	encoder, err := startEngine(env, f.models, f.second)
	if err != nil {
		return err
	}
	defer encoder.Close()
	options := progressOptions(env)
	if options.Cache, err = f.cache.open(namePipeline(encoder)); err != nil {
		return err
	}
	defer func() { err = closeCache(env, f.cache, options.Cache, err) }()
	c, _, err := evalfaces.Calibrate(ctx, dir, f.anchor, encoder, nil, options)
	if err != nil {
		return err
	}
	if err := durable.Write(f.out, 0o644, c.Data().Write); err != nil {
		return err
	}
	return emitCalibration(env, f.out, c, nil)
}

// emitCalibration prints the calibration that was written to file, and a comparison. Either may be nil.
func emitCalibration(env *cli.Env, file string, c *models.Calibration, compared *comparison) error {
	out := struct {
		File       string      `json:"file,omitempty"`
		Version    string      `json:"version,omitempty"`
		Model      string      `json:"model,omitempty"`
		Groups     int         `json:"groups,omitempty"`
		Cohort     string      `json:"cohort,omitempty"`
		Comparison *comparison `json:"comparison,omitempty"`
	}{Comparison: compared}
	if c != nil {
		out.File, out.Version, out.Model = file, c.Version(), c.Model()
		out.Groups, out.Cohort = len(c.Data().Cohort.Groups), c.Cohort()
	}
	return env.Emit(out, func(w io.Writer) {
		if c != nil {
			cli.Row(w, "written", file)
			cli.Row(w, "version", c.Version())
			cli.Row(w, "model", c.Model())
			cli.Row(w, "measured on", c.Cohort())
		}
		if compared != nil {
			writeComparison(w, compared)
		}
	})
}

// startEngine starts a face engine in a sandboxed process.
func startEngine(env *cli.Env, modelsDir string, second secondFlags) (*apart.Engine, error) {
	dir, err := search.ModelsDir(modelsDir)
	if err != nil {
		return nil, err
	}
	o, err := second.options(dir)
	if err != nil {
		return nil, err
	}
	return openEngine(env, dir, o)
}

// openEngine starts and tests an engine with the models in dir, and with a second encoder unless o is nil.
func openEngine(env *cli.Env, dir string, o *onnx.Options) (*apart.Engine, error) {
	e, err := search.StartEncoder(dir, o, runtime.GOMAXPROCS(0))
	if err != nil {
		return nil, err
	}
	if o != nil && o.Recipe.Use == models.UseEvaluation {
		env.Note("note: the second encoder %s is for evaluation only: %s", o.Recipe.ID, o.Recipe.File.Licence)
	}
	return e, nil
}

// namePipeline names all that a cached template depends on.
func namePipeline(e *apart.Engine) string {
	if e.Detector() == models.DetectorName {
		return e.Model() + " " + e.Detector()
	}
	return e.Model()
}

// progressOptions returns options that show progress on standard error: a bar on a terminal, otherwise a line every
// ten seconds.
func progressOptions(env *cli.Env) evalfaces.Options {
	said := time.Now()
	return evalfaces.Options{Progress: func(step string, done, total int) {
		if !env.ShowsProgress() {
			if done == total || time.Since(said) >= 10*time.Second {
				env.Note("%s: %d of %d", step, done, total)
				said = time.Now()
			}
			return
		}
		env.SetProgress(step, done, total)
	}}
}

// checkWritable checks, before a long run, that the result can be written to path.
func checkWritable(path string) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return fmt.Errorf("can't write %s: it is a folder; name a file", path)
	}
	f, err := os.CreateTemp(filepath.Dir(path), ".vigie-*")
	if err != nil {
		if of, ok := errors.AsType[*os.PathError](err); ok {
			err = of.Err
		}
		return fmt.Errorf("can't write in the folder %s: %w", filepath.Dir(path), err)
	}
	return errors.Join(f.Close(), os.Remove(f.Name()))
}

func calibrateNamesCmd(env *cli.Env) *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use: "names DIR --out FILE", Short: "Compute the calibration for names and dates of birth",
		Args: cli.ExactArgs(1, "a folder of labelled names"),
		Long: `Reads the labelled names of a folder (the test data's names/: OFAC, UN, name_bench, West
African spellings, counts of Senegalese officials' names, synthetic strangers).
Writes the weight of similar names, a frequent word, a conflict and a date of birth as
evidence. The file contains counts and likelihood ratios, and no names. The same folder
always gives the same file. The program is built with such a file
(matcher/score/calibration.json); every lead names its version.

The calibration is then tested on people and surname families that were not used to compute
it. The test prints the bins of the posterior probability, and the expected calibration
error.`,
		Example: "  vigie calibrate names data/names --out matcher/score/calibration.json",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := evalnames.Fit(cmd.Context(), args[0], evalnames.FitOptions{Progress: func(step string) { env.Note("%s", step) }})
			if err != nil {
				return err
			}
			if err := durable.Write(out, 0o644, c.Data().Write); err != nil {
				return err
			}
			return env.Emit(struct {
				File    string      `json:"file"`
				Version string      `json:"version"`
				Names   string      `json:"names_version"`
				Check   score.Check `json:"check"`
			}{out, c.Version(), c.Data().NamesVersion, c.Data().Check}, func(w io.Writer) {
				cli.Row(w, "written", out)
				cli.Fieldf(w, "version", "%s, for the name rules %s", c.Version(), c.Data().NamesVersion)
				writeCalibrationCheck(w, c.Data().Check)
			})
		},
	}
	cmd.Flags().StringVar(&out, "out", "", "file to write (required)")
	cli.RequireFlags(cmd, "say where the calibration goes: --out FILE", "out")
	return cmd
}

// writeCalibrationCheck writes the results on the people who were left out of the fit.
func writeCalibrationCheck(w io.Writer, c score.Check) {
	cli.Fieldf(w, "tested on", "%d mated pairs, %d of strangers, %d folds that share no person", c.Mated, c.Others, c.Folds)
	for _, p := range c.Priors {
		cli.Row(w, fmt.Sprintf("prior %g", p.Prior), fmt.Sprintf("expected calibration error %.4f", p.ECE))
		for _, b := range p.Bins {
			cli.Fieldf(w, "", "posterior %.4f, mated %.4f, share %.4g (%d mated, %d others)", b.Predicted, b.Observed, b.Share, b.Mated, b.Others)
		}
	}
}
