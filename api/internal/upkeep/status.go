package upkeep

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/store/disk"
	"vigie/index/text"
	"vigie/node/account"
	"vigie/node/list"
	"vigie/node/search"
	"vigie/node/stop/webhook"
	"vigie/node/upkeep/backup"
	"vigie/watchlist"
)

// Handler serves the status and the administration of the cluster.
type Handler struct {
	*request.Env
	Access  *access.Filter
	Offices *access.Offices
	// AccessWarnings says what a reader should know of second factors and keys.
	AccessWarnings func(reader watchlist.Principal) ([]client.Advice, error)

	searched atomic.Bool // see hasSearched
}

// GetCluster returns the state of the cluster as this node sees it.
func (h *Handler) GetCluster(ctx context.Context, _ gen.GetClusterRequestObject) (gen.GetClusterResponseObject, error) {
	origin := h.Node.Cluster.Origin()
	running, err := h.listRunningIncidents()
	if err != nil {
		return nil, err
	}
	exports, err := h.listRecentExports(request.CallOf(ctx).Caller.Principal)
	if err != nil {
		return nil, err
	}
	thefts, err := h.listOpenThefts(request.CallOf(ctx))
	if err != nil {
		return nil, err
	}
	recovery, err := h.listRecoveryTasks(request.CallOf(ctx))
	if err != nil {
		return nil, err
	}
	flags, err := h.listServiceFlags(request.CallOf(ctx))
	if err != nil {
		return nil, err
	}
	warnings, err := h.AccessWarnings(request.CallOf(ctx).Caller.Principal)
	if err != nil {
		return nil, err
	}
	posts, err := h.summarisePosts(request.CallOf(ctx))
	if err != nil {
		return nil, err
	}
	tasks, err := h.listTasks(request.CallOf(ctx))
	if err != nil {
		return nil, err
	}
	var alerts client.AlertCounts
	if c := request.CallOf(ctx); account.Allowed(c.Caller.Principal, account.EntriesRead) {
		v := h.Access.VisibilityOf(c)
		alerts = sumCensus(h.Node.AlertCounts.Latest(), origin.Country, v)
	}
	stamp := h.Node.Consensus.Stamp()
	request.CallOf(ctx).SetStamp(stamp)
	st, kept := h.Node.Cluster.Status(), h.Node.Settings().Retention
	if st.State == "shutdown" {
		st.State = "stopped"
	}
	hooks := h.summariseWebhooks(request.CallOf(ctx))
	return gen.GetCluster200JSONResponse{
		Node: selfOut(&st), Tasks: tasks,
		State: st.State, Leader: string(st.Leader), Term: int64(st.Term),
		CommitIndex: int64(st.CommitIndex), AppliedIndex: int64(st.Stamp.AppliedIndex), Version: h.Node.Version,
		Origin: wire.OriginOut(origin),
		Stamp:  wire.StampOut(stamp), Members: wire.Map(st.Members, memberOut), Gallery: h.describeGallery(h.Node.Galleries.First),
		SecondEncoder: h.describeSecond(),
		Text:          textOut(h.Node.Texts.Status()), Divergence: st.Divergence, Clock: st.ClockProblem, Disk: diskOut(st.Disk),
		Losses:      wire.Map(h.Node.Cluster.Losses.List(), wire.LossOut),
		Replication: replicationOut(&st.Replication, st.Leader != ""),
		Partners:    watchlist.Map(st.Partners, wire.PartnerListOut), Incidents: running, Exports: exports, Alerts: alerts, Thefts: thefts,
		Settings: client.Settings{
			TargetFpir: h.Node.TargetFPIR(), EndedS: int64(kept.Ended.Std().Seconds()),
			TracesS: int64(kept.Traces.Std().Seconds()), SessionS: int64(account.SessionLife.Seconds()),
			AuditS: int64(kept.Audit.Std().Seconds()), Unrecorded: h.Node.Settings().Match.Unrecorded,
		},
		Quorum: quorumOut(&st.Quorum), Reader: int(st.Level), FaceSearch: h.describeFaceSearch(), Home: h.describeHome(),
		Deadlines: deadlinesOut(h.Node.Deadlines.Get()), LastBackup: backupOut(h.Node.Backups.Last(), h.Now()),
		WebhooksSetAside: hooks.SetAside, WebhooksDisabled: hooks.Disabled, WebhooksFailing: hooks.Failing,
		CertificateProblem: h.describeCertificate(request.CallOf(ctx).Caller.Principal),
		Expiries:           h.listExpiries(request.CallOf(ctx).Caller.Principal), ServiceFlags: flags, RecoveryTasks: recovery,
		SetupTasks: watchlist.Map(h.Node.SetupTasks, wire.AdviceOut), KeyFilesWarning: h.Node.KeyFilesWarning,
		AccessWarnings: warnings, EdgePosts: posts, AddressProblem: h.describeAddress(),
		OutdatedPartners: h.Node.Feeds.ListOutdatedPartners(),
		RetentionWarning: wire.AdviceOut(watchlist.WarnOfRetention(kept.Ended.Std())),
	}, nil
}

// selfOut converts the node's own record. That of a node that is still joining has no addresses.
func selfOut(st *cluster.Status) client.Node {
	self := watchlist.Member{ID: st.ID, Name: st.Name, Role: st.Role}
	if at := slices.IndexFunc(st.Members, func(m cluster.MemberStatus) bool { return m.ID == st.ID }); at >= 0 {
		self = st.Members[at].Member
	}
	return client.Node{
		Id: string(self.ID), Name: self.Name, Role: client.NodeRole(self.Role), ClusterAddr: self.ClusterAddr, ApiAddr: self.APIAddr,
	}
}

// summariseWebhooks counts, for their manager, what the receivers have not taken. A count that moves could tell of a discreet alert.
func (h *Handler) summariseWebhooks(c *request.Call) webhook.Summary {
	hooks, err := h.Node.Registry.Webhooks()
	if err != nil || !account.Allowed(c.Caller.Principal, account.WebhooksManage) {
		return webhook.Summary{}
	}
	return webhook.Summarize(hooks)
}

// summarisePosts returns, for an administrator, the edge posts that are in trouble.
func (h *Handler) summarisePosts(c *request.Call) (client.PostSummary, error) {
	if !account.Allowed(c.Caller.Principal, account.ClusterManage) {
		return client.PostSummary{}, nil
	}
	posts, err := h.Node.Posts.Survey()
	return access.PostSummaryOut(posts), err
}

// listServiceFlags returns, for an administrator, the services on which somebody must decide.
func (h *Handler) listServiceFlags(c *request.Call) ([]client.OfficeWarning, error) {
	if !account.Allowed(c.Caller.Principal, account.AccountsManage) {
		return nil, nil
	}
	known, err := h.Offices.Read()
	if err != nil {
		return nil, err
	}
	return known.ListFlags(), nil
}

// backupOut returns the zero value for no backup, which the answer leaves out.
func backupOut(b backup.Verified, now time.Time) client.LastBackup {
	if b.Taken.IsZero() {
		return client.LastBackup{}
	}
	return client.LastBackup{TakenAt: b.Taken.UTC(), AgeS: int64(now.Sub(b.Taken).Abs().Seconds()), Index: int64(b.Index)}
}

// deadlinesOut returns the zero value, which answers leave out, before the first count.
func deadlinesOut(d list.Deadlines) client.Deadlines {
	if d.At == 0 {
		return client.Deadlines{}
	}
	return client.Deadlines{
		Ending: d.Ending, EndingSoon: d.Soon, ReviewDue: d.Reviews, ReviewDueSoon: d.ReviewsSoon, Drafts: d.Drafts,
		ReviewOverdue: d.Overdue, RanOut: d.RanOut, Extended: d.Extended, Extensions: d.Extensions, CountedAt: wire.TimeAt(d.At),
	}
}

func quorumOut(q *cluster.Quorum) client.Quorum {
	return client.Quorum{
		Voters: q.Voters, Answering: q.Answering, Needed: q.Needed,
		Silent: wire.CastAll[string](q.Silent), Dead: wire.CastAll[string](q.Dead), Advice: q.Advice,
	}
}

func diskOut(d disk.Status) client.Disk {
	return client.Disk{
		State: client.DiskState(d.State.String()), Problem: d.Problem, Since: d.Since.UTC(), FreeBytes: d.Free, SizeBytes: d.Size,
		ReserveBytes: d.Reserve, SyncMs: float32(d.Worst.Seconds() * 1000), Errors: int64(d.Errors),
	}
}

func replicationOut(r *cluster.Replication, hasLeader bool) client.Replication {
	ms := func(d time.Duration) float32 { return float32(d.Seconds() * 1000) }
	out := client.Replication{
		Elections: int64(r.Elections), ElectionsWon: int64(r.Won),
		LeaderChanges: int64(r.LeaderChanges), LeaderlessMs: r.Leaderless.Milliseconds(),
		Commits: int64(r.Commits), CommitP50Ms: ms(r.CommitP50), CommitP99Ms: ms(r.CommitP99),
		Applied: int64(r.Applied), ApplyP50Ms: ms(r.ApplyP50), ApplyP99Ms: ms(r.ApplyP99), ApplyLag: int64(r.Lag),
		Snapshots: int64(r.Snapshots), SnapshotFailures: int64(r.NotWritten), SnapshotsReceived: int64(r.Restored),
		BlobsWanted: int64(r.Wanted), BlobsFetched: int64(r.Fetched), BlobFetchFailures: int64(r.FetchFailures),
	}
	if hasLeader && !r.LeaderSince.IsZero() {
		out.LeaderSince = r.LeaderSince.UTC()
	}
	if !r.Last.At.IsZero() {
		out.LastSnapshot = client.Snapshot{
			Index: int64(r.Last.Index), At: r.Last.At.UTC(), TookMs: r.Last.Took.Milliseconds(), Bytes: r.Last.Bytes,
		}
	}
	return out
}

func (h *Handler) describeSecond() client.SecondEncoder {
	if h.Node.Second == nil {
		return client.SecondEncoder{}
	}
	recipe, m := h.Node.Second.Recipe, h.Node.Galleries.Second
	used := m.Calibration()
	return client.SecondEncoder{
		Recipe: recipe.ID, Model: used.Model(), Licence: recipe.File.Licence, Use: client.SecondEncoderUse(recipe.Use),
		Detector: h.Node.Faces.Detector(), Calibration: used.Version(), CalibrationInForce: m.Status().InForce, Cohort: used.Cohort(),
		Gallery: h.describeGallery(m), Reencoding: wire.ReencodingOut(h.Node.Reencoder.Status()),
	}
}

func (h *Handler) describeGallery(m *search.Manager) client.Gallery {
	g := m.Stats()
	out := client.Gallery{
		Kernel: h.Node.Kernel, Model: m.Model(), Templates: g.Templates, Rows: g.Rows, Skipped: g.Skipped, Segments: g.Segments,
		HotBytes: int64(g.Rows) * int64(g.HotBytes), AppliedIndex: int64(g.Applied), OldestIndex: int64(g.Oldest),
	}
	if f, isKept := m.KeptStats(); isKept {
		out.Files = client.GalleryFiles{
			Index: int64(f.Applied), Saves: int64(f.Saves), Failures: int64(f.Failures), WrittenBytes: int64(f.Bytes),
		}
	}
	return out
}

func textOut(t text.Status) client.TextIndex {
	state := client.TextIndexStateBuilding
	switch {
	case t.Ready && t.Building:
		state = client.TextIndexStateRefreshing
	case t.Ready:
		state = client.TextIndexStateReady
	}
	return client.TextIndex{
		State: state, Entries: t.Entries, AppliedIndex: int64(t.Applied), Lag: int64(t.Lag),
		Deferred: t.Deferred, Done: t.Done, Total: t.Total, Failures: int64(t.Failures),
	}
}

func memberOut(m cluster.MemberStatus) client.Member {
	out := client.Member{
		Id: string(m.ID), Name: m.Name, Role: client.NodeRole(m.Role), Voting: m.Voting, ClusterAddr: m.ClusterAddr, ApiAddr: m.APIAddr,
		Calibration: m.Calibration, Diverged: m.Diverged, Disk: client.DiskState(m.Disk),
		Version: m.Version, Reader: int(m.Level), FetchedPercent: m.Fetched, Provisional: m.Provisional,
		ClockDoubt: wire.ClockDoubtOut(m.Clock),
	}
	if m.SeenMillis >= 0 {
		reachable, lag, contact := m.Reachable, int64(m.Lag), m.SeenMillis
		out.Reachable, out.Lag, out.LastContactMs = &reachable, &lag, &contact
		if m.ListAge >= 0 {
			age := m.ListAge.Milliseconds()
			out.ListAgeMs = &age
		}
	}
	return out
}

// GetLive answers as long as the process serves.
func (h *Handler) GetLive(context.Context, gen.GetLiveRequestObject) (gen.GetLiveResponseObject, error) {
	return gen.GetLive200JSONResponse{Status: client.HealthStatusLive}, nil
}

// GetReady answers 200 while this node can match.
func (h *Handler) GetReady(context.Context, gen.GetReadyRequestObject) (gen.GetReadyResponseObject, error) {
	stamp := h.Node.Consensus.Stamp()
	if h.Stopping.Load() || stamp.AppliedIndex == 0 {
		return nil, request.Fail("not_ready")
	}
	if err := access.RequireList(h.Node.Records); err != nil {
		return nil, err
	}
	cal := h.Node.Calibrations.Status()
	current := cal.Used == cal.InForce
	return gen.GetReady200JSONResponse{
		Status: client.HealthStatusReady, Connected: &stamp.Connected, Calibration: cal.Used, CalibrationCurrent: &current,
	}, nil
}

// describeFaceSearch returns the zero value, which answers leave out, until somebody has decided.
func (h *Handler) describeFaceSearch() client.FaceSearch {
	f, err := h.Node.Upstream.FaceSearch()
	if err != nil || f.By == "" {
		return client.FaceSearch{}
	}
	return client.FaceSearch{On: !f.Off, Since: wire.TimeAt(f.At), By: f.By, Reason: f.Reason}
}

// GetFirstSteps returns which of the first day's steps are done. Nothing is stored for it: the answer follows from the accounts, the
// list and the counts of searches.
func (h *Handler) GetFirstSteps(ctx context.Context, _ gen.GetFirstStepsRequestObject) (gen.GetFirstStepsResponseObject, error) {
	hasStaff, hasList, err := h.Node.FindFirstSteps()
	out := gen.GetFirstSteps200JSONResponse{Accounts: hasStaff, List: hasList}
	if err == nil && hasList {
		out.Search, err = h.hasSearched(ctx)
	}
	return out, err
}

// hasSearched reports whether any node has answered a search. Counting asks all nodes, so a yes is remembered.
func (h *Handler) hasSearched(ctx context.Context) (bool, error) {
	if h.searched.Load() {
		return true, nil
	}
	tallies, _, err := h.Node.Evidence.Searches(ctx)
	if slices.ContainsFunc(tallies, func(t watchlist.Tally) bool { return t.Searches > 0 }) {
		h.searched.Store(true)
	}
	return h.searched.Load(), err
}

func addTally(sum *client.AlertTally, t search.AlertTally) {
	sum.Always += t.Always
	sum.AfterQuestion += t.AfterQuestion
	sum.WithDocument += t.WithDocument
	sum.Never += t.Never
}

// sumCensus adds up the groups that a reader may know of. It returns the zero value before the first count, which an answer leaves out.
func sumCensus(c search.AlertCensus, own watchlist.Country, reader access.Visibility) (out client.AlertCounts) {
	if c.At == 0 {
		return out
	}
	out.CountedAt = wire.TimeAt(c.At)
	out.FloorOverBudget = c.FloorOverBudget
	for group, t := range c.Groups {
		switch {
		case !reader.SeesAllOf(group.Owner):
		case group.Owner.Country != own:
			addTally(&out.Partners, t)
		case group.Public:
			addTally(&out.PublicLists, t)
		default:
			addTally(&out.Own, t)
			out.Displaced, out.LastChange = out.Displaced+t.Displaced, max(out.LastChange, t.LastChange)
			if group.Unchanged {
				addTally(&out.Unchanged, t)
			}
		}
	}
	return out
}

// CountAlerts counts the active entries by when they alert, now.
func (h *Handler) CountAlerts(ctx context.Context, req gen.CountAlertsRequestObject) (gen.CountAlertsResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	own := h.Node.Cluster.Origin()
	v := h.Access.VisibilityOf(request.CallOf(ctx))
	census, err := h.Node.AlertCounts.Count(ctx, req.Params.UnchangedSince)
	return gen.CountAlerts200JSONResponse(sumCensus(census, own.Country, v)), err
}

// listRecentExports returns the announced exports, newest first. Who oversees the cluster sees all of them, and an
// administrator of another service sees those of that service.
func (h *Handler) listRecentExports(who watchlist.Principal) (out []client.ExportNotice, _ error) {
	seesAll := account.Allowed(who, account.IncidentsRead)
	if !seesAll && !account.Allowed(who, account.EntriesExport) {
		return nil, nil
	}
	all, err := registry.Cases.List(h.Node.Accounts)
	for _, c := range all {
		if n := c.Export; n != nil && c.KeepUntil() > h.Now().UnixMilli() && (seesAll || h.isOwnExport(n.Authority, who)) {
			out = append(out, client.ExportNotice{
				At: wire.TimeAt(c.KnownAt), By: n.By, Authority: n.Authority, Reason: n.Reason, Format: n.Format, Entries: n.Entries,
				Photos: n.Photos, Encrypted: n.Encrypted,
			})
		}
	}
	slices.SortStableFunc(out, func(a, b client.ExportNotice) int { return b.At.Compare(a.At) })
	return out, err
}

// describeHome returns the zero value, which answers leave out, where this cluster is no edge post.
func (h *Handler) describeHome() client.Home {
	home, puller := h.Node.Cluster.Replica.FSM.Home(), h.Node.Upstream.Puller()
	if home == nil {
		return client.Home{}
	}
	out := client.Home{
		Post: home.Post, Addresses: home.Addresses, Linked: puller.Linked(), Removed: home.Removed, Unconfirmed: home.UnconfirmedAt != 0,
		Outdated: puller.IsHomeOutdated(), Supervisors: h.Node.CountSupervisors(home),
	}
	out.PhotosHeld, out.PhotosMissing = h.Node.Upstream.PhotoCopies.Count()
	return out
}

// listRunningIncidents returns the incidents of which the data protection authority must still be notified.
func (h *Handler) listRunningIncidents() ([]client.RunningCase, error) {
	all, err := registry.Cases.List(h.Node.Accounts)
	if err != nil {
		return nil, err
	}
	now := h.Now().UnixMilli()
	var out []client.RunningCase
	for _, c := range all {
		if !c.Kind.Request() && c.MetAt == 0 && c.ClosedAt == 0 {
			out = append(out, client.RunningCase{Id: string(c.ID), Title: c.Title, Due: wire.TimeAt(c.Due), Late: c.Late(now)})
		}
	}
	return out, nil
}

// isOwnExport reports whether an export was made by the reader's service. The empty name is the service that runs the cluster.
func (h *Handler) isOwnExport(service string, reader watchlist.Principal) bool {
	if service == "" {
		return reader.Authority == ""
	}
	return h.Access.SameOwner(watchlist.Origin{Authority: service}, watchlist.Origin{Authority: reader.Authority})
}
