package access

import (
	"context"
	"math"
	"slices"
	"time"

	"github.com/labstack/echo/v4"

	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/node/search"
	"vigie/watchlist"
)

// Budget refuses the reads and searches of people who have browsed too much in a day, and of everybody at a machine that has been cut
// off for so long that it does not know who was dismissed. Border checks and the queue go on.
type Budget struct {
	*request.Env
	Receipts *Receipts
	// Spent and FacesSpent are those of api.Options.
	Spent, FacesSpent func(account string) bool
}

// unknownAge is the age beyond which a stamp says that it does not know.
const unknownAge = 50 * 365 * 24 * time.Hour

// IsStopped reports whether an account's browsing is stopped at this node. An administrator's never is.
func (b *Budget) IsStopped(account string, role watchlist.Role) bool {
	return role != watchlist.RoleAdministrator && b.Spent(account)
}

// CheckRequest refuses a search, read or export where browsing is stopped, unless it is work on a traveller. The purpose
// of a match is not known yet: budgetedMatcher judges it.
func (b *Budget) CheckRequest(ec echo.Context, c *request.Call) error {
	discloses := c.Operation.Audit == watchlist.AuditSearch || c.Operation.Audit == watchlist.AuditRead ||
		c.Operation.Audit == watchlist.AuditExport
	if !discloses || c.Operation.ID == "match" || c.Operation.ID == "matchManifest" {
		return nil
	}
	var refusal *request.Error
	switch {
	case !c.Caller.Machine && b.IsStopped(c.Caller.ID, c.Caller.Role):
		refusal = &request.Error{Code: "budget_spent", Advice: wire.AdviceOut(texts.Get("access.browsing_stopped"))}
	case opensList(c.Operation) && b.isOfflineTooLong():
		refusal = &request.Error{Code: "offline_too_long", Advice: wire.AdviceOut(texts.Get("access.offline_too_long"))}
	case opensList(c.Operation) && c.Caller.Role == watchlist.RoleSupervisor && b.isAccessInDoubt():
		refusal = &request.Error{Code: "access_unconfirmed", Advice: wire.AdviceOut(texts.Get("access.access_unconfirmed"))}
	default:
		return nil
	}
	if work, err := b.isDeskWork(ec, c); err != nil || work {
		return err
	}
	c.RecordDenial()
	return refusal
}

// isOfflineTooLong reports whether this machine may have missed a dismissal for longer than it is allowed to.
func (b *Budget) isOfflineTooLong() bool {
	stamp := b.Receipts.Node.Consensus.Stamp()
	hasNoList := stamp.Entries == 0 && stamp.AgeMillis > unknownAge.Milliseconds() // A post that is new, or was removed.
	return !stamp.Connected && !hasNoList && stamp.AgeMillis > b.Node.Settings().SignIn.Offline.Std().Milliseconds()
}

// opensList reports whether an operation that discloses something may show the list. That holds for all but those which are known to
// show only counts, the audit log, or what this machine's own people have done.
func opensList(op *request.Operation) bool {
	switch op.Permission {
	case account.StatisticsRead, account.StatisticsExact:
		return false
	case account.AuditRead:
		return op.ID == "searchAudit" // It finds entries by name.
	}
	return !slices.Contains([]string{"listProvisional", "listIncidents", "exportDossier"}, op.ID)
}

// isDeskWork reports whether a read belongs to a border check or to a supervisor's queue.
func (b *Budget) isDeskWork(ec echo.Context, c *request.Call) (bool, error) {
	entry := watchlist.EntryID(ec.Param("entry"))
	switch {
	case slices.Contains([]string{"readMrz", "scanMrz", "readChip", "listMyReferrals", "getMyShift"}, c.Operation.ID):
		return true, nil
	case c.Operation.ID == "getFacePhoto" && b.Receipts.ShowedEntry(c, ec.QueryParam("receipt"), entry):
		return true, nil
	case !c.Caller.Role.SecondLine():
		return false, nil
	case c.Operation.ID == "getEntry" || c.Operation.ID == "getFacePhoto":
		return b.isInQueue(entry)
	}
	return watchlist.ReadsQueue(c.Operation.ID), nil
}

// isInQueue reports whether an entry came up for a traveller who was referred, here or abroad. It reads all hit reports, and so is
// asked only where browsing is stopped.
func (b *Budget) isInQueue(id watchlist.EntryID) (bool, error) {
	records, err := b.Node.Records.Adjudications(watchlist.AdjudicationQuery{Entry: id, Limit: math.MaxInt})
	if err != nil || slices.ContainsFunc(records, func(a watchlist.Adjudication) bool { return a.EntryID() == id }) {
		return err == nil, err
	}
	reports, err := b.Node.Registry.HitReports()
	return slices.ContainsFunc(reports, func(r watchlist.HitReport) bool { return r.Entry == id }), err
}

// budgetedMatcher holds the searches of people to their budgets. A border check is refused only for its faces, and only to an
// account that seems to be working out a listed person's face.
type budgetedMatcher struct {
	search.Matcher
	budget *Budget
}

// LimitMatcher returns a matcher that refuses the searches of accounts whose browsing is stopped.
func (b *Budget) LimitMatcher(m search.Matcher) search.Matcher { return budgetedMatcher{m, b} }

// Match implements Matcher.
func (m budgetedMatcher) Match(ctx context.Context, p watchlist.Probe) (*watchlist.Lead, error) {
	c := request.CallOf(ctx)
	switch {
	case c.Caller.Machine || !m.budget.IsStopped(c.Caller.ID, c.Caller.Role):
	case p.Purpose != watchlist.PurposeBorderCheck:
		c.RecordDenial()
		return nil, &request.Error{Code: "budget_spent", Advice: wire.AdviceOut(texts.Get("access.browsing_stopped"))}
	case len(p.Photos)+len(p.Templates) > 0 && m.budget.FacesSpent(c.Caller.ID):
		c.RecordDenial()
		return nil, &request.Error{Code: "budget_spent", Advice: wire.AdviceOut(texts.Get("access.faces_stopped"))}
	}
	return m.Matcher.Match(ctx, p)
}

// isAccessInDoubt reports whether a snapshot may have brought dismissed supervisors back, so that none may browse.
func (b *Budget) isAccessInDoubt() bool {
	restoration, err := registry.LastRestoration.Get(b.Node.Registry)
	return err != nil || restoration.StopsBrowsing
}
