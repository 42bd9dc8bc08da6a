package incident

import (
	"fmt"
	"testing"

	"vigie/watchlist"
)

// TestCrowdsAreNoHarvest screens a day's travellers with the shipped limits. One in ten has two namesakes and one in a hundred is
// referred, each time on entries not seen before. A harvest of further entries is spread among them.
func TestCrowdsAreNoHarvest(t *testing.T) {
	for name, day := range map[string]struct {
		travellers, harvested int
		outcome               watchlist.LeadOutcome
		evidence              watchlist.EvidenceKind
	}{
		"thirteen flights":            {travellers: 5200},
		"an airport":                  {travellers: 8000},
		"a larger airport":            {travellers: 20_000},
		"known persons among a crowd": {8000, 1000, watchlist.OutcomeRefer, watchlist.EvidenceBirth},
		"bare names among a crowd":    {8000, 1000, watchlist.OutcomeNeedMore, watchlist.EvidenceName},
		"made-up papers in a crowd":   {8000, 1200, watchlist.OutcomeNeedMore, watchlist.EvidenceBirth},
		"made-up papers alone":        {0, 1001, watchlist.OutcomeNeedMore, watchlist.EvidenceBirth},
	} {
		for principal, subject := range map[string]string{"0123456789abcdef": "", "officer": "manifest-1"} {
			w, shown, alerts := newTracker(fix(shipped), none, none), 0, 0
			check := func(outcome watchlist.LeadOutcome, evidence watchlist.EvidenceKind, entries int) {
				e := borderCheck(1, evidence)
				e.Principal, e.Subject, e.LeadOutcome = principal, subject, outcome
				for range entries {
					shown++
					e.Entries = append(e.Entries, watchlist.EntryID(fmt.Sprint("SEN-", shown)))
				}
				alerts += len(w.record(e))
			}
			steps := max(day.travellers, day.harvested)
			for i := range steps {
				switch {
				case day.travellers == 0:
				case i%10 == 0:
					check(watchlist.OutcomeNeedMore, watchlist.EvidenceBirth, 2)
				case i%100 == 1:
					check(watchlist.OutcomeRefer, watchlist.EvidenceBirth, 1)
				default:
					check(watchlist.OutcomeNone, watchlist.EvidenceBirth, 0)
				}
				if (i+1)*day.harvested/steps > i*day.harvested/steps {
					check(day.outcome, day.evidence, 1)
				}
			}
			if alerts != min(day.harvested, 1) {
				t.Errorf("%s, by %s: %d alerts", name, principal, alerts)
			}
		}
	}
}

// TestMadeUpTravellersExplainLittle pads a harvest with far more empty checks than it would need.
func TestMadeUpTravellersExplainLittle(t *testing.T) {
	w := newTracker(fix(limits{Entries: 10}), none, none)
	for range 10_000 {
		w.record(borderCheck(1, watchlist.EvidenceBirth))
	}
	for i := range int64(6) {
		e := borderCheck(2, watchlist.EvidenceBirth, namesakes(i)...)
		e.LeadOutcome = watchlist.OutcomeNeedMore
		if alerts := w.record(e); (len(alerts) > 0) != (i == 5) {
			t.Errorf("after %d entries: %v", 10*(i+1), alerts)
		}
	}
}

// TestOnlyTheQueueShowsCasesForFree checks that old records, other reads and other roles still count.
func TestOnlyTheQueueShowsCasesForFree(t *testing.T) {
	cases := caseload{isCurrent: func(id watchlist.EntryID, _ int64) bool { return id == "SEN-waits" }}
	for _, read := range []struct {
		role      watchlist.Role
		operation string
		counted   int
	}{
		{watchlist.RoleAdministrator, "listStops", 1},
		{watchlist.RoleSupervisor, "followAdjudications", 1},
		{watchlist.RoleAdministrator, "listEntries", 2},
		{watchlist.RoleAuditor, "listAdjudications", 2},
	} {
		logged := []watchlist.EntryID{"SEN-waits", "SEN-old"}
		e := watchlist.AuditEvent{Role: read.role, Operation: read.operation, Entries: logged}
		cases.dropCurrent(&e)
		if len(e.Entries) != read.counted || logged[0] != "SEN-waits" {
			t.Errorf("%+v: %v counted, %v logged", read, e.Entries, logged)
		}
	}
}
