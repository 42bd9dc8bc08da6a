package list

import (
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func entryHoldersCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "holders ID", Short: "Show which partners and edge posts still store an entry", Args: cli.ExactArgs(1, "the id of an entry"),
		Long: `Lists each current partner that received the entry, and what the partner has confirmed.
After a withdrawal, it shows which partners have deleted their copy, and which may not know
of the withdrawal yet. This also works after the entry was erased here. An edge post is
listed while the entry is in force, and then until it has received the withdrawal.

A partner that has confirmed the deletion leaves this list some months later. A removed
partner is listed until it has confirmed, or until it is removed with --forget.`,
		Example: "  vigie entry holders SEN-0192f0c1-3333-7abc-8def-0123456789ab",
		RunE: func(cmd *cobra.Command, args []string) error {
			params := &client.ListEntryHoldersParams{}
			reply := cli.Receive[client.EntryHolderList](env.Client().ListEntryHolders(cmd.Context(), args[0], params))
			return reply.Print(env, func(w *cli.Printer, list *client.EntryHolderList) {
				cli.Lines(w, w.DescribePostsToCall(list.Posts)...)
				for _, post := range list.EdgePosts {
					w.Rowf("edge post %s: %s", post.Name, w.Word(postHolderTexts[post.State]))
				}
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
						"holds": "holds it", "may_hold": "MAY HOLD IT", "deleted": "has deleted it from its list",
					}[h.State]), h.Revision, cli.FormatTime(h.ToldAt), signed)
				}
			})
		},
	}
}

var postHolderTexts = map[string]string{"holds": "holds it", "may_hold": "has not confirmed it", "not_shown": "is not sent it"}
