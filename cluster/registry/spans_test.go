package registry

import (
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"vigie/cluster/store/seal"
)

// TestSortedRun: records come in the order of their keys, whether they fit into memory or not.
func TestSortedRun(t *testing.T) {
	key, err := seal.NewKey()
	must(t, err)
	s, err := Open(filepath.Join(t.TempDir(), "registry.db"), key)
	must(t, err)
	defer func() { _ = s.Close() }()
	const n = 300
	must(t, s.Update(3, 1, func(tx *Tx) error {
		for i := range n {
			if _, err := tx.PutIdem("key", fmt.Sprint(i), Idem{At: int64(i)}); err != nil {
				return err
			}
		}
		return nil
	}))
	v, err := s.View()
	must(t, err)
	defer func() { _ = v.Close() }()
	var first []Record
	for _, most := range []int{1 << 20, 5000, 0} {
		runs, err := v.sortedRun(bucketIdem, most)
		if err != nil || len(runs) != 1 {
			t.Fatal(len(runs), err)
		}
		var got []Record
		for r, err := range runs[0].records {
			must(t, err)
			got = append(got, r)
		}
		if first == nil {
			first = got
		}
		sorted := slices.IsSortedFunc(got, func(x, y Record) int { return slices.Compare(x.Key, y.Key) })
		if len(got) != n || !sorted || !reflect.DeepEqual(got, first) {
			t.Errorf("with %d bytes: %d records, sorted %v", most, len(got), sorted)
		}
	}
}
