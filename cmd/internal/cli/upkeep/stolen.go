package upkeep

import (
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
)

func stolenCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	var report client.TheftReport
	var posts []string
	since := ""
	cmd := &cobra.Command{
		Use: "stolen NAME", Short: "Block a stolen node or post, and replace every secret that it stored",
		Long: `Removes the machine, opens the incident, and marks what the machine sent after --since. For
a node it also replaces the cluster key, the authority, the country's keys and the webhooks'
secrets. It revokes all API keys except those of officers at other posts, and ends the
sessions that the node may know. Sign in at another node first, to keep your own session.

A node's own posts are the post in its setting node.post, the post in its name (rosso for
rosso-1), and every post for which it recently answered a tenth of the searches. The command
lists the other posts that have working keys.

For a node it lists what was changed in the list since --since, and disables the administrators
who were made since. Run it again to give or correct that time.

If the command is interrupted, the cluster continues the work. It is safe to run the command
again. At the end it prints the tasks that are left for people. 'vigie status' shows these
tasks until they are done.`,
		Example: "  vigie cluster stolen rosso-1 --since 12h\n  vigie cluster stolen kidira --since 2026-11-22T18:00:00Z",
		Args:    cli.ExactArgs(1, "the name of a node or an edge post"),
		RunE: func(cmd *cobra.Command, args []string) error {
			typed := env.Typed()
			if ago, err := time.ParseDuration(since); err == nil {
				report.Since = time.Now().Add(-ago.Abs())
			} else if report.Since = typed.Day("--since", since, false); typed.Err != nil {
				return typed.Err
			}
			report.Machine = args[0]
			if len(posts) > 0 {
				report.Posts = &posts
			}
			if !report.Removed || preview.DryRun {
				if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{Stolen: args[0]}); !goOn {
					return err
				}
			}
			theft, err := cli.Answer[client.Theft](env.Client().ReportTheft(cmd.Context(), report))
			switch code := cli.ProblemCode(err); {
			case code == "no_leader":
				return hint.Wrap(err, "If too few voters are left, run 'vigie recover' first, then this command with --removed.")
			case code == "upgrade_unfinished":
				return hint.Wrap(err, "Remove the machine now ('vigie cluster remove'), finish the upgrade, then run this with --removed.")
			case err != nil:
				return err
			}
			return env.Emit(theft, func(w io.Writer) { writeTheft(w, theft) })
		},
	}
	cmd.Flags().StringVar(&since, "since", "",
		"when the machine was last under your control: a day, an RFC 3339 time, or how long ago, such as 12h")
	cmd.Flags().BoolVar(&report.Removed, "removed", false,
		"the stolen node is no longer a member, for example after a recovery or a restore")
	cmd.Flags().StringArrayVar(&posts, "post", nil, "another post that the node served, whose API keys are revoked too; may be repeated")
	return preview.AddFlags(cmd)
}

var theftSteps = map[string]string{
	"removal":      "the machine is removed, and nothing more is accepted from it",
	"credentials":  "the API keys, sessions and invitations that it may know are ended, and the webhooks have new secrets",
	"country_keys": "any keys for partners and edge posts are replaced",
	"cluster_key":  "the cluster key is replaced",
	"authority":    "a new certificate authority is made",
}

func writeTheft(w io.Writer, t *client.Theft) {
	for _, step := range t.Done {
		cli.Rowf(w, "Done: %s.", theftSteps[step])
	}
	if len(t.Posts) > 0 {
		cli.Rowf(w, "It served these posts, whose API keys are revoked: %s.", strings.Join(t.Posts, ", "))
	}
	if len(t.RevokedKeys) > 0 {
		cli.Rowf(w, "Revoked API keys: %s. If yours is among them, go on with 'vigie login'.", strings.Join(t.RevokedKeys, ", "))
	}
	if len(t.DisabledAccounts) > 0 {
		cli.Rowf(w, "Disabled, since the thief may have made them: %s.", strings.Join(t.DisabledAccounts, ", "))
	}
	if len(t.Changes) > 0 {
		cli.Head(w, "CHANGED SINCE THE THEFT", "HOW", "WHEN", "BY")
	}
	for _, c := range t.Changes {
		cli.Row(w, c.Record, c.Op, cli.FormatTime(c.At), cli.Dash(c.By))
	}
	writeTheftTasks(w, t)
}

func writeTheftTasks(w io.Writer, t *client.Theft) {
	cli.Rowf(w, "STOLEN: %s (incident %s). Still to do:", t.Machine, t.Incident)
	for i, task := range t.Tasks {
		cli.Rowf(w, "  %d. %s", i+1, task.Detail)
	}
}
