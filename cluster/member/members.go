package member

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/hashicorp/raft"

	"vigie/cluster/fsm"
	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// promoteLag is how many entries a new voter may still lack when it begins to
// count for the quorum.
const promoteLag = 256

// Reconcile makes the raft configuration agree with the member records. Only
// the leader calls it, often. A new voter first receives as a nonvoter, so that
// the cluster does not wait for a node that holds nothing yet, and becomes a
// voter here; a node without a record is removed.
func (s *Service) Reconcile(ctx context.Context) error {
	// Raft uses a configuration as soon as it is in the log, the records that it
	// rests on are there once they are applied: all that came before this term is
	// after a barrier, and this leader adds only nodes whose record it has.
	if err := s.SettleTerm(ctx, s.Replica.Raft.CurrentTerm()); err != nil {
		return err
	}
	members, err := s.Replica.Registry.Members()
	if err != nil {
		return fmt.Errorf("reading the member list: %w", err)
	}
	role := make(map[raft.ServerID]watchlist.NodeRole, len(members))
	for _, m := range members {
		role[raft.ServerID(m.ID)] = m.Role
	}
	for _, server := range s.Replica.Servers() {
		want, member := role[server.ID]
		switch {
		case !member:
			err = s.change(ctx, s.Replica.Raft.RemoveServer(server.ID, 0, replica.EnqueueTimeout))
		case want == watchlist.NodeVoter && server.Suffrage != raft.Voter && s.nearlyCurrent(ctx, watchlist.NodeID(server.ID)):
			err = s.change(ctx, s.Replica.Raft.AddVoter(server.ID, server.Address, 0, replica.EnqueueTimeout))
		}
		if err != nil {
			return fmt.Errorf("changing the part of node %s in raft: %w", server.ID, err)
		}
	}
	return nil
}

// RemoveFromRaft takes a node out of raft before its record is dropped. All members refuse it from
// then on: if it still had a vote, and the leader were lost, too few might be left to elect
// another one, for ever. A node that was taken out and keeps its record announces itself, and
// comes back.
func (s *Service) RemoveFromRaft(ctx context.Context, id watchlist.NodeID) error {
	if !slices.ContainsFunc(s.Replica.Servers(), func(server raft.Server) bool { return server.ID == raft.ServerID(id) }) {
		return nil
	}
	if id == s.ID.Node { // leadership came back to it meanwhile
		if err := s.HandOver(ctx, ""); err != nil {
			return err
		}
		return watchlist.ErrNoLeader // the next one does it
	}
	if err := s.change(ctx, s.Replica.Raft.RemoveServer(raft.ServerID(id), 0, replica.EnqueueTimeout)); err != nil {
		return fmt.Errorf("taking node %s out of raft: %w", id, err)
	}
	return nil
}

// change waits for a configuration change.
func (s *Service) change(ctx context.Context, f raft.IndexFuture) error {
	if err := s.Replica.Await(ctx, f); err != nil {
		return replica.ClassifyError(err)
	}
	return nil
}

// nearlyCurrent asks a member whether it holds nearly all of the log.
func (s *Service) nearlyCurrent(ctx context.Context, id watchlist.NodeID) bool {
	p, err := s.AskProgress(ctx, id)
	return err == nil && p.Received+promoteLag >= s.Replica.Raft.CommitIndex()
}

// Remove takes a node out of the cluster: its record is dropped, so every member
// refuses it from then on, and raft forgets it. The removed node keeps its disk:
// rotate the cluster key if that was lost to others. A node that leads hands
// over first. The error wraps watchlist.ErrNotFound for an unknown node, and
// watchlist.ErrMemberAway when fewer than a majority of the remaining voters answer: without
// this one the cluster would have no leader.
func (s *Service) Remove(ctx context.Context, id watchlist.NodeID) error {
	// This node's view of the members may be old.
	if err := s.Linearizable(ctx); err != nil {
		return fmt.Errorf("removing a node: %w", err)
	}
	if _, err := s.Replica.Registry.Member(id); err != nil {
		return fmt.Errorf("removing a node: %w", err)
	}
	if err := s.quorumWithout(ctx, id); err != nil {
		return err
	}
	isDraft := fsm.FindDraftProposer(ctx) != nil
	if s.Replica.Leader() == id && !isDraft {
		if err := s.TransferLeadership(ctx, ""); err != nil {
			return fmt.Errorf("removing the leader: %w", err)
		}
	}
	res, err := s.Propose(ctx, command.New(replica.NodeActor, command.MemberDrop{ID: id}))
	if err != nil {
		return fmt.Errorf("removing a node: %w", err)
	}
	if res.Code != command.OK && res.Code != command.NotFound {
		return fmt.Errorf("removing a node: %s", res.Code)
	}
	if id == s.ID.Node || isDraft {
		return nil // it won't hear of the rest
	}
	return transport.Poll(ctx, s.Stopping, func() bool {
		return !slices.ContainsFunc(s.Replica.Servers(), func(server raft.Server) bool { return server.ID == raft.ServerID(id) })
	})
}

// quorumWithout checks that enough voters answer to go on without one.
func (s *Service) quorumWithout(ctx context.Context, id watchlist.NodeID) error {
	voters, alive := 0, 0
	for _, voter := range s.Replica.Voters() {
		if voter == id {
			continue
		}
		voters++
		if voter == s.ID.Node {
			alive++
		} else if _, err := s.AskProgress(ctx, voter); err == nil {
			alive++
		}
	}
	if voters == 0 {
		return errors.New("the last voter can't be removed")
	}
	if alive <= voters/2 {
		return fmt.Errorf("only %d of the %d remaining voters answer; removing one now would stop the cluster: %w", alive, voters,
			watchlist.ErrMemberAway)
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
func (s *Service) TransferLeadership(ctx context.Context, to watchlist.NodeID) error {
	first := s.Replica.Leader()
	switch {
	case first == "":
		return watchlist.ErrNoLeader
	case first == to:
		return nil
	case to != "" && !slices.Contains(s.Replica.Voters(), to):
		return fmt.Errorf("transferring leadership: a voter of that id: %w", watchlist.ErrNotFound)
	}
	for old := first; ; {
		before := s.Replica.Raft.CurrentTerm()
		var err error
		if s.Replica.Leads() {
			err = s.HandOver(ctx, to)
		} else {
			err = transport.ClassifyLeaderError(transport.Post(ctx, s.Net.Client(), old, pathTransfer, heirAsked{to}, nil))
		}
		again := errors.Is(err, transport.ErrNotTaken) && transport.Pause(ctx, s.Election)
		// A node that does not lead any more has what was asked of it.
		if err != nil && !again && !errors.Is(err, transport.ErrNotLeader) {
			return fmt.Errorf("transferring leadership: %w", err)
		}
		var now watchlist.NodeID
		err = transport.Poll(ctx, s.Stopping, func() bool {
			// The term first: raft forgets the leader before it raises the term.
			later := s.Replica.Raft.CurrentTerm() > before
			now = s.Replica.Leader()
			return now != "" && (now != old || later || again)
		})
		if err != nil || now == to || to == "" && now != first {
			return err
		}
		old = now
	}
}

func (s *Service) serveTransfer(w http.ResponseWriter, r *http.Request) {
	if !s.Replica.Leads() {
		transport.Reply(w, nil, transport.ErrNotLeader)
		return
	}
	var asked heirAsked
	if err := transport.ReadRequest(r, &asked); err != nil {
		transport.Reply(w, nil, err)
		return
	}
	transport.Reply(w, struct{}{}, s.HandOver(r.Context(), asked.To))
}
