package api

import (
	"cmp"
	"context"
	"errors"
	"io"
	"iter"
	"slices"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/internal/backend"
	"vigie/internal/changeset"
	"vigie/internal/entryrow"
	"vigie/internal/lifecycle"
	"vigie/internal/loss"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/mrz"
)

// A program may embed the API over a backend that lacks an optional dependency, or an extension that came after its release.
// This file alone knows what happens then. The node that ships needs none of these fallbacks.

// completeDeps is Deps with nothing missing. Each of its own fields hides the field of Deps that has the same name.
type completeDeps struct {
	Deps
	Entries      backend.CompleteEntries
	Listing      backend.EntryTable
	Reports      backend.CompleteReports
	Enroller     backend.CompleteEnroller
	Blobs        backend.CompleteBlobs
	AuditReader  backend.CompleteAuditReader
	Evidence     backend.CompleteEvidence
	Cluster      backend.CompleteCluster
	ClusterAdmin backend.CompleteClusterAdmin
	Partners     backend.CompletePartners
	PartnerKeys  backend.CompletePartnerKeys
	Losses       backend.CompleteLosses
	EdgePosts    backend.CompleteEdgePosts
	Calendar     backend.CompleteCalendar
	Thefts       backend.CompleteThefts
	Notes        backend.CompleteNotes
	Editions     backend.CompleteEditions
	Local        backend.CompleteLocal

	drafter  changeset.Drafter
	factors  backend.FactorRules
	orders   auth.HomeOrders
	position backend.PositionReader
	// previewedLosses and forecastUnder fail where the backend cannot tell, so that a preview never calls an unknown cost none.
	previewedLosses backend.UnsettledLister
	forecastUnder   func(watchlist.SearchRules) (func(*watchlist.Entry) watchlist.AlertForecast, error)
	// sharesBatchNames and needsReportIDs are settings of the imports. See list.Senders and list.Documents.
	sharesBatchNames, needsReportIDs bool
}

// pick returns part if it implements T, and otherwise the fallback. A nil part implements nothing.
func pick[T any](part any, fallback T) T {
	if found, ok := part.(T); ok {
		return found
	}
	return fallback
}

// lacks reports whether a part does not implement T.
func lacks[T any](part any) bool {
	_, ok := part.(T)
	return !ok
}

// complete adds a fallback for everything that the dependencies lack.
func complete(d Deps) *completeDeps {
	c := &completeDeps{Deps: d}
	c.completeList(&d)
	c.completeStops(&d)
	c.completeRegion(&d)
	c.completeOversight(&d)
	return c
}

func (c *completeDeps) completeList(d *Deps) {
	c.Entries = struct {
		EntryReader
		WriteCounter
		ListHistory
	}{d.Entries, pick[WriteCounter](d.Entries, nothing{}), pick[ListHistory](d.Entries, nothing{})}
	c.position = pick[PositionReader](d.Entries, nothing{})
	c.Listing = entryTable{entries: d.Entries, finder: d.Listing, rows: pick[EntryRows](d.Listing, nil)}
	c.Reports = struct {
		ReportReader
		ReportFinder
	}{d.Reports, pick[ReportFinder](d.Reports, nothing{})}
	c.needsReportIDs = lacks[ReportFinder](d.Reports)
	c.Enroller = struct {
		Enroller
		DetectorNamer
	}{d.Enroller, pick[DetectorNamer](d.Enroller, nothing{})}
	c.Blobs = struct {
		Blobs
		SmallCopies
	}{d.Blobs, pick[SmallCopies](d.Blobs, nothing{})}
	c.drafter = pick[changeset.Drafter](d.Writer, nothing{})
	c.Editions = struct {
		EditionNotes
		BatchLister
		SentReader
	}{pick[EditionNotes](d.Editions, nothing{}), pick[BatchLister](d.Editions, nothing{}), pick[SentReader](d.Editions, nothing{})}
	c.sharesBatchNames = lacks[BatchLister](d.Editions)
	if lacks[SentReader](d.Editions) {
		c.Writer = writerWithoutSent{d.Writer}
	}

	c.Holders = pick[DocumentHolders](d.Holders, nothing{})
	c.Warrants = pick[WarrantIndex](d.Warrants, nothing{})
	c.Distinctness = pick[Distinctness](d.Distinctness, nothing{})
	c.AlertCounts = pick[AlertCounter](d.AlertCounts, nothing{})
	c.Pages = pick[PageReader](d.Pages, nothing{})
	c.Forecasts = pick[AlertForecaster](d.Forecasts, nothing{})
	forecaster := pick[RulesForecaster](d.Forecasts, nil)
	c.forecastUnder = func(rules watchlist.SearchRules) (func(*watchlist.Entry) watchlist.AlertForecast, error) {
		if forecaster == nil {
			return nil, errors.ErrUnsupported
		}
		return forecaster.ForecastAlertsUnder(rules), nil
	}
}

func (c *completeDeps) completeStops(d *Deps) {
	c.Notes = struct {
		AlertNotes
		EndConfirmer
		OwnerTasks
		backend.ReportIndex
	}{
		pick[AlertNotes](d.Notes, nothing{}),
		pick[EndConfirmer](d.Notes, nothing{}),
		pick[OwnerTasks](d.Notes, nothing{}),
		pick[backend.ReportIndex](d.Notes, unindexedReports{d.Adjudications}),
	}
	c.Local = struct {
		LocalRecords
		ArrestLister
		LossLister
		StopSupport
		ReversalSupport
		CustodySupport
		RemovalReader
		backend.CaseSupport
	}{
		pick[LocalRecords](d.Local, replicatedRecords{d.Adjudications}),
		pick[ArrestLister](d.Local, c.Notes),
		pick[LossLister](d.Local, nothing{}),
		pick[StopSupport](d.Local, nothing{}),
		pick[ReversalSupport](d.Local, nothing{}),
		pick[CustodySupport](d.Local, nothing{}),
		pick[RemovalReader](d.Local, nothing{}),
		pick[backend.CaseSupport](d.Local, noCases{}),
	}
	c.Decisions = pick[PartnerDecisions](d.Decisions, nothing{})
	c.Handovers = pick[Handovers](d.Handovers, nothing{})
}

func (c *completeDeps) completeRegion(d *Deps) {
	c.Cluster = struct {
		ClusterInfo
		AddressChecker
	}{d.Cluster, pick[AddressChecker](d.Cluster, nothing{})}
	c.ClusterAdmin = struct {
		ClusterAdmin
		backend.RemovalPreparer
	}{d.ClusterAdmin, pick[backend.RemovalPreparer](d.ClusterAdmin, nothing{})}
	c.Partners = struct {
		partnerLister
		CourierWriter
		ObstacleFinder
	}{d.Partners, pick[CourierWriter](d.Partners, plainCourier{d.Partners}), pick[ObstacleFinder](d.Partners, nothing{})}
	c.PartnerKeys = struct {
		PartnerKeys
		KeyReplacer
	}{d.PartnerKeys, pick[KeyReplacer](d.PartnerKeys, nothing{})}
	c.Losses = struct {
		Losses
		Recovery
		backend.RestoreReview
		UnsettledLister
	}{
		d.Losses,
		pick[Recovery](d.Losses, neverRestored{}),
		pick[backend.RestoreReview](d.Losses, neverRestored{}),
		pick[UnsettledLister](d.Losses, nothing{}),
	}
	c.previewedLosses = pick[UnsettledLister](d.Losses, unknown{})
	c.EdgePosts = struct {
		postLister
		AddressLister
		PostSurveyor
		PartnerSurveyor
		backend.HolderSurveyor
	}{
		d.EdgePosts,
		pick[AddressLister](d.EdgePosts, nothing{}),
		pick[PostSurveyor](d.EdgePosts, plainSurvey{d.EdgePosts}),
		pick[PartnerSurveyor](d.EdgePosts, nothing{}),
		pick[backend.HolderSurveyor](d.EdgePosts, nothing{}),
	}
	c.Calendar = struct {
		Calendar
		CertificateChecker
		backend.DateChecker
	}{
		pick[Calendar](d.Calendar, nothing{}),
		pick[CertificateChecker](d.Calendar, nothing{}),
		pick[backend.DateChecker](d.Calendar, nothing{}),
	}
	c.Thefts = struct {
		Thefts
		ServedPosts
		TheftChanges
	}{pick[Thefts](d.Thefts, nothing{}), pick[ServedPosts](d.Thefts, nothing{}), pick[TheftChanges](d.Thefts, nothing{})}
}

// An embedded field hides a method of the same name, and these two interfaces have such a method.
type (
	partnerLister = Partners
	postLister    = EdgePosts
)

func (c *completeDeps) completeOversight(d *Deps) {
	c.AuditReader = struct {
		AuditReader
		IndexedLog
		FormerLogLister
	}{d.AuditReader, indexLog(d.AuditReader), pick[FormerLogLister](d.AuditReader, nothing{})}
	c.Evidence = struct {
		Evidence
		GapReader
		TrailReader
		backend.ReportWriter
		backend.FileChecker
	}{
		d.Evidence,
		pick[GapReader](d.Evidence, nothing{}),
		pick[TrailReader](d.Evidence, unknown{}),
		pick[backend.ReportWriter](d.Evidence, unknown{}),
		pick[backend.FileChecker](d.Evidence, unknown{}),
	}
	c.Activity = pick[ActivityCounter](d.Activity, uncountedActivity{d.Cluster})
	c.factors = pick[FactorRules](d.Accounts, nothing{})
	c.orders = pick[auth.HomeOrders](d.Accounts, nothing{})
}

// refuseUnsupported refuses the operations that need a missing dependency, before they can write anything.
func refuseUnsupported(server gen.StrictServerInterface, h *handlers, d *Deps) gen.StrictServerInterface {
	if d.Thefts == nil {
		server = withoutThefts{server}
	}
	if d.Corrections == nil {
		server = withoutCorrections{server, h.hitsHandler}
	}
	if d.Handovers == nil {
		server = withoutHandovers{server}
	}
	return server
}

type (
	withoutThefts      struct{ gen.StrictServerInterface }
	withoutHandovers   struct{ gen.StrictServerInterface }
	withoutCorrections struct {
		gen.StrictServerInterface
		hits *hitsHandler
	}
)

func (withoutThefts) ReportTheft(context.Context, gen.ReportTheftRequestObject) (gen.ReportTheftResponseObject, error) {
	return nil, watchlist.ErrNotFound
}

func (s withoutCorrections) CorrectTraveller(
	ctx context.Context, req gen.CorrectTravellerRequestObject,
) (gen.CorrectTravellerResponseObject, error) {
	if _, err := s.hits.FindRecordToCorrect(ctx, req.Adjudication); err != nil {
		return nil, err
	}
	return nil, request.FailDetail("not_found", "This server keeps no corrections.")
}

func (withoutHandovers) GetHandover(ctx context.Context, req gen.GetHandoverRequestObject) (gen.GetHandoverResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject = "adjudication:" + req.Adjudication
	if c.Caller.Machine {
		return nil, request.Fail("people_only")
	}
	return nil, request.FailDetail("not_found", "This server makes no handover pages.")
}

// GetAttachment leaves out the evidence and the warnings, which rest on a comparison of the papers.
func (s withoutHandovers) GetAttachment(ctx context.Context, req gen.GetAttachmentRequestObject) (gen.GetAttachmentResponseObject, error) {
	response, err := s.StrictServerInterface.GetAttachment(ctx, req)
	if body, ok := response.(gen.GetAttachment200JSONResponse); ok {
		body.Comparison, body.Evidence, body.Warnings = nil, nil, nil
		response = body
	}
	return response, err
}

// nothing stands in for the parts whose absence means that there is nothing to report.
type nothing struct{}

func listNothing[T any](func(T, error) bool) {}

// The list.

func (nothing) CountEntryWrites() uint64                         { return 0 }
func (nothing) Position() (index, term uint64, stateHash string) { return 0, 0, "" }
func (nothing) ListWritten(uint64) ([]watchlist.EntryID, bool)   { return nil, false }

func (nothing) Erased(string) (bool, error)                                     { return false, nil }
func (nothing) ErasedOwner(watchlist.EntryID) (string, error)                   { return "", nil }
func (nothing) ListCorrectedReports() []watchlist.ReportID                      { return nil }
func (nothing) Detector() string                                                { return "" }
func (nothing) ReadSmallCopy(watchlist.EntryID, watchlist.BlobID) []byte        { return nil }
func (nothing) TakenOff() ([]watchlist.TakenOff, []byte, error)                 { return nil, nil, nil }
func (nothing) MergedParts(watchlist.EntryID) ([]watchlist.MergedPart, error)   { return nil, nil }
func (nothing) ListSources() ([]watchlist.ListSource, error)                    { return nil, nil }
func (nothing) Batches() ([]watchlist.Batch, error)                             { return nil, nil }
func (nothing) SentVersions(watchlist.EntryID) ([]watchlist.SentVersion, error) { return nil, nil }
func (nothing) DocumentHolders(watchlist.Country, string) []watchlist.EntryID   { return nil }
func (nothing) ListWarrants(watchlist.EntryID) []watchlist.EntryID              { return nil }
func (nothing) ToAdd(*watchlist.Entry) []watchlist.Settle                       { return nil }
func (nothing) Latest() AlertCensus                                             { return AlertCensus{} }

func (nothing) FindReports(context.Context, watchlist.Document) ([]watchlist.ReportID, error) {
	return nil, nil
}

// FindLastWrite refuses, so that no program can follow a list without a history.
func (nothing) FindLastWrite(uint64) (uint64, error) { return 0, request.Fail("at_home") }

func (nothing) Count(context.Context, int64) (AlertCensus, error) {
	return AlertCensus{}, request.Fail("no_alert_counts")
}

func (nothing) ForecastAlerts() func(*watchlist.Entry) watchlist.AlertForecast {
	return func(*watchlist.Entry) watchlist.AlertForecast { return watchlist.AlertForecast{} }
}

func (nothing) ScanPage(context.Context, []byte) (mrz.Scan, error) {
	return mrz.Scan{}, request.Fail(watchlist.FaceEngineAbsent)
}

func (nothing) ConvertToJPEG(context.Context, []byte) ([]byte, error) {
	return nil, request.Fail(watchlist.FaceEngineAbsent)
}

// Stops.

func (nothing) AlertEnd(watchlist.EntryID) (watchlist.AlertEnd, error) {
	return watchlist.AlertEnd{}, nil
}
func (nothing) Arrests(watchlist.EntryID) ([]watchlist.Arrest, error)       { return nil, nil }
func (nothing) Clearances(watchlist.EntryID) ([]watchlist.Clearance, error) { return nil, nil }
func (nothing) IsEndUnconfirmed(watchlist.EntryID) (bool, error)            { return false, nil }
func (nothing) Relistings(int64) ([]lifecycle.RuledOut, error)              { return nil, nil }
func (nothing) StandingArrests() iter.Seq2[watchlist.Arrest, error]         { return listNothing }
func (nothing) StoppingReports() iter.Seq2[watchlist.HitReport, error]      { return listNothing }
func (nothing) ClearingReports() iter.Seq2[watchlist.HitReport, error]      { return listNothing }
func (nothing) NewestClearances() iter.Seq2[watchlist.Clearance, error]     { return listNothing }
func (nothing) ListLosses() []loss.Loss                                     { return nil }
func (nothing) HasStops() bool                                              { return false }
func (nothing) HasReversals() bool                                          { return false }
func (nothing) HasCustody() bool                                            { return false }
func (nothing) IsRemoved() bool                                             { return false }
func (nothing) MakePage(context.Context, Handover) ([]byte, error)          { return nil, errors.ErrUnsupported }

func (nothing) ReportsTo(watchlist.Country) iter.Seq2[watchlist.HitReport, error] { return listNothing }

func (nothing) Compare(*watchlist.Traveller, *watchlist.Entry) []watchlist.FieldComparison {
	return nil
}

// Partners and edge posts.

func (nothing) PartnerDecisions() ([]watchlist.PartnerDecision, error) { return nil, nil }
func (nothing) PartnerStates() ([]watchlist.PartnerState, error)       { return nil, nil }
func (nothing) UnsentReports() ([]watchlist.UnsentReport, error)       { return nil, nil }
func (nothing) PostTerms() (watchlist.PostTerms, error)                { return watchlist.PostTerms{}, nil }
func (nothing) ReplaceKeys(context.Context, string) (uint64, error)    { return 0, nil }
func (nothing) Unsettled() ([]UnsettledRecipient, error)               { return nil, nil }
func (nothing) ListPostAddresses() ([]string, error)                   { return nil, nil }
func (nothing) ListHolding(string) ([]backend.PostHolder, error)       { return nil, nil }
func (nothing) ListLackingPartners(string) ([]PartnerToCall, error)    { return nil, nil }

func (nothing) PendingCopies(watchlist.Country, int) ([]watchlist.ScreenedCopy, error) {
	return nil, nil
}

func (nothing) SentCopy(watchlist.EntryID) (watchlist.ScreenedCopy, error) {
	return watchlist.ScreenedCopy{}, watchlist.ErrNotFound
}

func (nothing) Obstacles(context.Context, PartnerStatus, watchlist.PartnerList) ([]PartnerObstacle, error) {
	return nil, nil
}

// Machines, logs and accounts.

func (nothing) DescribeMissingAddress() watchlist.Advice                      { return watchlist.Advice{} }
func (nothing) DescribeCertificateProblem() string                            { return "" }
func (nothing) ConfirmDate(watchlist.PartialDate) error                       { return nil }
func (nothing) CountEnding(watchlist.ClockDoubt) (int, error)                 { return 0, nil }
func (nothing) ListExpiries() []Expiry                                        { return nil }
func (nothing) ListThefts() ([]watchlist.Case, error)                         { return nil, nil }
func (nothing) ListTasks(*watchlist.Case) ([]watchlist.Task, error)           { return nil, nil }
func (nothing) FindStolenSender(*watchlist.Adjudication) string               { return "" }
func (nothing) IsExpelled() bool                                              { return false }
func (nothing) ListNodePosts() ([]string, error)                              { return nil, nil }
func (nothing) ListChanges(*watchlist.Case) ([]watchlist.RecordChange, error) { return nil, nil }
func (nothing) FormerLogs() ([]FormerLog, error)                              { return nil, nil }
func (nothing) ReadGaps([]byte) ([]TrailGap, error)                           { return nil, nil }
func (nothing) IsShutOut(string) bool                                         { return false }

func (nothing) ListTwoFactorRoles() (ofMembers, ofHome []watchlist.Role, err error) {
	return nil, nil, nil
}

// noCases stands in for a backend whose orders go by one stop alone.
type noCases struct{}

func (noCases) HasCases() bool                                    { return false }
func (noCases) Holds(watchlist.EntryID) ([]watchlist.Hold, error) { return nil, nil }

// unindexedReports finds the reports on an entry by reading all.
type unindexedReports struct{ all AdjudicationReader }

func (u unindexedReports) ReportsOn(entry watchlist.EntryID) iter.Seq2[watchlist.HitReport, error] {
	return func(yield func(watchlist.HitReport, error) bool) {
		reports, err := u.all.HitReports()
		if err != nil {
			yield(watchlist.HitReport{}, err)
			return
		}
		slices.SortFunc(reports, func(a, b watchlist.HitReport) int { return cmp.Compare(b.CreatedAt, a.CreatedAt) })
		for _, r := range reports {
			if r.Entry == entry && !yield(r, nil) {
				return
			}
		}
	}
}

// neverRestored stands in for a backend that cannot go back in time.
type neverRestored struct{}

func (neverRestored) RestoredAt() (int64, error)                     { return 0, nil }
func (neverRestored) ListRecoveryTasks() ([]watchlist.Task, error)   { return nil, nil }
func (neverRestored) ListDifferences() ([]backend.Difference, error) { return nil, nil }

func (neverRestored) AdviseOnRestore(watchlist.EntryID) (watchlist.Advice, error) {
	return watchlist.Advice{}, nil
}

// unknown stands in for the parts of which an empty answer would be a wrong one. Its questions fail with errors.ErrUnsupported.
type unknown struct{}

func (unknown) Unsettled() ([]UnsettledRecipient, error) { return nil, errors.ErrUnsupported }
func (unknown) NameActor(string) string                  { return "" }

func (unknown) WritePrivacyReport(backend.Report) ([]byte, error) { return nil, errors.ErrUnsupported }

func (unknown) WritePublicReport(backend.Report) ([]byte, error) { return nil, errors.ErrUnsupported }

func (unknown) CheckFile(context.Context, []byte) (backend.FileCheck, error) {
	return backend.FileCheck{}, errors.ErrUnsupported
}

func (unknown) ReadTrail(context.Context, JournalDisclosure) (Trail, error) {
	return Trail{}, errors.ErrUnsupported
}

// replicatedRecords stands in for Deps.Local: a node that is no edge post, and knows the records only as the cluster has them.
type replicatedRecords struct{ backend.RecordReader }

func (replicatedRecords) IsEdgePost() bool        { return false }
func (replicatedRecords) DecidesAlone() bool      { return false }
func (replicatedRecords) IsAppointed(string) bool { return true }
func (replicatedRecords) FindLogin(string) string { return "" }

func (replicatedRecords) FindOrOpen(*watchlist.Encounter) (watchlist.Adjudication, error) {
	return watchlist.Adjudication{}, errors.ErrUnsupported
}

// writerWithoutSent keeps from a backend the command whose data it cannot read back. Imports take that as an unfinished upgrade.
type writerWithoutSent struct{ Writer }

func (w writerWithoutSent) Propose(ctx context.Context, e command.Envelope) (command.Result, error) {
	if e.Body.Kind() == command.KindSentPut {
		return command.Result{}, watchlist.ErrUpgrading
	}
	return w.Writer.Propose(ctx, e)
}

// plainCourier writes a courier's file without photos and disclosures.
type plainCourier struct{ partners Partners }

func (p plainCourier) WriteFile(
	_ context.Context, to watchlist.Country, order watchlist.CourierOrder, _ func(watchlist.CourierContents), w io.Writer,
) error {
	return p.partners.Export(to, order.From, order.LostAfter, w)
}

// plainSurvey lists the edge posts without judging them.
type plainSurvey struct{ posts EdgePosts }

func (s plainSurvey) Survey() ([]EdgePostStatus, error)          { return s.posts.EdgePosts() }
func (plainSurvey) ListLacking(string) ([]EdgePostStatus, error) { return nil, nil }

// uncountedActivity says that this node's searches are not counted.
type uncountedActivity struct{ cluster ClusterInfo }

func (a uncountedActivity) CountActivity(context.Context, int64) ([]NodeActivity, error) {
	return []NodeActivity{{Node: a.cluster.Status().Node.ID, Missing: "log_incomplete"}}, nil
}

// entryTable answers from the node's index. It reads the entries themselves where finder or rows is nil.
type entryTable struct {
	entries EntryReader
	finder  EntryFinder
	rows    EntryRows
}

func (t entryTable) Find(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) ([]watchlist.EntryID, error) {
	if t.finder != nil {
		return t.finder.Find(after, limit, keep), nil
	}
	page, _, err := t.entries.Entries(after, limit, keep)
	var ids []watchlist.EntryID
	for _, e := range page {
		ids = append(ids, e.ID)
	}
	return ids, err
}

func (t entryTable) ListRows(ctx context.Context, order entryrow.Order) ([]*entryrow.Row, error) {
	if t.rows != nil {
		return t.rows.ListRows(order), nil
	}
	var rows []*entryrow.Row
	for e, err := range request.WalkEntries(ctx, t.entries, nil) {
		if err != nil {
			return nil, err
		}
		rows = append(rows, entryrow.New(e))
	}
	slices.SortFunc(rows, order.Compare)
	return rows, nil
}

func (t entryTable) FindRow(id watchlist.EntryID) (*entryrow.Row, error) {
	if t.rows != nil {
		return t.rows.FindRow(id), nil
	}
	e, err := t.entries.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return entryrow.New(e), nil
}

// indexLog returns the index of a log, or a reader of the whole log in its place.
func indexLog(log AuditReader) IndexedLog {
	return pick[IndexedLog](log, scannedLog{log})
}

// scannedLog finds an entry's events by reading a log backwards.
type scannedLog struct{ log AuditReader }

// scanStride is how many events a scannedLog reads at once.
const scanStride = 1000

func (s scannedLog) ListEntryEvents(ctx context.Context, id watchlist.EntryID, last uint64, limit int) ([]watchlist.AuditEvent, error) {
	var found []watchlist.AuditEvent
	for last > 0 && len(found) < limit {
		count := min(last, scanStride)
		events, err := s.log.Read(last-count+1, int(count))
		if err := errors.Join(err, ctx.Err()); err != nil {
			return nil, err
		}
		// A log that has dropped its oldest events answers with later ones in their place.
		if len(events) == 0 || events[0].Seq > last {
			break
		}
		for _, e := range slices.Backward(events) {
			if e.Seq <= last && slices.Contains(e.Entries, id) {
				found = append(found, e)
			}
		}
		last -= count
	}
	return found[:min(len(found), limit)], nil
}

func (nothing) PrepareRemoval(context.Context, watchlist.NodeID) (func(context.Context) watchlist.TravellerErasure, error) {
	return func(context.Context) watchlist.TravellerErasure { return watchlist.TravellersUnconfirmed }, nil
}

func (nothing) CheckDate(watchlist.PartialDate) error { return nil }

// TryChange never calls the change, which such a backend would commit.
func (nothing) TryChange(context.Context, func(context.Context) error, func(*changeset.Set) error) error {
	return errors.ErrUnsupported
}
