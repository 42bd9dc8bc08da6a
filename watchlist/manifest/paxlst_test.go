package manifest

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

var in2026 = Options{Today: time.Date(2026, 11, 23, 0, 0, 0, 0, time.UTC)}

// flight is a well-formed message with made-up travellers.
const flight = `UNA:+.? '
UNB+UNOA:4+CARRIER+BORDER+261123:0900+1'
UNH+1+PAXLST:D:05B:UN:IATA'
BGM+745'
NAD+MS+++OPERATIONS'
TDT+20+XX401'
LOC+125+BJL'
DTM+189:2611231000:201'
NAD+FL+++N?'DIAYE:AMINATA:BINTA'
ATT+2++F'
DTM+329:840517'
LOC+180+:::KAOLACK'
NAT+2+SEN'
DOC+P:110:111+A01234987'
DTM+36:310101'
LOC+91+SEN'
DOC+V+55501298'
LOC+91+ESP'
NAD+FM+++JALLOW:LAMIN'
ATT+2++M'
DTM+329:050200'
NAT+2+GMB'
CNT+42:2'
UNT+22+1'
UNZ+1+1'
`

var flightPersons = []string{
	"passenger|AMINATA BINTA N'DIAYE|N'DIAYE|F|1984-05-17 KAOLACK|SEN|passport A01234987 SEN 2031-01-01|visa 55501298 ESP ",
	"crew|LAMIN JALLOW|JALLOW|M|2005-02 |GMB",
}

func describe(p Person) string {
	var name watchlist.Name
	if len(p.Names) > 0 {
		name = p.Names[0]
	}
	out := fmt.Sprintf("%s|%s|%s|%s|%s %s|%s", p.Role, name.Full, name.Surname, p.Sex, p.Birth.From, p.Birth.Place, p.Nationality)
	for _, d := range p.Documents {
		out += fmt.Sprintf("|%s %s %s %s", d.Type, d.Number, d.Issuer, d.Expiry)
	}
	return out
}

func describeAll(m *Manifest) (out []string) {
	for _, p := range m.Persons {
		out = append(out, describe(p))
	}
	return out
}

// listWarnings returns every warning as "who code field line", where who is 0 for the file.
func listWarnings(m *Manifest) (out []string) {
	add := func(who int, warnings []Warning) {
		for _, w := range warnings {
			out = append(out, strings.Join(strings.Fields(fmt.Sprintf("%d %s %s %d", who, w.Code, w.Field, w.Line)), " "))
		}
	}
	add(0, m.Warnings)
	for i, p := range m.Persons {
		add(i+1, p.Warnings)
	}
	return out
}

func mustRead(t *testing.T, text string) *Manifest {
	t.Helper()
	m, err := Read([]byte(text), in2026)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func edit(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(flight) }

func encodeUTF16(text string) string {
	out := []byte{0xff, 0xfe}
	for _, unit := range utf16.Encode([]rune(text)) {
		out = append(out, byte(unit), byte(unit>>8))
	}
	return string(out)
}

func wrapLines(text string, width int) string {
	var lines []string
	for line := range slices.Chunk([]byte(text), width) {
		lines = append(lines, string(line))
	}
	return strings.Join(lines, "\r\n")
}

func TestMessageIsReadInEveryForm(t *testing.T) {
	const una = "UNA:+.? '\n"
	for name, text := range map[string]string{
		"as it is":            flight,
		"one line":            edit("\n", ""),
		"bare CR":             edit("\n", "\r"),
		"wrapped lines":       wrapLines(edit("\n", ""), 37),
		"indented":            edit("\n", "\r\n  "),
		"no UNA":              edit(una, ""),
		"no envelope":         flight[strings.Index(flight, "UNH"):],
		"other separators":    edit(":", "!", "+", "*", "?'", "'", "'", "$"),
		"level B separators":  edit(una, "", ":", "\x1f", "+", "\x1d", "?'", "'", "'", "\x1c"),
		"no terminators":      edit(una, "", "'\n", "\n"),
		"curled apostrophes":  edit(una, "", "'\n", "’\n"),
		"unescaped name":      edit("?'", "'"),
		"telex header":        "QU DKRXXXX\r\n.BJLXXXX 230900\r\n\x02" + flight + "\x03",
		"byte order mark":     "\ufeff" + flight,
		"UTF-16":              encodeUTF16(flight),
		"two-letter country":  edit("+SEN", "+SN", "+GMB", "+gm"),
		"four-digit years":    edit(":840517", ":19840517:102", ":310101", ":20310101:102"),
		"name as free text":   edit("+++JALLOW:LAMIN", "++JALLOW/LAMIN"),
		"transit":             edit("NAD+FL", "NAD+DDU", "NAD+FM", "NAD+DDT"),
		"one part, and final": edit("IATA'", "IATA+XX401+01:F'"),
	} {
		t.Run(name, func(t *testing.T) {
			m := mustRead(t, text)
			if got := describeAll(m); !slices.Equal(got, flightPersons) {
				t.Errorf("persons: %q", got)
			}
			if warnings := listWarnings(m); warnings != nil || m.Format != FormatPAXLST || !slices.Equal(m.Transport, []string{"XX401"}) {
				t.Errorf("warnings %q, format %s, transport %q", warnings, m.Format, m.Transport)
			}
		})
	}
}

func TestLinesOfPersons(t *testing.T) {
	for _, end := range []string{"\n", "\r\n", "\r"} {
		if m := mustRead(t, "From: carrier"+end+edit("\n", end)); m.Persons[0].Line != 10 || m.Persons[1].Line != 20 {
			t.Errorf("with %q: lines %d and %d", end, m.Persons[0].Line, m.Persons[1].Line)
		}
	}
}

func TestFaultsWarnAndKeepEverybody(t *testing.T) {
	for name, c := range map[string]struct {
		text     string
		warnings []string
		// second is the second person, if the fault changes them.
		second string
	}{
		"wrong counts": {edit("42:2", "42:3", "UNT+22", "UNT+9"), []string{"0 person_count 23", "0 segment_count 24"}, ""},
		"cut short":    {flight[:strings.Index(flight, "CNT")], []string{"0 cut_short 22", "2 unreadable_segment 22"}, ""},
		"first part":   {edit("IATA'", "IATA+XX401+01:C'"), []string{"0 parts_missing 0"}, ""},
		"last part":    {edit("IATA'", "IATA+XX401+02:F'"), []string{"0 parts_missing 0"}, ""},
		"no such day":  {edit("050200", "050230"), []string{"2 unreadable_value birth 21"}, "crew|LAMIN JALLOW|JALLOW|M| |GMB"},
		"unborn":       {edit("050200", "20300101"), []string{"2 unreadable_value birth 21"}, "crew|LAMIN JALLOW|JALLOW|M| |GMB"},
		"no such sex":  {edit("++M'", "++Q'"), []string{"2 unreadable_value sex 20"}, "crew|LAMIN JALLOW|JALLOW||2005-02 |GMB"},
		"no country":   {edit("+GMB", "+QQQ"), []string{"2 unreadable_value nationality 22"}, "crew|LAMIN JALLOW|JALLOW|M|2005-02 |"},
		"stray byte":   {edit("JALLOW", "JALL\x87OW"), []string{"2 damaged_name name 19", "2 nothing_to_search 19"}, "crew|||M|2005-02 |GMB"},
		"Latin-1":      {edit("LAMIN", "L\xc9ON"), nil, "crew|LÉON JALLOW|JALLOW|M|2005-02 |GMB"},
		"one name":     {edit(":LAMIN", ":FNU"), nil, "crew|JALLOW||M|2005-02 |GMB"},
		"no letters": {
			edit("JALLOW:LAMIN", "123"), []string{"2 unreadable_value name 19", "2 nothing_to_search 19"}, "crew|||M|2005-02 |GMB",
		},
		"damaged NAD": {
			edit("NAD+FM", "N#D+FM", "NAT+2+GMB", "DOC+P+PC998877"),
			[]string{"0 unreadable_segment 19", "2 unreadable_segment 19"},
			"crew|LAMIN JALLOW|JALLOW|M|2005-02 ||passport PC998877  ",
		},
		"unrecognisable NAD": {
			edit("NAD+FM", "N#D#FM", "NAT+2+GMB", "DOC+P+PC998877"),
			[]string{"0 unreadable_segment 19", "1 unreadable_segment 19", "2 no_name name 20"},
			"|||M|2005-02 ||passport PC998877  ",
		},
	} {
		t.Run(name, func(t *testing.T) {
			m, want := mustRead(t, c.text), slices.Clone(flightPersons)
			if c.second != "" {
				want[1] = c.second
			}
			if got := describeAll(m); !slices.Equal(got, want) {
				t.Errorf("persons: %q", got)
			}
			if got := listWarnings(m); !slices.Equal(got, c.warnings) {
				t.Errorf("warnings: %q", got)
			}
		})
	}
}

func TestListInSeveralMessages(t *testing.T) {
	for _, count := range []string{"42:2", "42:4"} { // Carriers count the part or the whole list.
		m := mustRead(t, edit("IATA'", "IATA+XX401+01:C'", "42:2", count)+edit("IATA'", "IATA+XX401+02:F'", "42:2", count))
		if warnings := listWarnings(m); len(m.Persons) != 4 || warnings != nil {
			t.Errorf("with CNT+%s: %d persons, warnings %q", count, len(m.Persons), warnings)
		}
	}
}

func TestLimitsAndRefusals(t *testing.T) {
	const head = "UNH+1+PAXLST:D:05B:UN'"
	crowd := func(n int) string { return head + strings.Repeat("NAD+FL+++SOW:AWA'", n) }
	if m := mustRead(t, crowd(MaxPersons)); len(m.Persons) != MaxPersons {
		t.Errorf("%d persons", len(m.Persons))
	}
	many := mustRead(t, crowd(1)+strings.Repeat("DOC+P+A01234987'", MaxDocuments+1)).Persons[0]
	if len(many.Documents) != MaxDocuments || many.Warnings[0].Code != CodeTooManyDocuments {
		t.Errorf("%d documents, warnings %v", len(many.Documents), many.Warnings)
	}
	for code, text := range map[string]string{
		"too_many_persons": crowd(MaxPersons + 1),
		"too_many_bytes":   flight + strings.Repeat(" ", MaxBytes),
		"no_persons":       crowd(0),
		"not_paxlst":       edit("PAXLST", "PNRGOV"),
	} {
		_, err := Read([]byte(text), in2026)
		if e, ok := errors.AsType[*Error](err); !ok || e.Code != code || e.TooLarge != strings.HasPrefix(code, "too_") {
			t.Errorf("%s: %v", code, err)
		}
	}
}

// samplePerson is a person as EXPECTED.json has them.
type samplePerson struct {
	Role, Surname, Given, Sex, Birth, Nationality string
	Documents                                     []sampleDocument
}

type sampleDocument struct{ Type, Number, Expiry, Issuer string }

func asSample(p Person) samplePerson {
	short := func(d watchlist.PartialDate) string { return fmt.Sprintf("%02d%02d%02d", d.Year%100, d.Month, d.Day) }
	out := samplePerson{
		Role: map[Role]string{RolePassenger: "FL", RoleCrew: "FM"}[p.Role], Surname: p.Names[0].Surname, Given: p.Names[0].Given,
		Sex: string(p.Sex), Birth: short(p.Birth.From), Nationality: string(p.Nationality), Documents: []sampleDocument{},
	}
	for _, d := range p.Documents {
		code := map[string]string{"passport": "P", "visa": "V"}[d.Type]
		out.Documents = append(out.Documents, sampleDocument{code, d.Number, short(d.Expiry), string(d.Issuer)})
	}
	return out
}

func TestCarriersSamples(t *testing.T) {
	dir := testkit.FindData("formats", "paxlst")
	text, err := os.ReadFile(filepath.Join(dir, "EXPECTED.json"))
	if err != nil {
		t.Skipf("SKIPPED: set VIGIE_TESTDATA to the folder that holds formats/paxlst (%v)", err)
	}
	var expected struct {
		Files map[string]struct {
			Flights  []string
			Persons  []samplePerson
			Count    int `json:"cnt_declared"`
			Declared int `json:"unt_declared"`
			Counted  int `json:"segments_counted"`
		}
	}
	if err := json.Unmarshal(text, &expected); err != nil || len(expected.Files) == 0 {
		t.Fatalf("%d files: %v", len(expected.Files), err)
	}
	for name, want := range expected.Files {
		t.Run(name, func(t *testing.T) {
			file, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				t.Fatal(err)
			}
			m := mustRead(t, string(file))
			if len(m.Persons) != len(want.Persons) || !slices.Equal(m.Transport, want.Flights) {
				t.Fatalf("%d persons on %q", len(m.Persons), m.Transport)
			}
			for i, p := range want.Persons {
				if got := m.Persons[i]; strings.Contains(p.Surname, "\u0087") { // One sample has a letter in the Macintosh's encoding.
					if len(got.Names) > 0 || !slices.Contains(got.Warnings, warnGarbledName(got.Line)) {
						t.Errorf("the garbled name is searched, or not reported: %+v", got)
					}
					continue
				}
				// This sample gives all its ten passengers one birthday, which is then nobody's.
				if name == "airline2.edi" {
					p.Birth = "000000"
				}
				if got := asSample(m.Persons[i]); !reflect.DeepEqual(got, p) {
					t.Errorf("person %d: %+v, want %+v", i+1, got, p)
				}
			}
			warned := func(w Warning) bool {
				return slices.ContainsFunc(m.Warnings, func(other Warning) bool { return other.Advice == w.Advice })
			}
			if warned(warnPersonCount(want.Count, len(want.Persons), 0)) != (want.Count != len(want.Persons)) ||
				warned(warnSegmentCount(want.Declared, want.Counted, 0)) != (want.Declared != want.Counted) {
				t.Errorf("warnings: %+v", m.Warnings)
			}
		})
	}
}

// FuzzPAXLST checks that any text is refused with advice, or gives persons within the limits whose values the matcher accepts.
func FuzzPAXLST(f *testing.F) {
	for _, seed := range []string{flight, edit("\n", ""), edit("?'", "'"), edit("UNA:+.? '\n", "", "'\n", "\n"), "UNA:+.?", "UNH+"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		text, start, ok := findInterchange(file)
		if !ok {
			return
		}
		m, err := readPAXLST(text, start, in2026.Today.Year())
		if err != nil {
			if e, ok := errors.AsType[*Error](err); !ok || e.Advice.French == "" {
				t.Fatalf("refused without advice: %v", err)
			}
			return
		}
		for _, p := range m.Persons {
			var errs watchlist.ValidationError
			for _, name := range p.Names {
				watchlist.CheckName(name, "/names", &errs)
			}
			for _, d := range p.Documents {
				watchlist.CheckDocument(d, "/documents", &errs)
			}
			if p.Birth != (watchlist.Birth{}) {
				watchlist.CheckBirth(p.Birth, "/birth", &errs)
			}
			silent := len(p.Names) == 0 && len(p.Warnings) == 0
			if len(errs) > 0 || silent || p.Line < 1 || len(p.Documents) > MaxDocuments || p.Nationality != "" && !p.Nationality.Valid() {
				t.Fatalf("%+v: %v", p, errs)
			}
		}
	})
}
