package upstream_test

import (
	"encoding/binary"
	"fmt"
	"slices"
	"testing"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/internal/testkit"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// crossings is a home with edge posts.
type crossings struct {
	*lone
	addr   string
	keys   watchlist.Border
	began  time.Time
	joined int
}

// crossing is an edge post, which pulls until cut is called.
type crossing struct {
	*lone
	cut func()
}

func newCrossings(t *testing.T, entries ...int) *crossings {
	t.Parallel()
	c := &crossings{lone: newLone(t)}
	_, c.addr = c.serve()
	c.began = time.UnixMilli(max(c.now, time.Now().UnixMilli()))
	var err error
	c.keys, err = feedserve.NewEdgeBorder("SEN", c.began)
	must(t, err)
	for _, n := range entries {
		c.put(n, watchlist.StatusActive)
	}
	return c
}

func (c *crossings) put(n int, status watchlist.Status) {
	e, now := feedtest.Person("SEN", n), c.began.UnixMilli()
	e.Issued, e.ReviewBy, e.ExpiresAt, e.Status = now, now+1e9, now+4e10, status
	put := command.EntryPut{Op: command.OpReplace, Entry: *e}
	if old, err := c.reg.Entry(e.ID); err == nil {
		put.IfRevision = old.Revision
	}
	c.do(put)
}

// join adds a post, which follows the home.
func (c *crossings) join() *crossing {
	p := c.admit()
	p.reconnect()
	return p
}

// admit adds a post that does not ask yet.
func (c *crossings) admit() *crossing {
	c.joined++
	now, _ := c.Clock()
	own, name := watchlist.Origin{Country: "SEN", Authority: "DPAF"}, fmt.Sprint("post", c.joined)
	inv, invited, err := feedserve.NewInvitation(own, c.keys, name, []string{c.addr},
		pki.NewCode(), time.UnixMilli(max(now, c.began.UnixMilli())))
	must(c.t, err)
	put := command.EdgePostPut{Post: invited}
	if c.joined == 1 {
		put.Border = &c.keys
	}
	c.do(put)
	h, err := upstream.Join(c.t.Context(), inv, upstream.PullOptions{})
	must(c.t, err)
	p := &crossing{lone: newLone(c.t), cut: func() {}}
	p.do(command.HomePut{Home: h})
	c.t.Cleanup(func() { p.cut() })
	return p
}

// reconnect makes a post ask at once, as it would after its long poll.
func (p *crossing) reconnect() {
	p.cut()
	p.cut = p.pullUntil()
}

func (c *crossings) listFeeds() []registry.Feed {
	feeds, err := registry.Feeds.List(c.reg)
	must(c.t, err)
	return feeds
}

func (c *crossings) pass(d time.Duration) {
	c.mu.Lock()
	c.now += d.Milliseconds()
	c.mu.Unlock()
	c.do(command.FeedTick{})
}

// await does the leader's work until ok holds.
func (c *crossings) await(what string, ok func() bool) {
	c.t.Helper()
	keeper := feedserve.Keeper{Registry: c.reg, Propose: c.Propose}
	for end := time.Now().Add(2 * time.Minute); !ok(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			c.t.Fatalf("%s: not within two minutes", what)
		}
		for _, f := range c.listFeeds() {
			if !f.Ended && f.Keys.Epoch != f.Epoch {
				must(c.t, keeper.Rekey(c.t.Context(), feedserve.Actor, f))
			}
		}
		c.do(command.FeedTick{})
	}
}

// awaitList waits until each post has verified its feed as it stands, with exactly the given entries.
func (c *crossings) awaitList(want []int, posts ...*crossing) {
	c.t.Helper()
	for i, p := range posts {
		c.await(fmt.Sprintf("the entries %v at post %d", want, i), func() bool {
			k := p.kept()
			if k.Quarantine.Reason != "" {
				c.t.Fatalf("post %d refuses the feed: %+v", i, k.Quarantine)
			}
			r, err := feed.DecodeRatchet(k.Ratchet)
			isCurrent := func(f registry.Feed) bool { return f.ID == r.Feed && f.Epoch == r.Epoch && f.Size == r.Size }
			isMissing := func(n int) bool {
				_, err := p.reg.Entry(feedtest.Person("SEN", n).ID)
				return err != nil
			}
			hasVerified := err == nil && received.Agrees(&k, r) && slices.ContainsFunc(c.listFeeds(), isCurrent)
			return hasVerified && int(k.Entries) == len(want) && !slices.ContainsFunc(want, isMissing)
		})
	}
}

// countStored counts the layers that hold leaves, all leaves, and those that have a seed.
func (c *crossings) countStored() (layers, leaves, seeds int) {
	seen := map[uint64]bool{}
	for _, r := range c.records() {
		if r.Bucket != "feed_leaves" {
			continue
		}
		var k feed.Kept
		must(c.t, command.Unmarshal(r.Value, &k))
		seen[binary.BigEndian.Uint64(r.Key)] = true
		leaves++
		if len(k.Seed) > 0 {
			seeds++
		}
	}
	return len(seen), leaves, seeds
}

func (c *crossings) awaitStored(wantLayers, wantSeeds int) {
	c.t.Helper()
	c.await(fmt.Sprintf("%d layers with %d records", wantLayers, wantSeeds), func() bool {
		layers, _, seeds := c.countStored()
		return layers == wantLayers && seeds == wantSeeds
	})
}

func TestPostsShareALog(t *testing.T) {
	c := newCrossings(t, 1, 2, 3)
	var posts []*crossing
	for range 4 {
		posts = append(posts, c.join())
	}
	c.awaitList([]int{1, 2, 3}, posts...)
	c.awaitStored(1, 3)

	c.do(command.EdgePostDrop{Name: "post1"})
	c.put(1, watchlist.StatusSuspended)
	c.put(4, watchlist.StatusActive)
	c.awaitList([]int{2, 3, 4}, posts[1:]...)
	c.awaitOneLog(posts[1:]...)
	c.awaitStored(1, 3)
	c.put(3, watchlist.StatusSuspended)
	c.awaitList([]int{2, 4}, posts[1:]...)
}

// awaitOneLog has the posts ask until all have moved to one log.
func (c *crossings) awaitOneLog(posts ...*crossing) {
	c.t.Helper()
	var asked time.Time
	c.await("one log", func() bool {
		if time.Since(asked) > 2*time.Second {
			for _, p := range posts {
				p.reconnect()
			}
			asked = time.Now()
		}
		feeds := c.listFeeds()
		return !slices.ContainsFunc(feeds, func(f registry.Feed) bool { return f.LogID() != feeds[0].LogID() })
	})
}

// restoreBackup restores the home while its posts are cut off.
func (c *crossings) restoreBackup(backup []registry.Record, posts ...*crossing) {
	for _, p := range posts {
		p.cut()
	}
	c.restore(backup, true)
	c.do(command.StateRestored{})
}

func TestSharingPostsAreConfirmedOneByOne(t *testing.T) {
	c := newCrossings(t, 1, 2, 3)
	linked, away := c.join(), c.join()
	c.awaitList([]int{1, 2, 3}, linked, away)
	c.awaitStored(1, 3)
	backup := c.records()
	away.cut()
	c.put(4, watchlist.StatusActive)
	c.awaitList([]int{1, 2, 3, 4}, linked)

	c.restoreBackup(backup, linked)
	linked.reconnect()
	away.reconnect()
	c.awaitList([]int{1, 2, 3, 4}, linked)
	c.do(command.RestoreConfirm{Post: "post1"})
	c.put(5, watchlist.StatusActive)
	c.put(1, watchlist.StatusSuspended)
	c.awaitList([]int{2, 3, 4, 5}, linked)
	c.awaitList([]int{2, 3}, away)
	c.awaitStored(3, 4)

	c.do(command.RestoreConfirm{Post: "post2"})
	c.pass(2 * time.Hour)
	c.awaitOneLog(linked, away)
	c.awaitStored(1, 4)
	c.put(2, watchlist.StatusSuspended)
	c.awaitList([]int{3, 4, 5}, linked, away)
}

// TestAMovedPostGivesBack: the backup is from before the upgrade's move, so the home has lost the log that the post follows.
func TestAMovedPostGivesBack(t *testing.T) {
	c := newCrossings(t, 1, 2, 3)
	posts := []*crossing{c.admit(), c.admit()}
	c.do(command.FeedBodies{Feed: string(c.listFeeds()[1].ID), Version: feed.BodiesV7, IsNew: true})
	c.awaitStored(2, 6) // Posts of different releases have a log each, and keep it when they are upgraded.
	for _, f := range c.listFeeds() {
		c.do(command.FeedBodies{Feed: string(f.ID), Version: feed.BodiesV8})
	}
	c.await("the new bodies", func() bool { return !c.do(command.FeedTick{}).More })
	backup := c.records()
	for _, p := range posts {
		p.reconnect()
	}
	c.awaitList([]int{1, 2, 3}, posts...)
	c.awaitOneLog(posts...)
	c.put(4, watchlist.StatusActive)
	c.put(1, watchlist.StatusSuspended)
	c.awaitList([]int{2, 3, 4}, posts...)
	c.awaitStored(1, 3)
	moved := posts[0]
	if slices.ContainsFunc(c.listFeeds(), func(f registry.Feed) bool { return f.ID.Post() == "post2" && f.Epoch > 1 }) {
		moved = posts[1]
	}

	c.restoreBackup(backup, posts...)
	moved.reconnect()
	c.awaitList([]int{2, 3, 4}, moved)
	if marks, err := registry.ReturnedItems.List(c.reg); err != nil || len(marks) != 2 {
		t.Errorf("more than the two changes came back: %+v, %v", marks, err)
	}
}

// TestAMovedPostRaisesADoubt: one backup is restored twice, and a post that moved in between is the first to answer.
func TestAMovedPostRaisesADoubt(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	c := newCrossings(t, 1, 2)
	moved, stayed := c.join(), c.join()
	c.awaitList([]int{1, 2}, moved, stayed)
	backup := c.records()
	c.restoreBackup(backup, moved, stayed)
	moved.reconnect()
	stayed.reconnect()
	c.awaitList([]int{1, 2}, moved, stayed)
	c.do(command.RestoreConfirm{Post: "post1"})
	c.do(command.RestoreConfirm{Post: "post2"})
	c.pass(2 * time.Hour)
	c.awaitOneLog(moved, stayed)
	c.put(1, watchlist.StatusSuspended)
	c.awaitList([]int{2}, moved, stayed)
	if slices.ContainsFunc(c.listFeeds(), func(f registry.Feed) bool { return f.ID.Post() == "post2" && registry.HasMoved(f.ID, f.Fork) }) {
		moved, stayed = stayed, moved
	}

	c.restoreBackup(backup, moved, stayed)
	moved.reconnect()
	c.awaitList([]int{1, 2}, moved)
	if marks, err := registry.ReturnedItems.List(c.reg); err != nil || len(marks) != 1 {
		t.Errorf("the entry that came back is not marked: %+v, %v", marks, err)
	}
	stayed.reconnect()
	c.awaitList([]int{2}, stayed, moved)
}

func TestASharedLogKeepsWhatOnePostLacks(t *testing.T) {
	c := newCrossings(t, 1, 2)
	linked, away := c.join(), c.join()
	c.awaitList([]int{1, 2}, linked, away)
	linked.cut()
	away.cut()
	for range feed.FrameLeaves / 2 {
		c.put(3, watchlist.StatusActive)
		c.put(3, watchlist.StatusSuspended)
	}
	forget := func(post string) (leaves int) {
		for _, f := range slices.Repeat(c.listFeeds(), 2) {
			if f.ID.Post() == post {
				c.pass(91 * 24 * time.Hour)
				c.do(command.FeedTrim{Feed: string(f.ID), Size: f.Size})
				c.do(command.FeedTick{})
			}
		}
		_, leaves, _ = c.countStored()
		return leaves
	}
	catchUp := func(p *crossing) {
		p.reconnect()
		c.awaitList([]int{1, 2}, p)
		p.cut()
	}
	catchUp(linked)
	if leaves := forget("post1"); leaves < feed.FrameLeaves {
		t.Errorf("%d leaves are left for the post that is away", leaves)
	}
	catchUp(away)
	if leaves := forget("post2"); leaves > 20 {
		t.Errorf("%d leaves are left that no post needs", leaves)
	}
	_, c.addr = c.serve()
	c.awaitList([]int{1, 2}, c.join())
}

func TestSeedsAreForgottenInHalfMergedLayers(t *testing.T) {
	reg := newLone(t).reg
	makeFeed := func(layers ...uint64) *registry.Feed { return &registry.Feed{Log: registry.FeedLog{Layers: layers}} }
	index, _, _ := reg.Position()
	must(t, reg.Update(index+1, 1, func(tx *registry.Tx) error {
		must(t, tx.PutFeedLeaf(makeFeed(2), 0, feed.Kept{Hash: []byte{1}, Seed: []byte{1}}))
		must(t, tx.PutFeedRecord(makeFeed(2), "record", 0))
		_, err := tx.MergeLayer(2, 1, 1)
		must(t, err)
		must(t, tx.ForgetSeeds(makeFeed(3, 2, 1), "record"))
		leaf, err := tx.FeedLeaf(makeFeed(1), 0)
		if len(leaf.Seed) > 0 {
			t.Error("the seed is kept")
		}
		return err
	}))
}
