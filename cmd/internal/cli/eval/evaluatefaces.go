package eval

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/matcher/eval"
	"vigie/matcher/eval/evalfaces"
	"vigie/node/search"
)

// evaluateFlags holds the flags of 'vigie evaluate faces'.
type evaluateFlags struct {
	calibration, models string
	out                 string
	degrade             int
	cache               cacheFlags
	second              secondFlags
}

func evaluateFacesCmd(env *cli.Env) *cobra.Command {
	var f evaluateFlags
	cmd := &cobra.Command{
		Use: "faces DIR", Short: "Measure the error rates of face search on labelled photos", Args: cli.ExactArgs(1, "a folder of photos"),
		Long: `Measures the face pipeline on your own photos and machine:

  DIR/<group>/<person>/<photo>.jpg   also .jpeg, .png, .webp; links are followed
  DIR/<person>/<photo>.jpg           the same without groups
  DIR/exclude.csv                    optional: person_1,person_2 a line, pairs that may be
                                     one person and are left out of impostor scores; more
                                     columns, such as a reason, are yours

If the same photo is in two persons' folders, they look like two strangers who are very
alike. Such pairs are found by their pixels and left out of the figures at the top of the
report. The figures that include them are shown too.

A group is a population to measure separately, such as a country or an age. Two photos of
one person make a mated pair. Persons with one photo still serve as strangers. If two groups
have a folder of the same name, such as 1, these folders may show one person and are not
compared. Rates need many photos: an FMR of 1e-3 is printed only from 1,000 pairs of
strangers (46 persons), and is reliable only with a hundred times more. A rate with too
little data is null in the JSON and a dash in the tables, never 0.

The report gives, for each group and for all together: failure to enrol, FMR and FNMR, rank
and top 5, FPIR and FNIR, differences between groups, error versus discard, whether the
threshold holds as the gallery grows, the effect of worse photos, the time of each stage,
with counts and 95 % intervals. --out writes a model card with plots. Results are
aggregates: no name of a person or photo is printed or written. With --recipe, dlib and that
second encoder are measured together, and each alone.

Progress goes to standard error. With --cache an interrupted run continues where it stopped.
Each template in the cache opens only with its photo. The folder is made with mode 0700 and
must be yours alone; the templates are removed when the run has succeeded, unless you give
--keep-cache. Without --cache no template is written anywhere.`,
		Example: `  vigie evaluate faces faces/ --out card/
  vigie evaluate faces faces/ --calibration mine.json --json
  vigie evaluate faces faces/ --recipe reid-0095
  vigie evaluate faces faces/ --cache /root/vigie-eval --out card/`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := f.cache.check(); err != nil {
				return err
			}
			if f.degrade < 0 {
				return cli.Usagef("--degrade must be 0 or more")
			}
			return evaluateFaces(cmd.Context(), env, args[0], f)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&f.calibration, "calibration", "", "calibration file (default: the built-in one)")
	flags.StringVar(&f.models, "models", "", "folder of the models (default: the folder that 'vigie serve' uses)")
	f.second.add(flags)
	flags.StringVar(&f.out, "out", "", "folder for card.md, its plots (SVG) and report.json")
	flags.IntVar(&f.degrade, "degrade", 20,
		"persons of each group whose second photo is made worse in 17 steps (blur, noise, JPEG, gamma, small eyes, yaw); 0: none")
	f.cache.add(flags)
	return cmd
}

// evaluateFaces measures, writes the model card and prints the report.
func evaluateFaces(ctx context.Context, env *cli.Env, dir string, f evaluateFlags) (err error) {
	if f.out != "" {
		if err := os.MkdirAll(f.out, 0o755); err != nil {
			return fmt.Errorf("make the folder of the model card: %w", err)
		}
		if err := checkWritable(filepath.Join(f.out, "card.md")); err != nil {
			return err
		}
	}
	on := eval.ThisMachine(time.Now())
	build := env.Build()
	on.Commit = strings.TrimSpace(build.Version + " " + build.Revision)
	encoder, err := startEngine(env, f.models, f.second)
	if err != nil {
		return err
	}
	defer encoder.Close()
	c, err := search.CalibrationFor(f.calibration, encoder.Model())
	if err != nil {
		return err
	}
	options := progressOptions(env)
	options.Degrade = f.degrade
	if options.Cache, err = f.cache.open(namePipeline(encoder)); err != nil {
		return err
	}
	defer func() { err = closeCache(env, f.cache, options.Cache, err) }()
	r, err := evalfaces.Run(ctx, dir, encoder, c, options)
	if err != nil {
		return err
	}
	var unwritten error // The report is printed even if the card fails: it took long to make.
	if f.out != "" {
		if unwritten = evalfaces.WriteCard(f.out, r, on); unwritten == nil {
			env.Note("model card: %s/card.md", f.out)
		}
	}
	if env.JSON {
		err = r.WriteJSON(env.Out)
	} else {
		err = printMarkdown(env, r.Markdown())
	}
	return errors.Join(unwritten, err)
}
