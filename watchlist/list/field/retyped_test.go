package field

import (
	"slices"
	"testing"
	"time"

	"vigie/watchlist/cell"
)

func TestRetypedCells(t *testing.T) {
	columns := Exported(false)
	for _, c := range [][3]string{ // the column, what is typed, and the next export's cell or "" for a refusal
		{"births", "17/11/1991 | Mbour", "1991-11-17 | Mbour"},
		{"births", "17 novembre 1991 à Mbour", "1991-11-17 | Mbour"},
		{"births", "03/04/1991", ""},
		{"nationalities", "Sénégalaise, GMB", "SEN, GMB"},
		{"sex", "Homme", "M"},
		{"sex", "X", "X"},
		{"category", "Passeur", "smuggler"},
		{"category", "Victime", ""},
		{"warnings", "armé et violent", "armed, violent"},
		{"documents", "A09182736", "other | A09182736"},
		{"documents", "Passeport n° A09182736", "passport | A09182736"},
		{"documents", "Passeport | A09182736 | Sénégal | 17/11/2031 | volé", "passport | A09182736 | SEN | 2031-11-17 | stolen"},
		{"names", "Awa SY (décédée)", ""},
		{"objects", "Pirogue | Xolé\nTél : 70 000 12 34", "boat | Xolé\nphone | 70 000 12 34"},
	} {
		f := columns[slices.IndexFunc(columns, func(f Field) bool { return f.Key == c[0] })]
		r := &Record{Dates: cell.Dates{Today: time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)}}
		if err := f.Restore(r, c[1]); (err != nil) != (c[2] == "") || f.Format(r) != c[2] {
			t.Errorf("%q: %q, %v", c, f.Format(r), err)
		}
	}
}
