package cluster_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster"
	"vigie/cluster/clustertest"
	"vigie/cluster/member"
	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/internal/testkit"
	"vigie/node"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestNonvoter(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	edge := c.join(watchlist.NodeNonvoter)
	res := edge.mustPut(1) // forwarded
	must(t, edge.node.Cluster.WaitIndex(ctxFor(t), res.Index))
	if err := edge.node.Cluster.Linearizable(ctxFor(t)); err != nil {
		t.Error(err)
	}
	for _, s := range c.leader().node.Cluster.Replica.Servers() {
		if s.ID == raft.ServerID(edge.node.Cluster.ID()) && s.Suffrage != raft.Nonvoter {
			t.Errorf("the nonvoter became %s", s.Suffrage)
		}
	}
	// Its loss does not matter.
	edge.stop()
	c.leader().mustPut(2)
	edge.start()
	edge.waitEntry(2)
	c.sameState()
}

func TestRemovedMemberIsRefused(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	_, others := c.split()
	gone, other := others[0], others[1]
	id := gone.node.Cluster.ID()
	other.removes(id)
	for _, n := range c.running() {
		if n == gone {
			continue
		}
		c.eventually("the member is gone everywhere", func() bool {
			_, err := n.node.Cluster.Registry().Member(id)
			return errors.Is(err, watchlist.ErrNotFound) && len(n.node.Cluster.Replica.Servers()) == 2
		})
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		err := gone.node.Cluster.AskForProgress(ctx, n.node.Cluster.ID())
		cancel()
		if err == nil {
			t.Error("a removed member is still answered")
		}
	}
	// What it knew stays readable, and is marked as old.
	c.eventually("the removed node knows that it is cut off", func() bool { return !gone.node.Cluster.Stamp().Connected })
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	if _, err := gone.node.Cluster.Propose(ctx, command.New("t", command.EntryPut{Op: command.OpCreate, Entry: testEntry(5)})); err == nil {
		t.Error("a removed member wrote")
	}
	c.eventually("the removed node does not say so", func() bool {
		return gone.node.Cluster.Status().Quorum.Advice == member.ShutOutAdvice
	})
	gone.stop()
	gone.start() // a restart brings it no access
	time.Sleep(300 * time.Millisecond)
	c.leader().mustPut(1)
	if got := len(c.leader().node.Cluster.Replica.Servers()); got != 2 {
		t.Errorf("%d raft servers, want 2", got)
	}
	if _, err := gone.node.Cluster.Registry().Entry(testEntry(1).ID); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("a removed member got a new entry: %v", err)
	}
	if err := c.leader().node.Cluster.Members.Remove(ctxFor(t), id); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("removing it again: %v, want ErrNotFound", err)
	}
}

// removes takes a member out of the cluster.
func (n *testNode) removes(id watchlist.NodeID) {
	n.c.t.Helper()
	n.c.eventually("the member is not removed", func() bool {
		err := n.node.Cluster.Members.Remove(ctxFor(n.c.t), id)
		if err != nil && !passes(err) && !errors.Is(err, watchlist.ErrMemberAway) && !errors.Is(err, watchlist.ErrNotFound) { // by a try before
			n.c.t.Fatal(err)
		}
		return err == nil || errors.Is(err, watchlist.ErrNotFound)
	})
}

func TestRemoveLeader(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	old, others := c.split()
	by := others[0]
	by.removes(old.node.Cluster.ID())
	if c.leader() == old {
		t.Error("the removed node leads")
	}
	by.mustPut(1)
}

// TestLeaderLosesItsRecord: a leader that must take itself out, since leadership came back to
// it meanwhile, goes on like every removed node: it answers, says so, and ends in good order.
func TestLeaderLosesItsRecord(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	old, others := c.split()
	// As a leader of an earlier release does it: see RemoveFromRaft.
	if res, err := old.node.Cluster.Proposer.Apply(ctxFor(t), command.New(replica.NodeActor, command.MemberDrop{ID: old.node.Cluster.ID()}), nil); err != nil || res.Code != command.OK {
		t.Fatal(res.Code, err)
	}
	c.eventually("another node leads", func() bool { return others[0].node.Cluster.Leads() || others[1].node.Cluster.Leads() })
	others[0].mustPut(1)
	c.eventually("the removed node says so", func() bool { return old.node.Cluster.Status().Quorum.Advice == member.ShutOutAdvice })
	trans := old.node.Cluster.Transport()
	old.stop()
	if !trans.IsShutdown() {
		t.Error("raft's transport was left open")
	}
}

func TestRemoveKeepsQuorum(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	f := c.followers()
	id := f[0].node.Cluster.ID()
	f[1].stop()
	if err := c.leader().node.Cluster.Members.Remove(ctxFor(t), id); !errors.Is(err, watchlist.ErrMemberAway) {
		t.Errorf("a removal that would stop the cluster: %v, want ErrMemberAway", err)
	}
	c.leader().mustPut(1)
}

func TestTokens(t *testing.T) {
	t.Parallel()
	var skip atomic.Int64 // the cluster's clock runs ahead by this
	c := newCluster(t, 1, func(cfg *cluster.Config) {
		cfg.Now = func() time.Time { return time.Now().Add(time.Duration(skip.Load())) }
		cfg.Seams.Uptime = func() time.Duration { return cluster.ReadUptime() + time.Duration(skip.Load()) }
	})
	leader := c.leader().node
	join := func(token string) error {
		return cluster.Join(ctxFor(t), cluster.JoinConfig{Token: token, DataDir: filepath.Join(t.TempDir(), "d")})
	}
	used := c.token(watchlist.NodeVoter)
	must(t, join(used))
	ended, err := leader.Cluster.Members.NewToken(ctxFor(t), watchlist.NodeVoter, 0)
	must(t, err)
	skip.Store(int64(pki.TokenDefaultLife))
	good, err := pki.ParseToken(c.token(watchlist.NodeNonvoter))
	must(t, err)
	secret, otherRole, otherCA := good, good, good
	secret.Secret = bytes.Repeat([]byte{7}, 32)
	otherRole.Role = watchlist.NodeVoter
	otherCA.CAHash = bytes.Repeat([]byte{7}, 32)
	for name, c := range map[string]struct {
		token string
		want  error
	}{
		"used":         {used, transport.ErrTokenRefused},
		"ended":        {ended, transport.ErrTokenRefused},
		"other secret": {text(t, secret), transport.ErrTokenRefused},
		"other role":   {text(t, otherRole), transport.ErrTokenRefused},
		"other CA":     {text(t, otherCA), nil},
		"cut":          {used[:len(used)/2], pki.ErrBadToken},
		"no token":     {"vigie1." + base64.RawURLEncoding.EncodeToString([]byte("x")), pki.ErrBadToken},
	} {
		err := join(c.token)
		if err == nil || c.want != nil && !errors.Is(err, c.want) {
			t.Errorf("%s: error = %v, want %v", name, err, c.want)
		}
	}
	// None of the failures used up the good token.
	if err := join(text(t, good)); err != nil {
		t.Errorf("the good token: %v", err)
	}
	for _, ttl := range []time.Duration{-1, 25 * time.Hour} {
		if _, err := leader.Cluster.Members.NewToken(ctxFor(t), watchlist.NodeVoter, ttl); err == nil {
			t.Errorf("a token of %s was made", ttl)
		}
	}
	if _, err := leader.Cluster.Members.NewToken(ctxFor(t), "chief", 0); err == nil {
		t.Error("a token of an unknown role was made")
	}
}

func text(t *testing.T, tok pki.Token) string {
	t.Helper()
	s, err := tok.Text()
	must(t, err)
	return s
}

// deafConn loses what comes once a request was written to it, behind the handshake's two writes.
type deafConn struct {
	net.Conn
	writes atomic.Int32
}

func (c *deafConn) Write(b []byte) (int, error) {
	c.writes.Add(1)
	return c.Conn.Write(b)
}

func (c *deafConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if c.writes.Load() > 2 {
		return 0, errors.Join(io.ErrUnexpectedEOF, c.Close())
	}
	return n, err
}

// TestJoinOverABreakingLink: a new node whose connection breaks while it waits for the answer asks
// again. Another token would not help: its name and place are taken.
func TestJoinOverABreakingLink(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	var dials atomic.Int32
	dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, network, addr)
		if err == nil && dials.Add(1) == 1 {
			return &deafConn{Conn: conn}, nil
		}
		return conn, err
	}
	must(t, cluster.Join(ctxFor(t), cluster.JoinConfig{
		Token: c.token(watchlist.NodeVoter), DataDir: t.TempDir(), Name: "n1", Dial: dial,
	}))
	if list, err := c.leader().node.Cluster.Registry().Members(); err != nil || len(list) != 2 || dials.Load() != 2 {
		t.Errorf("%d members after %d connections, %v", len(list), dials.Load(), err)
	}
}

func TestFailedJoinLeavesNothing(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	good := c.token(watchlist.NodeVoter)
	tok, err := pki.ParseToken(good)
	must(t, err)
	tok.Secret = make([]byte, 32)
	dir := filepath.Join(t.TempDir(), "d")
	if err := cluster.Join(ctxFor(t), cluster.JoinConfig{Token: text(t, tok), DataDir: dir}); err == nil {
		t.Fatal("a wrong token was accepted")
	}
	list, err := os.ReadDir(dir)
	must(t, err)
	for _, e := range list {
		if e.Name() != "lock" {
			t.Errorf("%s was left behind", e.Name())
		}
	}
	if err := cluster.Join(ctxFor(t), cluster.JoinConfig{Token: good, DataDir: dir}); err != nil {
		t.Errorf("joining into the same folder: %v", err)
	}
	if err := cluster.Join(ctxFor(t), cluster.JoinConfig{Token: good, DataDir: dir}); !errors.Is(err, datadir.ErrNotEmpty) {
		t.Errorf("joining twice: %v, want ErrNotEmpty", err)
	}
}

func TestJoinThroughFollower(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	tok, err := pki.ParseToken(c.token(watchlist.NodeVoter))
	must(t, err)
	tok.Addresses = []string{"127.0.0.1:1", c.followers()[0].addr}
	n := c.slot()
	n.obtain(text(t, tok))
	n.start()
	c.waitVoters(4)
	n.mustPut(1)
}

// TestLateMemberIsLetIn: a node that was off while a newer one joined and became
// the leader must accept that leader.
func TestLateMemberIsLetIn(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	away := c.followers()[0]
	away.stop()
	fresh := c.join(watchlist.NodeVoter)
	c.waitVoters(4)
	c.transferTo(fresh)
	fresh.mustPut(1)
	away.start()
	away.waitEntry(1)
	c.sameState()
}

func TestForeignNodesAreRefused(t *testing.T) {
	t.Parallel()
	a, b := newCluster(t, 1, nil), newCluster(t, 1, nil)
	target, stranger := a.nodes[0], b.nodes[0]
	for _, proto := range []string{transport.ProtoNode, transport.ProtoRaft} {
		cert := stranger.node.Cluster.Identity.Certificate()
		if err := connect(target.addr, proto, cert); err == nil {
			t.Errorf("%s: a node of another cluster was let in", proto)
		}
		// The same names under another authority.
		ca, err := pki.NewAuthority(target.node.Cluster.Identity.Cluster, time.Now())
		must(t, err)
		key, err := pki.NewKey()
		must(t, err)
		leaf, err := ca.SignNode(&key.PublicKey, target.node.Cluster.Identity.Cluster, target.node.Cluster.ID(), time.Now())
		must(t, err)
		if err := connect(target.addr, proto, tls.Certificate{Certificate: [][]byte{leaf.Raw}, PrivateKey: key}); err == nil {
			t.Errorf("%s: a certificate of a foreign authority was let in", proto)
		}
		// The right authority, a member's id, another key: pinning.
		own, err := target.node.Cluster.Identity.Authority()
		must(t, err)
		leaf, err = own.SignNode(&key.PublicKey, target.node.Cluster.Identity.Cluster, target.node.Cluster.ID(), time.Now())
		must(t, err)
		if err := connect(target.addr, proto, tls.Certificate{Certificate: [][]byte{leaf.Raw}, PrivateKey: key}); err == nil {
			t.Errorf("%s: a key that is not pinned was let in", proto)
		}
	}
	a.leader().mustPut(1)
}

// connect reports whether the server closes a TLS connection at once.
func connect(addr, proto string, cert tls.Certificate) error {
	c, err := tls.Dial("tcp", addr, &tls.Config{InsecureSkipVerify: true, NextProtos: []string{proto}, Certificates: []tls.Certificate{cert}})
	if err != nil {
		return err
	}
	defer c.Close()
	// A busy server takes its time to refuse; whom it lets in, it gives ten seconds.
	c.SetReadDeadline(time.Now().Add(8 * time.Second))
	_, err = c.Read(make([]byte, 1))
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return nil
	}
	return err
}

func TestInitRefusals(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "d")
	bad := command.New("t", command.UserPut{})
	if _, err := offline.Init(ctxFor(t), offline.InitConfig{
		DataDir: dir, Origin: testOrigin, Commands: []command.Envelope{bad},
	}); err == nil {
		t.Error("a refused first command did not stop Init")
	}
	if _, err := offline.Init(ctxFor(t), offline.InitConfig{DataDir: dir}); err == nil {
		t.Error("a cluster without an origin was made")
	}
	if _, err := node.Open(context.Background(), cluster.Config{
		DataDir: dir, ClusterListen: "127.0.0.1:0",
	}, node.Options{}, nil); !errors.Is(err, datadir.ErrNoIdentity) {
		t.Errorf("Open of an empty folder: %v, want ErrNoIdentity", err)
	}
	res, err := offline.Init(ctxFor(t), offline.InitConfig{DataDir: dir, Origin: testOrigin})
	if err != nil || res.Cluster == "" || res.Node == "" || len(res.AuthorityHash) != 64 {
		t.Fatalf("Init into the same folder after failures: %+v, %v", res, err)
	}
	if _, err := offline.Init(ctxFor(t), offline.InitConfig{DataDir: dir, Origin: testOrigin}); !errors.Is(err, datadir.ErrNotEmpty) {
		t.Errorf("Init twice: %v, want ErrNotEmpty", err)
	}
	// A key is never overwritten.
	other := filepath.Join(t.TempDir(), "d")
	if _, err := offline.Init(ctxFor(t), offline.InitConfig{DataDir: other, Origin: testOrigin, NodeKeyFile: filepath.Join(dir, "keys", "node.key")}); !errors.Is(err, fs.ErrExist) {
		t.Errorf("Init over a key: %v, want ErrExist", err)
	}
}

func TestTwoProcessesOnOneFolder(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	_, err := node.Open(context.Background(), cluster.Config{DataDir: c.nodes[0].dir, ClusterListen: "127.0.0.1:0"}, node.Options{}, nil)
	if !errors.Is(err, datadir.ErrInUse) {
		t.Errorf("second Open: %v, want ErrInUse", err)
	}
	c.nodes[0].mustPut(1)
}

func TestKeysOnAnotherMedium(t *testing.T) {
	t.Parallel()
	dir, stick := filepath.Join(t.TempDir(), "d"), t.TempDir()
	ic := offline.InitConfig{
		DataDir: dir, Origin: testOrigin,
		NodeKeyFile: filepath.Join(stick, "n"), ClusterKeyFile: filepath.Join(stick, "c"),
	}
	if _, err := offline.Init(ctxFor(t), ic); err != nil {
		t.Fatal(err)
	}
	cfg := cluster.Config{DataDir: dir, ClusterListen: "127.0.0.1:0", NodeKeyFile: ic.NodeKeyFile, ClusterKeyFile: ic.ClusterKeyFile}
	n, err := node.Open(context.Background(), cfg, node.Options{}, nil)
	must(t, err)
	must(t, n.Cluster.Shutdown(ctxFor(t)))
	if _, err := os.Stat(filepath.Join(dir, "keys")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("there is a key folder on the disk: %v", err)
	}
	cfg.NodeKeyFile = ""
	if _, err := node.Open(context.Background(), cfg, node.Options{}, nil); err == nil || strings.Contains(err.Error(), "panic") {
		t.Errorf("Open without the key: %v, want an error", err)
	}
}

// TestAllNodesMove: nodes that all get other addresses at once find each other where the
// configuration says, and know the new addresses from then on.
func TestAllNodesMove(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	moved := map[string]string{}
	c := newCluster(t, 3, func(cfg *cluster.Config) { cfg.Moved = moved })
	c.leader().mustPut(1)
	c.stopAll()
	addrs, release, err := clustertest.Reserve(3)
	must(t, err)
	t.Cleanup(release)
	for i, n := range c.nodes {
		n.addr = addrs[i]
		moved[fmt.Sprintf("n%d", i)] = n.addr
	}
	for _, n := range c.nodes {
		n.start()
	}
	c.leader().mustPut(2)
	c.eventually("the new addresses", func() bool {
		list, err := c.leader().node.Cluster.Replica.Registry.Members()
		return err == nil && !slices.ContainsFunc(list, func(m watchlist.Member) bool { return moved[m.Name] != m.ClusterAddr })
	})
}

func TestCertificateIsRenewed(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.nodes[0]
	n.mustPut(1)
	before := n.node.Cluster.Identity.Certificate().Leaf
	n.stop()
	later := time.Now().Add(pki.NodeLife + time.Hour) // ended while the node was off
	c.tune = func(cfg *cluster.Config) { cfg.Now = func() time.Time { return later } }
	n.start()
	after := n.node.Cluster.Identity.Certificate().Leaf
	if !after.NotAfter.After(later) || pki.SPKI(after) != pki.SPKI(before) {
		t.Errorf("certificate to %s with SPKI %s; want a later one with the same key", after.NotAfter, pki.SPKI(after))
	}
	c.leader()
	n.mustPut(2)
}

// TestEndOfTheAuthorityIsTold: no certificate counts for longer than its authority, whatever it
// says, so that the node's alert comes before all nodes refuse each other.
func TestEndOfTheAuthorityIsTold(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.nodes[0]
	ends := n.node.Cluster.Identity.Authorities().Current.NotAfter
	n.stop()
	c.tune = func(cfg *cluster.Config) { cfg.Now = func() time.Time { return ends.Add(-20 * 24 * time.Hour) } }
	n.start()
	if got := time.UnixMilli(n.node.Cluster.Status().CertificateEnds); got.After(ends) {
		t.Errorf("the certificate is said to be good until %s, its authority ends on %s", got, ends)
	}
}

func TestAPICertificate(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	cert, ca, err := c.nodes[0].node.Cluster.APICertificate([]string{"localhost", "127.0.0.1"})
	must(t, err)
	if err := cert.Leaf.VerifyHostname("127.0.0.1"); err != nil || !bytes.Contains(ca, []byte("BEGIN CERTIFICATE")) {
		t.Errorf("certificate: %v; authority: %d bytes", err, len(ca))
	}
	if err := connect(c.nodes[0].addr, transport.ProtoNode, cert); err == nil {
		t.Error("an API certificate was let in as a node")
	}
}

// TestJoinSparesTheToken: a key file that is in the way costs no token.
func TestJoinSparesTheToken(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	jc := cluster.JoinConfig{Token: c.token(watchlist.NodeNonvoter), DataDir: filepath.Join(c.dir, "new"), NodeKeyFile: filepath.Join(c.dir, "node.key")}
	must(t, os.WriteFile(jc.NodeKeyFile, nil, 0o600))
	if err := cluster.Join(ctxFor(t), jc); !errors.Is(err, os.ErrExist) {
		t.Errorf("%v, want os.ErrExist", err)
	}
	must(t, os.Remove(jc.NodeKeyFile))
	if err := cluster.Join(ctxFor(t), jc); err != nil {
		t.Error(err)
	}
}
