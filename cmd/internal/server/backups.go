package server

import (
	"context"
	"math"

	"vigie/node/upkeep/backup"
)

// openBackups lets 'vigie backup' on this machine back the node up while it runs.
func (s *server) openBackups(ctx context.Context) error {
	s.backups = backup.StartServer(ctx, backup.ServerConfig{
		Node: s.node.Cluster, Audit: s.node.Audit, Trails: s.node.Trails, Travellers: s.node.Referrals.Export,
		NodeKey: s.key, Dir: s.conf.Node.DataDir, NodeKeyFile: s.conf.Node.NodeKeyFile, Version: s.version, Logger: s.log,
	})
	s.onStop(s.backups.Close)
	s.metrics.MustRegister(collector(func(m sampler) {
		age := math.Inf(1)
		if last := s.backups.Last(); !last.Taken.IsZero() {
			age = s.node.Cluster.Now().Sub(last.Taken).Abs().Seconds()
		}
		m.gauge("vigie_backup_age_seconds", "The age of this node's last verified backup, +Inf without one.", age)
	}))
	return nil
}
