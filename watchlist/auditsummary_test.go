package watchlist

import (
	"reflect"
	"testing"
)

func TestAuditSummaryKeepsPeopleAndRefusalsApart(t *testing.T) {
	var got AuditSummary
	got.Add(&AuditEvent{Principal: "a", Operation: "getEntry", Outcome: "ok", Time: 20}, 90)
	got.Add(&AuditEvent{Principal: "b", Operation: "getEntry", Outcome: "ok", Time: 30}, 0)
	got.Add(&AuditEvent{Principal: "a", Operation: "getEntry", Outcome: "forbidden", Time: 40}, 0)
	got.Add(&AuditEvent{Principal: "a", Operation: "getEntry", Outcome: "ok", Time: 10}, 0)
	want := AuditSummary{
		{"a", 10, 90, []AuditAct{{"getEntry", false, 2}, {"getEntry", true, 1}}},
		{"b", 30, 30, []AuditAct{{"getEntry", false, 1}}},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, want %+v", got, want)
	}
}
