package list

import (
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func entryHoldersCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "holders ID", Short: "Show which partners and edge posts still hold an entry", Args: cli.ExactArgs(1, "the id of an entry"),
		Long: `Each present partner that was shown the entry, with what it has confirmed. After a
withdrawal it tells who has deleted the copy, and who may not have heard of it yet. That an
entry was erased here changes nothing about it. Edge posts are named while they lack its withdrawal.

Who has confirmed the deletion is left out some months later. A country whose pairing has
ended is not listed either, and may keep what it had.`,
		Example: "  vigie entry holders SEN-0192f0c1-3333-7abc-8def-0123456789ab",
		RunE: func(cmd *cobra.Command, args []string) error {
			params := &client.ListEntryHoldersParams{}
			reply := cli.Receive[client.EntryHolderList](env.Client().ListEntryHolders(cmd.Context(), args[0], params))
			return reply.Print(env, func(w *cli.Printer, list *client.EntryHolderList) {
				cli.Lines(w, w.DescribePostsToCall(list.Posts)...)
				if len(list.Items) == 0 {
					w.Rowf("No present partner holds it.")
					return
				}
				w.Head("PARTNER", "STATE", "REVISION", "TOLD", "SIGNED")
				for _, h := range list.Items {
					signed := "-"
					if !h.SignedAt.IsZero() {
						signed = cli.FormatTime(h.SignedAt)
					}
					cli.Row(w, h.Partner, w.Word(map[client.EntryHolderState]string{
						"holds": "holds it", "may_hold": "MAY HOLD IT", "deleted": "has deleted it",
					}[h.State]), h.Revision, cli.FormatTime(h.ToldAt), signed)
				}
			})
		},
	}
}
