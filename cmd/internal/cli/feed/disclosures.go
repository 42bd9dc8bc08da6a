package feed

import (
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

func partnerDiscloseCmd(env *cli.Env) *cobra.Command {
	var partner, reason string
	var groups []string
	end := false
	cmd := &cobra.Command{
		Use:   "disclose ENTRY --partner COUNTRY --group GROUP --reason TEXT",
		Short: "Share more of one entry with a partner than the policy allows",
		Args:  cli.ExactArgs(1, "the id of an entry"),
		Long: `Use this command after a confirmed hit, for example. The entry must already be shared with
the partner. The partner's nodes check the extra fields against the signed feed, which
proves that nobody has altered them since the entry was written.

Later versions of the entry are disclosed too, until you give --end. You cannot take back
what the partner has received.`,
		Example: "  vigie partner disclose SEN-0192f0c1-3333-7abc-8def-0123456789ab --partner MLI --group case " +
			"--reason 'hit confirmed at Kidira'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if partner == "" || len(groups) == 0 || reason == "" {
				return cli.Usagef("give --partner, --group (identity, templates, documents, photo or case) and --reason")
			}
			in := client.PartnerDisclosureInput{Reason: reason, End: end}
			in.Groups = watchlist.Map(groups, func(g string) client.FieldGroup { return client.FieldGroup(g) })
			params := &client.DisclosePartnerEntryParams{IdempotencyKey: cli.IdempotencyKey()}
			err := cli.Check(env.Client().DisclosePartnerEntry(cmd.Context(), partner, args[0], params, in))
			if end {
				return env.Confirm(err, "%s gets %s of later versions no more.", partner, cli.Join(in.Groups))
			}
			return env.Confirm(err, "%s gets %s of this entry as soon as it asks.", partner, cli.Join(in.Groups))
		},
	}
	f := cmd.Flags()
	f.StringVar(&partner, "partner", "", "the partner's country, by name or code (required)")
	cli.ReadFlags(cmd, cli.ReadOrigin, "partner")
	f.StringSliceVar(&groups, "group", nil, "identity, templates, documents, photo or case (required)")
	cli.ChoiceFlag(cmd, "group", cli.Choose("identity", "templates", "documents", "photo", "case"))
	f.StringVar(&reason, "reason", "", "why; stored with the disclosure and in the audit log (required)")
	f.BoolVar(&end, "end", false, "stop disclosing later versions of the entry")
	return cmd
}

func partnerDisclosuresCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use:   "disclosures COUNTRY",
		Short: "List the entries of which a partner gets more than the policy allows", Args: cli.ExactArgs(1, "a country code"),
		RunE: func(cmd *cobra.Command, args []string) error {
			params := &client.ListDisclosuresParams{}
			reply := cli.Receive[client.PartnerDisclosureList](env.Client().ListDisclosures(cmd.Context(), args[0], params))
			return reply.Emit(env, func(w io.Writer, l *client.PartnerDisclosureList) {
				cli.Head(w, "ENTRY", "GROUPS", "SINCE", "BY", "REASON")
				for _, d := range l.Items {
					cli.Row(w, d.EntryId, cli.Join(d.Groups), cli.FormatDate(d.DecidedAt), d.DecidedBy, d.Reason)
				}
			})
		},
	}
}
