package listfile

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestKindsAreAskedAboutValueByValue(t *testing.T) {
	for _, header := range []string{"Type de notice", "type", "Diffusion", "Couleur", "X"} {
		for _, kinds := range [][]string{
			{"Notice rouge", "Notice jaune"},
			{"Notice rouge", "Notice bleue"},
			{"Red Notice", "Yellow Notice"},
			{"red", "yellow"},
			{"Avis de recherche", "Avis de disparition"},
			{"Fraude", "Personne disparue"},
		} {
			for _, id := range []string{"N°", "entity_id"} {
				file := fmt.Sprintf("%s;Nom;Prénom;%s\n1;SECK;Birame;%s\n2;WADE;Astou;%s\n", id, header, kinds[0], kinds[1])
				list := readEntries(t, file, withCase())
				if len(list.Records) > 1 || len(list.Records) == 1 && list.Records[0].Line != 2 {
					t.Errorf("%s %q: %s", header, kinds, showPlan(list))
				}
				for _, hold := range list.Holds {
					if len(hold.Lines) != 1 || !slices.Contains(kinds, hold.Text) {
						t.Errorf("%s %q: the question %+v", header, kinds, hold)
					}
				}
			}
		}
	}
}

func TestKindsOfOtherThingsRaiseNoQuestion(t *testing.T) {
	for _, column := range [][]string{{"Hair", "red", "black"}, {"Type de véhicule", "moto", "camion"}, {"Région", "Kolda", "Matam"}} {
		if list := readEntries(t, makeTable(column[0], column[1:]...), withCase()); len(list.Records) != 2 {
			t.Errorf("%q: %s", column, showPlan(list))
		}
	}
}

func TestWebAddressBlocksNoRow(t *testing.T) {
	links := []string{"https://police.example/w_300,h_400/b7712043-c518-4a66.jpg", "www.police.example/arrested/A04471923?victim=1"}
	for _, header := range []string{"Image", "Photo", "photo_url", "Source", "Observations", "Faits", "Document", "Passeport", "Notice"} {
		list := readEntries(t, makeTable(header, links...), withCase())
		warnings := showCodes(list.Warnings)
		if len(list.Records) != 2 || strings.Contains(warnings, "mention") || header == "Image" && warnings != "0 photos_linked" {
			t.Errorf("%s: %s; %s; %s", header, showPlan(list), showCodes(list.Problems), warnings)
		}
		for _, r := range list.Records {
			if len(r.Photos)+len(r.Entry.Documents) > 0 {
				t.Errorf("%s: photos %v, documents %v", header, r.Photos, r.Entry.Documents)
			}
		}
	}
}

func TestQuestionQuotesItsSentence(t *testing.T) {
	const file = `{"id": "a", "schema": "Person", "target": true, "properties": {"name": ["Birame SECK"], "topics": ["wanted"], ` +
		`"notes": ["He hired the crew. Near Joal, four of the crew died."]}}`
	opt := withCase()
	opt.All = true
	if list := readEntries(t, file, opt); len(list.Holds) != 1 || list.Holds[0].Text != "Near Joal, four of the crew died" {
		t.Errorf("%s: %+v", showPlan(list), list.Holds)
	}
}
