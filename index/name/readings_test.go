package name

import (
	"slices"
	"testing"

	"vigie/matcher/eval"
	"vigie/watchlist"
)

// TestReadingsAndRelativesAreFound lists each name among so many common ones that no word finds it alone,
// and asks for it in another way; then the other way round.
func TestReadingsAndRelativesAreFound(t *testing.T) {
	pairs := [][2]string{
		{"Fatou SARR épouse NDIAYE", "Fatou Ndiaye"},
		{"Mamadou DIALLO dit Petit Lion", "Mamadou Diallo"},
		{"Oumar KONE alias Mamadou Ndiaye", "Mamadou Ndiaye"},
		{"Mamadou Alpha Oumar NDIAYE", "Mamadou Ndiaye"},
		{"Mdou Diallo", "Mamadou Diallo"},
		{"Muhammed Njie", "Mamadou Ndiaye"},
		{"Seun Diallo", "Oluwaseun Diallo"},
		{"FNU Hartono", "Hartono Hartono"},
		{"DIALLOMAMADOU", "Mamadou Diallo"},
		{"PRUTKOVVADIMIGOR", "Vadim Igor Prutkov"},
	}
	crowd := eval.SkewedNames(1, 12_000, plainCounts)
	for side := range 2 {
		var list []string
		for _, p := range pairs {
			list = append(list, p[side])
		}
		x := newIndex(t)
		if err := x.Rebuild(entriesOf(append(list, crowd...)), 1); err != nil {
			t.Fatal(err)
		}
		for i, p := range pairs {
			found, _, err := x.Alike(t.Context(), []watchlist.Name{{Full: p[1-side]}}, leadScore)
			id := entryOf(i).ID
			if err != nil || !slices.ContainsFunc(found, func(m watchlist.NameMatch) bool { return m.Entry == id && m.Name == 0 }) {
				t.Errorf("%s is not found by %s among %d (error %v)", p[side], p[1-side], len(found), err)
			}
		}
	}
}
