package api

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"vigie/api/apitest"
	"vigie/api/internal/request"
	"vigie/node/account"
	"vigie/watchlist"
)

var everyone = apitest.ListRoles()

var samplePath = strings.NewReplacer(
	":entry", "SEN-0192f0c1-3333-7abc-8def-0123456789ab", ":face", "0192f0c1-4444-7abc-8def-0123456789ab",
	":report", "SEN-0192f0c1-5555-7abc-8def-0123456789ab", ":user", "0192f0c1-4444-7abc-8def-0123456789ab", ":key", "0123456789abcdef", ":passkey", "0123456789abcdef", ":batch", "b1",
	":country", "MLI", ":change", "1", ":adjudication", "SEN-0192f0c1-6666-8abc-8def-0123456789ab", ":case", "I-2026-0001", ":webhook", "command-room", ":service", "Douanes", ":member", "0192f0c1-4444-7abc-8def-0123456789ab",
)

func TestRoleMatrix(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	if d := len(account.Roles()) - len(everyone); d != 0 {
		t.Fatalf("the matrix lacks %d roles", d)
	}
	for key, op := range r.s.pipeline.Operations {
		allowed, listed := apitest.FindRoles(op.ID)
		if !listed {
			t.Errorf("%s is not in the matrix", op.ID)
			continue
		}
		method, path, _ := strings.Cut(key, " ")
		a := ask{method: method, path: samplePath.Replace(path)}
		if len(op.Consumes) > 0 {
			a.body, a.kind = "{}", op.Consumes[0]
			if a.kind == request.MediaMultipart {
				a.kind = request.MediaJSON
			}
		}
		for _, role := range append(slices.Clone(everyone), "") {
			t.Run(fmt.Sprintf("%s/%s", op.ID, role), func(t *testing.T) {
				tryRole(t, r, a, role, allowed)
			})
		}
	}
}

// tryRole tries one role (or nobody) on one operation.
func tryRole(t *testing.T, r *rig, a ask, role watchlist.Role, allowed []watchlist.Role) {
	before := r.eventCount()
	a.role = role
	rec := r.do(a)
	refused := rec.Code == 401 || rec.Code == 403
	switch {
	case allowed == nil: // public
		if refused {
			t.Errorf("public, but %d", rec.Code)
		}
	case role == "":
		if rec.Code != 401 || r.eventCount() != before {
			t.Errorf("nobody: status %d, %d events", rec.Code, r.eventCount()-before)
		}
	case slices.Contains(allowed, role):
		if refused && !strings.Contains(rec.Body.String(), "people_only") {
			t.Errorf("allowed, but %d", rec.Code)
		}
	default:
		if rec.Code != 403 {
			t.Fatalf("not allowed, but %d: %s", rec.Code, rec.Body)
		}
		e := r.lastEvent()
		if r.eventCount() != before+1 || e.Kind != watchlist.AuditDenied || e.Role != role || e.Outcome != "forbidden" || e.Principal == "" {
			t.Errorf("event of a refusal: %+v", e)
		}
	}
}

func TestPermissionsOfUnknownRoles(t *testing.T) {
	t.Parallel()
	own := watchlist.Principal{Role: admin}
	for _, role := range []watchlist.Role{"", "king", "Administrator"} {
		for _, p := range append(account.Granted(own), account.Own, "", "entries.peek") {
			if account.Allowed(watchlist.Principal{Role: role}, p) {
				t.Errorf("role %q may %q", role, p)
			}
		}
	}
	if account.Allowed(own, "entries.peek") || account.Permission("entries.peek").Known() {
		t.Error("an unknown permission is granted")
	}
}
