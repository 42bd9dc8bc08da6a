package cell

import "testing"

func TestHasLostLetters(t *testing.T) {
	for name, want := range map[string]bool{
		"Ali ?aa?a": true, "A\uFFFDssatou": true, "A\xefssatou": true, "Diop?": true, "? Diop": false, "Ɓuuɓa": false,
	} {
		if got := HasLostLetters(name); got != want {
			t.Errorf("%q: %v, want %v", name, got, want)
		}
	}
}
