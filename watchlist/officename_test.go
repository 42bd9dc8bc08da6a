package watchlist_test

import (
	"testing"

	"pgregory.net/rapid"

	"vigie/watchlist"
)

func TestSameOfficeAgreesWithOfficeKey(t *testing.T) {
	name := rapid.StringOfN(rapid.RuneFrom([]rune("eEéÉsS1 -_’\u0301")), 0, 3, -1)
	rapid.Check(t, func(t *rapid.T) {
		names := rapid.SliceOfN(name, 20, 20).Draw(t, "names")
		for _, a := range names {
			for _, b := range names {
				if watchlist.SameOffice(a, b) != (watchlist.OfficeKey(a) == watchlist.OfficeKey(b)) {
					t.Fatalf("%q and %q", a, b)
				}
			}
		}
	})
}
