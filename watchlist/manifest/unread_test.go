package manifest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"vigie/watchlist/docnum"
)

// summarise returns each traveller's name, birth and numbers, with "!" for one whom a search does not clear.
func summarise(m *Manifest) string {
	var lines []string
	for _, p := range m.Persons {
		line := p.Birth.From.String()
		if len(p.Names) > 0 {
			line = p.Names[0].Full + " " + line
		}
		for _, d := range p.Documents {
			line += " #" + docnum.Normalise(d.Number)
		}
		if p.PartlyRead() || !p.Searchable() {
			line += " !"
		}
		lines = append(lines, strings.Join(strings.Fields(line), " "))
	}
	return strings.Join(lines, "|")
}

func expectTravellers(t *testing.T, cases [][2]string) {
	t.Helper()
	for _, c := range cases {
		m, err := Read([]byte(c[0]), in2026)
		if err != nil {
			t.Errorf("%q: %v", c[0], err)
		} else if got := summarise(m); got != c[1] {
			t.Errorf("%q gives %q, want %q", c[0], got, c[1])
		}
	}
}

func TestNumbersAreSearchedUnderAnyHeader(t *testing.T) {
	const headers = "Pass. No|Pièce présentée|Passport Details|PP No|PPT|P/P|Pspt|Travel Doc|Doc ID|ID|ID/PP|Papiers|Titre de voyage|" +
		"N° TV|Réf. pièce|Justificatif|Identité|Identification|Documento apresentado|Reisepass|Ausweis|N°|Numéro|Type de pièce|" +
		"Type et n° de pièce|Passport / expiry|Pièce délivrée|Nationalité / passeport|Observations|Col4|ID ref|Pass|CIN/PP|الوثيقة|"
	for header := range strings.SplitSeq(headers, "|") {
		for written, number := range map[string]string{
			"A04418273": "A04418273", "Passeport n° A04418273": "A04418273", "1 751 1984 01238": "1751198401238", "19AB40417": "19AB40417",
			"a04418273 exp. 12/03/2031": "A04418273", "PC418273": "PC418273", "544182730": "544182730",
		} {
			for _, others := range []string{"", "Omar BA;18/05/1985;oublié\nAly SY;19/05/1986;à voir\n"} {
				m := mustRead(t, fmt.Sprintf("Name;DOB;%s\nAwa SOW;17/05/1984;%s\n%s", header, written, others))
				if got := summarise(m); !strings.Contains(got, "#"+number) {
					t.Errorf("%q under %q: %s", written, header, got)
				}
			}
		}
	}
	if m := mustRead(t, "Name;Col2\nAwa SOW;A04418273"); !slices.Contains(m.Columns, Column{"Col2", FieldDocument}) {
		t.Errorf("columns: %v", m.Columns)
	}
	expectTravellers(t, [][2]string{
		{"Name;Ticket;Tel;Col4;Seat;Boarding pass\nAwa SOW;TK4418273;770001234;77 000 12 34;12A;BP4418273", "Awa SOW"},
		{"Name;Obs\nAwa SOW;billet TK4418273, tél. 540001234", "Awa SOW"},
		{"Name;Col2\nAwa SOW;A04418273\nOmar BA;1.75E+12\nAly SY;####", "Awa SOW #A04418273|Omar BA !|Aly SY !"},
		{"Name;Passport;Obs\nAwa SOW;A04418273;ancien passeport A03318274", "Awa SOW #A04418273 #A03318274"},
		{"Objet :;Liste des passagers\nNom;Prénom;Né le\nSOW;Awa;17/05/1984\nBA;Omar;1985", "Awa SOW 1984-05-17|Omar BA 1985"},
	})
}

func TestNamelessRowsAreNotCleared(t *testing.T) {
	for _, row := range []string{
		"2;;;;12B;", ";;;;12B;", ";;;;14;payé", ";;18/05/1985;;;", ";;;M;;", "2;;;;;payé", "2;?;;M;12B;", "2;Inconnu;1985;M;12B;",
		"2;TBA;;M;12B;", "2;XXX;;M;12B;", "2;Bébé;;M;12B;", "2;Passager 2;;M;12B;", "2;NO NAME;;M;12B;", "2;(illisible);;M;12B;",
		"2;à confirmer;;M;12B;", "2;-;;;12B;", "2;Mme;;F;12B;", "2;son épouse;;F;12B;",
	} {
		got := summarise(mustRead(t, "N°;Passager;Né le;Sexe;Siège;Obs\n1;Awa SOW;1984;F;12A;\n"+row+"\n3;Aly SY;1986;M;12C;"))
		if !strings.HasPrefix(got, "Awa SOW 1984|") || !strings.HasSuffix(got, "!|Aly SY 1986") {
			t.Errorf("%q: %s", row, got)
		}
	}
}

func TestReplacementsAreNotCleared(t *testing.T) {
	for want, remarks := range map[string]string{
		"Awa SOW !": "remplacée par Omar Ba|REPLACED BY OMAR BA|substituída por omar ba|Omar Ba voyage à sa place|billet cédé à Omar Ba|" +
			"-> Omar Ba|c'est Omar BA qui part|Omar Ba travels instead|rempl. Omar Ba|seat given to Omar Ba|ticket used by Omar Ba",
		"Awa SOW": "fauteuil roulant|billet remplacé|descend à Saint Louis|Visa OK|payé par Orange Money|Repas VGML",
	} {
		for remark := range strings.SplitSeq(remarks, "|") {
			expectTravellers(t, [][2]string{{"Nom;Prénom;Observations\nSOW;Awa;" + remark, want}})
		}
	}
	expectTravellers(t, [][2]string{
		{"Nom;Prénom;Remplacé par\nSOW;Awa;Omar Ba\nSY;Aly;non", "Awa SOW !|Aly SY"},
		{"Nom;Prénom\nSOW;Awa\nNB : elle est remplacée par Omar Ba;", "Awa SOW|!"},
	})
}

func TestTypedManifest(t *testing.T) {
	const both = "Awa Sow #1751198401238|Omar Ba #C04418273"
	expectTravellers(t, [][2]string{
		{"Liste passagers Kolda 27/11\n1. Awa Sow, CNI 1 751 1984 01238\n2. Omar Ba, passeport C04418273\n3. Aly Sy", both + "|Aly Sy"},
		{"1) Awa Sow CNI 1 751 1984 01238\r\n\r\n2) Omar Ba passeport n° C04418273\r\nTotal : 2", both},
		{"Passagers\n- Awa Sow - 1751198401238\n- Omar Ba (passeport C04418273)", both},
		{"Awa Sow, CNI 1751198401238, tél 77 000 12 34\nOmar Ba, C04418273 délivré le 14/03/2012", both},
		{"1.\tAwa Sow ; 1751198401238\n2.\tOmar Ba ; M ; C04418273", both},
		{"Bus DK-4471-AB\nChauffeur : Aly Sy\nAwa Sow\nOmar Ba", "Aly Sy|Awa Sow|Omar Ba"},
		{"Chauffeur : Aly Sy\nAwa Sow\nOmar Ba", "Aly Sy|Awa Sow|Omar Ba"},
		{"1. Aly Sy, chauffeur\n2. Awa Sow, passeport\n3. Omar Ba, CNI", "Aly Sy|Awa Sow|Omar Ba"},
		{"Aly Sy, sans pièce\nAwa Sow, CNI, 1751198401238\nOmar Ba, passeport, C04418273", "Aly Sy|" + both},
		{"Nom, pièce\n1. Awa Sow, CNI 1751198401238\n2. Omar Ba, C04418273", both},
		{"1. Awa Sow carte d'identité 1751198401238\n2. Omar Ba, Guinée Bissau, pp C04418273", both},
		{"1. Awa Sow, 1984\n2. Omar Ba 34 ans\n3. Aly Sy (M)", "Awa Sow|Omar Ba|Aly Sy"},
		{"1. Awa Sow CNI 1 751 1984 01238 42 ans", "Awa Sow #175119840123842 #1751198401238"},
		{"* Awa Sow\n* Omar Ba", "Awa Sow|Omar Ba"},
		{
			"SOW, Awa, 17/05/1984, A04418273\nDA SILVA, Omar, né le 3 mars 1985 à Kolda",
			"SOW Awa 1984-05-17 #A04418273|DA SILVA Omar 1985-03-03",
		},
		{"1 awa sow née le 17/05/1984\n2 OMAR BA M 18/05/1985 C04418273", "awa sow 1984-05-17|OMAR BA 1985-05-18 #C04418273"},
		{"1. Awa Sow, Omar Ba\n2. Aly Sy, remplacé par Modou Fall\n3. passeport C04418273", "Awa Sow !|Aly Sy !|#C04418273 !"},
		{"1. Awa Sow, 01/02/1984\n2. Omar\n3. Aly Sy", "Awa Sow !|Omar !|Aly Sy"},
		{"1. Awa Sow\n2. ???\n3. 18/05/1985 Aly Sy\n4. Omar Ba", "Awa Sow|!|1985-05-18 !|Omar Ba"},
		{"1. Awa Sow A04418273 2. Omar Ba C04418273", "Awa Sow #A04418273 #C04418273 !"},
	})
	if m, err := Read([]byte("Bonjour,\nla liste suivra demain.\nMerci"), in2026); err == nil {
		t.Errorf("a letter gives %s", summarise(m))
	}
}
