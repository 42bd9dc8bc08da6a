package manifest

import "testing"

func TestTravellersOutsideTheTableAreSearched(t *testing.T) {
	const table, rows = "Nom;Prénom;Né le\nSOW;Awa;1984\nBA;Omar;1985\n", "Awa SOW 1984|Omar BA 1985"
	for title, want := range map[string]string{
		"Chauffeur : Aly XOL, passeport A04418273":              "|Aly XOL #A04418273",
		"Conducteur;Aly XOL;A04418273":                          "|Aly XOL #A04418273",
		"Driver's name:;Aly Xol":                                "|Aly Xol",
		"Chauffeur;Aly Xol":                                     "|Aly Xol",
		"Bus DK-4471 - Chauffeur : Aly XOL - Apprenti : Ma XAR": "|Aly XOL|Ma XAR",
		"Chauffeur : Aly XOL Tél : 77 000 12 34":                "|Aly XOL",
		"Chauffeur : Aly XOL, plaque DK-4471-AB":                "|Aly XOL",
		"Chauffeur : Aly":                                       "|Aly !",
		"En plus : Aly XOL, né le 18/05/1975":                   "|Aly XOL 1975-05-18 !",
		"XOL;Aly;18/05/1975":                                    "|XOL Aly 1975-05-18 !",
		"Capitaine : Omar BA":                                   "",
		"Chauffeur : ........":                                  "",
		"CREW AND PASSENGER LIST":                               "",
		"Navire : Yaye XAR, départ le 14/03/2026":               "",
	} {
		expectTravellers(t, [][2]string{{title + "\n" + table, rows + want}})
	}
	expectTravellers(t, [][2]string{
		{table + "NB : chauffeur Aly XOL", rows + "|Aly XOL"},
		{"Nom;Prénom;Chauffeur\nSOW;Awa;Aly XOL\nBA;Omar;Aly XOL", "Awa SOW|Omar BA|Aly XOL"},
		{"Nom;Prénom;Observations\nSOW;Awa;dit être née le 17/05/1984", "Awa SOW !"},
	})
}

func TestNumbersAreSearchedWithoutAffixes(t *testing.T) {
	for written, want := range map[string]string{
		"A04418273/SN": "#A04418273SN #A04418273", "P-A04418273": "#PA04418273 #A04418273", "544182730-GM": "#544182730GM #544182730",
		"B/002719": "#B002719", "SEN-A04418273": "#A04418273",
	} {
		expectTravellers(t, [][2]string{{"Name,Passport\nAwa SOW," + written, "Awa SOW " + want}})
	}
}
