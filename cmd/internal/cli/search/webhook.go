package search

import (
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/hint"
)

func hitWebhookCmd(env *cli.Env) *cobra.Command {
	return cli.Group("webhook", "Have a system outside told of what waits for the second line",
		`A command room's own system, a messenger's gateway or whatever takes Standard Webhooks is
told within seconds when a record of the second line opens or changes, a discreet alert
among them. A message holds the record's id, how it stands and the post, and no name, face
or entry: whoever may read the record opens it here.`,
		webhookSetCmd(env), webhookListCmd(env), webhookTestCmd(env), webhookRotateCmd(env), webhookClearCmd(env), webhookRemoveCmd(env))
}

func webhookSetCmd(env *cli.Env) *cobra.Command {
	file := ""
	cmd := &cobra.Command{
		Use: "set NAME URL", Short: "Tell a system, or change where and by what secret",
		Args: cli.ExactArgs(2, "a name of small letters, and an https address"),
		Long: "Prints the secret that the receiver verifies messages with, once. Setting a webhook again\n" +
			"draws another one, as 'rotate' does, and enables a webhook that an answer of 410 disabled.",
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
		"PEM `FILE` that the receiver's certificate must rest on; without it those that the nodes' machines trust")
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
		Use: "rotate NAME", Short: "Draw another secret", Args: cli.ExactArgs(1, "the name of a webhook"),
		Long: "Prints the new secret, once. For 24 hours messages are signed with the old one too, so\n" +
			"the receiver can change over at any time in between.",
		RunE: func(cmd *cobra.Command, args []string) error {
			out, err := cli.Answer[client.WebhookWritten](env.Client().RotateWebhookSecret(cmd.Context(), args[0]))
			if err != nil {
				return err
			}
			if out.FormerSecretUntil.IsZero() {
				env.Note("warning: the old secret may have ended at once, as it does while a member runs an older release")
			}
			return env.Emit(out, func(w io.Writer) { writeWebhookSecret(w, out) })
		},
	}
}

func webhookClearCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "clear NAME", Short: "Give up the messages that were set aside", Args: cli.ExactArgs(1, "the name of a webhook"),
		Long: "A message that the receiver refuses while it takes later ones is set aside, and tried\n" +
			"again now and then. 'list' names its record. Clear it once the receiver's people know of\n" +
			"that record: it is not tried again, and the warning ends.",
		RunE: func(cmd *cobra.Command, args []string) error {
			err := cli.Check(env.Client().ClearWebhook(cmd.Context(), args[0]))
			return env.Confirm(err, "Nothing is set aside for %s any more.", args[0])
		},
	}
}

// writeWebhookTrouble says what a receiver has not got, and what to do about it.
func writeWebhookTrouble(w io.Writer, x *client.Webhook) {
	if x.Disabled {
		fmt.Fprintf(w, "\n%s is DISABLED: its receiver answered 410 Gone. 'vigie hit webhook set' goes on where it was.\n", x.Name)
	}
	var aside []client.WebhookMessage
	if x.SetAside != nil {
		aside = *x.SetAside
	}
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
		Use: "list", Short: "Show who is told, and who does not take it", Args: cli.NoArgs,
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
		Use: "test NAME", Short: "Send a message of type test", Args: cli.ExactArgs(1, "the name of a webhook"),
		Long: "From the node that answers this command. Try each node that may lead: it is the leader\nthat sends.",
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
		Use: "remove NAME", Short: "Tell a system no more", Args: cli.ExactArgs(1, "the name of a webhook"),
		RunE: func(cmd *cobra.Command, args []string) error {
			err := cli.Check(env.Client().RemoveWebhook(cmd.Context(), args[0]))
			return env.Confirm(err, "%s is told nothing more.", args[0])
		},
	}
}
