//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// The parents and the contact of every entry that a questioning enrols by parents.
const listedFather, listedMother, listedContact = "Wxolfric", "Quirinella Wxowatch", "Brigade de Wxoville"

// questioning is one node with an officer, the second line and an administrator.
type questioning struct {
	*hitWorld
	admin *cli
}

// TestE2EQuestions: an officer is asked about a namesake and learns nothing of the list by it, a cleared traveller passes, and the
// administrator is told what the list can catch. The steps share one node, and each builds on the entries of those before.
func TestE2EQuestions(t *testing.T) {
	t.Parallel()
	q := newQuestioning(t, startNodes(t, clustertest.Options{Nodes: 1}))
	q.discreetEntryAsksNothing()
	q.parentsSettleANamesake()
	q.clearedTravellerPasses()
	q.entriesSayWhenTheyAlert()
	q.publicListDisplacesOwnEntries()
}

// enrol adds an armed person of whom only the name and what more sets are known.
func (q questioning) enrol(name string, more func(*watchlist.Entry)) string {
	q.t.Helper()
	e := demo.SpecimenEntries(3, time.Now())[2]
	e.Names = []watchlist.Name{{Kind: watchlist.NamePrimary, Script: watchlist.ScriptLatin, Full: name}}
	e.Births, e.Documents, e.Nationalities, e.Sex, e.Action = nil, nil, nil, "", watchlist.ActionArrest
	e.Warnings, e.Contact = []watchlist.SafetyWarning{"armed"}, listedContact
	more(&e)
	r := call(q.t, q.c, 0, "POST", "/v1/entries", mustJSON(q.t, list.EntryInput(&e)))
	r.expect(q.t, http.StatusCreated)
	var w client.EntryWritten
	r.decode(q.t, &w)
	return w.Id
}

func byParents(e *watchlist.Entry) {
	e.Parents = watchlist.Parents{Father: listedFather, Mother: listedMother}
}

// showing gives the command that searches the Senegalese passport of a man born on 23 August 1979.
func (q questioning) showing(surname, given, number string, more ...string) []string {
	lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
		Code: "P", Issuer: "SEN", Nationality: "SEN", Surname: surname, Given: given, Number: number, Birth: "790823", Expiry: "450101", Sex: "M",
	})
	must(q.t, err)
	return slices.Concat([]string{"match", "mrz"}, lines, []string{"--purpose", "border_check", "--reason", "end-to-end"}, more)
}

// wantOutcome runs an officer's search, and returns the lead and its JSON.
func (q questioning) wantOutcome(want client.LeadOutcome, search []string) (lead client.Lead, text string) {
	q.t.Helper()
	text = q.officer.ok(append(slices.Clip(search), "--json")...)
	if must(q.t, json.Unmarshal([]byte(text), &lead)); lead.Outcome != want {
		q.t.Fatalf("%v: outcome %s, want %s:\n%s", search[2:], lead.Outcome, want, text)
	}
	return lead, text
}

// screening gives the command that screens rows of surname, given name, birth, nationality and passport.
func (q questioning) screening(rows ...string) []string {
	table := "Nom;Prénom;Date de naissance;Nationalité;Numéro de passeport\n" + strings.Join(rows, "\n") + "\n"
	file := writeFile(q.t, filepath.Join(q.t.TempDir(), "bus.csv"), []byte(table))
	return []string{"match", "manifest", file, "--purpose", "border_check", "--reason", "bus from Banjul"}
}

// tellsNothingOf fails the test if an answer holds anything of an entry.
func (q questioning) tellsNothingOf(entry, answer string) {
	q.t.Helper()
	for _, word := range []string{entry, listedFather, listedMother, listedContact, "Mamadou", "armed", "ARMED", `"receipt"`} {
		if strings.Contains(answer, word) {
			q.t.Errorf("the officer learns %q:\n%s", word, answer)
		}
	}
}

func (q questioning) discreetEntryAsksNothing() {
	search := q.showing("DIALLO", "MAMADU", "A04817297")
	_, before := q.wantOutcome(client.LeadOutcomeNone, search)
	watched := q.enrol("Mamadou DIALLO", func(e *watchlist.Entry) { byParents(e); e.Action = watchlist.ActionDiscreetCheck })
	_, after := q.wantOutcome(client.LeadOutcomeNone, search)
	if varying.ReplaceAllString(before, "") != varying.ReplaceAllString(after, "") {
		q.t.Errorf("an officer can tell:\n%s\nfrom\n%s", after, before)
	}
	q.officer.has(q.officer.ok(q.screening("DIALLO;Mamadu;23/08/1979;SEN;A04817297")...), "Check at the desk: 0.", "No lead: 1.")
	q.second.has(q.second.ok(search...), "NEED MORE", "--father")
	q.admin.has(q.admin.ok("entry", "get", watched), "NEVER")

	_, answered := q.wantOutcome(client.LeadOutcomeNone, append(search, "--father", listedFather, "--mother", listedMother))
	q.tellsNothingOf(watched, answered)
	if alert := q.waits(0, watched, 0); !alert.Discreet {
		q.t.Errorf("the second line is told %+v", alert)
	}
	q.admin.ok("entry", "withdraw", watched, "--reason", "end of the watch")
}

func (q questioning) parentsSettleANamesake() {
	entry := q.enrol("Mamadou DIALLO", byParents)
	search := func(more ...string) []string { return q.showing("DIALLO", "MAMADU", "A04817297", more...) }
	asked, text := q.wantOutcome(client.LeadOutcomeNeedMore, search())
	if len(asked.AskFor) != 1 || asked.AskFor[0].Code != client.SettleCodeParentsOfTraveller || len(asked.Candidates) > 0 {
		q.t.Errorf("the question: %s", text)
	}
	printed := q.officer.ok(search()...)
	q.officer.has(printed, "a routine question", "(--father, --mother)")
	q.tellsNothingOf(entry, text+printed)

	found, _ := q.wantOutcome(client.LeadOutcomeRefer, search("--father", listedFather, "--mother", listedMother))
	if len(found.Candidates) != 1 || found.Candidates[0].EntryId != entry {
		q.t.Errorf("with the listed parents: %+v", found.Candidates)
	}
	_, text = q.wantOutcome(client.LeadOutcomeNone, search("--father", "Ousmane", "--mother", "Awa Sow", "--from-document", "parents"))
	q.tellsNothingOf(entry, text)

	bus := q.screening("DIALLO;Mamadu;23/08/1979;SEN;A04817297", "NOBODY;Atall;17/05/1984;SEN;A05928308", "NOBODY;Atall;31/02/1984;SEN;")
	printed = q.officer.screenInPart(bus...)
	q.officer.has(printed, "Refer: 0. Check at the desk: 1. Not screened: 1. No lead: 1.", "Check at the desk: traveller 1", "ask for:")
	text = q.officer.screenInPart(append(bus, "--json")...)
	q.officer.has(text, `"need_more"`, "parents_of_traveller")
	q.tellsNothingOf(entry, text+printed)
}

func (q questioning) clearedTravellerPasses() {
	entry := q.enrol("Zerbin WXOHALT", func(e *watchlist.Entry) {
		e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 1979, Month: 8, Day: 23}}}
	})
	const number, line = "A07140529", "This traveller was checked and ruled out on "
	search := q.showing("WXOHALT", "ZERBIN", number)
	_, lead := q.wantOutcome(client.LeadOutcomeRefer, search)
	record := q.report(q.officer, lead, "possible").Id
	clear := []string{"hit", "clear", record, "--until", time.Now().AddDate(0, 3, 0).Format(time.DateOnly), "--reason", "stopped for his name"}
	q.second.fails(exitUsage, "--decide", clear...)
	q.second.ok(append(clear, "--decide", "--ground", "fingerprints")...)

	passed, text := q.wantOutcome(client.LeadOutcomeNone, search)
	if passed.Cleared.At.IsZero() || len(passed.Candidates) > 0 {
		q.t.Errorf("a cleared traveller: %s", text)
	}
	printed := q.officer.ok(search...)
	screened := q.officer.ok(q.screening("WXOHALT;Zerbin;23/08/1979;SEN;" + number)...)
	q.officer.has(printed, line)
	q.officer.has(screened, "Refer: 0.", "No lead: traveller 1", line)
	q.tellsNothingOf(entry, text+printed+screened)
	q.wantOutcome(client.LeadOutcomeRefer, q.showing("WXOHALT", "ZERBIN", "B93862741"))
}

// listed gives the ids of the active entries that a filter of 'vigie entry list' keeps, sorted.
func (q questioning) listed(filter string) (ids []string) {
	var page client.EntryList
	must(q.t, json.Unmarshal([]byte(q.admin.ok("entry", "list", "--status", "active", "--limit", "500", filter, "--json")), &page))
	for _, e := range page.Items {
		ids = append(ids, e.Id)
	}
	return slices.Sorted(slices.Values(ids))
}

func (q questioning) entriesSayWhenTheyAlert() {
	bare := q.enrol("Mamadou DIALLO", func(*watchlist.Entry) {})
	byPassport := q.enrol("Mamadou DIALLO", func(e *watchlist.Entry) {
		e.Documents = []watchlist.Document{{Type: "passport", Number: "A06039418", Issuer: "SEN"}}
	})
	q.admin.has(q.admin.ok("entry", "get", bare), "NEVER", "date of birth")
	q.admin.has(q.admin.ok("entry", "get", byPassport), "ONLY WITH A LISTED DOCUMENT")
	if got, want := q.listed("--indistinct"), slices.Sorted(slices.Values([]string{bare, byPassport})); !slices.Equal(got, want) {
		q.t.Errorf("indistinct entries %v, want %v", got, want)
	}
	q.admin.has(q.admin.ok("status"), "1 always, 1 after a question, 1 only with a listed document, 1 never", "MISS A NEW PASSPORT: 2")
	const metric = `vigie_entries_alerting{list="own",when="%s"} 1` + "\n"
	q.admin.has(exported(q.t, q.c, 0), fmt.Sprintf(metric, "after_question"), fmt.Sprintf(metric, "with_document"),
		fmt.Sprintf(metric, "never"), "vigie_entries_displaced 0\n")

	q.admin.ok("entry", "edit", bare, "--set", `births=[{"date":"1988-04-19"}]`)
	q.admin.has(q.admin.ok("status"), "2 always, 1 after a question, 1 only with a listed document, 0 never")
}

// importing gives the command that imports a file's persons as active entries.
func (q questioning) importing(name, content string, more ...string) []string {
	return append([]string{
		"import", "file", writeFile(q.t, filepath.Join(q.t.TempDir(), name), []byte(content)), "--set", "category=smuggler",
		"--set", "action=refuse", "--set", "legal_basis=resolution", "--set", "offence=smuggling", "--set", "status=active",
		"--set", "expires_at=" + time.Now().AddDate(2, 0, 0).Format(time.DateOnly),
	}, more...)
}

// publicListDisplacesOwnEntries: the own names range from common to rare, so some of them lose wherever the threshold lies.
func (q questioning) publicListDisplacesOwnEntries() {
	const ownEntries, publicEntries = 150, 1500
	own, public := "Dossier;Nom complet\n", "<CONSOLIDATED_LIST><INDIVIDUALS>\n"
	for i, e := range demo.SpecimenEntries(ownEntries+publicEntries, time.Now()) {
		if i < ownEntries {
			own += fmt.Sprintf("D-%d;%s\n", i, e.Names[0].Full)
			continue
		}
		// An earlier step took this name off the list, so these rows would be held.
		if e.Names[0].Full == "Mamadou Diallo" || e.Names[0].Full == "Momodou Jallow" {
			continue
		}
		public += fmt.Sprintf("<INDIVIDUAL><FIRST_NAME>%s</FIRST_NAME><REFERENCE_NUMBER>XXi.%d</REFERENCE_NUMBER></INDIVIDUAL>\n",
			e.Names[0].Full, i)
	}
	q.admin.has(q.admin.ok(q.importing("own.csv", own)...), "WHEN ENTRIES ALERT", "own, before", "own, after")
	q.admin.has(q.admin.ok(q.importing("public.xml", public+"</INDIVIDUALS></CONSOLIDATED_LIST>", "--all")...),
		"public lists, after", "ENTRIES THAT WERE ALREADY LISTED GOT WORSE", "--displaced")
	displaced := len(q.listed("--displaced"))
	q.t.Logf("%d own entries are displaced", displaced)
	q.admin.has(q.admin.ok("status"), "Public lists' entries raise leads",
		fmt.Sprintf("partners' entries and public lists: %d (", displaced))
	q.admin.has(exported(q.t, q.c, 0), fmt.Sprintf("vigie_entries_displaced %d\n", displaced))
}
