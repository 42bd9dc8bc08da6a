package api

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"

	"vigie/api/internal/backend"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/node/feed/region"
	"vigie/node/stop/dossier"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
	"vigie/watchlist/stop/lifecycle"
)

// nothing stands in for the parts of a node that these tests leave empty.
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

// FindLastWrite refuses, so that no program can follow a list without a history.
func (nothing) FindLastWrite(uint64) (uint64, error) { return 0, request.Fail("at_home") }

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
func (nothing) ListLosses() []watchlist.Loss                                { return nil }
func (nothing) IsRemoved() bool                                             { return false }
func (nothing) MakePage(context.Context, dossier.HandoverRequest) ([]byte, error) {
	return nil, errors.ErrUnsupported
}

func (nothing) ReportsTo(watchlist.Country) iter.Seq2[watchlist.HitReport, error] { return listNothing }

func (nothing) Compare(*watchlist.Traveller, *watchlist.Entry) []watchlist.FieldComparison {
	return nil
}

// Partners and edge posts.

func (nothing) PartnerDecisions() ([]watchlist.PartnerDecision, error)     { return nil, nil }
func (nothing) PartnerStates() ([]watchlist.PartnerState, error)           { return nil, nil }
func (nothing) UnsentReports() ([]watchlist.UnsentReport, error)           { return nil, nil }
func (nothing) PostTerms() (watchlist.PostTerms, error)                    { return watchlist.PostTerms{}, nil }
func (nothing) ReplaceKeys(context.Context, string) (uint64, error)        { return 0, nil }
func (nothing) Unsettled() ([]region.UnsettledRecipient, error)            { return nil, nil }
func (nothing) ListPostAddresses() ([]string, error)                       { return nil, nil }
func (nothing) ListHolding(string) ([]region.PostHolder, error)            { return nil, nil }
func (nothing) ListLackingPartners(string) ([]region.PartnerToCall, error) { return nil, nil }

func (nothing) PendingCopies(watchlist.Country, int) ([]watchlist.ScreenedCopy, error) {
	return nil, nil
}

func (nothing) SentCopy(watchlist.EntryID) (watchlist.ScreenedCopy, error) {
	return watchlist.ScreenedCopy{}, watchlist.ErrNotFound
}

func (nothing) Obstacles(context.Context, region.PartnerStatus, watchlist.PartnerList) ([]region.PartnerObstacle, error) {
	return nil, nil
}

// Machines, logs and accounts.

func (nothing) DescribeMissingAddress() watchlist.Advice                      { return watchlist.Advice{} }
func (nothing) DescribeCertificateProblem() string                            { return "" }
func (nothing) ConfirmDate(watchlist.PartialDate) error                       { return nil }
func (nothing) CountEnding(watchlist.ClockDoubt) (int, error)                 { return 0, nil }
func (nothing) ListExpiries() []upkeep.Expiry                                 { return nil }
func (nothing) ListThefts() ([]watchlist.Case, error)                         { return nil, nil }
func (nothing) ListTasks(*watchlist.Case) ([]watchlist.Task, error)           { return nil, nil }
func (nothing) FindStolenSender(*watchlist.Adjudication) string               { return "" }
func (nothing) IsExpelled() bool                                              { return false }
func (nothing) ListNodePosts() ([]string, error)                              { return nil, nil }
func (nothing) ListChanges(*watchlist.Case) ([]watchlist.RecordChange, error) { return nil, nil }
func (nothing) FormerLogs() ([]backend.FormerLog, error)                      { return nil, nil }
func (nothing) ReadGaps([]byte) ([]dossier.TrailGap, error)                   { return nil, nil }
func (nothing) IsShutOut(string) bool                                         { return false }

func (nothing) ListTwoFactorRoles() (ofMembers, ofHome []watchlist.Role, err error) {
	return nil, nil, nil
}

func (nothing) Holds(watchlist.EntryID) ([]watchlist.Hold, error) { return nil, nil }

// notesFake finds the reports on an entry by reading all.
type notesFake struct {
	nothing
	all backend.AdjudicationReader
}

func (u notesFake) ReportsOn(entry watchlist.EntryID) iter.Seq2[watchlist.HitReport, error] {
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

func (nothing) RestoredAt() (int64, error)                    { return 0, nil }
func (nothing) ListRecoveryTasks() ([]watchlist.Task, error)  { return nil, nil }
func (nothing) ListDifferences() ([]upkeep.Difference, error) { return nil, nil }

func (nothing) AdviseOnRestore(watchlist.EntryID) (watchlist.Advice, error) {
	return watchlist.Advice{}, nil
}

func (nothing) NameActor(string) string { return "" }

func (nothing) CheckFile(context.Context, []byte) (dossier.FileCheck, error) {
	return dossier.FileCheck{}, errors.ErrUnsupported
}

func (nothing) ReadTrail(context.Context, dossier.JournalDisclosure) (dossier.TrailPage, error) {
	return dossier.TrailPage{}, errors.ErrUnsupported
}

// replicatedRecords stands in for Deps.Local: a node that is no edge post, and knows the records only as the cluster has them.
type replicatedRecords struct {
	nothing
	backend.RecordReader
}

func (replicatedRecords) IsEdgePost() bool        { return false }
func (replicatedRecords) DecidesAlone() bool      { return false }
func (replicatedRecords) IsAppointed(string) bool { return true }
func (replicatedRecords) FindLogin(string) string { return "" }

func (replicatedRecords) FindOrOpen(*watchlist.Encounter) (watchlist.Adjudication, error) {
	return watchlist.Adjudication{}, errors.ErrUnsupported
}

func (nothing) Prepare(context.Context, watchlist.NodeID) (func(context.Context) watchlist.TravellerErasure, error) {
	return func(context.Context) watchlist.TravellerErasure { return watchlist.TravellersUnconfirmed }, nil
}

func (nothing) CheckDate(watchlist.PartialDate) error { return nil }

// TryChange never calls the change, which such a backend would commit.
func (nothing) TryChange(context.Context, func(context.Context) error, func(*registry.ChangeSet) error) error {
	return errors.ErrUnsupported
}

func (n nothing) ForecastAlertsUnder(watchlist.SearchRules) func(*watchlist.Entry) watchlist.AlertForecast {
	return n.ForecastAlerts()
}

func (nothing) Correct(context.Context, *watchlist.Adjudication, watchlist.Correction) error {
	return errors.ErrUnsupported
}
