//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// exitUnscreened is the exit code of a manifest with a traveller who is not screened.
const exitUnscreened = 3

// screenInPart screens a manifest that must leave somebody unscreened, and returns the result.
func (c *cli) screenInPart(args ...string) string {
	c.t.Helper()
	code, out, errs := c.run(c.t.Context(), "", args...)
	if code != exitUnscreened {
		c.t.Fatalf("exit %d, want %d:\n%s%s", code, exitUnscreened, out, errs)
	}
	return out
}

func (c *cli) importWanted(table string) {
	c.t.Helper()
	c.ok("import", "file", writeFile(c.t, filepath.Join(c.t.TempDir(), "wanted.csv"), []byte(table)), "--set", "category=smuggler",
		"--set", "action=arrest", "--set", "legal_basis=test", "--set", "offence=smuggling",
		"--set", "expires_at="+time.Now().AddDate(1, 0, 0).Format(time.DateOnly))
}

// TestE2EALieOpensNoWayOut: on a list of two, the entry with parents is no easier to evade than the one without.
func TestE2EALieOpensNoWayOut(t *testing.T) {
	t.Parallel()
	q := newQuestioning(t, startNodes(t, clustertest.Options{Nodes: 1}))
	entries := map[string]string{"DIALLO": q.enrol("Mamadou DIALLO", byParents), "DIOP": q.enrol("Mamadou DIOP", func(*watchlist.Entry) {})}
	lie := func(surname string) []string {
		return q.showing(surname, "MAMADOU", "A04817297", "--father", "Aly", "--mother", "Awa Sow")
	}
	for surname, entry := range entries {
		lead, text := q.wantOutcome(client.LeadOutcomeRefer, lie(surname))
		if len(lead.Candidates) != 1 || lead.Candidates[0].EntryId != entry || !lead.Candidates[0].Unsettled {
			t.Errorf("%s: %s", surname, text)
		}
		q.officer.lacks(text, listedFather, listedContact)
	}

	// Once the budget has no room for so common a name, both pass, and the owner is told that the parents do not mend it.
	table := "Nom;Dossier\n"
	for i, given := range strings.Fields("Moussa Ibrahima Ousmane Abdoulaye Amadou Cheikh Oumar Aliou Modou Babacar") {
		for j, surname := range strings.Fields("DIALLO DIOP NDIAYE FALL SOW BA FAYE GUEYE SARR SY") {
			table += fmt.Sprintf("%s %s;%d/%d\n", given, surname, i+1, j+10)
		}
	}
	q.admin.importWanted(table)
	q.admin.has(q.admin.ok("entry", "get", entries["DIALLO"]), "goes free by lying")
	for surname := range entries {
		q.wantOutcome(client.LeadOutcomeNone, lie(surname))
	}
}

// TestE2EListedMinor: the officer fetches the supervisor and learns nothing of the entry, unless the papers are an adult's.
func TestE2EListedMinor(t *testing.T) {
	t.Parallel()
	q := newQuestioning(t, startNodes(t, clustertest.Options{Nodes: 1}))
	year := time.Now().Year()
	enrol := func(name, number string, oldest, youngest int, action watchlist.Action) string {
		return q.enrol(name, func(e *watchlist.Entry) {
			e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: year - oldest}, To: watchlist.PartialDate{Year: year - youngest}}}
			e.Documents, e.Action = []watchlist.Document{{Type: "passport", Number: number, Issuer: "SEN"}}, action
		})
	}
	show := func(surname, number string, age int) []string {
		lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
			Code: "P", Issuer: "SEN", Nationality: "SEN", Surname: surname, Given: "ILO", Number: number,
			Birth: fmt.Sprintf("%02d0314", (year-age)%100), Expiry: "450101", Sex: "M",
		})
		must(t, err)
		return append(append([]string{"match", "mrz"}, lines...), "--purpose", "border_check", "--reason", "end-to-end")
	}

	child := enrol("Ilo QUAZTREB", "A04817297", 16, 15, watchlist.ActionArrest)
	_, text := q.wantOutcome(client.LeadOutcomeRefer, show("QUAZTREB", "A04817297", 16))
	printed := q.officer.ok(show("QUAZTREB", "A04817297", 16)...)
	q.officer.has(text+printed, `"fetch_supervisor"`, "FETCH THE SUPERVISOR")
	bus := q.officer.ok(q.screening(fmt.Sprintf("QUAZTREB;Ilo;14/03/%d;SEN;A04817297", year-16))...)
	q.officer.has(bus, "Refer: 1.", "fetch the supervisor")
	q.tellsNothingOf(child, text+printed+bus)
	q.second.until([]string{child, "MINOR"}, "hit", "list")

	var gate struct{ Secret string }
	must(t, json.Unmarshal([]byte(q.admin.ok("key", "create", "gate", "--role", "officer", "--json")), &gate))
	_, text = q.wantOutcome(client.LeadOutcomeRefer, append(show("QUAZTREB", "A04817297", 16), "--key", gate.Secret))
	q.tellsNothingOf(child, text)

	watched := enrol("Ilo VZOTHER", "A05928308", 16, 15, watchlist.ActionDiscreetCheck)
	_, text = q.wantOutcome(client.LeadOutcomeNone, show("VZOTHER", "A05928308", 16))
	q.tellsNothingOf(watched, text)
	q.officer.lacks(text, "fetch_supervisor")

	youth := enrol("Ilo WXOHALT", "A07140529", 22, 17, watchlist.ActionArrest)
	_, text = q.wantOutcome(client.LeadOutcomeRefer, show("WXOHALT", "A07140529", 22))
	q.officer.has(text, youth, "armed")
	q.officer.lacks(text, "fetch_supervisor", "minor")
	q.second.lacks(q.second.ok("hit", "show", q.report(q.officer, text, "possible").Id), "The listed person is a minor")
}

// TestE2EIncompleteList: a post that holds a part of its first list, or of a long run of changes, lets nobody through on `none`.
func TestE2EIncompleteList(t *testing.T) {
	t.Parallel()
	const batch = 1500
	home := startNodes(t, describeCountry("SEN"))
	keeper := newCLI(t, home)
	initCountry(keeper, "--address", partnerAddr(t, home, 0))
	listMore := func(first uint64) {
		table := "Nom;Dossier\n"
		for i := range uint64(batch) {
			table += fmt.Sprintf("%s;%d/26\n", drawName(first+i), first+i)
		}
		keeper.importWanted(table)
	}
	listMore(0)
	link, served := clustertest.NewLink(t), partnerAddr(t, home, 0)
	var in client.EdgePostInvitation
	must(t, json.Unmarshal([]byte(keeper.ok("cluster", "post", "add", "kidira", "--address", link.Addr(), "--json")), &in))
	const portion = 45_000 // bytes: more than the post fetches at once, and a fraction of a batch
	link.LeadAwhileTo(served, portion)
	q := newQuestioning(t, startNodes(t, clustertest.Options{Nodes: 1, Feed: in.Invitation}))
	stranger := q.showing("NOBODY", "ATALL", "A04817297")
	readStamp := func() client.Stamp {
		var status client.ClusterStatus
		call(t, q.c, 0, "GET", "/v1/cluster", nil).decode(t, &status)
		return status.Stamp
	}

	for _, held := range []int{0, batch} {
		until(t, patience, "the post gets no part of the list", func() bool {
			isCut := link.IsCut()
			hasPart := readStamp().Entries > held
			if !isCut && readStamp().Entries == held+batch {
				t.Fatalf("the whole list has come in %d bytes: lower the portion", link.CountDownward())
			}
			if isCut && !hasPart {
				link.LeadAwhileTo(served, portion)
			}
			return isCut && hasPart
		})
		lead, text := q.wantOutcome(client.LeadOutcomeNotChecked, stranger)
		if !lead.Stamp.Incomplete || lead.Stamp.Entries >= held+batch || !strings.Contains(text, `"list_incomplete"`) {
			t.Fatalf("with a part of the list: %s", text)
		}
		q.officer.has(q.officer.ok(stranger...), "has not yet got its whole list", "INCOMPLETE")
		q.officer.fails(exitUnscreened, "Not screened: 1. No lead: 0.", q.screening("NOBODY;Atall;17/05/1984;SEN;A05928308")...)

		link.LeadTo(served)
		until(t, patience, "the list stays incomplete", func() bool { return !readStamp().Incomplete })
		link.LeadTo("") // A whole list that grows old still answers.
		if lead, _ := q.wantOutcome(client.LeadOutcomeNone, stranger); lead.Stamp.Entries != held+batch {
			t.Fatalf("the list counts as whole with %d entries", lead.Stamp.Entries)
		}
		if held == 0 {
			listMore(batch)
		}
	}
}
