package api

import (
	"cmp"
	"runtime"

	"vigie/api/internal/access"
	"vigie/api/internal/account"
	"vigie/api/internal/audit"
	"vigie/api/internal/feed"
	"vigie/api/internal/list"
	"vigie/api/internal/preview"
	"vigie/api/internal/request"
	"vigie/api/internal/search"
	"vigie/api/internal/stop"
	"vigie/api/internal/upkeep"
	"vigie/node"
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
	*auditHandler
	*upkeepHandler
	*preview.Estimator
	*audit.Inventory
	*audit.Reporter
}

// connect builds the middleware and the handlers of a node.
func connect(n *node.Node, opt *Options, validator *request.Validator) (*request.Pipeline, *handlers, error) {
	env, err := newEnv(n, opt)
	if err != nil {
		return nil, nil, err
	}
	recorder := &request.Recorder{Env: env, Auditor: n.Auditor}
	photos := &request.Photos{Node: n, Validator: validator}
	filter, receipts, offices := &access.Filter{Env: env}, &access.Receipts{Env: env}, &access.Offices{Env: env}
	records := &access.Records{Env: env, Access: filter}
	budget := &access.Budget{Env: env, Receipts: receipts, Spent: opt.Spent, FacesSpent: opt.FacesSpent}

	h := &handlers{}
	if h.accountHandler, err = account.New(account.Config{
		Env: env, Access: filter, Budget: budget, Audit: recorder, PasswordSlots: passwordSlots, Offices: offices,
	}); err != nil {
		return nil, nil, err
	}
	h.searchHandler = &search.Handler{
		Env: env, Access: filter, Receipts: receipts, Audit: recorder, Photos: photos,
		Matcher: budget.LimitMatcher(access.ListedMatcher{Matcher: n.Matcher, Records: n.Records}),
	}
	h.policyHandler = &search.PolicyHandler{Env: env}
	h.feedHandler = &feed.Handler{Env: env, Access: filter, Offices: offices, Records: records}
	h.connectStops(records, receipts, recorder, opt)
	h.connectList(records, receipts, photos)
	h.auditHandler = &audit.Handler{Env: env, Access: filter, Records: records, Tasks: h.ListTasks, PartnerTasks: h.ListDecisionTasks}
	h.Inventory = &audit.Inventory{Env: env, Access: filter, Partners: h.feedHandler}
	h.Reporter = &audit.Reporter{Operations: h, Now: env.Now}
	h.upkeepHandler = &upkeep.Handler{
		Env: env, Access: filter, Offices: offices, AccessWarnings: h.ListAccessWarnings,
	}
	h.Estimator = &preview.Estimator{
		Env: env, Operations: h, FindStops: h.ListAffectedStops, Drafts: make(chan struct{}, preview.MaxDrafts), Access: filter,
	}
	h.addTaskSources(n.Tasks, offices)
	guard := &request.Guard{
		Env: env, Failures: request.NewFailureLimiter(), CheckBudget: budget.CheckRequest,
		MetricsNeedKey: n.Config.API.MetricsNeedKey || len(n.Config.API.ListProxyRanges()) > 0,
	}
	return &request.Pipeline{Env: env, Audit: recorder, Validator: validator, Guard: guard, MaxUploadBytes: opt.MaxUploadBytes}, h, nil
}

func (h *handlers) connectStops(records *access.Records, receipts *access.Receipts, recorder *request.Recorder, opt *Options) {
	env, filter := records.Env, records.Access
	h.stopHandler = &stop.Handler{
		Env: env, Access: filter, Records: records, Receipts: receipts, Audit: recorder, StreamLife: opt.StreamLife,
	}
	h.WebhookEditor = &stop.WebhookEditor{Env: env}
	h.ClearanceLister = &stop.ClearanceLister{Env: env, Access: filter, Records: records, Audit: recorder}
	source := &stop.CaseSource{Env: env, Records: records}
	h.StopLister = &stop.StopLister{Env: env, Access: filter, Source: source}
	h.casesHandler = &stop.CaseHandler{Env: env, Access: filter, Source: source, Clearances: h.ClearanceLister, Audit: recorder}
}

func (h *handlers) connectList(records *access.Records, receipts *access.Receipts, photos *request.Photos) {
	env, filter := records.Env, records.Access
	warrants, senders := &list.Warrants{Env: env, Access: filter}, &list.Senders{Env: env}
	h.Reader = &list.Reader{Env: env, Access: filter, Records: records, Receipts: receipts, Warrants: warrants}
	h.Editor = &list.Editor{
		Env: env, Access: filter, Records: records, Photos: photos, Warrants: warrants,
		Stopped: h.IsSomebodyStopped, AddRemains: h.feedHandler.AddRemains,
	}
	h.Importer = &list.Importer{Env: env, Access: filter, Reader: h.Reader, Editor: h.Editor, Senders: senders}
	h.Documents = &list.Documents{Env: env, Access: filter, Senders: senders}
}

func newEnv(n *node.Node, opt *Options) (*request.Env, error) {
	metrics, err := request.NewMetrics(opt.Registry)
	if err != nil {
		return nil, err
	}
	return &request.Env{
		Node: n, Logger: n.Log, Metrics: metrics, Now: n.Cluster.Now, Post: n.NamePost(),
		ReadTimeout: opt.ReadPatience, WriteTimeout: writePatience, AnswerTimeout: answerTimeout,
		Scheduler: request.NewScheduler(metrics, request.SchedulerLimits{
			MaxMatches: opt.MaxMatches, PasswordSlots: passwordSlots, Timeout: opt.MatchPatience,
			PhotoWorkers: cmp.Or(n.Config.Faces.Workers, runtime.GOMAXPROCS(0)), PhotoQueue: cmp.Or(n.Config.Faces.MaxQueue, 32),
		}),
	}, nil
}
