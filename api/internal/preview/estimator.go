package preview

import (
	"context"
	"errors"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// A long list is counted for so long before a dry run, and before the change itself. The cost then says that it is incomplete.
const (
	dryRunTimeout = 20 * time.Second
	changeTimeout = 3 * time.Second
)

// MaxDrafts is how many drafts may exist at once. Each can take much memory.
const MaxDrafts = 2

// Estimator works out the costs of changes.
type Estimator struct {
	*request.Env
	// Operations are the handlers that make the changes.
	Operations gen.StrictServerInterface
	Access     *access.Filter
	FindStops  func(access.Visibility, func(access.StopPlace) bool) (client.StopList, error)
	// Drafts has room for MaxDrafts, and holds one value for each open draft.
	Drafts chan struct{}
}

// refusal is the error with which an operation has answered in a draft.
type refusal struct{ error }

func (r refusal) Unwrap() error { return r.error }

// PreviewChange returns the cost of a change or its refusal, and changes nothing.
func (e *Estimator) PreviewChange(ctx context.Context, req gen.PreviewChangeRequestObject) (gen.PreviewChangeResponseObject, error) {
	count, err := e.findPlan(request.CallOf(ctx), req.Body)
	if err != nil {
		return nil, err
	}
	if err := e.PrepareRead(ctx, e.Node.Consensus.Stamp().Connected, 0); err != nil {
		return nil, err
	}
	cost, err := e.estimate(ctx, dryRunTimeout, count)
	if err != nil || cost == nil {
		return gen.PreviewChange200JSONResponse{}, err
	}
	return gen.PreviewChange200JSONResponse(*cost), nil
}

// enterPreview gives a handler a call of its own, so that it adds nothing to the request's audit event or headers.
func enterPreview(ctx context.Context) context.Context {
	c := request.CallOf(ctx).Fork(watchlist.AuditEvent{})
	c.IsPreview = true
	return request.WithCall(ctx, c)
}

// draft returns the plan that makes a change in a draft, and counts what then differs.
func (e *Estimator) draft(makeChange change) plan {
	return func(ctx context.Context, t *tally) error {
		// The last quarter of the time is for counting what the draft has by then.
		drafting, cancel := context.WithDeadline(ctx, t.draftsUntil)
		defer cancel()
		select {
		case e.Drafts <- struct{}{}:
			defer func() { <-e.Drafts }()
		case <-drafting.Done():
			return registry.ErrUnfinished
		}
		tryChange := func(ctx context.Context) error {
			err := makeChange(enterPreview(ctx))
			switch {
			case err == nil:
				return nil
			case ctx.Err() != nil, errors.Is(err, registry.ErrUnfinished):
				return registry.ErrUnfinished
			}
			return refusal{err}
		}
		return e.Node.Cluster.TryChange(drafting, tryChange, func(set *registry.ChangeSet) error {
			return (&comparison{Estimator: e, tally: t, set: set}).countAll(ctx)
		})
	}
}

// estimate returns a plan's cost, or nil if it has none. Its only error is the operation's refusal: any other makes the cost incomplete.
func (e *Estimator) estimate(ctx context.Context, timeout time.Duration, count plan) (*client.Cost, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	t := newTally(e.Now().UnixMilli())
	t.draftsUntil = time.Now().Add(timeout * 3 / 4)
	err := count(ctx, t)
	if refused, isRefused := errors.AsType[refusal](err); isRefused {
		return nil, refused.error
	}
	cost := &client.Cost{Effects: t.listEffects(), Irreversible: t.isIrreversible}
	if t.mayAffectStops() {
		err = errors.Join(err, e.addStops(request.CallOf(ctx), cost, t))
	}
	if err != nil {
		cost.Incomplete = true
		e.Logger.WarnContext(ctx, "the cost of a change was not counted to its end", "code", request.AsError(err).Code)
	}
	if len(cost.Effects)+len(cost.Stops)+cost.HiddenStops == 0 && !cost.Irreversible && !cost.Incomplete {
		return nil, nil
	}
	return cost, nil
}

func (e *Estimator) addStops(c *request.Call, cost *client.Cost, t *tally) error {
	v := e.Access.VisibilityOf(c)
	list, err := e.FindStops(v, t.affects)
	for _, stop := range list.Items {
		c.RecordDisclosed(watchlist.EntryID(stop.EntryId))
		cost.Stops = append(cost.Stops, stop)
	}
	cost.HiddenStops = list.Hidden
	return err
}
