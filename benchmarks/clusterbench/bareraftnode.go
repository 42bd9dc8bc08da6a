package clusterbench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/rpc"
	"path/filepath"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
)

// The product's settings of the link profile "lan" (cluster/config.go) and of its
// log (cluster/replica).
const (
	heartbeat  = 300 * time.Millisecond
	commit     = 20 * time.Millisecond
	batch      = 64
	rpcTimeout = 10 * time.Second
	segment    = 16 << 20
	cached     = 256
	poolSize   = 3
)

// BareLoad asks for writes: Clients goroutines, each one entry of Bytes after the other. They write for Warm without being counted, and
// then for During.
type BareLoad struct {
	Clients, Bytes int
	Warm, During   time.Duration
}

// ServeBareRaft runs one node in dir, and serves its methods until in ends. It binds a port of its own choice.
func ServeBareRaft(dir, id string, in io.Reader, out io.WriteCloser) error {
	trans, err := raft.NewTCPTransportWithLogger("127.0.0.1:0", nil, poolSize, rpcTimeout, hclog.NewNullLogger())
	if err != nil {
		return fmt.Errorf("bind a port: %w", err)
	}
	n, server := &node{dir: dir, id: id, trans: trans}, rpc.NewServer()
	if err = server.RegisterName("Node", n); err == nil {
		server.ServeConn(pipes{in, out})
	}
	return errors.Join(err, n.close(), trans.Close())
}

// pipes is the connection between a node and the process that started it.
type pipes struct {
	io.Reader
	io.WriteCloser
}

// node is one bare node. Its exported methods are called through net/rpc, one at a time.
type node struct {
	dir, id string
	trans   *raft.NetworkTransport
	log     *wal.WAL
	raft    *raft.Raft
}

// GetAddress tells where the node listens.
func (n *node) GetAddress(_ struct{}, address *string) error {
	*address = string(n.trans.LocalAddr())
	return nil
}

// IsLeader tells whether the node leads with a quorum.
func (n *node) IsLeader(_ struct{}, leads *bool) error {
	if n.raft == nil {
		return errors.New("not started")
	}
	*leads = n.raft.State() == raft.Leader && n.raft.VerifyLeader().Error() == nil
	return nil
}

// Start starts raft with the addresses of all nodes, by id.
func (n *node) Start(peers map[string]string, _ *struct{}) (err error) {
	if n.log, err = wal.Open(filepath.Clean(n.dir), wal.WithSegmentSize(segment)); err != nil {
		return fmt.Errorf("open the log: %w", err)
	}
	cache, err := raft.NewLogCache(cached, n.log)
	if err != nil {
		return fmt.Errorf("cache the log: %w", err)
	}
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(n.id)
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = heartbeat, heartbeat, heartbeat
	c.CommitTimeout, c.MaxAppendEntries, c.BatchApplyCh = commit, batch, true
	c.Logger, c.NoLegacyTelemetry = hclog.NewNullLogger(), true
	var members raft.Configuration
	for id, addr := range peers {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(addr)})
	}
	snaps := raft.NewInmemSnapshotStore()
	if err := raft.BootstrapCluster(c, cache, n.log, snaps, n.trans, members); err != nil {
		return fmt.Errorf("bootstrap: %w", err)
	}
	if n.raft, err = raft.NewRaft(c, &nothing{}, cache, n.log, snaps, n.trans); err != nil {
		return fmt.Errorf("start raft: %w", err)
	}
	return nil
}

// Write writes and waits, as the product's clients do. A write takes from Apply until it is applied on the leader.
func (n *node) Write(l BareLoad, rate *Rate) (err error) {
	payload := make([]byte, l.Bytes)
	for i := range payload {
		payload[i] = byte(i * 131)
	}
	write := func(_, _ int) error { return n.raft.Apply(payload, rpcTimeout).Error() }
	*rate, err = measureRate(context.Background(), l.Clients, l.Warm, l.During, write)
	return err
}

func (n *node) close() error {
	var errs []error
	if n.raft != nil {
		errs = append(errs, n.raft.Shutdown().Error())
	}
	if n.log != nil {
		errs = append(errs, n.log.Close())
	}
	return errors.Join(errs...)
}

// nothing is a state machine without a state.
type nothing struct{}

// Apply implements raft.FSM.
func (*nothing) Apply(*raft.Log) any { return nil }

// Snapshot implements raft.FSM.
func (n *nothing) Snapshot() (raft.FSMSnapshot, error) { return n, nil }

// Restore implements raft.FSM.
func (*nothing) Restore(r io.ReadCloser) error { return r.Close() } // nothing to add

// Persist implements raft.FSMSnapshot.
func (*nothing) Persist(s raft.SnapshotSink) error { return s.Close() } // nothing to add

// Release implements raft.FSMSnapshot.
func (*nothing) Release() {}
