package repair

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/internal/wait"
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

// configuration is raft's newest committed one, encoded. Raft gives the newest of its log, and not
// its index. To wait until that is committed could be for ever: a leader may need for it the very
// nodes that wait for the state.
func (t *Transfers) configuration() ([]byte, error) {
	f := t.Replica.Raft.GetConfiguration()
	if err := f.Error(); err != nil {
		return nil, fmt.Errorf("reading the raft configuration: %w", err)
	}
	// After a start raft applies anew what the registry holds already.
	last, applied := t.Replica.Raft.LastIndex(), max(t.Replica.Raft.AppliedIndex(), t.Replica.FSM.Applied())
	if _, changing := t.configured(applied+1, last); !changing {
		return raft.EncodeConfiguration(f.Configuration()), nil
	}
	first, err := t.Replica.Log.FirstIndex()
	if err != nil {
		return nil, fmt.Errorf("looking for the committed configuration: %w", err)
	}
	if conf, found := t.configured(first, applied); found {
		return conf, nil
	}
	list, err := t.Replica.Snapshots.List()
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
func (t *Transfers) configured(from, to uint64) (conf []byte, found bool) {
	for i := to; i >= max(from, 1); i-- {
		var l raft.Log
		if t.Replica.Log.GetLog(i, &l) == nil && l.Type == raft.LogConfiguration {
			return l.Data, true
		}
	}
	return nil, false
}

// Run fetches the whole state when this node has none yet, before it is
// announced, and later whenever a leader has no log any more that reaches back to where
// this node stands. A node without its log is announced at once: it must learn who the members
// are, and no leader reaches it.
func (t *Transfers) Run(ctx context.Context) {
	if t.Quarantine.IsRepairing() {
		t.once.Do(func() { close(t.hasState) })
		t.repair(ctx)
	} else if t.Replica.Raft.LastIndex() == 0 && t.Replica.FSM.Applied() == 0 {
		t.least.CompareAndSwap(0, 1)
		t.receive(ctx)
	}
	t.once.Do(func() { close(t.hasState) })
	left := time.NewTimer(leftoverLife)
	defer left.Stop()
	for {
		select {
		case <-t.offered:
			t.receive(ctx)
		case <-left.C:
			t.clearTransfer()
		case <-ctx.Done():
			return
		}
	}
}

// receive fetches a state of raft index least at least and makes it this node's own. It
// tries until that is done.
func (t *Transfers) receive(ctx context.Context) {
	begin := time.Now()
	pauses := wait.Doubling(t.Heartbeat, time.Minute)
	for t.Replica.FSM.Applied() < t.least.Load() {
		st, err := t.fetcher.Fetch(ctx, func() uint64 { return max(t.least.Load(), t.Replica.FSM.Applied()+1) })
		fetched := time.Since(begin)
		if err == nil {
			err = t.install(ctx, st)
		}
		if err == nil {
			t.Log.Info("the state has arrived", "event", "transfer_done", "index", st.State.Index, "entries", st.State.Entries,
				"bytes", t.fetcher.Progress().Bytes, "fetched_ms", fetched.Milliseconds(), "took_ms", time.Since(begin).Milliseconds())
			break
		}
		if ctx.Err() != nil {
			return
		}
		t.Log.Error("the state could not be taken over, trying again", "event", "transfer_failed", "error", err)
		if !transport.Pause(ctx, pauses.NextBackOff()) {
			return
		}
	}
	t.clearTransfer()
}

// clearTransfer leaves nothing of a transfer on the disk: it may hold records that are
// erased since.
func (t *Transfers) clearTransfer() {
	if err := t.fetcher.Clear(); err != nil {
		t.Log.Warn("what a transfer left can't be removed", "error", err)
	}
}

// beginSnapshot begins the snapshot of a state that is being fetched.
func (t *Transfers) beginSnapshot(m *Manifest) (Sink, error) {
	conf := raft.DecodeConfiguration(m.Configuration)
	a, err := t.Replica.Snapshots.BeginIncoming(m.State.Index, m.State.Term, conf, m.ConfigurationIndex, t.Transport)
	if err != nil {
		return nil, err
	}
	return a, nil
}

// install hands a state to raft as if the leader had sent it as a snapshot, which is written
// already.
func (t *Transfers) install(ctx context.Context, st TransferState) (err error) {
	t.Replica.FSM.Expect(st.Next)
	defer t.Replica.FSM.Expect(nil)
	whole := st.Snapshot.(*replica.IncomingSnapshot) // of beginSnapshot
	t.Replica.Snapshots.Offer(whole)
	defer func() { err = errors.Join(err, t.Replica.Snapshots.Withdraw()) }()
	addr, id := t.Replica.Raft.LeaderWithID()
	return t.Transport.InstallLocal(ctx, &raft.InstallSnapshotRequest{
		RPCHeader:       raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(id), Addr: []byte(addr)},
		SnapshotVersion: raft.SnapshotVersionMax, Term: max(t.Replica.Raft.CurrentTerm(), st.State.Term),
		LastLogIndex: st.State.Index, LastLogTerm: st.State.Term,
		Configuration: st.Configuration, ConfigurationIndex: st.ConfigurationIndex, Size: whole.Size,
	}, http.NoBody)
}

// statePeers implements repair.Peers over the control plane.
type statePeers struct{ t *Transfers }

// Sources implements repair.Peers: nobody whose state is known to be wrong.
func (p statePeers) Sources() []watchlist.NodeID { return p.t.Sources() }

// Manifest implements repair.Peers. A release that knows no open manifests gives a whole one.
func (p statePeers) Manifest(ctx context.Context, peer watchlist.NodeID, image string, from int) (m Manifest, err error) {
	path := pathState + "?" + openParam + "=1"
	if image != "" {
		path = pathState + "/" + image + "?" + fromParam + "=" + strconv.Itoa(from)
	}
	b, err := p.ask(ctx, manifestTimeout, peer, path, maxManifest)
	if err != nil {
		return m, err
	}
	if err := transport.Decode(b, &m); err != nil || !soundConfiguration(m.Configuration) {
		return m, ErrWrong
	}
	return m, nil
}

// soundConfiguration reports whether raft can read a configuration: it panics if not.
func soundConfiguration(b []byte) (ok bool) {
	defer func() { ok = recover() == nil }()
	return len(raft.DecodeConfiguration(b).Servers) > 0
}

// Chunk implements repair.Peers.
func (p statePeers) Chunk(ctx context.Context, peer watchlist.NodeID, image string, i int) ([]byte, error) {
	return p.ask(ctx, chunkTimeout, peer, pathState+"/"+image+"/"+strconv.Itoa(i), transport.MaxReply*5)
}

// Done implements repair.Peers. A member that does not hear it finds out by itself.
func (p statePeers) Done(ctx context.Context, peer watchlist.NodeID, image string) {
	ctx, cancel := context.WithTimeout(ctx, p.t.AskTimeout)
	defer cancel()
	if _, err := transport.RoundTrip(
		ctx, p.t.Net.BulkClient(), http.MethodDelete, peer, pathState+"/"+image, nil, transport.MaxReply,
	); err != nil {
		p.t.Log.Debug("a member was not told that its state is no longer needed", "source", string(peer), "error", err)
	}
}

func (p statePeers) ask(ctx context.Context, limit time.Duration, peer watchlist.NodeID, path string, size int64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	b, err := transport.RoundTrip(ctx, p.t.Net.BulkClient(), http.MethodGet, peer, path, nil, size)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil, fmt.Errorf("%w: %w", ErrGone, err)
	}
	return b, err
}

func (t *Transfers) serveState(w http.ResponseWriter, r *http.Request) {
	if wrong := t.CheckState(); wrong != nil {
		transport.Reply(w, nil, goneError(fmt.Errorf("%w: %w", ErrGone, wrong)))
		return
	}
	if t.Quarantine.IsRepairing() { // it knows no configuration to give with it
		transport.Reply(w, nil, goneError(fmt.Errorf("%w: %w", ErrGone, ErrRepairing)))
		return
	}
	manifest := t.source.Manifest
	if r.FormValue(openParam) != "" {
		manifest = t.source.Begin
	}
	m, err := manifest(r.Context())
	transport.Reply(w, m, goneError(err))
}

func (t *Transfers) serveNames(w http.ResponseWriter, r *http.Request) {
	from, err := strconv.Atoi(r.FormValue(fromParam))
	var m Manifest
	if err == nil {
		m, err = t.source.More(r.Context(), r.PathValue("image"), from)
	}
	transport.Reply(w, m, goneError(err))
}

func (t *Transfers) serveChunk(w http.ResponseWriter, r *http.Request) {
	i, err := strconv.Atoi(r.PathValue("n"))
	var b []byte
	if wrong := t.CheckState(); wrong != nil {
		err = fmt.Errorf("%w: %w", ErrGone, wrong)
	}
	if err == nil {
		b, err = t.source.Chunk(r.PathValue("image"), i)
	}
	if err != nil {
		transport.Reply(w, nil, goneError(err))
		return
	}
	transport.WriteBody(w, http.StatusOK, b)
}

// goneError gives repair.ErrGone a code on the control plane.
func goneError(err error) error {
	if errors.Is(err, ErrGone) {
		return fmt.Errorf("%w: %w", watchlist.ErrNotFound, err)
	}
	return err
}
