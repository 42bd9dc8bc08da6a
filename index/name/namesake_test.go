package name

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// TestNamesakeHidesNobody: who is like enough to be a lead comes up also when somebody
// of the very same name is listed, too.
func TestNamesakeHidesNobody(t *testing.T) {
	for _, c := range []struct{ traveller, listed string }{
		{"Cheikh Mamadou Diallo", "Cheikh Diallo"},
		{"El Hadji Malick Sy", "El Hadji Sy"},
		{"José Américo Bubo Na Tchuto", "Bubo Na Tchuto"},
		{"Abdoul Malick Sy", "Malick Sy"},
		{"Malick Sy", "Abdoul Malick Sy"},
		{"Mamadou Aliou Tchuto Vieira", "Tchuto Vieira"},
		{"Mamadou Tchuto", "Tchuto"},
		{"Mohamed Ould Tchuto", "Ould Tchuto"},
		{"Khamis Qadhafi", "Khamis Ghaddafi"},
		{"Yahya Sinwar", "Yehia Sinwar"},
		{"Zenɛbu Sagna", "Djénéba Sagna"},
		{"Wole Ogungbuyi", "Oluwole Ogungbuyi"},
	} {
		for _, list := range [][]string{{c.listed}, {c.listed, c.traveller}} {
			x := newIndex(t)
			for i, n := range list {
				put(t, x, uint64(i+1), entryOf(i, n))
			}
			found, _, err := x.Alike(t.Context(), []watchlist.Name{{Full: c.traveller}}, leadScore)
			if err != nil || len(found) != len(list) {
				t.Errorf("%s among %d: %v, %v", c.listed, len(list), found, err)
			}
		}
	}
}

// TestEveryLeadIsFound asks for people of a list who share given names and surnames, and
// compares each with the whole list.
func TestEveryLeadIsFound(t *testing.T) {
	r := rand.New(rand.NewPCG(12, 23))
	var words []string
	for _, f := range names.Families() {
		if !strings.ContainsAny(f.Forms[0], " -'") {
			words = append(words, f.Forms[0])
		}
	}
	words = append(words[:40], "Tchuto", "Zigui", "Wapote", "Kerim", "Brendu")
	l, x := plainList{}, newIndex(t)
	entries := make([]*watchlist.Entry, 1200)
	for i := range entries {
		full := make([]string, 1+r.IntN(5))
		for k := range full {
			full[k] = words[min(r.IntN(len(words)), r.IntN(len(words)))]
		}
		entries[i] = entryOf(i, strings.Join(full, " "))
		l.put(entries[i])
	}
	if err := x.Rebuild(testkit.Yield(entries), 1); err != nil {
		t.Fatal(err)
	}
	leads, missed := 0, 0
	for _, e := range entries[:60] {
		found, _, err := x.Alike(t.Context(), e.Names, leadScore)
		if err != nil {
			t.Fatal(err)
		}
		tokens := plainParse(names.Shipped(), names.Split(e.Names[0]))
		for id, n := range l {
			if s, _ := n[0].score(tokens); s < leadScore {
				continue
			}
			leads++
			if !slices.ContainsFunc(found, func(m watchlist.NameMatch) bool { return m.Entry == id }) {
				missed++
			}
		}
	}
	if leads < 100 || missed > 0 {
		t.Errorf("%d of %d leads are missed", missed, leads)
	}
}

// TestAlikeListsAllNamesakes: of a name that thousands bear, Search lists as many as it is
// asked for, Alike everybody, until there are too many.
func TestAlikeListsAllNamesakes(t *testing.T) {
	x := newIndex(t)
	common := make([]string, maxAlike)
	for i := range common {
		common[i] = "Mamadou Diallo"
	}
	common[7] = "Fatou Sarr"
	common[maxAlike-1] = "Mamadu Djaló"
	if err := x.Rebuild(entriesOf(common), 1); err != nil {
		t.Fatal(err)
	}
	probe := []watchlist.Name{{Full: "Mamadou Diallo"}}
	found, cut, err := x.Alike(t.Context(), probe, leadScore)
	if err != nil || cut || len(found) != maxAlike-1 || found[len(found)-1].Entry != entryOf(maxAlike-1).ID {
		t.Errorf("%d found, cut off: %v, error %v", len(found), cut, err)
	}
	put(t, x, 2, entryOf(maxAlike, "Mamadou Diallo"))
	put(t, x, 3, entryOf(maxAlike+1, "Mamadou Diallo"))
	if found, cut, err = x.Alike(t.Context(), probe, leadScore); err != nil || !cut || len(found) != maxAlike {
		t.Errorf("of one too many: %d found, cut off: %v, error %v", len(found), cut, err)
	}
}
