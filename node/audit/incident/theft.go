package incident

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/node/feed/region"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// pollInterval is how often a node looks for thefts, and retryInterval how long it waits after a step has failed.
	pollInterval, retryInterval = time.Second, 3 * time.Second
	stepTimeout                 = 2 * time.Minute
)

// TheftResponder takes the steps after a theft. Set the exported fields first; it is then safe for concurrent use.
type TheftResponder struct {
	Node       *cluster.Node
	Rotation   *upkeep.Rotation
	Audit      *audit.Log
	Federation region.Partners
	Log        *slog.Logger

	changes changeCache
}

// Run follows up thefts while this node leads, until ctx ends.
func (r *TheftResponder) Run(ctx context.Context) {
	for lastFault := ""; ; {
		cases, err := r.ListThefts()
		for _, c := range cases {
			if r.Node.Leads() && c.Theft.Done[watchlist.TheftFinished] == 0 {
				err = errors.Join(err, r.advance(ctx, c.ID))
			}
		}
		pause := pollInterval
		if err != nil && ctx.Err() == nil {
			if pause = retryInterval; err.Error() != lastFault {
				r.Log.Warn("a step after a theft has to wait; 'vigie status' says what to do", "event", "theft_step_waits", "error", err)
			}
			lastFault = err.Error()
		}
		if !wait.Beat(ctx, pause) {
			return
		}
	}
}

// ListThefts returns the incidents of stolen machines, the oldest first.
func (r *TheftResponder) ListThefts() ([]watchlist.Case, error) {
	cases, err := registry.Cases.List(r.Node.Registry())
	if err != nil {
		return nil, err
	}
	cases = slices.DeleteFunc(cases, func(c watchlist.Case) bool { return c.Theft == nil })
	return cases, nil
}

// advance takes the open steps in their order. The removal comes first, because a member would receive the new secrets.
func (r *TheftResponder) advance(ctx context.Context, id watchlist.CaseID) error {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	for {
		c, err := registry.Cases.Get(r.Node.Registry(), id)
		if err != nil {
			return err
		}
		step := findOpenStep(c.Theft)
		if step == "" {
			if c.ClosedAt == 0 {
				return nil // Closing the incident is a task.
			}
			if tasks, err := r.ListTasks(&c); err != nil || len(tasks) > 0 {
				return err
			}
			return r.recordStep(ctx, id, watchlist.TheftFinished)
		}
		if err := r.takeStep(ctx, c.Theft, step); err != nil {
			return fmt.Errorf("%s: %w", step, err)
		}
		if err := r.recordStep(ctx, id, step); err != nil {
			return err
		}
	}
}

func findOpenStep(t *watchlist.Theft) watchlist.TheftStep {
	return watchlist.FindOrZero(t.Steps(), func(step watchlist.TheftStep) bool { return t.Done[step] == 0 })
}

// takeStep does no harm when it is repeated after a crash.
func (r *TheftResponder) takeStep(ctx context.Context, t *watchlist.Theft, step watchlist.TheftStep) error {
	switch step {
	case watchlist.TheftRemoval:
		if t.Node == r.Node.ID() {
			// New secrets must be drawn on another machine.
			return errors.Join(r.Node.Members.TransferLeadership(ctx, ""), watchlist.ErrNoLeader)
		} else if t.Node == "" {
			return nil
		}
		if err := r.Node.Members.Remove(ctx, t.Node); !errors.Is(err, watchlist.ErrNotFound) {
			return err
		}
	case watchlist.TheftCountryKeys:
		_, err := r.Federation.Server.ReplaceKeys(ctx, t.By)
		return err
	case watchlist.TheftClusterKey:
		return r.Rotation.RotateClusterKey(ctx)
	case watchlist.TheftAuthority:
		authority, err := r.Rotation.Authority()
		if err != nil || len(authority.Certificates) > 1 || command.AuthorityName(authority.Certificates[0].Raw) != t.Authority {
			return err
		}
		return r.Rotation.RotateAuthority(ctx, nil)
	}
	return nil
}

func (r *TheftResponder) recordStep(ctx context.Context, id watchlist.CaseID, step watchlist.TheftStep) error {
	advance := command.TheftAdvance{Case: id, Step: step}
	if step == watchlist.TheftCredentials {
		advance.Seed = []byte(rand.Text() + rand.Text())
	}
	result, err := r.Node.Propose(ctx, command.New(string(watchlist.RoleNode), advance))
	if err != nil {
		return err
	} else if result.Code != command.OK {
		return fmt.Errorf("%s: %s", step, result.Code)
	}
	_, err = r.Audit.Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "reportTheft", Principal: string(watchlist.RoleNode), Outcome: "ok", Subject: string(id),
		Changes: []string{"step=" + string(step)},
	})
	return errors.Join(err, r.Node.WaitIndex(ctx, result.Index))
}
