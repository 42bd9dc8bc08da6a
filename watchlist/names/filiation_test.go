package names

import (
	"slices"
	"testing"

	"vigie/watchlist"
)

func TestAbbreviatedFiliationFoldsAsWrittenOut(t *testing.T) {
	for short, want := range map[string]string{
		"Mohamed O/ Ahmed":       "mohamed ould ahmed",
		"O/AHMED Mohamed":        "ould ahmed mohamed",
		"aicha m/sidi o/ély":     "aicha mint sidi ould ely",
		"AHMED/MOHAMED O/SIDI":   "ahmed mohamed ould sidi",
		"Mohamed-O/\u00a0M'Bare": "mohamed ould mbare",
		"DIALLO/MAMADOU":         "diallo mamadou",
		"THIAM/AWA":              "thiam awa",
		"BALDÉO/AWA":             "baldeo awa",
		"DIALLO/M":               "diallo m",
		"DIALLO M/":              "diallo m",
		"Mohamed O. Ahmed":       "mohamed o ahmed",
	} {
		if got := Fold(short); got != want {
			t.Errorf("%q folds to %q", short, got)
		}
	}
}

func TestReadingsKeepAbbreviatedFiliation(t *testing.T) {
	fold := func(full string) (out []string) {
		for _, r := range Readings(watchlist.Name{Full: full}) {
			out = append(out, Fold(r.Full))
		}
		return out
	}
	if got, want := fold("Dr Mohamed O/ AHMED dit Vieux"), fold("Dr Mohamed OULD AHMED dit Vieux"); !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}
