package registry_test

import (
	"errors"
	"path/filepath"
	"reflect"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

func TestReadingManyIsReadingEach(t *testing.T) {
	s := open(t, filepath.Join(t.TempDir(), "registry.db"), newKey(t))
	var ids []watchlist.EntryID
	for _, n := range []int{3, 0, 1, 2, 9, 3, 5} {
		ids = append(ids, entry(n).ID)
	}
	check := func() {
		t.Helper()
		entries, err := s.ReadEntries(ids)
		clearances, clearancesErr := s.ReadClearances(ids)
		must(t, errors.Join(err, clearancesErr))
		for i, id := range ids {
			if want, _ := s.Entry(id); !reflect.DeepEqual(entries[i], want) {
				t.Errorf("entry %d: got %+v, want %+v", i, entries[i], want)
			}
			if want, _ := s.Clearances(id); !reflect.DeepEqual(clearances[i], want) {
				t.Errorf("clearances %d: got %+v, want %+v", i, clearances[i], want)
			}
		}
	}
	check()
	update(t, s, 1, func(tx *registry.Tx) error {
		return errors.Join(
			tx.PutEntry(entry(1)), tx.PutEntry(entry(3)), tx.PutEntry(entry(5)),
			registry.Clearances.Put(tx, watchlist.Clearance{Entry: entry(3).ID, Adjudication: "a"}),
			registry.Clearances.Put(tx, watchlist.Clearance{Entry: entry(3).ID, Adjudication: "b"}),
		)
	})
	check()
}
