package admin

import (
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func confirmRestoreCmd(env *cli.Env) *cobra.Command {
	var in client.RestoreConfirmation
	cmd := &cobra.Command{
		Use: "confirm --reason TEXT", Short: "Confirm a post, the clearances, or the accounts, after a restore", Args: cli.NoArgs,
		Long: `A backup or a snapshot brings back access that you removed after it was made. 'vigie status'
lists the restored accounts, API keys and partners until you confirm that you have checked
them. They work in the meantime, and every lead says that its alert may have ended.

Confirm each edge post separately, with --post. Until then, the post keeps its list and gets
changes and withdrawals, but no new entries. The decisions that it has returned then count
everywhere, so read them first: 'vigie country returned'.

Restored clearances let nobody pass until you confirm them, with --clearances. That leaves
out each one which a post says was revoked.`,
		Example: "  vigie cluster confirm --post kidira --reason 'called its chief'\n" +
			"  vigie cluster confirm --clearances --reason 'asked the second line'\n" +
			"  vigie cluster confirm --reason 'accounts checked'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("post") && in.Post == "" {
				return cli.Usagef("--post is empty: give a name from 'vigie cluster post list'")
			}
			params := &client.ConfirmRestoreParams{IdempotencyKey: cli.IdempotencyKey()}
			err := cli.Check(env.Client().ConfirmRestore(cmd.Context(), params, in))
			if in.Post != "" {
				return env.Confirm(err, "%s gets the whole list again.", in.Post)
			}
			if in.Clearances {
				return env.Confirm(err, "The clearances that no post disputes count again. 'vigie country returned' lists the others.")
			}
			return env.Confirm(err, "The accounts, keys and partners are confirmed. 'vigie status' names any posts that still wait.")
		},
	}
	cmd.Flags().StringVar(&in.Post, "post", "", "the edge post to confirm; check first that it is still under your control")
	cmd.Flags().BoolVar(&in.Clearances, "clearances", false, "confirm the restored clearances that no post disputes")
	cli.AddReasonFlag(cmd, &in.Reason, "say how you checked: --reason TEXT")
	return cmd
}

// writeRecovery writes what a restore has left to do, here or at this edge post's home.
func writeRecovery(w io.Writer, st *client.ClusterStatus) {
	if h := st.Home; h.Unconfirmed && !h.Removed {
		cli.Rowf(w, "THIS POST GETS NO NEW ENTRIES since its home was restored, only changes and withdrawals. "+
			"At the home cluster: 'vigie cluster confirm --post %s --reason TEXT'.", h.Post)
	}
	if len(st.RecoveryTasks) > 0 {
		cli.Row(w, "RECOVERY. Still to do:")
	}
	for i, task := range st.RecoveryTasks {
		cli.Rowf(w, "  %d. %s", i+1, task.Detail)
	}
}
