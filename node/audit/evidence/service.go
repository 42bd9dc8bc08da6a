package evidence

import (
	"context"
	"log/slog"
	"net/http"
	"sync"

	"vigie/cluster"
	"vigie/cluster/member/transport"
	"vigie/node/audit"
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
	Cluster *cluster.Node
	Log     *slog.Logger
	Audit   *audit.Log
	// Post is the post in the node's configuration, or "".
	Post string
	// Earlier holds the logs that restores have left on this node, the newest first.
	Earlier []audit.Earlier
	// Trails holds the copies of other machines' logs.
	Trails *Trails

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
