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

// Paths names the parts of a data folder.
type Paths struct {
	Root, Identity, Keys, Raft, Registry, Blobs, Audit, AuditBefore, Provisional, Referrals, Transfer, Damaged, Lock string
}

// PathsOf names the parts of the data folder dir.
func PathsOf(dir string) Paths {
	l := datadir.Layout(dir)
	return Paths{
		Root: dir, Identity: l.Identity(), Keys: l.Keys(), Raft: l.Raft(), Registry: l.Registry(), Blobs: l.Blobs(), Audit: l.Audit(),
		AuditBefore: l.AuditBefore(), Provisional: l.Provisional(), Transfer: l.Transfer(), Damaged: l.Damaged(), Lock: l.LockFile(),
		Referrals: l.Referrals(),
	}
}

// KeyFiles gives the two key files of a data folder: the ones given, or where they
// lie by default.
func (p Paths) KeyFiles(nodeKeyFile, clusterKeyFile string) (node, cluster string) {
	nodeKeyFile = cmp.Or(nodeKeyFile, filepath.Join(p.Keys, "node.key"))
	clusterKeyFile = cmp.Or(clusterKeyFile, filepath.Join(p.Keys, "cluster.key"))
	return nodeKeyFile, clusterKeyFile
}

// HoldStopped keeps a node from starting on a data folder until release is called,
// without writing to it. The error wraps ErrInUse when a node runs. A folder
// without a lock file is a copy, which nobody can run on without making one: it
// can't be held, and release does nothing.
func HoldStopped(dir string) (release func() error, err error) {
	return datadir.Hold(datadir.Layout(dir))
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
