package edition

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

func TestCorrectNames(t *testing.T) {
	parse := func(text string) []watchlist.Name {
		p := strings.Split(text, "|")
		return []watchlist.Name{{Full: "Baye"}, {Full: p[0], Surname: p[1], Given: p[2]}}
	}
	for _, c := range [][3]string{ // stored, edited, and the result or "" for a refusal
		{"Baba BA|BA|Baba", "Baba BA|SY|Baba", "Baba SY|SY|Baba"},
		{"SENE, Awa|SENE|Awa", "SENE, Awa|SÈNE|Awa", "SÈNE, Awa|SÈNE|Awa"},
		{"Awa SY|SY|Awa", "Awa SY|DIOP|Aïda", "Aïda DIOP|DIOP|Aïda"},
		{"Samba SAMBA|SAMBA|Samba", "Samba SAMBA|SAMB|Samba", "Samba SAMB|SAMB|Samba"},
		{"Awa Aïda SY|SY|Awa Aïda", "Awa Aïda SY|SY|Awa", "Awa SY|SY|Awa"},
		{"Awa SY|Awa|SY", "Awa SY|SY|Awa", "Awa SY|SY|Awa"},
		{"Awa SY||", "Awa SY|SY|", "Awa SY|SY|"},
		{"Awa||Awa", "Awa|SY|Awa", "Awa SY|SY|Awa"},
		{"Awa SY||", "Awa SY|DIOP|", ""},
		{"Awa SY|SY|Awa", "Awa DIOP|SY|Awa", "Awa DIOP|DIOP|Awa"},
		{"Awa SY|SY|Awa", "Aïda DIOP|SY|Awa", "Aïda DIOP||"},
		{"Awa SY|SY|Awa", "Awa DIOP|DIOUF|Awa", "Awa DIOP|DIOUF|Awa"},
		{"آوا سي|SY|Awa", "آوا سي|SY|Awa", "آوا سي|SY|Awa"},
	} {
		edited := parse(c[1])
		if errs := correctNames(parse(c[0]), edited); (errs != nil) != (c[2] == "") || errs == nil && edited[1] != parse(c[2])[1] {
			t.Errorf("%q: %+v, %v", c, edited[1], errs)
		}
	}
}
