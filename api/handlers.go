package api

import (
	"vigie/api/internal/access"
	"vigie/api/internal/account"
	"vigie/api/internal/audit"
	"vigie/api/internal/backend"
	"vigie/api/internal/feed"
	"vigie/api/internal/list"
	"vigie/api/internal/preview"
	"vigie/api/internal/request"
	"vigie/api/internal/search"
	"vigie/api/internal/stop"
	"vigie/api/internal/upkeep"
	accounts "vigie/node/account"
	"vigie/watchlist"
)

// Embedded fields need distinct names.
type (
	accountHandler = account.Handler
	searchHandler  = search.Handler
	stopHandler    = stop.Handler
	casesHandler   = stop.CaseHandler
	policyHandler  = search.PolicyHandler
	feedHandler    = feed.Handler
	auditHandler   = audit.Handler
	upkeepHandler  = upkeep.Handler
)

// handlers implements gen.StrictServerInterface through the handlers of all areas.
type handlers struct {
	*accountHandler
	*account.Activity
	*searchHandler
	*list.Reader
	*list.Editor
	*list.Importer
	*list.Documents
	*stopHandler
	*casesHandler
	*stop.StopLister
	*stop.ClearanceLister
	*stop.WebhookEditor
	*policyHandler
	*feedHandler
	*feed.Decider
	*auditHandler
	*upkeepHandler
	*preview.Estimator
	*audit.Inventory
	*audit.Reporter
}

// connect gives the middleware and each handler the dependencies that they need.
func connect(d *Deps, opt *Options, validator *request.Validator) (*request.Pipeline, *handlers, error) {
	metrics, err := request.NewMetrics(opt.Registry)
	if err != nil {
		return nil, nil, err
	}
	env := newEnv(d, opt, metrics)
	recorder := &request.Recorder{Env: env, Auditor: d.Auditor}
	photos := &request.Photos{Validator: validator, Enroller: d.Enroller, MaxPhotoBytes: opt.MaxPhotoBytes}
	records := newRecords(d, env)
	filter, adjudications := records.Access, records.Adjudications
	receipts := &access.Receipts{
		Env: env, Keys: opt.ReceiptKeys,
	}
	budget := newBudget(opt, receipts, adjudications)
	authenticator := &accounts.Authenticator{
		Accounts: d.Accounts, Wait: d.Consistency.WaitIndex, Patience: opt.ReadPatience,
		Applied: func() uint64 { return d.Consistency.Stamp().AppliedIndex },
	}

	directory := newDirectory(d, env)
	activity := &account.Activity{Env: env}
	handover := &account.Handover{Env: env, Authenticator: authenticator, Accounts: d.Accounts}
	handover.ResumeLogouts(opt.LogoutsFile)
	h := &handlers{Activity: activity}
	if h.accountHandler, err = account.New(account.Config{
		Env: env, Access: filter, Budget: budget, Audit: recorder, Authenticator: authenticator, Accounts: d.Accounts,
		AccountList: d.AccountList, Passkeys: d.Passkeys, Cluster: d.Cluster, SignIn: opt.SignIn, SessionLife: opt.SessionLife,
		Purpose: opt.Purpose, Reason: opt.Reason, ReceiptKeys: opt.ReceiptKeys, Passwords: opt.Passwords, PasswordSlots: opt.PasswordSlots,
		Thefts: d.Thefts, Offices: directory, Activity: activity, Handover: handover, Factors: d.Factors, Orders: d.Orders,
	}); err != nil {
		return nil, nil, err
	}
	h.searchHandler = &search.Handler{
		Env: env, Access: filter, Receipts: receipts, Audit: recorder, Photos: photos,
		Matcher:  budget.LimitMatcher(access.ListedMatcher{Matcher: d.Matcher, Local: d.Local}),
		Enroller: d.Enroller, Entries: d.Entries, Families: d.Families, Cases: d.Cases, Pages: d.Pages, Forecasts: d.Forecasts,
		Referrals: d.Referrals,
	}
	h.Reader = newListReader(d, filter, receipts)
	h.Reader.FindLogin, h.Reader.FindAlert = records.FindLogin, records.FindAlert
	h.connectCases(d, records, recorder)
	h.Editor = &list.Editor{
		Env: env, Access: filter, Photos: photos, Validator: validator, Entries: d.Entries, Reports: d.Reports,
		Provisional: d.Provisional, Eraser: d.Eraser, Names: d.Names, Matcher: d.Matcher, Distinctness: d.Distinctness,
		Enroller: d.Enroller, Faces: d.Faces, Blobs: d.Blobs, StoredPhotos: d.StoredPhotos, Cluster: d.Cluster,
		ConvertToJPEG: h.searchHandler.ConvertToJPEG, Warrants: h.Reader.Warrants, Stopped: h.IsSomebodyStopped,
		FindLogin: records.FindLogin,
	}
	h.connectImports(d, filter)
	h.stopHandler = &stop.Handler{
		Env: env, Access: filter, Records: records, Receipts: receipts, Audit: recorder, Adjudications: adjudications,
		Referrals: d.Referrals, AuditReader: d.AuditReader, Cluster: d.Cluster, StreamLife: opt.StreamLife,
		ConvertToJPEG: h.searchHandler.ConvertToJPEG, Handovers: d.Handovers, Corrections: d.Corrections,
		Releases: &stop.ReleaseSearcher{
			Env: env, Records: records, Referrals: d.Referrals, Matcher: d.Matcher, Audit: recorder, Warrants: d.Warrants,
			Registry: d.Entries,
		},
	}
	h.WebhookEditor = &stop.WebhookEditor{Env: env, Store: d.Webhooks}
	h.policyHandler = &search.PolicyHandler{
		Env: env, Calibrations: d.Calibrations, Families: d.Families, SearchRules: d.SearchRules, Blobs: d.Blobs, Cluster: d.Cluster,
		TargetFPIR: opt.TargetFPIR,
	}
	h.feedHandler = &feed.Handler{
		Env: env, Access: filter, Partners: d.Partners, PartnerKeys: d.PartnerKeys, Feeds: d.Feeds, Disclosures: d.Disclosures,
		Offices: directory, Losses: d.Losses, EdgePosts: d.EdgePosts, Entries: d.Entries, Adjudications: d.Adjudications, Cluster: d.Cluster,
		Differences: &feed.DifferenceLister{Records: records, Restores: d.Losses},
	}
	h.Decider = &feed.Decider{Env: env, Records: records, Decisions: d.Decisions}
	h.auditHandler = &audit.Handler{
		Env: env, Access: filter, Records: records, AuditReader: d.AuditReader, Evidence: d.Evidence, Cases: d.Cases,
		Statistics: d.Statistics, Adjudications: d.Adjudications, Entries: d.Entries, Accounts: d.Accounts, AccountList: d.AccountList,
		Cluster: d.Cluster, Activity: d.Activity, EdgePosts: d.EdgePosts, Texts: d.Texts, Tasks: h.ListTasks,
		PartnerTasks: h.ListDecisionTasks, FormerLogs: d.FormerLogs, Listing: d.Listing,
	}
	h.upkeepHandler = &upkeep.Handler{
		Env: env, Access: filter, Cluster: d.Cluster, ClusterAdmin: d.ClusterAdmin, Removals: d.Removals, Rotation: d.Rotation,
		StoredPhotos: d.StoredPhotos, AlertCounts: d.AlertCounts, Cases: d.Cases, Entries: d.Entries, AccountList: d.AccountList,
		Statistics: d.Statistics, SessionLife: opt.SessionLife, Calendar: d.Calendar, Thefts: d.Thefts, EdgePosts: d.EdgePosts,
		Offices: directory, Recovery: d.Losses, AccessWarnings: h.ListAccessWarnings, Local: d.Local, Calibrations: d.Calibrations,
	}
	h.connectSummaries(d, filter)
	guard := &request.Guard{
		Env: env, Authenticator: authenticator, Failures: request.NewFailureLimiter(),
		SyncSession: handover.SyncSession, CheckBudget: budget.CheckRequest, NeedsPasskey: h.accountHandler.NeedsPasskey,
		CheckSession: h.CheckSession, AdmitRequest: activity.AdmitRequest,
		MetricsNeedKey: opt.MetricsNeedKey || len(opt.TrustedProxies) > 0,
	}
	return &request.Pipeline{Env: env, Audit: recorder, Validator: validator, Guard: guard, MaxUploadBytes: opt.MaxUploadBytes}, h, nil
}

func (h *handlers) connectCases(d *Deps, records *access.Records, audit *request.Recorder) {
	env, filter := records.Access.Env, records.Access
	h.ClearanceLister = &stop.ClearanceLister{
		Env: env, Access: filter, Records: records, Audit: audit, Adjudications: records.Adjudications, Notes: d.Notes,
	}
	source := &stop.CaseSource{Records: records, Notes: d.Notes, History: d.Entries, Warrants: d.Warrants, Parts: d.Editions}
	h.StopLister = &stop.StopLister{Env: env, Access: filter, Source: source}
	h.casesHandler = &stop.CaseHandler{
		Env: env, Access: filter, Source: source, Clearances: h.ClearanceLister, Referrals: d.Referrals, Audit: audit,
	}
}

func (h *handlers) connectImports(d *Deps, filter *access.Filter) {
	env := filter.Env
	senders := &list.Senders{Env: env, Access: filter, Notes: d.Editions}
	h.Importer = &list.Importer{
		Env: env, Access: filter, Reader: h.Reader, Editor: h.Editor, Entries: d.Entries, Blobs: d.Blobs, Holders: d.Holders,
		Editions: d.Editions, Losses: d.Losses, Senders: senders,
	}
	h.Documents = &list.Documents{Env: env, Access: filter, Reports: d.Reports, Senders: senders}
}

// connectSummaries adds what draws on the handlers of several areas.
func (h *handlers) connectSummaries(d *Deps, filter *access.Filter) {
	h.Editor.AddRemains = h.feedHandler.AddRemains
	h.Inventory = &audit.Inventory{Access: filter, Accounts: d.AccountList, Partners: h.feedHandler}
	h.Reporter = &audit.Reporter{Operations: h, Now: filter.Now}
	h.Estimator = &preview.Estimator{
		Env: filter.Env, Operations: h, Drafter: d.Drafter, FindStops: h.ListAffectedStops, Drafts: make(chan struct{}, preview.MaxDrafts),
		Sources: preview.Sources{Access: filter, Reports: d.Reports, Forecasts: d.Forecasts, Losses: d.Losses},
	}
}

func newListReader(d *Deps, filter *access.Filter, receipts *access.Receipts) *list.Reader {
	warrants := &list.Warrants{Env: filter.Env, Access: filter, Entries: d.Entries, Index: d.Warrants, Holders: d.Holders, History: d.Entries}
	r := &list.Reader{
		Env: filter.Env, Access: filter, Receipts: receipts, Entries: d.Entries, Listing: d.Listing, Names: d.Names, Texts: d.Texts,
		Families: d.Families, Forecasts: d.Forecasts, Blobs: d.Blobs, Disclosures: d.Disclosures, Cluster: d.Cluster, Warrants: warrants,
	}
	r.Changes = &list.ChangeFeed{Reader: r, History: d.Entries, Recovery: d.Losses, Eraser: d.Eraser, Adjudications: d.Adjudications}
	return r
}

func newRecords(d *Deps, env *request.Env) *access.Records {
	filter := &access.Filter{
		Env: env, Services: d.Services, Cluster: d.Cluster, Entries: d.Entries, Provisional: d.Provisional, Notes: d.Notes, Local: d.Local,
	}
	adjudications := localReader{AdjudicationReader: d.Adjudications, local: d.Local}
	filter.Records, filter.Reports, filter.Accounts, filter.EdgePosts = adjudications, d.Reports, d.Accounts, d.EdgePosts
	filter.Restores = d.Losses
	return &access.Records{
		Decisions: d.Decisions,
		Env:       env, Access: filter, Adjudications: adjudications, Local: d.Local, Reports: d.Reports, Disclosures: d.Disclosures,
		Accounts: d.Accounts, Thefts: d.Thefts, Recovery: d.Losses,
	}
}

func newEnv(d *Deps, opt *Options, metrics *request.Metrics) *request.Env {
	return &request.Env{
		Writer: d.Writer, Consistency: d.Consistency, Logger: opt.Logger, Metrics: metrics, Now: opt.Now, NewID: opt.NewID, Post: opt.Post,
		ReadTimeout: opt.ReadPatience, WriteTimeout: opt.WritePatience, AnswerTimeout: opt.AnswerTimeout,
		Scheduler: request.NewScheduler(metrics, request.SchedulerLimits{
			MaxMatches: opt.MaxMatches, PhotoWorkers: opt.PhotoWorkers, PhotoQueue: opt.PhotoQueue, PasswordSlots: opt.PasswordSlots,
			Timeout: opt.MatchPatience,
		}),
	}
}

func newBudget(opt *Options, receipts *access.Receipts, adjudications backend.AdjudicationReader) *access.Budget {
	return &access.Budget{
		Receipts: receipts, Adjudications: adjudications, Spent: opt.Spent, FacesSpent: opt.FacesSpent, Offline: opt.SignIn.Offline,
		IsAccessInDoubt: opt.IsAccessInDoubt,
	}
}

func newDirectory(d *Deps, env *request.Env) *access.Offices {
	return &access.Offices{
		Env: env, Accounts: d.AccountList, Cluster: d.Cluster, EdgePosts: d.EdgePosts, Services: d.Services, Served: d.Thefts,
	}
}

// localReader reads records with this node's outbox applied, and everything else as it is replicated.
type localReader struct {
	backend.AdjudicationReader
	local backend.LocalRecords
}

// Adjudication implements AdjudicationReader.
func (r localReader) Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error) {
	return r.local.Adjudication(id)
}

// Adjudications implements AdjudicationReader.
func (r localReader) Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error) {
	return r.local.Adjudications(q)
}
