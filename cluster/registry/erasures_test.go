package registry

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/tidwall/btree"
)

func TestVersionKeysEqualAScan(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		table := (&overlay{written: map[string]*btree.Map[string, []byte]{}}).cover(bucketUndo, nil)
		ids := slices.Sorted(slices.Values([]string{fmt.Sprint(random.IntN(30)), fmt.Sprint(random.IntN(30))}))
		for range 60 {
			batch := bytes.Repeat([]byte{[]byte{0, 1, 7, 255}[random.IntN(4)]}, undoPrefix)
			if err := table.Put(fmt.Append(batch, random.IntN(30)), []byte{1}); err != nil {
				t.Fatal(err)
			}
		}
		var want [][]byte
		c := table.Cursor()
		for k, _ := c.First(); k != nil; k, _ = c.Next() {
			if slices.Contains(ids, string(k[undoPrefix:])) {
				want = append(want, k)
			}
		}
		if got := findVersionKeys(table.Cursor(), ids); !slices.EqualFunc(got, want, bytes.Equal) {
			t.Fatalf("found %q, want %q", got, want)
		}
	}
}
