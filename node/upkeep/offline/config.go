package offline

import (
	"log/slog"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
)

// Config holds what the tools need of cluster.Config, with the defaults filled in. Only Moved and Dial may be nil. Init and Restore
// take the folder, the key files, the logger and the clock from here: package cluster has copied them from the InitConfig.
type Config struct {
	clock.Machine
	DataDir, NodeKeyFile, ClusterKeyFile string
	Logger                               *slog.Logger
	// Moved, Dial and raft's Heartbeat are for asking the other members before a recovery.
	Moved     map[string]string
	Dial      transport.DialFunc
	Heartbeat time.Duration
	// ConfigureReplica returns the configuration of a replica that runs alone.
	ConfigureReplica func(datadir.Layout, *datadir.Identity, *slog.Logger) replica.Config
}
