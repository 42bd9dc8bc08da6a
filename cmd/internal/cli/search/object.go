package search

import (
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// matchObjectCmd returns the command that looks up one kind of object.
func matchObjectCmd(f *probeFlags, kind client.ObjectKind, argument, short, example string) *cobra.Command {
	return &cobra.Command{
		Use: string(kind) + " " + argument, Short: short,
		Long: `Says which listed persons the object is linked to. That identifies nobody: search whoever
uses it by name, document or photo. Case, spaces and punctuation don't matter.`,
		Example: "  vigie match " + string(kind) + " " + example + " --purpose border_check --reason 'patrol'",
		Args:    cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return cli.Usagef("give what to look up, such as %s", example)
			}
			req, err := f.request()
			if err != nil {
				return err
			}
			req.Objects = []client.LinkedObject{{Kind: kind, Value: strings.Join(args, " ")}}
			return f.matchWithPhotos(cmd.Context(), req)
		},
	}
}
