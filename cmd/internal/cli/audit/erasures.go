package audit

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func erasuresCmd(env *cli.Env) *cobra.Command {
	params := &client.ListErasuresParams{}
	cmd := &cobra.Command{
		Use: "erasures", Short: "List the erased items, and the nodes that may still have traces of them", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.ErasureList](env.Client().ListErasures(cmd.Context(), params))
			return reply.Emit(env, func(w io.Writer, page *client.ErasureList) {
				cli.Head(w, cli.ChooseLabel(w, "ITEM", "RECORD"), "KIND", "ERASED", "BY", "REASON", "TRACES MAY BE LEFT ON")
				for _, e := range page.Items {
					cli.Row(w, e.Record, e.Kind, cli.FormatTime(e.ErasedAt), fmt.Sprintf("%.13s", e.ErasedBy), e.Reason,
						cli.Dash(strings.Join(slices.Concat(e.TracesOn, e.Posts, e.Partners), " ")))
				}
				for _, e := range page.Items {
					if unconfirmed := slices.Concat(e.Posts, e.Partners); len(unconfirmed) > 0 {
						cli.Rowf(w, "%s MAY STILL BE FOUND at %s.", e.Record, strings.Join(unconfirmed, ", "))
					}
					if len(e.Hits) > 0 {
						cli.Rowf(w, "%s: these hits keep its extract and their traveller: %s.", e.Record, strings.Join(e.Hits, ", "))
					}
					if len(e.HitsAbroad) > 0 {
						cli.Rowf(w, "%s: partners keep its extract and their traveller in these hits: %s.",
							e.Record, strings.Join(e.HitsAbroad, ", "))
					}
					if e.Shared {
						cli.Rowf(w, "%s: a partner's posts are not covered. One that is cut off finds the person until its next contact.",
							e.Record)
					}
				}
				cli.MoreRow(w, cmd, "cursor", page.Next)
			})
		},
	}
	cli.AddPageFlags(cmd, &params.Limit, &params.Cursor, "maximum number of items")
	return env.WithLinkFlags(cmd)
}
