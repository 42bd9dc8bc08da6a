package api

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

const judgedPath = "/v1/adjudications"

// leadFor lists a person for arrest, and gives an officer a lead on him.
func (r *rig) leadFor(token string) client.Lead {
	r.Helper()
	r.enrolled(withPassport, map[string]any{"action": "arrest"})
	return decode[client.Lead](r, r.want(200, askForListed(token, "O00012345")))
}

// askForListed searches for the person of entryInput, who shows a passport.
func askForListed(token, number string) ask {
	return ask{method: "POST", path: "/v1/match", token: token, body: probeInput(map[string]any{
		"birth":     map[string]any{"date": "1984-05-17"},
		"documents": []any{map[string]any{"type": "passport", "number": number, "issuer": "GIN"}},
	})}
}

func verdictOn(lead *client.Lead, verdict string, change ...func(map[string]any)) map[string]any {
	m := map[string]any{"receipt": lead.Receipt, "entry_id": lead.Candidates[0].EntryId, "verdict": verdict, "grounds": []string{"face_compared"}}
	for _, f := range change {
		f(m)
	}
	return m
}

// TestVerdicts: an officer reports on a lead, another person of the second line
// confirms, and whoever did not see the lead can report on nothing.
func TestVerdicts(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) { o.Node.Post = "Rosso" })
	awa, binta := r.account("awa", officer), r.account("binta", watchlist.RoleSupervisor)
	lead := r.leadFor(awa)
	got := decode[client.VerdictTaken](t, r.want(200, ask{
		method: "POST", path: judgedPath, token: awa, body: verdictOn(&lead, "confirmed"),
	}))
	e := r.lastEvent()
	if !got.Awaits || got.Status != "possible" || got.Kept || !strings.Contains(got.Advice.Fr, "deux confirmations") ||
		e.Kind != watchlist.AuditWrite || e.Subject != "adjudication:"+got.Id || string(e.Query) != lead.QueryId || e.Post != "Rosso" ||
		string(e.Entries[0]) != lead.Candidates[0].EntryId || len(e.Findings) > 0 {
		t.Errorf("%+v, event %+v", got, e)
	}
	twice := r.problem("same_person", ask{method: "POST", path: judgedPath, token: awa, body: verdictOn(&lead, "confirmed")})
	if twice.Advice.Fr == "" || twice.Detail != twice.Advice.En || strings.Contains(twice.Title, "administrator") {
		t.Errorf("a second confirmation by one officer is explained as %+v", twice)
	}
	one := judgedPath + "/" + got.Id
	decision := map[string]any{"verdict": "confirmed", "grounds": []string{"fingerprints"}}
	r.problem("people_only", ask{method: "POST", path: one + "/verdicts", role: watchlist.RoleSupervisor, body: decision})
	r.problem("forbidden", ask{method: "POST", path: one + "/verdicts", token: awa, body: decision})
	if hit := decode[client.VerdictTaken](t, r.want(200, ask{method: "POST", path: one + "/verdicts", token: binta, body: decision})); hit.Status != "confirmed" || hit.Awaits {
		t.Errorf("%+v", hit)
	}
	r.problem("bad_transition", ask{method: "POST", path: judgedPath, token: awa, body: verdictOn(&lead, "inconclusive")})
	a := decode[client.Adjudication](t, r.want(200, ask{method: "GET", path: one, role: watchlist.RoleAuditor}))
	if len(a.Steps) != 2 || a.Steps[0].By != "awa" || a.Steps[1].Role != "supervisor" || a.SearchedBy != "awa" || a.Post != "Rosso" || a.Revision != 1 || a.DecidedAt.IsZero() {
		t.Errorf("%+v", a)
	}
	for name, c := range map[string]struct {
		change  func(map[string]any)
		pointer string
	}{
		"another lead's entry": {func(m map[string]any) { m["entry_id"] = "SEN-0192f0c1-4444-7abc-8def-0123456789ab" }, "/entry_id"},
		"made up":              {func(m map[string]any) { m["receipt"] = "AAAA" }, "/receipt"},
		"changed":              {func(m map[string]any) { m["receipt"] = lead.Receipt[:60] + "AAAA" + lead.Receipt[64:] }, "/receipt"},
		"no ground":            {func(m map[string]any) { delete(m, "grounds") }, "/grounds"},
	} {
		if p := r.problem("invalid", ask{method: "POST", path: judgedPath, token: awa, body: verdictOn(&lead, "inconclusive", c.change)}); p.Errors[0].Pointer != c.pointer {
			t.Errorf("%s: %+v", name, p.Errors)
		}
	}
	other := newRig(t, func(o *setup) { o.makeData = func(dir string) error { return initCluster(dir, testNow) } })
	other.problem("invalid", ask{method: "POST", path: judgedPath, token: other.account("awa", officer), body: verdictOn(&lead, "possible")})
	r.problem("not_found", ask{method: "POST", path: judgedPath + "/SEN-0192f0c1-6666-8abc-8def-0123456789ab/verdicts", token: binta, body: decision})
}

// TestVerdictIsKept: a verdict that the cluster can't take is in the audit event, which
// is durable before the answer; when that can't be, the client is told to try again.
func TestVerdictIsKept(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	awa := r.account("awa", officer)
	lead := r.leadFor(awa)
	give := ask{method: "POST", path: judgedPath, token: awa, body: verdictOn(&lead, "not_same_person"), header: map[string]string{"Idempotency-Key": "verdict-key-1"}}
	r.tap.isAuditMuted = true // The outbox would deliver the first verdict.
	var ids []string
	for _, err := range []error{watchlist.ErrNoLeader, watchlist.ErrOutcomeUnknown, watchlist.ErrDiskFull, watchlist.ErrUpgrading} {
		r.tap.writeErr = err
		got := decode[client.VerdictTaken](t, r.want(200, give))
		e := r.lastEvent()
		if !got.Kept || !strings.Contains(got.Advice.Fr, "gardé") || !strings.Contains(got.Advice.Fr, "poursuivez le contrôle") || len(e.Findings) != 1 || !e.Findings[0].Step.Kept || e.Findings[0].Step.Verdict != "not_same_person" || e.Findings[0].Step.By != "awa" {
			t.Fatalf("%v: %+v, event %+v", err, got, e)
		}
		ids = append(ids, e.Findings[0].Step.ID)
	}
	if slices.Sort(ids); len(slices.Compact(ids)) != 1 {
		t.Errorf("a verdict that was sent again counts again: %v", ids)
	}
	r.tap.writeErr = watchlist.ErrDiverged // what this node holds may be thrown away
	r.problem("node_diverged", give)
	r.tap.writeErr, r.tap.auditErr = watchlist.ErrNoLeader, errors.New("disk")
	r.problem("audit_unavailable", give)
	r.tap.auditErr, r.tap.isAuditMuted = nil, false
	r.want(200, give)
	page := decode[client.AuditPage](t, r.want(200, ask{method: "GET", path: "/v1/audit", role: admin}))
	if !slices.ContainsFunc(page.Items, func(e client.AuditEvent) bool { return e.Kept }) {
		t.Error("no event says that a verdict was kept")
	}
}

// TestDiscreetAlertShowsNothing: what an officer gets for a traveller who is to be
// watched is what everybody else gives, to the byte and to the moment; the event names
// the entry. The second line sees the candidate.
func TestDiscreetAlertShowsNothing(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.isAuditMuted = true
	synctest.Test(t, func(t *testing.T) {
		watched := r.sampleLead().Candidates
		ask := ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()}
		search := func(found bool) (body, headers string, took time.Duration) {
			r.tap.match = func(_ context.Context, p watchlist.Probe) (*watchlist.Lead, error) {
				lead := r.sampleLead()
				lead.Candidates, lead.Stages[0].Micros = nil, 1900
				time.Sleep(1900 * time.Microsecond)
				if found {
					time.Sleep(700 * time.Microsecond)
					lead.Stages[0].Micros, lead.Withheld = 2600, watched
				}
				return lead, nil
			}
			begin := time.Now()
			rec := r.want(200, ask)
			took = time.Since(begin)
			rec.Header().Del("X-Trace-Id")
			return rec.Body.String(), fmt.Sprint(rec.Header()), took
		}
		body, headers, took := search(false)
		if n := len(r.lastEvent().Findings); n != 0 {
			t.Errorf("%d findings of nothing", n)
		}
		again, same, time := search(true)
		if d := cmp.Diff(body, again); d != "" || headers != same || took != time || took < request.LatencyStep {
			t.Errorf("the answer tells: %s\n%s\n%s\n%v and %v", d, headers, same, took, time)
		}
		f := r.lastEvent().Findings
		if len(f) != 1 || f[0].Step != nil || !f[0].Encounter.Discreet || f[0].Encounter.Entry != watched[0].Entry.ID || f[0].Encounter.Revision != 3 {
			t.Errorf("findings %+v", f)
		}
		if p := r.tap.probes[0]; !p.FirstLine {
			t.Error("an officer is not of the first line")
		}
		r.want(200, askAs(ask, watchlist.RoleSupervisor))
		if p := r.tap.probes[2]; p.FirstLine {
			t.Error("a supervisor is of the first line")
		}
	})
}

func askAs(a ask, role watchlist.Role) ask { a.role = role; return a }

// TestNews: whoever waits gets what changes, in order, and nothing twice.
func TestNews(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	awa, binta := r.account("awa", officer), r.account("binta", watchlist.RoleSupervisor)
	lead := r.leadFor(awa)
	empty := decode[client.AdjudicationList](t, r.want(200, ask{method: "GET", path: judgedPath + "?since=0.0", token: binta}))
	if len(empty.Items) != 0 || empty.Next != "0.0" {
		t.Errorf("%+v", empty)
	}
	events := r.eventCount()
	r.want(200, ask{method: "GET", path: judgedPath + "?since=0.0&wait=1", token: binta})
	if r.eventCount() != events {
		t.Error("waiting for nothing fills the audit log")
	}
	got := make(chan client.AdjudicationList)
	go func() {
		rec := newRecorder()
		r.s.Handler().ServeHTTP(rec, r.request(ask{method: "GET", path: judgedPath + "?since=0.0&wait=20", token: binta}))
		got <- decode[client.AdjudicationList](t, rec)
	}()
	r.want(200, ask{method: "POST", path: judgedPath, token: awa, body: verdictOn(&lead, "possible")})
	news := <-got
	if len(news.Items) != 1 || news.Next != news.Items[0].Place || news.Next == "0.0" {
		t.Fatalf("%+v", news)
	}
	r.want(200, ask{method: "POST", path: judgedPath + "/" + news.Items[0].Id + "/verdicts", token: binta, body: map[string]any{"verdict": "inconclusive", "grounds": []string{"interview"}}})
	next := decode[client.AdjudicationList](t, r.want(200, ask{method: "GET", path: judgedPath + "?since=" + news.Next, token: binta}))
	if len(next.Items) != 1 || next.Items[0].Status != "inconclusive" {
		t.Errorf("%+v", next)
	}
	if newest := decode[client.AdjudicationList](t, r.want(200, ask{method: "GET", path: judgedPath + "?status=possible", token: binta})); len(newest.Items) != 0 || newest.Next != "" {
		t.Errorf("%+v", newest)
	}
	r.problem("invalid_request", ask{method: "GET", path: judgedPath + "?since=1", token: binta})
}

// TestClearTraveller: the numbers of an innocent traveller's documents go nowhere but
// into the hashes, and the next lead says that they were ruled out.
func TestClearTraveller(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	awa, binta := r.account("awa", officer), r.account("binta", watchlist.RoleSupervisor)
	lead := r.leadFor(awa)
	given := decode[client.VerdictTaken](t, r.want(200, ask{method: "POST", path: judgedPath, token: awa, body: verdictOn(&lead, "not_same_person")}))
	one := judgedPath + "/" + given.Id
	in := map[string]any{"documents": []string{"ZZ9-83-PLANTED"}, "until": testNow.AddDate(0, 6, 0), "reason": "stopped twice before", "misused_identity": true}
	r.problem("people_only", ask{method: "POST", path: one + "/clearance", role: admin, body: in})
	r.want(200, ask{method: "POST", path: one + "/clearance", token: binta, body: in, header: map[string]string{"Idempotency-Key": "clear-key-1"}})
	e := r.lastEvent()
	if !slices.Equal(e.Changes, []string{"until=" + testNow.AddDate(0, 6, 0).Format(time.DateOnly), "documents=1", "misused_identity"}) || strings.Contains(fmt.Sprintf("%+v %s", e, r.log.String()), "PLANTED") {
		t.Errorf("event %+v", e)
	}
	entry := watchlist.EntryID(lead.Candidates[0].EntryId)
	c := mustRead(r.node.Registry.Clearances(entry))[0]
	if !c.Covers([]watchlist.Document{{Number: "zz983planted"}}, testNow.UnixMilli()) {
		t.Errorf("%+v", c)
	}
	if a := decode[client.Adjudication](t, r.want(200, ask{method: "GET", path: one, token: binta})); a.Clearance.Documents != 1 || !a.Clearance.MisusedIdentity {
		t.Errorf("%+v", a.Clearance)
	}
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
		l := r.sampleLead()
		l.Candidates[0].Cleared, l.Suppressed = &c, []watchlist.EntryID{"SEN-0192f0c1-9999-7abc-8def-0123456789ab"}
		return l, nil
	}
	next := decode[client.Lead](t, r.want(200, ask{method: "POST", path: "/v1/match", token: awa, body: probeInput()}))
	if x := next.Candidates[0].Cleared; !x.MisusedIdentity || !strings.Contains(x.Advice.Fr, "usurpée") || len(r.lastEvent().Suppressed) != 1 {
		t.Errorf("%+v", x)
	}
	in["documents"], in["until"] = []string{"--"}, testNow.AddDate(3, 0, 0)
	if p := r.problem("invalid", ask{method: "POST", path: one + "/clearance", token: binta, body: in}); p.Errors[0].Pointer != "/documents/0" {
		t.Errorf("%+v", p.Errors)
	}
	in["documents"], in["until"] = []string{"A00123456", "inconnu"}, testNow.AddDate(0, 6, 0)
	if p := r.problem("invalid", ask{method: "POST", path: one + "/clearance", token: binta, body: in}); len(p.Errors) != 1 || p.Errors[0].Pointer != "/documents/1" {
		t.Errorf("a filling: %+v", p.Errors)
	}
	r.want(200, ask{method: "POST", path: one + "/clearance/withdraw", token: binta, body: map[string]any{"reason": "at the traveller's wish"}})
	if len(mustRead(r.node.Registry.Clearances(entry))) != 0 {
		t.Error("still known")
	}
}

// TestHitReports: what waits longest comes first, and says whether it is late;
// acknowledgments are no reports.
func TestHitReports(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	now, entry := testNow.UnixMilli(), watchlist.EntryID("SEN-0192f0c1-3333-7abc-8def-0123456789ab")
	id := func(c string, n int) watchlist.AdjudicationID {
		return watchlist.AdjudicationID(fmt.Sprintf("%s-0192f0c1-6666-8abc-8def-0123456789a%d", c, n))
	}
	plantEach(r, registry.HitReports.Put, []watchlist.HitReport{
		{ID: id("MLI", 1), To: "SEN", Entry: entry, Verdict: "confirmed", CreatedAt: now - 1000},
		{ID: id("MLI", 2), To: "SEN", Entry: entry, Verdict: "confirmed", CreatedAt: now - watchlist.AnswerWithin - 1},
		{ID: id("SEN", 3), To: "GMB", Entry: entry, Verdict: "confirmed", CreatedAt: now - 500, AnsweredAt: now},
		{ID: id("SEN", 1), To: "MLI", Entry: entry, Acknowledges: id("MLI", 1), CreatedAt: now},
	}...)
	got := decode[client.HitReportList](t, r.want(200, ask{method: "GET", path: "/v1/hit-reports", role: watchlist.RoleAuditor}))
	var order []string
	for _, h := range got.Items {
		order = append(order, fmt.Sprint(h.Id[len(h.Id)-1:], h.Direction, h.Partner, h.Late))
	}
	if want := []string{"2receivedMLItrue", "1receivedMLIfalse", "3sentGMBfalse"}; !slices.Equal(order, want) {
		t.Errorf("%v, want %v", order, want)
	}
	if w := decode[client.HitReportList](t, r.want(200, ask{method: "GET", path: "/v1/hit-reports?waiting=true&limit=1", role: admin})); len(w.Items) != 1 || !w.Truncated {
		t.Errorf("%+v", w)
	}
	one := "/v1/hit-reports/" + string(id("MLI", 1)) + "/acknowledge"
	r.problem("people_only", ask{method: "POST", path: one, role: admin})
	r.want(200, ask{method: "POST", path: one, token: r.account("binta", watchlist.RoleSupervisor)})
}
