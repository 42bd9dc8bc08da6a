package cell

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"vigie/watchlist"
)

var today = time.Date(2026, 12, 26, 0, 0, 0, 0, time.UTC)

func showBirths(r Dates, text string) string {
	births, doubt, err := r.ReadBirths(text)
	if err != nil {
		return err.Code
	}
	var out []string
	for _, b := range births {
		s := b.From.String()
		if !b.To.IsZero() {
			s += ".." + b.To.String()
		}
		out = append(out, strings.TrimSpace(s+" "+b.Place))
	}
	if doubt != nil {
		out = append(out, doubt.Code)
	}
	return strings.Join(out, "|")
}

// check compares what show gives for each of the texts, which are separated by ¦, with the key.
func check(t *testing.T, show func(string) string, cases map[string]string) {
	t.Helper()
	for want, texts := range cases {
		for text := range strings.SplitSeq(texts, "¦") {
			if got := show(text); got != want {
				t.Errorf("%q: got %q, want %q", text, got, want)
			}
		}
	}
}

func TestBirths(t *testing.T) {
	check(t, func(s string) string { return showBirths(Dates{Order: DayFirst, Today: today}, s) }, map[string]string{
		"1984-03-12": "12/03/1984¦12.03.1984¦12-3-1984¦12 03 1984¦12 / 03 / 1984¦12/03/84¦12/03/1984 00:00¦12031984¦19840312¦30753¦" +
			"30753,0¦" +
			"12 mars 1984¦12-mars-84¦12MAR84¦12 MAR/MARS 84¦March 12, 1984¦12th March 1984¦12 de março de 1984¦né le 12/03/1984¦" +
			"1984/3/12¦" +
			"1984-03-12T00:00:00Z¦lundi 12 mars 1984¦١٢/٠٣/١٩٨٤¦120384¦1984-03-12 00:00:00+00¦12/03/1984 12:00:00 AM¦1984 Mar 12",
		"1984-01-01": "1er janvier 1984¦1 janv. 1984¦1º de janeiro de 1984¦1011984",
		"1984-03":    "03/1984¦mars 1984¦mars-84¦00/03/1984¦XX/03/1984¦1984-03-00¦1984/03¦1984-03-XX",
		"1980": "1980¦en 1980¦00/00/1980¦XX/XX/1980¦??/??/1980¦--/--/1980¦1 980¦1980,00¦1980-00-00¦../../1980¦" +
			"1980-XX-XX",
		"1978..1982": "vers 1980¦Vers 1980¦v. 1980¦~1980¦circa 1980¦1980 environ¦né vers 1980¦1980 ?¦por volta de 1980¦" +
			"1980 (env.)",
		"1984..1985": "1984/1985¦1984-1985¦1984/85¦entre 1984 et 1985¦1984 à 1985¦between 1984 and 1985¦1984 - 1985¦" +
			"vers 1984/1985",
		"1980|1985":               "1980 ou 1985¦1980; 1985",
		"1984-03-12|1985-04-01":   "12/03/1984 ou 01/04/1985¦12/03/1984 / 01/04/1985¦12/03/1984\n01/04/1985",
		"1984-03-12 Thiès":        "12/03/1984 à Thiès¦12 mars 1984, Thiès¦12/03/1984 (Thiès)¦12/03/1984 Thiès",
		"1978..1982 Kayes (Mali)": "vers 1980 à Kayes (Mali)",
		"1984|year_as_day":        "06/06/1905¦1905-06-06",
		"":                        "¦inconnue¦Néant¦-¦#N/A¦00/00/0000¦XX/XX/XXXX",
		"birth_age":               "35 ans¦environ 35 ans",
		"birth_future":            "12/03/2064",
		"birth_too_old":           "30/12/1899¦01/01/1900",
		"birth_range":             "1985-1984",
		"date_calendar":           "30/02/1984¦12/03/0984¦12/03/1084¦31 avril 1984¦12/03/19844",
		"date_order":              "03/17/1984",
		"date_form":               "12 mars¦hier¦12/03¦84¦####¦12 jui 1984¦avant 1980",
	})
}

func TestDayAndMonthAreNeverGuessed(t *testing.T) {
	check(t, func(s string) string { return showBirths(Dates{Today: today}, s) }, map[string]string{
		"1984-03-17": "17/03/1984¦03/17/1984", "1984-04-04": "04/04/1984", "date_ambiguous": "03/04/1984¦03041984¦120305",
	})
	check(t, func(column string) string {
		var e OrderEvidence
		for text := range strings.FieldsSeq(column) {
			e.Add(text, today)
		}
		return fmt.Sprint(e.Candidates())
	}, map[string]string{
		"[day_first]":                        "03/04/1984 17/03/1984¦13/01/1980 14/01/1980 15/01/1980 16/01/1980 17/01/1980 01/18/1980",
		"[month_first]":                      "03/04/1984 03/17/1984",
		"[year_first]":                       "840317 050304",
		"[day_first month_first]":            "03/04/1984 1984-03-17",
		"[]":                                 "17/03/1984 03/17/1984",
		"[day_first month_first year_first]": "1984 1984-03-17",
	})
}

func TestShortYears(t *testing.T) {
	past, _ := Dates{Today: today}.Read("17/05/45")
	future, _ := Dates{Today: today, Future: true, Order: DayFirst}.Read("17/05/31")
	if past.Year != 1945 || future.Year != 2031 {
		t.Errorf("%s, %s", past, future)
	}
}

func TestCountries(t *testing.T) {
	check(t, func(s string) string {
		all, err := Countries(s)
		if err != nil {
			return err.Code
		}
		return fmt.Sprint(all)
	}, map[string]string{
		"[SEN]": "SEN¦sen¦SN¦Sénégal¦SENEGAL¦Sénégalaise¦sénégalais¦Senegalese¦senegalesa¦République du Sénégal¦" +
			"Sénégal (SEN)¦السنغال",
		"[GNB]":              "Guinée-Bissau¦Guinea Bissau¦Guiné-Bissau¦bissau-guinéenne¦GW¦Guinéenne (Bissau)",
		"[GIN]":              "Guinée¦Guinéenne¦Guinea¦Guinée Conakry",
		"[GNQ]":              "Guinée équatoriale",
		"[NER]":              "Niger¦Nigérienne¦nigerina",
		"[NGA]":              "Nigéria¦Nigériane¦Nigerian¦nigeriano",
		"[MRT]":              "RIM¦Mauritanienne¦République islamique de Mauritanie",
		"[MLI]":              "Mali¦Malienne¦ML",
		"[CIV]":              "Côte d'Ivoire¦Côte d’Ivoire¦Ivoirienne¦Costa do Marfim",
		"[TTO]":              "Trinidad and Tobago¦Trinité-et-Tobago",
		"[GMB]":              "The Gambia¦Gambienne¦GAM",
		"[SEN GMB]":          "SEN/GMB¦SEN GMB¦sénégalaise et gambienne¦sénégalo-gambienne¦Sénégal, Gambie",
		"[]":                 "Inconnue¦-¦N/A",
		CodeCountryAmbiguous: "NIG¦MAU¦GUI¦MAL¦Congo¦congolaise¦guineense¦GB¦SEN/NIG",
		"country_unknown":    "####¦QQQ¦Dakar¦Peul¦Wolof¦Guinée (Labé)¦ZZ¦né à Mali¦Fula",
	})
}

func showNames(names []watchlist.Name) string {
	var out []string
	for i, n := range names {
		if out = append(out, n.Full); i > 0 && n.Kind != watchlist.NameAlias {
			out = append(out, "not an alias")
		}
	}
	return strings.Join(out, "|")
}

func TestNames(t *testing.T) {
	check(t, func(s string) string {
		surname, given, _ := strings.Cut(s, "+")
		return showNames(Names(surname, given))
	}, map[string]string{
		"Ousmane SARR|Baye Zal|Baye Zal SARR": `SARR+Ousmane dit Baye Zal¦SARR+Ousmane alias Baye Zal¦SARR+Ousmane (Baye Zal)¦` +
			`SARR+Ousmane "Baye Zal"¦SARR+Ousmane @ Baye Zal¦SARR dit Baye Zal+Ousmane¦SARR+Ousmane (dit Baye Zal)¦` +
			`SARR+Ousmane dit « Baye Zal »`,
		"Khady DIOP|Khady FALL": "DIOP épouse FALL+Khady¦DIOP née FALL+Khady¦DIOP EPSE FALL+Khady¦DIOP (FALL)+Khady¦DIOP ou FALL+Khady¦" +
			"DIOP/FALL+Khady",
		"SARR":                "SARR+inconnu¦SARR+SNP¦SARR+X¦SARR+#N/A",
		"Nada AKA":            "AKA+Nada",
		"Dita ALIAS":          "ALIAS+Dita",
		"A/Rahman OU":         "OU+A/Rahman",
		"Mame Diarra N'DIAYE": "N'DIAYE+Mame\nDiarra¦N'DIAYE (mineure)+Mame Diarra",
	})
	check(t, func(s string) string { return showNames(FullNames(s)) }, map[string]string{
		"Mamadou DIALLO|Papa|Papa DIALLO": "Mamadou dit Papa DIALLO¦Mamadou DIALLO dit Papa¦Mamadou (Papa) DIALLO¦Mamadou DIALLO, " +
			"dit Papa¦" +
			"DIALLO, Mamadou dit Papa",
		"Awa SOW|Aïcha BA": "Awa SOW / Aïcha BA¦Awa SOW\nAïcha BA",
		"Awa SOW|Awa BA":   "Awa SOW épouse BA",
		"AWA SOW":          "SOW/AWA¦SOW, AWA¦AWA\nSOW",
	})
	check(t, func(s string) string { return showNames(Aliases(s)) }, map[string]string{
		"Baye Zal|Modou Lô": "Baye Zal, Modou Lô¦Baye Zal ou Modou Lô¦Baye Zal/Modou Lô¦Baye Zal (Modou Lô)¦Baye Zal alias Modou Lô",
		"Baye Zal":          `"Baye Zal"¦dit Baye Zal¦Baye Zal / Néant`,
		"":                  "Néant¦N/A¦/¦?¦sans¦RAS",
	})
}

func TestDocuments(t *testing.T) {
	check(t, func(s string) string {
		all, err := Documents(s)
		if err != nil {
			return err.Code
		}
		var out []string
		for _, d := range all {
			out = append(out, strings.TrimSpace(fmt.Sprint(d.Number, " ", d.Type, d.Issuer)))
		}
		return strings.Join(out, "|")
	}, map[string]string{
		"A04817298": "A04817298¦n° A04817298¦A04817298 du 12/03/2020¦N A04817298¦A04817298 (périmé)¦A04817298, " +
			"délivré le 12.03.2020",
		"A04817298 SEN":               "A04817298 (SEN)¦A04817298 SEN¦A04817298 (Sénégal)",
		"A04817298 passport":          "PP A04817298¦Passeport n° A04817298",
		"1751198401238 identity_card": "CNI 1751198401238¦CNI1751198401238",
		"1 751 1984 01235":            "1 751 1984 01235",
		"004512/2019/DPAF":            "004512/2019/DPAF",
		"A0123456|A0234567":           "A0123456 / A0234567¦A0123456 et A0234567¦A0123456\nA0234567",
		"":                            "Néant¦ND¦0¦-¦inconnu",
		"number_rounded":              "1,7512E+12¦1.75112E12",
		"number_decimals":             "1234567,00",
		"number_several":              "A0123456 - A0123499¦A0123456 ancien A0234567",
		"number_missing":              "oui¦perdu",
		"number_date":                 "12/03/1984",
	})
}

func TestTerms(t *testing.T) {
	check(t, func(s string) string {
		sex, err := Sexes.Read(s)
		if err != nil {
			return err.Detail
		}
		return string(sex)
	}, map[string]string{
		"M": "m¦H¦Masculin¦homme¦Male", "F": "Féminin¦FEMME¦mulher", "X": "X", "": "?¦inconnu",
		"this is not known as a sex: write one of F, M, X": "Dakar",
	})
}

// FuzzReaders checks that no text makes a reader panic or return a date that the calendar lacks.
func FuzzReaders(f *testing.F) {
	for _, seed := range []string{"vers 12/03/1984 à Thiès", "Ousmane dit (Baye) épouse X", "CNI n° 1751 / A0123456 " +
		"(SEN)", "franco-sénégalaise"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		births, _, _ := Dates{Today: today}.ReadBirths(text)
		for _, b := range births {
			if !b.From.Valid() || !b.To.Valid() {
				t.Errorf("%q gives %v", text, b)
			}
		}
		new(OrderEvidence).Add(text, today)
		Names(text, text)
		FullNames(text)
		Aliases(text)
		_, _ = Documents(text)
		_, _ = Countries(text)
	})
}
