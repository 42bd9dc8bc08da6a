//go:build e2e

package e2e

import (
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// TestE2EShortList: the only listed name reaches the second line in every form, and one word asks for the rest.
func TestE2EShortList(t *testing.T) {
	t.Parallel()
	q := newQuestioning(t, startNodes(t, clustertest.Options{Nodes: 1}))
	typing := func(words ...string) []string {
		return slices.Concat([]string{"match", "name", "--purpose", "border_check", "--reason", "end-to-end"}, words)
	}
	entry := q.enrol("Mamadou NDIAYE", func(*watchlist.Entry) {})
	q.admin.has(q.admin.ok("entry", "get", entry), "as a namesake")
	passport := q.showing("NDIAYE", "MAMADOU", "A04817297")
	for _, search := range [][]string{typing("Ndiaye Mamadou"), passport, q.screening("NDIAYE;Mamadou;23/08/1979;SEN;A04817297")} {
		answer := q.officer.ok(append(search, "--json")...)
		q.officer.has(answer, `"refer"`, `"unsettled"`)
		if printed := q.officer.ok(search...); strings.Contains(strings.ToLower(answer+printed), "arrest") {
			t.Errorf("the officer is shown a measure for a namesake:\n%s%s", answer, printed)
		}
	}
	_, lead := q.wantOutcome(client.LeadOutcomeRefer, passport)
	record := q.report(q.officer, lead, "possible").Id
	until := time.Now().AddDate(0, 3, 0).Format(time.DateOnly)
	q.second.ok("hit", "clear", record, "--until", until, "--reason", "stopped for his name", "--decide", "--ground", "fingerprints")
	q.wantOutcome(client.LeadOutcomeNone, passport)

	rare := q.enrol("Bakary TENDENG", func(*watchlist.Entry) {})
	for _, word := range []string{"Tendeng", "Goudiaby"} {
		asked, text := q.wantOutcome(client.LeadOutcomeNeedMore, typing(word))
		if len(asked.AskFor) != 1 || asked.AskFor[0].Code != client.SettleCodeNameOfTraveller {
			t.Errorf("one word: %s", text)
		}
		q.tellsNothingOf(rare, text)
		q.wantOutcome(client.LeadOutcomeNone, typing(word, "--cannot-answer", "name"))
		q.wantOutcome(client.LeadOutcomeNone, q.showing(strings.ToUpper(word), "", "A05928308"))
	}
	q.second.has(q.second.ok("match", "name", "Tendeng", "--purpose", "investigation", "--reason", "end-to-end", "--json"), rare)
}
