package audit

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/audit"
	"vigie/watchlist/plaintext"
)

// AuditCmd returns the command 'vigie audit'.
func AuditCmd(env *cli.Env) *cobra.Command {
	return cli.Group("audit", "Read, verify and export the audit log, and replay a search", "", auditListCmd(env), auditExportCmd(env),
		auditSearchCmd(env), auditVerifyCmd(env), auditReplayCmd(env), erasuresCmd(env), canaryCmd(env))
}

func auditListCmd(env *cli.Env) *cobra.Command {
	params, lines := &client.ListAuditParams{}, false
	cmd := &cobra.Command{
		Use: "list", Short: "List the audit events of one node", Args: cli.NoArgs,
		Long: `INDEX identifies the state of the list that a search or a read saw, or that a write
produced. THRESHOLD is the lowest face score that a search accepted. 'vigie audit replay'
takes both, as --as-of and --min-score; a second encoder's threshold follows a slash
(--second-min-score). VERSIONS names the encoder, the calibration and the name rules of a
search. --json shows every field; --lines prints all events to the end, one JSON object a
line, for another system. 'vigie audit search' asks all nodes.`,
		Example: "  vigie audit list --newest\n  vigie audit list --entry SEN-0192… --json\n  vigie audit list --lines >events.jsonl",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c := env.Client()
			if lines {
				return printAuditLines(cmd.Context(), env, c, params)
			}
			reply := cli.Receive[client.AuditPage](c.ListAudit(cmd.Context(), params))
			return reply.Emit(env, func(w io.Writer, page *client.AuditPage) {
				cli.Head(w, "SEQ", "TIME", "KIND", "OPERATION", "WHO", "ROLE", "PURPOSE", "OUTCOME", "INDEX", "THRESHOLD", "VERSIONS", "ENTRIES")
				for _, e := range page.Items {
					cli.Row(w, formatSeq(&e), cli.FormatTime(e.Time), e.Kind, e.Operation, fmt.Sprintf("%.13s", e.Principal),
						cli.Dash(e.Role),
						cli.Dash(e.Purpose), e.Outcome,
						formatNumber(e.Index), formatThresholds(e), cli.Dash(formatVersions(e.Models)), cli.Dash(strings.Join(e.Entries, " ")))
				}
				writeMissingLogs(w, page.Missing)
				cli.MoreRow(w, cmd, "cursor", page.Next)
			})
		},
	}
	cmd.Flags().BoolVar(&params.Newest, "newest", false, "the newest first (default: the oldest)")
	cmd.Flags().StringVar(&params.Entry, "entry", "", "only events about this entry, the newest first")
	cli.AddPageFlags(cmd, &params.Limit, &params.Cursor, "maximum number of events")
	cmd.Flags().BoolVar(&lines, "lines", false, "print every event to the end, as JSON lines")
	return env.WithLinkFlags(cmd)
}

// printAuditLines prints all pages of the log, one event per line.
func printAuditLines(ctx context.Context, env *cli.Env, c *client.Client, params *client.ListAuditParams) error {
	enc := plaintext.NewJSONEncoder(env.Out)
	for params.Limit = 500; ; {
		page, err := cli.Answer[client.AuditPage](c.ListAudit(ctx, params))
		if err != nil {
			return err
		}
		for i := range page.Items {
			if err := enc.Encode(page.Items[i]); err != nil {
				return err
			}
		}
		if params.Cursor = page.Next; page.Next == "" {
			var missing strings.Builder
			writeMissingLogs(&missing, page.Missing)
			fmt.Fprint(env.Err, env.Fit(env.Err, missing.String()))
			return nil
		}
	}
}

// formatThresholds shows the threshold of the first encoder, and of the second encoder if there is one.
func formatThresholds(e client.AuditEvent) string {
	if e.SecondThreshold == 0 {
		return formatNumber(e.Threshold)
	}
	return formatNumber(e.Threshold) + "/" + formatNumber(e.SecondThreshold)
}

// formatNumber shows a number with all its digits, so that it can be pasted into a flag, and zero as "-".
func formatNumber[N int64 | float64](n N) string {
	if n == 0 {
		return "-"
	}
	return fmt.Sprint(n)
}

// formatVersions lists the components that took part in a search, such as "calibration=c41e encoder=…".
func formatVersions(m map[string]string) string {
	var parts []string
	for _, k := range slices.Sorted(maps.Keys(m)) {
		parts = append(parts, k+"="+m[k])
	}
	return strings.Join(parts, " ")
}

// auditReport is audit.Report as JSON.
type auditReport struct {
	Segments  int       `json:"segments"`
	Events    uint64    `json:"events"`
	First     uint64    `json:"first"`
	Before    string    `json:"before,omitempty"`
	LastTime  time.Time `json:"last_time"`
	Head      string    `json:"head"`
	HeadCount uint64    `json:"vouched_for"`
	TornBytes int64     `json:"unfinished_bytes"`
	// Restored means that the log begins with a restore, so that events before it are missing.
	Restored bool            `json:"restored,omitempty"`
	Earlier  []earlierReport `json:"before_restore,omitempty"`
	// CopyGaps names what the copies of other machines' logs lack.
	CopyGaps []string `json:"gaps_in_copies,omitempty"`
}

func auditVerifyCmd(env *cli.Env) *cobra.Command {
	var dir, key, ca, identity, open string
	cmd := &cobra.Command{
		Use: "verify [FILE]", Short: "Verify this machine's audit log, or a file for a court, offline",
		Args: cli.Args(cobra.MaximumNArgs(1), "at most one file of 'vigie hit export' or 'vigie audit export'"),
		Long: `Without FILE, the command reads this machine's audit log, and its copies of others, and checks
that no event was changed, removed, repeated or moved. It names each gap. Events that were deleted
because of their age do not count as damage. The check needs the node key. It works on
a copy of the folder, and while the node runs.

FILE is a file from 'vigie hit export' or 'vigie audit export'. The command checks all of
its content, on any machine and without the node key. --ca gives the certificate of the
cluster that the file must come from. For an encrypted file, give the private key with
--identity. --open writes the decrypted archive.`,
		Example: "  vigie audit verify --config /etc/vigie/vigie.yaml\n  vigie audit verify --dir backup/audit --key-file node.key\n" +
			"  vigie audit verify dossier.zip --ca ca.pem\n  vigie audit verify dossier.zip.age --identity key.txt --open dossier.zip",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 {
				return verifyDossier(env, args[0], ca, identity, open)
			}
			if (dir == "") != (key == "") {
				return cli.Usagef("give --dir and --key-file together, or neither")
			}
			var before []audit.Earlier
			var dataDir string
			if dir == "" {
				c, err := env.LoadConfig()
				if err != nil {
					return err
				}
				dir, key = filepath.Join(c.Node.DataDir, "audit"), c.Node.NodeKeyFile
				dataDir = c.Node.DataDir
				before = audit.OpenEarlierLogs(datadir.Layout(c.Node.DataDir), key)
			}
			k, err := seal.Load(key)
			if err != nil {
				return fmt.Errorf("load the node key: %w", err)
			}
			if _, err := os.Stat(dir); err != nil {
				return hint.Wrap(fmt.Errorf("there is no audit log: %w", err), "A node that never served may have none. Is it the right folder?")
			}
			r, err := audit.Verify(dir, k)
			if err != nil {
				return hint.Wrap(err, "Keep the folder as it is: it is evidence. Compare with a backup to see what was changed.")
			}
			earlier, err := verifyEarlier(before)
			if err != nil {
				return err
			}
			gaps, err := verifyCopies(dataDir, k)
			if err != nil {
				return err
			}
			restored := beginsWithRestore(dir, k)
			return env.Emit(auditReport{
				r.Segments, r.Events, r.First, r.Before, time.UnixMilli(r.LastTime).UTC(), r.Head, r.HeadCount, r.TornBytes, restored,
				earlier, gaps,
			}, func(w io.Writer) {
				cli.Fieldf(w, "ok", "%d events in %d segments, none changed, dropped, repeated or moved", r.Events-r.First+1, r.Segments)
				if r.First > 1 {
					cli.Fieldf(w, "begins at", "event %d: older ones were dropped for their age (retention.audit)", r.First)
					cli.Row(w, "hash before", r.Before)
				}
				cli.Row(w, "last event", cli.FormatMillis(r.LastTime))
				cli.Row(w, "head", r.Head)
				cli.Fieldf(w, "vouched for", "%d events; fewer than all while the node runs or after a power cut", r.HeadCount)
				if r.TornBytes > 0 {
					cli.Fieldf(w, "unfinished", "%d bytes at the end, never acknowledged", r.TornBytes)
				}
				writeEarlier(w, restored, earlier)
				cli.FieldEach(w, "MISSING", gaps)
			})
		},
	}
	env.AddConfigFlag(cmd)
	cmd.Flags().StringVar(&dir, "dir", "", "folder of the log, when it is not this machine's own")
	cmd.Flags().StringVar(&key, "key-file", "", "node key that the log is sealed with")
	cmd.Flags().StringVar(&ca, "ca", "", "certificate of the cluster that FILE must be from (PEM)")
	cmd.Flags().StringVar(&identity, "identity", "", "file of the private key for an encrypted FILE")
	cmd.Flags().StringVar(&open, "open", "", "write the readable archive to this file, once FILE is verified")
	_ = cmd.MarkFlagDirname("dir")
	return cmd
}
