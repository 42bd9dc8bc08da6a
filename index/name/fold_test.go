package name

import (
	"testing"

	"vigie/matcher/eval"
	"vigie/watchlist"
)

func TestSearchesFoldTheDelta(t *testing.T) {
	x, l, list := newIndex(t), plainList{}, eval.Names(1, foldAt/2)
	for i, full := range list {
		l.put(entryOf(i, full))
		put(t, x, uint64(i+1), entryOf(i, full))
	}
	for searches := 0; len(x.state.Load().delta) > 0; searches++ {
		if searches > scanLimit/len(list) {
			t.Fatalf("the delta is still there after %d searches", searches)
		}
		checkAlike(t, x, l, []watchlist.Name{{Full: list[searches]}})
		settle(x)
	}
	checkAlike(t, x, l, []watchlist.Name{{Full: list[0]}})
}

func TestOnlyOtherNamesMakeANewVersion(t *testing.T) {
	x := newIndex(t)
	for i, step := range []struct {
		full     string
		versions int
	}{{"Moussa Diallo", 1}, {"Moussa Diallo", 1}, {"Fatou Sarr", 2}, {"Moussa Diallo", 3}} {
		l := plainList{}
		l.put(entryOf(0, step.full))
		put(t, x, uint64(i+1), entryOf(0, step.full))
		if got := len(x.state.Load().ids); got != step.versions {
			t.Errorf("write %d leaves %d versions, want %d", i+1, got, step.versions)
		}
		checkAlike(t, x, l, []watchlist.Name{{Full: "Moussa Diallo"}})
		checkAlike(t, x, l, []watchlist.Name{{Full: "Fatou Sarr"}})
	}
}
