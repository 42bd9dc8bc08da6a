package fsm_test

import (
	"context"
	"errors"
	"testing"

	"vigie/cluster/fsm"
	"vigie/cluster/registry"
	"vigie/cluster/replica/replicatest"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// putPolicy proposes the policy that follows a version, within a draft.
func putPolicy(ctx context.Context, version uint64) error {
	env := command.New("keeper", command.SharingPut{Policy: sharing.Policy{}, IfVersion: version})
	r, err := fsm.FindDraftProposer(ctx)(&env)
	if err == nil && r.Code != command.OK {
		return errors.New(string(r.Code))
	}
	return err
}

func TestADraftReadsItsOwnWritesAndHoldsUpNoOther(t *testing.T) {
	leader := replicatest.Start(t)
	change := func(ctx context.Context) error {
		err := putPolicy(ctx, 0)
		leader.MustApply(t, command.SharingPut{}) // This one is committed while the draft is open.
		return errors.Join(err, putPolicy(ctx, 1), putPolicy(ctx, 2))
	}
	var before, after uint64
	must(t, fsm.TryOnDraft(t.Context(), leader.FSM, change, func(set *registry.ChangeSet) error {
		before, after = set.Before.Policy.Version, set.After.Policy.Version
		return nil
	}))
	stored, err := registry.SharingDecisions.List(leader.Registry)
	if before != 0 || after != 3 || len(stored) != 1 || err != nil {
		t.Errorf("the draft went from version %d to %d, and %d are stored: %v", before, after, len(stored), err)
	}
	if fsm.FindDraftProposer(t.Context()) != nil {
		t.Error("an ordinary context leads to a draft")
	}
}

func TestADraftThatRunsOutOfTimeShowsItsPart(t *testing.T) {
	leader := replicatest.Start(t)
	ctx, cancel := context.WithCancel(t.Context())
	change := func(ctx context.Context) error {
		must(t, putPolicy(ctx, 0))
		cancel()
		return putPolicy(context.WithoutCancel(ctx), 1)
	}
	var after uint64
	err := fsm.TryOnDraft(ctx, leader.FSM, change, func(set *registry.ChangeSet) error {
		after = set.After.Policy.Version
		return nil
	})
	if !errors.Is(err, registry.ErrUnfinished) || after != 1 {
		t.Errorf("the draft has version %d: %v", after, err)
	}
}
