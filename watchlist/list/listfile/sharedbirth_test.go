package listfile

import (
	"strings"
	"testing"
)

func TestABirthdayOfMostPersons(t *testing.T) {
	for _, c := range []struct {
		day            string
		sharers, other int
		code           string
		isKept         bool
	}{
		{"01/01/1970", 1, 0, "", true},
		{"01/01/1970", 2, 1, "", true},
		{"01/01/1970", 3, 12, "birth_filled", false},
		{"31/12/1999", 3, 2, "birth_filled", false},
		{"31/12/1999", 3, 3, "", true},
		{"09/09/1999", 4, 0, "birth_filled", false},
		{"14/05/1980", 4, 0, "birth_shared", true},
	} {
		file := "Nom;Prénom;Né le\n"
		for i := range c.sharers + c.other {
			born := c.day
			if i >= c.sharers {
				born = now.AddDate(-30-i, 0, 0).Format("2006-01-02")
			}
			file += "XAL" + string(rune('A'+i)) + ";Omar;" + born + "\n"
		}
		list := readEntries(t, file, withCase())
		e, codes := list.Records[0].Entry, showCodes(list.Warnings)
		hasWarning := strings.HasPrefix(codes, "2 "+c.code) || codes+c.code == ""
		if !hasWarning || c.code == "" && codes != "" || len(e.Births) > 0 != c.isKept || e.Facts == "" != c.isKept {
			t.Errorf("%+v: %v, %q, %s", c, e.Births, e.Facts, codes)
		}
	}
}
