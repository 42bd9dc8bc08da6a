package api

import (
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/cluster"
	"vigie/node/audit/tamper"
	"vigie/watchlist"
)

// watchWriter tells whether anything was sent when an event was appended.
type watchWriter struct {
	*httptest.ResponseRecorder
	sent bool
}

func (w *watchWriter) WriteHeader(code int) { w.sent = true; w.ResponseRecorder.WriteHeader(code) }

func (w *watchWriter) Write(p []byte) (int, error) { w.sent = true; return w.ResponseRecorder.Write(p) }

// TestAuditGoesFirst: for every audited operation, good or refused, the event is
// appended before the first byte of the answer, exactly once; if it can't be,
// nothing is disclosed.
func TestAuditGoesFirst(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	u := r.person("awa", officer)
	for _, c := range []struct {
		op   string
		kind watchlist.AuditKind
		a    ask
	}{
		{"match", watchlist.AuditSearch, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()}},
		{"match", watchlist.AuditSearch, ask{method: "POST", path: "/v1/match", role: officer, body: `{"purpose":"test"}`}},
		{"match", watchlist.AuditDenied, ask{method: "POST", path: "/v1/match", role: watchlist.RolePartner, body: probeInput()}},
		{"getEntry", watchlist.AuditRead, ask{method: "GET", path: "/v1/entries/" + id, role: admin}},
		{"getEntry", watchlist.AuditDenied, ask{method: "GET", path: "/v1/entries/" + id, role: officer}},
		{"listEntries", watchlist.AuditRead, ask{method: "GET", path: "/v1/entries", role: admin}},
		{"searchEntries", watchlist.AuditSearch, ask{method: "POST", path: "/v1/entries/search", role: admin, body: searchInput()}},
		{"searchEntries", watchlist.AuditDenied, ask{method: "POST", path: "/v1/entries/search", role: officer, body: searchInput()}},
		{"createEntry", watchlist.AuditWrite, ask{method: "POST", path: "/v1/entries", role: admin, body: entryInput()}},
		{"updateEntry", watchlist.AuditWrite, ask{method: "PATCH", path: "/v1/entries/" + id, role: admin, kind: mediaPatch, body: `{"specimen":true}`, header: map[string]string{"If-Match": `"1"`}}},
		{"withdrawEntry", watchlist.AuditWrite, ask{method: "POST", path: "/v1/entries/" + id + "/withdraw", role: admin, body: `{"reason":"lifted"}`}},
		{"importEntries", watchlist.AuditWrite, importAsk("entries", line(1))},
		{"createSession", watchlist.AuditLogin, login("awa", goodPassword)},
		{"createSession", watchlist.AuditLogin, login("awa", "wrong password 1")},
		{"updateUser", watchlist.AuditPolicy, ask{method: "PATCH", path: "/v1/users/" + string(u), role: admin, kind: mediaPatch, body: `{"post":"x"}`}},
		{"listUsers", watchlist.AuditPolicy, ask{method: "GET", path: "/v1/users", role: admin}},
		{
			"confirmClock", watchlist.AuditCluster,
			ask{method: "POST", path: "/v1/clock/confirm", role: admin, body: `{"date":"2026-11-23"}`},
		},
		{"createJoinToken", watchlist.AuditCluster, ask{method: "POST", path: "/v1/cluster/tokens", role: admin, body: `{"role":"voter"}`}},
		{"transferLeadership", watchlist.AuditCluster, ask{method: "POST", path: "/v1/cluster/transfer", role: admin}},
		{"listAudit", watchlist.AuditRead, ask{method: "GET", path: "/v1/audit", role: watchlist.RoleAuditor}},
		{"getMe", watchlist.AuditDenied, ask{method: "GET", path: "/v1/me", token: "vk_0000000000000001_" + strings.Repeat("A", 43)}},
	} {
		rec := &watchWriter{ResponseRecorder: httptest.NewRecorder()}
		before, late := r.eventCount(), false
		r.tap.beforeAudit = func() { late = late || rec.sent }
		r.s.Handler().ServeHTTP(rec, r.request(c.a))
		r.tap.beforeAudit = nil
		e := r.lastEvent()
		if late || r.eventCount() != before+1 || e.Kind != c.kind || e.Operation != c.op || e.Outcome == "" || e.Principal == "" {
			t.Errorf("%s: late %v, %d events, %+v", c.op, late, r.eventCount()-before, e)
		}
		if ok := e.Outcome == "ok"; ok != (rec.Code < 300) {
			t.Errorf("%s: outcome %q and status %d", c.op, e.Outcome, rec.Code)
		}
		r.tap.auditErr = errFake
		p := r.problem("audit_unavailable", c.a)
		if strings.Contains(jsonText(t, p), id) {
			t.Errorf("%s discloses without audit", c.op)
		}
		r.tap.auditErr = nil
		r.restart() // Drop the backlog, which TestBrokenAuditStopsChanges is about.
	}
	if !strings.Contains(r.log.String(), "append the audit event") {
		t.Error("the operator isn't told")
	}
}

func TestUnauditedOperationsNeedNoAudit(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.auditErr = errFake
	for _, path := range []string{"/health/live", "/health/ready", "/openapi.json", "/"} {
		r.want(200, ask{method: "GET", path: path})
	}
	r.want(200, ask{method: "GET", path: "/v1/cluster", role: admin})
	r.want(200, ask{method: "GET", path: "/v1/me", role: officer})
	r.problem("unknown_route", ask{method: "GET", path: "/v9"})
}

func TestReadAudit(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for range 5 {
		r.want(200, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
	}
	var seqs []int64
	next := ""
	for range 10 {
		path := "/v1/audit?limit=2"
		if next != "" {
			path += "&cursor=" + next
		}
		page := decode[client.AuditPage](t, r.want(200, ask{method: "GET", path: path, role: watchlist.RoleAuditor}))
		for _, e := range page.Items {
			seqs = append(seqs, e.Seq)
			if e.Seq == 1 && (e.Kind != "search" || e.Reason != "lane 3" || e.Purpose != "border_check" || e.Query == "" || e.Role != "officer") {
				t.Errorf("event %+v", e)
			}
		}
		if next = page.Next; next == "" {
			break
		}
	}
	for i, s := range seqs {
		if s != int64(i+1) {
			t.Fatalf("sequence %v", seqs)
		}
	}
	if len(seqs) < 7 {
		t.Errorf("only %d events: reading the log is an event too", len(seqs))
	}
}

func TestReadAuditBackwards(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for range 5 {
		r.want(200, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
	}
	var seqs []int64
	for path := "/v1/audit?newest=true&limit=2"; path != ""; {
		page := decode[client.AuditPage](t, r.want(200, ask{method: "GET", path: path, role: watchlist.RoleAuditor}))
		for _, e := range page.Items {
			seqs = append(seqs, e.Seq)
		}
		if path = ""; page.Next != "" {
			path = "/v1/audit?newest=true&limit=2&cursor=" + page.Next
		}
	}
	if !slices.Equal(seqs, []int64{5, 4, 3, 2, 1}) {
		t.Errorf("sequence %v", seqs)
	}
	first := decode[client.AuditPage](t, r.want(200, ask{method: "GET", path: "/v1/audit?limit=2", role: watchlist.RoleAuditor}))
	r.problem("cursor_invalid", ask{method: "GET", path: "/v1/audit?newest=true&cursor=" + first.Next, role: watchlist.RoleAuditor})
}

func TestEntryHistory(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	patch := func(revision, body string) {
		r.want(200, ask{method: "PATCH", path: "/v1/entries/" + id, role: admin, kind: mediaPatch, body: body, header: map[string]string{"If-Match": revision}})
	}
	patch(`"1"`, `{"offence":"fraud","status":"suspended","reason":"review of the case"}`)
	for range 3 {
		r.want(200, ask{method: "POST", path: "/v1/match", role: officer, body: `{"purpose":"test","reason":"another person","names":[{"full":"Xavier Quintrell"}]}`})
	}
	patch(`"2"`, `{"caveats":["armed"]}`)
	page := decode[client.AuditPage](t, r.want(200, ask{method: "GET", path: "/v1/audit?limit=2&entry=" + id, role: watchlist.RoleAuditor}))
	if len(page.Items) != 2 || !slices.Equal(page.Items[0].Changes, []string{"caveats"}) || page.Items[1].Reason != "review of the case" ||
		!slices.Equal(page.Items[1].Changes, []string{"offence", "status=suspended"}) {
		t.Errorf("history %+v", page.Items)
	}
}

func TestVerifyAudit(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.want(200, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
	mustRead(r.node.Evidence.Checkpoint(t.Context(), true))
	r.addSilentMember("b") // Only another node can remember a log.
	see := func() client.AuditVerification {
		return decode[client.AuditVerification](t, r.want(200, ask{method: "GET", path: "/v1/audit/verification", role: watchlist.RoleAuditor}))
	}
	if v := see(); !v.Intact || v.Events != 1 || v.Remembered != 1 || v.Head == "" || v.LastAt.IsZero() || v.Damage != "" {
		t.Errorf("a sound log: %+v", v)
	}
	segment := mustRead(tamper.Segments(r.node.Cluster.Dir.Audit()))[0]
	head, events, err := tamper.Split(segment)
	r.must(err)
	events[0][len(events[0])/2] ^= 1
	r.must(tamper.Join(segment, head, events))
	if v := see(); v.Intact || v.Damage == "" || !v.LastAt.IsZero() {
		t.Errorf("a damaged log: %+v", v)
	}
}

func TestClusterStatus(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.addSilentMember("b")
	r.jump.Store(int64(-3 * time.Hour))
	var st client.ClusterStatus
	r.await("a doubt about the clock", func() bool {
		st = decode[client.ClusterStatus](t, r.want(200, ask{method: "GET", path: "/v1/cluster", role: watchlist.RoleNode}))
		return st.Clock != ""
	})
	slices.SortFunc(st.Members, func(a, b client.Member) int { return strings.Compare(b.Name, a.Name) })
	if st.State != "leader" || st.Origin.Country != "SEN" || !*st.Members[0].Reachable || st.Members[1].Lag != nil {
		t.Errorf("status %+v", st)
	}
}

func TestMembership(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) {
		o.isLive, o.makeData = true, func(dir string) error { return initCluster(dir, time.Now()) }
	})
	const members = "/v1/cluster/members/"
	join := func(name string) *rig {
		before := time.Now().Truncate(time.Millisecond)
		invite := ask{method: "POST", path: "/v1/cluster/tokens", role: admin, body: `{"role":"nonvoter","ttl_seconds":120}`}
		tok := decode[client.Token](t, r.want(201, invite))
		if made := tok.ExpiresAt.Add(-2 * time.Minute); tok.Role != "nonvoter" || made.Before(before) || made.After(time.Now()) {
			t.Errorf("token %+v", tok)
		}
		return newRig(t, func(o *setup) {
			o.isLive, o.Node.Name = true, name
			o.makeData = func(string) error {
				return cluster.Join(t.Context(), cluster.JoinConfig{
					Token: tok.Token, DataDir: o.Node.DataDir, NodeKeyFile: o.Node.NodeKeyFile, ClusterKeyFile: o.Node.ClusterKeyFile, Name: name,
				})
			}
		})
	}
	second, failing := string(join("second").node.Cluster.ID()), join("third")
	third := string(failing.node.Cluster.ID())
	transfer := ask{method: "POST", path: "/v1/cluster/transfer", role: admin}
	r.problem("no_other_voter", ask{method: "DELETE", path: members + string(r.node.Cluster.ID()), role: admin})
	r.problem("no_other_voter", transfer)

	for _, member := range []string{second, third} {
		r.want(204, ask{method: "POST", path: members + member + "/promote", role: admin})
		if e := r.lastEvent(); e.Operation != "promoteMember" || e.Subject != member {
			t.Errorf("event %+v", e)
		}
	}
	r.await("three voters", func() bool { return r.node.Cluster.Status().Quorum.Voters == 3 })
	failing.stopNode()
	r.problem("leader_stays", ask{method: "POST", path: transfer.path + "?to=" + third, role: admin})
	r.want(204, ask{method: "DELETE", path: members + third, role: admin})
	if e := r.lastEvent(); e.Subject != third || len(r.node.Cluster.Directory.Others()) != 1 {
		t.Errorf("after the removal %+v", e)
	}
	r.problem("not_found", ask{method: "DELETE", path: members + "0192f0c1-4444-7abc-8def-0123456789ab", role: admin})
	r.want(204, transfer)
	r.await("the other leader", func() bool { return string(r.node.Cluster.Status().Leader) == second })
}

func hasNoList(s *watchlist.ListStamp) { s.AppliedIndex = 0 }

func TestServicePages(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) { o.API.MetricsNeedKey = false })
	rec := r.want(200, ask{method: "GET", path: "/openapi.json"})
	if !strings.Contains(rec.Body.String(), `"x-permission"`) {
		t.Error("the contract is not whole")
	}
	rec = r.want(200, ask{method: "GET", path: "/"})
	for _, word := range []string{"Français", "English", "Português", "/openapi.json", "/health/live"} {
		if !strings.Contains(rec.Body.String(), word) {
			t.Errorf("the notice lacks %q", word)
		}
	}
	if csp := rec.Header().Get("Content-Security-Policy"); !strings.Contains(csp, "default-src 'none'") || strings.Contains(csp, "unsafe") {
		t.Errorf("policy %q", csp)
	}
	if strings.Contains(rec.Body.String(), "http://") || strings.Contains(rec.Body.String(), "https://") {
		t.Error("the notice points outside")
	}
	r.want(200, ask{method: "GET", path: "/console.css"})

	r.want(200, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
	r.problem("unauthenticated", ask{method: "GET", path: "/metrics"})
	r.problem("unauthenticated", ask{method: "GET", path: "/metrics", remote: "127.0.0.1:99", header: map[string]string{"X-Forwarded-For": "10.0.0.1"}})
	m := r.want(200, ask{method: "GET", path: "/metrics", remote: "127.0.0.1:99"}).Body.String()
	for _, want := range []string{`vigie_http_requests_total{operation="match",status="200"} 1`, "vigie_match_candidates_count 1", "vigie_http_request_seconds_bucket", `vigie_http_denied_total{code="unauthenticated"} 2`} {
		if !strings.Contains(m, want) {
			t.Errorf("metrics lack %s", want)
		}
	}
	if strings.Contains(m, "0000000000000001") || strings.Contains(m, "192.0.2.7") {
		t.Error("metrics name somebody")
	}

	r.want(200, ask{method: "GET", path: "/health/ready"})
	r.tap.changeStamp = hasNoList
	r.problem("not_ready", ask{method: "GET", path: "/health/ready"})
	r.want(http.StatusOK, ask{method: "GET", path: "/health/live"})
}

// gone is a client that goes away before the answer's first byte.
type gone struct{ *httptest.ResponseRecorder }

func (gone) Write([]byte) (int, error) { return 0, io.ErrClosedPipe }

// TestAnswerThatBreaksOff: it is in the log, and no longer counts as being served.
func TestAnswerThatBreaksOff(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	func() {
		defer func() {
			if v := recover(); v != http.ErrAbortHandler {
				t.Errorf("the connection goes on: %v", v)
			}
		}()
		r.s.Handler().ServeHTTP(gone{httptest.NewRecorder()}, r.request(ask{method: "GET", path: "/v1/me", role: admin}))
	}()
	if !strings.Contains(r.log.String(), `"msg":"request","operation":"getMe"`) {
		t.Errorf("not in the log: %s", r.log)
	}
	if m := r.want(200, ask{method: "GET", path: "/metrics", role: admin}).Body.String(); !strings.Contains(m, "\nvigie_http_requests_in_flight 1\n") {
		t.Error("more is being served than the question for the metrics")
	}
}

// A node that has no list yet knows no accounts. Whoever asks it meanwhile has not tried
// a wrong credential, and is let in as soon as it has one.
func TestNewNodeShutsNobodyOut(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	stranger := ask{method: "GET", path: "/v1/me", token: "vk_0000000000000001_" + strings.Repeat("A", 43)}
	signIn := login("awa", "wrong password 1")
	known := ask{method: "GET", path: "/v1/entries", role: admin}
	r.tap.changeStamp = hasNoList
	before := r.eventCount()
	for range request.DeniedBurst + 1 {
		r.problem("not_ready", stranger)
		r.problem("not_ready", signIn)
		r.problem("not_ready", known) // its list would look empty
	}
	if r.eventCount() != before {
		t.Error("asking a node that is not ready leaves audit events")
	}
	r.tap.changeStamp = nil
	r.problem("unauthenticated", stranger)
	r.problem("invalid_credentials", signIn)
	r.want(200, known)
}

func TestHeadersOfEveryAnswer(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for _, a := range []ask{{method: "GET", path: "/health/live"}, {method: "GET", path: "/v1/me"}, {method: "GET", path: "/v9"}, {method: "GET", path: "/v1/cluster", role: admin}} {
		h := r.do(a).Header()
		for k, v := range map[string]string{"X-Content-Type-Options": "nosniff", "Cache-Control": "no-store", "X-Frame-Options": "DENY", "Referrer-Policy": "no-referrer"} {
			if h.Get(k) != v {
				t.Errorf("%s: %s is %q", a.path, k, h.Get(k))
			}
		}
		if h.Get("X-Trace-Id") == "" || h.Get("Server") != "" || !strings.Contains(h.Get("Content-Security-Policy"), "default-src 'none'") {
			t.Errorf("%s: headers %v", a.path, h)
		}
	}
}
