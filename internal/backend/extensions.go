package backend

import (
	"context"

	"vigie/internal/loss"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// A released interface cannot gain a method, so later methods form extensions. complete.go joins each interface with its own.

// ArrestLister knows the arrests that have not left this node yet. Deps.Local may implement it.
type ArrestLister interface {
	Arrests(watchlist.EntryID) ([]watchlist.Arrest, error)
}

// LossLister knows what damaged files may have cost. Deps.Local may implement it.
type LossLister interface {
	ListLosses() []loss.Loss
}

// StopSupport knows whether the cluster that stores the records takes findings on whole stops. Deps.Local may implement it.
type StopSupport interface {
	HasStops() bool
}

// ReversalSupport knows whether that cluster has the rules by which mistakes are taken back. Deps.Local may implement it.
type ReversalSupport interface {
	HasReversals() bool
}

// RemovalReader knows whether this node is an edge post that its home has removed. Deps.Local may implement it.
type RemovalReader interface {
	IsRemoved() bool
}

// CustodySupport knows whether the cluster that stores the records takes the details of measures. Deps.Local may implement it.
type CustodySupport interface {
	HasCustody() bool
}

// EndConfirmer knows whether a partner has said that its entry has ended. Deps.Notes may implement it.
type EndConfirmer interface {
	IsEndUnconfirmed(watchlist.EntryID) (bool, error)
}

// FactorRules knows of which roles other machines demand two factors. Deps.Accounts may implement it.
type FactorRules interface {
	// ListTwoFactorRoles returns the roles that the members name, and those that an edge post's home names.
	ListTwoFactorRoles() (ofMembers, ofHome []watchlist.Role, err error)
}

// WriteCounter knows how often entries were written. Deps.Entries may implement it.
type WriteCounter interface {
	CountEntryWrites() uint64
}

// PositionReader knows the last command that the registry has applied. Deps.Entries may implement it.
type PositionReader interface {
	Position() (index, term uint64, stateHash string)
}

// BatchLister knows the past imports. Deps.Editions may implement it.
type BatchLister interface {
	Batches() ([]watchlist.Batch, error)
}

// SentReader knows what lists and programs have last sent. Deps.Editions may implement it.
type SentReader interface {
	SentVersions(item watchlist.EntryID) ([]watchlist.SentVersion, error)
}

// ReportFinder finds reports by their document. Deps.Reports may implement it.
type ReportFinder interface {
	// FindReports returns the reports that may be about a document, withdrawn ones too.
	FindReports(ctx context.Context, d watchlist.Document) ([]watchlist.ReportID, error)
	// ListCorrectedReports returns the reports that were once about another document.
	ListCorrectedReports() []watchlist.ReportID
}

// SmallCopies knows the small copies of photos that an edge post holds. Deps.Blobs may implement it.
type SmallCopies interface {
	ReadSmallCopy(e watchlist.EntryID, id watchlist.BlobID) []byte
}

// AddressChecker knows whether the machine has the addresses that the node listens at. Deps.Cluster may implement it.
type AddressChecker interface {
	DescribeMissingAddress() watchlist.Advice
}

// CertificateChecker knows what is wrong with the organisation's own certificate. Deps.Calendar may implement it.
type CertificateChecker interface {
	DescribeCertificateProblem() string
}

// IndexedLog knows an entry's events without reading the others. Deps.AuditReader may implement it.
type IndexedLog interface {
	ListEntryEvents(ctx context.Context, id watchlist.EntryID, last uint64, limit int) ([]watchlist.AuditEvent, error)
}

// GapReader knows the gaps that a file of evidence states. Deps.Evidence may implement it.
type GapReader interface {
	ReadGaps(file []byte) ([]TrailGap, error)
}

// AddressLister knows where posts can call. Deps.EdgePosts may implement it.
type AddressLister interface {
	ListPostAddresses() ([]string, error)
}

// DetectorNamer knows which face detector is in use. Deps.Enroller may implement it.
type DetectorNamer interface {
	Detector() string
}

// UndoReader knows what undoing a batch would put back. The API no longer asks for it, since previews use drafts.
type UndoReader interface {
	VisitUndos(watchlist.BatchID, func(watchlist.EntryID, uint64, *watchlist.Entry) error) error
	VisitReportUndos(watchlist.BatchID, func(watchlist.ReportID, uint64, *watchlist.ReportedDocument) error) error
}

// DueLister knows what is due to be erased. The API no longer asks for it, since previews use drafts.
type DueLister interface {
	ListDue() (command.Erase, error)
}

// RulesForecaster knows when entries would alert under other search rules. Deps.Forecasts may implement it.
type RulesForecaster interface {
	ForecastAlertsUnder(watchlist.SearchRules) func(*watchlist.Entry) watchlist.AlertForecast
}
