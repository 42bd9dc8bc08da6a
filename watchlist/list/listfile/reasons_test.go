package listfile

import "testing"

func TestReasonsUnderOtherHeaders(t *testing.T) {
	for header, want := range map[string]int{"Objet de la recherche": 2, "Grounds": 2, "Motivo da procura": 2, "Cause du retard": 3} {
		list := readEntries(t, makeTable(header, "Escroquerie", "Lost at sea", "Néant"), withCase())
		if len(list.Records) != want {
			t.Errorf("%s: %d records, want %d", header, len(list.Records), want)
		}
	}
}

func TestAnUnknownReasonIsAskedOnce(t *testing.T) {
	const file = "Personnes recherchées\nNom;Prénom;Date de naissance;Motif\nXARR;Ali;14/05/1980;Trafic de migrants\n" +
		"XOL;Binta;15/06/1991;Portée disparue en mer le 13/02/2026\nXUM;Coumba;16/07/1992;Portée disparue en mer le 20/03/2026\n" +
		"XIT;Ibou;17/08/1983;Recherche dans l’intérêt des familles\nXEF;Saliou;18/09/1974;Orpaillage\nXAL;Omar;19/10/1975;Néant\n"
	opt := withCase()
	list := readEntries(t, file, opt)
	if len(list.Records) != 2 || len(list.Holds) != 3 {
		t.Fatalf("%d records, %d questions", len(list.Records), len(list.Holds))
	}
	opt.Wanted = map[string]bool{list.Holds[0].ID: false, list.Holds[1].ID: false, list.Holds[2].ID: true}
	list = readEntries(t, file, opt)
	if len(list.Records) != 3 || len(list.Holds) != 0 {
		t.Errorf("after the answers: %d records, %d questions", len(list.Records), len(list.Holds))
	}
}
