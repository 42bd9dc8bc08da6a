package list

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// goneEntry is an entry whose person has left the list.
type goneEntry struct {
	client.GoneEntry
	Withdrawn bool `json:"withdrawn,omitempty"`
	// Stops are the travellers who wait or are held on the entry.
	Stops []client.Stop `json:"stops,omitempty"`
}

func (g *goneEntry) isSure() bool { return g.Reason != listfile.GoneUnsure }

// withdraws reports whether the import ends an entry: unasked if its row says so, and otherwise with --withdraw-gone.
func (im *importRun) withdraws(g *goneEntry) bool {
	return g.Stated || g.isSure() && im.flags.withdrawGone
}

func (g *goneEntry) explain() string {
	switch {
	case g.Withdrawn:
		return "withdrawn"
	case g.Returned:
		return "came back after a restore without its list, so it stays"
	case !g.isSure() && g.Merged:
		return "merged, so it stays: another row or list may want the person"
	case !g.isSure() && len(g.Lines) > 0:
		return "not sure, so it stays: a row that is not written may be theirs"
	case !g.isSure():
		return "not sure, so it stays: a row or another list may want the person, or this is the wrong file"
	case g.Reason == listfile.GoneClosed:
		return "the file says that the person is no longer wanted"
	}
	return "has left the list"
}

func listDepartures(gone []goneEntry) []listfile.Departure {
	return watchlist.Map(gone, func(g goneEntry) listfile.Departure {
		return listfile.Departure{
			Entry: watchlist.EntryID(g.EntryId), Name: g.Name, Reason: g.Reason, Kind: watchlist.EndKind(g.Kind), IsWithdrawn: g.Withdrawn,
		}
	})
}

// decideGone settles who is withdrawn.
func (im *importRun) decideGone() {
	plan := im.report.Plan
	departures := listDepartures(plan.Gone)
	plan.Withdrawal = client.WithdrawalPlan(im.list.DecideGone(departures))
	for i, d := range departures {
		plan.Gone[i].Reason, plan.Gone[i].Stated = d.Reason, d.IsStated
	}
}

// hasUnstated reports whether somebody is still listed who is gone without a row that says so.
func (p *plan) hasUnstated() bool {
	return slices.ContainsFunc(p.Gone, func(g goneEntry) bool { return g.isSure() && !g.Stated && !g.Withdrawn })
}

// confirmGone asks before a large part of the list is withdrawn. Without a yes the import becomes a dry run, because the last row of
// a file that was cut short is damaged too.
func (im *importRun) confirmGone() {
	plan := im.report.Plan
	count := plan.Withdrawal.Count
	if !im.flags.withdrawGone || !plan.hasUnstated() || !plan.Withdrawal.NeedsConfirmation || im.flags.confirmGone >= count {
		return
	}
	if d := newDialogue(im.env); d.isAttended && !im.flags.dryRun && !im.flags.yes {
		im.env.Tell("%d of the list's %d persons are gone. If the file is whole, type how many to withdraw:",
			count, plan.Withdrawal.ListSize)
		if answer, _ := d.readLine(); answer == strconv.Itoa(count) {
			im.flags.confirmGone = count
			return
		}
	}
	plan.Unconfirmed = true
	im.flags.dryRun, im.report.DryRun = true, true
}

// settleGone finds who is held on the entries that are gone, and then withdraws those that the import ends.
func (im *importRun) settleGone(ctx context.Context) error {
	gone := im.report.Plan.Gone
	if len(gone) == 0 {
		return nil
	}
	stops := lookForStops(ctx, im.env, "")
	var affected []client.Stop
	for i := range gone {
		gone[i].Stops = filterStops(stops, gone[i].EntryId)
		if im.withdraws(&gone[i]) {
			affected = append(affected, gone[i].Stops...)
		}
	}
	if im.flags.dryRun {
		return nil
	}
	for _, g := range gone {
		if im.withdraws(&g) && len(g.Stops) > 0 {
			tellStops(im.env, g.Stops)
			im.env.Note("%s", describeEnding(im.env.Language(), g.Kind))
		}
	}
	if !newDialogue(im.env).confirmEnding(affected, im.flags.yes) {
		return nil
	}
	return im.withdrawGone(ctx)
}

// withdrawGone withdraws, as part of the batch, the entries that the import ends.
func (im *importRun) withdrawGone(ctx context.Context) error {
	plan := im.report.Plan
	req := client.WithdrawalRequest{
		Reason:   "no longer wanted according to " + im.nameBatch(),
		ListSize: plan.Withdrawal.ListSize, ConfirmGone: max(im.flags.confirmGone, 0),
	}
	var sure []*goneEntry
	for i := range plan.Gone {
		if g := &plan.Gone[i]; im.withdraws(g) {
			sure = append(sure, g)
			req.Entries = append(req.Entries, client.WithdrawnEntry{EntryId: g.EntryId, Kind: g.Kind})
		}
	}
	if len(sure) == 0 {
		return nil
	}
	if !im.flags.withdrawGone || !plan.hasUnstated() {
		req.ConfirmGone = len(sure) // Each has its row, so no cut in the file has ended it.
	}
	im.report.Batch = cmp.Or(im.report.Batch, drawBatchID())
	report, err := cli.Retry[client.ImportReport](ctx, func() (*http.Response, error) {
		return im.env.Client().WithdrawGone(ctx, string(im.report.Batch), req)
	})
	if err != nil {
		return err
	}
	if len(report.Results) != len(sure) {
		return fmt.Errorf("the node reports on %d of %d withdrawals", len(report.Results), len(sure))
	}
	for i, result := range report.Results {
		g := sure[i]
		g.Withdrawn = result.Outcome != client.ImportResultOutcomeRejected
		if !g.Withdrawn {
			err = hint.Wrap(fmt.Errorf("%s was not withdrawn: %s", g.EntryId, result.Code), "Run the same command again.")
		}
		for _, warning := range result.Warnings {
			im.env.Note("%s: %s", cli.Printable(cmp.Or(g.Name, g.EntryId)), warning.Detail)
		}
	}
	return err
}
