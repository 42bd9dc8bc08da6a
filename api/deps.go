package api

import (
	"errors"
	"fmt"

	"vigie/api/auth"
)

// Deps is what the API needs of the rest of the node. All are required and must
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
	// AlertCounts may be nil; then the status has no counts, and a request for them counts no entry.
	AlertCounts AlertCounter
	// Listing may be nil; then a filtered list reads every entry.
	Listing EntryFinder
	// Pages may be nil; then pictures of documents are refused as on a node without a face engine.
	Pages PageReader
}

func (d *Deps) check() error {
	missing := func(name string) error { return fmt.Errorf("dependency %s is missing", name) }
	var errs []error
	for _, c := range []struct {
		name string
		nil  bool
	}{
		{"Writer", d.Writer == nil},
		{"Entries", d.Entries == nil},
		{"Reports", d.Reports == nil},
		{"Accounts", d.Accounts == nil},
		{"AccountList", d.AccountList == nil},
		{"Passkeys", d.Passkeys == nil},
		{"Matcher", d.Matcher == nil},
		{"Enroller", d.Enroller == nil},
		{"Faces", d.Faces == nil},
		{"Blobs", d.Blobs == nil},
		{"Provisional", d.Provisional == nil},
		{"Eraser", d.Eraser == nil},
		{"Auditor", d.Auditor == nil},
		{"AuditReader", d.AuditReader == nil},
		{"Consistency", d.Consistency == nil},
		{"Names", d.Names == nil},
		{"Texts", d.Texts == nil},
		{"Cluster", d.Cluster == nil},
		{"ClusterAdmin", d.ClusterAdmin == nil},
		{"Rotation", d.Rotation == nil},
		{"StoredPhotos", d.StoredPhotos == nil},
		{"Calibrations", d.Calibrations == nil},
		{"Families", d.Families == nil},
		{"Feeds", d.Feeds == nil},
		{"Partners", d.Partners == nil},
		{"PartnerKeys", d.PartnerKeys == nil},
		{"Losses", d.Losses == nil},
		{"EdgePosts", d.EdgePosts == nil},
		{"Adjudications", d.Adjudications == nil},
		{"SearchRules", d.SearchRules == nil},
		{"Statistics", d.Statistics == nil},
		{"Evidence", d.Evidence == nil},
		{"Cases", d.Cases == nil},
		{"Webhooks", d.Webhooks == nil},
		{"Services", d.Services == nil},
		{"Disclosures", d.Disclosures == nil},
		{"Referrals", d.Referrals == nil},
	} {
		if c.nil {
			errs = append(errs, missing(c.name))
		}
	}
	return errors.Join(errs...)
}
