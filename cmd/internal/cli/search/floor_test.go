package search

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli/clitest"
	"vigie/internal/testkit"
	"vigie/watchlist/mrz"
)

// commoner is a made-up person with one of the commonest names, mostly born on a register's default day.
type commoner struct{ surname, given, birth string }

// drawCommoners returns different persons in random order.
func drawCommoners(r *rand.Rand) (out []commoner) {
	for _, surname := range []string{"NDIAYE", "DIOP", "FALL", "BA"} {
		for _, given := range []string{"MAMADOU", "IBRAHIMA", "CHEIKH", "PAPA OUSMANE"} {
			for year := 1970; year < 1995; year++ {
				day := []string{"01-01", "12-31", "01-01", "12-31", "06-17"}[r.IntN(5)]
				out = append(out, commoner{surname, given, fmt.Sprintf("%d-%s", year, day)})
			}
		}
	}
	r.Shuffle(len(out), func(i, j int) { out[i], out[j] = out[j], out[i] })
	return out
}

// isAmong reports whether the person's own entry is one of the candidates.
func (p commoner) isAmong(t *testing.T, candidates []client.Candidate) bool {
	return slices.ContainsFunc(candidates, func(c client.Candidate) bool {
		encoded, err := json.Marshal(c)
		if err != nil {
			t.Fatal(err)
		}
		shown := string(encoded)
		return strings.Contains(shown, p.given+" "+p.surname) && strings.Contains(shown, p.birth)
	})
}

// listRows imports the rows of a CSV file as warrants of a case of their own.
func listRows(t *testing.T, admin *clitest.User, content string) {
	t.Helper()
	admin.OK("import", "file", admin.WriteFile("list.csv", content),
		"--set", "category=smuggler", "--set", "action=arrest", "--set", "legal_basis=test", "--set", "offence=test",
		"--set", fmt.Sprint("case_reference=PV ", len(content)), "--set", "expires_at="+time.Now().AddDate(1, 0, 0).Format(time.DateOnly))
}

// checkAtBorder runs a command of 'vigie match' and decodes its answer.
func checkAtBorder[Answer any](t *testing.T, officer *clitest.User, args ...string) (answer Answer) {
	t.Helper()
	officer.Decode(&answer, slices.Concat([]string{"match"}, args, []string{"--purpose", "border_check", "--reason", "bus"})...)
	return answer
}

func screenRows(t *testing.T, officer *clitest.User, content string) client.ManifestResult {
	t.Helper()
	file := officer.WriteFile("bus.csv", content)
	result := checkAtBorder[client.ManifestResult](t, officer, "manifest", file)
	if want := strings.Count(content, "\n") - 1; len(result.Travellers) != want {
		t.Fatalf("%d travellers, want %d", len(result.Travellers), want)
	}
	return result
}

// TestFloorHoldsWhileTheListGrows: the listed name with the listed date is referred when it is typed, read from an MRZ
// or on a manifest, under any nationality, until the floor alone exceeds the budget and the status says so.
func TestFloorHoldsWhileTheListGrows(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	admin := newAdministrator(t, "match.target_fpir=0.001")
	r := rand.New(rand.NewPCG(2026, 1))
	persons, listed := drawCommoners(r), 0
	for _, size := range []int{10, 80, len(persons)} {
		rows := "Nom;Prénom;Date de naissance;Nationalité\n"
		for _, p := range persons[listed:size] {
			rows += fmt.Sprintf("%s;%s;%s;SEN\n", p.surname, p.given, p.birth)
		}
		listRows(t, admin, rows)
		listed = size

		bus, travellers := "Nom;Prénom;Date de naissance;Nationalité\n", r.Perm(size)[:6]
		for _, at := range travellers {
			p, nationality := persons[at], []string{"SEN", "GMB", "FRA"}[r.IntN(3)]
			bus += fmt.Sprintf("%s;%s;%s;%s\n", p.surname, p.given, p.birth, nationality)
			zone, err := mrz.Compose(mrz.TD3, mrz.Fields{
				Code: "P", Issuer: nationality, Nationality: nationality, Surname: p.surname, Given: p.given,
				Number: "B07718204", Birth: strings.ReplaceAll(p.birth, "-", "")[2:], Expiry: "350808", Sex: "M",
			})
			if err != nil {
				t.Fatal(err)
			}
			typed := []string{"name", p.given + " " + p.surname, "--birth", p.birth, "--nationality", nationality}
			for _, search := range [][]string{typed, append([]string{"mrz"}, zone...)} {
				if lead := checkAtBorder[client.Lead](t, admin, search...); lead.Outcome != "refer" || !p.isAmong(t, lead.Candidates) {
					t.Errorf("among %d, %v: %s", size, search, lead.Outcome)
				}
			}
		}
		for i, screened := range screenRows(t, admin, bus).Travellers {
			if p := persons[travellers[i]]; screened.Outcome != "refer" || !p.isAmong(t, screened.Candidates) {
				t.Errorf("among %d, %v on a manifest: %s", size, p, screened.Outcome)
			}
		}
	}
	clitest.Await(t, "the status tells of the floor", func() bool {
		return strings.Contains(admin.OK("status"), "FALSE-LEAD BUDGET EXCEEDED")
	})
}

// TestPublishedNamesAreFound: a rare name that is listed with a nationality, and a clan's name that is listed as a weak alias.
func TestPublishedNamesAreFound(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	admin := newAdministrator(t)
	listRows(t, admin, "Name;Nationality\nOsagie EHIGIATOR;NGA\nKibrom GHEBREHIWET;ERI\n")
	for _, screened := range screenRows(t, admin, "Name;Seat\nOsagie Ehigiator;1\nKibrom Ghebrehiwet;2\n").Travellers {
		if screened.Outcome != "refer" {
			t.Errorf("line %d: %s", screened.Line, screened.Outcome)
		}
	}
	listRows(t, admin, "name,weakAlias,birthDate\nFathi Milad Omran al-Kikli,Al Warfalli,1984-03-27\n")
	if lead := checkAtBorder[client.Lead](t, admin, "name", "Fathi Al Warfalli", "--birth", "1984-03-27"); lead.Outcome != "refer" {
		t.Errorf("given name, weak alias and date: %s", lead.Outcome)
	}
}
