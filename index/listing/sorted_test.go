package listing

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"vigie/watchlist"
)

func TestOrdersFollowEveryChange(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var x Index
	for step := range uint64(3000) {
		c := watchlist.Change{ID: watchlist.EntryID(fmt.Sprint("SEN-", random.IntN(40)))}
		if random.IntN(30) > 0 {
			c.Entry = &watchlist.Entry{ID: c.ID, ExpiresAt: random.Int64N(9), CaseReference: fmt.Sprint(random.IntN(9))}
		}
		if err := x.Apply([]watchlist.Change{c}, step); err != nil {
			t.Fatal(err)
		}
		order := []Order{ByEnd, ByCase}[random.IntN(2)]
		if random.IntN(5) == 0 && !slices.Equal(x.ListRows(order), slices.SortedFunc(maps.Values(x.rows), order.Compare)) {
			t.Fatalf("after %d changes the order by %s is wrong", step, order)
		}
	}
}
