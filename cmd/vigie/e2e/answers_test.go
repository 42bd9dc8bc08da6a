//go:build e2e

package e2e

import (
	"encoding/base64"
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// newQuestioning makes the accounts of a desk at a cluster's first node.
func newQuestioning(t *testing.T, c *clustertest.Cluster) questioning {
	officer, second := newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0)
	return questioning{&hitWorld{t: t, c: c, officer: officer, second: second}, newCLI(t, c)}
}

// TestE2EAnswers: neither a lie nor a missing answer clears a traveller, and a lack of papers refers nobody.
func TestE2EAnswers(t *testing.T) {
	t.Parallel()
	q := newQuestioning(t, startNodes(t, clustertest.Options{Nodes: 1}))
	entry := q.enrol("Mamadou DIALLO", byParents)
	q.admin.lacks(q.admin.ok("entry", "get", entry), "goes free by lying")
	for _, nothing := range []string{"inconnu", "X", "NSP", "-"} {
		q.wantOutcome(client.LeadOutcomeNeedMore, q.showingNamesake("--father", nothing, "--mother", nothing))
	}
	q.officer.has(q.officer.ok(q.showingNamesake()...), "--cannot-answer parents")
	q.officer.fails(exitUsage, "--cannot-answer", q.showingNamesake("--cannot-answer", "uncle")...)
	q.skipQuestion(entry)
	q.settleNamesake(entry)
	q.referLiar()
	q.passWithoutPapers()
}

// TestE2EAnswersAtACutOffPost: the post settles a namesake alone, and its home learns later that it was one.
func TestE2EAnswersAtACutOffPost(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	home := questioning{hitWorld: &hitWorld{t: t, c: o.home}}
	entry := home.enrol("Mamadou DIALLO", byParents)
	o.entries["Mamadou DIALLO"] = entry
	o.join()
	o.until("the list", func() bool { return o.finds("Mamadou DIALLO") })
	q := newQuestioning(t, o.post)
	o.appointSupervisor("second.line")
	o.link.Close()
	o.untilSays(o.postV, "NO LINK", "status")
	q.skipQuestion(entry)
	q.settleNamesake(entry)

	o.link = clustertest.NewLinkAt(t, o.link.Addr())
	o.link.LeadTo(o.served)
	if a := home.waits(0, entry, 3); !a.Unsettled || a.Status != client.VerdictConfirmed {
		t.Errorf("the home has %+v", a)
	}
}

func (q questioning) showingNamesake(more ...string) []string {
	return q.showing("DIALLO", "MAMADU", "A04817297", more...)
}

func (q questioning) saveLead(lead string) string {
	return writeFile(q.t, filepath.Join(q.t.TempDir(), "lead.json"), []byte(lead))
}

func (q questioning) skipQuestion(entry string) {
	asked, text := q.wantOutcome(client.LeadOutcomeNeedMore, q.showingNamesake())
	decoded, err := base64.RawURLEncoding.DecodeString(asked.QuestionReceipt)
	must(q.t, err)
	skip := []string{"hit", "skip", "--lead", q.saveLead(text)}
	q.second.fails(exitFailure, "another account", skip...)
	q.officer.ok(skip...)
	q.officer.ok(skip...)
	q.second.until([]string{entry, "unsettled namesake", "SKIPPED"}, "hit", "list", "--attention")
	var queue client.AdjudicationList
	call(q.t, q.c, 0, "GET", "/v1/adjudications", nil).decode(q.t, &queue)
	if len(queue.Items) != 1 {
		q.t.Fatalf("one skipped question opens %d records", len(queue.Items))
	}
	q.second.ok("hit", "decide", queue.Items[0].Id, "--verdict", "inconclusive", "--ground", "interview")
	q.officer.has(q.officer.ok("hit", "shift"), "questions skipped: 1.")
	q.tellsNothingOf(entry, text+string(decoded)+q.officer.ok("hit", "shift", "--json"))
}

func (q questioning) settleNamesake(entry string) {
	search := q.showingNamesake("--cannot-answer", "parents")
	lead, text := q.wantOutcome(client.LeadOutcomeRefer, search)
	if len(lead.Candidates) != 1 || !lead.Candidates[0].Unsettled || lead.Candidates[0].EntryId != entry {
		q.t.Fatalf("after the last question: %s", text)
	}
	q.officer.has(q.officer.ok(search...), "not a suspect", "only the second line sees the entry")
	q.admin.has(string(call(q.t, q.c, 0, "GET", "/v1/audit?limit=500", nil).body), "cannot_answer=parents_of_traveller")
	for _, verdict := range []string{"confirmed", "not_same_person"} {
		q.officer.fails(exitFailure, "second line",
			"hit", "report", "--lead", q.saveLead(text), "--verdict", verdict, "--ground", "interview")
	}
	taken := q.report(q.officer, text, "possible")
	shift := q.officer.ok("hit", "shift", "--json")
	q.officer.has(shift, taken.Id, `"unsettled"`)
	seen := text + string(mustJSON(q.t, taken)) + shift
	for _, word := range []string{listedFather, listedContact, "Mamadou", "armed", "arrest"} {
		if strings.Contains(seen, word) {
			q.t.Errorf("the officer learns %q:\n%s", word, seen)
		}
	}

	q.second.has(q.second.ok("hit", "show", taken.Id), "unsettled namesake", "Mamadou DIALLO", "armed", "carried by name, query")
	q.second.ok("hit", "decide", taken.Id, "--verdict", "confirmed", "--ground", "fingerprints")
	q.officer.has(q.officer.ok("hit", "answer", taken.Id, "--verdict", "confirmed", "--ground", "interview"), "Confirmed", "armed", "arrest")
	q.second.has((&desk{hitWorld: q.hitWorld}).printHandover(taken.Id, "en"), "A namesake")
}

func (q questioning) referLiar() {
	q.enrol("Zerbin WXOHALT", func(e *watchlist.Entry) {
		byParents(e)
		e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 1979}}}
	})
	search := q.showing("WXOHALT", "ZERBIN", "A07140529", "--father", "Ousmane", "--mother", "Awa Sow")
	_, lead := q.wantOutcome(client.LeadOutcomeRefer, search)
	q.officer.has(q.officer.ok(search...), "stated by the traveller")
	if out := q.officer.ok(append(search, "--from-document", "parents")...); strings.Contains(out, "stated by") {
		q.t.Errorf("parents from a document count as stated:\n%s", out)
	}
	var taken client.VerdictTaken
	out := q.officer.ok("hit", "report", "--lead", q.saveLead(lead), "--verdict", "possible",
		"--father", "Ousmane", "--mother", "X", "--json")
	must(q.t, json.Unmarshal([]byte(out), &taken))
	q.second.has(q.second.ok("hit", "traveller", taken.Id), "father (stated): different", "mother (stated): unknown")
	q.second.ok("hit", "decide", taken.Id, "--verdict", "confirmed", "--ground", "fingerprints")
	q.report(q.officer, lead, "confirmed")
	q.second.has((&desk{hitWorld: q.hitWorld}).printHandover(taken.Id, "en"), "Ousmane <small>(stated)")
	q.second.ok("hit", "correct", taken.Id, "--from-document", "parents")
	q.second.has(q.second.ok("hit", "traveller", taken.Id), "father: different")
}

func (q questioning) passWithoutPapers() {
	entry := q.enrol("Moussa NDIAYE", func(e *watchlist.Entry) {
		e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 1985, Month: 4, Day: 9}}}
	})
	search := []string{"match", "name", "Moussa Ndiaye", "--nationality", "SEN", "--purpose", "border_check", "--reason", "end-to-end"}
	q.wantOutcome(client.LeadOutcomeNeedMore, search)
	search = slices.Concat(search, []string{"--cannot-answer", "birth,document"})
	_, text := q.wantOutcome(client.LeadOutcomeNotChecked, search)
	q.tellsNothingOf(entry, text)
	q.officer.has(q.officer.ok(search...), "COULD NOT BE CHECKED")
}
