package cluster

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"vigie/cluster/fsm"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// defaultPropose bounds a proposal whose context has no deadline.
const defaultPropose = 15 * time.Second

// Propose sends a command through the log and returns its result. It works on
// any node. The result says whether the command was accepted (Result.Code); an
// error says that there is no result:
//
//   - watchlist.ErrTooLarge: the command exceeds 64 KiB; nothing was sent.
//   - watchlist.ErrNoLeader: no leader took it in time; nothing was committed.
//     ErrClock besides when the leader's clock is the reason.
//   - watchlist.ErrUpgrading: not every member can read it yet; nothing was sent.
//   - watchlist.ErrDiverged: this node's state is wrong; nothing was sent.
//   - watchlist.ErrOverloaded, watchlist.ErrDiskFull, watchlist.ErrDiskStuck:
//     refused, not committed.
//   - watchlist.ErrOutcomeUnknown: it may have been committed or may still be.
//
// With an IdemKey the outcome is never in doubt for the cluster, so Propose
// tries again by itself as long as ctx allows (15 s without a deadline).
func (n *Node) Propose(ctx context.Context, env command.Envelope) (command.Result, error) {
	if _, ok := ctx.Deadline(); !ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, defaultPropose)
		defer cancel()
	}
	encoded, err := env.Encode()
	if err != nil {
		return command.Result{}, err
	}
	if n.diverged() {
		return command.Result{}, watchlist.ErrDiverged
	}
	if propose := fsm.FindDraftProposer(ctx); propose != nil {
		return n.proposeInDraft(propose, encoded)
	}
	if c, ok := env.Body.(command.Clear); ok && n.Replica.FSM.Home() != nil {
		return n.services.ClearAtHome(ctx, &env, c)
	}
	if err := n.ensureReadable(ctx, &env); err != nil {
		return command.Result{}, err
	}
	patience := time.Now().Add(n.ElectionWait())
	inDoubt := false // an earlier try may have been committed
	pauses := wait.Doubling(10*time.Millisecond, 200*time.Millisecond)
	for {
		moved := n.moved.next()
		res, err := n.proposeOnce(ctx, env, encoded)
		if err == nil {
			return res, nil
		}
		switch {
		case errors.Is(err, watchlist.ErrOutcomeUnknown):
			inDoubt = true
			if env.IdemKey == "" {
				return command.Result{}, err
			}
			patience = time.Now().Add(n.ElectionWait())
		case !errors.Is(err, watchlist.ErrNoLeader):
			return command.Result{}, doubt(err, inDoubt)
		}
		if time.Now().After(patience) {
			return command.Result{}, doubt(n.alone(err), inDoubt)
		}
		select {
		case <-ctx.Done():
			return command.Result{}, doubt(errors.Join(err, ctx.Err()), inDoubt)
		case <-n.stopping:
			return command.Result{}, doubt(transport.ErrClosing, inDoubt)
		case <-moved:
			pauses.Reset()
		case <-time.After(pauses.NextBackOff()):
		}
	}
}

// doubt marks an error that follows a try whose outcome is unknown.
func doubt(err error, inDoubt bool) error {
	if inDoubt && !errors.Is(err, watchlist.ErrOutcomeUnknown) {
		return fmt.Errorf("%w: then: %w", watchlist.ErrOutcomeUnknown, err)
	}
	return err
}

// ElectionWait is how long a node waits for a leader to appear: several
// elections.
func (n *Node) ElectionWait() time.Duration { return max(10*n.timing.election, 3*time.Second) }

// proposeOnce tries the leader of the moment. watchlist.ErrNoLeader means that
// nothing was committed and another try is right.
func (n *Node) proposeOnce(ctx context.Context, env command.Envelope, encoded []byte) (command.Result, error) {
	if n.Leads() {
		return n.lead(ctx, env, encoded)
	}
	leader := n.Replica.Leader()
	if leader == "" || leader == n.Identity.Node {
		return command.Result{}, watchlist.ErrNoLeader
	}
	return n.forward(ctx, leader, encoded)
}

// forward sends a command to the node that is taken for the leader.
func (n *Node) forward(ctx context.Context, leader watchlist.NodeID, encoded []byte) (command.Result, error) {
	body, err := transport.RoundTrip(ctx, n.Net.Client(), http.MethodPost, leader, pathPropose, encoded, transport.MaxReply)
	if err != nil {
		return command.Result{}, transport.ClassifyLeaderError(err)
	}
	res, err := command.DecodeResult(body)
	if err != nil {
		return command.Result{}, fmt.Errorf("%w: the leader's answer is unreadable: %w", watchlist.ErrOutcomeUnknown, err)
	}
	return res, nil
}

// servePropose is the leader's half of a forwarded proposal. It never forwards
// again.
func (n *Node) servePropose(w http.ResponseWriter, r *http.Request) {
	res, err := n.forwarded(r)
	if err != nil {
		transport.Reply(w, nil, err)
		return
	}
	b, err := res.Encode()
	if err != nil {
		transport.Reply(w, nil, fmt.Errorf("%w: encoding a result: %w", watchlist.ErrOutcomeUnknown, err))
		return
	}
	transport.WriteBody(w, http.StatusOK, b)
}

func (n *Node) forwarded(r *http.Request) (command.Result, error) {
	b, err := transport.ReadBody(r)
	if err != nil {
		return command.Result{}, err
	}
	env, err := command.Decode(b)
	if err != nil {
		return command.Result{}, fmt.Errorf("%w: %w", transport.ErrRefused, err)
	}
	if !n.Leads() {
		return command.Result{}, transport.ErrNotLeader
	}
	return n.lead(r.Context(), env, b)
}

// lead is what the leader does with a command, its own or another member's.
func (n *Node) lead(ctx context.Context, env command.Envelope, encoded []byte) (command.Result, error) {
	if drop, ok := env.Body.(command.MemberDrop); ok {
		if err := n.Members.RemoveFromRaft(ctx, drop.ID); err != nil {
			return command.Result{}, err
		}
	}
	return n.Proposer.Apply(ctx, env, encoded)
}

// applyAsLeader appends a command to this node's log without forwarding it. It is for services that are wired before raft starts.
func (n *Node) applyAsLeader(ctx context.Context, env command.Envelope) (command.Result, error) {
	if err := n.CheckLevel(&env); err != nil {
		return command.Result{}, err
	}
	return n.Proposer.Apply(ctx, env, nil)
}

// TryChange works out what a change would do, and commits nothing. It calls change with a context in which each proposed command is
// applied to a draft. It then calls read with what the draft holds, unless change has failed otherwise than with registry.ErrUnfinished.
// No command is applied after ctx has ended. Only Propose and Remove, and what does no more than call them, may be used within change.
func (n *Node) TryChange(ctx context.Context, change func(context.Context) error, read func(*registry.ChangeSet) error) error {
	return fsm.TryOnDraft(ctx, n.Replica.FSM, change, read)
}

// proposeInDraft decodes and stamps a command, as on its way through the log.
func (n *Node) proposeInDraft(propose fsm.DraftProposer, encoded []byte) (command.Result, error) {
	env, err := command.Decode(encoded)
	if err != nil {
		return command.Result{}, err
	}
	if err := n.CheckLevel(&env); err != nil {
		return command.Result{}, err
	}
	env.Time = n.Now().UnixMilli()
	return propose(&env)
}
