package fsm

import (
	"context"
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist/command"
)

// maxDraftBytes bounds the memory of one draft.
const maxDraftBytes = 256 << 20

// Draft applies commands by the rules of the state machine, but to a draft of the registry: nothing is stored, replicated or indexed.
// It runs beside the real commands, on one goroutine at a time.
type Draft struct {
	*registry.Draft
	batch *batch
	// index is the raft index that the last command was given.
	index uint64
}

// BeginDraft begins a draft of the present state. The caller must close it.
func (f *FSM) BeginDraft() (*Draft, error) {
	stored, err := f.reg.Draft()
	if err != nil {
		return nil, err
	}
	b, err := f.newDraftBatch(stored)
	if err != nil {
		return nil, errors.Join(err, stored.Close())
	}
	return &Draft{Draft: stored, batch: b, index: stored.Before.State().Index}, nil
}

func (f *FSM) newDraftBatch(stored *registry.Draft) (*batch, error) {
	cluster, err := registry.Cluster.Get(stored.Before)
	if err != nil {
		return nil, err
	}
	feeds, err := loadPublishing(stored.Before)
	if err != nil {
		return nil, err
	}
	b, err := newBatch(stored.Tx, setup{origin: cluster.Origin, done: true, home: f.Home() != nil}, feeds, f.holders)
	if err != nil {
		return nil, err
	}
	b.unstorable = map[*command.Envelope]bool{}
	return b, nil
}

// Apply applies one command. The result's index is that of the state on which the draft rests, so nobody waits for it. The error is
// registry.ErrUnfinished once ctx has ended or the draft is too large.
func (d *Draft) Apply(ctx context.Context, env *command.Envelope) (command.Result, error) {
	if err := d.checkRoom(ctx); err != nil {
		return command.Result{}, err
	}
	d.index++
	r, err := d.batch.apply(d.index, env)
	if errors.Is(err, errUnstorable) {
		r, err = d.batch.apply(d.index, env) // The second try refuses it.
	}
	if err != nil {
		return command.Result{}, err
	}
	d.batch.changes, d.batch.reports = nil, nil // No index follows a draft.
	r.Index = d.Before.State().Index
	return r, d.batch.finish()
}

// Finish does the work on the list that the leader would do by itself after the commands: it screens partners' lists to their end, and
// deletes those of removed partners. It leaves out the feeds' walks, which only pass on what the list and the policy say.
func (d *Draft) Finish(ctx context.Context) error {
	for isLeft := true; isLeft; {
		if err := d.checkRoom(ctx); err != nil {
			return err
		}
		d.index++
		s := &step{batch: d.batch, index: d.index, now: d.batch.clock, env: &command.Envelope{Actor: nodeActor}}
		var err error
		if isLeft, err = s.continueScreening(); err != nil {
			return err
		}
	}
	for {
		lists, err := registry.ReceivedFeeds.List(d.Tx)
		i := slices.IndexFunc(lists, func(r registry.Received) bool { return r.Removed != nil })
		if i < 0 {
			return errors.Join(err, d.batch.finish())
		}
		purge := command.New(nodeActor, command.ReceivedPurge{Origin: lists[i].Origin})
		if _, err := d.Apply(ctx, &purge); err != nil {
			return err
		}
	}
}

func (d *Draft) checkRoom(ctx context.Context) error {
	if ctx.Err() != nil || d.Size() > maxDraftBytes {
		return registry.ErrUnfinished
	}
	return nil
}
