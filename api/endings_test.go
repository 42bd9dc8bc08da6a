package api

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

func TestOfficerDoesNotLearnThatAnEntryBecameDiscreet(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	token := r.account("one", officer)
	lead := r.leadFor(token)
	r.alter(lead.Candidates[0].EntryId, func(e *watchlist.Entry) { e.Action = watchlist.ActionDiscreetCheck })
	body := r.want(200, ask{method: "POST", path: judgedPath, token: token, body: verdictOn(&lead, "possible")}).Body.String()
	if strings.Contains(body, "discreet") || !strings.Contains(body, `"ended":"removed"`) {
		t.Error(body)
	}
}
