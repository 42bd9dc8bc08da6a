package audit

import (
	"fmt"
	"io"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/audit"
	"vigie/watchlist"
)

func describeLostTime(from, until time.Time) string {
	return fmt.Sprintf("%s to %s, between the backup and its restore", cli.FormatTime(from), cli.FormatTime(until))
}

// writeMissingLogs prints what a list of audit events lacks of former members.
func writeMissingLogs(w io.Writer, logs []client.MissingLog) {
	for _, l := range logs {
		what := "all, up to " + cli.FormatTime(l.Until) + ": this node has no readable copy"
		if !l.Since.IsZero() {
			what = describeLostTime(l.Since, l.Until)
		}
		cli.Row(w, "MISSING of the log of "+l.Name+": "+what)
	}
}

// formatSeq shows an event's number, behind its node if the event is from before a restore.
func formatSeq(e *client.AuditEvent) string {
	if e.FormerNode == "" {
		return fmt.Sprint(e.Seq)
	}
	return fmt.Sprintf("%.8s/%d", e.FormerNode, e.Seq)
}

// earlierReport describes a verified log from before a restore.
type earlierReport struct {
	Node     watchlist.NodeID `json:"node"`
	Events   uint64           `json:"events"`
	LastTime time.Time        `json:"last_time"`
}

// verifyEarlier verifies the logs from before a restore.
func verifyEarlier(logs []audit.Earlier) (out []earlierReport, err error) {
	for _, l := range logs {
		var r audit.Report
		if err = l.Err; err == nil {
			r, err = l.Log.Verify()
		}
		if err != nil {
			return nil, hint.Wrap(fmt.Errorf("this node's own log is sound, but not the one in audit-before: %w", err),
				"It needs audit-before.key beside the node's key. Keep the folder as it is, and compare it with the backup.")
		}
		out = append(out, earlierReport{l.Node, r.Events - r.First + 1, time.UnixMilli(r.LastTime).UTC()})
	}
	return out, nil
}

// beginsWithRestore reports whether the first event of the log in dir is a restore.
func beginsWithRestore(dir string, key audit.Opener) (yes bool) {
	_, _ = audit.Walk(dir, key, func(e watchlist.AuditEvent) error { // The caller has verified the log.
		yes = e.Operation == "restoreBackup"
		return io.EOF
	})
	return yes
}

func writeEarlier(w io.Writer, restored bool, logs []earlierReport) {
	if restored && len(logs) == 0 {
		cli.Row(w, "MISSING", "all from before the restore that this log begins with: no audit-before was read")
	}
	for _, l := range logs {
		cli.Fieldf(w, "before a restore", "%d events of node %s, none changed", l.Events, l.Node)
		cli.Fieldf(w, "MISSING", "from %s to that restore, and the logs of any other node of that cluster", cli.FormatTime(l.LastTime))
	}
}
