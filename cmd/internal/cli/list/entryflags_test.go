package list

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/testkit"
)

// makeEntryFlags returns the command that lists a person until the end of the year after next, unless more flags say otherwise.
func makeEntryFlags(name string, more ...string) []string {
	args := append([]string{"entry", "add", "--name", name}, more...)
	for flag, value := range map[string]string{
		"--category": "Passeur", "--action": "ARREST", "--legal-basis": "mandat d'arrêt 12/2026", "--offence": "trafic de migrants",
		"--case": "DKR-12", "--until": fmt.Sprint("31/12/", time.Now().Year()+2),
	} {
		if !slices.Contains(more, flag) {
			args = append(args, flag, value)
		}
	}
	return args
}

func TestEntryByFlags(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	o := newListOffice(t)
	var added client.EntryWritten
	o.Decode(&added, makeEntryFlags("Chérif N'GUESSAN-DIÉDHIOU", "--birth", "17 mai 1984", "--birth-place", "Ziguinchor", "--sex", "homme",
		"--nationality", "Sénégalaise", "--passport", "A04817297", "--issuer", "sénégal", "--alias", "Baye Zal",
		"--releasable-to", "Gambie")...)
	stored, err := json.Marshal(o.readEntry(added.Id))
	if err != nil {
		t.Fatal(err)
	}
	o.Has(string(stored), `"category":"smuggler"`, `"action":"arrest"`, `{"date":"1984-05-17","place":"Ziguinchor"}`, `"sex":"M"`,
		`"nationalities":["SEN"]`, `"issuer":"SEN","number":"A04817297"`, `"full":"Baye Zal"`, `"releasable_to":["GMB"]`, "-12-31T23:59:59Z")
	for want, more := range map[string][]string{
		"not both":                    {"entry.json"},
		"--category: use smuggler, ":  {"--category", "migrant"},
		"--action: use arrest, ":      {"--action", "ne pas arrêter"},
		"--birth: day and month":      {"--birth", "03/04/1984"},
		"--until: give a day to come": {"--until", "31/12/2020"},
		"--passport: ":                {"--passport", "1.75E+12"},
		"--birth-place goes with":     {"--birth-place", "Labé"},
		"--issuer goes with":          {"--issuer", "Mali"},
	} {
		o.Fails(cli.ExitUsage, want, makeEntryFlags("Ali XARR", more...)...)
	}
	o.Fails(cli.ExitFailure, "--status: use draft, active, suspended, withdrawn or expired", "entry", "list", "--status", "none")
	o.Fails(cli.ExitFailure, "--issuer: ", "document", "list", "--issuer", "inconnu")
}
