package api

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/watchlist"
)

// TestEntryChanges: whoever keeps the list reads who changed what, from what to what, page by
// page; nobody else does, and no value gets into the audit log.
func TestEntryChanges(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	path := "/v1/entries/" + r.enrolled()
	patch := func(match, body string) {
		t.Helper()
		r.want(200, ask{method: "PATCH", path: path, role: admin, kind: mediaPatch, header: map[string]string{"If-Match": match}, body: body})
	}
	patch(`"1"`, `{"offence":"document fraud","caveats":["armed"],"reason":"the court's letter"}`)
	patch(`"2"`, `{"caveats":null,"births":[{"date":"1985"}]}`)

	get := func(query string) client.EntryChangeList {
		t.Helper()
		return decode[client.EntryChangeList](t, r.want(200, ask{method: "GET", path: path + "/changes" + query, role: admin}))
	}
	all := get("")
	if len(all.Items) != 3 || all.Next != "" {
		t.Fatalf("%+v", all)
	}
	last, second, first := all.Items[0], all.Items[1], all.Items[2]
	if last.Revision != 3 || second.Reason != "the court's letter" || second.By != "0000000000000003" || first.Operation != "create" || len(first.Fields) != 0 {
		t.Errorf("%+v", all)
	}
	birth := func(date string) []any { return []any{map[string]any{"date": date}} }
	want := []client.FieldChange{
		{Field: "births", Before: []any{map[string]any{"date": "1984-05-17", "place": "Labé"}}, After: birth("1985")},
		{Field: "caveats", Before: []any{"armed"}},
	}
	if d := cmp.Diff(want, last.Fields); d != "" {
		t.Error(d)
	}
	want = []client.FieldChange{{Field: "caveats", After: []any{"armed"}}, {Field: "offence", Before: entryInput()["offence"], After: "document fraud"}}
	if d := cmp.Diff(want, second.Fields); d != "" {
		t.Error(d)
	}
	if log := jsonText(t, r.lastEvent()); strings.Contains(log, "armed") || !strings.Contains(log, "listEntryChanges") {
		t.Errorf("the audit event: %s", log)
	}

	one := get("?limit=1")
	two := get("?limit=1&cursor=" + one.Next)
	if d := cmp.Diff(all.Items[:2], append(one.Items, two.Items...)); d != "" {
		t.Error(d)
	}
	if rest := get("?cursor=" + two.Next); len(rest.Items) != 1 || rest.Next != "" || rest.Items[0].Revision != 1 {
		t.Errorf("%+v", rest)
	}
	for _, role := range []watchlist.Role{watchlist.RoleOfficer, watchlist.RoleSupervisor, watchlist.RoleAuditor} {
		r.problem("forbidden", ask{method: "GET", path: path + "/changes", role: role})
	}
	r.problem("not_found", ask{method: "GET", path: "/v1/entries/SEN-0192f0c1-3333-7abc-8def-0123456789ab/changes", role: admin})
}
