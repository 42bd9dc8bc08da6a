package main

import (
	"io"

	"github.com/spf13/cobra"
)

func (p *program) versionCmd() *cobra.Command {
	bill := false
	cmd := &cobra.Command{
		Use: "version", Short: "Print the version and what is compiled in", Args: noArgs,
		Long:    "With --sbom it prints the software bill of materials of this very program (CycloneDX, JSON):\nGo modules, packages of the console, face models and loaded libraries. Hold it against a\nlist of known vulnerabilities after each release, and whenever one is in the news.",
		Example: "  vigie version\n  vigie version --sbom >vigie.cdx.json",
		RunE: func(*cobra.Command, []string) error {
			if bill {
				return writeBill(p.out, p.readBuild().Version)
			}
			b := p.readBuild()
			return p.emit(b, func(w io.Writer) {
				row(w, "vigie", b.Version)
				row(w, "revision", dash(b.Revision))
				row(w, "go", b.Go+" "+b.Platform)
				engine := "yes"
				if !b.FaceEngine {
					engine = "no (built with the tag nodlib)"
				}
				row(w, "face engine", engine)
			})
		},
	}
	cmd.Flags().BoolVar(&bill, "sbom", false, "print the software bill of materials")
	return cmd
}
