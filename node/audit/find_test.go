package audit

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// countingSealer counts the events that are opened.
type countingSealer struct {
	Sealer
	opened int
}

func (s *countingSealer) Open(sealed, ad []byte) ([]byte, error) {
	if string(ad) == adEvent {
		s.opened++
	}
	return s.Sealer.Open(sealed, ad)
}

// appendRare appends events of which some name SEN-rare, alone or in a repeated long list, and returns their numbers.
func appendRare(t *testing.T, l *Log, count int) (rare []uint64) {
	for i := range count {
		e := event(0)
		switch i % 100 {
		case 7:
			e.Suppressed = []watchlist.EntryID{"SEN-rare"}
		case 8, 50:
			e.Entries = slices.Repeat([]watchlist.EntryID{"SEN-rare"}, longList)
		default:
			e.Query = watchlist.QueryID(fmt.Sprint("q", i))
		}
		seq, err := l.Append(t.Context(), e)
		testkit.Must(t, err)
		if e.Query == "" {
			rare = append(rare, seq)
		}
	}
	return rare
}

func checkRare(t *testing.T, l *Log, want []uint64) {
	t.Helper()
	var got []uint64
	for e, err := range l.Find(t.Context(), 1, l.Count(), ByEntry("SEN-rare")) {
		testkit.Must(t, err)
		got = slices.Insert(got, 0, e.Seq)
	}
	if !slices.Equal(got, want) {
		t.Fatalf("found %v, want %v", got, want)
	}
}

func TestFindAndProveReadLittle(t *testing.T) {
	key := &countingSealer{Sealer: newKey(t)}
	l := open(t, t.TempDir(), key, 64<<10)
	var rare []uint64
	for range 10 {
		rare = append(rare, appendRare(t, l, 150)...)
		checkRare(t, l, rare)
	}
	events, err := l.Read(3, 1400)
	testkit.Must(t, err)
	page, err := NewPage(events)
	testkit.Must(t, err)
	c := &watchlist.AuditCheckpoint{First: 3, Last: page.Last()}
	c.Root, err = page.Root()
	testkit.Must(t, errors.Join(err, l.PrepareProofs(c), l.UpdateIndex(t.Context()), l.Close()))

	l = open(t, l.dir, key, 64<<10)
	key.opened = 0
	checkRare(t, l, rare)
	proved, err := l.Prove(c, []uint64{8, c.Last}, func(*watchlist.AuditEvent) bool { return false })
	testkit.Must(t, err)
	testkit.Must(t, errors.Join(proved[0].Check(c), proved[1].Check(c)))
	if most := len(rare) + minRun + 2*tileLen; key.opened > most {
		t.Errorf("%d events were opened, want at most %d", key.opened, most)
	}
}

func TestIndexIsSealedAndDerived(t *testing.T) {
	l := open(t, t.TempDir(), newKey(t), 16<<10)
	rare := appendRare(t, l, 500)
	testkit.Must(t, l.UpdateIndex(t.Context()))
	for _, path := range l.listIndexFiles(runSuffix) {
		b, err := os.ReadFile(path)
		testkit.Must(t, err)
		if bytes.Contains(b, make([]byte, 16)) {
			t.Errorf("%s shows its padding", path)
		}
		testkit.Must(t, os.Truncate(path, int64(len(b)/2)))
	}
	checkRare(t, l, rare)
	testkit.Must(t, l.UpdateIndex(t.Context()))
	first, err := l.Drop(1<<62, func(watchlist.AuditEvent) bool { return false })
	testkit.Must(t, err)
	if left := l.listIndexFiles(runSuffix); len(left) > 0 {
		t.Errorf("the index of dropped events stays: %v", left)
	}
	checkRare(t, l, slices.DeleteFunc(rare, func(seq uint64) bool { return seq < first }))
}

func TestFindStopsWhenItsCallerLeaves(t *testing.T) {
	l := open(t, t.TempDir(), newKey(t), 2<<10)
	appendRare(t, l, 100)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var errs []error
	for _, err := range l.Find(ctx, 1, 100) {
		cancel()
		errs = append(errs, err)
	}
	if len(errs) > 30 || !errors.Is(errs[len(errs)-1], context.Canceled) {
		t.Errorf("%v", errs)
	}
}

func TestEntryEventsAreThoseOfAScan(t *testing.T) {
	l := open(t, t.TempDir(), newKey(t), 16<<10)
	appendRare(t, l, 400)
	want, err := l.Read(1, 320)
	testkit.Must(t, err)
	want = slices.DeleteFunc(want, func(e watchlist.AuditEvent) bool { return !slices.Contains(e.Entries, "SEN-rare") })
	slices.Reverse(want)
	for _, limit := range []int{3, 100} {
		got, err := l.ListEntryEvents(t.Context(), "SEN-rare", 320, limit)
		testkit.Must(t, err)
		if !reflect.DeepEqual(got, want[:min(limit, len(want))]) {
			t.Errorf("with the limit %d: %+v", limit, got)
		}
	}
}

func TestFilterRulesOutOtherQueries(t *testing.T) {
	l := open(t, t.TempDir(), newKey(t), 1<<20)
	appendRare(t, l, 100)
	r, err := l.buildRun(1, 100)
	testkit.Must(t, err)
	if !r.mayHave(ByQuery("q1")) || r.mayHave(ByQuery("another")) {
		t.Error("the filter does not tell the queries apart")
	}
}
