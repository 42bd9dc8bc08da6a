package api

import (
	"errors"
	"fmt"
	"reflect"

	"vigie/api/internal/backend"
	"vigie/cluster/registry"
	"vigie/node/account"
	"vigie/node/audit"
)

// Deps is what the API needs of the rest of the node. Each part is required, and must be safe for concurrent use.
type Deps struct {
	Writer       backend.Writer
	Drafter      registry.Drafter
	Entries      backend.EntryReader
	Reports      backend.ReportReader
	Accounts     account.Accounts
	Factors      backend.FactorRules
	Orders       account.HomeOrders
	AccountList  backend.AccountLister
	Passkeys     backend.PasskeyReader
	Matcher      backend.Matcher
	Enroller     backend.Enroller
	Faces        backend.FaceComparer
	Blobs        backend.Blobs
	Provisional  backend.Provisional
	Eraser       backend.Eraser
	Auditor      audit.Appender
	AuditReader  backend.AuditReader
	FormerLogs   backend.FormerLogLister
	Consistency  backend.Consistency
	Names        backend.NameSearcher
	Texts        backend.TextSearcher
	Cluster      backend.ClusterInfo
	ClusterAdmin backend.ClusterAdmin
	Removals     backend.Removals
	Rotation     backend.Rotation
	StoredPhotos backend.StoredPhotos
	Calibrations backend.Calibrations
	Families     backend.NameFamilies
	Feeds        backend.PartnerFeeds
	Partners     backend.Partners
	PartnerKeys  backend.PartnerKeys
	Losses       backend.Losses
	EdgePosts    backend.EdgePosts

	Adjudications backend.AdjudicationReader
	SearchRules   backend.RuleReader
	Statistics    backend.Statistician
	Evidence      backend.Evidence
	Cases         backend.CaseReader
	Webhooks      backend.Webhooks
	Services      backend.Services
	Disclosures   backend.Disclosures
	Referrals     backend.Referrals

	Holders      backend.DocumentHolders
	Distinctness backend.Distinctness
	Forecasts    backend.AlertForecaster
	AlertCounts  backend.AlertCounter
	Listing      backend.EntryFinder
	Warrants     backend.WarrantIndex
	Pages        backend.PageReader
	Handovers    backend.Handovers
	Activity     backend.ActivityCounter
	Calendar     backend.Calendar
	Thefts       backend.Thefts
	Notes        backend.AlertNotes
	Decisions    backend.PartnerDecisions
	Corrections  backend.Corrections
	Local        backend.LocalRecords
	Editions     backend.EditionNotes
}

// check names every dependency that is nil.
func (d *Deps) check() error {
	var errs []error
	for field, value := range reflect.ValueOf(*d).Fields() {
		if value.IsNil() {
			errs = append(errs, fmt.Errorf("dependency %s is missing", field.Name))
		}
	}
	return errors.Join(errs...)
}
