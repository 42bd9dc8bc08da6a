package listfile

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// planWorkbook returns the plan for a workbook of two persons, after a change to its sheet.
func planWorkbook(t *testing.T, change func(book *excelize.File, sheet string) error) string {
	t.Helper()
	book := excelize.NewFile()
	sheet := book.GetSheetName(0)
	var errs []error
	for i, row := range [][]string{{"Nom", "Prénom", "Né le", "Victime"}, {"XOL", "Ali", "1981"}, {"XAR", "Awa", "1999"}} {
		errs = append(errs, book.SetSheetRow(sheet, fmt.Sprint("A", i+1), &row))
	}
	var file strings.Builder
	if err := errors.Join(append(errs, change(book, sheet), book.Write(&file))...); err != nil {
		t.Fatal(err)
	}
	return showPersons(readEntries(t, file.String(), withCase()))
}

func TestAPageHeaderIsATitle(t *testing.T) {
	for header, added := range map[string]int{"&CLISTE DES VICTIMES": 0, "&C&A&RPage &P": 2, "&LConfidentiel&CPersonnes recherchées": 2} {
		got := planWorkbook(t, func(book *excelize.File, sheet string) error {
			return book.SetHeaderFooter(sheet, &excelize.HeaderFooterOptions{OddHeader: header})
		})
		if strings.Count(got, ",19") != added {
			t.Errorf("%s: %s", header, got)
		}
	}
}

func TestATickedVictimIsNotListed(t *testing.T) {
	plans := map[string]string{"check box": planWorkbook(t, func(book *excelize.File, sheet string) error {
		return book.AddFormControl(sheet, excelize.FormControl{Cell: "D3", Type: excelize.FormControlCheckBox, Checked: true, Height: 18})
	})}
	for _, mark := range []string{"☒", "■", "✗", "√", "✅", "×", "ü", "\uf0fc", "+", "•", "☒ Oui ☐ Non"} {
		plans[mark] = showPersons(readEntries(t, "Nom;Prénom;Né le;Victime\nXOL;Ali;1981;☐\nXAR;Awa;1999;"+mark, withCase()))
	}
	for mark, got := range plans {
		if !strings.HasPrefix(got, "Ali XOL,1981 | ") || strings.Contains(got, "Awa") {
			t.Errorf("%s: %s", mark, got)
		}
	}
}

func TestCellsWithoutAnObjectAreNamed(t *testing.T) {
	l := readEntries(t, "Nom;Prénom;Pirogue;Véhicule;Téléphone\nXOL;Ali;Paix et Travail;Peugeot 504 DK-4471-AB;néant\n"+
		"XAR;Omar;pirogue bleue;Hilux;70 000 12 34 / 70 001", withCase())
	var got []string
	for _, w := range l.Warnings {
		got = append(got, fmt.Sprint(w.Line, " ", w.Field, " ", w.Code))
	}
	if strings.Join(got, ", ") != "3 Pirogue object_unread, 3 Véhicule object_unread, 3 Téléphone object_unread" {
		t.Error(got)
	}
	if objects := l.Plan[0].Person.Objects; len(objects) != 2 || objects[0].Value != "Paix et Travail" {
		t.Error(objects)
	}
}
