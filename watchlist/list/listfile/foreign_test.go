package listfile

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist/sheet"
)

var options = ForeignOptions{Today: time.Date(2026, 12, 26, 0, 0, 0, 0, time.UTC), MaxPersons: 1000}

func readForeignFile(t *testing.T, file string, opt ForeignOptions) *ForeignFile {
	t.Helper()
	f, err := ReadForeign([]byte(file), opt)
	if err != nil || f == nil {
		t.Fatalf("%v, %v", f, err)
	}
	return f
}

// describe lists what was read of a person.
func describe(p *ForeignPerson) (lines []string) {
	add := func(parts ...any) { lines = append(lines, strings.Join(strings.Fields(fmt.Sprintln(parts...)), " ")) }
	e := &p.Entry
	add(p.List, p.ID, e.Sex, e.Nationalities, e.Category, e.Parents.Father, e.Parents.Mother, len(p.Pictures), "pictures")
	for _, n := range e.Names {
		add(n.Kind, n.Full)
	}
	for _, b := range e.Births {
		add("born", b.From, b.To, b.Place)
	}
	for _, d := range e.Documents {
		add(d.Type, d.Number, d.Issuer)
	}
	if p.Refusal != nil {
		add("refused", p.Refusal.Code)
	}
	return lines
}

func expect(t *testing.T, p *ForeignPerson, want ...string) {
	t.Helper()
	if d := cmp.Diff(want, describe(p)); d != "" {
		t.Errorf("-want +got\n%s", d)
	}
}

const unList = `<?xml version="1.0" encoding="UTF-8"?><CONSOLIDATED_LIST><INDIVIDUALS><INDIVIDUAL>
<FIRST_NAME>SPECIMEN</FIRST_NAME><SECOND_NAME> ALI
</SECOND_NAME><THIRD_NAME/><REFERENCE_NUMBER>XXi.001 </REFERENCE_NUMBER><GENDER>Male</GENDER>
<NATIONALITY><VALUE>Libya</VALUE><VALUE>na</VALUE><VALUE>former Soviet Union</VALUE></NATIONALITY>
<INDIVIDUAL_ALIAS><QUALITY>Low</QUALITY><ALIAS_NAME>Le Grand; Al Kabir</ALIAS_NAME>
<DATE_OF_BIRTH>1971-02-03</DATE_OF_BIRTH></INDIVIDUAL_ALIAS>
<INDIVIDUAL_ALIAS><QUALITY/><ALIAS_NAME/></INDIVIDUAL_ALIAS>
<INDIVIDUAL_DATE_OF_BIRTH><FROM_YEAR>1970</FROM_YEAR><TO_YEAR>1972</TO_YEAR></INDIVIDUAL_DATE_OF_BIRTH>
<INDIVIDUAL_DATE_OF_BIRTH><NOTE>August 1961</NOTE></INDIVIDUAL_DATE_OF_BIRTH>
<INDIVIDUAL_DATE_OF_BIRTH><NOTE>30-35 years old</NOTE></INDIVIDUAL_DATE_OF_BIRTH>
<INDIVIDUAL_DOCUMENT><TYPE_OF_DOCUMENT>Número de pasaporte</TYPE_OF_DOCUMENT><NUMBER>Libyan passport No. 513510</NUMBER>
<COUNTRY_OF_ISSUE>Libya</COUNTRY_OF_ISSUE></INDIVIDUAL_DOCUMENT><INDIVIDUAL_DOCUMENT/>
</INDIVIDUAL></INDIVIDUALS><ENTITIES><ENTITY/></ENTITIES></CONSOLIDATED_LIST>`

func TestUN(t *testing.T) {
	f := readForeignFile(t, unList, options)
	expect(t, f.Persons[0], "XXi XXi.001 M [LBY] 0 pictures", "primary SPECIMEN ALI", "weak Le Grand", "weak Al Kabir", "born 1970 1972",
		"born 1961-08", "born 1971-02-03", "passport 513510 LBY")
	if facts := f.Persons[0].Entry.Facts; facts != "nationality: former Soviet Union\nbirth: 30-35 years old" || f.Others != 1 {
		t.Errorf("facts %q, %d others", facts, f.Others)
	}
}

const entities = `{"id":"d1","schema":"Passport","properties":{"holder":["p1"],"number":["A0123456"],"country":["gb"]}}
{"id":"p1","caption":"Awa Specimen","schema":"Person","datasets":["b","a"],"referents":["old"],"properties":{"name":["Awa Specimen"],` +
	`"weakAlias":["Tata"],"birthDate":["1984-03"],"nationality":["sn"],"citizenship":["sn","na"],"gender":["female"],` +
	`"passportNumber":["A0123456"],"birthPlace":["Podor"]}}
`

func TestFollowTheMoney(t *testing.T) {
	f := readForeignFile(t, entities, options)
	expect(t, f.Persons[0], "a p1 F [SEN NAM] 0 pictures", "primary Awa Specimen", "weak Tata", "born 1984-03 Podor", "passport "+
		"A0123456 GBR")
	delta := readForeignFile(t, `{"op":"MOD","entity":`+strings.Split(entities, "\n")[1]+"}\n"+`{"op":"DEL","entity":{"id":"p2"}}`, options)
	if got := fmt.Sprint(f.Lists, len(delta.Persons), delta.Lists, delta.Deleted); got != "[b a] 1 [] [p2]" {
		t.Error(got)
	}
}

// makeTransaction writes a transaction with a description, a binary record, a tattoo and a face.
func makeTransaction(domain string, description ...string) string {
	record := func(kind int, fields ...string) string {
		body := fieldSeparator + strings.Join(fields, fieldSeparator) + recordEnd
		return fmt.Sprintf("%d.001:%05d", kind, len(fmt.Sprint(kind))+len(".001:00000")+len(body)) + body
	}
	return record(1, "1.003:1\x1f4\x1e2\x1f0\x1e4\x1f1\x1e10\x1f2\x1e10\x1f3", "1.009:TCN1", "1.013:"+domain) + record(2, description...) +
		"\x00\x00\x00\x06\x1c\x1d" + record(10, "10.003:TATTOO", "10.999:ink") + record(10, "10.003:FACE", "10.999:a\x1d\x1cface")
}

func TestNIST(t *testing.T) {
	p := readForeignFile(t, makeTransaction("INT-I", "2.010:SEN/77", "2.021:IIO", "2.030:SP\xc9CIMEN/AWA/MARIE", "2.034:TATA\x1eBA/AWA",
		"2.035:19840300",
		"2.036:1980010119821231", "2.038:SN/Senegalese", "2.039:F"), options).Persons[0]
	expect(t, p, "SEN/77 F [SEN] smuggler 1 pictures", "primary AWA MARIE SPÉCIMEN", "alias TATA", "alias AWA BA", "born 1984-03",
		"born 1980-01-01 1982-12-31")
	if string(p.Pictures[0]) != "a\x1d\x1cface" {
		t.Errorf("picture %q", p.Pictures[0])
	}
	expect(
		t, readForeignFile(t, makeTransaction("", "2.021:IIO\x1eIII"), options).Persons[0], "TCN1 [] smuggler 1 pictures",
		"refused never_listed",
	)
	other := options
	other.Fields = map[string]string{"2.018": "name"}
	expect(t, readForeignFile(t, makeTransaction("NORAM", "2.018:SPECIMEN,AWA", "2.030:BRO"), other).Persons[0],
		"TCN1 [] 1 pictures", "primary AWA SPECIMEN")
}

const interpolXML = `<itl:NISTBiometricInformationExchangePackage><PackageDescriptiveTextRecord><RecordSubject>
<PersonAliases><PersonName><PersonExtendedName>Tata</PersonExtendedName></PersonName></PersonAliases>
<PersonName><PersonGivenName>Awa</PersonGivenName><PersonSurName>Specimen</PersonSurName></PersonName>
<PersonBirthDateRange><StartDate><Date>1980-01-01</Date></StartDate><EndDate><Date>1982-12-31</Date></EndDate></PersonBirthDateRange>
</RecordSubject><OffenceDescriptionCode>III</OffenceDescriptionCode></PackageDescriptiveTextRecord>
</itl:NISTBiometricInformationExchangePackage>`

func TestInterpolXML(t *testing.T) {
	expect(t, readForeignFile(t, interpolXML, options).Persons[0], "[] 0 pictures", "primary Awa Specimen", "alias Tata",
		"born 1980-01-01 1982-12-31",
		"refused never_listed")
}

func TestRefusals(t *testing.T) {
	for name, file := range map[string]string{
		"DOCTYPE": `<!DOCTYPE a [<!ENTITY b "c">]>` + unList[38:], "cut off": unList[:300],
		"40 levels":  "<CONSOLIDATED_LIST>" + strings.Repeat("<a>", 50),
		"or cut off": makeTransaction("")[:90], "no FollowTheMoney entity": entities + "{",
	} {
		_, err := ReadForeign([]byte(file), options)
		if !strings.Contains(fmt.Sprint(err), name) || !errors.As(err, new(sheet.Error)) && !errors.As(err, new(sheet.TooLargeError)) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// FuzzRead checks that no file makes a parser panic, and that lines tell the persons apart.
func FuzzRead(f *testing.F) {
	for _, seed := range []string{unList, entities, interpolXML, makeTransaction("", "2.030:A/B", "2.036:1980010119821231")} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		if read, _ := ReadForeign(file, options); read != nil {
			for i := 1; i < len(read.Persons); i++ {
				if read.Persons[i].Line <= read.Persons[i-1].Line {
					t.Error("two persons share a line")
				}
			}
		}
	})
}
