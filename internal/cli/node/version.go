package node

import (
	"io"

	"github.com/spf13/cobra"

	"vigie/internal/cli"
)

// VersionCmd returns the command 'vigie version'.
func VersionCmd(env *cli.Env) *cobra.Command {
	bill := false
	cmd := &cobra.Command{
		Use: "version", Short: "Print the version and what is compiled in", Args: cli.NoArgs,
		Long: `With --sbom it prints the software bill of materials of this very program (CycloneDX, JSON):
Go modules, packages of the console, face models and loaded libraries. Hold it against a
list of known vulnerabilities after each release, and whenever one is in the news.`,
		Example: "  vigie version\n  vigie version --sbom >vigie.cdx.json",
		RunE: func(*cobra.Command, []string) error {
			if bill {
				return writeSBOM(env.Out, env.Build().Version)
			}
			b := env.Build()
			return env.Emit(b, func(w io.Writer) {
				cli.Row(w, "vigie", b.Version)
				cli.Row(w, "revision", cli.Dash(b.Revision))
				cli.Row(w, "go", b.Go+" "+b.Platform)
				engine := "yes"
				if !b.FaceEngine {
					engine = "no (built with the tag nodlib)"
				}
				cli.Row(w, "face engine", engine)
			})
		},
	}
	cmd.Flags().BoolVar(&bill, "sbom", false, "print the software bill of materials")
	return cmd
}
