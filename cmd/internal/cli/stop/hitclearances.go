package stop

import (
	"cmp"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func hitClearancesCmd(env *cli.Env) *cobra.Command {
	params := &client.ListClearancesParams{}
	cmd := &cobra.Command{
		Use: "clearances", Short: "List the travellers who are cleared of an entry, here or by a partner", Args: cli.NoArgs,
		Long: "To revoke a clearance, use 'vigie hit clear RECORD --withdraw'.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.ClearanceList](env.Client().ListClearances(cmd.Context(), params))
			return reply.Print(env, writeClearances)
		},
	}
	cmd.Flags().StringVar(&params.EntryId, "entry", "", "only clearances for this entry")
	cmd.Flags().IntVar(&params.Limit, "limit", 0, "show only this many clearances, the newest")
	return cmd
}

func writeClearances(w *cli.Printer, list *client.ClearanceList) {
	w.Head("GIVEN", "UNTIL", "STATUS", "POST", "OFFICER", "ABOUT", "RECORD", "REASON")
	for _, c := range list.Items {
		status := w.Text("ruled out")
		if c.Barred {
			status = w.Text("no effect: the entry lists the document")
		} else if c.Unconfirmed {
			status = w.Text("no effect yet: unconfirmed since a restore")
		} else if c.MisusedIdentity {
			status = w.Text("victim of a misused identity")
		}
		post := strings.TrimSpace(c.Partner + " " + c.Post)
		cli.Row(w, cli.FormatTime(c.At), cli.FormatDate(c.Until), status, cli.Dash(post), c.By, cmp.Or(c.EntryName, c.EntryId), c.Id,
			cli.Dash(c.Reason))
	}
}
