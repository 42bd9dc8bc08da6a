package eval

import (
	"github.com/spf13/cobra"

	"vigie/internal/cli"
)

// EvaluateCmd returns the command 'vigie evaluate'.
func EvaluateCmd(env *cli.Env) *cobra.Command {
	return cli.Group("evaluate", "Measure accuracy on labelled data",
		"Results are aggregates: no name of a person or photo is printed.",
		evaluateFacesCmd(env), evaluateQualityCmd(env), evaluateNamesCmd(env))
}
