package upkeep

import (
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/node/upkeep/backup"
	"vigie/watchlist/command"
)

// listAge formats the age of a node's list, or returns "-" if the node was never heard from.
func listAge(m *client.Member) string {
	if m.ListAgeMs == nil {
		return "-"
	}
	return cli.FormatDuration(time.Duration(*m.ListAgeMs) * time.Millisecond)
}

// formatElapsed formats the time from an event by the node's clock until now by this machine's, which may be behind it.
func formatElapsed(since, now time.Time) string {
	if since.Sub(now) > time.Minute {
		return "an unknown time"
	}
	return cli.FormatDuration(max(now.Sub(since), 0))
}

// replicationLines describes replication on the node. It returns nothing for a release that reports no counters.
func replicationLines(r *client.Replication, now time.Time) []string {
	if r.LeaderChanges+r.Applied == 0 {
		return nil
	}
	leader := "no leader is known"
	if !r.LeaderSince.IsZero() {
		leader = "leader known for " + formatElapsed(r.LeaderSince, now)
	}
	lines := []string{
		fmt.Sprintf("Elections since the node started: %s, %d leaders, %s without one; this node stood %d times and won %d",
			leader, r.LeaderChanges, cli.FormatDuration(time.Duration(r.LeaderlessMs)*time.Millisecond), r.Elections, r.ElectionsWon),
		writesLine(r),
	}
	snap := "none yet"
	if s := r.LastSnapshot; !s.At.IsZero() {
		snap = fmt.Sprintf("index %d, %s ago, %.1f MB in %d ms", s.Index, formatElapsed(s.At, now), float64(s.Bytes)/1e6, s.TookMs)
	}
	snap = fmt.Sprintf("Snapshots: last %s; %d written, %d received from another node", snap, r.Snapshots, r.SnapshotsReceived)
	if r.SnapshotFailures > 0 {
		snap += fmt.Sprintf(", %d FAILED", r.SnapshotFailures)
	}
	photos := fmt.Sprintf("Photos: %d still to fetch, %d fetched from other nodes", r.BlobsWanted, r.BlobsFetched)
	if r.BlobFetchFailures > 0 {
		photos += fmt.Sprintf(", %d tries failed", r.BlobFetchFailures)
	}
	return append(lines, snap, photos)
}

func writesLine(r *client.Replication) string {
	text := fmt.Sprintf("Writes: %d log entries applied (a batch p50 %.1f ms, p99 %.1f ms), %d committed and not applied yet",
		r.Applied, r.ApplyP50Ms, r.ApplyP99Ms, r.ApplyLag)
	if r.Commits > 0 {
		text += fmt.Sprintf("; %d proposed here as the leader (p50 %.1f ms, p99 %.1f ms)", r.Commits, r.CommitP50Ms, r.CommitP99Ms)
	}
	return text
}

// deadlinesLine counts the entries that expire or are due for review, or returns "" if there are none.
func deadlinesLine(d *client.Deadlines) string {
	if d.Ending+d.ReviewDue+d.ReviewOverdue+d.Extensions == 0 {
		return ""
	}
	return fmt.Sprintf("Your entries: %d end within four months, %d OF THEM WITHIN 30 DAYS "+
		"('vigie entry list --ending-within 122'). "+
		"To be reviewed: %d within four months, %d within 30 days, %d OVERDUE (--review-within 122). %d were extended, %d times in all.",
		d.Ending, d.EndingSoon, d.ReviewDue, d.ReviewDueSoon, d.ReviewOverdue, d.Extended, d.Extensions)
}

// homeLine describes an edge post's link to its home cluster, or returns "" for any other node.
func homeLine(h client.Home) string {
	switch {
	case h.Post == "":
		return ""
	case h.Removed:
		return fmt.Sprintf("THE HOME CLUSTER HAS REMOVED THIS POST (%s): its list is deleted, nobody is found here.", h.Post)
	case h.Outdated:
		return fmt.Sprintf("Edge post %s: THE HOME RUNS A VERSION OLDER THAN 1.5.0, so the list no longer moves. Upgrade all its nodes. "+
			"Matching goes on, and this post keeps its work until then.", h.Post)
	case !h.Linked:
		return fmt.Sprintf("Edge post %s: NO LINK to the home cluster (%s). Matching goes on with the list as it is.",
			h.Post, strings.Join(h.Addresses, ", "))
	}
	return fmt.Sprintf("Edge post %s: linked to the home cluster (%s).", h.Post, strings.Join(h.Addresses, ", "))
}

// outdatedPartnersLine names the partners that are too old to be served, or returns "".
func outdatedPartnersLine(countries []string) string {
	if len(countries) == 0 {
		return ""
	}
	return "NOTHING IS SENT TO " + strings.Join(countries, ", ") + ": not known to run Vigie 1.5.0 or later. See 'vigie partner status'."
}

// heldPhotosLine says how many listed photos an edge post can show without its link.
func heldPhotosLine(h client.Home) string {
	if h.PhotosHeld+h.PhotosMissing == 0 {
		return ""
	}
	return fmt.Sprintf("Listed photos stored for use without a link: %d of %d.", h.PhotosHeld, h.PhotosHeld+h.PhotosMissing)
}

// textLine describes the node's text index.
func textLine(t client.TextIndex) string {
	line := fmt.Sprintf("Text index: %s, %d entries as of index %d, %d behind", t.State, t.Entries, t.AppliedIndex, t.Lag)
	if t.State != "ready" {
		line = fmt.Sprintf("Text index: %s, %d of %d entries read", t.State, t.Done, t.Total)
	}
	if t.Deferred {
		line += "; the first search builds it"
	}
	if t.Failures > 0 {
		line += fmt.Sprintf(", %d FAILURES; see the node's log", t.Failures)
	}
	return line
}

// describeBackup gives the age of the last verified backup.
func describeBackup(b client.LastBackup) string {
	if b.TakenAt.IsZero() {
		return "Backup: NONE is known. See 'vigie backup list'."
	}
	age, mark := time.Duration(b.AgeS)*time.Second, "Backup"
	if age > backup.MaxAge {
		mark = "OLD BACKUP"
	}
	return fmt.Sprintf("%s: the last verified one is %s old, at index %d", mark, cli.FormatDuration(age), b.Index)
}

// provisionalLines names the nodes that hold provisional entries.
func provisionalLines(members []client.Member) []string {
	var out []string
	for _, m := range members {
		if m.Provisional > 0 {
			out = append(out, fmt.Sprintf("%d PROVISIONAL ENTRIES of %s wait for a decision: vigie provisional list --server https://%s",
				m.Provisional, m.Name, m.ApiAddr))
		}
	}
	return out
}

// upgradeLine names the nodes that hold back an upgrade, or returns "" if all nodes have the same feature level.
func upgradeLine(st *client.ClusterStatus) string {
	newest, behind := st.Reader, []string{}
	for _, m := range st.Members {
		newest = max(newest, m.Reader)
	}
	for _, m := range st.Members {
		if m.Reader < newest {
			behind = append(behind, m.Name)
		}
	}
	if newest == st.Reader || len(behind) == 0 {
		return ""
	}
	slices.Sort(behind)
	if st.Reader < int(command.OldestLevel) {
		return cli.Printable(fmt.Sprintf("UPGRADE UNDER WAY: upgraded nodes take NO WRITES until all run 1.5.0 or later. Searches go on. "+
			"Upgrade or remove %s.", strings.Join(behind, ", ")))
	}
	return cli.Printable(fmt.Sprintf("UPGRADE UNDER WAY: what the new version brings waits for %s.", strings.Join(behind, ", ")))
}

// authorityLine warns that the certificate authority is being rotated or expires within a year. It returns ""
// otherwise, and if st is nil because the caller may not see the keys.
func authorityLine(st *client.DataKeys, now time.Time) string {
	if st == nil || st.Authority.Step == "" {
		return ""
	}
	if st.Authority.Step == client.DataKeysAuthorityStepSettled {
		block, _ := pem.Decode([]byte(st.Authority.Certificates))
		if block == nil {
			return ""
		}
		cert, err := x509.ParseCertificate(block.Bytes)
		if err != nil || cert.NotAfter.After(now.AddDate(1, 0, 0)) {
			return ""
		}
		return "THE CERTIFICATE AUTHORITY ENDS on " + cert.NotAfter.UTC().Format(time.DateOnly) +
			", and from then on the nodes refuse each other. Before that: 'vigie cluster rotate authority'."
	}
	text := "THE CERTIFICATE AUTHORITY IS BEING REPLACED"
	if len(st.Authority.WaitsFor) > 0 {
		text += ", and waits for " + strings.Join(st.Authority.WaitsFor, ", ")
	}
	return cli.Printable(text + ": 'vigie cluster keys' says what to do.")
}
