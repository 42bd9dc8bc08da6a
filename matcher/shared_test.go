package matcher

import (
	"errors"
	"math/rand/v2"
	"reflect"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

var likeNames = []string{
	"Mamadou Ndiaye", "Momodou NJIE", "Mamadou Lamine Ndiaye", "Mamadoundiaye", "Mamadou Ndiayr", "Mamadou Sarr dit Ndiaye", "Ndiaye",
}

// fillWithNamesakes adds entries that have most of their data in common.
func (d *desk) fillWithNamesakes() (list []*watchlist.Entry) {
	r := rand.New(rand.NewPCG(3, 3))
	pick := func(values ...string) string { return values[r.IntN(len(values))] }
	for range 500 {
		list = append(list, d.list(pick(likeNames...), "", func(e *watchlist.Entry) {
			e.Names[0].Surname = pick("", "", strings.Fields(e.Names[0].Full)[0])
			if r.IntN(4) == 0 {
				e.Names = append(e.Names, watchlist.Name{Kind: watchlist.NameAlias, Full: pick(likeNames...)})
			}
			if r.IntN(5) == 0 {
				e.Names[0].Kind = watchlist.NameWeak
			}
			for range r.IntN(3) {
				birth := born(pick("1985", "1985-01-01", "1985-03-04", "1987", "1960"))
				birth.Place = pick("", "Dakar", "Podor")
				e.Births = append(e.Births, birth)
			}
			for range r.IntN(3) {
				e.Nationalities = append(e.Nationalities, watchlist.Country(pick("SEN", "SEN", "GMB", "FRA")))
			}
		}))
	}
	d.fill(r, 600)
	return list
}

func TestSharedLinesAreThoseOfEachEntryAlone(t *testing.T) {
	d := newDesk(t)
	list := d.fillWithNamesakes()
	for i, full := range likeNames {
		p := &watchlist.Probe{Names: []watchlist.Name{{Full: full}}, Birth: born("1985-03-04")}
		p.Birth.Place, p.Nationality = "Dakar", []watchlist.Country{"SEN", "GMB", ""}[i%3]
		alone := query{m: d.matcher, probe: p, table: names.Shipped(), counts: newListCounts(d.biographics)}
		alone.names = score.NewNames(p.Names).CompareCounted
		sharing := alone
		sharing.names, sharing.shared = standard().names(alone.table, p.Names), newSharedLines()
		for k, e := range list {
			s := &suspect{entry: e, byBirth: k%2 == 0}
			want, wantBy := alone.compare(s)
			if got, by := sharing.compare(s); by != wantBy || !reflect.DeepEqual(got, want) {
				t.Fatalf("%s against entry %d: admitted by %+v, want %+v\n%s", full, k, by, wantBy, cmp.Diff(want, got))
			}
		}
	}
}

func TestCandidatesOwnTheirLines(t *testing.T) {
	d := newDesk(t)
	d.list("Mamadou Ndiaye", "1985-03-04")
	d.list("Mamadou Ndiaye", "1985-03-04")
	found := d.check("Mamadou Ndiaye", "1985-03-04").Candidates
	first, second := findLine(found[0].Evidence, watchlist.EvidenceName), findLine(found[1].Evidence, watchlist.EvidenceName)
	clear(first.Params)
	clear(first.Pairs)
	if len(second.Params) == 0 || second.Pairs[0].Entry == "" {
		t.Error("changing one candidate changed another")
	}
}

// fakeBatch reads the world's entries at once, or fails with err.
type fakeBatch struct {
	fakeEntries
	err error
}

func (f fakeBatch) ReadEntries(ids []watchlist.EntryID) (entries []*watchlist.Entry, err error) {
	for _, id := range ids {
		e, _ := f.Entry(id)
		entries = append(entries, e)
	}
	return entries, f.err
}

func TestBatchesAndWorkersChangeNoLead(t *testing.T) {
	d := newDesk(t)
	list := d.fillWithNamesakes()
	for i := range 20 {
		list[i].ExpiresAt = testNow - 1
		delete(d.entries, list[20+i].ID)
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	want := d.check("Mamadou Ndiaye", "1985-03-04")
	runtime.GOMAXPROCS(maxWorkers)
	if countWorkers(want.Decision.RuledOut) < 2 {
		t.Fatalf("%d namesakes are too few for two workers", want.Decision.RuledOut)
	}
	d.matcher.c.Entries = fakeBatch{fakeEntries{d.world}, nil}
	got := d.check("Mamadou Ndiaye", "1985-03-04")
	got.Query, got.Stages = want.Query, want.Stages
	if diff := cmp.Diff(want, got); diff != "" || len(got.Candidates) == 0 {
		t.Errorf("%d candidates (-want +got):\n%s", len(got.Candidates), diff)
	}

	damaged := errors.New("damaged")
	d.matcher.c.Entries = fakeBatch{fakeEntries{d.world}, damaged}
	p := watchlist.Probe{Purpose: watchlist.PurposeBorderCheck, Reason: "test", Names: []watchlist.Name{{Full: "Mamadou Ndiaye"}}}
	if _, err := d.matcher.Match(t.Context(), p); !errors.Is(err, damaged) {
		t.Errorf("a registry that fails gave %v", err)
	}
}
