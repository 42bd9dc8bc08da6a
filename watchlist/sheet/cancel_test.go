package sheet

import (
	"context"
	"errors"
	"testing"
)

func TestReadingStopsOnceCancelled(t *testing.T) {
	done := make(chan struct{})
	close(done)
	cancelled := Limits{Rows: 100, Done: done}
	for format, file := range map[string][]byte{
		"xlsx": readFixture(t, "list.xlsx"), "xls": readFixture(t, "list.xls"), "ods": readFixture(t, "list.ods"),
		"csv": []byte("Nom;Sexe\nSpecimen;M\n"), "html": []byte("<table><tr><td>Nom<td>Sexe<tr><td>Specimen<td>M</table>"),
	} {
		if _, err := Load(file, testLimits); err != nil {
			t.Fatalf("%s: %v", format, err)
		}
		if _, err := loadByContent(file, cancelled); err == nil {
			t.Errorf("%s is read to its end", format)
		}
		if _, err := Load(file, cancelled); !errors.Is(err, context.Canceled) {
			t.Errorf("%s: %v", format, err)
		}
	}
}
