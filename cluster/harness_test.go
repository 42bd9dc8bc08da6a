package cluster_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/goleak"

	"vigie/cluster"
	"vigie/cluster/clustertest"
	"vigie/cluster/fsm"
	"vigie/node"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestMain lets net/http finish its bounded half-second wait before it closes a
// refused connection, and leaves alone what libraries start when they are loaded.
// Everything else that is left counts as a leak.
func TestMain(m *testing.M) {
	goleak.VerifyTestMain(m, goleak.IgnoreCurrent(), goleak.IgnoreAnyFunction("net/http.(*conn).closeWriteAndWait"))
}

// testOrigin owns every test entry.
var testOrigin = watchlist.Origin{Country: "SEN", Authority: "DPAF"}

// fabric is the network between the nodes of a test, with cuts.
type fabric struct {
	mu    sync.Mutex
	cut   map[string]bool
	conns map[net.Conn][2]string
}

func newFabric() *fabric {
	return &fabric{cut: make(map[string]bool), conns: make(map[net.Conn][2]string)}
}

var errCut = errors.New("the test has cut this link")

// dialer is the network as the node at self sees it.
func (f *fabric) dialer(self string) func(context.Context, string, string) (net.Conn, error) {
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		f.mu.Lock()
		cut := f.cut[self] || f.cut[addr]
		f.mu.Unlock()
		if cut {
			return nil, errCut
		}
		c, err := (&net.Dialer{}).DialContext(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		f.mu.Lock()
		defer f.mu.Unlock()
		if f.cut[self] || f.cut[addr] { // cut while it was being made
			return nil, errors.Join(errCut, c.Close())
		}
		f.conns[c] = [2]string{self, addr}
		return c, nil
	}
}

// isolate cuts a node off from all others, and breaks its connections.
func (f *fabric) isolate(addr string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.cut[addr] = true
	for c, ends := range f.conns {
		if ends[0] == addr || ends[1] == addr {
			c.Close()
			delete(f.conns, c)
		}
	}
}

func (f *fabric) heal(addr string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.cut, addr)
}

// testNode is one member; node is nil while it is stopped.
type testNode struct {
	c    *testCluster
	dir  string
	addr string
	node *node.Node
}

// testCluster is some nodes in this process, over loopback.
type testCluster struct {
	t       testing.TB
	dir     string
	keys    atomic.Int64
	net     *fabric
	tune    func(*cluster.Config)
	options node.Options
	nodes   []*testNode
	// indexes makes the derived indexes of a node that starts, nil for none.
	indexes func(*testNode) []fsm.Index
}

// newCluster starts size voters. tune may change each node's configuration.
func newCluster(t testing.TB, size int, tune func(*cluster.Config)) *testCluster {
	t.Helper()
	return newClusterWith(t, size, tune, nil)
}

// newClusterWith is newCluster with derived indexes.
func newClusterWith(t testing.TB, size int, tune func(*cluster.Config), indexes func(*testNode) []fsm.Index) *testCluster {
	t.Helper()
	return newClusterWithOptions(t, size, tune, node.Options{}, indexes)
}

// newClusterWithOptions is newClusterWith with options for the services.
func newClusterWithOptions(
	t testing.TB, size int, tune func(*cluster.Config), options node.Options, indexes func(*testNode) []fsm.Index,
) *testCluster {
	t.Helper()
	// The folder first: it is removed after the nodes have stopped.
	c := &testCluster{t: t, dir: t.TempDir(), net: newFabric(), tune: tune, options: options, indexes: indexes}
	t.Cleanup(c.stopAll)
	first := c.slot()
	if _, err := offline.Init(ctxFor(t), offline.InitConfig{DataDir: first.dir, Origin: testOrigin, Name: "n0"}); err != nil {
		t.Fatal(err)
	}
	first.start()
	c.leader()
	for range size - 1 {
		c.join(watchlist.NodeVoter)
	}
	c.waitVoters(size)
	return c
}

// patience is how long anything may take: the machine may have much else to do.
const patience = time.Minute

// ctxFor bounds a step of a test.
func ctxFor(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	t.Cleanup(cancel)
	return ctx
}

func (c *testCluster) slot() *testNode {
	n := &testNode{c: c, dir: filepath.Join(c.dir, fmt.Sprint(len(c.nodes)))}
	c.nodes = append(c.nodes, n)
	return n
}

// join adds a node, starts it, and waits until raft replicates to it.
func (c *testCluster) join(role watchlist.NodeRole) *testNode {
	c.t.Helper()
	n := c.slot()
	c.eventually("the new node is not admitted", func() bool {
		err := n.joins(c.token(role))
		if err != nil && !passes(err) {
			c.t.Fatal(err)
		}
		return err == nil
	})
	n.start()
	c.eventually("raft does not replicate to the new node", func() bool {
		return slices.ContainsFunc(n.node.Cluster.Replica.Servers(), func(s raft.Server) bool {
			return s.ID == raft.ServerID(n.node.Cluster.ID())
		})
	})
	return n
}

func (c *testCluster) token(role watchlist.NodeRole) string {
	c.t.Helper()
	var tok string
	c.eventually("no join token", func() bool { // a busy machine may elect another leader
		var err error
		tok, err = c.leader().node.Cluster.Members.NewToken(ctxFor(c.t), role, 0)
		if err != nil && !passes(err) && !errors.Is(err, watchlist.ErrDiverged) { // such a leader gives way
			c.t.Fatal(err)
		}
		return err == nil
	})
	return tok
}

func (n *testNode) joins(token string) error {
	return cluster.Join(ctxFor(n.c.t), cluster.JoinConfig{Token: token, DataDir: n.dir, Name: fmt.Sprintf("n%d", len(n.c.nodes)-1)})
}

func (n *testNode) obtain(token string) {
	n.c.t.Helper()
	must(n.c.t, n.joins(token))
}

// start opens the node, on its old address if it had one.
func (n *testNode) start() {
	n.c.t.Helper()
	must(n.c.t, n.tryStart())
}

func (n *testNode) tryStart() error { return n.startWithin(context.Background()) }

func (n *testNode) startWithin(ctx context.Context) error {
	if n.addr == "" {
		// Nobody else gets it while the node is stopped.
		addrs, release, err := clustertest.Reserve(1)
		if err != nil {
			return err
		}
		n.c.t.Cleanup(release)
		n.addr = addrs[0]
	}
	ln, err := net.Listen("tcp", n.addr)
	if err != nil {
		return err
	}
	cfg := cluster.Config{
		DataDir: n.dir, Listener: ln, ClusterAdvertise: n.addr, Dial: n.c.net.dialer(n.addr),
		Logger: testLogger(),
	}
	cfg.SetSlack(3)
	if n.c.tune != nil {
		n.c.tune(&cfg)
	}
	var indexes []fsm.Index
	if n.c.indexes != nil {
		indexes = n.c.indexes(n)
	}
	node, err := node.Open(ctx, cfg, n.c.options, indexes)
	if err != nil {
		return errors.Join(err, ln.Close())
	}
	n.node = node
	return nil
}

// testLogger is silent unless VIGIE_TEST_LOG is set.
func testLogger() *slog.Logger {
	if os.Getenv("VIGIE_TEST_LOG") == "" {
		return slog.New(slog.DiscardHandler)
	}
	return slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelDebug}))
}

// stop shuts the node down in good order.
func (n *testNode) stop() {
	n.c.t.Helper()
	if n.node == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	if err := n.node.Cluster.Shutdown(ctx); err != nil {
		n.c.t.Errorf("shutdown: %v", err)
	}
	n.node = nil
}

// stopAll stops the followers first, so that the leader loses its quorum last.
func (c *testCluster) stopAll() {
	var wg sync.WaitGroup
	for _, n := range c.nodes {
		wg.Go(n.stop)
	}
	wg.Wait()
}

func (c *testCluster) running() []*testNode {
	var out []*testNode
	for _, n := range c.nodes {
		if n.node != nil {
			out = append(out, n)
		}
	}
	return out
}

// eventually waits for a condition that no signal tells of.
func (c *testCluster) eventually(what string, ok func() bool) {
	c.t.Helper()
	deadline := time.Now().Add(2 * patience)
	for !ok() {
		if time.Now().After(deadline) {
			c.t.Fatalf("timeout: %s", what)
		}
		time.Sleep(5 * time.Millisecond)
	}
}

// leader waits for a node that leads with a quorum.
func (c *testCluster) leader() *testNode {
	c.t.Helper()
	var found *testNode
	c.eventually("no leader", func() bool {
		for _, n := range c.running() {
			c.net.mu.Lock()
			cut := c.net.cut[n.addr]
			c.net.mu.Unlock()
			if !cut && n.node.Cluster.Leads() && n.node.Cluster.Replica.Raft.VerifyLeader().Error() == nil {
				found = n
				return true
			}
		}
		return false
	})
	return found
}

// split gives the leader and the other running nodes, as of one moment.
func (c *testCluster) split() (leader *testNode, others []*testNode) {
	c.t.Helper()
	leader = c.leader()
	for _, n := range c.running() {
		if n != leader {
			others = append(others, n)
		}
	}
	return leader, others
}

func (c *testCluster) followers() []*testNode {
	c.t.Helper()
	_, others := c.split()
	return others
}

func (c *testCluster) waitVoters(want int) {
	c.t.Helper()
	c.eventually(fmt.Sprintf("%d voters", want), func() bool {
		voters := 0
		for _, m := range c.leader().node.Cluster.Status().Members {
			if m.Voting {
				voters++
			}
		}
		return voters == want
	})
}

// put proposes a new entry on a node.
func (n *testNode) put(i int) (command.Result, error) {
	return n.do("tester", command.EntryPut{Op: command.OpCreate, Entry: testEntry(i)})
}

// do proposes a command on a node, as the API does: with an idempotency key, so that it is
// tried again by itself when a leader is lost on the way.
func (n *testNode) do(actor string, b command.Body) (command.Result, error) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	env := command.New(actor, b)
	env.IdemKey, env.IdemHash = fmt.Sprint(n.c.keys.Add(1)), make([]byte, 32)
	for {
		res, err := n.node.Cluster.Propose(ctx, env)
		if ctx.Err() != nil || !passes(err) {
			return res, err
		}
	}
}

// passes reports whether a step failed only because a busy machine kept a leader from being heard,
// or its disk from answering, for a while: whoever may take it twice takes it again.
func passes(err error) bool {
	return errors.Is(err, watchlist.ErrNoLeader) || errors.Is(err, watchlist.ErrOutcomeUnknown) || errors.Is(err, watchlist.ErrDiskStuck)
}

func (n *testNode) mustPut(i int) command.Result {
	n.c.t.Helper()
	res, err := n.put(i)
	if err != nil {
		n.c.t.Fatalf("put %d: %v", i, err)
	}
	if res.Code != command.OK {
		n.c.t.Fatalf("put %d: %s %v", i, res.Code, res.Fields)
	}
	return res
}

// waitEntry waits until the node's registry holds an entry.
func (n *testNode) waitEntry(i int) {
	n.c.t.Helper()
	n.c.eventually(fmt.Sprintf("entry %d does not arrive", i), func() bool {
		_, err := n.node.Cluster.Registry().Entry(testEntry(i).ID)
		return err == nil
	})
}

// sameState waits until all running nodes are at one index, which holds all that was written
// before, and checks that they have one hash there. Nodes write by themselves now and then.
func (c *testCluster) sameState() {
	c.t.Helper()
	var least uint64
	c.eventually("the leader can't prove itself", func() bool {
		l := c.leader().node
		err := l.Cluster.Linearizable(ctxFor(c.t))
		least = l.Cluster.Replica.FSM.Applied()
		return err == nil
	})
	c.eventually("the nodes don't come to one index", func() bool {
		all := c.running()
		index, hash := all[0].node.Cluster.Replica.FSM.Stamp()
		for _, n := range all[1:] {
			i, h := n.node.Cluster.Replica.FSM.Stamp()
			if i == index && h != hash {
				c.t.Fatalf("node %s: hash %s at index %d, node %s has %s", n.addr, h, i, all[0].addr, hash)
			}
			if i != index {
				return false
			}
		}
		return index >= least
	})
}

// testEntry is a valid entry with planted personal data.
func testEntry(i int) watchlist.Entry {
	v := make([]float32, 128)
	for k := range v {
		v[k] = float32(i+1) + float32(k)/128
	}
	return watchlist.Entry{
		ID:     watchlist.NewEntryID("SEN", fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", i)),
		Origin: testOrigin, Category: watchlist.CategorySmuggler, Action: watchlist.ActionArrest, Status: watchlist.StatusActive,
		Names:      []watchlist.Name{{Kind: watchlist.NamePrimary, Full: fmt.Sprintf("PLANTEDNAME Personne%d", i)}},
		Documents:  []watchlist.Document{{Type: "passport", Number: fmt.Sprintf("PLANTEDNUMBER%d", i), Issuer: "SEN"}},
		Faces:      []watchlist.Face{{ID: "f1", Template: watchlist.EncodeTemplate(v), Model: "m1"}},
		LegalBasis: "law", Offence: "offence", CaseReference: "case",
		Issued: 1, ReviewBy: 2, ExpiresAt: 4_000_000_000_000, Specimen: true,
	}
}
