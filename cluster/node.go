package cluster

import (
	"cmp"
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
	"time"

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
	"vigie/watchlist"
)

// Node is one running member of the cluster. Its exported parts are for the services on top of it, and never change after Open.
type Node struct {
	// Config has its defaults filled in, and its Now is the trusted time.
	Config   Config
	Dir      datadir.Layout
	Log      *slog.Logger
	Identity *datadir.Identity

	Replica   *replica.Replica
	Proposer  *replica.Proposer
	Net       seam.Network
	TLS       *transport.Transport // TLS is Net, and nil in a simulation.
	Directory *member.Directory
	Members   *member.Service
	Clock     *clock.Service
	Blobs     *blob.Store
	Disk      *disk.Monitor
	Losses    *repair.Losses
	// MemberRoutes are what members may ask of this node, and JoinRoutes what others may. Services add theirs when they open.
	MemberRoutes, JoinRoutes *http.ServeMux

	services Services
	timing   timing
	veto     *veto

	quarantine *repair.Quarantine
	transfers  *repair.Transfers
	scrubber   *repair.Scrubber

	// reachedOldest is the cache of hasOldestLevel.
	reachedOldest atomic.Bool
	fresh         *freshness
	confirms      *confirmer
	progress      *progressTable
	states        *divergence
	moved         moved
	pollNow       chan struct{} // asks for the others' progress now
	barrier       atomic.Uint64 // the last term in which a Barrier succeeded

	stopping <-chan struct{}    // closed by Shutdown
	cancel   context.CancelFunc // ends background work
	wg       sync.WaitGroup
	unlock   func() error
	metrics  *collector
	tel      *telemetry
	seen     chan raft.Observation // of raft, for observeLoop
	stopOnce sync.Once
	stopErr  error
	trans    *replica.Transport
}

// Open starts the node in cfg.DataDir with the given services and derived indexes. The indexes are
// rebuilt before it returns. The node answers at once from what it has; it is
// current when Stamp says so. The error wraps datadir.ErrNoIdentity when the folder
// holds no node, datadir.ErrInUse when another process runs on it, and repair.ErrSetAside when it is
// to be called again. While a registry is made anew it waits for a leader, or the end of ctx.
func Open(ctx context.Context, cfg Config, services Services, indexes []fsm.Index) (node *Node, err error) {
	if err := cfg.SetDefaults(); err != nil {
		return nil, err
	}
	timing, err := cfg.Profile.timing()
	if err != nil {
		return nil, err
	}
	timing.election, timing.lease = timing.election*max(1, cfg.slack), timing.lease*max(1, cfg.slack)
	n := &Node{
		Config: cfg, Dir: datadir.Layout(cfg.DataDir), Log: cfg.Logger, services: services, timing: timing,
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
	// on), network bound, the services, raft, network served, background work.
	// close goes backwards.
	if n.Identity, err = openDir(n); err != nil {
		return nil, err
	}
	n.Log = n.Log.With("node", string(n.Identity.Node))
	if err := n.watchDisk(); err != nil {
		return nil, err
	}
	if err := n.openBlobs(); err != nil {
		return nil, err
	}
	n.quarantine = repair.OpenQuarantine(n.Dir, n.Disk, n.Log, func() { n.tel.repairs.Add(1) })
	watch := &blobWatch{}
	rc := n.Config.replicaConfig(n.Dir, n.Identity, timing, n.Log)
	rc.Indexes = append(slices.Clone(indexes), watch)
	rc.OnRegistry = func(reg *registry.Store) { watch.follow(reg, n.Identity.Setup.Origin.Country) }
	rc.Disk, rc.Observer = n.Disk, n.tel
	if n.Replica, err = n.quarantine.OpenReplica(rc); err != nil {
		return nil, n.quarantine.HandleRegistryError(err)
	}
	if err := n.wireClock(); err != nil {
		return nil, n.quarantine.HandleRegistryError(err)
	}
	n.Config.Now = n.Clock.Trusted().Now
	n.MemberRoutes, n.JoinRoutes = n.controlPlane(), http.NewServeMux()
	if err := n.openNetwork(ctx); err != nil {
		return nil, err
	}
	n.wireMembership()
	n.wireProposer()
	n.Losses = newLosses(n)
	if err := services.Open(n); err != nil {
		return nil, err
	}
	if err := n.startRaft(); err != nil {
		return nil, n.quarantine.HandleRaftError(ctx, n.Replica, n.Directory.Others(), err)
	}
	watch.attach(n.Blobs) // Fetching a missing photo asks raft who leads.
	if err := n.wireTransfers(); err != nil {
		return nil, err
	}
	n.wireScrubber()
	n.Net.Serve()
	if err := n.register(); err != nil {
		return nil, err
	}
	n.startLoops(life)
	return n, n.scrubber.AwaitRegistry(ctx)
}

// startLoops begins the background work, which ends with life.
func (n *Node) startLoops(life context.Context) {
	n.RunInBackground(life, "observing", n.observeLoop)
	n.RunInBackground(life, "disk", n.diskLoop)
	n.RunInBackground(life, "scrub", n.scrubber.Run)
	n.RunInBackground(life, "long logs", n.Replica.SnapshotLongLogs)
	n.RunInBackground(life, "losses", n.Losses.Run)
	n.RunInBackground(life, "replaced log", func(ctx context.Context) { n.quarantine.DropReplacedLog(ctx, n.Losses) })
	n.RunInBackground(life, "receiving", n.transfers.Run)
	n.RunInBackground(life, "announce", func(ctx context.Context) { n.Members.Run(ctx, n.transfers.HasState()) })
	n.RunInBackground(life, "housekeeping", n.housekeeping)
	n.RunInBackground(life, "polling", n.pollLoop)
	n.RunInBackground(life, "confirming", n.confirmLoop)
	n.RunInBackground(life, "following", n.followLoop)
	n.services.Start(life)
}

// openDir takes the lock and reads the identity.
func openDir(n *Node) (*datadir.Identity, error) {
	if _, err := datadir.LoadNodeRecord(n.Dir); err != nil {
		return nil, datadir.ExplainFailure(n.Dir, err)
	}
	release, err := datadir.Lock(n.Dir)
	if err != nil {
		return nil, err
	}
	n.unlock = release
	if err := datadir.CheckNoRecovery(n.Dir); err != nil {
		return nil, err
	}
	for _, path := range []string{n.Config.NodeKeyFile, n.Config.ClusterKeyFile} {
		if err := seal.Tidy(path); err != nil {
			n.Log.Warn("a key that was not wanted any more may still lie beside the node's", "error", err)
		}
	}
	id, err := datadir.LoadIdentity(n.Dir, n.Config.NodeKeyFile, n.Config.ClusterKeyFile)
	if err == nil {
		err = id.Check()
	}
	if err != nil {
		return nil, datadir.ExplainFailure(n.Dir, err)
	}
	id.Name = cmp.Or(n.Config.Name, id.Name)
	if n.Config.NodeKey != nil {
		n.Config.NodeKey.Become(id.NodeKey)
		id.NodeKey = n.Config.NodeKey
	}
	if _, err := os.Lstat(n.Dir.IdentityFile(datadir.NextKeyFile)); err == nil && id.NextKey == nil {
		// It took the other's place just before the stop.
		if err := id.SaveTLSKeys(n.Dir); err != nil {
			return nil, err
		}
	}
	if err := id.RenewIfDue(n.Dir, n.Config.Now()); err != nil { // as on a full disk; renew tries again
		n.Log.Error("the node certificate could not be renewed", "error", err)
	}
	return id, nil
}

// openNetwork loads the member directory and binds the cluster port.
func (n *Node) openNetwork(ctx context.Context) error {
	var err error
	if n.Directory, err = member.LoadDirectory(n.Dir, n.Replica.Registry, n.Identity.Node, n.Config.Moved); err != nil {
		n.Log.Error("the node goes by the members in its registry. Check the disk", "event", "disk_set_aside", "error", err)
	}
	n.Directory.SaveTo(n.Dir, n.Log)
	for _, name := range n.Directory.ListMisnamed() {
		n.Log.Warn("link.moved names nobody who is a member: use a name or id of 'vigie cluster members'", "name", name)
	}
	if make := n.Config.Seams.Network; make != nil {
		n.Net = make(seam.Server{Self: n.Identity.Node, Control: n.MemberRoutes, Authorise: n.Directory.CheckMember})
		return nil
	}
	net, err := transport.Listen(ctx, transport.Config{
		Listen: n.Config.ClusterListen, Listener: n.Config.Listener, Dial: n.Config.Dial,
		Self: n.Identity.Node, Cluster: n.Identity.Cluster,
		Authorities: func() []*x509.Certificate { return n.Identity.Authorities().Certificates() },
		Certificate: n.Identity.Certificate, JoinCertificate: n.CertificateInForce, Directory: n.Directory,
		Control: n.MemberRoutes, Join: n.JoinRoutes,
		Logger: n.Log, Now: n.Config.Now,
	})
	if err != nil {
		return err
	}
	n.Net, n.TLS = net, net
	if n.Config.ClusterAdvertise == "" {
		n.Config.ClusterAdvertise = net.Addr().String()
	}
	return nil
}

// openBlobs opens the blobs before the state is loaded, since an index may need
// one of them. What this disk does not hold can be fetched once the network is
// there: nothing is asked for before.
func (n *Node) openBlobs() error {
	var err error
	n.Blobs, err = blob.Open(n.Dir.Blobs(), blob.Options{Sealer: n.Identity.NodeKey, Peers: blobPeers{n}, Logger: n.Log, Disk: n.Disk})
	if err == nil && n.Config.OnBlobs != nil {
		n.Config.OnBlobs(n.Blobs)
	}
	return err
}

func (n *Node) startRaft() error {
	last, err := n.Replica.Registry.Clock()
	if err != nil {
		return fmt.Errorf("reading the cluster's clock: %w", err)
	}
	n.fresh = newFreshness(n.Dir, n.Clock.EstimateTime, last, n.Config.uptime, n.Replica.FSM.Applied)
	trans := n.Replica.NewTransport(raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream:  n.Members.Guard(n.quarantine.Guard(n.Net.Raft())),
		MaxPool: 3, Timeout: n.timing.rpc, Logger: replica.NewLogger(n.Log),
	}))
	offerer := &repair.Offerer{
		Replica: n.Replica, Net: n.Net, Heartbeat: n.timing.heartbeat, AskTimeout: n.timing.askTimeout(),
		ApplyAsLeader: n.applyAsLeader, Stopping: n.stopping,
	}
	trans.OfferState = offerer.OfferState
	if err := n.Replica.Start(vetoed{trans, n.veto}, nil); err != nil {
		return errors.Join(err, trans.Close())
	}
	trans.Attach(n.Replica)
	n.trans = trans
	n.watchRaft()
	return n.quarantine.CheckPostVotes(n.Replica, n.Identity.Node)
}

// ID is the node's id.
func (n *Node) ID() watchlist.NodeID { return n.Identity.Node }

// Registry is the node's replicated state, for reading.
func (n *Node) Registry() *registry.Store { return n.Replica.Registry }

// Now returns the time for expiry, sessions and audit events; see [clock.Service.Now].
func (n *Node) Now() time.Time { return n.Clock.Now() }

// RebuildRequested is closed when the node has found its registry damaged and can make it anew. Call Shutdown then, which sets it
// aside, and Open with new indexes. Until then the node answers with what verifies.
func (n *Node) RebuildRequested() <-chan struct{} { return n.quarantine.RebuildRequested() }

// IsExpelled reports whether the members refuse this node, or its home has reported this post as stolen.
func (n *Node) IsExpelled() bool {
	home := n.Replica.FSM.Home()
	return n.Members.IsRefused() && !n.IsConnected() || home != nil && home.Stolen
}

// LeadsSettled reports whether this node leads, and has applied all that its predecessors have committed.
func (n *Node) LeadsSettled() bool {
	return n.Leads() && n.barrier.Load() == n.Replica.Raft.CurrentTerm()
}

// Addr is the bound address of the cluster port.
func (n *Node) Addr() string { return n.Net.Addr().String() }

// Leads reports whether this node believes that it leads the cluster.
func (n *Node) Leads() bool { return n.Replica.Leads() }

// withoutNode returns a copy of ids that lacks one node.
func withoutNode(ids []watchlist.NodeID, node watchlist.NodeID) []watchlist.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(id watchlist.NodeID) bool { return id == node })
}
