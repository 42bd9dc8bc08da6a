package listfile

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// awkwardTexts are what a reader of lists, a spreadsheet or the export's own notation could take for something else.
var awkwardTexts = []string{
	"N/A", "Néant", "dit", "Ousmane dit Baye", "épouse FALL", ",", ";", "a, b", "\n", "\t", " ", "\u00a0", `"`, "'", "'=", "007", "1,75E+12",
	"=1+1", "+221", "-", "@x", "|", " | ", `\`, `\u{41}`, "_x000D_", "_x005F_", "#N/A", "<b>&amp;", "03/04/1984", "KantÃ©", "محمد", "ߞߊ߲ߕߍ",
	"\u200f", "\ue000day", "\uffff", "\ufffd", "😀", "migrant", "op", "entity", "schema", "properties", "Faux", "12 mars", "50%",
}

var languages = []string{"fr", "en", "pt"}

// entryMaker draws awkward entries that the node would store.
type entryMaker struct{ *rand.Rand }

func pick[T any](m entryMaker, from ...T) T { return from[m.IntN(len(from))] }

func repeat[T any](m entryMaker, most int, make func() T) (list []T) {
	for range m.IntN(most + 1) {
		list = append(list, make())
	}
	return list
}

func (m entryMaker) drawText() string {
	return strings.Join(repeat(m, 3, func() string { return pick(m, awkwardTexts...) }), "")
}

func (m entryMaker) drawRequired() string {
	return m.drawText() + pick(m, "N/A", "dit", "Awa", "محمد") + m.drawText()
}

func (m entryMaker) drawDate(year int) watchlist.PartialDate {
	return pick(m, watchlist.PartialDate{Year: year}, watchlist.PartialDate{Year: year, Month: 4},
		watchlist.PartialDate{Year: year, Month: 6, Day: 6})
}

func (m entryMaker) drawInstant(days int) int64 {
	day := now.UTC().Truncate(24*time.Hour).AddDate(0, 0, days).UnixMilli()
	return day + pick(m, 0, 86_399_000, 86_399_999, m.Int64N(86_400_000))
}

func makeID(n int) watchlist.EntryID {
	return watchlist.NewEntryID("SEN", fmt.Sprintf("0192f0c1-3333-7abc-8def-%012d", n))
}

func (m entryMaker) drawEntry(n int) *watchlist.Entry {
	drawCountry := func() watchlist.Country { return pick[watchlist.Country](m, "SEN", "NAM", "GBR", "D", "XXA") }
	drawName := func() watchlist.Name {
		return watchlist.Name{
			Kind: pick[watchlist.NameKind](m, "primary", "alias", "weak"), Script: pick[watchlist.Script](m, "", "Latn", "Arab", "Nkoo"),
			Full: m.drawRequired(), Surname: m.drawText(), Given: m.drawText(),
		}
	}
	serial := 0
	return &watchlist.Entry{
		Description: watchlist.Description{Marks: m.drawText()},

		ID: makeID(n), Revision: 1 + m.Uint64N(9), Status: pick[watchlist.Status](m, "active", "draft", "suspended"),
		Category: pick[watchlist.Category](m, "smuggler", "document_fraud"), Action: pick[watchlist.Action](m, "arrest", "discreet_check"),
		Names: append(repeat(m, 5, drawName), drawName()), Sex: pick[watchlist.Sex](m, "", "M", "F", "X"),
		Births: repeat(m, 3, func() watchlist.Birth {
			return watchlist.Birth{
				From: m.drawDate(pick(m, 1900, 1905, 1980)), To: pick(m, watchlist.PartialDate{}, m.drawDate(1984)), Place: m.drawText(),
			}
		}),
		Documents: repeat(m, 3, func() watchlist.Document {
			serial++
			return watchlist.Document{
				Type: pick(m, "passport", "identity_card", "other"), Issuer: pick(m, "", drawCountry()),
				Number: fmt.Sprintf(pick(m, "00%06d%d", "n° A%06d / B%06d", "-1751198400%06d%d"), n, serial),
				Expiry: pick(m, watchlist.PartialDate{}, m.drawDate(2030)), Status: pick[watchlist.DocumentStatus](m, "", "stolen"),
			}
		}),
		Nationalities: repeat(m, 3, drawCountry), ReleasableTo: repeat(m, 2, drawCountry),
		Parents: watchlist.Parents{Father: m.drawText(), Mother: m.drawText()},
		Facts:   m.drawText(), Assessments: m.drawText(), Contact: m.drawText(), Caveats: repeat(m, 3, m.drawRequired),
		LegalBasis: m.drawRequired(), Offence: m.drawRequired(), CaseReference: pick(m, "007", "-", m.drawRequired()),
		Issued: m.drawInstant(-30), ReviewBy: m.drawInstant(100), ExpiresAt: m.drawInstant(400), Specimen: m.IntN(2) == 0,
		Warnings: pick(m, nil, []watchlist.SafetyWarning{"violent", "armed"}),
		Source:   pick(m, watchlist.Source{}, watchlist.Source{Format: "un", List: m.drawText(), ID: m.drawRequired()}),
		Person:   makeID(n + 2),
		Distinct: repeat(m, 2, func() watchlist.Distinction {
			return watchlist.Distinction{Entry: makeID(n + 1), Reason: "they are two brothers who share it" + m.drawText()}
		}),
		Objects: repeat(m, 3, func() watchlist.Object {
			return watchlist.Object{Kind: pick[watchlist.ObjectKind](m, "boat", "vehicle", "phone"), Value: "+221" + m.drawText()}
		}),
		Faces: repeat(m, 2, func() watchlist.Face { return watchlist.Face{Photo: watchlist.BlobID(fmt.Sprint("photo ", m.Int()))} }),
	}
}

func export(t *testing.T, format exportfile.Format, withPhotos bool, entries ...*watchlist.Entry) string {
	t.Helper()
	return exportAs(t, exportfile.Options{Format: format}, withPhotos, entries...)
}

func exportAs(t *testing.T, opt exportfile.Options, withPhotos bool, entries ...*watchlist.Entry) string {
	t.Helper()
	opt.Now = now
	if withPhotos {
		opt.ReadPhoto = func(id watchlist.BlobID) ([]byte, error) { return []byte(id), nil }
	}
	var file bytes.Buffer
	if err := exportfile.Write(&file, testkit.Yield(entries), opt); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func withoutSettings() Options { return Options{Options: roster.Options{Today: now}} }

func TestExportThenImportGivesAnEqualList(t *testing.T) {
	for seed := range uint64(6) {
		maker, withPhotos := entryMaker{rand.New(rand.NewPCG(seed, 0))}, seed%2 == 1
		var entries []*watchlist.Entry
		for n := range pick(maker, 1, 2, 3) + 60*int(seed) {
			entries = append(entries, maker.drawEntry(n))
		}
		all := []exportfile.Options{{Format: "xlsx", ClerkSheet: languages[seed%3]}, {Format: "csv", ClerkSheet: languages[seed/2]}}
		for _, format := range exportfile.Formats() {
			all = append(all, exportfile.Options{Format: format})
		}
		for _, opt := range all {
			t.Run(fmt.Sprint(seed, opt.Format, opt.ClerkSheet), func(t *testing.T) {
				list := readEntries(t, exportAs(t, opt, withPhotos, entries...), withoutSettings())
				if list.Format != string(opt.Format) {
					t.Errorf("read as %s", list.Format)
				}
				checkReturned(t, list, entries, withPhotos)
			})
		}
	}
}

// checkReturned checks that a list has exactly the entries that were exported.
func checkReturned(t *testing.T, list *List, entries []*watchlist.Entry, withPhotos bool) {
	t.Helper()
	if len(list.Records) != len(entries) {
		t.Fatalf("%d of %d entries: %v", len(list.Records), len(entries), list.Problems)
	}
	for i, r := range list.Records {
		want, got := *entries[i], r.Entry
		for _, picture := range r.Pictures {
			got.Faces = append(got.Faces, watchlist.Face{Photo: watchlist.BlobID(picture)})
		}
		if len(got.Objects) == 0 {
			got.Objects = nil
		}
		if !withPhotos {
			want.Faces = nil
		}
		if !reflect.DeepEqual(want, got) {
			t.Fatalf("entry %d:\n%s", i, cmp.Diff(want, got))
		}
	}
}

// A new field of Entry fails this test until drawEntry sets it, and then the round trip until the export carries it.
func TestEveryEntryFieldHasItsPlaceInExports(t *testing.T) {
	notCarried := strings.Fields("Origin CreatedAt UpdatedAt WithdrawnReason End Extensions Creation AlertOverride References Corrected")
	maker := entryMaker{rand.New(rand.NewPCG(1, 0))}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[watchlist.Entry]()) {
		used := slices.Contains(notCarried, field.Name)
		for n := 0; n < 50 && !used; n++ {
			used = !reflect.ValueOf(*maker.drawEntry(n)).FieldByIndex(field.Index).IsZero()
		}
		if !used {
			t.Errorf("no drawn entry has %s", field.Name)
		}
	}
}

func makePlainEntry(n int) *watchlist.Entry {
	return &watchlist.Entry{
		ID: makeID(n), Revision: 3, Status: "active", Category: "smuggler", Action: "locate",
		Names:      []watchlist.Name{{Kind: "primary", Full: "Awa SOW"}},
		Births:     []watchlist.Birth{{From: watchlist.PartialDate{Year: 1984}, Place: "Podor"}},
		Documents:  []watchlist.Document{{Type: "passport", Number: fmt.Sprint("A012345", n), Issuer: "SEN"}},
		LegalBasis: "=mandat", Offence: "+trafic", CaseReference: "-D1", Contact: "@poste",
		Issued: now.UnixMilli(), ReviewBy: now.AddDate(1, 0, 0).UnixMilli(), ExpiresAt: now.AddDate(2, 0, 0).UnixMilli(),
	}
}

func TestExportedCellsAreNoFormulas(t *testing.T) {
	if file := export(t, exportfile.CSV, false, makePlainEntry(1)); !strings.Contains(file, ",'=mandat,'+trafic,'-D1,") ||
		!strings.Contains(file, ",'@poste,") {
		t.Error(file)
	}
	// Load refuses a formula that has no stored result.
	book, err := sheet.Load([]byte(export(t, exportfile.XLSX, false, makePlainEntry(1))), sheet.Limits{Rows: 1})
	if err != nil || !slices.Contains(book.Sheets[0].Rows[1].Cells, "=mandat") {
		t.Error(book, err)
	}
}

func TestEveryEditedCellChangesTheEntryOrIsReported(t *testing.T) {
	file := export(t, exportfile.XLSX, false, makePlainEntry(1))
	before := readEntries(t, file, withoutSettings())
	headers, cells := before.exported.Headers, before.exported.Body[0].Cells
	for i, header := range append(slices.Clone(headers), "beyond the headers") {
		for _, text := range []string{"N/A", "2027-03-04", "4"} {
			edited := make([]string, len(headers)+1)
			copy(edited, cells)
			edited[i] = text
			workbook, err := sheet.WriteXLSX([]sheet.Row{{Cells: headers}, {Cells: edited}})
			if err != nil {
				t.Fatal(err)
			}
			if after := readEntries(t, string(workbook), withoutSettings()); reflect.DeepEqual(after.Records, before.Records) {
				t.Errorf("%s: %q is ignored", header, text)
			}
		}
	}
}

func TestChangedExports(t *testing.T) {
	for _, c := range []struct {
		format         exportfile.Format
		old, new, want string
	}{
		{"csv", "1984 | Podor", "04/03/1984 | Podor", "line 2: births: day and month can be read either way"},
		{"csv", "1984 | Podor", "1984 | Podor | | x", "line 2: births: a line of the cell has more than 3 parts"},
		{"csv", "000000000002,3", "000000000001,3", "line 3: vigie_id: line 2 has the same id"},
		{"csv", "000000000002,3", "000000000002,", "line 3: vigie_id: it or vigie_revision was changed"},
		{"csv", "000000000002,3,\n", "0000", "line 3: the row has fewer cells"},
		{"csv", ",active,", ",withdrawn,", "line 2: status: a withdrawn or expired entry is not imported"},
		{"csv", ",facts,", ",notes,", "facts: the export has lost this column"},
		{"csv", ",extension_assessment,", ",phone,", "phone: an export has no such column"},
		{"jsonl", `"offence"`, `"ofence"`, "line 1: ofence: unknown field"},
		{"ftm", `"name":["Awa SOW"]`, `"name":["Awa BA"]`, "line 1: properties: the person or the documents"},
		{"ftm", `"number":["A0123452"]`, `"number":["B1"]`, "line 3: properties: the person or the documents"},
	} {
		file := strings.Replace(export(t, c.format, false, makePlainEntry(1), makePlainEntry(2)), c.old, c.new, 1)
		list, err := ReadEntries([]byte(file), withoutSettings())
		if err == nil {
			err = Problems(append(list.Problems, list.Warnings...))
		}
		if !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s with %q: got %v, want %s", c.format, c.new, err, c.want)
		}
	}
}

func TestRejectedRowsOfAnExportCanBeImportedAgain(t *testing.T) {
	ended := makePlainEntry(2)
	ended.Issued, ended.ReviewBy, ended.ExpiresAt = 1, 2, 3
	list := readEntries(t, export(t, exportfile.CSV, false, makePlainEntry(1), ended), withoutSettings())
	workbook, err := list.RejectedRows(list.Problems)
	if err != nil {
		t.Fatal(err)
	}
	if again := readEntries(t, string(workbook), withoutSettings()); again.Lines != 1 || showCodes(again.Problems) != "2 no_longer_wanted" {
		t.Error(again.Lines, again.Problems)
	}
}

func TestBrokenOffAndEncryptedExportsAreRefused(t *testing.T) {
	failure := errors.New("the photo is gone")
	maker := entryMaker{rand.New(rand.NewPCG(1, 0))}
	var entries []*watchlist.Entry
	for n := range 2000 {
		entries = append(entries, maker.drawEntry(n))
	}
	var file bytes.Buffer
	err := exportfile.Write(&file, testkit.Yield(entries), exportfile.Options{
		Format: exportfile.CSV, Now: now, ReadPhoto: func(watchlist.BlobID) ([]byte, error) { return nil, failure },
	})
	if !errors.Is(err, failure) || file.Len() == 0 {
		t.Fatal(err, file.Len())
	}
	for content, want := range map[string]string{file.String(): "cut off", "age-encryption.org/v1\n": "--identity"} {
		if _, err := ReadEntries([]byte(content), withoutSettings()); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func FuzzReadExport(f *testing.F) {
	for _, format := range []exportfile.Format{exportfile.CSV, exportfile.JSONLines, exportfile.FollowTheMoney} {
		var file bytes.Buffer
		if err := exportfile.Write(&file, testkit.Yield([]*watchlist.Entry{makePlainEntry(1)}), exportfile.Options{Format: format}); err != nil {
			f.Fatal(err)
		}
		f.Add(file.Bytes())
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		if list, err := ReadEntries(file, withoutSettings()); err == nil && len(list.Records) > list.Lines {
			t.Errorf("%d records from %d lines", len(list.Records), list.Lines)
		}
	})
}

func TestExportsHoldControlCharactersAsCodes(t *testing.T) {
	e := makePlainEntry(1)
	e.Facts, e.Caveats = "a\u202eb", []string{"c\u2066d"}
	for _, format := range []exportfile.Format{exportfile.CSV, exportfile.JSONLines, exportfile.FollowTheMoney} {
		if file := export(t, format, false, e); strings.ContainsAny(file, "\u202e\u2066") || !strings.Contains(file, "202e") {
			t.Errorf("%s: %+q", format, file)
		}
	}
}

func TestOnlyAnEmptyCellRemovesObjects(t *testing.T) {
	file := export(t, "csv", false, makePlainEntry(1))
	for text, removes := range map[string]bool{file: true, strings.Replace(file, "objects (kind | value)", "", 1): false} {
		list, err := ReadEntries([]byte(text), withoutSettings())
		if err != nil || len(list.Records) != 1 || (list.Records[0].Entry.Objects != nil) != removes {
			t.Errorf("with the column: %v; got %+v, %v", removes, list, err)
		}
	}
}
