package listing

import (
	"slices"
	"testing"

	"vigie/watchlist"
)

func TestSortKeys(t *testing.T) {
	var names, cases []string
	for _, full := range []string{"Zal Ba", "CISSÉ Yoro", "Diop, Waly", "Ali FALL dit Baye", "ABDOU SOW"} {
		names = append(names, foldSurnameFirst(watchlist.Name{Full: full}))
	}
	for _, reference := range []string{"2", "010", "100", "DKR-9", "dkr-10"} {
		cases = append(cases, foldNumbered(reference))
	}
	if !slices.IsSorted(names) || !slices.IsSorted(cases) {
		t.Errorf("%q, %q", names, cases)
	}
}
