package api

import (
	"bufio"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// TestFollow: changes are told as they happen, each audited, and whoever comes again with
// the last event's id misses nothing and gets nothing twice.
func TestFollow(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) { o.StreamLife = time.Minute })
	awa, binta := r.account("awa", officer), r.account("binta", watchlist.RoleSupervisor)
	lead := r.leadFor(awa)
	node := httptest.NewServer(r.s.Handler())
	defer node.Close()
	listen := func(last string) (next func() (id string, a client.Adjudication), leave func()) {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, node.URL+judgedPath+"/stream", nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+binta)
		req.Header.Set("Accept", request.MediaEvents)
		if last != "" {
			req.Header.Set("Last-Event-ID", last)
		}
		rsp, err := node.Client().Do(req)
		if err != nil {
			t.Fatal(err)
		}
		if kind := rsp.Header.Get("Content-Type"); rsp.StatusCode != 200 || kind != request.MediaEvents {
			t.Fatalf("%d %s", rsp.StatusCode, kind)
		}
		lines := bufio.NewScanner(rsp.Body)
		return func() (id string, a client.Adjudication) {
			t.Helper()
			for lines.Scan() {
				if v, ok := strings.CutPrefix(lines.Text(), "id: "); ok {
					id = v
				} else if v, ok := strings.CutPrefix(lines.Text(), "data: "); ok && id != "" {
					if err := json.Unmarshal([]byte(v), &a); err != nil {
						t.Fatal(err)
					}
					return id, a
				}
			}
			t.Fatalf("the stream has ended: %v", lines.Err())
			return id, a
		}, func() { _ = rsp.Body.Close() }
	}

	next, leave := listen("")
	r.want(200, ask{method: "POST", path: judgedPath, token: awa, body: verdictOn(&lead, "possible")})
	last, a := next()
	if a.Status != "possible" || a.Place != last {
		t.Errorf("%s: %+v", last, a)
	}
	if e := r.lastEvent(); e.Operation != "followAdjudications" || e.Kind != watchlist.AuditRead || len(e.Entries) != 1 || e.Outcome != "ok" {
		t.Errorf("event %+v", e)
	}
	leave()
	r.want(200, ask{method: "POST", path: judgedPath + "/" + a.Id + "/verdicts", token: binta, body: map[string]any{"verdict": "inconclusive", "grounds": []string{"interview"}}})
	next, leave = listen(last)
	defer leave()
	if id, a := next(); a.Status != "inconclusive" || id == last {
		t.Errorf("%s: %+v", id, a)
	}
}
