package replica

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/cluster/seam"
)

// Transport is raft's network transport with three faults fixed: a pipeline cannot deadlock, a follower reports a
// failing disk, and a follower accepts entries again after a snapshot. It also lets followers fetch the state
// themselves.
type Transport struct {
	*raft.NetworkTransport
	// failures counts the writes to this node's raft log that failed.
	failures *atomic.Uint64
	// rep is nil until Attach.
	rep atomic.Pointer[Replica]

	// stale is true while raft remembers a last index past an installed snapshot. Only dispatchLoop uses it.
	stale bool

	// OfferState asks a follower to fetch the state at index or later, and returns the index reached. If OfferState is
	// nil or fails with transport.ErrUnknownRequest, raft sends its snapshot. Set it before Start.
	OfferState func(id raft.ServerID, index uint64) (uint64, error)
	// ahead maps a raft.ServerID to the index, a uint64, that OfferState brought the follower to.
	ahead sync.Map

	rpcs  chan raft.RPC
	local chan raft.RPC // requests of InstallLocal
	done  chan struct{}
	once  sync.Once
}

// NewTransport wraps a network transport for r. Pass the result to Start, then call Attach.
func (r *Replica) NewTransport(t *raft.NetworkTransport) *Transport {
	return newTransport(t, &r.failures)
}

// Attach gives the transport its replica, once raft runs.
func (t *Transport) Attach(r *Replica) { t.rep.Store(r) }

func newTransport(t *raft.NetworkTransport, failures *atomic.Uint64) *Transport {
	out := &Transport{
		NetworkTransport: t, failures: failures,
		rpcs: make(chan raft.RPC), local: make(chan raft.RPC), done: make(chan struct{}),
	}
	go out.dispatchLoop()
	return out
}

// AppendEntriesPipeline implements raft.Transport.
func (t *Transport) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.NetworkTransport.AppendEntriesPipeline(id, target)
	if err != nil {
		return nil, err // raft compares it
	}
	return newPipeline(p), nil
}

// Consumer implements raft.Transport.
func (t *Transport) Consumer() <-chan raft.RPC { return t.rpcs }

// Close implements raft.WithClose.
func (t *Transport) Close() error {
	t.once.Do(func() { close(t.done) })
	return t.NetworkTransport.Close()
}

// dispatchLoop hands requests to raft one at a time, which is how raft handles them anyway.
func (t *Transport) dispatchLoop() {
	for {
		select {
		case rpc := <-t.NetworkTransport.Consumer():
			t.dispatch(rpc)
		case rpc := <-t.local:
			t.dispatch(rpc)
		case <-t.done:
			return
		}
	}
}

// errStore is what a leader hears from a follower that cannot write its log.
var errStore = errors.New("the follower could not write to its raft log")

func (t *Transport) dispatch(rpc raft.RPC) {
	switch req := rpc.Command.(type) {
	case *raft.AppendEntriesRequest:
		t.handleAppend(rpc, req)
	case *raft.InstallSnapshotRequest:
		t.handleInstall(rpc, req)
	case *raft.RequestPreVoteRequest:
		req.RPCHeader = t.maskCandidate(req.RPCHeader)
		t.send(rpc)
	case *raft.RequestVoteRequest:
		req.RPCHeader = t.maskCandidate(req.RPCHeader)
		t.send(rpc)
	default:
		t.send(rpc)
	}
}

// handleAppend passes entries to raft and turns a failed write into an error, so that the leader sends the same
// entries again. Raft itself answers as if the entries did not match. The leader would then go back as far as an old
// snapshot, and the follower would install it and drop entries that it has acknowledged.
func (t *Transport) handleAppend(rpc raft.RPC, req *raft.AppendEntriesRequest) {
	t.resetLogEnd(req)
	if rep := t.rep.Load(); rep != nil {
		req = rep.afterSnapshot(rep.Store.trimToBase(req))
		rpc.Command = req
	}
	if len(req.Entries) == 0 {
		t.send(rpc)
		return
	}
	before := t.failures.Load()
	a, ok := t.call(rpc)
	if !ok {
		return
	}
	if resp, ok := a.Response.(*raft.AppendEntriesResponse); ok && !resp.Success && a.Error == nil && t.failures.Load() != before {
		a.Error = errStore
	}
	rpc.RespChan <- a // buffered
}

// handleInstall passes a snapshot to raft, unless this node already has all of its content: raft would empty the log
// and so drop acknowledged entries.
func (t *Transport) handleInstall(rpc raft.RPC, req *raft.InstallSnapshotRequest) {
	if req.SnapshotVersion > 0 {
		req.ConfigurationIndex = configurationIndex(req.ConfigurationIndex, req.LastLogIndex)
	}
	rep := t.rep.Load()
	if rep == nil {
		t.send(rpc)
		return
	}
	term := rep.Raft.CurrentTerm()
	if req.Term >= term && rep.Store.holds(req.LastLogIndex, req.LastLogTerm) {
		_, err := io.Copy(io.Discard, rpc.Reader) // frees the connection for the next request
		rpc.Respond(&raft.InstallSnapshotResponse{Term: term, Success: err == nil}, err)
		return
	}
	a, ok := t.call(rpc)
	if !ok {
		return
	}
	if resp, ok := a.Response.(*raft.InstallSnapshotResponse); ok && resp.Success && a.Error == nil {
		rep.Store.setBase(req.LastLogIndex, req.LastLogTerm)
		t.stale = rep.Raft.LastIndex() > req.LastLogIndex
	} else if a.Error != nil && !errors.Is(a.Error, raft.ErrRaftShutdown) && rep.Raft.AppliedIndex() < req.LastLogIndex {
		// During a shutdown the snapshot stays, because the state machine may still be restoring it.
		if err := rep.Snapshots.discard(req.LastLogIndex, req.LastLogTerm); err != nil {
			a.Error = errors.Join(a.Error, err)
		}
	}
	rpc.RespChan <- a
}

// configurationIndex returns the raft index of a snapshot's configuration, or the snapshot's own index if the former
// is unknown. A node whose configuration has index 0 never stands for election, and earlier releases wrote such
// snapshots.
func configurationIndex(index, snapshot uint64) uint64 {
	return cmp.Or(index, snapshot)
}

// resetLogEnd makes raft forget a stale last index before it takes entries again. Nothing is written.
func (t *Transport) resetLogEnd(req *raft.AppendEntriesRequest) {
	if !t.stale {
		return
	}
	rep := t.rep.Load()
	rep.Store.resetting.Store(true)
	defer rep.Store.resetting.Store(false)
	a, ok := t.call(raft.RPC{Command: rep.Store.resetEndRequest(req)})
	if resp, is := a.Response.(*raft.AppendEntriesResponse); ok && is && resp.Success && a.Error == nil {
		t.stale = false
	}
}

// call passes a request to raft and waits for the answer. It returns false if the transport closes first.
func (t *Transport) call(rpc raft.RPC) (raft.RPCResponse, bool) {
	answer := make(chan raft.RPCResponse, 1)
	rpc.RespChan = answer
	if !t.send(rpc) {
		return raft.RPCResponse{}, false
	}
	select {
	case a := <-answer:
		return a, true
	case <-t.done:
		return raft.RPCResponse{}, false
	}
}

func (t *Transport) send(rpc raft.RPC) bool {
	select {
	case t.rpcs <- rpc:
		return true
	case <-t.done:
		return false
	}
}

// countedLog counts the writes that failed.
type countedLog struct {
	seam.Log
	failures *atomic.Uint64
}

func (l countedLog) count(err error) error {
	if err != nil {
		l.failures.Add(1)
	}
	return err
}

// StoreLog implements raft.LogStore.
func (l countedLog) StoreLog(e *raft.Log) error { return l.count(l.Log.StoreLog(e)) }

// StoreLogs implements raft.LogStore.
func (l countedLog) StoreLogs(e []*raft.Log) error { return l.count(l.Log.StoreLogs(e)) }

// DeleteRange implements raft.LogStore.
func (l countedLog) DeleteRange(from, to uint64) error { return l.count(l.Log.DeleteRange(from, to)) }

// maskCandidate puts the id of a known voter into a vote request. Raft refuses a candidate that is not a voter in its
// own, possibly outdated, configuration, although the algorithm only compares logs (Ongaro 2014, §4.1). Raft reads the
// id for that check alone and votes for the address. A removed node cannot connect, and raft ignores candidates while
// it hears a leader.
func (t *Transport) maskCandidate(h raft.RPCHeader) raft.RPCHeader {
	rep := t.rep.Load()
	if rep == nil {
		return h
	}
	f := rep.Raft.GetConfiguration()
	if f.Error() != nil {
		return h
	}
	servers := f.Configuration().Servers
	if at := slices.IndexFunc(servers, func(s raft.Server) bool { return s.Suffrage == raft.Voter }); at >= 0 {
		h.ID = []byte(servers[at].ID)
	}
	return h
}

// InstallSnapshot implements raft.Transport. Raft would send the snapshot in one stream and start over after every
// cut, so the follower is asked to fetch the state itself.
func (t *Transport) InstallSnapshot(
	id raft.ServerID, target raft.ServerAddress, args *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader,
) error {
	have, err := uint64(0), error(transport.ErrUnknownRequest)
	if t.OfferState != nil {
		have, err = t.OfferState(id, args.LastLogIndex)
	}
	if errors.Is(err, transport.ErrUnknownRequest) {
		return t.NetworkTransport.InstallSnapshot(id, target, args, resp, data)
	}
	if err != nil {
		return err
	}
	t.ahead.Store(id, have)
	*resp = raft.InstallSnapshotResponse{Term: args.Term, Success: true}
	return nil
}

// AppendEntries implements raft.Transport. A follower that fetched the state is ahead of the snapshot that raft
// believes it sent. Entries that the follower already has are acknowledged here and not sent.
func (t *Transport) AppendEntries(
	id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) error {
	if err := checkSendable(args); err != nil {
		return err
	}
	v, ok := t.ahead.Load(id)
	if !ok || len(args.Entries) == 0 {
		return t.NetworkTransport.AppendEntries(id, target, args, resp)
	}
	have, first := v.(uint64), args.Entries[0].Index
	if last := first + uint64(len(args.Entries)) - 1; last <= have {
		*resp = raft.AppendEntriesResponse{Term: args.Term, LastLog: have, Success: true}
		return nil
	}
	if first <= have {
		rest := *args
		at := args.Entries[have-first]
		rest.PrevLogEntry, rest.PrevLogTerm, rest.Entries = at.Index, at.Term, args.Entries[have-first+1:]
		args = &rest
	}
	err := t.NetworkTransport.AppendEntries(id, target, args, resp)
	if err == nil {
		// After a cut the index must stay. Otherwise raft would resend entries that the follower cannot place, and then walk
		// back through its whole log.
		t.ahead.Delete(id)
	}
	return err
}

// InstallLocal hands raft a snapshot that this node fetched itself, as if the leader had sent it.
func (t *Transport) InstallLocal(ctx context.Context, req *raft.InstallSnapshotRequest, data io.Reader) error {
	answer := make(chan raft.RPCResponse, 1)
	select {
	case t.local <- raft.RPC{Command: req, Reader: data, RespChan: answer}:
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case a := <-answer:
		if resp, ok := a.Response.(*raft.InstallSnapshotResponse); a.Error == nil && (!ok || !resp.Success) {
			return errors.New("raft did not take the snapshot")
		}
		return a.Error
	case <-ctx.Done():
		return ctx.Err()
	}
}
