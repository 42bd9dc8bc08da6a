package upkeep

import (
	"io"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
)

const postAddressHelp = "HOST:PORT of listen.partners on a node that the post can reach; may be repeated (default: all voters)"

func edgePostReplaceCmd(env *cli.Env) *cobra.Command {
	in := client.EdgePostInput{Replace: true}
	cmd := &cobra.Command{
		Use: "replace NAME", Short: "Invite a new machine for a post, without a backup", Args: cli.ExactArgs(1, "the name of a post"),
		Long: `The new machine gets the post's name, phone, list, staff and open referrals. The former
machine works until the new machine joins, and is refused after that. An unused invitation
ends after a week.

If the former machine was stolen, run 'vigie cluster stolen NAME' first.`,
		Example: "  vigie cluster post replace kidira",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Name = args[0]
			reply := cli.Receive[client.EdgePostInvitation](env.Client().InviteEdgePost(cmd.Context(), in))
			if cli.ProblemCode(reply.Err) == "not_found" {
				return hint.Wrap(reply.Err, "No post is called %s: see 'vigie cluster post list'.", in.Name)
			}
			return reply.Emit(env, writeInvitation)
		},
	}
	cmd.Flags().StringArrayVar(&in.Addresses, "address", nil, postAddressHelp)
	return cmd
}

func writeInvitation(w io.Writer, out *client.EdgePostInvitation) {
	cli.Row(w, "invited", out.Name, "until "+cli.FormatTime(out.EndsAt))
	if out.Addresses != nil {
		cli.OptionalField(w, "it will call", strings.Join(*out.Addresses, ", "))
	}
	if out.Replaces.Name != "" {
		writeFormerMachine(w, &out.Replaces)
	}
	if out.Code == "" {
		cli.Row(w, "on its machine", "vigie-run --start join --no-key --host HOST --feed "+out.Invitation)
		return
	}
	cli.Row(w, "on its machine", "vigie-run --start join --feed "+out.Code)
	cli.Row(w, "invitation", out.Invitation)
}

// writeFormerMachine says what a replacement loses.
func writeFormerMachine(w io.Writer, p *client.EdgePost) {
	if p.RemovedAt.IsZero() {
		cli.Row(w, "former machine", "works until the new one joins, and is then shut out")
	}
	since := "its last contact, whose time is not known"
	if !p.AskedAt.IsZero() {
		since = "its last contact at " + cli.FormatTime(p.AskedAt)
	}
	cli.Fieldf(w, "MAY BE LOST", "verdicts, arrests and discreet leads since %s: ask the post's staff", since)
	if r := p.Report; r.Unsent > 0 || r.Provisional > 0 {
		cli.Fieldf(w, "", "it then had %d of these unsent, and %d provisional entries", r.Unsent, r.Provisional)
	}
	cli.Row(w, "not carried over", "provisional entries, local accounts and keys, and unsent audit events: keep the former disk")
	cli.OptionalField(w, "phone", p.Phone)
}
