package cluster

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/internal/replica"
	"vigie/cluster/internal/rpc"
	"vigie/cluster/registry"
	"vigie/cluster/transfer"
	"vigie/watchlist"
)

const (
	// maxManifest bounds what is read of a manifest, bytes.
	maxManifest = 32 << 20
	// manifestTimeout is for reading a whole state once, chunkTimeout for one chunk of two
	// over the slowest link that is supported.
	manifestTimeout = 2 * time.Minute
	chunkTimeout    = time.Minute
	// leftoverLife is how long after a start a leader may still offer the state that this
	// node was fetching when it stopped.
	leftoverLife = 10 * time.Minute
)

// transfers are both ends of state transfers.
type transfers struct {
	source  *transfer.Source
	fetcher *transfer.Fetcher
	// hasState is closed once this node may be announced; once does it.
	hasState chan struct{}
	once     sync.Once
	// offered tells that a leader wants this node to have the state of raft index least. The
	// next leader may want less: an index of another one's that no command has need not come
	// again.
	offered chan struct{}
	least   atomic.Uint64
}

// openTransfers makes both ends.
func (n *Node) openTransfers() error {
	n.hasState, n.offered = make(chan struct{}), make(chan struct{}, 1)
	fast := n.cfg.Profile == ProfileLAN || n.cfg.Profile == ""
	var err error
	n.source, err = transfer.NewSource(transfer.SourceOptions{
		Registry: n.rep.Registry, Configuration: n.configuration, Tail: n.cfg.TrailingLogs * 3 / 4, Fast: fast,
	})
	if err != nil {
		return err
	}
	n.fetcher, err = transfer.NewFetcher(transfer.Options{
		Dir: n.dir.Transfer(), Node: n.id.NodeKey, Cluster: n.id.ClusterKey, Peers: statePeers{n}, Registry: n.rep.Registry, Logger: n.log,
		Sink: n.beginSnapshot, Fast: fast,
		Begun: func(next *registry.Successor, index uint64) {
			n.rep.FSM.BuildAhead(next, index, n.id.Setup.Origin.Country)
		},
	})
	return err
}

// configuration is raft's newest committed one, encoded. Raft gives the newest of its log, and not
// its index. To wait until that is committed could be for ever: a leader may need for it the very
// nodes that wait for the state.
func (n *Node) configuration() ([]byte, error) {
	f := n.rep.Raft.GetConfiguration()
	if err := f.Error(); err != nil {
		return nil, fmt.Errorf("reading the raft configuration: %w", err)
	}
	// After a start raft applies anew what the registry holds already.
	last, applied := n.rep.Raft.LastIndex(), max(n.rep.Raft.AppliedIndex(), n.rep.FSM.Applied())
	if _, changing := n.configured(applied+1, last); !changing {
		return raft.EncodeConfiguration(f.Configuration()), nil
	}
	first, err := n.rep.Log.FirstIndex()
	if err != nil {
		return nil, fmt.Errorf("looking for the committed configuration: %w", err)
	}
	if conf, found := n.configured(first, applied); found {
		return conf, nil
	}
	list, err := n.rep.Snapshots.List()
	if err == nil && len(list) == 0 {
		err = errors.New("neither log nor snapshot has one")
	}
	if err != nil {
		return nil, fmt.Errorf("looking for the committed configuration: %w", err)
	}
	return raft.EncodeConfiguration(list[0].Configuration), nil
}

// configured gives the last configuration, encoded, among the log's entries from one raft index to
// another.
func (n *Node) configured(from, to uint64) (conf []byte, found bool) {
	for i := to; i >= max(from, 1); i-- {
		var l raft.Log
		if n.rep.Log.GetLog(i, &l) == nil && l.Type == raft.LogConfiguration {
			return l.Data, true
		}
	}
	return nil, false
}

// receiveLoop fetches the whole state when this node has none yet, before it is
// announced, and later whenever a leader has no log any more that reaches back to where
// this node stands. A node without its log is announced at once: it must learn who the members
// are, and no leader reaches it.
func (n *Node) receiveLoop(ctx context.Context) {
	if n.repairing.Load() {
		n.once.Do(func() { close(n.hasState) })
		n.repair(ctx)
	} else if n.rep.Raft.LastIndex() == 0 && n.rep.FSM.Applied() == 0 && !n.cfg.noTransfer {
		n.least.CompareAndSwap(0, 1)
		n.receive(ctx)
	}
	n.once.Do(func() { close(n.hasState) })
	left := time.NewTimer(leftoverLife)
	defer left.Stop()
	for {
		select {
		case <-n.offered:
			n.receive(ctx)
		case <-left.C:
			n.clearTransfer()
		case <-ctx.Done():
			return
		}
	}
}

// receive fetches a state of raft index least at least and makes it this node's own. It
// tries until that is done, or no member can hand its state over: raft does it then.
func (n *Node) receive(ctx context.Context) {
	begin := time.Now()
	for pause := n.timing.heartbeat; n.rep.FSM.Applied() < n.least.Load(); pause = min(2*pause, time.Minute) {
		st, err := n.fetcher.Fetch(ctx, func() uint64 { return max(n.least.Load(), n.rep.FSM.Applied()+1) })
		if errors.Is(err, transfer.ErrUnsupported) {
			n.log.Info("the members' releases can't hand over their state in pieces; the leader sends all of it", "event", "transfer_unsupported")
			return
		}
		fetched := time.Since(begin)
		if err == nil {
			err = n.install(ctx, st)
		}
		if err == nil {
			n.log.Info("the state has arrived", "event", "transfer_done", "index", st.State.Index, "entries", st.State.Entries, "bytes", n.fetcher.Progress().Bytes,
				"fetched_ms", fetched.Milliseconds(), "took_ms", time.Since(begin).Milliseconds())
			break
		}
		if ctx.Err() != nil {
			return
		}
		n.log.Error("the state could not be taken over, trying again", "event", "transfer_failed", "error", err)
		if !rpc.Pause(ctx, pause) {
			return
		}
	}
	n.clearTransfer()
}

// clearTransfer leaves nothing of a transfer on the disk: it may hold records that are
// erased since.
func (n *Node) clearTransfer() {
	if err := n.fetcher.Clear(); err != nil {
		n.log.Warn("what a transfer left can't be removed", "error", err)
	}
}

// beginSnapshot begins the snapshot of a state that is being fetched.
func (n *Node) beginSnapshot(m *transfer.Manifest) (transfer.Sink, error) {
	a, err := n.rep.Snapshots.BeginIncoming(m.State.Index, m.State.Term, raft.DecodeConfiguration(m.Configuration), m.ConfigurationIndex, n.trans)
	if err != nil {
		return nil, err
	}
	return a, nil
}

// install hands a state to raft as if the leader had sent it as a snapshot, which is written
// already.
func (n *Node) install(ctx context.Context, st transfer.State) (err error) {
	n.rep.FSM.Expect(st.Next)
	defer n.rep.FSM.Expect(nil)
	whole := st.Snapshot.(*replica.IncomingSnapshot) // of beginSnapshot
	n.rep.Snapshots.Offer(whole)
	defer func() { err = errors.Join(err, n.rep.Snapshots.Withdraw()) }()
	addr, id := n.rep.Raft.LeaderWithID()
	return n.trans.InstallLocal(ctx, &raft.InstallSnapshotRequest{
		RPCHeader:       raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(id), Addr: []byte(addr)},
		SnapshotVersion: raft.SnapshotVersionMax, Term: max(n.rep.Raft.CurrentTerm(), st.State.Term),
		LastLogIndex: st.State.Index, LastLogTerm: st.State.Term,
		Configuration: st.Configuration, ConfigurationIndex: st.ConfigurationIndex, Size: whole.Size,
	}, http.NoBody)
}

// statePeers implements transfer.Peers over the control plane.
type statePeers struct{ n *Node }

// Sources implements transfer.Peers: nobody whose state is known to be wrong.
func (p statePeers) Sources() []watchlist.NodeID {
	return slices.DeleteFunc(blobPeers(p).Sources(), p.n.knownWrong)
}

// Manifest implements transfer.Peers. A release that knows no open manifests gives a whole one.
func (p statePeers) Manifest(ctx context.Context, peer watchlist.NodeID, image string, from int) (m transfer.Manifest, err error) {
	path := pathState + "?" + openParam + "=1"
	if image != "" {
		path = pathState + "/" + image + "?" + fromParam + "=" + strconv.Itoa(from)
	}
	b, err := p.ask(ctx, manifestTimeout, peer, path, maxManifest)
	if err != nil {
		return m, err
	}
	if err := rpc.Decode(b, &m); err != nil || !soundConfiguration(m.Configuration) {
		return m, transfer.ErrWrong
	}
	return m, nil
}

// soundConfiguration reports whether raft can read a configuration: it panics if not.
func soundConfiguration(b []byte) (ok bool) {
	defer func() { ok = recover() == nil }()
	return len(raft.DecodeConfiguration(b).Servers) > 0
}

// Chunk implements transfer.Peers.
func (p statePeers) Chunk(ctx context.Context, peer watchlist.NodeID, image string, i int) ([]byte, error) {
	return p.ask(ctx, chunkTimeout, peer, pathState+"/"+image+"/"+strconv.Itoa(i), rpc.MaxReply*5)
}

// Done implements transfer.Peers. A member that does not hear it finds out by itself.
func (p statePeers) Done(ctx context.Context, peer watchlist.NodeID, image string) {
	ctx, cancel := context.WithTimeout(ctx, p.n.askTimeout())
	defer cancel()
	if _, err := rpc.RoundTrip(ctx, p.n.net.BulkClient(), http.MethodDelete, peer, pathState+"/"+image, nil, rpc.MaxReply); err != nil {
		p.n.log.Debug("a member was not told that its state has arrived", "source", string(peer), "error", err)
	}
}

func (p statePeers) ask(ctx context.Context, limit time.Duration, peer watchlist.NodeID, path string, size int64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	b, err := rpc.RoundTrip(ctx, p.n.net.BulkClient(), http.MethodGet, peer, path, nil, size)
	switch {
	case errors.Is(err, watchlist.ErrNotFound):
		return nil, fmt.Errorf("%w: %w", transfer.ErrGone, err)
	case errors.Is(err, rpc.ErrUnknownRequest):
		return nil, fmt.Errorf("%w: %w", transfer.ErrUnsupported, err)
	}
	return b, err
}

func (n *Node) serveState(w http.ResponseWriter, r *http.Request) {
	if n.diverged() {
		rpc.Reply(w, nil, goneError(fmt.Errorf("%w: %w", transfer.ErrGone, errDiverged)))
		return
	}
	if n.repairing.Load() { // it knows no configuration to give with it
		rpc.Reply(w, nil, goneError(fmt.Errorf("%w: %w", transfer.ErrGone, ErrRepairing)))
		return
	}
	manifest := n.source.Manifest
	if r.FormValue(openParam) != "" {
		manifest = n.source.Begin
	}
	m, err := manifest(r.Context())
	rpc.Reply(w, m, goneError(err))
}

func (n *Node) serveNames(w http.ResponseWriter, r *http.Request) {
	from, err := strconv.Atoi(r.FormValue(fromParam))
	var m transfer.Manifest
	if err == nil {
		m, err = n.source.More(r.Context(), r.PathValue("image"), from)
	}
	rpc.Reply(w, m, goneError(err))
}

func (n *Node) serveChunk(w http.ResponseWriter, r *http.Request) {
	i, err := strconv.Atoi(r.PathValue("n"))
	var b []byte
	if n.diverged() {
		err = fmt.Errorf("%w: %w", transfer.ErrGone, errDiverged)
	}
	if err == nil {
		b, err = n.source.Chunk(r.PathValue("image"), i)
	}
	if err != nil {
		rpc.Reply(w, nil, goneError(err))
		return
	}
	rpc.WriteBody(w, http.StatusOK, b)
}

// goneError gives transfer.ErrGone a code on the control plane.
func goneError(err error) error {
	if errors.Is(err, transfer.ErrGone) {
		return fmt.Errorf("%w: %w", watchlist.ErrNotFound, err)
	}
	return err
}
