package cluster_test

import (
	"context"
	"crypto/hpke"
	"crypto/rand"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"testing"
	"time"

	"golang.org/x/mod/sumdb/note"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/internal/durable"
	"vigie/internal/testkit"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func (n *testNode) recover(reason, confirm string) (*offline.RecoverPlan, bool, error) {
	cfg := cluster.Config{DataDir: n.dir, Dial: n.c.net.dialer(n.addr)}
	return offline.Recover(ctxFor(n.c.t), offline.RecoverConfig{Config: cfg, Reason: reason, Confirm: confirm})
}

// refuses checks that a stopped node is not recovered.
func (n *testNode) refuses(what string, want error) {
	n.c.t.Helper()
	plan, done, err := n.recover("test", "commit 0 changes and forget")
	if done || !errors.Is(err, want) {
		n.c.t.Errorf("%s: %+v %v %v", what, plan, done, err)
	}
}

// TestRecover: of four voters and a nonvoter two voters are lost for good, with a
// write under way that the leader could not commit. The leader carries on with it,
// and with the members that are left.
func TestRecover(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 4, nil)
	edge := c.join(watchlist.NodeNonvoter)
	for i := range 20 {
		c.leader().mustPut(i)
	}
	c.sameState()
	lead := c.leader()
	var lost, kept []*testNode
	for _, n := range c.followers() {
		if n != edge && len(lost) < 2 {
			lost = append(lost, n)
		} else {
			kept = append(kept, n)
		}
	}
	// Nobody is lost yet.
	lead.stop()
	lead.refuses("with a leader elsewhere", offline.ErrQuorumLives)
	lead.start()
	c.waitVoters(4)
	lead = c.transferTo(lead)

	c.eventually("the leader notices first that it has no quorum", func() bool {
		for _, n := range append(lost, kept...) {
			c.net.isolate(n.addr)
		}
		// Without a time limit: what is in doubt then is in the leader's log.
		_, err := lead.node.Cluster.Propose(ctxFor(t), command.New("tester", command.EntryPut{Op: command.OpCreate, Entry: testEntry(100)}))
		if errors.Is(err, watchlist.ErrOutcomeUnknown) {
			return true
		}
		if !errors.Is(err, watchlist.ErrNoLeader) {
			t.Fatalf("a write without a quorum: %v", err)
		}
		for _, n := range append(lost, kept...) {
			c.net.heal(n.addr)
		}
		c.transferTo(lead)
		return false
	})
	for _, n := range lost {
		n.stop()
	}
	for _, n := range append(lost, kept...) {
		c.net.heal(n.addr)
	}
	if _, _, err := lead.recover("test", ""); !errors.Is(err, datadir.ErrInUse) {
		t.Errorf("a running node: %v", err)
	}
	lead.stop()

	var plan *offline.RecoverPlan
	c.eventually("those that are left don't answer", func() bool {
		var done bool
		var err error
		if plan, done, err = lead.recover("", ""); err != nil || done {
			t.Fatal(plan, done, err)
		}
		stays := 0
		for _, m := range plan.Members {
			if m.Stays {
				stays++
			}
		}
		return stays == 2
	})
	if len(plan.Commits) != 1 || plan.Commits[0].Subjects[0] != string(testEntry(100).ID) || plan.Commits[0].Actor != "tester" {
		t.Errorf("%+v", plan.Commits)
	}
	if len(plan.Members) != 4 {
		t.Errorf("%+v", plan.Members)
	}
	for _, bad := range [][2]string{{"test", "yes"}, {"", plan.Words()}} {
		if _, done, err := lead.recover(bad[0], bad[1]); done || !errors.Is(err, offline.ErrNotConfirmed) {
			t.Errorf("%q: %v %v", bad, done, err)
		}
	}
	c.eventually("the plan changes again and again", func() bool { // a busy machine may keep a member from answering
		_, done, err := lead.recover("both halls burnt", plan.Words())
		if err != nil && !errors.Is(err, offline.ErrNotConfirmed) {
			t.Fatal(err)
		}
		return done
	})
	lead.start()
	lead.waitEntry(100)
	c.waitVoters(2)
	c.leader().mustPut(200)
	c.eventually("the nodes don't agree", func() bool {
		index, hash := lead.node.Cluster.Replica.FSM.Stamp()
		for _, n := range kept {
			if i, h := n.node.Cluster.Replica.FSM.Stamp(); i != index || h != hash {
				return false
			}
		}
		return true
	})
	if got, err := lead.node.Cluster.Registry().Members(); err != nil || len(got) != 3 {
		t.Errorf("%+v %v", got, err)
	}
	if err := lead.node.Cluster.Registry().Verify(t.Context()); err != nil {
		t.Error(err)
	}
	// One that was given up is refused, and can't be recovered beside the cluster.
	lost[0].refuses("a node that was given up", offline.ErrQuorumLives)
	if lost[0].tryStart() == nil {
		time.Sleep(time.Second)
		if _, err := lost[0].node.Cluster.Replica.Registry.Entry(testEntry(200).ID); err == nil || lost[0].node.Cluster.Stamp().Connected {
			t.Error("a node that was given up takes part")
		}
	}
}

// transferTo makes a node the leader.
func (c *testCluster) transferTo(n *testNode) *testNode {
	c.t.Helper()
	c.eventually("the wanted node does not lead", func() bool {
		now := c.leader()
		if now != n { // a busy machine may elect another one: the next try tells
			_ = now.node.Cluster.Members.TransferLeadership(ctxFor(c.t), n.node.Cluster.ID())
		}
		return c.leader() == n
	})
	return n
}

// TestRecoverKnowsWhomToAsk: a node whose damaged registry was moved away knows no member, and would
// take a living cluster for lost.
func TestRecoverKnowsWhomToAsk(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	first := c.nodes[0]
	first.mustPut(1)
	c.sameState()
	first.stop()
	must(t, os.Remove(datadir.Layout(first.dir).Registry()))
	if plan, _, err := first.recover("", ""); err == nil {
		t.Errorf("it would go on alone: %+v", plan)
	}
	first.start() // all comes back by itself
	first.waitEntry(1)
	c.sameState()
}

// TestRecoverInterrupted: a recovery that stopped after its confirmation keeps the node from
// starting, and is finished by the next call: not while the others have a leader again, and not
// if nothing of it was done.
func TestRecoverInterrupted(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	c.leader().mustPut(1)
	if res, err := c.leader().do("tester", testBorder(t)); err != nil || res.Code != command.OK {
		t.Fatal(res, err)
	}
	c.sameState()
	n := c.followers()[0]
	c.stopAll()
	plan, _, err := n.recover("", "")
	must(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	dir := datadir.Layout(n.dir)
	b, err := json.Marshal(map[string]any{"plan": plan, "reason": "test"})
	must(t, err)
	note := func() {
		must(t, durable.WriteFile(dir.IdentityFile(datadir.RecoverFile), b, 0o600))
		if err := n.tryStart(); !errors.Is(err, datadir.ErrRecovering) {
			t.Fatalf("%v", err)
		}
	}
	note()
	if _, done, err := n.recover("", ""); done || err != nil {
		t.Fatal(done, err)
	}
	n.start() // nothing was done, and nobody wants it any more
	n.stop()
	note()
	confirmed := offline.RecoverConfig{Config: cluster.Config{DataDir: n.dir}, Reason: "test", Confirm: plan.Words()}
	// The configuration is written, and the members are not.
	if plan, _, err = offline.Recover(ctx, confirmed); !errors.Is(err, datadir.ErrRecovering) {
		t.Fatalf("a recovery without time: %v", err)
	}
	if err := n.tryStart(); !errors.Is(err, datadir.ErrRecovering) {
		t.Fatalf("%v", err)
	}
	others := slices.DeleteFunc(slices.Clone(c.nodes), func(x *testNode) bool { return x == n })
	for _, x := range others {
		x.start()
	}
	c.leader().mustPut(3)
	n.refuses("while the others have a leader again", offline.ErrQuorumLives)
	for _, x := range others {
		x.stop()
	}
	if _, done, err := n.recover("", ""); err != nil || !done {
		t.Fatal(done, err)
	}
	n.start()
	c.waitVoters(1)
	n.mustPut(2)
	if got, err := n.node.Cluster.Registry().Members(); err != nil || len(got) != 1 {
		t.Errorf("%+v %v", got, err)
	}
	// Partners may hold what only the others had.
	if b, err := registry.Border.Get(n.node.Cluster.Registry()); err != nil || b.Epoch < 2 || b.Epoch != plan.Epoch {
		t.Errorf("epoch %d, planned %d, %v", b.Epoch, plan.Epoch, err)
	}
}

// testBorder is what a country is to its partners.
func testBorder(t *testing.T) command.BorderPut {
	t.Helper()
	secret, public, err := note.GenerateKey(rand.Reader, "SEN/feed/1")
	must(t, err)
	_, country, err := note.GenerateKey(rand.Reader, "SEN/country/1")
	must(t, err)
	box, err := hpke.MLKEM768X25519().GenerateKey()
	must(t, err)
	return command.BorderPut{Border: watchlist.Border{
		Name: "DPAF", CountryKeys: []string{country}, Threshold: 1, TLSCert: []byte("cert"), TLSKey: []byte("key"),
		Recipient: []byte("private"), RecipientPublic: box.PublicKey().Bytes(), Signers: []watchlist.FeedSigner{{Verifier: public, Secret: secret}},
	}}
}
