package node

import (
	"context"
	"math"

	"vigie/internal/metrics"
	"vigie/node/upkeep/backup"
)

// openBackups lets 'vigie backup' on this machine back the node up while it runs.
func (n *Node) openBackups(ctx context.Context) error {
	n.Backups = backup.StartServer(ctx, backup.ServerConfig{
		Node: n.Cluster, Audit: n.Audit, Trails: n.Trails, Travellers: n.Referrals.Export,
		NodeKey: n.key, Dir: n.Config.Node.DataDir, NodeKeyFile: n.Config.Node.NodeKeyFile, Version: n.Version, Logger: n.Log,
	})
	n.onStop(n.Backups.Close)
	n.Metrics.MustRegister(metrics.Collector(func(m metrics.Sampler) {
		age := math.Inf(1)
		if last := n.Backups.Last(); !last.Taken.IsZero() {
			age = n.Cluster.Now().Sub(last.Taken).Abs().Seconds()
		}
		m.Gauge("vigie_backup_age_seconds", "The age of this node's last verified backup, +Inf without one.", age)
	}))
	return nil
}
