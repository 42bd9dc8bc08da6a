package roster

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/internal/testkit"
	"vigie/watchlist/sheet"
)

// makeSheet makes a workbook's sheet of lines whose cells are separated by bars. A ¶ is a line break, and ~ strikes a cell through.
func makeSheet(name, text string) sheet.Sheet {
	s := sheet.Sheet{Name: name}
	for i, line := range strings.Split(text, "\n") {
		row := sheet.Row{Line: i + 1, Cells: strings.Split(strings.ReplaceAll(strings.TrimRight(line, "|"), "¶", "\n"), "|")}
		for j, text := range row.Cells {
			if rest, struck := strings.CutPrefix(text, "~"); struck {
				row.Cells[j], row.Struck = rest, append(row.Struck, j)
			}
		}
		if countFilled(row.Cells) > 0 {
			s.Rows = append(s.Rows, row)
		}
	}
	return s
}

// describeLayout is show with the doubts (?), remarks (~), unused cells (+) and, where they change, the headings.
func describeLayout(text string, opt Options) string {
	opt.Today = today
	list, err := ReadBook(&sheet.Book{Sheets: []sheet.Sheet{makeSheet("", text)}}, opt)
	if problem, ok := errors.AsType[Problem](err); ok {
		return "refused: " + problem.Code
	} else if err != nil {
		return err.Error()
	}
	var lines []string
	var headings []Heading
	for i, line := range show(list) {
		row := &list.Rows[i]
		if !slices.Equal(headings, row.Headings) {
			headings, lines = row.Headings, append(lines, "under")
			for _, h := range headings {
				lines[len(lines)-1] += " [" + h.Kind + ": " + h.Text + "]"
			}
		}
		for _, doubt := range row.Doubts {
			line += "|?" + doubt.Code
		}
		for _, remark := range row.Remarks {
			line += "|~" + remark.Value
		}
		for _, unused := range row.Texts(Unused) {
			line += "|+" + tidySpaces(unused.Value)
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

func TestLayouts(t *testing.T) {
	file, err := os.ReadFile("testdata/layouts.txt")
	must(t, err)
	for _, c := range strings.Split(string(file), "\n== ")[1:] {
		name, rest, _ := strings.Cut(c, "\n")
		text, want, _ := strings.Cut(rest, "\n--\n")
		opt := Options{Kind: Entries}
		if strings.HasPrefix(name, "manifest") {
			opt.Kind = Travellers
		}
		if d := cmp.Diff(strings.TrimSpace(want), describeLayout(text, opt)); d != "" {
			t.Errorf("%s: -want +got\n%s", name, d)
		}
	}
}

func TestColumnsByNumber(t *testing.T) {
	opt := Options{Kind: Entries, Columns: map[string]Field{"1": FullName, "2": Birth, "3": Unused}}
	for text, want := range map[string]string{
		"Awa SOW|17/03/1984|a|b":                          "1|Awa SOW|1984-03-17|+b",
		"LISTE\nWer|Wann|Was|Wo\nAwa SOW|17/03/1984|~a|b": "under [title: LISTE]\n3|Awa SOW|1984-03-17|+b",
	} {
		if got := describeLayout(text, opt); got != want {
			t.Errorf("%q: %q", text, got)
		}
	}
}

func TestSeveralSheets(t *testing.T) {
	book := &sheet.Book{}
	for _, name := range []string{"Mai", "Juin", "Levées"} {
		book.Sheets = append(book.Sheets, makeSheet(name, "Nom|Prénom\nSOW|Awa"))
	}
	book.Sheets[2].Hidden = true
	for want, opt := range map[string]Options{
		"Mai Juin": {AllSheets: true}, "Mai Levées": {Sheet: "mai", Sheets: []string{"levees"}}, "": {Sheets: []string{"Mai", "Août"}},
	} {
		opt.Kind, opt.Today = Entries, today
		list, err := ReadBook(book, opt)
		var got []string
		for _, row := range list.Rows {
			got = append(got, row.Headings[0].Text)
		}
		if strings.Join(got, " ") != want || (err != nil) != (want == "") {
			t.Errorf("%+v: %v, %v", opt, got, err)
		}
	}
}

// FuzzLayouts checks that no arrangement of cells makes the reader panic.
func FuzzLayouts(f *testing.F) {
	file, err := os.ReadFile("testdata/layouts.txt")
	testkit.Must(f, err)
	for c := range strings.SplitSeq(string(file), "\n== ") {
		text, _, _ := strings.Cut(c, "\n--\n")
		f.Add(text)
	}
	f.Fuzz(func(_ *testing.T, text string) {
		for kind := range fieldsOf {
			describeLayout(text, Options{Kind: kind})
		}
	})
}

func BenchmarkRead(b *testing.B) {
	for name, sections := range map[string]int{"10000": 1000, "100000": 10000} {
		s := makeSheet("", "Nom et prénoms|Né le|Lieu de naissance|Passeport|Obs\n"+
			strings.Repeat("PASSEURS\n"+strings.Repeat("Awa Marie SOW|17/03/1984|Podor|A0123456|En fuite\n", 10), sections))
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := ReadBook(&sheet.Book{Sheets: []sheet.Sheet{s}}, Options{Kind: Entries, Today: today}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
