package cluster

import (
	"cmp"
	"os"
	"path/filepath"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
)

// KeyFiles gives the two key files of the data folder dir: the ones given, or where they lie by default.
func KeyFiles(dir, nodeKeyFile, clusterKeyFile string) (node, cluster string) {
	keys := datadir.Layout(dir).Keys()
	return cmp.Or(nodeKeyFile, filepath.Join(keys, "node.key")), cmp.Or(clusterKeyFile, filepath.Join(keys, "cluster.key"))
}

// HasNode reports whether dir holds a node's identity.
func HasNode(dir string) bool {
	_, err := os.Lstat(datadir.Layout(dir).IdentityFile(datadir.NodeFile))
	return err == nil
}

// ReadClockDoubt judges this machine's clock by the trusted time noted in cfg.DataDir, as a node that starts now would. It writes nothing.
func ReadClockDoubt(cfg Config) watchlist.ClockDoubt {
	return clock.ReadDoubt(datadir.Layout(cfg.DataDir), clock.Machine{
		Now: time.Now, Uptime: uptime, Boot: clock.ReadBootID(),
		MaxDowntime: cmp.Or(cfg.MaxDowntime, defaultMaxDowntime), MaxClockJump: cmp.Or(cfg.MaxClockJump, maxIdleTime),
	})
}

// LogSetAside reports whether the node in the data folder dir is without its raft log until it has got the state of the others.
func LogSetAside(dir string) bool { return datadir.Layout(dir).Quarantined(datadir.Layout(dir).Raft()) }
