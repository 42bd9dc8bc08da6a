package cli

import (
	"context"
	"fmt"
	"io"

	"vigie/api/client"
)

// alertRemedy says what makes an entry alert.
const alertRemedy = "add a date of birth, a photo or the parents' names"

func describeTally(t client.AlertTally) string {
	return fmt.Sprintf("%d always, %d after a question, %d only with a listed document, %d never",
		t.Always, t.AfterQuestion, t.WithDocument, t.Never)
}

// AlertLines says when the active entries alert, and what their owner can do. It returns nothing if the node gave no counts.
func AlertLines(c *client.AlertCounts) []string {
	if c.CountedAt.IsZero() {
		return nil
	}
	lines := []string{fmt.Sprintf("Own entries raise leads: %s (counted %s)", describeTally(c.Own), FormatTime(c.CountedAt))}
	if c.PublicLists != (client.AlertTally{}) {
		lines = append(lines, "Public lists' entries raise leads: "+describeTally(c.PublicLists))
	}
	if c.Partners != (client.AlertTally{}) {
		lines = append(lines, "Partners' entries raise leads: "+describeTally(c.Partners))
	}
	if n := c.Own.WithDocument + c.Own.Never; n > 0 {
		lines = append(lines,
			fmt.Sprintf("OWN ENTRIES THAT MISS A NEW PASSPORT: %d; %s ('vigie entry list --indistinct').", n, alertRemedy))
	}
	if c.Displaced > 0 {
		lines = append(lines, DescribeDisplaced(c))
	}
	if c.FloorOverBudget > 0 {
		lines = append(lines, fmt.Sprintf("FALSE-LEAD BUDGET EXCEEDED: about %.2g %% of innocent travellers have a listed name and "+
			"date of birth, and are always referred; shorten the list or raise the budget.", 100*c.FloorOverBudget))
	}
	return lines
}

// DescribeDisplaced says how many own entries would alert more readily without partners' entries and public lists.
func DescribeDisplaced(c *client.AlertCounts) string {
	if c.Displaced == 0 {
		return fmt.Sprintf("No own entry is displaced by partners' entries or public lists (counted %s).", FormatTime(c.CountedAt))
	}
	return fmt.Sprintf("OWN ENTRIES DISPLACED by partners' entries and public lists: %d (counted %s); %s ('vigie entry list --displaced').",
		c.Displaced, FormatTime(c.CountedAt), alertRemedy)
}

// AlertChange is how the counts of the entries by when they alert have changed during a command.
type AlertChange struct {
	Before *client.AlertCounts `json:"before"`
	After  *client.AlertCounts `json:"after"`
	// Worse is the least number of own entries that were not written meanwhile and now alert under a worse condition.
	Worse int `json:"worse"`
}

// WatchAlerts has the node count the entries by when they alert. The function that it returns counts again, and returns nil if
// nothing has changed. A count that fails does not stop the command, which is about something else: the function then says so on
// standard error and returns nil.
func (env *Env) WatchAlerts(ctx context.Context) (compare func() *AlertChange) {
	count := func(unchangedSince int64) (*client.AlertCounts, error) {
		env.Progress(0, "counting the alerts")
		// The node that answers a write has applied it, and its own copy is at hand also without a leader.
		params := &client.CountAlertsParams{Consistency: client.CountAlertsParamsConsistencyLocal, UnchangedSince: unchangedSince}
		return Answer[client.AlertCounts](env.Client().CountAlerts(ctx, params))
	}
	before, err := count(0)
	return func() *AlertChange {
		var after *client.AlertCounts
		if err == nil {
			after, err = count(before.LastChange)
		}
		if err != nil {
			if ctx.Err() == nil {
				env.Note("The node has not counted when the entries raise leads, before and after: see 'vigie status'.")
			}
			return nil
		}
		return compareAlerts(before, after)
	}
}

// compareAlerts returns nil if the counts are the same. The unchanged entries were all counted before, so each one more of them at or
// below a condition is one that got worse.
func compareAlerts(before, after *client.AlertCounts) *AlertChange {
	was, is := before.Own, after.Unchanged
	never := is.Never - was.Never
	indistinct := never + is.WithDocument - was.WithDocument
	worse := max(0, never, indistinct, indistinct+is.AfterQuestion-was.AfterQuestion)
	if worse == 0 && before.Own == after.Own && before.PublicLists == after.PublicLists && before.Partners == after.Partners &&
		before.Displaced == after.Displaced {
		return nil
	}
	return &AlertChange{Before: before, After: after, Worse: worse}
}

// Write prints the counts that changed, before and after, and what to do. A nil change prints nothing.
func (c *AlertChange) Write(w io.Writer) {
	if c == nil {
		return
	}
	title := ChooseLabel(w, "WHEN ENTRIES RAISE LEADS", "WHEN ENTRIES ALERT")
	Head(w, title, "ALWAYS", "AFTER A QUESTION", "WITH A LISTED DOCUMENT", "NEVER")
	rows := func(label string, before, after client.AlertTally) {
		if before != after {
			Row(w, label+", before", before.Always, before.AfterQuestion, before.WithDocument, before.Never)
			Row(w, label+", after", after.Always, after.AfterQuestion, after.WithDocument, after.Never)
		}
	}
	rows("own", c.Before.Own, c.After.Own)
	rows("public lists", c.Before.PublicLists, c.After.PublicLists)
	rows("partners", c.Before.Partners, c.After.Partners)
	if c.Worse > 0 {
		Rowf(w,
			"ENTRIES THAT WERE ALREADY LISTED GOT WORSE: at least %d now raise leads less readily, because the list is longer.", c.Worse)
	}
	if c.Before.Displaced != c.After.Displaced {
		Rowf(w, "Own entries displaced by partners' entries and public lists: %d before, %d after ('vigie entry list --displaced').",
			c.Before.Displaced, c.After.Displaced)
	}
	was, is := c.Before.Own, c.After.Own
	if c.Worse > 0 || c.After.Displaced > c.Before.Displaced || is.WithDocument+is.Never > was.WithDocument+was.Never {
		Rowf(w, "To make an entry raise leads, %s. 'vigie entry list --indistinct' lists those that miss a new passport.", alertRemedy)
	}
}
