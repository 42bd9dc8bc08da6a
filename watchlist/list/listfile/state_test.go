package listfile

import "testing"

func TestOnlyAStatusOrAnAnswerClosesARow(t *testing.T) {
	for _, c := range []struct{ header, cell, unanswered, declined string }{
		{"Observations", "Arrêté en 2019, a repris ses activités", LineHeld, LineClosed},
		{"Observations", "Mandat levé", LineHeld, LineClosed},
		{"Filiation", "Demba et Awa BA (décédée)", LineHeld, LineClosed},
		{"Filiation", "Demba et Awa BA (victime)", LineHeld, LineHeld},
		{"Statut", "Arrêté", LineClosed, LineClosed},
	} {
		opt := withCase()
		opt.Wanted = map[string]bool{}
		for _, want := range []string{c.unanswered, c.declined} {
			list := readEntries(t, makeTable(c.header, c.cell), opt)
			if got := list.Identities()[0].State; got != want {
				t.Errorf("%q with %d answers is %q, want %q", c.cell, len(opt.Wanted), got, want)
			}
			for _, hold := range list.Holds {
				opt.Wanted[hold.ID] = false
			}
		}
	}
}
