package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"time"

	"github.com/hashicorp/raft"
	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster/clock"
	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/cluster/seam"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/cluster/store/seal"
)

// Profile names the timing that suits the links between the nodes.
type Profile string

// The profiles. Lan: round trips of a few ms and 4 Mbit/s. Regional: a VPN with
// round trips up to 100 ms and 500 kbit/s. Satellite: about 600 ms and 64 kbit/s; voters on such links make every
// election slow, a nonvoter is the better choice there.
const (
	ProfileLAN       Profile = "lan"
	ProfileRegional  Profile = "regional"
	ProfileSatellite Profile = "satellite"
)

// timing is what a profile stands for.
type timing struct {
	heartbeat, election, lease, commit time.Duration
	// rpc bounds one raft RPC; a snapshot gets rpc for each 256 KiB.
	rpc time.Duration
	// batch is how many entries of at most 64 KiB one raft RPC carries, and so how
	// many proposals share one write. raft counts entries, never bytes, and sends
	// the same batch again when it was too slow: batch*64 KiB must pass within rpc
	// on the slowest link that the profile is for.
	batch int
	// poll is how often a node asks the others for their progress.
	poll time.Duration
	// confirm is how often a leader proves that it leads, and a follower asks for
	// that: a follower's list age goes up to about twice this.
	confirm time.Duration
}

// askTimeout bounds a short question to another member.
func (t timing) askTimeout() time.Duration { return max(2*t.heartbeat, time.Second) }

// ProfileFor is the quickest profile that suits links with such round trips between the
// voters: a tenth of its election timeout at most (Ongaro, Ousterhout, "In Search of an
// Understandable Consensus Algorithm", 2014, §5.6: an order of magnitude).
func ProfileFor(roundTrip time.Duration) Profile {
	for _, p := range []Profile{ProfileLAN, ProfileRegional} {
		if t, err := p.timing(); err == nil && roundTrip <= t.election/10 {
			return p
		}
	}
	return ProfileSatellite
}

// Quicker reports whether elections are quicker with p than with other.
func (p Profile) Quicker(other Profile) bool {
	a, aerr := p.timing()
	b, berr := other.timing()
	return aerr == nil && berr == nil && a.election < b.election
}

func (p Profile) timing() (timing, error) {
	ms := time.Millisecond
	switch p {
	case ProfileLAN, "":
		return timing{heartbeat: 300 * ms, election: 300 * ms, lease: 300 * ms, commit: 20 * ms, rpc: 10 * time.Second, batch: 64, poll: time.Second, confirm: 250 * ms}, nil
	case ProfileRegional:
		return timing{heartbeat: time.Second, election: time.Second, lease: 500 * ms, commit: 50 * ms, rpc: 20 * time.Second, batch: 16, poll: 5 * time.Second, confirm: 5 * time.Second}, nil
	case ProfileSatellite:
		return timing{heartbeat: 5 * time.Second, election: 5 * time.Second, lease: 2500 * ms, commit: time.Second, rpc: time.Minute, batch: 4, poll: time.Minute, confirm: time.Minute}, nil
	default:
		return timing{}, fmt.Errorf("unknown link profile %q: use lan, regional or satellite", string(p))
	}
}

// Config says how to run a node. DataDir and ClusterListen are required.
type Config struct {
	// DataDir holds everything that the node keeps.
	DataDir string
	// NodeKeyFile and ClusterKeyFile hold the bare keys that everything else is
	// sealed with; "" means keys/node.key and keys/cluster.key in DataDir. Put
	// them on another medium so that a stolen disk yields nothing.
	NodeKeyFile, ClusterKeyFile string
	// NodeKey, when not nil, is what others in the process seal with: it becomes the key in
	// NodeKeyFile, also when that is replaced.
	NodeKey *seal.Key
	// ClusterListen is the host:port to bind for the other nodes, and
	// ClusterAdvertise the host:port as they reach it ("" for the bound address).
	ClusterListen, ClusterAdvertise string
	// APIAdvertise is the host:port of this node's REST API, as shown to others.
	APIAdvertise string
	// Name is shown to people; "" keeps the one given at Init or Join.
	Name    string
	Profile Profile
	Logger  *slog.Logger
	// Registerer takes the node's metrics; nil for none.
	Registerer prometheus.Registerer

	// OnBlobs, when not nil, gets the blob store before the state is loaded. Local
	// and Accept work at once, all else when Open has returned.
	OnBlobs func(*blob.Store)
	// Version is the release of this binary, for the others' operators.
	Version string
	// Calibration tells the others which calibration this node compares with; nil
	// tells nothing. It must not block.
	Calibration func() string

	// SnapshotThreshold is how many log entries make a snapshot worthwhile (0:
	// 8192), SnapshotInterval how often that is checked (0: 2 min), and
	// TrailingLogs how many entries stay in the log behind a snapshot for
	// followers that lag (0: 10240).
	SnapshotThreshold, TrailingLogs uint64
	SnapshotInterval                time.Duration

	// DiskLimits say when the disk counts as slow, full or hung; the zero value is
	// right for a node.
	DiskLimits disk.Limits

	// ScrubEvery is how often everything on the disk is read back (0: 24 h).
	ScrubEvery time.Duration

	// Moved says where members are reached that have another address than they last told, by
	// name or id: when all nodes move at once, none could tell the others. Both addresses are
	// tried.
	Moved map[string]string

	// Listener and Dial replace the network, for tests and tunnels.
	Listener net.Listener
	Dial     transport.DialFunc
	// Now is the wall clock for stamping and certificates; nil means time.Now.
	Now func() time.Time
	// MaxClockJump is the most that a witness or an administrator can move the trusted time at once (0: 400 days).
	MaxClockJump time.Duration
	// MaxDowntime is how long the machine may have been off, by its clock alone, before that clock is in doubt (0: 24 hours).
	MaxDowntime time.Duration
	// Seams replaces what lies outside the process; for node/sim and the demonstration.
	Seams seam.Seams
	// slack has raft wait so many times longer for a leader, 0 for once: tests run many nodes in
	// one process, beside others.
	slack time.Duration
	// SegmentSize is the size of a file of the raft log, 0 for the usual; for Init, which
	// writes a few entries, and tests.
	SegmentSize int
	// uptime never jumps; tests replace it.
	uptime func() time.Duration
	// boot names the boot from which uptime counts, or is "".
	boot string
}

// SetDefaults fills what was left out and checks the rest.
func (c *Config) SetDefaults() error {
	if c.DataDir == "" {
		return errors.New("a node needs a data folder")
	}
	if _, err := c.Profile.timing(); err != nil {
		return err
	}
	c.NodeKeyFile, c.ClusterKeyFile = KeyFiles(c.DataDir, c.NodeKeyFile, c.ClusterKeyFile)
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	if c.Now == nil {
		c.Now = time.Now
	}
	c.MaxClockJump = cmp.Or(c.MaxClockJump, maxIdleTime)
	c.MaxDowntime = cmp.Or(c.MaxDowntime, defaultMaxDowntime)
	if c.uptime == nil && c.Seams.Uptime == nil {
		c.boot = clock.ReadBootID()
	}
	if c.uptime == nil {
		c.uptime = c.Seams.Uptime
	}
	if c.uptime == nil {
		c.uptime = uptime
	}
	c.SnapshotThreshold = cmp.Or(c.SnapshotThreshold, 8192)
	c.SnapshotInterval = cmp.Or(c.SnapshotInterval, 2*time.Minute)
	c.ScrubEvery = cmp.Or(c.ScrubEvery, 24*time.Hour)
	c.TrailingLogs = cmp.Or(c.TrailingLogs, 10240)
	return nil
}

// replicaConfig configures the replica of the node id in dir.
func (c *Config) replicaConfig(dir datadir.Layout, id *datadir.Identity, t timing, log *slog.Logger) replica.Config {
	r := raft.DefaultConfig()
	r.LocalID = raft.ServerID(id.Node)
	r.HeartbeatTimeout = max(t.heartbeat, t.lease)
	r.ElectionTimeout = t.election
	r.LeaderLeaseTimeout = t.lease
	r.CommitTimeout = t.commit
	r.MaxAppendEntries = t.batch
	r.BatchApplyCh = true
	r.SnapshotThreshold = c.SnapshotThreshold
	r.SnapshotInterval = c.SnapshotInterval
	r.TrailingLogs = c.TrailingLogs
	r.Logger = replica.NewLogger(log)
	r.NoLegacyTelemetry = true
	// A leader that is removed goes on like every other removed node. Raft would end by
	// itself, and leave its transport open.
	r.ShutdownOnRemove = false
	return replica.Config{Dir: dir, Identity: id, Raft: r, Logger: log, Seams: c.Seams, SegmentSize: c.SegmentSize}
}

// ConfigureLoneReplica configures a replica that runs without a network, as in the tools for a stopped node. Nobody else votes, so the
// election need not wait.
func (c *Config) ConfigureLoneReplica(dir datadir.Layout, id *datadir.Identity, log *slog.Logger) replica.Config {
	alone, _ := ProfileLAN.timing() // It fails only for an unknown profile.
	alone.heartbeat, alone.election, alone.lease = 50*time.Millisecond, 50*time.Millisecond, 50*time.Millisecond
	return c.replicaConfig(dir, id, alone, log)
}

// Heartbeat returns raft's heartbeat timeout under a known profile.
func (p Profile) Heartbeat() time.Duration {
	t, _ := p.timing() // Config.SetDefaults refuses an unknown profile.
	return t.heartbeat
}

// maxIdleTime is the default of Config.MaxClockJump: longer than a cluster is off between two seasons.
const maxIdleTime = 400 * 24 * time.Hour

// defaultMaxDowntime lets a post that is switched off every night start without a question.
const defaultMaxDowntime = 24 * time.Hour

// DescribeMachine returns the machine's clocks, and how far they are believed.
func (c *Config) DescribeMachine() clock.Machine {
	return clock.Machine{Now: c.Now, Uptime: c.uptime, Boot: c.boot, MaxDowntime: c.MaxDowntime, MaxClockJump: c.MaxClockJump}
}
