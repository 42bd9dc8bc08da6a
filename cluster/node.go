package cluster

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"vigie/cluster/clock"
	"vigie/cluster/fsm"
	"vigie/cluster/member"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/replica/repair"
	"vigie/cluster/seam"
	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/cluster/store/seal"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/audit/trail"
	"vigie/node/feed/upstream"
	"vigie/node/list/provisional"
	"vigie/node/stop/localrecords"
	"vigie/node/stop/referral"
	"vigie/node/upkeep"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
)

// Node is one running member of the cluster.
type Node struct {
	cfg    Config
	dir    datadir.Layout
	log    *slog.Logger
	timing timing
	id     *datadir.Identity

	rep       *replica.Replica
	net       seam.Network
	tls       *transport.Transport // the same, nil in a simulation
	directory *member.Directory
	blobs     *blob.Store
	audit     *audit.Log
	disk      *disk.Monitor
	veto      *veto

	clock     *clock.Service
	members   *member.Service
	trails    *trail.Service
	evidence  *evidence.Service
	upstream  *upstream.Service
	retention *upkeep.Retention
	rotation  *upkeep.Rotation
	referrals *referral.Service
	removals  *referral.Removals
	records   *localrecords.View

	quarantine *repair.Quarantine
	transfers  *repair.Transfers
	scrubber   *repair.Scrubber
	losses     *repair.Losses

	proposals *replica.Proposer
	// reachedOldest is the cache of hasOldestLevel.
	reachedOldest atomic.Bool
	fresh         *freshness
	confirms      *confirmer
	progress      *progressTable
	states        *divergence
	moved         moved
	pollNow       chan struct{} // asks for the others' progress now
	barrier       atomic.Uint64 // the last term in which a Barrier succeeded

	stopping    <-chan struct{}    // closed by Shutdown
	cancel      context.CancelFunc // ends background work
	wg          sync.WaitGroup
	unlock      func() error
	metrics     *collector
	tel         *telemetry
	provisional *provisional.Journal
	seen        chan raft.Observation // of raft, for observeLoop
	stopOnce    sync.Once
	stopErr     error
	trans       *replica.Transport
}

// Open starts the node in cfg.DataDir with the given derived indexes, which are
// rebuilt before it returns. The node answers at once from what it has; it is
// current when Stamp says so. The error wraps ErrNoIdentity when the folder
// holds no node, ErrInUse when another process runs on it, and ErrSetAside when it is
// to be called again. While a registry is made anew it waits for a leader, or the end of ctx.
func Open(ctx context.Context, cfg Config, indexes []fsm.Index) (node *Node, err error) {
	if err := cfg.setDefaults(); err != nil {
		return nil, err
	}
	timing, err := cfg.Profile.timing()
	if err != nil {
		return nil, err
	}
	timing.election, timing.lease = timing.election*max(1, cfg.slack), timing.lease*max(1, cfg.slack)
	n := &Node{
		cfg: cfg, dir: datadir.Layout(cfg.DataDir), log: cfg.Logger, timing: timing,
		pollNow: make(chan struct{}, 1), progress: newProgressTable(),
		confirms: newConfirmer(), states: newDivergence(), tel: newTelemetry(),
	}
	life, cancel := context.WithCancel(context.WithoutCancel(ctx))
	n.stopping, n.cancel = life.Done(), cancel
	defer func() {
		if err != nil {
			err = errors.Join(err, n.close())
			node = nil
		}
	}()
	// Start order: lock, identity, watch over the disk, blobs on this disk, state (answers from here
	// on), network bound, the other stores, raft, network served, background work.
	// close goes backwards.
	if n.id, err = openDir(n); err != nil {
		return nil, err
	}
	n.log = n.log.With("node", string(n.id.Node))
	if err := n.watchDisk(); err != nil {
		return nil, err
	}
	if err := n.openBlobs(); err != nil {
		return nil, err
	}
	n.quarantine = repair.OpenQuarantine(n.dir, n.disk, n.log, func() { n.tel.repairs.Add(1) })
	watch := &blobWatch{}
	rc := n.cfg.replicaConfig(n.dir, n.id, timing, n.log)
	rc.Indexes = append(slices.Clone(indexes), watch)
	rc.OnRegistry = func(reg *registry.Store) { watch.follow(reg, n.id.Setup.Origin.Country) }
	rc.Disk, rc.Observer = n.disk, n.tel
	if n.rep, err = n.quarantine.OpenReplica(rc); err != nil {
		return nil, n.quarantine.HandleRegistryError(err)
	}
	if err := n.wireClock(); err != nil {
		return nil, n.quarantine.HandleRegistryError(err)
	}
	n.cfg.Now = n.clock.Trusted().Now
	control, join := n.controlPlane(), http.NewServeMux()
	if err := n.openNetwork(ctx, control, join); err != nil {
		return nil, err
	}
	n.wireMembership(control, join)
	n.wireUpstream(control)
	if err := n.openStores(); err != nil {
		return nil, err
	}
	if err := n.startRaft(); err != nil {
		return nil, n.quarantine.HandleRaftError(ctx, n.rep, n.directory.Others(), err)
	}
	watch.attach(n.blobs) // Fetching a missing photo asks raft who leads.
	if err := n.wireTransfers(control); err != nil {
		return nil, err
	}
	n.wireEvidence(control)
	n.wireRetention()
	n.wireScrubber()
	if err := n.wireReferrals(control); err != nil {
		return nil, err
	}
	n.wireRemovals(control, join)
	n.wireRotation(control, join)
	n.net.Serve()
	if err := n.register(); err != nil {
		return nil, err
	}
	n.startLoops(life)
	return n, n.scrubber.AwaitRegistry(ctx)
}

// startLoops begins the background work, which ends with life.
func (n *Node) startLoops(life context.Context) {
	n.background(life, "observing", n.observeLoop)
	n.background(life, "disk", n.diskLoop)
	n.background(life, "scrub", n.scrubber.Run)
	n.background(life, "long logs", n.rep.SnapshotLongLogs)
	n.background(life, "losses", n.losses.Run)
	n.background(life, "replaced log", func(ctx context.Context) { n.quarantine.DropReplacedLog(ctx, n.losses) })
	n.background(life, "receiving", n.transfers.Run)
	n.background(life, "announce", func(ctx context.Context) { n.members.Run(ctx, n.transfers.HasState()) })
	n.background(life, "housekeeping", n.housekeeping)
	n.background(life, "polling", n.pollLoop)
	n.background(life, "confirming", n.confirmLoop)
	n.background(life, "following", n.followLoop)
	n.background(life, "partners", n.upstream.Run)
	n.background(life, "erasing", n.retention.Run)
	n.background(life, "attachments", n.referrals.Run)
	n.background(life, "removal", n.removals.Run)
	n.background(life, "record copies", n.records.Follower.Run)
	n.background(life, "ended entries", n.newRecordWatcher().Run)
	n.background(life, "audit copies", n.trails.Run)
	n.background(life, "checkpoints", n.evidence.Run)
	n.background(life, "node key", n.rotation.RunNodeKey)
	n.background(life, "cluster key", n.rotation.RunClusterKey)
	n.background(life, "certificate", n.rotation.RunCertificate)
}

// openDir takes the lock and reads the identity.
func openDir(n *Node) (*datadir.Identity, error) {
	if _, err := datadir.LoadNodeRecord(n.dir); err != nil {
		return nil, datadir.ExplainFailure(n.dir, err)
	}
	release, err := datadir.Lock(n.dir)
	if err != nil {
		return nil, err
	}
	n.unlock = release
	if err := offline.CheckNoRecovery(n.dir); err != nil {
		return nil, err
	}
	for _, path := range []string{n.cfg.NodeKeyFile, n.cfg.ClusterKeyFile} {
		if err := seal.Tidy(path); err != nil {
			n.log.Warn("a key that was not wanted any more may still lie beside the node's", "error", err)
		}
	}
	id, err := datadir.LoadIdentity(n.dir, n.cfg.NodeKeyFile, n.cfg.ClusterKeyFile)
	if err == nil {
		err = id.Check()
	}
	if err != nil {
		return nil, datadir.ExplainFailure(n.dir, err)
	}
	if n.cfg.Name != "" {
		id.Name = n.cfg.Name
	}
	if n.cfg.NodeKey != nil {
		n.cfg.NodeKey.Become(id.NodeKey)
		id.NodeKey = n.cfg.NodeKey
	}
	if _, err := os.Lstat(n.dir.IdentityFile(datadir.NextKeyFile)); err == nil && id.NextKey == nil {
		// It took the other's place just before the stop.
		if err := id.SaveTLSKeys(n.dir); err != nil {
			return nil, err
		}
	}
	if err := id.RenewIfDue(n.dir, n.cfg.Now()); err != nil { // as on a full disk; renew tries again
		n.log.Error("the node certificate could not be renewed", "error", err)
	}
	return id, nil
}

// openNetwork loads the member directory and binds the cluster port.
func (n *Node) openNetwork(ctx context.Context, control, join http.Handler) error {
	var err error
	if n.directory, err = member.LoadDirectory(n.dir, n.rep.Registry, n.id.Node, n.cfg.Moved); err != nil {
		n.log.Error("the node goes by the members in its registry. Check the disk", "event", "disk_set_aside", "error", err)
	}
	n.directory.SaveTo(n.dir, n.log)
	for _, name := range n.directory.ListMisnamed() {
		n.log.Warn("link.moved names nobody who is a member: use a name or id of 'vigie cluster members'", "name", name)
	}
	if make := n.cfg.Seams.Network; make != nil {
		n.net = make(seam.Server{Self: n.id.Node, Control: control, Authorise: n.directory.CheckMember})
		return nil
	}
	net, err := transport.Listen(ctx, transport.Config{
		Listen: n.cfg.ClusterListen, Listener: n.cfg.Listener, Dial: n.cfg.Dial,
		Self: n.id.Node, Cluster: n.id.Cluster, Authorities: func() []*x509.Certificate { return n.id.Authorities().Certificates() },
		Certificate: n.id.Certificate, JoinCertificate: n.vouched, Directory: n.directory,
		Control: control, Join: join,
		Logger: n.log, Now: n.cfg.Now,
	})
	if err != nil {
		return err
	}
	n.net, n.tls = net, net
	if n.cfg.ClusterAdvertise == "" {
		n.cfg.ClusterAdvertise = net.Addr().String()
	}
	return nil
}

// openBlobs opens the blobs before the state is loaded, since an index may need
// one of them. What this disk does not hold can be fetched once the network is
// there: nothing is asked for before.
func (n *Node) openBlobs() error {
	var err error
	n.blobs, err = blob.Open(n.dir.Blobs(), blob.Options{Sealer: n.id.NodeKey, Peers: blobPeers{n}, Logger: n.log, Disk: n.disk})
	if err == nil && n.cfg.OnBlobs != nil {
		n.cfg.OnBlobs(n.blobs)
	}
	return err
}

func (n *Node) openStores() error {
	n.losses = newLosses(n)
	err := n.losses.Load()
	if err != nil {
		return err
	}
	if n.provisional, err = provisional.Open(n.dir.Provisional(), n.id.NodeKey, n.log); err != nil {
		return err
	}
	for _, name := range n.provisional.ListDamaged() {
		n.losses.Report(watchlist.Loss{Kind: watchlist.LostProvisional, Place: name})
	}
	n.audit, err = audit.Open(n.dir.Audit(), audit.Options{
		Sealer: n.id.NodeKey, Node: n.id.Node, Logger: n.log, Now: n.Now, Behind: n.clock.IsBehind,
		Watch: n.disk.Begin, Ready: n.disk.Answers, OnHit: func() { n.trails.NoteHit() }, PassesDamage: true,
	})
	return err
}

func (n *Node) startRaft() error {
	last, err := n.rep.Registry.Clock()
	if err != nil {
		return fmt.Errorf("reading the cluster's clock: %w", err)
	}
	n.fresh = newFreshness(n.dir, n.clock.EstimateTime, last, n.cfg.uptime, n.rep.FSM.Applied)
	trans := n.rep.NewTransport(raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream:  n.members.Guard(n.quarantine.Guard(n.net.Raft())),
		MaxPool: 3, Timeout: n.timing.rpc, Logger: replica.NewLogger(n.log),
	}))
	offerer := &repair.Offerer{
		Replica: n.rep, Net: n.net, Heartbeat: n.timing.heartbeat, AskTimeout: n.askTimeout(),
		ApplyAsLeader: n.applyAsLeader, Stopping: n.stopping,
	}
	trans.OfferState = offerer.OfferState
	if err := n.rep.Start(vetoed{trans, n.veto}, nil); err != nil {
		return errors.Join(err, trans.Close())
	}
	trans.Attach(n.rep)
	n.trans = trans
	n.watchRaft()
	n.proposals = replica.NewProposer(n.rep, n.id.ClusterKey, n.stamp)
	n.proposals.OnNewTerm = n.clock.LearnClocks
	n.proposals.Writable = n.writable
	n.proposals.Observe = n.tel.proposed
	return n.quarantine.CheckPostVotes(n.rep, n.id.Node)
}

// ID is the node's id.
func (n *Node) ID() watchlist.NodeID { return n.id.Node }

// Registry is the node's replicated state, for reading.
func (n *Node) Registry() *registry.Store { return n.rep.Registry }

// DocumentHolders returns the ids of a country's own entries that may hold a normalised document number.
func (n *Node) DocumentHolders(country watchlist.Country, number string) []watchlist.EntryID {
	return n.rep.FSM.DocumentHolders(country, number)
}

// Blobs is the node's photo store.
func (n *Node) Blobs() *blob.Store { return n.blobs }

// Audit is the node's audit log.
func (n *Node) Audit() *audit.Log { return n.audit }

// Provisional holds the entries that this node took while it had no quorum.
func (n *Node) Provisional() *provisional.Journal { return n.provisional }

// Addr is the bound address of the cluster port.
func (n *Node) Addr() string { return n.net.Addr().String() }

// leader is the leader that this node knows of, "" for none.
func (n *Node) leader() watchlist.NodeID { return n.rep.Leader() }

// leads reports whether this node believes that it leads.
func (n *Node) leads() bool { return n.rep.Leads() }

// Leads reports whether this node believes that it leads the cluster.
func (n *Node) Leads() bool { return n.leads() }

// withoutNode returns a copy of ids that lacks one node.
func withoutNode(ids []watchlist.NodeID, node watchlist.NodeID) []watchlist.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(id watchlist.NodeID) bool { return id == node })
}
