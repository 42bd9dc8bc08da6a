package name

import (
	"testing"

	"vigie/matcher/eval"
	"vigie/watchlist"
)

// TestCutWithinACompoundName: the index finds, as a scan of the whole list does, who bears a
// given name of two words within which a machine-readable zone ends.
func TestCutWithinACompoundName(t *testing.T) {
	wanted := []string{"Mamadou Abdoul Karim Diallo", "Nianta Aboubacar Barry", "Aboubacar Zigui", "Salah Eddine Kpatcha"}
	l, x := plainList{}, newIndex(t)
	list := append(eval.SkewedNames(7, 3000, plainCounts), wanted...)
	if err := x.Rebuild(entriesOf(list), 1); err != nil {
		t.Fatal(err)
	}
	for i, full := range list {
		l.put(entryOf(i, full))
	}
	for i, cut := range []string{"DIALLO MAMADOU ABDOUL K", "BARRY NIANTA ABOU B", "ZIGUI ABOU BAK", "KPATCHA SALAH ED"} {
		names := []watchlist.Name{{Full: cut, Truncated: true}}
		found, _, err := x.Alike(t.Context(), names, leadScore)
		if err != nil {
			t.Fatal(err)
		}
		seen := false
		for _, m := range found {
			seen = seen || m.Entry == entryOf(3000+i).ID
		}
		if !seen {
			t.Errorf("%s does not find %s", cut, wanted[i])
		}
		checkAlike(t, x, l, names)
		checkPlain(t, x, l, watchlist.NameQuery{Names: names, K: 200})
	}
}
