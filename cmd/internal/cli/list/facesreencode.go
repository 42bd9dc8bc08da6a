package list

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/wait"
)

func facesReencodeCmd(env *cli.Env) *cobra.Command {
	var (
		all, wait bool
		reason    string
	)
	cmd := &cobra.Command{
		Use: "reencode", Short: "Show the second encoder's progress on the stored photos", Args: cobra.NoArgs,
		Long: `A node with a second encoder automatically re-encodes the photos that were enrolled without
a second encoder. With --all, the node also retries photos that failed or were missing, and
replaces the values of any other second encoder. --all also starts an encoder that is for
evaluation only. Restarting the node cancels --all.`,
		Example: "  vigie faces reencode --wait\n  vigie faces reencode --all --reason 'the encoder was changed'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if all != (reason != "") {
				return cli.Usagef("--all and --reason go together: the reason is kept in the audit log")
			}
			if all {
				in := client.ReasonInput{Reason: reason}
				if _, err := cli.Answer[client.Reencoding](env.Client().RequestReencoding(cmd.Context(), in)); err != nil {
					return err
				}
			}
			r, err := followReencoding(cmd.Context(), env, wait)
			if err != nil {
				return err
			}
			return env.Emit(r, func(w io.Writer) { cli.Row(w, cli.DescribeReencoding(r)) })
		},
	}
	cmd.Flags().BoolVar(&wait, "wait", false, "show the progress until the node has finished its automatic work")
	cmd.Flags().BoolVar(&all, "all", false, "re-encode every photo that lacks the values of this node's second encoder")
	cmd.Flags().StringVar(&reason, "reason", "", "why, with --all")
	return cmd
}

// followReencoding returns the node's progress: at once, or with waits when the node has come to rest.
func followReencoding(ctx context.Context, env *cli.Env, waits bool) (client.Reencoding, error) {
	for c, told := env.Client(), ""; ; {
		st, err := cli.Answer[client.ClusterStatus](c.GetCluster(ctx))
		if err != nil {
			return client.Reencoding{}, err
		}
		r := st.SecondEncoder.Reencoding
		switch {
		case r.State == "":
			return r, errors.New("this node re-encodes nothing: ask one that has a second encoder (faces.second) and is no edge post")
		case !waits || r.State == client.ReencodingStateDone || r.State == client.ReencodingStateOnRequest:
			return r, nil
		}
		if line := cli.DescribeReencoding(r); line != told {
			env.Note("%s", line)
			told = line
		}
		if err := wait.Sleep(ctx, time.Second); err != nil {
			return r, err
		}
	}
}
