//go:build e2e

package e2e

import (
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
)

// runOnTerminal returns what typeOnTerminal shows, with single spaces between the words.
func (c *cli) runOnTerminal(answers []string, args ...string) string {
	_, shown := c.typeOnTerminal(answers, args...)
	return strings.Join(strings.Fields(shown), " ")
}

func TestE2EEntryReview(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	h := &hitWorld{t: t, c: o.nodes}
	officer, second := newAccount(t, h.c, "awa", "officer", 0), newAccount(t, h.c, "binta", "supervisor", 0)
	arrested := h.enrols(referredName, watchlist.ActionArrest)
	o.has(o.ok("entry", "stops", arrested), "Nobody")
	hit := h.report(officer, h.match(officer, referredName), "confirmed").Id
	second.ok("hit", "decide", hit, "--verdict", "confirmed", "--ground", "fingerprints")
	second.ok("hit", "follow-up", hit, "--measure", "arrested")
	o.has(o.ok("entry", "stops"), "HELD (arrested)", hit)
	o.has(o.ok("today"), "TO DO", arrested)
	o.fails(exitUsage, "--kind", "entry", "withdraw", arrested, "--kind", "merged", "--reason", "twice")
	o.has(o.runOnTerminal([]string{"2", "no"}, "entry", "withdraw", arrested, "--reason", "closed"), "HELD", "nothing was withdrawn")

	command := makeImport(t, o.path, []string{stayingRow, "Ali XARR;1980-03-14;;;"})
	command[len(command)-1] = "expires_at=" + time.Now().AddDate(0, 0, 10).Format(time.DateOnly)
	o.ok(command...)
	o.has(o.ok("entry", "review"), "arrested on", "Modou XEF", "Ali XARR")
	const assessment = "warrant renewed by the court in May"
	shown := o.runOnTerminal([]string{"2", "warrant executed", "1", "yes", "1", assessment, "1", assessment, "3"}, "entry", "review")
	o.has(shown, "3/3", "given for another person")
	o.has(o.ok("entry", "show", arrested), "executed: ")
	var due client.EntryList
	call(t, h.c, 0, "GET", "/v1/entries?ending_within=300", nil).decode(t, &due)
	if left := o.ok("entry", "review"); len(due.Items) != 1 || strings.Count(left, "\n") != 1 {
		t.Errorf("only the entry that was passed over should be due:\n%s\n%s", left, shown)
	}
}
