package eval

import (
	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/matcher/eval/evalfaces"
	"vigie/node/search"
)

// EvaluateCmd returns the command 'vigie evaluate'.
func EvaluateCmd(env *cli.Env) *cobra.Command {
	return cli.Group("evaluate", "Measure accuracy on labelled data",
		"The results are totals. They name no person and no photo.",
		evaluateFacesCmd(env), evaluateQualityCmd(env), evaluateNamesCmd(env))
}

func evaluateQualityCmd(env *cli.Env) *cobra.Command {
	var calibration, modelsDir string
	cmd := &cobra.Command{
		Use: "quality DIR", Short: "Measure the photo quality checks on labelled photos", Args: cli.ExactArgs(1, "a folder of photos"),
		Long: `Reads DIR/<group>/<person>/<photo>. DIR/exclude.csv lists pairs of persons to leave out. For
each group, prints the share of photos that are refused or flagged, both as search photos
(probes) and as entries' photos (references). It also shows how the false non-match rate
changes without the worst tenth of the probes. Every figure comes with counts and an
interval.`,
		Example: "  vigie evaluate quality faces/",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := search.LoadCalibration(calibration)
			if err != nil {
				return err
			}
			encoder, err := startEngine(env, modelsDir, secondFlags{})
			if err != nil {
				return err
			}
			defer encoder.Close()
			r, err := evalfaces.RunQuality(cmd.Context(), args[0], encoder, c, progressOptions(env))
			if err != nil {
				return err
			}
			if env.JSON {
				return env.EmitJSON(r)
			}
			return printMarkdown(env, r.Markdown())
		},
	}
	cmd.Flags().StringVar(&calibration, "calibration", "", "calibration file (default: the built-in one)")
	cmd.Flags().StringVar(&modelsDir, "models", "", "folder of the models (default: the folder that 'vigie serve' uses)")
	return cmd
}
