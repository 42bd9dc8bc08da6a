package registry

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster/store/seal"
	"vigie/watchlist"
)

// indexedStore counts the values that its store opens.
type indexedStore struct {
	*Store
	Sealer
	t      *testing.T
	opened atomic.Int64
}

func (s *indexedStore) Open(sealed, ad []byte) ([]byte, error) {
	s.opened.Add(1)
	return s.Sealer.Open(sealed, ad)
}

func openIndexed(t *testing.T) *indexedStore {
	key, err := seal.NewKey()
	s := &indexedStore{Sealer: key, t: t}
	s.must(err)
	s.Store, err = Open(filepath.Join(t.TempDir(), "registry.db"), s)
	s.must(err)
	t.Cleanup(func() { s.must(s.Close()) })
	return s
}

func (s *indexedStore) must(err error) {
	s.t.Helper()
	must(s.t, err)
}

func (s *indexedStore) write(fn func(*Tx) error) {
	index, _, _ := s.Position()
	s.must(s.Update(index+1, 1, fn))
}

func (s *indexedStore) awaitIndex() {
	for isBuilt := false; !isBuilt; time.Sleep(time.Millisecond) {
		isBuilt, _ = readIndexed(s.Store, nil, func(_ *View, lists postings) (bool, error) { return lists != nil, nil })
	}
}

// restore replaces the file by one with the same state, and so without an index.
func (s *indexedStore) restore() {
	v, err := s.View()
	s.must(err)
	s.must(s.Replace(func(add func(Record) error) (State, error) {
		for r, err := range v.Records() {
			s.must(errors.Join(err, add(r)))
		}
		return v.State(), nil
	}))
	s.must(v.Close())
}

func makeRecord(n int, status watchlist.Verdict) watchlist.Adjudication {
	return watchlist.Adjudication{
		ID: watchlist.AdjudicationID(fmt.Sprint("SEN-", n)), Index: uint64(n + 1), Status: status, Action: watchlist.ActionArrest,
		Steps:     []watchlist.VerdictStep{{Verdict: status}},
		Encounter: watchlist.Encounter{Query: watchlist.QueryID(fmt.Sprint(n)), Entry: "SEN-a", By: "awa", Post: "Diama"},
	}
}

func listIndexedQueries() []watchlist.AdjudicationQuery {
	return []watchlist.AdjudicationQuery{
		{Status: watchlist.VerdictPossible},
		{Entry: "SEN-b"},
		{By: "rosso/omar"},
		{Post: "ROSSO"},
		{Unfinished: true},
		{AttentionAt: 5},
		{Ticket: watchlist.QueryID("0").Ticket()},
		{Desk: watchlist.Desk{Account: "binta", Post: "rosso", EdgePost: "rosso"}},
		{Entry: "SEN-a", Status: watchlist.VerdictPossible},
	}
}

// TestIndexAgreesWithScan compares both after changes, deletions, failed transactions and restores, also while the index is built.
func TestIndexAgreesWithScan(t *testing.T) {
	s, random := openIndexed(t), rand.New(rand.NewPCG(1, 2))
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	for step := range uint64(300) {
		a := makeRecord(random.IntN(30), watchlist.Verdict(pick("possible", "confirmed", "not_same_person")))
		a.Encounter.By, a.Encounter.Post = pick("awa", "binta", "rosso/omar"), pick("", "Rosso", "Diama")
		a.Encounter.Band, a.MergedInto = watchlist.Band(pick("strong", "weak")), watchlist.EntryID(pick("", "SEN-b"))
		a.Index = step + 1
		old, err := s.Adjudication(a.ID)
		if err == nil && step%3 == 0 {
			a.Index = old.Index
		}
		switch {
		case step%50 == 20:
			s.restore()
		case step%50 == 25:
			s.awaitIndex()
		case step%11 == 0:
			_ = s.Update(math.MaxInt64, 1, func(tx *Tx) error { return errors.Join(tx.PutAdjudication(a), errors.New("refused")) })
		case err == nil && step%7 == 0:
			s.write(func(tx *Tx) error { return tx.DropAdjudication(a.ID) })
		default:
			s.write(func(tx *Tx) error { return tx.PutAdjudication(a) })
		}
		for _, q := range listIndexedQueries() {
			q.Newest, q.From.Index, q.Limit = step%2 == 0, step+2-random.Uint64N(min(step+2, 60)), 1+random.IntN(20)
			got, errIndex := s.Adjudications(q)
			want, errScan := read(s.Store, func(v *View) ([]watchlist.Adjudication, error) { return v.Adjudications(q) })
			s.must(errors.Join(errIndex, errScan))
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("step %d, %+v: the index gives %d records, the scan %d", step, q, len(got), len(want))
			}
		}
	}
}

// TestIndexReadsOnlyTheAnswer hides one open record among many that were open once.
func TestIndexReadsOnlyTheAnswer(t *testing.T) {
	s := openIndexed(t)
	s.awaitIndex()
	open := makeRecord(0, watchlist.VerdictPossible)
	open.Steps, open.MergedInto, open.Encounter.By, open.Encounter.Post = nil, "SEN-b", "rosso/omar", "Rosso"
	s.write(func(tx *Tx) error { return tx.PutAdjudication(open) })
	rosso, diama := watchlist.Desk{Post: "rosso"}, watchlist.Desk{Post: "diama"}
	for _, status := range []watchlist.Verdict{watchlist.VerdictPossible, watchlist.VerdictNotSamePerson} {
		s.write(func(tx *Tx) (err error) {
			for n := 1; n < 200; n++ {
				err = errors.Join(err, tx.PutAdjudication(makeRecord(n, status)))
			}
			return err
		})
	}
	s.write(func(tx *Tx) error { return tx.PutSentOn("node", 1) })
	if s.FindLastChange(rosso) != 1 || s.FindLastChange(diama) != 3 {
		t.Error("a desk must be woken by its own records, and not by another post's or by a search")
	}
	for range 2 {
		for _, q := range listIndexedQueries() {
			q.Limit = 100
			s.opened.Store(0)
			got, err := s.Adjudications(q)
			if err != nil || len(got) != 1 || s.opened.Load() != 1 {
				t.Errorf("%+v: %d records from %d values, %v", q, len(got), s.opened.Load(), err)
			}
		}
		s.restore()
		s.awaitIndex()
	}
}

// TestStandingArrestsFollowTheEntry withdraws the entry of one of two arrests, and puts it back.
func TestStandingArrestsFollowTheEntry(t *testing.T) {
	s := openIndexed(t)
	s.write(func(tx *Tx) error {
		first := Arrests.Put(tx, watchlist.Arrest{Entry: "SEN-a", Record: "SEN-1", At: 2})
		return errors.Join(first, Arrests.Put(tx, watchlist.Arrest{Entry: "SEN-b", Record: "SEN-2", At: 1}))
	})
	check := func(status watchlist.Status, want ...watchlist.EntryID) {
		s.write(func(tx *Tx) error { return tx.PutEntry(&watchlist.Entry{ID: "SEN-a", Status: status, ExpiresAt: 9}) })
		var got []watchlist.EntryID
		for arrest, err := range s.StandingArrests() {
			s.must(err)
			got = append(got, arrest.Entry)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", status, got, want)
		}
		s.awaitIndex()
	}
	check(watchlist.StatusSuspended, "SEN-a", "SEN-b")
	check(watchlist.StatusWithdrawn, "SEN-b")
	check(watchlist.StatusActive, "SEN-a", "SEN-b")
}
