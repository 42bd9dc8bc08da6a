package api

import (
	"time"

	"vigie/api/client"
	"vigie/api/internal/accounts"
	"vigie/api/internal/search"
	"vigie/internal/backend"
	"vigie/watchlist/mrz"
)

// SignIn says how people sign in, besides with a login and a password.
type SignIn = accounts.SignIn

// The interfaces of Deps and the values that they exchange. "go doc vigie/internal/backend" describes each.
type (
	AccountLister      = backend.AccountLister
	AdjudicationReader = backend.AdjudicationReader
	AlertCensus        = backend.AlertCensus
	AlertCounter       = backend.AlertCounter
	AlertForecaster    = backend.AlertForecaster
	AlertGroup         = backend.AlertGroup
	Thefts             = backend.Thefts
	Warrant            = backend.Warrant
	AlertNotes         = backend.AlertNotes
	PartnerDecisions   = backend.PartnerDecisions
	EditionNotes       = backend.EditionNotes
	Corrections        = backend.Corrections
	LocalRecords       = backend.LocalRecords
	Calendar           = backend.Calendar
	Expiry             = backend.Expiry
	AlertTally         = backend.AlertTally
	AuditProof         = backend.AuditProof
	AuditReader        = backend.AuditReader
	Auditor            = backend.Auditor
	Blobs              = backend.Blobs
	CalibrationFold    = backend.CalibrationFold
	CalibrationGroup   = backend.CalibrationGroup
	CalibrationReport  = backend.CalibrationReport
	CalibrationStatus  = backend.CalibrationStatus
	Calibrations       = backend.Calibrations
	CaseReader         = backend.CaseReader
	ClusterAdmin       = backend.ClusterAdmin
	ClusterInfo        = backend.ClusterInfo
	ClusterStatus      = backend.ClusterStatus
	Consistency        = backend.Consistency
	CountedNode        = backend.CountedNode
	CountryStatus      = backend.CountryStatus
	DETCurve           = backend.DETCurve
	Deadlines          = backend.Deadlines
	PartnerToCall      = backend.PartnerToCall
	DisclosedPart      = backend.DisclosedPart
	Disclosure         = backend.Disclosure
	Disclosures        = backend.Disclosures
	DiskStatus         = backend.DiskStatus
	Distinctness       = backend.Distinctness
	DocumentHolders    = backend.DocumentHolders
	PostHealth         = backend.PostHealth
	PostProblem        = backend.PostProblem
	PostSurveyor       = backend.PostSurveyor
	EdgePostStatus     = backend.EdgePostStatus
	EdgePosts          = backend.EdgePosts
	Enroller           = backend.Enroller
	WarrantIndex       = backend.WarrantIndex
	EntryFinder        = backend.EntryFinder
	EntryHolder        = backend.EntryHolder
	EntryReader        = backend.EntryReader
	Eraser             = backend.Eraser
	Evidence           = backend.Evidence
	Handovers          = backend.Handovers
	ActivityCounter    = backend.ActivityCounter
	NodeActivity       = backend.NodeActivity
	HourCount          = backend.HourCount
	Handover           = backend.Handover
	FaceComparer       = backend.FaceComparer
	FeedLoss           = backend.FeedLoss
	GalleryFiles       = backend.GalleryFiles
	GalleryStatus      = backend.GalleryStatus
	HomeStatus         = backend.HomeStatus
	JournalDisclosure  = backend.JournalDisclosure
	KeyChange          = backend.KeyChange
	KeyStatus          = backend.KeyStatus
	LastBackup         = backend.LastBackup
	Losses             = backend.Losses
	Matcher            = backend.Matcher
	MemberStatus       = backend.MemberStatus
	NameFamilies       = backend.NameFamilies
	NameSearcher       = backend.NameSearcher
	ObstacleFinder     = backend.ObstacleFinder
	PageReader         = backend.PageReader
	PartnerDisclosure  = backend.PartnerDisclosure
	PartnerFeeds       = backend.PartnerFeeds
	PartnerKeys        = backend.PartnerKeys
	PartnerObstacle    = backend.PartnerObstacle
	PartnerSending     = backend.PartnerSending
	PartnerStatus      = backend.PartnerStatus
	Partners           = backend.Partners
	PasskeyReader      = backend.PasskeyReader
	Provisional        = backend.Provisional
	Quorum             = backend.Quorum
	Referrals          = backend.Referrals
	Replication        = backend.Replication
	ReportReader       = backend.ReportReader
	UnsettledRecipient = backend.UnsettledRecipient
	FormerLog          = backend.FormerLog
	ReturnedRecord     = backend.ReturnedRecord
	Rotation           = backend.Rotation
	RuleReader         = backend.RuleReader
	SecondEncoder      = backend.SecondEncoder
	Services           = backend.Services
	Settings           = backend.Settings
	SharingDecision    = backend.SharingDecision
	Statistician       = backend.Statistician
	StoredPhotos       = backend.StoredPhotos
	TextSearcher       = backend.TextSearcher
	Trail              = backend.Trail
	TrailEvent         = backend.TrailEvent
	TrailGap           = backend.TrailGap
	TrailReader        = backend.TrailReader
	TextStatus         = backend.TextStatus
	WebhookFaults      = backend.WebhookFaults
	Webhooks           = backend.Webhooks
	Writer             = backend.Writer
)

// Further interfaces that the values in Deps may implement. Each turns a feature on. fallbacks.go says what happens without it.
type (
	AddressChecker     = backend.AddressChecker
	AddressLister      = backend.AddressLister
	ArrestLister       = backend.ArrestLister
	SentReader         = backend.SentReader
	UndoReader         = backend.UndoReader
	DueLister          = backend.DueLister
	RulesForecaster    = backend.RulesForecaster
	ReportFinder       = backend.ReportFinder
	BatchLister        = backend.BatchLister
	CertificateChecker = backend.CertificateChecker
	CourierWriter      = backend.CourierWriter
	CustodySupport     = backend.CustodySupport
	ReversalSupport    = backend.ReversalSupport
	RemovalReader      = backend.RemovalReader
	DetectorNamer      = backend.DetectorNamer
	EndConfirmer       = backend.EndConfirmer
	EntryRows          = backend.EntryRows
	FactorRules        = backend.FactorRules
	FormerLogLister    = backend.FormerLogLister
	GapReader          = backend.GapReader
	IndexedLog         = backend.IndexedLog
	KeyReplacer        = backend.KeyReplacer
	ListHistory        = backend.ListHistory
	LossLister         = backend.LossLister
	OwnerTasks         = backend.OwnerTasks
	PartnerSurveyor    = backend.PartnerSurveyor
	PositionReader     = backend.PositionReader
	Recovery           = backend.Recovery
	ServedPosts        = backend.ServedPosts
	SmallCopies        = backend.SmallCopies
	StopSupport        = backend.StopSupport
	TheftChanges       = backend.TheftChanges
	UnsettledLister    = backend.UnsettledLister
	WriteCounter       = backend.WriteCounter
)

// DescribeScan converts the reading of a picture as the operation scanMrz answers it. It fails as mrz.ParseAt does.
func DescribeScan(scan mrz.Scan, now time.Time) (client.MrzScan, error) {
	return search.DescribeScan(scan, now)
}

// The refusals of Calendar.ConfirmDate.
var (
	ErrOtherDate        = backend.ErrOtherDate
	ErrClockJump        = backend.ErrClockJump
	ErrDateContradicted = backend.ErrDateContradicted
)

// The values of PostHealth.
const (
	PostOK      = backend.PostOK
	PostUnknown = backend.PostUnknown
	PostTrouble = backend.PostTrouble
)
