package node

import (
	"context"
	"errors"
	"strings"

	"vigie/cluster"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// clusterServices implements cluster.Services, whose comments say what each method is for.
type clusterServices struct{ *Node }

func (s clusterServices) Open(c *cluster.Node) error {
	s.Cluster, s.Blobs, s.Registry = c, c.Blobs, c.Registry()
	if s.Consensus == nil {
		s.Consensus = c
	}
	s.wireUpstream()
	if err := s.openLogs(); err != nil {
		return err
	}
	s.wireEvidence()
	s.wireRetention()
	if err := s.wireReferrals(); err != nil {
		return err
	}
	s.wireRemovals()
	s.wireRotation()
	return nil
}

func (s clusterServices) Start(life context.Context) {
	run := s.Cluster.RunInBackground
	run(life, "partners", s.Upstream.Run)
	run(life, "erasing", s.Retention.Run)
	run(life, "attachments", s.Referrals.Run)
	run(life, "removal", s.Removals.Run)
	run(life, "record copies", s.Records.Follower.Run)
	run(life, "ended entries", s.newRecordWatcher().Run)
	run(life, "audit copies", s.Trails.Run)
	run(life, "checkpoints", s.Evidence.Run)
	run(life, "node key", s.Rotation.RunNodeKey)
	run(life, "cluster key", s.Rotation.RunClusterKey)
	run(life, "certificate", s.Rotation.RunCertificate)
}

func (s clusterServices) Close() (err error) {
	if s.Trails != nil {
		err = s.Trails.Close()
	}
	if s.Audit != nil {
		err = errors.Join(err, s.Audit.Close())
	}
	return err
}

func (s clusterServices) LastStamp() (int64, error) { return s.Upstream.LastStamp() }

func (s clusterServices) CommandTime(wall int64) int64 { return s.Upstream.CommandTime(wall) }

// Tick reads the ages of the partners' lists, because under a wrong clock they count on from the last reading.
func (s clusterServices) Tick() { s.Upstream.PartnerAges() }

func (s clusterServices) CompleteStamp(stamp *watchlist.ListStamp) {
	stamp.Partners = s.Upstream.PartnerAges()
	stamp.Provisional = len(s.Provisional.Matchable(s.Cluster.Now().UnixMilli()))
	s.Upstream.AdjustStamp(stamp)
}

func (s clusterServices) ReportProgress() cluster.ServiceProgress {
	count, head := s.Audit.Head()
	return cluster.ServiceProgress{
		AuditCount: count, AuditHead: head, Provisional: len(s.Provisional.All()),
		PurgeWatermark: s.Retention.Watermark(), HoldsOldKey: s.Rotation.HoldsOldKey(),
	}
}

func (s clusterServices) CompleteStatus(status *cluster.Status) {
	status.AuditEvents, status.Partners = s.Audit.Count(), s.Upstream.PartnerLists()
	status.FeedRefusals, status.FeedFailures = s.Upstream.Puller().Counts()
	if advice := s.Removals.Advise(); advice != "" {
		status.Quorum.Advice = strings.TrimSuffix(advice+"; "+status.Quorum.Advice, "; ")
	}
}

func (s clusterServices) ClearAtHome(ctx context.Context, env *command.Envelope, c command.Clear) (command.Result, error) {
	return s.Upstream.ClearAtHome(ctx, env, c.Clearance)
}

func (s clusterServices) PushBlob(ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, plain []byte) error {
	return s.Upstream.Push(ctx, peer, id, plain)
}

func (s clusterServices) FetchPiece(ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, offset int) ([]byte, int, error) {
	return s.Upstream.Piece(ctx, peer, id, offset)
}

func (s clusterServices) FindAuthority(ctx context.Context) error {
	return s.Rotation.FindAuthority(ctx)
}

func (s clusterServices) CompactLog(ctx context.Context, index uint64) error {
	return s.Retention.CompactLog(ctx, index)
}
