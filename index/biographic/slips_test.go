package biographic

import (
	"slices"
	"testing"

	"vigie/watchlist/names"
)

// Retrieval and comparison must mean the same by a slip. All words of up to six letters of a, b and z are tried.
func TestSlipIndexAgreesWithIsSlip(t *testing.T) {
	words := []string{"a", "b", "z"}
	for i := 0; len(words[i]) < 6; i++ {
		words = append(words, words[i]+"a", words[i]+"b", words[i]+"z")
	}
	x := slipIndex{}
	var all []*spelling
	for _, text := range words {
		all = append(all, &spelling{raw: names.Raw{Text: text}})
		x.add(all[len(all)-1])
	}
	isRemoved := func(i int) bool { return i%7 == 3 }
	for i, s := range all {
		if isRemoved(i) {
			x.remove(s)
		}
	}
	for _, text := range words {
		found := x.find(text)
		for i, s := range all {
			if want := !isRemoved(i) && names.IsSlip(text, s.raw.Text); slices.Contains(found, s) != want {
				t.Fatalf("%q, %q: want %t", text, s.raw.Text, want)
			}
		}
	}
}
