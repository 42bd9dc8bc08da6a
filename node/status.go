package node

import (
	"fmt"
	"time"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/index/text"
	"vigie/node/search"
	"vigie/node/stop/webhook"
	"vigie/watchlist"
)

// Status describes the node and its cluster from memory. It never waits for the network.
func (n *Node) Status() Status {
	st := n.Cluster.Status()
	out := Status{
		Node:    watchlist.Member{ID: st.ID, Name: st.Name, Role: st.Role},
		Version: n.version, Reader: int(st.Level), State: st.State, Divergence: st.Divergence, Clock: st.ClockProblem,
		Leader: st.Leader, Term: st.Term, Committed: st.CommitIndex, Applied: st.Stamp.AppliedIndex,
		Replication: replicationStatus(&st), Partners: st.Partners, Deadlines: n.deadlines.Get(),
		Gallery: n.galleryStatus(n.Galleries.First), Second: n.secondStatus(), Text: textStatus(n.Texts.Status()),
	}
	out.Settings = Settings{
		TargetFPIR: n.policy.targetFPIR(), Unrecorded: n.Config.Match.Unrecorded,
		Audit: n.Config.Retention.Audit.Std(), Ended: n.Config.Retention.Ended.Std(), Traces: n.Config.Retention.Traces.Std(),
	}
	out.OutdatedPartners = n.Feeds.ListOutdatedPartners()
	out.Losses = n.Cluster.Losses.List()
	out.Disk = DiskStatus{
		State: st.Disk.State.String(), Problem: st.Disk.Problem, Since: st.Disk.Since,
		Free: st.Disk.Free, Size: st.Disk.Size, Reserve: st.Disk.Reserve, Sync: st.Disk.Worst, Errors: st.Disk.Errors,
	}
	out.KeyFilesWarning, out.SetupTasks = n.keyFilesWarning, n.setupTasks
	if last := n.backups.Last(); !last.Taken.IsZero() {
		out.LastBackup = &LastBackup{Taken: last.Taken, Index: last.Index}
	}
	if hooks, err := n.Cluster.Registry().Webhooks(); err == nil {
		out.Webhooks = WebhookFaults(webhook.Summarize(hooks))
	}
	if h := n.Cluster.Replica.FSM.Home(); h != nil {
		out.Home = &HomeStatus{Post: h.Post, Addresses: h.Addresses, Linked: n.Upstream.Puller().Linked(), Removed: h.Removed}
		out.Home.Outdated = n.Upstream.Puller().IsHomeOutdated()
		out.Home.Supervisors = countSupervisors(n.Cluster.Registry(), h)
		out.Home.Unconfirmed = h.UnconfirmedAt != 0
		out.Home.PhotosHeld, out.Home.PhotosMissing = n.Upstream.PhotoCopies.Count()
	}
	if f, err := n.Upstream.FaceSearch(); err == nil {
		out.FaceSearch = f
	}
	q := &st.Quorum
	out.Quorum = Quorum{
		Voters: q.Voters, Answering: q.Answering, Needed: q.Needed, Silent: q.Silent, Dead: q.Dead, Advice: q.Advice,
	}
	if st.State == "shutdown" {
		out.State = "stopped"
	}
	for _, m := range st.Members {
		if m.ID == st.ID {
			out.Node = m.Member
		}
		out.Members = append(out.Members, MemberStatus{
			Member: m.Member, Voting: m.Voting, Known: m.SeenMillis >= 0, Reachable: m.Reachable, Lag: m.Lag,
			LastContact: time.Duration(m.SeenMillis) * time.Millisecond, ListAge: m.ListAge, Calibration: m.Calibration,
			Diverged: m.Diverged, Disk: m.Disk, Clock: m.Clock,
			Version: m.Version, Reader: int(m.Level), Fetched: m.Fetched, Provisional: m.Provisional, Horizon: m.Horizon,
		})
	}
	return out
}

func (n *Node) galleryStatus(m *search.Manager) GalleryStatus {
	st := m.Stats()
	out := GalleryStatus{
		Kernel: n.kernel, Model: m.Model(), Templates: st.Templates, Rows: st.Rows, Skipped: st.Skipped, Segments: st.Segments,
		HotBytes: int64(st.Rows) * int64(st.HotBytes), Oldest: st.Oldest, Applied: st.Applied,
	}
	if files, ok := m.KeptStats(); ok {
		out.Files = &GalleryFiles{Index: files.Applied, Saves: files.Saves, Failures: files.Failures, Bytes: files.Bytes}
	}
	return out
}

// secondStatus describes the second encoder, or returns nil if there is none.
func (n *Node) secondStatus() *SecondEncoder {
	if n.second == nil {
		return nil
	}
	m, recipe := n.Galleries.Second, n.second.Recipe
	used := m.Calibration()
	return &SecondEncoder{
		Recipe: recipe.ID, Model: used.Model(), Licence: recipe.File.Licence, Use: recipe.Use, Detector: n.Faces.Detector(),
		Calibration: used.Version(), InForce: m.Status().InForce, Cohort: used.Cohort(), Gallery: n.galleryStatus(m),
	}
}

// replicationStatus converts the cluster's counters for the API.
func replicationStatus(st *cluster.Status) Replication {
	r := &st.Replication
	out := Replication{
		Elections: r.Elections, Won: r.Won, LeaderChanges: r.LeaderChanges, Leaderless: r.Leaderless,
		Commits: r.Commits, Applied: r.Applied, Lag: r.Lag,
		CommitP50: r.CommitP50, CommitP99: r.CommitP99, ApplyP50: r.ApplyP50, ApplyP99: r.ApplyP99,
		Snapshots: r.Snapshots, SnapshotFailures: r.NotWritten, SnapshotsReceived: r.Restored,
		SnapshotIndex: r.Last.Index, SnapshotAt: r.Last.At, SnapshotTook: r.Last.Took, SnapshotBytes: r.Last.Bytes,
		BlobsWanted: r.Wanted, BlobsFetched: r.Fetched, BlobFetchFailures: r.FetchFailures,
	}
	if st.Leader != "" {
		out.LeaderSince = r.LeaderSince
	}
	return out
}

// Origin returns the owner of the entries that are written here.
func (n *Node) Origin() (watchlist.Origin, error) { return n.Cluster.Origin(), nil }

// warnOfKeyFiles says why a thief could read the node's disk, or returns "" if a TPM seals the key files.
func (n *Node) warnOfKeyFiles() string {
	p, err := seal.Inspect(n.Config.Node.NodeKeyFile, n.Config.Node.ClusterKeyFile)
	if err != nil {
		return fmt.Sprintf("whether the key files are sealed is unknown: %v", err)
	}
	if p == seal.ProtectionTPM {
		return ""
	}
	return p.Advice()
}

// textStatus converts the text index's status for the API.
func textStatus(s text.Status) TextStatus {
	return TextStatus{
		Ready: s.Ready, Building: s.Building, Deferred: s.Deferred, Done: s.Done, Total: s.Total,
		Entries: s.Entries, Applied: s.Applied, Lag: s.Lag, Failures: s.Failures,
	}
}

// countSupervisors counts the accounts that an edge post's home has appointed and that can decide now.
func countSupervisors(reg *registry.Store, h *watchlist.Home) (count int) {
	for _, a := range h.Accounts {
		u, err := reg.User(watchlist.UserID(a.ID))
		if err == nil && a.MayDecide() && !u.Disabled && u.Role.SecondLine() {
			count++
		}
	}
	return count
}
