package request

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestEveryOutcomeHasItsProblem(t *testing.T) {
	t.Parallel()
	for code, want := range map[command.Code]struct {
		code   string
		status int
	}{
		command.NotFound: {"not_found", 404}, command.Conflict: {"revision_conflict", 412}, command.Exists: {"exists", 409},
		command.IdemMismatch: {"idempotency_mismatch", 422}, command.Invalid: {"invalid", 422},
		command.ForeignOrigin: {"foreign_origin", 403}, command.AtHome: {"at_home", 403},
		command.BadTransition: {"bad_transition", 409}, command.Expired: {"expired", 403},
		"never_seen": {"internal", 500},
	} {
		e := AsError(ConvertRefusal(command.Result{Code: code, Revision: 4, Fields: watchlist.ValidationError{{Pointer: "/x"}}}))
		if e.Code != want.code || problemKinds[e.Code].status != want.status {
			t.Errorf("%s: %s %d, want %s %d", code, e.Code, problemKinds[e.Code].status, want.code, want.status)
		}
	}
}

func TestProblemTableIsWhole(t *testing.T) {
	t.Parallel()
	for code, k := range problemKinds {
		if k.status < 400 || k.status > 599 || k.title == "" {
			t.Errorf("%s: %+v", code, k)
		}
		if k.status == 503 && k.retry == 0 && code != watchlist.FaceEngineAbsent || k.status == 429 && k.retry == 0 {
			t.Errorf("%s: %d without Retry-After", code, k.status)
		}
	}
	for _, s := range sentinels {
		if _, ok := problemKinds[s.code]; !ok {
			t.Errorf("%v has no problem", s.err)
		}
	}
}
