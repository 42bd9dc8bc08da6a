package audit

import (
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func auditExportCmd(env *cli.Env) *cobra.Command {
	in, file, period := client.AuditExport{}, cli.CourtFile{}, periodFlags{}
	cmd := &cobra.Command{
		Use: "export", Short: "Export audit events of all nodes as a signed file for a court", Args: cli.NoArgs,
		Long: `Writes a ZIP archive with the audit events of all nodes for a period. You can select who
searched, read or changed an entry (--entry), what one person did (--account), or what was
done at a post (--post), for example when a traveller was stopped there. journal.html is for
people to read, and events.jsonl has one event per line. The archive names any missing logs.
The recipient can check offline, with 'vigie audit verify FILE', that nothing was changed or
removed. The export is audited with its recipient.

Without --entry, the archive does not mention entries that ask for a discreet check, because
a traveller's lawyer will read it. With --entry, it does show such an entry, so make sure
that the recipient is allowed to know.

Days begin and end at midnight UTC. --until 2026-03-03 includes that whole day.`,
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
			n, err := file.Save(env, res, body)
			return env.Confirm(err, "%s: %d bytes for %s. Hand it over whole; 'vigie audit verify %s' checks it and says what is missing.",
				file.Path, n, in.Recipient, file.Path)
		},
	}
	f := cmd.Flags()
	period.add(cmd)
	f.StringVar(&in.EntryId, "entry", "", "only events about this entry")
	f.StringVar(&in.Account, "account", "", "only events of this login, or of the API key with this id")
	f.StringVar(&in.Post, "post", "", "only events at this post")
	file.AddFlags(cmd, &in.Recipient, &in.Reason)
	cli.RequireFlags(cmd, "say since when, where to write it, who gets it and why: --since DAY --to FILE --recipient OFFICE --reason TEXT",
		"to", "since", "recipient", "reason")
	return env.WithLinkFlags(cmd)
}
