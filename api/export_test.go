package api

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/store/blob"
	"vigie/watchlist"
)

func askExport(options map[string]any) ask {
	body := map[string]any{"format": "jsonl", "reason": "yearly review"}
	maps.Copy(body, options)
	return ask{method: "POST", path: "/v1/exports", role: admin, body: body}
}

func TestExportHoldsOwnEntriesThatFitTheFilters(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	ids := map[string]string{}
	for i, name := range []string{"active", "draft", "withdrawn", "expired", "partner", "service"} {
		ids[name] = r.enrolled(map[string]any{"documents": []any{}, "case_reference": fmt.Sprint("D-", i)})
	}
	r.alter(ids["draft"], func(e *watchlist.Entry) { e.Status, e.Category = watchlist.StatusDraft, watchlist.CategoryTrafficker })
	r.alter(ids["withdrawn"], func(e *watchlist.Entry) { e.Status = watchlist.StatusWithdrawn })
	r.alter(ids["expired"], func(e *watchlist.Entry) { e.ExpiresAt = testNow.UnixMilli() })
	r.alter(ids["partner"], func(e *watchlist.Entry) { e.Origin.Country = "MLI" })
	r.alter(ids["service"], func(e *watchlist.Entry) { e.Origin.Authority = "Douanes" })
	asCustoms := askExport(nil)
	asCustoms.role, asCustoms.token = "", r.of("Douanes", admin)
	for want, a := range map[string]ask{
		"active draft": askExport(nil),
		"draft":        askExport(map[string]any{"category": "trafficker"}),
		"withdrawn":    askExport(map[string]any{"status": "withdrawn"}),
		"expired":      askExport(map[string]any{"status": "expired"}),
		"service":      asCustoms,
	} {
		file := r.want(200, a).Body.String()
		for name, id := range ids {
			if has := strings.Contains(file, id); has != strings.Contains(want, name) {
				t.Errorf("the export of %q has the entry %q: %t", want, name, has)
			}
		}
	}
	r.problem("invalid", askExport(map[string]any{"ending_within": 1}))
	r.problem("invalid", askExport(map[string]any{"encrypt_to": []string{"age1wrong"}}))

	for want, a := range map[int]ask{
		5: {role: watchlist.RoleAuditor}, 1: {token: asCustoms.token}, 0: {role: watchlist.RoleSupervisor},
	} {
		a.path = "/v1/cluster"
		if status := decode[client.ClusterStatus](t, r.want(200, a)); len(status.Exports) != want || len(status.Incidents) > 0 {
			t.Errorf("%d exports are shown, want %d; incidents: %v", len(status.Exports), want, status.Incidents)
		}
	}
	if incidents := decode[client.CaseList](t, r.want(200, ask{path: "/v1/incidents", role: admin})); len(incidents.Items) > 0 {
		t.Error(incidents)
	}
}

func TestExportIsAuditedAndAnnouncedFirst(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	r.want(200, askExport(map[string]any{"status": "active"}))
	event := r.lastEvent()
	if event.Kind != watchlist.AuditExport || event.Reason != "yearly review" || len(event.Entries) > 0 ||
		!slices.Equal(event.Changes, []string{"format=jsonl", "status=active", "entries=1"}) {
		t.Errorf("%+v", event)
	}
	for name, fault := range map[string]*error{"audit": &r.tap.auditErr, "announcement": &r.tap.writeErr} {
		*fault = errors.New("broken")
		if rec := r.do(askExport(nil)); rec.Code < 500 || strings.Contains(rec.Body.String(), id) {
			t.Errorf("without the %s: %d %s", name, rec.Code, rec.Body)
		}
		*fault = nil
	}
}

func TestExportThatFailsBreaksTheConnection(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	here, lost := r.storePhoto(make([]byte, 1<<20)), blob.Name([]byte("lost"))
	r.alter(r.enrolled(), func(e *watchlist.Entry) { e.Faces = []watchlist.Face{{Photo: here}, {Photo: lost}} })
	node := httptest.NewServer(r.s.Handler())
	defer node.Close()
	if status, n, err := downloadWithPhotos(r, node); status != 200 || n == 0 || err == nil {
		t.Errorf("status %d, %d bytes, error %v", status, n, err)
	}
	if event := r.lastEvent(); event.Operation != "exportList" || event.Outcome != "photo_not_here" {
		t.Errorf("%+v", event)
	}
}

func TestExportOutlastsTheDeadlineOfAnAnswer(t *testing.T) {
	r := newRig(t)
	r.tap.getPause = 50 * time.Millisecond
	a, b := r.storePhoto(make([]byte, 100<<10)), r.storePhoto(make([]byte, 101<<10))
	r.alter(r.enrolled(), func(e *watchlist.Entry) { e.Faces = []watchlist.Face{{Photo: a}, {Photo: b}} })
	node := httptest.NewUnstartedServer(r.s.Handler())
	node.Config.WriteTimeout = 20 * time.Millisecond
	node.Start()
	defer node.Close()
	if status, n, err := downloadWithPhotos(r, node); status != 200 || n < 200<<10 || err != nil {
		t.Errorf("status %d, %d bytes, error %v", status, n, err)
	}
}

func downloadWithPhotos(r *rig, node *httptest.Server) (status int, size int64, _ error) {
	req := r.request(askExport(map[string]any{"photos": true}))
	req.RequestURI, req.URL.Scheme, req.URL.Host = "", "http", node.Listener.Addr().String()
	res, err := node.Client().Do(req)
	if err != nil {
		return 0, 0, err
	}
	defer res.Body.Close()
	size, err = io.Copy(io.Discard, res.Body)
	return res.StatusCode, size, err
}

func TestExportedLineReplacesOnlyItsOwnRevision(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	for _, step := range []struct{ action, want string }{
		{"arrest", "replaced"}, {"arrest", "unchanged"}, {"refuse", "rejected"},
	} {
		line := map[string]any{
			"line": 1, "id": id, "revision": 1, "source": map[string]any{"format": "un", "id": "LYi.021"},
			"entry": entryInput(map[string]any{"action": step.action}),
		}
		a := ask{method: "POST", path: "/v1/imports/b1/entries", role: admin, body: map[string]any{"lines": []any{line}}}
		got := decode[client.ImportReport](t, r.want(200, a)).Results[0]
		if string(got.Outcome) != step.want || r.entry(id).Action != "arrest" {
			t.Errorf("%+v: %+v", step, got)
		}
	}
}
