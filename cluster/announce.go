package cluster

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/internal/replica"
	"vigie/cluster/internal/rpc"
	"vigie/cluster/internal/wait"
	"vigie/cluster/transport"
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

func (n *Node) ownAnnouncement() announcement {
	return announcement{Node: n.id.Node, Name: n.id.Name, ClusterAddr: n.cfg.ClusterAdvertise, APIAddr: n.cfg.APIAdvertise}
}

// askAnnounce asks for an announcement soon; it never blocks.
func (n *Node) askAnnounce() {
	wait.Wake(n.announce)
}

// announceLoop announces this node at start, until the leader has taken it, and
// again when there is a reason to. A node without any state fetches that first.
func (n *Node) announceLoop(ctx context.Context) {
	select {
	case <-n.hasState:
	case <-ctx.Done():
		return
	}
	pause := n.timing.heartbeat / 8
	var shut time.Time // since when nobody lets this node in; zero if somebody does
	for {
		err := n.announceOnce(ctx)
		n.copies.NoteAnswer(err)
		isRefused := errors.Is(err, errShutOut)
		unknown := errors.As(err, &x509.UnknownAuthorityError{})
		// A node that went away halfway through a replacement knows both authorities, and is
		// refused for its certificate once the others have ended it.
		halfway := err != nil && n.id.Authorities().Next != nil
		if n.tls != nil && (unknown || halfway) {
			if err := n.rotation.FindAuthority(ctx); err == nil {
				pause, isRefused = n.timing.heartbeat/8, false
			} else if errors.Is(err, rpc.ErrRefused) { // A member has answered, and knows no node with this key.
				isRefused = true
			} else if unknown && ctx.Err() == nil {
				pause = 10 * n.timing.heartbeat
				n.log.Error("the members have another authority than this node knows, and none of them tells it: if that goes on, have this node join anew", "event", "authority_unknown", "error", err)
			}
		}
		if !isRefused {
			shut = time.Time{}
		} else if shut.IsZero() {
			shut = time.Now()
		}
		n.refused.Store(isRefused)
		n.tellShutOut(!shut.IsZero() && time.Since(shut) > 10*n.timing.heartbeat)
		if err != nil {
			n.log.Debug("announcement not taken yet", "error", err)
			pause = min(2*pause, 10*n.timing.heartbeat)
		} else {
			pause = n.timing.heartbeat
			if !n.reasonToAnnounce(ctx) {
				return
			}
		}
		if !rpc.Pause(ctx, pause) { // not faster than one per heartbeat
			return
		}
	}
}

// errShutOut: the members that answered do not count this node among them.
var errShutOut = errors.New("no member that answers counts this node among them")

// shutOutAdvice is for the operator of a node that was removed, perhaps while it was off.
const shutOutAdvice = "the other nodes refuse this one, whose list only gets older. If 'vigie cluster members' on another one does not show it, it was taken out: stop it, move what its data folder holds elsewhere, since its audit log is there alone, and join it again. If it does, look at this machine's clock"

// IsExpelled reports whether the members refuse this node, or its home has reported this post as stolen.
func (n *Node) IsExpelled() bool {
	home := n.Home()
	return n.refused.Load() && !n.connected() || home != nil && home.Stolen
}

// tellShutOut notes whether this node is a member no more, and tells the log of a change.
func (n *Node) tellShutOut(is bool) {
	switch was := n.shutOut.Swap(is); {
	case is && !was:
		n.log.Error(shutOutAdvice, "event", "shut_out")
	case was && !is:
		n.log.Info("the other nodes count this one among them again", "event", "let_in")
	}
}

// shutsOut reports whether an error of a call is that the peer does not count this node among the
// members.
func shutsOut(err error) bool {
	if _, ok := errors.AsType[*rpc.CallError](err); !ok {
		return errors.Is(err, transport.ErrNotMember)
	}
	var op *net.OpError
	return errors.As(err, &op) && op.Op == "remote error" // it broke the handshake off
}

// ended reports whether an error of a call is that the peer's certificate has ended by this node's
// clock. Members renew theirs: as a rule it is the clock that is wrong.
func ended(err error) bool {
	var invalid x509.CertificateInvalidError
	return errors.As(err, &invalid) && invalid.Reason == x509.Expired
}

// reasonToAnnounce waits until a stranger shows that the member list may be old,
// or no leader is heard of. It reports false at the end of ctx.
func (n *Node) reasonToAnnounce(ctx context.Context) bool {
	for {
		select {
		case <-n.announce:
			return true
		case <-time.After(10 * n.timing.heartbeat):
			if !n.connected() {
				return true
			}
		case <-ctx.Done():
			return false
		}
	}
}

// announceOnce tells the leader, or any member that passes it on.
func (n *Node) announceOnce(ctx context.Context) error {
	a := n.ownAnnouncement()
	if n.leads() {
		_, err := n.admitAnnounced(ctx, a)
		return err
	}
	targets := n.announceTargets()
	errs := []error{watchlist.ErrNoLeader}
	refused, heard := 0, 0
	for _, id := range targets {
		short, cancel := context.WithTimeout(ctx, n.electionWait())
		var got roster
		err := n.post(short, id, pathAnnounce, a, &got)
		cancel()
		if err == nil {
			n.book.adopt(got)
			return nil
		}
		errs = append(errs, err)
		var unheard *rpc.CallError
		if shutsOut(err) || ended(err) {
			refused++
		} else if !errors.As(err, &unheard) {
			heard++
			n.learnMembers(ctx, id)
		}
	}
	if refused > 0 && heard == 0 {
		errs = append(errs, errShutOut)
	}
	return errors.Join(errs...)
}

// announceTargets are the leader, if known, and the other members.
func (n *Node) announceTargets() []watchlist.NodeID {
	var out []watchlist.NodeID
	leader := n.leader()
	if leader != "" && leader != n.id.Node {
		out = append(out, leader)
	}
	for _, m := range n.book.others() {
		if m.ID != leader {
			out = append(out, m.ID)
		}
	}
	return out
}

// serveAnnounce takes an announcement as the leader, or passes it on.
func (n *Node) serveAnnounce(ctx context.Context, a announcement) (got roster, err error) {
	if peer, ok := transport.Peer(ctx); ok && peer.Node == a.Node {
		if m, err := n.book.member(a.Node); err == nil {
			if err := n.copies.CheckMove(ctx, m, a.ClusterAddr); err != nil {
				return got, err
			}
		}
		// A member without a leader repeats its announcement well within this time.
		n.book.hearAddress(a.Node, a.ClusterAddr, 100*n.timing.heartbeat)
	}
	if n.leads() {
		return n.admitAnnounced(ctx, a)
	}
	leader := n.leader()
	if a.Forwarded || leader == "" || leader == n.id.Node {
		return got, watchlist.ErrNoLeader
	}
	a.Forwarded = true
	err = n.post(ctx, leader, pathAnnounce, a, &got)
	return got, err
}

// askAddress implements doubles.Watch.AskAddress. A member of an earlier release states no address.
func (n *Node) askAddress(ctx context.Context, id watchlist.NodeID) string {
	// The announcer waits only so long, and a member that has moved must not lose its turn to its old address.
	ctx, cancel := context.WithTimeout(ctx, n.electionWait()/2)
	defer cancel()
	p, _ := n.askProgress(ctx, id)
	return p.ClusterAddr
}

// admitAnnounced is the leader's part: it brings the member's record up to date,
// lets raft replicate to it, and returns the member list. It is idempotent.
func (n *Node) admitAnnounced(ctx context.Context, a announcement) (roster, error) {
	m, err := n.rep.Registry.Member(a.Node)
	if errors.Is(err, watchlist.ErrNotFound) {
		return roster{}, fmt.Errorf("node %s: %w", a.Node, transport.ErrNotMember)
	}
	if err != nil {
		return roster{}, fmt.Errorf("reading a member: %w", err)
	}
	want := m
	want.Name, want.ClusterAddr, want.APIAddr = a.Name, a.ClusterAddr, a.APIAddr
	if want != m {
		res, err := n.proposals.Apply(ctx, command.New(actorNode, command.MemberPut{Member: want}), nil)
		if err != nil {
			return roster{}, err
		}
		if res.Code != command.OK {
			return roster{}, fmt.Errorf("recording a member: %s", res.Code)
		}
	}
	servers := n.rep.Servers()
	present := slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == raft.ServerID(a.Node) })
	if len(servers) > 0 && !present {
		f := n.rep.Raft.AddNonvoter(raft.ServerID(a.Node), transport.RaftAddress(a.Node), 0, replica.EnqueueTimeout)
		if err := n.change(ctx, f); err != nil {
			return roster{}, fmt.Errorf("adding node %s: %w", a.Node, err)
		}
	}
	return n.book.members()
}
