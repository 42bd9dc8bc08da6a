package sheet

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"
)

// rows reads a text to its end: rows as LINE cell|cell, and errors.
func rows(t *Table) (out []string) {
	for {
		line, cells, err := t.Next()
		switch {
		case errors.Is(err, io.EOF):
			return out
		case err != nil:
			out = append(out, err.Error())
		default:
			out = append(out, fmt.Sprint(line, " ", strings.Join(cells, "|")))
		}
	}
}

// TestTablesAsPeopleSaveThem: the same two rows, in many forms.
func TestTablesAsPeopleSaveThem(t *testing.T) {
	const plain = "nom,n_passeport,lieu\nKanté,00123,Kayes\n\"Sow, Awa\",00456,\n"
	for name, c := range map[string]struct {
		text string
		line int // where the rows begin
	}{
		"plain":             {plain, 2},
		"a mark":            {"\ufeff" + plain, 2},
		"Windows":           {strings.ReplaceAll(plain, "\n", "\r\n"), 2},
		"an old Mac":        {strings.ReplaceAll(plain, "\n", "\r"), 2},
		"semicolons":        {"nom;n_passeport;lieu\nKanté;00123;Kayes\nSow, Awa;00456;\n", 2},
		"tabs":              {"nom\tn_passeport\tlieu\nKanté\t00123\tKayes\nSow, Awa\t00456\t\n", 2},
		"Excel's line":      {"sep=;\nnom;n_passeport;lieu\nKanté;00123;Kayes\nSow, Awa;00456;\n", 3},
		"a title":           {"Liste du 3 mars \"provisoire\",,\n,,\n" + plain, 4},
		"other headers":     {strings.Replace(plain, "nom,n_passeport,lieu", "NOM ,N Passeport,Lieu", 1), 2},
		"spaces":            {"nom, n_passeport, lieu\nKanté, 00123,\u00a0Kayes\n\"Sow,\u00a0Awa\", 00456,\u200e\n", 2},
		"separators below":  {plain + ",,\n  \n,,\n", 2},
		"everything quoted": {"\"nom\",\"n_passeport\",\"lieu\"\n\"Kanté\",\"00123\",\"Kayes\"\n\"Sow, Awa\",\"00456\",\"\"\n", 2},
	} {
		text, err := Text([]byte(c.text))
		if err != nil {
			t.Fatal(name, err)
		}
		table, lacks := Open(text, 0, "nom", "n_passeport", "lieu")
		if len(lacks) > 0 {
			t.Errorf("%s: lacks %q", name, lacks)
			continue
		}
		want := []string{fmt.Sprint(c.line, " Kanté|00123|Kayes"), fmt.Sprint(c.line+1, " Sow, Awa|00456|")}
		if d := cmp.Diff(want, rows(table)); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

func TestRowsThatCantBeRead(t *testing.T) {
	table, _ := Open([]byte("a;b;c;d\n1;2;3\n1;2;3;4;5\n1;2\"3;4;5\n1;2;3;4\n\"1;2;3;4\n1;2;3;4\n1\";2;3;4\n1;\"2;3;4\n1;2;3;4\n"), ';', "a", "b")
	want := []string{"line 2: 3 columns", "line 3: 5 columns", "line 4: a quotation mark within", "5 1|2|3|4", "line 6: a quotation mark seems not to be closed", "line 9: a quotation mark is not closed"}
	got := rows(table)
	for i := range want {
		if i >= len(got) || !strings.HasPrefix(got[i], want[i]) {
			t.Fatalf("got  %q\nwant %q", got, want)
		}
	}
}

// TestExcelLeavesOutEmptyCells: it writes 16 rows at a time, as wide as the widest.
func TestExcelLeavesOutEmptyCells(t *testing.T) {
	text := "a;b;c;photo\n" + strings.Repeat("1;2;3;\n", 14) + "1;2;3;x\n" + strings.Repeat("1;2;3\n", 16) + "1;2;3;x\n" + "1;2;3;\n1;2;3\n1;2;3;\n" + strings.Repeat("1;2;3\n", 2)
	table, _ := Open([]byte(text), 0, "a", "photo")
	full, bad := 0, []string{}
	for _, r := range rows(table) {
		if strings.HasSuffix(r, " 1|2|3|") || strings.HasSuffix(r, " 1|2|3|x") {
			full++
		} else {
			bad = append(bad, r)
		}
	}
	if full != 14+1+16+1+2+2 || len(bad) != 1 || !strings.HasPrefix(bad[0], "line 35: 3 columns") {
		t.Errorf("%d rows, and %q", full, bad)
	}
	cut, _ := Open([]byte("a;b;c;d;e\n1;2;3 and\nso on;4;5\n"), 0, "a")
	if got := rows(cut); len(got) != 2 || !strings.HasPrefix(got[0], "line 2: 3 columns") {
		t.Errorf("a line that is cut in two: %q", got)
	}
}

func TestColumns(t *testing.T) {
	table, lacks := Open([]byte("NOM;Nom;Numéro;numero;Date de\u00a0naissance\n"), 0, "nom", "DATE_DE_NAISSANCE", "lieu")
	if d := cmp.Diff([]string{"lieu"}, lacks); d != "" {
		t.Error(d)
	}
	for head, want := range map[string]string{"Nom": "1 false", "NOM": "0 false", "nom": "0 true", "numero": "3 false", "date de naissance": "4 false", "lieu": "-1 false"} {
		if at, twice := table.Column(head); fmt.Sprint(at, twice) != want {
			t.Errorf("%s: %d %v, want %s", head, at, twice, want)
		}
	}
	if table, _ := Open([]byte("\n  \n"), 0, "nom"); table != nil {
		t.Errorf("a table without a row: %+v", table)
	}
}

func TestText(t *testing.T) {
	const text = "Aïssata\nمحمد\n"
	for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
		wide, err := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(text)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := Text([]byte(wide)); string(got) != text || err != nil {
			t.Errorf("UTF-16: %q, %v", got, err)
		}
	}
	for in, want := range map[string]string{
		"PK\x03\x04 and so on":  "line 1: this is a workbook",
		"\xd0\xcf\x11\xe0\xa1 ": "line 1: this is a workbook",
	} {
		if got, err := Text([]byte(in)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: %q, %v", in, got, err)
		}
	}
}

func TestYes(t *testing.T) {
	for cell, want := range map[string]string{"VRAI": "true true", " oui": "true true", "TRUE": "true true", "Falso": "false true", "0": "false true", "": "false false", "x": "false false"} {
		yes, ok := Yes(cell)
		if got := fmt.Sprint(yes, ok); got != want {
			t.Errorf("%q: %s, want %s", cell, got, want)
		}
	}
}

func TestFailed(t *testing.T) {
	for cell, want := range map[string]bool{
		"#N/A": true, "#REF!": true, "#NOM?": true, "#DIV/0!": true, "#VALEUR!": true, "#N/D": true, "#NÚM!": true, "####": true, "Err:502": true,
		"": false, "N/A": false, "#12": false, "#DKR-12": false, "KANTÉ": false,
	} {
		if Failed(cell) != want {
			t.Errorf("%q: %v", cell, !want)
		}
	}
}
