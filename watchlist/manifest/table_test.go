package manifest

import (
	"errors"
	"slices"
	"strings"
	"testing"
)

// ferry has the columns of IMO FAL form 6, with made-up travellers.
const ferry = `PASSENGER LIST
No.,Family name,Given names,Nationality,Date of birth,Place of birth,Gender,Type of identity or travel document,` +
	`Serial number of identity or travel document,Issuing State of identity or travel document,` +
	`Expiry date of identity or travel document,Port of embarkation,Visa number if appropriate
1,NDIAYE,Aminata,Senegal,17/05/1984,Kaolack,F,Passport,A01234987,SEN,25/01/2031,Banjul,55501298
2,JALLOW,Lamin,Atlantis,31/02/1990,,M,Passport,PC998877,GMB,,Banjul,
3,,,GMB,14/03/1990,,M,Passport,PC112299,GMB,,Banjul,
4,,,GMB,15/03/1990,,M,,,,,Banjul,
`

func TestTableKeepsEveryRow(t *testing.T) {
	m := mustRead(t, ferry)
	persons := []string{
		"|Aminata NDIAYE|NDIAYE|F|1984-05-17 Kaolack|SEN|passport A01234987 SEN 2031-01-25|visa 55501298  ",
		"|Lamin JALLOW|JALLOW|M| ||passport PC998877 GMB ",
		"|||M|1990-03-14 |GMB|passport PC112299 GMB ",
		"|||M|1990-03-15 |GMB",
	}
	if got := describeAll(m); m.Format != FormatTable || !slices.Equal(got, persons) {
		t.Errorf("format %s, persons %q", m.Format, got)
	}
	warnings := []string{
		"0 lines_skipped 0", "2 unreadable_value birth 4", "2 unreadable_value nationality 4", "3 no_name name 5", "4 nothing_to_search 6",
	}
	if got := listWarnings(m); !slices.Equal(got, warnings) {
		t.Errorf("warnings: %q", got)
	}
	if !slices.Contains(m.Columns, Column{"Gender", FieldSex}) || !slices.Contains(m.Columns, Column{"Port of embarkation", ""}) {
		t.Errorf("columns: %v", m.Columns)
	}
}

func TestAmbiguousDatesAreNotGuessed(t *testing.T) {
	const table = "Surname,Given names,Date of birth\nSOW,Awa,01/02/1990\n"
	if m := mustRead(t, table); !m.Persons[0].Birth.From.IsZero() || !slices.Equal(listWarnings(m), []string{"1 date_order birth 2"}) {
		t.Errorf("without an order: %+v", m.Persons)
	}
	for order, want := range map[string]string{"dmy": "1990-02-01", "mdy": "1990-01-02"} {
		m, err := Read([]byte(table), Options{Today: in2026.Today, DateOrder: order})
		if err != nil || m.Persons[0].Birth.From.String() != want || listWarnings(m) != nil {
			t.Errorf("%s: %+v, %v", order, m, err)
		}
	}
}

func TestTableLimitsAndRefusals(t *testing.T) {
	crowd := func(n int) string { return "Nom;Prénom\n" + strings.Repeat("SOW;Awa\n", n) }
	if m := mustRead(t, crowd(MaxPersons)); len(m.Persons) != MaxPersons {
		t.Errorf("%d persons", len(m.Persons))
	}
	for text, code := range map[string]string{
		crowd(MaxPersons + 1):       "table_too_large",
		crowd(0):                    "no_persons",
		"":                          "no_persons",
		"PLANTED;Awa\nPLANTED;Ba\n": "headers_missing",
		"PK\x03\x04PLANTED":         "file_unreadable",
	} {
		_, err := Read([]byte(text), in2026)
		e, ok := errors.AsType[*Error](err)
		if !ok || e.Code != code || e.TooLarge != (code == "table_too_large") || strings.Contains(e.Error(), "PLANTED") {
			t.Errorf("%s: %v", code, err)
		}
	}
}

func TestControlCharactersKeepNobodyOutOfTheSearch(t *testing.T) {
	p := mustRead(t, strings.NewReplacer("A01234987", "A0123\u202e4987", "Kaolack", "Kao\x1black").Replace(ferry)).Persons[0]
	if p.Documents[0].Number != "A01234987" || p.Birth.Place != "Kaolack" || len(p.Warnings) != 2 {
		t.Errorf("%+v", p)
	}
}
