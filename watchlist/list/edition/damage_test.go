package edition

import "testing"

func TestDamagedForms(t *testing.T) {
	for _, c := range []struct {
		text, sound string
		isDamaged   bool
	}{
		{"?uu?a ?A??O", "Ɓuuɓa ŊAƊƊO", true},
		{"????", "محمد", true},
		{"????", "𞤀𞤤", true},
		{"AÃ¯ssatou", "Aïssatou", true},
		{"Buuba", "Ɓuuɓa", false},
		{"?uu?o", "Ɓuuɓa", false},
		{"457", "00457", true},
		{"00457", "457", false},
		{"458", "00457", false},
		{"221770000001", "+221770000001", true},
		{"1,7512E+12", "1751198401238", true},
		{"12345678901234500", "12345678901234567", true},
		{"12345678901234568", "12345678901234567", false},
		{"12,1", "12.10", true},
		{"déc-26", "12/2026", true},
		{"Jun-05", "2005-06", true},
		{"01/12/2026", "12/2026", true},
		{"2026-12-01", "12/2026", true},
		{"13/2026", "12/2026", false},
		{"12/2026/2", "12/2026", false},
		{"DKR-26", "12/2026", false},
	} {
		if got := IsMisencoded(c.text, c.sound) || IsRetyped(c.text, c.sound); got != c.isDamaged {
			t.Errorf("%q for %q: %v", c.text, c.sound, got)
		}
	}
}
