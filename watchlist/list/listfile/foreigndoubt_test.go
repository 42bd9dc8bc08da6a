package listfile

import (
	"fmt"
	"strings"
	"testing"
)

func listCodes(p *ForeignPerson) string {
	if p.Refusal != nil {
		return p.Refusal.Code
	}
	var codes []string
	for _, doubt := range p.Doubts {
		codes = append(codes, doubt.Code)
	}
	return strings.Join(codes, " ")
}

func makeEntity(id, schema, properties string) string {
	return fmt.Sprintf(`{"id":%q,"schema":%q,"properties":{%s}}`+"\n", id, schema, properties)
}

func TestDoubtsOfEntities(t *testing.T) {
	person := func(more string) string { return makeEntity("p", "Person", `"name":["Awa Specimen"]`+more) }
	sanction := func(id, more string) string { return makeEntity(id, "Sanction", `"entity":["p"]`+more) }
	const wanted, ended = `,"topics":["wanted"]`, `,"endDate":["2020-01"]`
	other, family := makeEntity("o", "Person", wanted[1:]), makeEntity("f", "Family", `"person":["o"],"relative":["p"]`)
	for _, c := range [][2]string{
		{"", person("")},
		{"", person(wanted) + other + family},
		{"", person(`,"topics":["role.rca","sanction"]`)},
		{"", person(wanted + `,"notes":["Migrant smuggler. His group killed a victim."]`)},
		{"", person("") + sanction("a", ended) + sanction("b", `,"endDate":["2031"]`) + other},
		{"relative", person("") + other + family},
		{"relative", person(`,"topics":["role.rca"]`)},
		{"not_target", person("") + other},
		{"not_target", person(`,"topics":["sanction.linked"]`)},
		{"not_target", person(wanted + `,"status":["acquitted"]`)},
		{"not_target", `{"target":false,` + person(wanted)[1:]},
		{"dead", person(wanted) + person(`,"deathDate":["2021"]`)},
		{"listing_ended", sanction("a", ended) + person(wanted) + sanction("b", `,"status":["expired"]`)},
		{"listing_ended", person(`,"sanctions":[{"schema":"Sanction","properties":{"endDate":["2020"]}}]`)},
		{"never_listed", person(`,"topics":["crime.traffick"],"notes":["Child victim of human trafficking"]`)},
		{"never_listed", person("") + makeEntity("c", "CourtCaseParty", `"party":["p"],"role":["Victime"]`)},
	} {
		if got := listCodes(readForeignFile(t, c[1], options).Persons[0]); got != c[0] {
			t.Errorf("got %q, want %q for %s", got, c[0], c[1])
		}
	}
}

func TestRestOfAnEntityIsKept(t *testing.T) {
	p := readForeignFile(t, makeEntity(
		"p", "Person", `"name":["SPECIMEN, Awa Marie"],"lastName":["Specimen"],"phone":["+221"],"religion":["x"]`,
	)+
		makeEntity("s", "Sanction", `"entity":["p"],"reason":["boats"],"authority":["court"]`)+
		makeEntity("v", "Person", `"name":["Secret"],"status":["victim"]`)+makeEntity("b", "Person", `"name":["Ali"]`)+
		makeEntity("f", "Family", `"person":["p"],"relative":["v","b"]`), options).Persons[0]
	const want = "Sanction: authority: court; reason: boats\nphone: +221\nFamily: relative: (not stored), Ali"
	if n := p.Entry.Names[0]; p.Entry.Facts != want || n.Surname != "SPECIMEN" || n.Given != "Awa Marie" || len(p.Warnings) != 1 {
		t.Errorf("%q, %v, %v", p.Entry.Facts, n, p.Warnings)
	}
}

func TestDeltaGivesPartialPersons(t *testing.T) {
	var delta string
	for line := range strings.Lines(makeEntity("p", "Person", `"name":["Awa"],"topics":["wanted"]`) +
		makeEntity("d", "Passport", `"holder":["q"],"number":["A0123456"],"country":["sn"]`) +
		makeEntity("s", "Sanction", `"entity":["r"],"endDate":["2020"]`)) {
		delta += `{"op":"MOD","entity":` + strings.TrimSpace(line) + "}\n"
	}
	f := readForeignFile(t, delta, options)
	expect(t, f.Persons[1], "q [] 0 pictures", "passport A0123456 SEN")
	for i, want := range []string{"", "", "listing_ended"} {
		if p := f.Persons[i]; !p.Partial || listCodes(p) != want {
			t.Errorf("%s: partial %v, doubts %q", p.ID, p.Partial, listCodes(p))
		}
	}
}

func TestDoubtsOfUNAndNIST(t *testing.T) {
	un := func(more string) string { return strings.Replace(unList, "<THIRD_NAME/>", more, 1) }
	for i, c := range [][2]string{
		{"", un("<COMMENTS1>His militia has killed many.</COMMENTS1><DELISTED_ON/>")},
		{"dead", un("<COMMENTS1>Serait décédé en 2015.</COMMENTS1>")},
		{"listing_ended", un("<DELISTED_ON>2020-01-01</DELISTED_ON>")},
		{"", makeTransaction("INT-I\x1d1.004:CPS", "2.030:A/B", "2.092:20300101")},
		{"not_target", makeTransaction("INT-I\x1d1.004:NPS", "2.030:A/B")},
		{"listing_ended", makeTransaction("INT-I", "2.092:20200101")},
		{"dead", makeTransaction("INT-I", "2.063:DECEASED")},
		{"never_listed", makeTransaction("INT-I", "2.096:victim")},
	} {
		if got := listCodes(readForeignFile(t, c[1], options).Persons[0]); got != c[0] {
			t.Errorf("case %d: got %q, want %q", i, got, c[0])
		}
	}
	if p := readForeignFile(t, makeTransaction("", "2.034:01\x1fAU"), options).Persons[0]; len(p.Entry.Names) > 0 || len(p.Warnings) == 0 {
		t.Error("a file that names no numbering is read as INTERPOL's")
	}
}

func TestOFACGetsAPointer(t *testing.T) {
	for _, file := range []string{
		`36,"SPECIMEN, Awa","individual","TCO",-0- ,-0- ` + "\r\n", `<?xml version="1.0"?><sdnList xmlns="x">`,
		`<Sanctions xmlns="http://www.un.org/sanctions/1.0">`,
	} {
		if _, err := ReadForeign([]byte(file), options); !strings.Contains(fmt.Sprint(err), "FollowTheMoney") {
			t.Errorf("%s: %v", file, err)
		}
	}
	if f, err := ReadForeign([]byte("1,SPECIMEN,Awa,K-0-1\n"), options); f != nil || err != nil {
		t.Error(f, err)
	}
}
