package matcher

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// zoneOf is what a passport's zone adds to a probe.
func zoneOf(t *testing.T, surname, given, birth, number string) watchlist.Probe {
	t.Helper()
	lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
		Code: "P", Issuer: "SEN", Nationality: "SEN", Surname: surname, Given: given, Number: number, Birth: birth, Expiry: "310808", Sex: "M",
	})
	if err != nil {
		t.Fatal(err)
	}
	d, err := mrz.ParseAt(lines, 2026)
	if err != nil {
		t.Fatal(err)
	}
	p := probe()
	d.Probe(&p)
	return p
}

// TestNeighboursInTheSeries: an honest traveller is no lead, and their passport no reported
// one, since the next passport of the series is listed; where the number may be misread, or
// the list has the error, the entry comes up.
func TestNeighboursInTheSeries(t *testing.T) {
	typed := probe()
	typed.Documents = []watchlist.Document{{Type: "other", Number: "A01234568"}}
	stranger := zoneOf(t, "Sagna", "Ansoumana", "610214", "A01234568")
	both := stranger
	both.Documents = append([]watchlist.Document{{Type: "other", Number: "a01234568"}}, both.Documents...)
	both.Checked = []int{1}
	misread := stranger
	misread.Checked = nil
	for name, x := range map[string]struct {
		probe           watchlist.Probe
		exact           bool
		listed          string // number on the list
		shown, reported bool
	}{
		"another traveller":                       {stranger, false, "A01234567", false, false},
		"whose number was typed, too":             {both, false, "A01234567", false, false},
		"a number that may be misread":            {misread, false, "A01234567", true, true},
		"a number typed by hand":                  {typed, false, "A01234567", true, true},
		"the list has the error":                  {zoneOf(t, "Diallo", "Mamadou", "840503", "A01234568"), false, "A01234567", true, false},
		"so has another name by which they go":    {zoneOf(t, "Diallo", "Ibrahima", "840503", "A01234568"), false, "A01234567", true, false},
		"a letter taken for a digit, on the list": {stranger, false, "AO1234568", true, false},
		"the next number, with a label":           {stranger, false, "N° A01234567", false, false},
		"a zero lost on the list":                 {stranger, false, "A1234568", true, false},
		"another with the very passport":          {stranger, true, "A01234568", true, false},
	} {
		w := newWorld()
		e := w.add(1, -1)
		e.Names[0].Full, e.Sex, e.Nationalities = "Mamadou Diallo", watchlist.SexMale, []watchlist.Country{"SEN"}
		e.Births = []watchlist.Birth{{From: date(1984, 5, 3)}}
		e.Documents = []watchlist.Document{{Type: "passport", Number: x.listed, Issuer: "SEN"}}
		w.documents = []watchlist.DocumentMatch{{Entry: e.ID, Exact: x.exact}}
		reports := &fakeReports{
			found: []watchlist.ReportMatch{{Report: "near", Kind: watchlist.ReportNear}},
			list:  map[watchlist.ReportID]*watchlist.ReportedDocument{"near": {ID: "near", Type: "passport", KeepUntil: testNow + 1}},
		}
		c := w.config()
		c.ReportIndex, c.Reports = reports, reports
		m, err := New(c)
		if err != nil {
			t.Fatal(err)
		}
		lead, err := m.Match(t.Context(), x.probe)
		if err != nil {
			t.Fatal(err)
		}
		if shown, reported := len(lead.Candidates) == 1, len(lead.Documents) == 1; shown != x.shown || reported != x.reported {
			t.Errorf("%s: a candidate %v, a report %v, want %v, %v", name, shown, reported, x.shown, x.reported)
		}
	}
}
