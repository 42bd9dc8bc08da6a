package registry

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"vigie/watchlist"
)

func TestHiddenRecordsComeInTheOrderOfTheirKeys(t *testing.T) {
	f := writeListFile(t, ListSources.bucket, 0)
	s, err := Open(f.path, f.key)
	f.must(err)
	defer s.Close()
	var want, got []string
	f.must(s.Update(100, 1, func(tx *Tx) (err error) {
		for i := range 30 {
			want = append(want, fmt.Sprintf("hook-%02d", i))
			err = errors.Join(err, Webhooks.Put(tx, watchlist.Webhook{Name: want[i]}))
		}
		return err
	}))
	hooks, err := s.Webhooks()
	f.must(err)
	for _, h := range hooks {
		got = append(got, h.Name)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the order is %v", got)
	}
}
