package cell

import (
	"testing"

	"vigie/watchlist"
)

func TestSlashOfOuldAndMintPartsNoNames(t *testing.T) {
	for want, got := range map[string][]watchlist.Name{
		"Mohamed O/AHMED":    Names("O/ AHMED", "Mohamed"),
		"Aicha m/Sidi":       FullNames("Aicha m/ Sidi"),
		"MOHAMED O/SIDI ELY": FullNames("MOHAMED O/ SIDI ELY"),
		"Sidi O/Ely":         Aliases("Sidi O/ Ely"),
	} {
		if len(got) != 1 || got[0].Full != want {
			t.Errorf("%s: %+v", want, got)
		}
	}
}
