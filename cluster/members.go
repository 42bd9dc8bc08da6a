package cluster

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/hashicorp/raft"

	"vigie/cluster/internal/datadir"
	"vigie/cluster/internal/replica"
	"vigie/cluster/internal/rpc"
	"vigie/internal/durable"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// actorNode is the actor of commands that nodes propose by themselves.
const actorNode = replica.NodeActor

// promoteLag is how many entries a new voter may still lack when it begins to
// count for the quorum.
const promoteLag = 256

// reconcile makes the raft configuration agree with the member records. Only
// the leader calls it, often. A new voter first receives as a nonvoter, so that
// the cluster does not wait for a node that holds nothing yet, and becomes a
// voter here; a node without a record is removed.
func (n *Node) reconcile(ctx context.Context) error {
	// Raft uses a configuration as soon as it is in the log, the records that it
	// rests on are there once they are applied: all that came before this term is
	// after a barrier, and this leader adds only nodes whose record it has.
	if err := n.settleTerm(ctx, n.rep.Raft.CurrentTerm()); err != nil {
		return err
	}
	members, err := n.rep.Registry.Members()
	if err != nil {
		return fmt.Errorf("reading the member list: %w", err)
	}
	role := make(map[raft.ServerID]watchlist.NodeRole, len(members))
	for _, m := range members {
		role[raft.ServerID(m.ID)] = m.Role
	}
	for _, s := range n.rep.Servers() {
		want, member := role[s.ID]
		switch {
		case !member:
			err = n.change(ctx, n.rep.Raft.RemoveServer(s.ID, 0, replica.EnqueueTimeout))
		case want == watchlist.NodeVoter && s.Suffrage != raft.Voter && n.nearlyCurrent(ctx, watchlist.NodeID(s.ID)):
			err = n.change(ctx, n.rep.Raft.AddVoter(s.ID, s.Address, 0, replica.EnqueueTimeout))
		}
		if err != nil {
			return fmt.Errorf("changing the part of node %s in raft: %w", s.ID, err)
		}
	}
	return nil
}

// unseat takes a node out of raft before its record is dropped. All members refuse it from
// then on: if it still had a vote, and the leader were lost, too few might be left to elect
// another one, for ever. A node that was taken out and keeps its record announces itself, and
// comes back.
func (n *Node) unseat(ctx context.Context, id watchlist.NodeID) error {
	if !slices.ContainsFunc(n.rep.Servers(), func(s raft.Server) bool { return s.ID == raft.ServerID(id) }) {
		return nil
	}
	if id == n.id.Node { // leadership came back to it meanwhile
		if err := n.handOver(ctx, "", nil); err != nil {
			return err
		}
		return watchlist.ErrNoLeader // the next one does it
	}
	if err := n.change(ctx, n.rep.Raft.RemoveServer(raft.ServerID(id), 0, replica.EnqueueTimeout)); err != nil {
		return fmt.Errorf("taking node %s out of raft: %w", id, err)
	}
	return nil
}

// change waits for a configuration change.
func (n *Node) change(ctx context.Context, f raft.IndexFuture) error {
	if err := n.rep.Await(ctx, f); err != nil {
		return replica.ClassifyError(err)
	}
	return nil
}

// nearlyCurrent asks a member whether it holds nearly all of the log.
func (n *Node) nearlyCurrent(ctx context.Context, id watchlist.NodeID) bool {
	p, err := n.askProgress(ctx, id)
	return err == nil && p.Received+promoteLag >= n.rep.Raft.CommitIndex()
}

// Remove takes a node out of the cluster: its record is dropped, so every member
// refuses it from then on, and raft forgets it. The removed node keeps its disk:
// rotate the cluster key if that was lost to others. A node that leads hands
// over first. The error wraps watchlist.ErrNotFound for an unknown node, and
// watchlist.ErrMemberAway when fewer than a majority of the remaining voters answer: without
// this one the cluster would have no leader.
func (n *Node) Remove(ctx context.Context, id watchlist.NodeID) error {
	// This node's view of the members may be old.
	if err := n.Linearizable(ctx); err != nil {
		return fmt.Errorf("removing a node: %w", err)
	}
	if _, err := n.rep.Registry.Member(id); err != nil {
		return fmt.Errorf("removing a node: %w", err)
	}
	if err := n.quorumWithout(ctx, id); err != nil {
		return err
	}
	if n.leader() == id {
		if err := n.TransferLeadership(ctx, ""); err != nil {
			return fmt.Errorf("removing the leader: %w", err)
		}
	}
	res, err := n.Propose(ctx, command.New(actorNode, command.MemberDrop{ID: id}))
	if err != nil {
		return fmt.Errorf("removing a node: %w", err)
	}
	if res.Code != command.OK && res.Code != command.NotFound {
		return fmt.Errorf("removing a node: %s", res.Code)
	}
	if id == n.id.Node {
		return nil // it won't hear of the rest
	}
	return rpc.Poll(ctx, n.stopping, func() bool {
		return !slices.ContainsFunc(n.rep.Servers(), func(s raft.Server) bool { return s.ID == raft.ServerID(id) })
	})
}

// quorumWithout checks that enough voters answer to go on without one.
func (n *Node) quorumWithout(ctx context.Context, id watchlist.NodeID) error {
	voters, alive := 0, 0
	for _, voter := range withoutNode(n.rep.Voters(), id) {
		voters++
		if voter == n.id.Node {
			alive++
		} else if _, err := n.askProgress(ctx, voter); err == nil {
			alive++
		}
	}
	if voters == 0 {
		return errors.New("the last voter can't be removed")
	}
	if alive <= voters/2 {
		return fmt.Errorf("only %d of the %d remaining voters answer; removing one now would stop the cluster: %w", alive, voters, watchlist.ErrMemberAway)
	}
	return nil
}

// heirAsked names who is to lead next; "" leaves the choice to the leader.
type heirAsked struct {
	To watchlist.NodeID `cbor:"1,keyasint,omitempty"`
}

// TransferLeadership makes another voter the leader, wherever it is called, and
// returns once this node knows of the new one: the voter to, or the one that is
// furthest for "". When that one does not take over in time, or another one is elected, as
// may happen on a busy machine, it tries again while ctx lasts. It fails with
// watchlist.ErrNotFound when to is no voter, and does nothing when it leads already.
func (n *Node) TransferLeadership(ctx context.Context, to watchlist.NodeID) error {
	first := n.leader()
	switch {
	case first == "":
		return watchlist.ErrNoLeader
	case first == to:
		return nil
	case to != "" && !slices.Contains(n.rep.Voters(), to):
		return fmt.Errorf("transferring leadership: a voter of that id: %w", watchlist.ErrNotFound)
	}
	for old := first; ; {
		before := n.rep.Raft.CurrentTerm()
		var err error
		if n.leads() {
			err = n.handOver(ctx, to, nil)
		} else {
			err = rpc.ClassifyLeaderError(n.post(ctx, old, pathTransfer, heirAsked{to}, nil))
		}
		again := errors.Is(err, rpc.ErrNotTaken) && rpc.Pause(ctx, n.timing.election)
		// A node that does not lead any more has what was asked of it.
		if err != nil && !again && !errors.Is(err, rpc.ErrNotLeader) {
			return fmt.Errorf("transferring leadership: %w", err)
		}
		var now watchlist.NodeID
		err = rpc.Poll(ctx, n.stopping, func() bool {
			// The term first: raft forgets the leader before it raises the term.
			later := n.rep.Raft.CurrentTerm() > before
			now = n.leader()
			return now != "" && (now != old || later || again)
		})
		if err != nil || now == to || to == "" && now != first {
			return err
		}
		old = now
	}
}

// loadRoster reads the member list that a peer sent in an earlier run, or at
// Join, and keeps later ones in the same file.
func (n *Node) loadRoster() error {
	path := n.dir.IdentityFile(datadir.RosterFile)
	b, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return fmt.Errorf("reading the saved member list: %w", err)
	default:
		r, err := decodeRoster(b)
		if err != nil {
			return err
		}
		n.book.adopt(r)
	}
	n.book.onSave = func(r roster) {
		b, err := command.Marshal(r)
		if err == nil {
			err = durable.WriteFile(path, b, 0o600)
		}
		if err != nil {
			n.log.Warn("the member list could not be saved", "error", err)
		}
	}
	return nil
}

// withoutNode returns a copy of ids that lacks one node.
func withoutNode(ids []watchlist.NodeID, node watchlist.NodeID) []watchlist.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(id watchlist.NodeID) bool { return id == node })
}
