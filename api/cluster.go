package api

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const defaultTokenLife = time.Hour

// GetCluster tells the state of the cluster as this node sees it.
func (s *service) GetCluster(ctx context.Context, _ gen.GetClusterRequestObject) (gen.GetClusterResponseObject, error) {
	origin, err := s.deps.Cluster.Origin()
	if err != nil {
		return nil, err
	}
	running, err := s.listRunningIncidents()
	if err != nil {
		return nil, err
	}
	exports, err := s.listRecentExports(callOf(ctx).caller.Principal)
	if err != nil {
		return nil, err
	}
	var alerts gen.AlertCounts
	if c := callOf(ctx); s.deps.AlertCounts != nil && auth.Allowed(c.caller.Principal, auth.EntriesRead) {
		v, err := s.visibilityOf(c)
		if err != nil {
			return nil, err
		}
		alerts = sumCensus(s.deps.AlertCounts.Latest(), origin.Country, v)
	}
	stamp := s.deps.Consistency.Stamp()
	callOf(ctx).setStamp(stamp)
	st := s.deps.Cluster.Status()
	if !auth.Allowed(callOf(ctx).caller.Principal, auth.WebhooksManage) {
		st.Webhooks = WebhookFaults{} // A count that moves could tell of a discreet alert.
	}
	return gen.GetCluster200JSONResponse{
		Node: gen.Node{
			Id: string(st.Node.ID), Name: st.Node.Name, Role: gen.NodeRole(st.Node.Role),
			ClusterAddr: st.Node.ClusterAddr, ApiAddr: st.Node.APIAddr,
		},
		State: st.State, Leader: string(st.Leader), Term: int64(st.Term),
		CommitIndex: int64(st.Committed), AppliedIndex: int64(st.Applied), Version: st.Version,
		Origin: originOut(origin),
		Stamp:  stampOut(stamp), Members: mapAll(st.Members, memberOut), Gallery: galleryOut(st.Gallery),
		SecondEncoder: secondOut(st.Second, s.deps.StoredPhotos.Reencoding()),
		Text:          textOut(st.Text), Divergence: st.Divergence, Clock: st.Clock, Disk: diskOut(st.Disk),
		Replication: replicationOut(&st.Replication),
		Partners:    mapOrNil(st.Partners, partnerListOut), Incidents: running, Exports: exports, Alerts: alerts,
		Settings: gen.Settings{
			TargetFpir: st.Settings.TargetFPIR, EndedS: int64(st.Settings.Ended.Seconds()), TracesS: int64(st.Settings.Traces.Seconds()), SessionS: int64(s.opt.SessionLife.Seconds()),
			AuditS: int64(st.Settings.Audit.Seconds()), Unrecorded: st.Settings.Unrecorded,
		},
		Quorum: quorumOut(&st.Quorum), Reader: st.Reader, FaceSearch: faceSearchOut(st.FaceSearch), Home: homeOut(st.Home),
		Deadlines: deadlinesOut(st.Deadlines), LastBackup: backupOut(st.LastBackup, s.opt.Now()), KeyFilesWarning: st.KeyFilesWarning,
		WebhooksSetAside: st.Webhooks.SetAside, WebhooksDisabled: st.Webhooks.Disabled, WebhooksFailing: st.Webhooks.Failing,
	}, nil
}

// backupOut returns the zero value for no backup, which the answer leaves out.
func backupOut(b *LastBackup, now time.Time) gen.LastBackup {
	if b == nil {
		return gen.LastBackup{}
	}
	return gen.LastBackup{TakenAt: b.Taken.UTC(), AgeS: int64(now.Sub(b.Taken).Abs().Seconds()), Index: int64(b.Index)}
}

// deadlinesOut is the zero value before the first count: the answer leaves it out.
func deadlinesOut(d Deadlines) gen.Deadlines {
	if d.At == 0 {
		return gen.Deadlines{}
	}
	return gen.Deadlines{
		Ending: d.Ending, EndingSoon: d.Soon, ReviewDue: d.Reviews, ReviewDueSoon: d.ReviewsSoon, ReviewOverdue: d.Overdue, Extended: d.Extended, Extensions: d.Extensions, CountedAt: timeAt(d.At),
	}
}

func quorumOut(q *Quorum) gen.Quorum {
	return gen.Quorum{Voters: q.Voters, Answering: q.Answering, Needed: q.Needed, Silent: castAll[string](q.Silent), Dead: castAll[string](q.Dead), Advice: q.Advice}
}

func diskOut(d DiskStatus) gen.Disk {
	return gen.Disk{
		State: gen.DiskState(d.State), Problem: d.Problem, Since: d.Since.UTC(), FreeBytes: d.Free, SizeBytes: d.Size,
		ReserveBytes: d.Reserve, SyncMs: float32(d.Sync.Seconds() * 1000), Errors: int64(d.Errors),
	}
}

func replicationOut(r *Replication) gen.Replication {
	ms := func(d time.Duration) float32 { return float32(d.Seconds() * 1000) }
	out := gen.Replication{
		Elections: int64(r.Elections), ElectionsWon: int64(r.Won), LeaderChanges: int64(r.LeaderChanges), LeaderlessMs: r.Leaderless.Milliseconds(),
		Commits: int64(r.Commits), CommitP50Ms: ms(r.CommitP50), CommitP99Ms: ms(r.CommitP99),
		Applied: int64(r.Applied), ApplyP50Ms: ms(r.ApplyP50), ApplyP99Ms: ms(r.ApplyP99), ApplyLag: int64(r.Lag),
		Snapshots: int64(r.Snapshots), SnapshotFailures: int64(r.SnapshotFailures), SnapshotsReceived: int64(r.SnapshotsReceived),
		BlobsWanted: int64(r.BlobsWanted), BlobsFetched: int64(r.BlobsFetched), BlobFetchFailures: int64(r.BlobFetchFailures),
	}
	if !r.LeaderSince.IsZero() {
		out.LeaderSince = r.LeaderSince.UTC()
	}
	if !r.SnapshotAt.IsZero() {
		out.LastSnapshot = gen.Snapshot{Index: int64(r.SnapshotIndex), At: r.SnapshotAt.UTC(), TookMs: r.SnapshotTook.Milliseconds(), Bytes: r.SnapshotBytes}
	}
	return out
}

func secondOut(e *SecondEncoder, progress watchlist.Reencoding) gen.SecondEncoder {
	if e == nil {
		return gen.SecondEncoder{}
	}
	return gen.SecondEncoder{
		Recipe: e.Recipe, Model: e.Model, Licence: e.Licence, Use: gen.SecondEncoderUse(e.Use),
		Calibration: e.Calibration, CalibrationInForce: e.InForce, Cohort: e.Cohort, Gallery: galleryOut(e.Gallery),
		Reencoding: reencodingOut(progress),
	}
}

func galleryOut(g GalleryStatus) gen.Gallery {
	out := gen.Gallery{
		Kernel: g.Kernel, Model: g.Model, Templates: g.Templates, Rows: g.Rows, Skipped: g.Skipped, Segments: g.Segments,
		HotBytes: g.HotBytes, AppliedIndex: int64(g.Applied), OldestIndex: int64(g.Oldest),
	}
	if f := g.Files; f != nil {
		out.Files = gen.GalleryFiles{Index: int64(f.Index), Saves: int64(f.Saves), Failures: int64(f.Failures), WrittenBytes: int64(f.Bytes)}
	}
	return out
}

func textOut(t TextStatus) gen.TextIndex {
	state := gen.TextIndexStateBuilding
	switch {
	case t.Ready && t.Building:
		state = gen.TextIndexStateRefreshing
	case t.Ready:
		state = gen.TextIndexStateReady
	}
	return gen.TextIndex{
		State: state, Entries: t.Entries, AppliedIndex: int64(t.Applied), Lag: int64(t.Lag),
		Done: t.Done, Total: t.Total, Failures: int64(t.Failures),
	}
}

func memberOut(m MemberStatus) gen.Member {
	out := gen.Member{
		Id: string(m.ID), Name: m.Name, Role: gen.NodeRole(m.Role), Voting: m.Voting, ClusterAddr: m.ClusterAddr, ApiAddr: m.APIAddr,
		Calibration: m.Calibration, Diverged: m.Diverged, Disk: gen.DiskState(m.Disk), Version: m.Version, Reader: m.Reader, FetchedPercent: m.Fetched, Provisional: m.Provisional,
	}
	if m.Known {
		reachable, lag, contact := m.Reachable, int64(m.Lag), m.LastContact.Milliseconds()
		out.Reachable, out.Lag, out.LastContactMs = &reachable, &lag, &contact
		if m.ListAge >= 0 {
			age := m.ListAge.Milliseconds()
			out.ListAgeMs = &age
		}
	}
	return out
}

// CreateJoinToken makes a token that admits one node.
func (s *service) CreateJoinToken(ctx context.Context, req gen.CreateJoinTokenRequestObject) (gen.CreateJoinTokenResponseObject, error) {
	callOf(ctx).event.Changes = []string{"role=" + string(req.Body.Role)}
	ttl := cmp.Or(time.Duration(req.Body.TtlSeconds)*time.Second, defaultTokenLife)
	wctx, cancel := s.writeContext(ctx)
	defer cancel()
	token, err := s.deps.ClusterAdmin.NewToken(wctx, watchlist.NodeRole(req.Body.Role), ttl)
	if err != nil {
		return nil, err
	}
	return gen.CreateJoinToken201JSONResponse{Token: token, Role: req.Body.Role, ExpiresAt: timeAt(s.opt.Now().Add(ttl).UnixMilli())}, nil
}

// RemoveMember takes a node out of the cluster.
func (s *service) RemoveMember(ctx context.Context, req gen.RemoveMemberRequestObject) (gen.RemoveMemberResponseObject, error) {
	callOf(ctx).event.Subject = req.Member
	if !s.hasOtherVoter(watchlist.NodeID(req.Member)) {
		return nil, fail("no_other_voter")
	}
	wctx, cancel := s.writeContext(ctx)
	defer cancel()
	return gen.RemoveMember204Response{}, s.deps.ClusterAdmin.Remove(wctx, watchlist.NodeID(req.Member))
}

// PromoteMember makes a nonvoter a voter.
func (s *service) PromoteMember(ctx context.Context, req gen.PromoteMemberRequestObject) (gen.PromoteMemberResponseObject, error) {
	callOf(ctx).event.Subject = req.Member
	wctx, cancel := s.writeContext(ctx)
	defer cancel()
	return gen.PromoteMember204Response{}, s.deps.ClusterAdmin.Promote(wctx, watchlist.NodeID(req.Member))
}

// TransferLeadership hands leadership to another node.
func (s *service) TransferLeadership(ctx context.Context, req gen.TransferLeadershipRequestObject) (gen.TransferLeadershipResponseObject, error) {
	callOf(ctx).event.Subject = req.Params.To
	if leader := s.deps.Cluster.Status().Leader; leader != "" && !s.hasOtherVoter(leader) {
		return nil, fail("no_other_voter")
	}
	wctx, cancel := s.writeContext(ctx)
	defer cancel()
	err := s.deps.ClusterAdmin.TransferLeadership(wctx, watchlist.NodeID(req.Params.To))
	if hasCode(err, "no_leader") && s.deps.Cluster.Status().Leader != "" {
		return nil, &apiError{code: "leader_stays", cause: err}
	} else if err != nil {
		return nil, err
	}
	return gen.TransferLeadership204Response{}, nil
}

// hasOtherVoter reports whether the cluster has a voter other than id.
func (s *service) hasOtherVoter(id watchlist.NodeID) bool {
	return slices.ContainsFunc(s.deps.Cluster.Status().Members, func(m MemberStatus) bool {
		return m.Role == watchlist.NodeVoter && m.ID != id
	})
}

// GetLive answers as long as the process serves.
func (s *service) GetLive(context.Context, gen.GetLiveRequestObject) (gen.GetLiveResponseObject, error) {
	return gen.GetLive200JSONResponse{Status: gen.HealthStatusLive}, nil
}

// GetReady answers 200 while this node can match.
func (s *service) GetReady(context.Context, gen.GetReadyRequestObject) (gen.GetReadyResponseObject, error) {
	stamp := s.deps.Consistency.Stamp()
	if s.stopping.Load() || stamp.AppliedIndex == 0 {
		return nil, fail("not_ready")
	}
	cal := s.deps.Calibrations.Status()
	current := cal.Used == cal.InForce
	return gen.GetReady200JSONResponse{Status: gen.HealthStatusReady, Connected: &stamp.Connected, Calibration: cal.Used, CalibrationCurrent: &current}, nil
}

// faceSearchOut is the zero value until somebody has decided: the answer leaves it out.
func faceSearchOut(f watchlist.FaceSearch) gen.FaceSearch {
	if f.By == "" {
		return gen.FaceSearch{}
	}
	return gen.FaceSearch{On: !f.Off, Since: timeAt(f.At), By: f.By, Reason: f.Reason}
}

// SwitchFaceSearch stops or allows face search on all nodes.
func (s *service) SwitchFaceSearch(ctx context.Context, req gen.SwitchFaceSearchRequestObject) (gen.SwitchFaceSearchResponseObject, error) {
	c := callOf(ctx)
	c.event.Reason, c.event.Changes = req.Body.Reason, []string{"face_search=" + strconv.FormatBool(req.Body.On)}
	_, err := s.propose(ctx, idempotency{}, command.FaceSearchPut{Off: !req.Body.On, Reason: req.Body.Reason})
	return gen.SwitchFaceSearch204Response{}, err
}

// ClusterInfo tells about the cluster from this node's own knowledge; it never
// blocks on the network.
type ClusterInfo interface {
	Status() ClusterStatus
	// Origin is the owner of the entries written here.
	Origin() (watchlist.Origin, error)
}

// ClusterAdmin changes the membership.
type ClusterAdmin interface {
	NewToken(ctx context.Context, role watchlist.NodeRole, ttl time.Duration) (string, error)
	Remove(ctx context.Context, id watchlist.NodeID) error
	// Promote makes a nonvoter a voter.
	Promote(ctx context.Context, id watchlist.NodeID) error
	// TransferLeadership makes the voter to the leader, or any for "".
	TransferLeadership(ctx context.Context, to watchlist.NodeID) error
}
