package admin

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
)

func userEditCmd(env *cli.Env) *cobra.Command {
	var post, service, name string
	cmd := &cobra.Command{
		Use: "edit LOGIN", Short: "Correct the name, post or service of an account", Args: cli.ExactArgs(1, "a login"),
		Long:    "The change holds at once, also in open sessions. Earlier searches and entries keep their post and owner.",
		Example: "  vigie user edit a.diop --post Rosso\n  vigie user edit d.fall --service Douanes",
	}
	cmd.RunE = runForUser(env, func(ctx context.Context, c *client.Client, u *client.User, _ []string) error {
		patch := map[string]string{}
		if cmd.Flags().Changed("post") {
			patch["post"] = post
		}
		if cmd.Flags().Changed("service") {
			patch["authority"] = service
		}
		if cmd.Flags().Changed("name") {
			patch["full_name"] = name
		}
		if len(patch) == 0 {
			return cli.Usagef("give --post, --service or --name; 'vigie user offices' lists the known names")
		}
		body, err := json.Marshal(patch)
		if err != nil {
			return fmt.Errorf("encode the change: %w", err)
		}
		params := &client.UpdateUserParams{IdempotencyKey: cli.IdempotencyKey()}
		const media = "application/merge-patch+json"
		reply := cli.Receive[client.UserWritten](c.UpdateUserWithBody(ctx, u.Id, params, media, bytes.NewReader(body)))
		return reply.Emit(env, func(w io.Writer, done *client.UserWritten) {
			cli.Row(w, "login", done.User.Login)
			cli.OptionalField(w, "name", done.User.FullName)
			cli.Row(w, "post", cli.Dash(done.User.Post))
			cli.Row(w, "service", cli.Dash(done.User.Authority))
			cli.WriteOfficeWarnings(w, done.OfficeWarnings)
		})
	})
	cmd.Flags().StringVar(&name, "name", "", "full name, for handover pages and court files; '' for none")
	cmd.Flags().StringVar(&post, "post", "", "the border post; '' for none")
	cmd.Flags().StringVar(&service, "service", "", "the service; '' for the one that runs the cluster, with its rights")
	return cmd
}

func userOfficesCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "offices", Short: "List the known posts and services, and the doubts about them", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.Offices](env.Client().ListOffices(cmd.Context()))
			return reply.Emit(env, func(w io.Writer, known *client.Offices) {
				cli.FieldEach(w, "post", known.Posts)
				cli.FieldEach(w, "service", known.Services)
				cli.WriteOfficeWarnings(w, &known.Warnings)
			})
		},
	}
}

func writeServiceFlag(w io.Writer, account, service string) {
	cli.Rowf(w, "FLAGGED: %s works for %s, on which somebody must decide. See 'vigie user offices'.", account, service)
}
