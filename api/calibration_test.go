package api

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	apisearch "vigie/api/internal/search"
	"vigie/cluster/registry"
	"vigie/models"
	"vigie/watchlist"
)

// calibrationFile is a calibration as it is adopted.
type calibrationFile struct {
	version string
	content []byte
}

func shippedCalibration() calibrationFile {
	return calibrationFile{mustRead(models.DefaultCalibration()).Version(), models.ShippedCalibration()}
}

// refit returns the built-in calibration of a model as if it had been fitted again, with n more persons.
func refit(model string, n int) calibrationFile {
	data := mustRead(models.BuiltinCalibration(model)).Data()
	data.Cohort.Groups = slices.Clone(data.Cohort.Groups)
	data.Cohort.Groups[0].Persons += n
	var content bytes.Buffer
	if err := data.Seal(); err != nil {
		panic(err)
	}
	if err := data.Write(&content); err != nil {
		panic(err)
	}
	return calibrationFile{data.Version, content.Bytes()}
}

func adoptBody(file, previous calibrationFile, reason string, dry bool) client.CalibrationAdopt {
	return client.CalibrationAdopt{File: file.content, Previous: previous.version, Reason: reason, DryRun: dry}
}

func (r *rig) listDecisions() []watchlist.CalibrationDecision {
	return mustRead(registry.Calibrations.List(r.node.Registry))
}

// awaitCalibration waits until the node compares faces by what is in force, and returns what it then says.
func (r *rig) awaitCalibration() (c client.Calibration) {
	r.await("the calibration in force", func() bool {
		c = decode[client.Calibration](r, r.want(200, ask{path: "/v1/calibration", role: auditor}))
		return c.Used == c.Version && c.Second.Used == c.Second.Version
	})
	return c
}

const why = "measured on more people"

func TestAdoptCalibration(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.enrolled(withTemplate)
	v1, v2, v3 := shippedCalibration(), refit(testModel, 1), refit(testModel, 2)
	adopt := func(key string, body any) (int, client.CalibrationChange, string) {
		t.Helper()
		a := ask{method: "PUT", path: "/v1/calibration", role: admin, body: body}
		if key != "" {
			a.header = map[string]string{"Idempotency-Key": key}
		}
		rec := r.do(a)
		var out client.CalibrationChange
		_ = json.Unmarshal(rec.Body.Bytes(), &out)
		return rec.Code, out, rec.Body.String()
	}
	if code, out, text := adopt("", adoptBody(v2, v1, why, true)); code != 200 || !out.DryRun || out.Index != 0 || len(r.listDecisions()) != 0 ||
		out.Now.Version != v1.version || out.Then.Version != v2.version || out.Templates != 1 || len(out.Then.Groups) == 0 ||
		out.Then.OperatingPoint.Threshold == 0 {
		t.Errorf("dry run: %d %s", code, text)
	}
	if code, out, text := adopt("key-adopt-1", adoptBody(v2, v1, why, false)); code != 200 || out.Index == 0 || out.Replayed {
		t.Fatalf("adopt: %d %s", code, text)
	}
	// A cluster of an earlier release had no decision: what it had becomes the
	// first one, and its file is kept.
	if d := r.listDecisions(); len(d) != 2 || !d[0].Shipped || d[0].Version != v1.version || d[1].Version != v2.version || d[1].Previous != v1.version || d[1].Reason != why ||
		!bytes.Equal(r.tap.blobs[d[0].File], v1.content) || !bytes.Equal(r.tap.blobs[d[1].File], v2.content) {
		t.Errorf("decisions: %+v", d)
	}
	e := r.lastEvent()
	r.awaitCalibration()
	if e.Kind != watchlist.AuditPolicy || e.Operation != "adoptCalibration" || e.Reason != why || e.Subject != v2.version || !slices.Contains(e.Changes, "calibration="+v1.version+"->"+v2.version) || e.Index == 0 {
		t.Errorf("event: %+v", e)
	}
	if code, out, text := adopt("key-adopt-1", adoptBody(v2, v1, why, false)); code != 200 || !out.Replayed || len(r.listDecisions()) != 2 {
		t.Errorf("replayed: %d %s", code, text)
	}
	for name, c := range map[string]struct {
		body      any
		status    int
		code, has string
	}{
		"stale":          {adoptBody(v3, v1, why, false), 412, "calibration_conflict", ""},
		"stale, dry":     {adoptBody(v3, v1, why, true), 412, "calibration_conflict", ""},
		"in force":       {adoptBody(v2, v2, why, false), 409, "exists", "in force"},
		"in force, dry":  {adoptBody(v2, v2, why, true), 409, "exists", "in force"},
		"no calibration": {adoptBody(calibrationFile{content: []byte("x")}, v2, why, false), 422, "invalid", `"/file"`},
		"short reason":   {adoptBody(v3, v2, "because", false), 400, "invalid_request", `"/reason"`},
		"no reason":      {map[string]any{"file": "djM=", "previous": v2.version}, 400, "invalid_request", "reason"},
		"no previous":    {map[string]any{"file": "djM=", "reason": why}, 400, "invalid_request", "previous"},
		"too large a file": {
			adoptBody(calibrationFile{content: make([]byte, apisearch.MaxCalibrationFile+1)}, v2, why, false), 422, "invalid",
			`"too_large"`,
		},
	} {
		code, _, text := adopt("", c.body)
		if code != c.status || !strings.Contains(text, `"code":"`+c.code+`"`) || !strings.Contains(text, c.has) {
			t.Errorf("%s: %d %.300s, want %d %s", name, code, text, c.status, c.code)
		}
	}
	r.tap.putErr = fmt.Errorf("%w: %w", watchlist.ErrNotReplicated, context.DeadlineExceeded)
	if code, _, text := adopt("", adoptBody(v3, v2, why, false)); code != 503 || !strings.Contains(text, "file_not_taken") || len(r.listDecisions()) != 2 {
		t.Errorf("a file on too few nodes: %d %s", code, text)
	}
}

// TestRefusedCalibrationLeavesNothing: a decision that is refused records nothing
// and keeps no file, not even what was in force before the first one.
func TestRefusedCalibrationLeavesNothing(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	v1, v2 := shippedCalibration(), refit(testModel, 1)
	for name, c := range map[string]struct {
		body      client.CalibrationAdopt
		code, has string
	}{
		"in force":                  {adoptBody(v1, v1, why, false), "exists", "in force"},
		"another was in force":      {adoptBody(v2, v2, why, false), "calibration_conflict", ""},
		"reason of spaces":          {adoptBody(v2, v1, "x"+strings.Repeat(" ", 20), false), "invalid", `"/reason"`},
		"reason of too many bytes":  {adoptBody(v2, v1, strings.Repeat("é", 600), false), "invalid", `"/reason"`},
		"the same, without writing": {adoptBody(v2, v1, strings.Repeat("é", 600), true), "invalid", `"/reason"`},
	} {
		rec := r.do(ask{method: "PUT", path: "/v1/calibration", role: admin, body: c.body})
		if text := rec.Body.String(); !strings.Contains(text, `"code":"`+c.code+`"`) || !strings.Contains(text, c.has) {
			t.Errorf("%s: %d %s", name, rec.Code, text)
		}
		if len(r.listDecisions())+len(r.tap.blobs) != 0 {
			t.Fatalf("%s: %d decisions, %d files", name, len(r.listDecisions()), len(r.tap.blobs))
		}
	}
}

func TestGetCalibration(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.enrolled(withTemplate)
	v1, v2 := shippedCalibration(), refit(testModel, 1)
	if c := r.awaitCalibration(); c.Recorded || c.Version != v1.version || len(c.History) != 0 || c.Report.OperatingPoint.GallerySize != 1 {
		t.Errorf("without a decision: %+v", c)
	}
	r.want(200, ask{method: "PUT", path: "/v1/calibration", role: admin, body: adoptBody(v2, v1, why, false)})
	r.addSilentMember("b")
	c := r.awaitCalibration()
	if !c.Recorded || c.Version != v2.version || len(c.History) != 2 || c.History[0].Number != 2 || !c.History[1].Shipped {
		t.Errorf("with decisions: %+v", c)
	}
	c = r.awaitCalibration() // The members were read after the node had changed.
	if len(c.Nodes) != 2 || slices.ContainsFunc(c.Nodes, func(n client.CalibrationNode) bool { return n.Current == (n.Name == "b") }) {
		t.Errorf("nodes: %+v", c.Nodes)
	}
	if h := decode[client.Health](t, r.want(200, ask{path: "/health/ready"})); h.Calibration != v2.version || !*h.CalibrationCurrent {
		t.Errorf("ready: %+v", h)
	}
}

// TestReplayNamesTheCalibration: a replay passes the version on, and one that
// can't be had is refused by name.
func TestReplayNamesTheCalibration(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.replay = func(q watchlist.ReplayQuery) (*watchlist.Replay, error) {
		return nil, &watchlist.CalibrationError{Version: q.Calibration, Known: q.Calibration == "v1"}
	}
	body := map[string]any{
		"templates": []any{map[string]any{"model": testModel, "values": slices.Repeat([]float32{0.1}, 128)}}, "as_of_index": 3,
		"calibration": "v1", "purpose": "investigation", "reason": "complaint 2026-17",
	}
	rec := r.do(ask{method: "POST", path: "/v1/audit/replays", role: admin, body: body})
	if rec.Code != 410 || !strings.Contains(rec.Body.String(), "calibration_gone") || !strings.Contains(rec.Body.String(), "calibration v1") {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
	body["calibration"] = "c-never-seen"
	rec = r.do(ask{method: "POST", path: "/v1/audit/replays", role: admin, body: body})
	if rec.Code != 422 || !strings.Contains(rec.Body.String(), `"/calibration"`) || strings.Contains(rec.Body.String(), "never-seen") {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
}

// A calibration of two encoders is decided on beside dlib's: it starts from what the
// node's configuration names, which is no decision, and a node without the second
// encoder speaks of none.
func TestAdoptForTwoEncoders(t *testing.T) {
	t.Parallel()
	if body := newRig(t).want(200, ask{path: "/v1/calibration", role: admin}).Body.String(); strings.Contains(body, `"second"`) {
		t.Errorf("a node without a second encoder: %s", body)
	}
	r := newRig(t, withSecondEncoder)
	adopt := func(file, previous calibrationFile) ask {
		return ask{method: "PUT", path: "/v1/calibration", role: admin, body: adoptBody(file, previous, why, false)}
	}
	s, model := r.awaitCalibration().Second, r.node.Galleries.Second.Model()
	if s.Version == "" || s.Recorded || s.Configured != s.Version || s.Report.Model != model {
		t.Errorf("before a decision: %+v", s)
	}
	dlib, nextDlib, both, nextBoth := shippedCalibration(), refit(testModel, 1), refit(model, 1), refit(model, 2)
	r.problem("calibration_conflict", adopt(both, dlib))
	r.want(200, adopt(both, calibrationFile{version: s.Version}))
	if d := r.listDecisions(); len(d) != 1 || d[0].Version != both.version || d[0].Model != model || d[0].Previous != "" || d[0].Shipped {
		t.Errorf("decisions: %+v", d)
	}
	r.awaitCalibration()
	r.want(200, adopt(nextDlib, dlib))
	r.want(200, adopt(nextBoth, both))
	got := r.awaitCalibration()
	if got.Version != nextDlib.version || !got.Recorded || got.Second.Version != nextBoth.version || !got.Second.Recorded ||
		len(got.History) != 4 || got.History[0].Version != nextBoth.version || got.History[0].Previous != both.version {
		t.Errorf("%+v", got)
	}
}
