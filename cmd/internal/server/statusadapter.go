package server

import (
	"fmt"
	"sync/atomic"
	"time"

	"vigie/cluster"
	"vigie/cluster/store/seal"
	"vigie/index/text"
	"vigie/internal/backend"
	"vigie/node/search"
	"vigie/node/stop/webhook"
	"vigie/watchlist"
)

// statusAdapter implements backend.ClusterInfo from the server's components.
type statusAdapter struct {
	*server
	deadlines *deadlineCounter
	// keyFilesWarning and setupTasks are found once, because only a start changes them.
	keyFilesWarning string
	setupTasks      []watchlist.Advice
	// origin caches the cluster's owner, which never changes.
	origin atomic.Pointer[watchlist.Origin]
}

// Status implements backend.ClusterInfo.
func (a *statusAdapter) Status() backend.ClusterStatus {
	st := a.node.Cluster.Status()
	out := backend.ClusterStatus{
		Node:    watchlist.Member{ID: st.ID, Name: st.Name, Role: st.Role},
		Version: a.version, Reader: int(st.Level), State: st.State, Divergence: st.Divergence, Clock: st.ClockProblem,
		Leader: st.Leader, Term: st.Term, Committed: st.CommitIndex, Applied: st.Stamp.AppliedIndex,
		Replication: replicationStatus(&st), Partners: st.Partners, Deadlines: a.deadlines.get(),
		Gallery: a.galleryStatus(a.galleries.First), Second: a.secondStatus(), Text: textStatus(a.texts.Status()),
	}
	out.Settings = backend.Settings{
		TargetFPIR: a.policy.targetFPIR(), Unrecorded: a.conf.Match.Unrecorded,
		Audit: a.conf.Retention.Audit.Std(), Ended: a.conf.Retention.Ended.Std(), Traces: a.conf.Retention.Traces.Std(),
	}
	out.OutdatedPartners = a.partners.ListOutdatedPartners()
	out.Losses = a.node.Cluster.Losses.List()
	out.Disk = backend.DiskStatus{
		State: st.Disk.State.String(), Problem: st.Disk.Problem, Since: st.Disk.Since,
		Free: st.Disk.Free, Size: st.Disk.Size, Reserve: st.Disk.Reserve, Sync: st.Disk.Worst, Errors: st.Disk.Errors,
	}
	out.KeyFilesWarning, out.SetupTasks = a.keyFilesWarning, a.setupTasks
	if last := a.backups.Last(); !last.Taken.IsZero() {
		out.LastBackup = &backend.LastBackup{Taken: last.Taken, Index: last.Index}
	}
	if hooks, err := a.node.Cluster.Registry().Webhooks(); err == nil {
		out.Webhooks = backend.WebhookFaults(webhook.Summarize(hooks))
	}
	if h := a.node.Cluster.Replica.FSM.Home(); h != nil {
		out.Home = &backend.HomeStatus{Post: h.Post, Addresses: h.Addresses, Linked: a.node.Upstream.Puller().Linked(), Removed: h.Removed}
		out.Home.Outdated = a.node.Upstream.Puller().IsHomeOutdated()
		out.Home.Supervisors = countSupervisors(a.node.Cluster.Registry(), h)
		out.Home.Unconfirmed = h.UnconfirmedAt != 0
		out.Home.PhotosHeld, out.Home.PhotosMissing = a.node.Upstream.PhotoCopies.Count()
	}
	if f, err := a.node.Upstream.FaceSearch(); err == nil {
		out.FaceSearch = f
	}
	q := &st.Quorum
	out.Quorum = backend.Quorum{
		Voters: q.Voters, Answering: q.Answering, Needed: q.Needed, Silent: q.Silent, Dead: q.Dead, Advice: q.Advice,
	}
	if st.State == "shutdown" {
		out.State = "stopped"
	}
	for _, m := range st.Members {
		if m.ID == st.ID {
			out.Node = m.Member
		}
		out.Members = append(out.Members, backend.MemberStatus{
			Member: m.Member, Voting: m.Voting, Known: m.SeenMillis >= 0, Reachable: m.Reachable, Lag: m.Lag,
			LastContact: time.Duration(m.SeenMillis) * time.Millisecond, ListAge: m.ListAge, Calibration: m.Calibration,
			Diverged: m.Diverged, Disk: m.Disk, Clock: m.Clock,
			Version: m.Version, Reader: int(m.Level), Fetched: m.Fetched, Provisional: m.Provisional, Horizon: m.Horizon,
		})
	}
	return out
}

func (a *statusAdapter) galleryStatus(m *search.Manager) backend.GalleryStatus {
	st := m.Stats()
	out := backend.GalleryStatus{
		Kernel: a.kernel, Model: m.Model(), Templates: st.Templates, Rows: st.Rows, Skipped: st.Skipped, Segments: st.Segments,
		HotBytes: int64(st.Rows) * int64(st.HotBytes), Oldest: st.Oldest, Applied: st.Applied,
	}
	if files, ok := m.KeptStats(); ok {
		out.Files = &backend.GalleryFiles{Index: files.Applied, Saves: files.Saves, Failures: files.Failures, Bytes: files.Bytes}
	}
	return out
}

// secondStatus describes the second encoder, or returns nil if there is none.
func (a *statusAdapter) secondStatus() *backend.SecondEncoder {
	if a.second == nil {
		return nil
	}
	m, recipe := a.galleries.Second, a.second.Recipe
	used := m.Calibration()
	return &backend.SecondEncoder{
		Recipe: recipe.ID, Model: used.Model(), Licence: recipe.File.Licence, Use: recipe.Use, Detector: a.faces.Detector(),
		Calibration: used.Version(), InForce: m.Status().InForce, Cohort: used.Cohort(), Gallery: a.galleryStatus(m),
	}
}

// replicationStatus converts the cluster's counters for the API.
func replicationStatus(st *cluster.Status) backend.Replication {
	r := &st.Replication
	out := backend.Replication{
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

// Origin implements backend.ClusterInfo.
func (a *statusAdapter) Origin() (watchlist.Origin, error) {
	if o := a.origin.Load(); o != nil {
		return *o, nil
	}
	setup, err := a.node.Cluster.Registry().Cluster()
	if err != nil {
		return watchlist.Origin{}, fmt.Errorf("read the cluster's origin: %w", err)
	}
	a.origin.Store(&setup.Origin)
	return setup.Origin, nil
}

// warnOfKeyFiles says why a thief could read the node's disk, or returns "" if a TPM seals the key files.
func (s *server) warnOfKeyFiles() string {
	p, err := seal.Inspect(s.conf.Node.NodeKeyFile, s.conf.Node.ClusterKeyFile)
	if err != nil {
		return fmt.Sprintf("whether the key files are sealed is unknown: %v", err)
	}
	if p == seal.ProtectionTPM {
		return ""
	}
	return p.Advice()
}

// textStatus converts the text index's status for the API.
func textStatus(s text.Status) backend.TextStatus {
	return backend.TextStatus{
		Ready: s.Ready, Building: s.Building, Deferred: s.Deferred, Done: s.Done, Total: s.Total,
		Entries: s.Entries, Applied: s.Applied, Lag: s.Lag, Failures: s.Failures,
	}
}
