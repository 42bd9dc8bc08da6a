package backend

import (
	"context"

	"vigie/internal/entryrow"
	"vigie/watchlist"
)

// Each interface of this file is a released one together with all its extensions. The node that ships implements them in full.
// For any other backend, api.New adds the fallbacks of api/fallbacks.go, so a handler never asks what its node can do.

// CompleteEntries is Deps.Entries with its extensions.
type CompleteEntries interface {
	EntryReader
	WriteCounter
	ListHistory
}

// CompleteReports is Deps.Reports with its extensions.
type CompleteReports interface {
	ReportReader
	ReportFinder
}

// CompleteEnroller is Deps.Enroller with its extensions.
type CompleteEnroller interface {
	Enroller
	DetectorNamer
}

// CompleteBlobs is Deps.Blobs with its extensions.
type CompleteBlobs interface {
	Blobs
	SmallCopies
}

// CompleteAuditReader is Deps.AuditReader with its extensions.
type CompleteAuditReader interface {
	AuditReader
	IndexedLog
	FormerLogLister
}

// CompleteEvidence is Deps.Evidence with its extensions.
type CompleteEvidence interface {
	Evidence
	GapReader
	TrailReader
	ReportWriter
	FileChecker
}

// CompleteCluster is Deps.Cluster with its extensions.
type CompleteCluster interface {
	ClusterInfo
	AddressChecker
}

// CompleteClusterAdmin is Deps.ClusterAdmin with its extensions.
type CompleteClusterAdmin interface {
	ClusterAdmin
	RemovalPreparer
}

// CompletePartners is Deps.Partners with its extensions.
type CompletePartners interface {
	Partners
	CourierWriter
	ObstacleFinder
}

// CompletePartnerKeys is Deps.PartnerKeys with its extensions.
type CompletePartnerKeys interface {
	PartnerKeys
	KeyReplacer
}

// CompleteLosses is Deps.Losses with its extensions.
type CompleteLosses interface {
	Losses
	Recovery
	RestoreReview
	UnsettledLister
}

// CompleteEdgePosts is Deps.EdgePosts with its extensions.
type CompleteEdgePosts interface {
	EdgePosts
	AddressLister
	PostSurveyor
	PartnerSurveyor
	HolderSurveyor
}

// CompleteCalendar is Deps.Calendar with its extensions.
type CompleteCalendar interface {
	Calendar
	CertificateChecker
	DateChecker
}

// CompleteThefts is Deps.Thefts with its extensions.
type CompleteThefts interface {
	Thefts
	ServedPosts
	TheftChanges
}

// CompleteNotes is Deps.Notes with its extensions.
type CompleteNotes interface {
	AlertNotes
	EndConfirmer
	OwnerTasks
	ReportIndex
}

// CompleteEditions is Deps.Editions with its extensions.
type CompleteEditions interface {
	EditionNotes
	BatchLister
	SentReader
}

// CompleteLocal is Deps.Local with its extensions.
type CompleteLocal interface {
	LocalRecords
	ArrestLister
	LossLister
	StopSupport
	ReversalSupport
	CustodySupport
	RemovalReader
	CaseSupport
}

// EntryTable filters and sorts the list. It is EntryFinder and EntryRows with errors, because without an index it reads the entries.
type EntryTable interface {
	Find(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) ([]watchlist.EntryID, error)
	ListRows(ctx context.Context, order entryrow.Order) ([]*entryrow.Row, error)
	FindRow(id watchlist.EntryID) (*entryrow.Row, error)
}
