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
