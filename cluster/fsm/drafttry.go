package fsm

import (
	"context"
	"errors"

	"vigie/cluster/registry"
	"vigie/watchlist/command"
)

type contextKey struct{}

// DraftProposer applies a command to a draft.
type DraftProposer func(*command.Envelope) (command.Result, error)

// FindDraftProposer returns what takes the commands of a context within Try, or nil for any other context. Whoever does more than propose
// commands must leave that out if there is one.
func FindDraftProposer(ctx context.Context) DraftProposer {
	propose, _ := ctx.Value(contextKey{}).(DraftProposer)
	return propose
}

// TryOnDraft does what cluster.Node.TryChange describes.
func TryOnDraft(ctx context.Context, machine *FSM, change func(context.Context) error, read func(*registry.ChangeSet) error) (err error) {
	d, err := machine.BeginDraft()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	// A write outlasts its caller's context. A draft has no need to, so it goes by this one.
	propose := DraftProposer(func(env *command.Envelope) (command.Result, error) { return d.Apply(ctx, env) })
	errChange := change(context.WithValue(ctx, contextKey{}, propose))
	if errChange == nil {
		errChange = d.Finish(ctx)
	}
	if errChange != nil && !errors.Is(errChange, registry.ErrUnfinished) {
		return errChange
	}
	set := &registry.ChangeSet{
		Entries: d.WrittenEntries(), Reports: d.WrittenReports(), HitReports: d.WrittenHitReports(), Clearances: d.WrittenClearances(),
		ClearedAbroad: registry.HitReports.Each(d.Before),
	}
	if set.Before, err = readOutline(d.Before); err != nil {
		return err
	}
	if set.After, err = readOutline(&d.Tx.View); err != nil {
		return err
	}
	return errors.Join(errChange, read(set))
}
