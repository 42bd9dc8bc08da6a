package stop

import (
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
)

func hitWebhookCmd(env *cli.Env) *cobra.Command {
	return cli.Group("webhook", "Notify another system of the second line's records",
		`Vigie can notify any system that accepts Standard Webhooks, such as a command room or a
messaging gateway. It sends a message within seconds when a record opens or changes,
including the record of a discreet lead. The message contains the record's id, its status
and the post, but no name, face or entry. People who may read the record open it in Vigie.`,
		webhookSetCmd(env), webhookListCmd(env), webhookTestCmd(env), webhookRotateCmd(env), webhookClearCmd(env), webhookRemoveCmd(env))
}

func webhookSetCmd(env *cli.Env) *cobra.Command {
	file := ""
	cmd := &cobra.Command{
		Use: "set NAME URL", Short: "Add a webhook, or change its address and secret",
		Args: cli.ExactArgs(2, "a name of small letters, and an https address"),
		Long: `Prints the secret with which the receiver verifies messages. The secret is shown only once.
Setting a webhook again creates a new secret, as 'rotate' does. It also enables a webhook
that was disabled because the receiver answered 410.`,
		Example: "  vigie hit webhook set command-room https://alerts.example/vigie",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := client.WebhookInput{Url: args[1]}
			if file != "" {
				b, err := os.ReadFile(file)
				if err != nil {
					return err
				}
				in.Certificates = string(b)
			}
			reply := cli.Receive[client.WebhookWritten](env.Client().SetWebhook(cmd.Context(), args[0], in))
			return reply.Emit(env, func(w io.Writer, out *client.WebhookWritten) {
				cli.Row(w, out.Name, "is told from now on; try it: 'vigie hit webhook test "+out.Name+"'")
				writeWebhookSecret(w, out)
			})
		},
	}
	cmd.Flags().StringVar(&file, "certificates", "",
		"PEM `FILE` of the authorities that verify the receiver's certificate (default: those that the nodes' machines trust)")
	return cmd
}

func writeWebhookSecret(w io.Writer, out *client.WebhookWritten) {
	cli.Row(w, "secret", out.Secret)
	if !out.FormerSecretUntil.IsZero() {
		cli.Row(w, "old secret", "signs too until "+cli.FormatTime(out.FormerSecretUntil))
	}
}

func webhookRotateCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "rotate NAME", Short: "Replace the secret of a webhook", Args: cli.ExactArgs(1, "the name of a webhook"),
		Long: "Prints the new secret, once. For 24 hours messages are signed with the old one too, so\n" +
			"the receiver can change over at any time in between.",
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.WebhookWritten](env.Client().RotateWebhookSecret(cmd.Context(), args[0]))
			return reply.Emit(env, writeWebhookSecret)
		},
	}
}

func webhookClearCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	cmd := &cobra.Command{
		Use: "clear NAME", Short: "Discard the messages that were set aside", Args: cli.ExactArgs(1, "the name of a webhook"),
		Long: `If the receiver refuses a message but accepts later messages, the refused message is set
aside and retried from time to time. 'list' shows its record. Tell the receiver's staff
about that record, then run this command. The message is not sent again, and the warning
ends.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{ClearWebhook: args[0]}); !goOn {
				return err
			}
			err := cli.Check(env.Client().ClearWebhook(cmd.Context(), args[0]))
			return env.Confirm(err, "Nothing is set aside for %s any more.", args[0])
		},
	}
	return preview.AddFlags(cmd)
}

// writeWebhookTrouble says what a receiver has not got, and what to do about it.
func writeWebhookTrouble(w io.Writer, x *client.Webhook) {
	if x.Disabled {
		fmt.Fprintf(w, "\n%s is DISABLED: its receiver answered 410 Gone. 'vigie hit webhook set' goes on where it was.\n", x.Name)
	}
	aside := watchlist.ValueOf(x.SetAside)
	if len(aside)+x.GivenUp == 0 {
		return
	}
	fmt.Fprintf(w, "\nSET ASIDE for %s, until the receiver takes them or 'vigie hit webhook clear %[1]s' gives them up:\n", x.Name)
	cli.Head(w, "RECORD", "CHANGED", "FAULT", "WEBHOOK-ID")
	for _, m := range aside {
		cli.Row(w, m.AdjudicationId, cli.FormatTime(m.ChangedAt), m.Fault, m.Id)
	}
	if x.GivenUp > 0 {
		fmt.Fprintf(w, "%d earlier ones are not tried any more.\n", x.GivenUp)
	}
}

func webhookListCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the webhooks and their delivery problems", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.WebhookList](env.Client().ListWebhooks(cmd.Context(), &client.ListWebhooksParams{}))
			return reply.Emit(env, func(w io.Writer, list *client.WebhookList) {
				cli.Head(w, "WEBHOOK", "SINCE", "FAULT", "ADDRESS")
				for _, x := range list.Items {
					cli.Row(w, x.Name, cli.FormatTime(x.At), cli.Dash(x.Fault), x.Url)
				}
				for i := range list.Items {
					writeWebhookTrouble(w, &list.Items[i])
				}
			})
		},
	}
}

func webhookTestCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "test NAME", Short: "Send a test message to a webhook", Args: cli.ExactArgs(1, "the name of a webhook"),
		Long: `The node that answers this command sends the test message. Real messages come from the
leader, so test from each node that can become the leader.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.WebhookTested](env.Client().TestWebhook(cmd.Context(), args[0]))
			if out := reply.Value; reply.Err == nil && !out.Taken {
				return hint.Wrap(fmt.Errorf("the receiver did not take it: %s", out.Fault), "%s", faultHint(out.Fault))
			}
			return reply.Emit(env, func(w io.Writer, _ *client.WebhookTested) { cli.Row(w, args[0], "has taken it") })
		},
	}
}

// faultHint says what to do about a webhook's fault.
func faultHint(fault string) string {
	switch fault {
	case "unreachable":
		return "Can the node's machine reach the address? A proxy is taken from HTTPS_PROXY."
	case "untrusted":
		return "Give the authority's certificate with 'vigie hit webhook set … --certificates FILE'."
	}
	return "The receiver answers so itself: look into its log. Does it have the secret of the last 'set'?"
}

func webhookRemoveCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "remove NAME", Short: "Remove a webhook", Args: cli.ExactArgs(1, "the name of a webhook"),
		RunE: func(cmd *cobra.Command, args []string) error {
			err := cli.Check(env.Client().RemoveWebhook(cmd.Context(), args[0]))
			return env.Confirm(err, "%s is told nothing more.", args[0])
		},
	}
}
