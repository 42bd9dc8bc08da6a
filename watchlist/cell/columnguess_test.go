package cell

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestGuess(t *testing.T) {
	for want, columns := range map[ColumnKind][]string{
		DocumentNumbers: {
			"Pass. No|A01938274", "Pièce présentée|CNI 1751198401238|néant", "|A01938274|perdu|PC448120", "Z|12AB34567|C01X00T47",
			"Z|1751198401238|2 870 1990 04417", "Passport Details|592668 (Qatari, issued 2007)", "Travel doc ref|771934820",
		},
		BirthDates: {"Z|14/03/1981|02/02/2020|19/11/1986", "Geb.|14MAR81", "Z|1981|1975", "|3/14/81"},
		OtherColumn: {
			"Z", "Z|77 123 45 67|+220 7712345|781934820", "Ticket|A01938274", "Z|2026/00412|PV-2025-118734", "Z|1|2|3", "Z|15000|25000",
			"Z|T4410021|T4410022|T4410024|T4410025|T4410026|T4410029", "Z|14/03/2021|19/11/2019", "Z|14/03/31", "Listed on|14/03/2001",
			"Z|Banjul|A01938274|Bakau", "Passport seen|14/03/2026", "Z|32016R0044|32016R0044|32016R0044", "Z|DK-4471-AB", "Z|12A|14C",
		},
	} {
		for _, column := range columns {
			cells := strings.Split(column, "|")
			if got := GuessColumn(cells[0], slices.Values(cells[1:]), time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)); got != want {
				t.Errorf("%s: got kind %d, want %d", column, got, want)
			}
		}
	}
}
