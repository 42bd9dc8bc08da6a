package member

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// announcement tells the leader that a member is up, and where. Any member may
// pass on another's.
type announcement struct {
	Node        watchlist.NodeID `cbor:"1,keyasint"`
	Name        string           `cbor:"2,keyasint"`
	ClusterAddr string           `cbor:"3,keyasint"`
	APIAddr     string           `cbor:"4,keyasint"`
	// Forwarded stops it from being passed on twice.
	Forwarded bool `cbor:"5,keyasint,omitempty"`
}

func (s *Service) ownAnnouncement() announcement {
	return announcement{Node: s.ID.Node, Name: s.ID.Name, ClusterAddr: s.ClusterAddr, APIAddr: s.APIAddr}
}

// Run announces this node at start, until the leader has taken it, and
// again when there is a reason to. It begins once hasState is closed: a node without any state fetches that first.
func (s *Service) Run(ctx context.Context, hasState <-chan struct{}) {
	if !wait.Until(ctx, hasState) {
		return
	}
	pause := s.Heartbeat / 8
	var shut time.Time // since when nobody lets this node in; zero if somebody does
	for {
		err := s.announceOnce(ctx)
		s.copies.NoteAnswer(err)
		isRefused := errors.Is(err, errShutOut)
		unknown := errors.As(err, &x509.UnknownAuthorityError{})
		// A node that went away halfway through a replacement knows both authorities, and is
		// refused for its certificate once the others have ended it.
		halfway := err != nil && s.ID.Authorities().Next != nil
		if s.FindAuthority != nil && (unknown || halfway) {
			if err := s.FindAuthority(ctx); err == nil {
				pause, isRefused = s.Heartbeat/8, false
			} else if errors.Is(err, transport.ErrRefused) { // A member has answered, and knows no node with this key.
				isRefused = true
			} else if unknown && ctx.Err() == nil {
				pause = 10 * s.Heartbeat
				s.Log.Error("the members have another authority than this node knows, and none of them tells it: "+
					"if that goes on, have this node join anew", "event", "authority_unknown", "error", err)
			}
		}
		if !isRefused {
			shut = time.Time{}
		} else if shut.IsZero() {
			shut = time.Now()
		}
		s.refused.Store(isRefused)
		s.tellShutOut(!shut.IsZero() && time.Since(shut) > 10*s.Heartbeat)
		if err != nil {
			s.Log.Debug("announcement not taken yet", "error", err)
			pause = min(2*pause, 10*s.Heartbeat)
		} else {
			pause = s.Heartbeat
			if !s.reasonToAnnounce(ctx) {
				return
			}
		}
		if !transport.Pause(ctx, pause) { // not faster than one per heartbeat
			return
		}
	}
}

// errShutOut: the members that answered do not count this node among them.
var errShutOut = errors.New("no member that answers counts this node among them")

// ShutOutAdvice is for the operator of a node that was removed, perhaps while it was off.
const ShutOutAdvice = "the other nodes refuse this one, whose list only gets older. " +
	"If 'vigie cluster members' on another one does not show it, it was taken out: " +
	"stop it, move what its data folder holds elsewhere, since its last audit events may be only there, and join it again. " +
	"If it does, look at this machine's clock"

// tellShutOut notes whether this node is a member no more, and tells the log of a change.
func (s *Service) tellShutOut(is bool) {
	switch was := s.shutOut.Swap(is); {
	case is && !was:
		s.Log.Error(ShutOutAdvice, "event", "shut_out")
	case was && !is:
		s.Log.Info("the other nodes count this one among them again", "event", "let_in")
	}
}

// IsRefusal reports whether an error of a call is that the peer does not count this node among the
// members.
func IsRefusal(err error) bool {
	if _, ok := errors.AsType[*transport.CallError](err); !ok {
		return errors.Is(err, transport.ErrNotMember)
	}
	op, ok := errors.AsType[*net.OpError](err)
	return ok && op.Op == "remote error" // it broke the handshake off
}

// ended reports whether an error of a call is that the peer's certificate has ended by this node's
// clock. Members renew theirs: as a rule it is the clock that is wrong.
func ended(err error) bool {
	var invalid x509.CertificateInvalidError
	return errors.As(err, &invalid) && invalid.Reason == x509.Expired
}

// reasonToAnnounce waits until a stranger shows that the member list may be old,
// or no leader is heard of. It reports false at the end of ctx.
func (s *Service) reasonToAnnounce(ctx context.Context) bool {
	for {
		select {
		case <-s.Directory.unknown:
			return true
		case <-wait.NextBeat(10 * s.Heartbeat):
			if !s.Connected() {
				return true
			}
		case <-ctx.Done():
			return false
		}
	}
}

// announceOnce tells the leader, or any member that passes it on.
func (s *Service) announceOnce(ctx context.Context) error {
	a := s.ownAnnouncement()
	if s.Replica.Leads() {
		_, err := s.admitAnnounced(ctx, a)
		return err
	}
	targets := s.announceTargets()
	errs := []error{watchlist.ErrNoLeader}
	refused, heard := 0, 0
	for _, id := range targets {
		short, cancel := context.WithTimeout(ctx, s.ElectionWait)
		var got datadir.Roster
		err := transport.Post(short, s.Net.Client(), id, pathAnnounce, a, &got)
		cancel()
		if err == nil {
			s.Directory.Adopt(got)
			return nil
		}
		errs = append(errs, err)
		var unheard *transport.CallError
		if IsRefusal(err) || ended(err) {
			refused++
		} else if !errors.As(err, &unheard) {
			heard++
			s.learnMembers(ctx, id)
		}
	}
	if refused > 0 && heard == 0 {
		errs = append(errs, errShutOut)
	}
	return errors.Join(errs...)
}

// announceTargets are the leader, if known, and the other members.
func (s *Service) announceTargets() []watchlist.NodeID {
	var out []watchlist.NodeID
	leader := s.Replica.Leader()
	if leader != "" && leader != s.ID.Node {
		out = append(out, leader)
	}
	for _, m := range s.Directory.Others() {
		if m.ID != leader {
			out = append(out, m.ID)
		}
	}
	return out
}

// serveAnnounce takes an announcement as the leader, or passes it on.
func (s *Service) serveAnnounce(ctx context.Context, a announcement) (got datadir.Roster, err error) {
	if peer, ok := transport.Peer(ctx); ok && peer.Node == a.Node {
		if m, err := s.Directory.member(a.Node); err == nil {
			if err := s.copies.CheckMove(ctx, m, a.ClusterAddr); err != nil {
				return got, err
			}
		}
		// A member without a leader repeats its announcement well within this time.
		s.Directory.hearAddress(a.Node, a.ClusterAddr, 100*s.Heartbeat)
	}
	if s.Replica.Leads() {
		return s.admitAnnounced(ctx, a)
	}
	leader := s.Replica.Leader()
	if a.Forwarded || leader == "" || leader == s.ID.Node {
		return got, watchlist.ErrNoLeader
	}
	a.Forwarded = true
	err = transport.Post(ctx, s.Net.Client(), leader, pathAnnounce, a, &got)
	return got, err
}

// askAddress implements member.DoubleWatch.AskAddress.
func (s *Service) askAddress(ctx context.Context, id watchlist.NodeID) string {
	// The announcer waits only so long, and a member that has moved must not lose its turn to its old address.
	ctx, cancel := context.WithTimeout(ctx, s.ElectionWait/2)
	defer cancel()
	p, _ := s.AskProgress(ctx, id)
	return p.ClusterAddr
}

// admitAnnounced is the leader's part: it brings the member's record up to date,
// lets raft replicate to it, and returns the member list. It is idempotent.
func (s *Service) admitAnnounced(ctx context.Context, a announcement) (datadir.Roster, error) {
	m, err := s.Replica.Registry.Member(a.Node)
	if errors.Is(err, watchlist.ErrNotFound) {
		return datadir.Roster{}, fmt.Errorf("node %s: %w", a.Node, transport.ErrNotMember)
	}
	if err != nil {
		return datadir.Roster{}, fmt.Errorf("reading a member: %w", err)
	}
	want := m
	want.Name, want.ClusterAddr, want.APIAddr = a.Name, a.ClusterAddr, a.APIAddr
	if want != m {
		res, err := s.ApplyAsLeader(ctx, command.New(replica.NodeActor, command.MemberPut{Member: want}))
		if err != nil {
			return datadir.Roster{}, err
		}
		if res.Code != command.OK {
			return datadir.Roster{}, fmt.Errorf("recording a member: %s", res.Code)
		}
	}
	servers := s.Replica.Servers()
	present := slices.ContainsFunc(servers, func(server raft.Server) bool { return server.ID == raft.ServerID(a.Node) })
	if len(servers) > 0 && !present {
		f := s.Replica.Raft.AddNonvoter(raft.ServerID(a.Node), transport.RaftAddress(a.Node), 0, replica.EnqueueTimeout)
		if err := s.change(ctx, f); err != nil {
			return datadir.Roster{}, fmt.Errorf("adding node %s: %w", a.Node, err)
		}
	}
	return s.Directory.Members()
}
