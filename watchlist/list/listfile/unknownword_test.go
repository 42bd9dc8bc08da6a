package listfile

import (
	"slices"
	"testing"
	"time"
)

func TestFindUnknownWord(t *testing.T) {
	file := "Nom;Prénom;Né le;Nationalité;Mesure\nBA;Awa;1980;NIG;refus\nSY;Ali;31/02/1981;SEN;refus\nKA;Modou;1982;SEN;Garou\n"
	opt := Options{Set: map[string]string{
		"category": "smuggler", "action": "locate", "legal_basis": "M 1", "offence": "trafic", "case_reference": "D-1",
		"expires_at": "2029-12-31",
	}}
	opt.Today = time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	list, err := ReadEntries([]byte(file), opt)
	if err != nil {
		t.Fatal(err)
	}
	var words []string
	for _, p := range list.Problems {
		words = append(words, list.FindUnknownWord(p))
	}
	if want := []string{"NIG", "", "Garou"}; !slices.Equal(words, want) {
		t.Errorf("words = %q, want %q, for %v", words, want, list.Problems)
	}
}
