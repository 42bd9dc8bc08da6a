package api

import (
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

// TestEndedEntryMakesNoHitDuringAnUpgrade: the rig's state machine, like that of an earlier release, does not check the entry.
func TestEndedEntryMakesNoHitDuringAnUpgrade(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	first, second := r.account("one", officer), r.account("two", watchlist.RoleSupervisor)
	lead := r.leadFor(first)
	confirm := func(token string) client.VerdictTaken {
		return decode[client.VerdictTaken](t, r.want(200, ask{method: "POST", path: judgedPath, token: token, body: verdictOn(&lead, "confirmed")}))
	}
	if got := confirm(first); !got.Awaits || got.EntryNow.Ended != "" {
		t.Fatalf("while the entry holds: %+v", got)
	}
	r.w.entries[watchlist.EntryID(lead.Candidates[0].EntryId)].ExpiresAt = testNow.UnixMilli()
	if got := confirm(second); got.Status != client.VerdictInconclusive || got.EntryNow.Ended != client.EntryNowEndedExpired {
		t.Errorf("after its end: %+v", got)
	}
	if got := r.w.judged.list[0]; got.Status == watchlist.VerdictConfirmed {
		t.Errorf("a hit was made: %+v", got)
	}
}

func TestOfficerDoesNotLearnThatAnEntryBecameDiscreet(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	token := r.account("one", officer)
	lead := r.leadFor(token)
	r.w.entries[watchlist.EntryID(lead.Candidates[0].EntryId)].Action = watchlist.ActionDiscreetCheck
	body := r.want(200, ask{method: "POST", path: judgedPath, token: token, body: verdictOn(&lead, "possible")}).Body.String()
	if strings.Contains(body, "discreet") || !strings.Contains(body, `"ended":"removed"`) {
		t.Error(body)
	}
}
