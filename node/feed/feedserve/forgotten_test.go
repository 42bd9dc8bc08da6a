package feedserve_test

import (
	"net/http"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist/feed"
)

// TestForgottenStepsAreNoFault: a partner that asks for steps that are forgotten here is told so.
// Each fault of this node would be a line in its log, as many as the partner likes.
func TestForgottenStepsAreNoFault(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	p := newPartner(t, w, w.pair("MLI"))
	for n := range 300 {
		w.put(n, 0, nil)
	}
	w.finish()
	f, tree := w.feeds()[0], feed.NewTree()
	v, err := w.reg.View()
	p.must(err)
	for k, err := range v.FeedLeaves(&f, 0) {
		p.must(err)
		if p.must(tree.Append(k.Hash)); tree.Size() == feed.FrameLeaves {
			break
		}
	}
	p.must(v.Close())
	frontier, err := feed.Frontier(tree, feed.FrameLeaves)
	p.must(err)
	w.mu.Lock()
	w.index++
	p.must(w.reg.Update(w.index, 1, func(tx *registry.Tx) error {
		const size = feed.FrameLeaves
		return tx.PutFeedTrim(registry.FeedTrim{Feed: f.ID, Size: size, Swept: size, Next: size, Frontier: frontier, NextFrontier: frontier, At: time.Now().UnixMilli()})
	}))
	w.mu.Unlock()
	for _, path := range []string{"state/frontier?epoch=1&size=1", "proof?epoch=1&from=1&to=300", "frames/0?epoch=1&size=300"} {
		if status, _, body, _ := p.get(path); status != http.StatusGone {
			t.Errorf("%s: %d %s", path, status, body)
		}
	}
	p.ok("state/frontier?epoch=1&size=%d", f.Size)
}
