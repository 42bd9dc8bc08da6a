package manifest

import (
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/mrz"
	"vigie/watchlist/names"
)

func oneTraveller(segments string) string {
	return "UNH+1+PAXLST:D:05B:UN'NAD+FL+++" + segments + "'UNT++1'"
}

// isSearchedAs reports whether one of a person's names has the given words, in any order.
func isSearchedAs(p Person, name string) bool {
	words := func(s string) []string { return slices.Sorted(strings.FieldsSeq(names.Fold(s))) }
	return slices.ContainsFunc(p.Names, func(n watchlist.Name) bool { return slices.Equal(words(n.Full), words(name)) })
}

func TestNamesAreSearchedWithAndWithoutTitles(t *testing.T) {
	for written, readings := range map[string][]string{
		"SOW/AWAMRS":            {"Awa Sow"},
		"SOW/ALYMR":             {"Aly Sow"},
		"DA SILVA/MROMAR":       {"Omar da Silva"},
		"SOW/MRSALIOU":          {"Saliou Sow", "Aliou Sow"},
		"SOW/MOUSSA ALYMSTR":    {"Moussa Aly Sow"},
		"SOW/ALY MSTR":          {"Aly Sow"},
		"SOWMME/AWA":            {"Awa Sow"},
		"Sow/AwaMlle":           {"Awa Sow"},
		"SOW/AWADRMRS":          {"Awa Sow"},
		"WILLIAMS/DRISSA":       {"Drissa Williams", "Issa Williams"},
		"WILLIAMS/DRISSAMR":     {"Drissa Williams"},
		"DIENG/LAMINEENG":       {"Lamine Dieng"},
		"DIENGMME/AWA":          {"Awa Dieng"},
		"DRAME/ZELDAMRS":        {"Zelda Drame"},
		"OMAR/AMR":              {"Amr Omar"},
		"OMAR/AMRMR":            {"Amr Omar"},
		"O/AHMED/MOHAMEDMR":     {"Mohamed Ould Ahmed"},
		"SIDI/AICHA M/ ELY":     {"Aicha Mint Ely Sidi"},
		"MOHAMED O/ SIDI AHMED": {"Mohamed Ould Sidi Ahmed"},
	} {
		files := []string{oneTraveller(written), "Passenger,Sex\n" + written + ",M\n"}
		if at := strings.LastIndex(written, "/"); written[at+1] != ' ' {
			surname, given := written[:at], written[at+1:]
			files = append(files, oneTraveller(surname+":"+given), "Nom;Prénom\n"+surname+";"+given+"\n")
		}
		for _, file := range files {
			p := mustRead(t, file).Persons[0]
			for _, name := range readings {
				if !isSearchedAs(p, name) || len(p.Warnings) > 0 {
					t.Errorf("%q is not searched as %s: %+v", file, name, p)
				}
			}
		}
	}
}

func TestNoTitleIsCutOutOfAName(t *testing.T) {
	for written, readings := range map[string]int{
		"OMAR/AMR":     1,
		"SOW/SIRÉ":     1,
		"DIENG/LAMINE": 1,
		"Dramé/Tamsir": 1,
		"DRAMMEH/SIRA": 1,
		"DIENGMME/AWA": 2,
	} {
		for _, file := range []string{oneTraveller(written), "Passenger,Sex\n" + written + ",M\n"} {
			if p := mustRead(t, file).Persons[0]; len(p.Names) != readings {
				t.Errorf("%q is searched as %+v, want %d names", file, p.Names, readings)
			}
		}
	}
}

func TestZoneInTheNameIsRead(t *testing.T) {
	lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
		Code: "P", Issuer: "SEN", Nationality: "SEN", Surname: "SOW", Given: "AWA", Number: "A01234987", Birth: "840517", Expiry: "310101",
		Sex: "F",
	})
	if err != nil {
		t.Fatal(err)
	}
	const whole = "|SOW AWA|SOW|F|1984-05-17 |SEN|passport A01234987 SEN 2031-01-01"
	for _, c := range []struct {
		file, want string
		partly     bool
	}{
		{oneTraveller(lines[0] + lines[1]), "passenger" + whole, false},
		{oneTraveller(lines[0] + ":" + lines[1]), "passenger" + whole, false},
		{"Passenger,Sex\n\"" + lines[0] + "\n" + lines[1] + "\",\n", whole, false},
		{"Nom;Prénom\n" + lines[0] + ";" + lines[1] + "\n", whole, false},
		{"Nom;Prénom;Né le\np«sensow««awa«««;;17/05/1984\n", "|SOW AWA|SOW||1984-05-17 |", false},
		{"Nom;Prénom\n" + lines[1] + ";\n", "|||F|1984-05-17 |SEN|passport A01234987  2031-01-01", true},
		{"Nom;Prénom;Né le\n" + lines[0] + ";" + lines[1] + ";18/05/1984\n", strings.Replace(whole, "1984-05-17", "", 1), true},
		{oneTraveller(lines[0] + lines[1][:20] + "'DOC+P+B7654321"), "passenger|||| ||passport B7654321  ", true},
	} {
		if p := mustRead(t, c.file).Persons[0]; describe(p) != c.want || p.PartlyRead() != c.partly {
			t.Errorf("%q: %s, %+v", c.file, describe(p), p.Warnings)
		}
	}
}

func TestUnreadColumns(t *testing.T) {
	for table, want := range map[string]string{
		"Surname,Vorname,DOB\nSOW,Awa,17/05/1984":                          FieldName,
		"Surname,Col2,DOB\nSOW DIALLO,Awa,17/05/1984":                      FieldName,
		"Nom,Col2,DOB\nSOW,Awa,17/05/1984":                                 FieldName,
		"Nom,,DOB\nOULD AHMED,Sidi,17/05/1984":                             FieldName,
		"Name,Vorname,DOB\nSOW DIALLO,Awa,17/05/1984":                      FieldName,
		"Familia,First name,DOB\nSOW,Awa,17/05/1984":                       FieldName,
		"Surname,Given names,Geburtsdatum\nSOW,Awa,17.05.1984":             FieldBirth,
		"Surname,Given names,Col3\nSOW,Awa,01/02/1984":                     FieldBirth,
		"Surname,Given names,Col3\nSOW,Awa,17MAY84":                        FieldBirth,
		"Surname,Given names,Col3\nSOW,Awa,840517":                         FieldBirth,
		"Nom,Prénom,Tag,Monat,Jahr\nSOW,Awa,17,5,1984":                     FieldBirth,
		"Nom,Prénom,Né le,Lieu de naissance\nSOW,Awa,,17/05/1984":          FieldBirth,
		"Surname,Given names,Col3,Price,Date\nSOW,Awa,x1,2000,20/11/2026":  "",
		"Surname,Given names,Date of issue\nSOW,Awa,17/05/2012":            "",
		"Surname,Given names,DOB,Col4,Col5\nSOW,Awa,17/05/1984,Dakar,1999": "",
		"Surname,Given names,Destination\nSUKARDI,,Dakar":                  "",
		"Passenger,Col2,Name of ship\nAwa SOW,Dakar,Aline":                 "",
		"Surname,Vorname,Geburtsdatum\nSUKARDI,,":                          "",
	} {
		p, got := mustRead(t, table).Persons[0], ""
		for _, w := range p.Warnings {
			if w.Code == CodeColumnUnread {
				got += w.Field
			}
		}
		if got != want || p.PartlyRead() != (want != "") {
			t.Errorf("%q: %+v", table, p.Warnings)
		}
	}
}

func TestLoneColumnCompletesTheName(t *testing.T) {
	for _, table := range []string{
		"Passenger name,First name\nSOW,Awa", "Passenger name,Surname\nAwa,SOW", "Passenger name,First name\nAwa SOW,Awa",
	} {
		if p := mustRead(t, table).Persons[0]; p.Names[0].Full != "Awa SOW" {
			t.Errorf("%q: %+v", table, p.Names)
		}
	}
}

func TestDamagedSegmentsMarkTheirTraveller(t *testing.T) {
	for name, c := range map[string]struct {
		text   string
		partly []bool
	}{
		"sound":               {flight, []bool{false, false}},
		"unknown nationality": {edit("+GMB", "+QQQ"), []bool{false, false}},
		"no birth":            {edit("DTM+329:840517'\n", ""), []bool{false, false}},
		"tag":                 {edit("DTM+329:84", "D#M+329:84"), []bool{true, false}},
		"qualifier":           {edit("DTM+329:84", "DTM+32:84"), []bool{true, false}},
		"separator in date":   {edit("329:05", "329+05"), []bool{false, true}},
		"date":                {edit("840517", "84O517"), []bool{true, false}},
		"separator in name":   {edit("JALLOW:", "JALLOW+"), []bool{false, true}},
		"letters in name":     {edit("JALLOW", "JA##OW"), []bool{false, true}},
		"terminator in name":  {edit("JALLOW:", "JALLOW':"), []bool{false, true}},
		"number":              {edit("V+555", "V:555"), []bool{true, false}},
		"lost terminator":     {edit("LAMIN'", "LAMIN"), []bool{false, true}},
		"joined to the next":  {edit("ESP'", "ESP"), []bool{true, false}},
		"cut in a name":       {flight[:strings.Index(flight, "MIN'\nATT+2++M")], []bool{false, true}},
	} {
		var got []bool
		for _, p := range mustRead(t, c.text).Persons {
			got = append(got, p.PartlyRead())
		}
		if !slices.Equal(got, c.partly) {
			t.Errorf("%s: %v", name, got)
		}
	}
	if got := describeAll(mustRead(t, edit("LAMIN'", "LAMIN", "ESP'", "ESP"))); !slices.Equal(got, flightPersons) {
		t.Errorf("without terminators: %q", got)
	}
}

func TestFullListOfWarningsKeepsTheReason(t *testing.T) {
	p := mustRead(t, oneTraveller("SOW:AWA"+strings.Repeat("'\nNAT+2+QQQ", MaxWarnings)+"'DTM+329:841399")).Persons[0]
	if !p.PartlyRead() || len(p.Warnings) != MaxWarnings {
		t.Errorf("%+v", p.Warnings)
	}
}

func TestOneCharacterCanBeANameBesideATitle(t *testing.T) {
	for written, given := range map[string]string{"伟MR": "伟", "MR伟": "伟", "민MRS": "민"} {
		p := mustRead(t, "Nom;Prénom\nLI;"+written+"\n").Persons[0]
		if !slices.ContainsFunc(p.Names, func(n watchlist.Name) bool { return n.Given == given }) {
			t.Errorf("%s is not searched as %s: %+v", written, given, p.Names)
		}
	}
}
