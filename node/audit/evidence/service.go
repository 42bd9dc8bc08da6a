package evidence

import (
	"context"
	"crypto/tls"
	"log/slog"
	"net/http"
	"sync"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/cluster/seam"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// The routes of this package on the control plane.
const (
	pathActivity   = "/v1/activity"
	pathCheckpoint = "/v1/checkpoint"
	pathEvidence   = "/v1/evidence"
	pathJournal    = "/v1/journal"
	pathWitness    = "/v1/witness"
)

// Service checkpoints and searches the audit logs. Set every exported field first; it is then safe for concurrent use.
type Service struct {
	Self    watchlist.NodeID
	Log     *slog.Logger
	Replica *replica.Replica
	Audit   *audit.Log
	Net     seam.Callers
	// Post is the post in the node's configuration, or "".
	Post string
	// Earlier holds the logs that restores have left on this node, the newest first.
	Earlier []audit.Earlier
	// Trails holds the copies of other machines' logs.
	Trails *Trails
	// Others lists the members except this node.
	Others func() []watchlist.Member
	// Certificate returns the node's key with a certificate of the authority in force.
	Certificate func() tls.Certificate
	// Propose and Linearizable are those of cluster.Node.
	Propose      func(context.Context, command.Envelope) (command.Result, error)
	Linearizable func(context.Context) error

	states sync.Map // of *logState, by heldLog.id
}

// Register adds the routes on which other members ask about this node's log.
func (s *Service) Register(control *http.ServeMux) {
	transport.Handle(control, pathCheckpoint, func(ctx context.Context, in checkpointRequest) (CheckpointReply, error) {
		return s.Checkpoint(ctx, in.All)
	})
	transport.Handle(control, pathEvidence, s.answerEvidence)
	transport.Handle(control, pathJournal, s.answerJournal)
	transport.Handle(control, pathWitness, s.witness)
	transport.Handle(control, pathActivity, func(ctx context.Context, since int64) (NodeActivity, error) {
		return s.countOwnActivity(ctx, since), nil
	})
}
