package eval

import (
	"github.com/spf13/cobra"

	"vigie/benchmarks/evalquality"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/engine"
)

// EvaluateCmd returns the command 'vigie evaluate'.
func EvaluateCmd(env *cli.Env) *cobra.Command {
	return cli.Group("evaluate", "Measure accuracy on labelled data",
		"Results are aggregates: no name of a person or photo is printed.",
		evaluateFacesCmd(env), evaluateQualityCmd(env), evaluateNamesCmd(env))
}

func evaluateQualityCmd(env *cli.Env) *cobra.Command {
	var calibration, modelsDir string
	cmd := &cobra.Command{
		Use: "quality DIR", Short: "The photo gate and the quality scores on labelled photos", Args: cli.ExactArgs(1, "a folder of photos"),
		Long: `Reads DIR/<group>/<person>/<photo>, with pairs to leave out in DIR/exclude.csv, and
prints per group what share of the photos is refused or flagged, as probes and as
references, and what leaving out the worst tenth of the probes does to the false
non-match rate. Counts and intervals stand beside every figure.`,
		Example: "  vigie evaluate quality faces/",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := engine.LoadCalibration(calibration)
			if err != nil {
				return err
			}
			encoder, err := startEngine(env, modelsDir, secondFlags{})
			if err != nil {
				return err
			}
			defer encoder.Close()
			r, err := evalquality.Run(cmd.Context(), args[0], encoder, c, progressOptions(env))
			if err != nil {
				return err
			}
			if env.JSON {
				return r.WriteJSON(env.Out)
			}
			return printMarkdown(env, r.Markdown())
		},
	}
	cmd.Flags().StringVar(&calibration, "calibration", "", "calibration file (default: the built-in one)")
	cmd.Flags().StringVar(&modelsDir, "models", "", "folder of the models (default: where serve would find them)")
	return cmd
}
