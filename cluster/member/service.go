package member

import (
	"context"
	"log/slog"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/cluster/seam"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// The routes of this package. PathJoin and PathCode are on the join plane.
const (
	pathAnnounce = "/v1/announce"
	pathMembers  = "/v1/members"
	pathTransfer = "/v1/transfer"
	pathAdmit    = "/v1/admit"
	PathJoin     = "/v1/join"
	PathCode     = "/v1/code"
)

// Progress is what a member says of itself.
type Progress struct {
	// Received is the last index in the member's log, and ClusterAddr the address that the member advertises.
	Received    uint64
	ClusterAddr string
}

// Service announces this node and changes the cluster's members. Set every exported field and call Register first; it is then safe for
// concurrent use. Only Register and Guard may be called before raft runs.
type Service struct {
	Log       *slog.Logger
	ID        *datadir.Identity
	Replica   *replica.Replica
	Directory *Directory
	Net       seam.Callers
	// ClusterAddr and APIAddr are the addresses that this node advertises.
	ClusterAddr, APIAddr string
	// Profile is the link profile that new nodes inherit.
	Profile string
	// Heartbeat and Election are raft's timeouts. ElectionWait bounds the wait for a leader, and AskTimeout a short question to a member.
	Heartbeat, Election, ElectionWait, AskTimeout time.Duration
	// Now is the trusted time, and LatestTime the time that a certificate must outlast.
	Now, LatestTime func() time.Time
	// Propose and Linearizable are those of cluster.Node. ApplyAsLeader is a Propose that never forwards.
	Propose, ApplyAsLeader func(context.Context, command.Envelope) (command.Result, error)
	Linearizable           func(context.Context) error
	// SettleTerm returns once this leader has committed an entry of the term.
	SettleTerm func(ctx context.Context, term uint64) error
	// HandOver gives this node's leadership to a voter, or to any voter for "".
	HandOver func(ctx context.Context, to watchlist.NodeID) error
	// Connected reports whether this node leads or hears a leader.
	Connected   func() bool
	AskProgress func(context.Context, watchlist.NodeID) (Progress, error)
	// FindAuthority asks the members for a certificate authority that this node has missed. It is nil in a simulation.
	FindAuthority func(context.Context) error
	// Stopping is closed when the node stops.
	Stopping <-chan struct{}

	copies  DoubleWatch
	refused atomic.Bool // see IsRefused
	shutOut atomic.Bool // see IsShutOut
}

// Register adds the routes of members to control, and the route of new nodes to join.
func (s *Service) Register(control, join *http.ServeMux) {
	s.copies = DoubleWatch{AskAddress: s.askAddress, Memory: 100 * s.Heartbeat, Log: s.Log}
	transport.Handle(control, pathAnnounce, s.serveAnnounce)
	control.HandleFunc("POST "+pathMembers, s.serveMembers)
	control.HandleFunc("POST "+pathTransfer, s.serveTransfer)
	transport.Handle(control, pathAdmit, s.serveAdmit)
	join.HandleFunc("POST "+PathJoin, s.serveJoin)
	transport.Handle(join, PathCode, s.serveCode)
}

// Guard keeps this node from opening raft connections while it is a copy of a running member.
func (s *Service) Guard(stream raft.StreamLayer) raft.StreamLayer { return s.copies.Guard(stream) }

// AdviseOnCopies says what an operator must do about a copy of a member, or "".
func (s *Service) AdviseOnCopies() string { return s.copies.Advise() }

// IsRefused reports whether the members refused this node's last announcement.
func (s *Service) IsRefused() bool { return s.refused.Load() }

// IsShutOut reports whether the members have refused this node for more than ten heartbeats.
func (s *Service) IsShutOut() bool { return s.shutOut.Load() }
