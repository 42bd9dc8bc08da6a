package api

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	"vigie/api/auth"
)

// Deps is what the API needs of the rest of the node. Each is required unless its comment says otherwise, and must
// be safe for concurrent use.
type Deps struct {
	Writer       Writer
	Entries      EntryReader
	Reports      ReportReader
	Accounts     auth.Accounts
	AccountList  AccountLister
	Passkeys     PasskeyReader
	Matcher      Matcher
	Enroller     Enroller
	Faces        FaceComparer
	Blobs        Blobs
	Provisional  Provisional
	Eraser       Eraser
	Auditor      Auditor
	AuditReader  AuditReader
	Consistency  Consistency
	Names        NameSearcher
	Texts        TextSearcher
	Cluster      ClusterInfo
	ClusterAdmin ClusterAdmin
	Rotation     Rotation
	StoredPhotos StoredPhotos
	Calibrations Calibrations
	Families     NameFamilies
	Feeds        PartnerFeeds
	Partners     Partners
	PartnerKeys  PartnerKeys
	Losses       Losses
	EdgePosts    EdgePosts

	Adjudications AdjudicationReader
	SearchRules   RuleReader
	Statistics    Statistician
	Evidence      Evidence
	Cases         CaseReader
	Webhooks      Webhooks
	Services      Services
	Disclosures   Disclosures
	Referrals     Referrals

	// Holders may be nil; then a dry run of an import does not find duplicate documents.
	Holders DocumentHolders
	// Distinctness may be nil; then no write warns of an indistinct entry.
	Distinctness Distinctness
	// Forecasts may be nil; then no entry says when it alerts.
	Forecasts AlertForecaster
	// AlertCounts may be nil; then the status has no counts, and a request for them is refused.
	AlertCounts AlertCounter
	// Listing may be nil; then a filtered list reads every entry.
	Listing EntryFinder
	// Warrants may be nil; then no entry names the other warrants for its person.
	Warrants WarrantIndex
	// Pages may be nil; then pictures of documents are refused as on a node without a face engine.
	Pages PageReader
	// Handovers may be nil; then an attachment has no comparison, and there is no handover page.
	Handovers Handovers
	// Activity may be nil; then the searches of the last 24 hours are unknown.
	Activity ActivityCounter
	// Calendar may be nil; then the status announces no ends, and no request ends a doubt about the clock.
	Calendar Calendar
	// Thefts may be nil; then no machine can be reported as stolen.
	Thefts Thefts
	// Notes may be nil; then no arrests or clearances are listed, and an entry that is gone has no kind of ending.
	Notes AlertNotes
	// Decisions may be nil; then no refusals are listed, and nobody is overdue.
	Decisions PartnerDecisions
	// Corrections may be nil; then no traveller can be corrected.
	Corrections Corrections
	// Local may be nil; then a node that is cut off keeps verdicts for the cluster, and has no second line of its own.
	Local LocalRecords
	// Editions may be nil; then an import knows nothing of erased and merged entries.
	Editions EditionNotes
}

// check names every required dependency that is nil.
func (d *Deps) check() error {
	var errs []error
	for field, value := range reflect.ValueOf(*d).Fields() {
		if value.IsNil() && !slices.Contains(optionalDeps, field.Name) {
			errs = append(errs, fmt.Errorf("dependency %s is missing", field.Name))
		}
	}
	return errors.Join(errs...)
}

var optionalDeps = []string{
	"Holders", "Distinctness", "Forecasts", "AlertCounts", "Listing", "Pages", "Handovers", "Activity", "Warrants",
	"Calendar", "Thefts", "Notes", "Corrections", "Local", "Editions", "Decisions",
}
