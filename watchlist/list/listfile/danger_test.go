package listfile

import (
	"fmt"
	"slices"
	"testing"

	"vigie/watchlist"
)

func TestADangerInAnyColumnReachesTheOfficer(t *testing.T) {
	for _, c := range []struct{ header, cell, want string }{
		{"Observations", "Armé et dangereux", `[armed] ["Armé et dangereux"]`},
		{"Observations", "Vu à Joal. Peut être armé, violent", `[armed violent] ["Peut être armé"]`},
		{"Observations", "Porte une machette", `[armed] ["Porte une machette"]`},
		{"Observations", "Pas armé mais très agressif", `[violent] []`},
		{"Observations", "Risque d'évasion", `[escape_risk] []`},
		{"Observations", "Très dangereux", `[] ["Très dangereux"]`},
		{"Observations", "Son frère est armé", `[] ["Son frère est armé"]`},
		{"Remarks", "SHOULD BE CONSIDERED ARMED AND DANGEROUS", `[armed] ["SHOULD BE CONSIDERED ARMED AND DANGEROUS"]`},
		{"Observações", "Armado e perigoso", `[armed] ["Armado e perigoso"]`},
		{"ملاحظات", "مسلح وخطير", `[armed] ["مسلح وخطير"]`},
		{"Faits", "Convoyeur, armé", `[armed] []`},
		{"Signalement", "1m80, violent", `[violent] []`},
		{"Conduite à tenir", "Interpeller (individu armé)", `[armed] []`},
		{"Danger", "Armé d'un fusil", `[armed] ["Danger: Armé d'un fusil"]`},
		{"Danger", "armé", `[armed] []`},
		{"Armé", "Oui", `[armed] []`},
		{"Armé", "Non", `[] []`},
		{"Observations", "Non armé", `[] []`},
		{"Observations", "Ni armé ni dangereux", `[] []`},
		{"Observations", "Pas armé ou violent", `[] []`},
		{"Observations", "N'est pas considéré comme dangereux", `[] []`},
		{"Observations", "Armé : non", `[] []`},
		{"Observations", "Ancien de l'armée", `[] []`},
		{"Profession", "Armée", `[] []`},
		{"Profession", "Armateur", `[] []`},
		{"Motif", "Vol à main armée et trafic d'armes", `[] []`},
		{"Faits", "Mise en danger de 80 personnes lors d'une traversée dangereuse", `[] []`},
	} {
		e := readEntries(t, makeTable(c.header, c.cell), withCase()).Plan[0].Person
		if got := fmt.Sprintf("%v %q", e.Warnings, e.Caveats); got != c.want {
			t.Errorf("%s: %s gives %s, want %s", c.header, c.cell, got, c.want)
		}
	}
}

func TestADangerInARemarkAddsToWhatIsStored(t *testing.T) {
	list := readEntries(t, "Recherchés, armés\n"+makeTable("Observations", "Violent"), withCase("warnings", "escape_risk"))
	if got := fmt.Sprint(list.Plan[0].Person.Warnings); got != "[escape_risk violent armed]" {
		t.Errorf("with a default and a title: %s", got)
	}
	list = readEntries(t, makeTable("Observations", "Violent"), withCase())
	list.ApplyMatches([]Match{{Line: 2, Entry: string(makeID(1)), Relation: "edition"}})
	row := list.Records[0]
	updated, _ := row.Update.Apply(&watchlist.Entry{Warnings: []watchlist.SafetyWarning{"armed"}}, &row.Entry)
	if !slices.Equal(updated.Warnings, []watchlist.SafetyWarning{"armed", "violent"}) {
		t.Errorf("after an edition: %v", updated.Warnings)
	}
}

func TestTheNameOfAFileIsReadLikeATitle(t *testing.T) {
	for name, isAsked := range map[string]bool{
		"victimes_secourues.csv": true, "ListeVictimes2026.xlsx": true, "temoins-mbour.ods": true, "personnes arrêtées.csv": true,
		"mainlevees_12-2026.csv": true, "non_recherches.csv": true, "rescued migrants.xlsx": true, "vítimas.csv": true,
		"": false, "base.csv": false, "Classeur1.xlsx": false, "passeurs_xyz_v2.csv": false, "trafic_de_migrants.xlsx": false,
		"liste_old.csv": false, "avis de recherche.docx": false, "list.rejected.xlsx": false, "migrant-smugglers.csv": false,
		"personnes_disparues.csv": true, "cleared for import.csv": false, "archive-2026.csv": false,
	} {
		opt := withCase()
		opt.FileName = name
		list := readEntries(t, makeTable("Dossier", "D-1"), opt)
		if len(list.Holds) > 0 != isAsked || len(list.Records) == 0 != isAsked || list.Plan[0].state.isClosed() {
			t.Errorf("%q: %d questions, %d records", name, len(list.Holds), len(list.Records))
		}
		opt.Wanted = map[string]bool{name: true}
		if len(readEntries(t, makeTable("Dossier", "D-1"), opt).Records) != 1 {
			t.Errorf("%q: the answer lists nobody", name)
		}
	}
}
