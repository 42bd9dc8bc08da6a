package account

import (
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func userOfficesCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "offices", Short: "List the known posts and services, with warnings about their names", Args: cli.NoArgs,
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
