package listfile

import (
	"strings"
	"testing"
)

// readEndingOf returns the kind of a table's only row, after every question was answered with "not wanted".
func readEndingOf(t *testing.T, table string) string {
	opt := withCase()
	opt.Wanted = map[string]bool{}
	for _, hold := range readEntries(t, table, opt).Holds {
		opt.Wanted[hold.ID] = false
	}
	return readEntries(t, table, opt).Identities()[0].Ending
}

func TestARowTellsItsKindOfEnding(t *testing.T) {
	for want, cells := range map[string]string{
		"executed": "arrêté|Arrêté le 3 juin à Rosso|Mandat d'arrêt exécuté|a été extradé|Detained|in custody|Detido em Bissau|detenido|موقوف",
		"lifted":   "levé|Mainlevée du 12/03/2026|Acquitté par le tribunal de Mbour|non-lieu|Warrant lifted|acquitted|Absolvido|براءة",
		"mistaken": "erreur|Homonyme|inscrit par erreur|namesake|error|erro|retiré, homonyme",
		"expired":  "expiré|Warrant expired|caducado",
		"": "retiré|doublon|erreur, doublon|décédé|libéré|non levé|pas acquitté|not lifted|no absuelto|não absolvido|levé ?|" +
			"mainlevée refusée|levée demandée|levée d'écrou|arrêté, mandat levé|arrêté par erreur|arrêté à tort|arrêté puis évadé|" +
			"frère acquitté|acquitté, appel du parquet|to be lifted|levé en Gambie|erreur de date|retiré par erreur|passeport expiré|" +
			"garde à vue levée|mandat de dépôt levé|bail revoked|homonyme arrêté|mandat à levé|Arrêté à Confirmer",
	} {
		for text := range strings.SplitSeq(cells, "|") {
			for _, header := range []string{"Statut", "Observations"} {
				if got := readEndingOf(t, makeTable(header, text)); got != want {
					t.Errorf("%s %q: kind %q, want %q", header, text, got, want)
				}
			}
		}
	}
}

func TestAllCellsMustAgreeOnTheEnding(t *testing.T) {
	for _, c := range [][3]string{
		{"Statut;Observations", "levé;cicatrice", "lifted"},
		{"Statut;Observations", "levé;arrêté le 3 juin", ""},
		{"Statut;Observations", "levé;dans nos locaux", ""},
		{"Statut;Observations", "recherché;acquitté", ""},
		{"Statut;Faits", "levé;écroué à Thiès", ""},
		{"Statut;Faits", "retiré;acquitté en 2019", ""},
		{"Qualité;Statut", "Passeur;arrêté", "executed"},
		{"Date de mainlevée", "12/03/2026", "lifted"},
		{"Date de mainlevée;Date d'arrestation", "12/03/2026;11/03/2026", ""},
	} {
		if got := readEndingOf(t, makeTable(c[0], c[1])); got != c[2] {
			t.Errorf("%q: kind %q", c, got)
		}
	}
}
