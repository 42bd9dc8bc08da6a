package manifest

import (
	"testing"

	"vigie/watchlist"
)

func TestWasReferredAs(t *testing.T) {
	t.Parallel()
	name := []watchlist.Name{{Full: "Aïssatou N'DIAYE"}}
	birth := watchlist.Birth{From: watchlist.PartialDate{Year: 1984, Month: 5, Day: 17}}
	passport := []watchlist.Document{{Number: "A 0123456"}}
	referred := watchlist.Traveller{
		Names: []string{"NDIAYE AISSATOU"}, Birth: "1984-05-17",
		Documents: []watchlist.TravellerDocument{{Number: "17511984"}, {Number: "A0123456"}},
	}
	for about, c := range map[string]struct {
		row  Person
		want bool
	}{
		"name, birth and document": {Person{Names: name, Birth: birth, Documents: passport}, true},
		"name and birth":           {Person{Names: name, Birth: birth}, true},
		"a document alone":         {Person{Documents: passport}, true},
		"a name alone":             {Person{Names: name}, false},
		"a birth alone":            {Person{Birth: birth}, false},
		"a twin":                   {Person{Names: []watchlist.Name{{Full: "Awa N'DIAYE"}}, Birth: birth}, false},
		"another birth":            {Person{Names: name, Birth: watchlist.Birth{From: watchlist.PartialDate{Year: 1984}}}, false},
		"another document":         {Person{Names: name, Birth: birth, Documents: []watchlist.Document{{Number: "B7654321"}}}, false},
	} {
		if got := c.row.WasReferredAs(&referred); got != c.want {
			t.Errorf("%s: got %v", about, got)
		}
	}
}

func TestNamesakesWithoutATrueDayAreNotOneTraveller(t *testing.T) {
	t.Parallel()
	for _, born := range []watchlist.PartialDate{{Year: 1984}, {Year: 1984, Month: 1, Day: 1}, {Year: 1984, Month: 12, Day: 31}} {
		row := Person{Names: []watchlist.Name{{Full: "Mamadou DIALLO"}}, Birth: watchlist.Birth{From: born}}
		referred := watchlist.Traveller{
			Names: []string{"Mamadou DIALLO"}, Birth: born.String(), Documents: []watchlist.TravellerDocument{{Number: "A0123456"}},
		}
		if row.WasReferredAs(&referred) {
			t.Errorf("born %s: the row gets a namesake's ticket", born)
		}
		row.Documents = []watchlist.Document{{Number: "A0123456"}}
		if !row.WasReferredAs(&referred) {
			t.Errorf("born %s: the row with the same passport gets no ticket", born)
		}
	}
}
