package oversight

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
)

func erasuresCmd(env *cli.Env) *cobra.Command {
	params := &client.ListErasuresParams{}
	cmd := &cobra.Command{
		Use: "erasures", Short: "List what was erased, and where traces may be left", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			page, err := cli.Answer[client.ErasureList](env.Client().ListErasures(cmd.Context(), params))
			if err != nil {
				return err
			}
			return env.Emit(page, func(w io.Writer) {
				cli.Row(w, "RECORD", "KIND", "ERASED", "BY", "REASON", "TRACES MAY BE LEFT ON")
				for _, e := range page.Items {
					cli.Row(w, e.Record, e.Kind, cli.FormatTime(e.ErasedAt), fmt.Sprintf("%.13s", e.ErasedBy), e.Reason,
						cli.Dash(strings.Join(e.TracesOn, " ")))
				}
				cli.MoreRow(w, cmd, "cursor", page.Next)
			})
		},
	}
	cmd.Flags().IntVar(&params.Limit, "limit", 100, "most to show, 1 to 500")
	cmd.Flags().StringVar(&params.Cursor, "cursor", "", "go on where the last page ended")
	env.AddLinkFlags(cmd)
	return cmd
}
