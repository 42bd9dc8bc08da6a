package replica

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"vigie/cluster/internal/rpc"
	"vigie/cluster/internal/seam"
)

// raftTransport is raft's network transport with three of raft's faults mended:
// pipelines can't lock up, a follower whose disk fails says so, and one that got a
// snapshot goes on behind it.
type Transport struct {
	*raft.NetworkTransport
	// failures counts the writes to this node's raft log that failed.
	failures *atomic.Uint64
	// rep is the node's replica once raft runs.
	rep atomic.Pointer[Replica]

	// stale tells that raft still counts entries behind an installed snapshot that
	// the log does not hold any more; of the goroutine in pass.
	stale bool

	// offer has a follower fetch a state by itself, nil when this node can't; ahead is how
	// far that brought each one.
	OfferState func(id raft.ServerID, index uint64) (uint64, error)
	// ahead maps a raft.ServerID to the index, a uint64, that OfferState brought the follower to.
	ahead sync.Map

	rpcs  chan raft.RPC
	local chan raft.RPC // see take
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

// pass hands requests to raft, which takes them one at a time anyway.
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

// errStore is what a leader hears from a follower that can't write its log.
var errStore = errors.New("the follower could not write to its raft log")

// one passes a request on.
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

// append passes entries on. Raft answers those that it could not store as if they
// did not fit its log. The leader then offers ever older ones, down to a snapshot
// from before what the follower has acknowledged; the follower would take it, drop
// the newer entries, and go on with an older list. As an error, the leader tries
// the same entries again.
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
	rpc.RespChan <- a // it has room for one
}

// install passes a snapshot on, unless this node has all that it holds already:
// raft would empty the log, and with it drop entries that were acknowledged.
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
		_, err := io.Copy(io.Discard, rpc.Reader) // the connection can't be used otherwise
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
		// Not at the stop: the state machine may still be restoring it.
		if err := rep.Snapshots.discard(req.LastLogIndex, req.LastLogTerm); err != nil {
			a.Error = errors.Join(a.Error, err)
		}
	}
	rpc.RespChan <- a
}

// configuredAt is the raft index of a snapshot's configuration, that of the snapshot itself when
// it is not known: a node whose configuration is of index 0 takes itself for one without a cluster
// and never stands for election. Releases until December 2026 handed their state over so, and
// have written such snapshots.
func configurationIndex(index, snapshot uint64) uint64 {
	if index == 0 {
		return snapshot
	}
	return index
}

// forget makes raft forget the old end of its log before it takes entries again.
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

// ask passes a request on and waits for raft's answer.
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

// anyCandidate gives the header under which raft is shown a request for a vote. Raft (v1.8.0)
// refuses a candidate that is no voter by its own configuration, which may be the older one; by the
// algorithm only the logs are compared (Ongaro 2014, §4.1). It reads the id for that check alone, and
// votes for the address. Removed nodes don't get this far, nor do candidates while a leader is heard.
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

// InstallSnapshot implements raft.Transport. Raft would send the snapshot in one go,
// and all of it again after a cut. So the follower fetches the state by itself; one of a
// release that can't gets the snapshot.
func (t *Transport) InstallSnapshot(
	id raft.ServerID, target raft.ServerAddress, args *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader,
) error {
	have, err := uint64(0), error(rpc.ErrUnknownRequest)
	if t.OfferState != nil {
		have, err = t.OfferState(id, args.LastLogIndex)
	}
	if errors.Is(err, rpc.ErrUnknownRequest) {
		return t.NetworkTransport.InstallSnapshot(id, target, args, resp, data)
	}
	if err != nil {
		return err
	}
	t.ahead.Store(id, have)
	*resp = raft.InstallSnapshotResponse{Term: args.Term, Success: true}
	return nil
}

// AppendEntries implements raft.Transport. A follower that fetched its state by itself
// is ahead of the snapshot that raft believes it got: it is sent nothing that it has.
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
		// Not after a cut: raft would offer the same entries again, which the follower can't
		// place, and then go back one by one through all of its log.
		t.ahead.Delete(id)
	}
	return err
}

// take hands raft a snapshot that this node has got by itself.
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
