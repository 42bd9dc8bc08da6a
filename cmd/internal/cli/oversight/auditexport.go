package oversight

import (
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func auditExportCmd(env *cli.Env) *cobra.Command {
	in, file, period := client.AuditExport{}, "", periodFlags{}
	requiresComplete := false
	cmd := &cobra.Command{
		Use: "export", Short: "Write who saw and did what, on all nodes, as a signed file for a court", Args: cli.NoArgs,
		Long: `One ZIP archive of what the audit logs of all nodes say of a time: who searched, read or
changed an entry (--entry), what somebody did (--account), or what was done at a post
(--post), such as for a traveller who was stopped there. journal.html is to be read,
events.jsonl has one event a line. Whoever gets it checks with 'vigie audit verify FILE',
without a network, that nothing was changed or taken out; it names the logs that are missing.
The disclosure is recorded with its recipient.

Without --entry it is silent on entries that ask for a discreet check, since a traveller's
lawyer will read it. With --entry it is not: whoever asks for one must be allowed to know.

Days begin and end at midnight UTC; --until 2026-03-03 has all of that day.`,
		Example: `  vigie audit export --entry SEN-0192… --since 2026-03-03 --until 2026-03-03 \
    --to journal.zip --recipient 'Tribunal de Dakar, 3e cabinet' --reason 'requisition 112/2026'
  vigie audit export --post rosso --since 2026-03-03T14:00 --until 2026-03-03T16:00 …`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			var err error
			if in.Since, in.Until, err = period.read(); err != nil {
				return err
			}
			res, err := env.Client().ExportAudit(cmd.Context(), in)
			body, err := cli.Download(res, err)
			if err != nil {
				return err
			}
			n, err := cli.SaveBody(file, body)
			if err == nil {
				err = env.WarnOfGaps(res, requiresComplete)
			}
			return env.Confirm(err, "%s: %d bytes for %s. Hand it over whole; 'vigie audit verify %s' checks it and says what is missing.",
				file, n, in.Recipient, file)
		},
	}
	f := cmd.Flags()
	period.add(cmd)
	f.StringVar(&in.EntryId, "entry", "", "only what concerns this entry")
	f.StringVar(&in.Account, "account", "", "only what this login, or the API key of this id, did")
	f.StringVar(&in.Post, "post", "", "only what was done at this post")
	f.StringVar(&file, "to", "", "file to write (required)")
	f.StringVar(&in.Recipient, "recipient", "", "who gets it: the office, not a person (required)")
	f.StringVar(&in.Reason, "reason", "", "why, such as the number of the requisition (required)")
	f.BoolVar(&requiresComplete, "require-complete", false, cli.RequireCompleteHelp)
	_ = cmd.MarkFlagFilename("to", "zip")
	cli.RequireFlags(cmd, "say since when, where to write it, who gets it and why: --since DAY --to FILE --recipient OFFICE --reason TEXT",
		"to", "since", "recipient", "reason")
	return env.WithLinkFlags(cmd)
}
