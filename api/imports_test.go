package api

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func importAsk(path string, lines ...any) ask {
	return ask{method: "POST", path: "/v1/imports/b1/" + path, role: admin, body: map[string]any{"label": "test", "lines": lines}}
}

func line(n int, change ...map[string]any) map[string]any {
	return map[string]any{"line": n, "entry": entryInput(change...)}
}

func TestImport(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	known := "SEN-0192f0c1-3333-7abc-8def-0123456789ab"
	with := func(l map[string]any, id string) map[string]any { l["id"] = id; return l }
	lines := []any{
		line(2),
		line(3, map[string]any{"category": "migrant"}),                // not in the contract
		line(4, map[string]any{"expires_at": "2020-01-01T00:00:00Z"}), // breaks a rule
		with(line(5), known), // new, with an id of its own
		with(line(6), "GIN-0192f0c1-3333-7abc-8def-0123456789ab"),                       // another country's
		line(7, map[string]any{"births": []any{map[string]any{"date": "1984-02-31"}}}),  // no such day
		line(8, map[string]any{"facts": strings.Repeat("x", 4000), "extra": "PLANTED"}), // unknown field
		line(9, map[string]any{"faces": []any{map[string]any{"template": map[string]any{"model": "other", "values": ramp(128)}}}}),
	}
	rep := decode[client.ImportReport](t, r.want(200, importAsk("entries", lines...)))
	if rep.Created != 2 || rep.Rejected != 6 || rep.Index == 0 || rep.DryRun || len(rep.Results) != 8 {
		t.Fatalf("report %+v", rep)
	}
	for i, want := range []string{"", "invalid_request /category unknown_value", "invalid /expires_at out_of_range", "", "foreign_origin /id foreign_origin", "invalid /births/0/date malformed", "invalid_request /extra unknown_field", "model_mismatch /faces/0/template/model model_mismatch"} {
		res := rep.Results[i]
		got := ""
		if res.Outcome == "rejected" {
			got = fmt.Sprintf("%s %s %s", res.Code, res.Errors[0].Pointer, res.Errors[0].Code)
		}
		if res.Line != i+2 || got != want {
			t.Errorf("line %d: %q, want %q", res.Line, got, want)
		}
	}
	if e := r.lastEvent(); e.Kind != watchlist.AuditWrite || len(e.Entries) != 2 {
		t.Errorf("event %+v", e)
	}

	// The same again: unchanged; changed: replaced.
	rep = decode[client.ImportReport](t, r.want(200, importAsk("entries", with(line(5), known))))
	if rep.Unchanged != 1 || rep.Index != 0 {
		t.Errorf("report %+v", rep)
	}
	rep = decode[client.ImportReport](t, r.want(200, importAsk("entries", with(line(5, map[string]any{"offence": "other"}), known))))
	if rep.Replaced != 1 || rep.Results[0].Revision != 2 {
		t.Errorf("report %+v", rep)
	}

	undo := ask{method: "POST", path: "/v1/imports/b1/undo", role: admin, body: map[string]string{"reason": "wrong file"}, header: map[string]string{"Idempotency-Key": "undo-0001"}}
	u := decode[client.UndoReport](t, r.want(200, undo))
	if u.Undone != 2 || u.Kept != 0 {
		t.Errorf("undo %+v", u)
	}
	r.problem("not_found", ask{method: "POST", path: "/v1/imports/b9/undo", role: admin, body: map[string]string{"reason": "wrong file"}})
}

// TestImportOfWithdrawn: a line whose entry was withdrawn, as by an undo, is refused, and
// neither "unchanged" nor good for a check: nobody would be found by it.
func TestImportOfWithdrawn(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	l := line(2)
	l["id"] = "SEN-0192f0c1-3333-7abc-8def-0123456789ab"
	r.want(200, importAsk("entries", l))
	r.want(200, ask{method: "POST", path: "/v1/entries/" + l["id"].(string) + "/withdraw", role: admin, body: map[string]string{"reason": "wrong file"}})
	other := line(2, map[string]any{"offence": "other"})
	other["id"] = l["id"]
	for _, ask := range []ask{importAsk("entries?dry_run=true", l), importAsk("entries?dry_run=true", other), importAsk("entries", l)} {
		if rep := decode[client.ImportReport](t, r.want(200, ask)); rep.Rejected != 1 || rep.Results[0].Code != "bad_transition" {
			t.Errorf("%s: %+v", ask.path, rep)
		}
	}
}

func TestImportDryRun(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.leaderErr = watchlist.ErrNoLeader
	photo := map[string]any{"faces": []any{map[string]any{"photo": map[string]any{"image": "AAAA"}}}}
	rep := decode[client.ImportReport](t, r.want(200, importAsk("entries?dry_run=true", line(1, photo), line(2, map[string]any{"offence": " "}))))
	if !rep.DryRun || rep.Created != 1 || rep.Rejected != 1 || rep.Index != 0 ||
		r.node.Registry.Count()+len(r.tap.blobs)+len(r.tap.commands) != 0 {
		t.Errorf("report %+v, %d commands", rep, len(r.tap.commands))
	}
	if e := r.lastEvent(); e.Subject != "b1" || !slices.Equal(e.Changes, []string{"dry_run"}) {
		t.Errorf("the log takes a check for an import: %+v", e)
	}
	r.problem("no_leader", importAsk("entries", line(1)))
	if e := r.lastEvent(); len(e.Changes) > 0 {
		t.Errorf("the log takes an import for a check: %+v", e)
	}
}

// TestImportFitsTheLog: many large lines go into several commands, each below
// the limit, and a replay gives the same ids.
func TestImportFitsTheLog(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	var lines []any
	for i := range 40 {
		lines = append(lines, line(i+1, map[string]any{"facts": strings.Repeat("é", 3000), "faces": []any{map[string]any{"template": map[string]any{"model": testModel, "values": ramp(128)}}}}))
	}
	a := importAsk("entries", lines...)
	a.header = map[string]string{"Idempotency-Key": "import-01"}
	one := decode[client.ImportReport](t, r.want(200, a))
	if one.Created != 40 || len(r.tap.commands) < 4 {
		t.Fatalf("%d created in %d commands", one.Created, len(r.tap.commands))
	}
	for _, e := range r.tap.commands {
		if b, err := e.Encode(); err != nil || len(b) > command.MaxEncoded {
			t.Errorf("a command of %d bytes: %v", len(b), err)
		}
	}
	two := decode[client.ImportReport](t, r.want(200, a))
	for i := range one.Results {
		if one.Results[i].Id != two.Results[i].Id {
			t.Fatalf("line %d: %s, then %s", i+1, one.Results[i].Id, two.Results[i].Id)
		}
	}
	if r.node.Registry.Count() != 40 {
		t.Errorf("%d entries", r.node.Registry.Count())
	}
}

// TestImportBrokenOff: a request of which a part was written is sent again under its key.
// Each line that is told to be written is there, and none twice.
func TestImportBrokenOff(t *testing.T) {
	t.Parallel()
	var entries, reports []any
	for i := range 40 {
		l := line(i+1, map[string]any{"facts": strings.Repeat("é", 3000)})
		if i%4 != 0 {
			l["id"] = fmt.Sprintf("SEN-0192f0c1-3333-7abc-8def-0123456789%02x", i)
		}
		entries = append(entries, l)
	}
	for i := range 400 {
		report := reportInput(map[string]any{"number": fmt.Sprintf("A%08d", i), "reference": strings.Repeat("é", 200)})
		l := map[string]any{"line": i + 1, "report": report}
		if i%4 != 0 {
			l["id"] = fmt.Sprintf("SEN-0192f0c1-5555-7abc-8def-012345678%03x", i)
		}
		reports = append(reports, l)
	}
	for path, lines := range map[string][]any{"/v1/imports/b1/entries": entries, "/v1/documents/imports/b1": reports} {
		r := newRig(t)
		a := ask{method: "POST", path: path, role: admin, body: map[string]any{"lines": lines}, header: map[string]string{"Idempotency-Key": "import-02"}}
		r.tap.beforeWrite = atCall(3, func() { r.tap.writeErr = watchlist.ErrNoLeader })
		r.problem("no_leader", a)
		r.tap.writeErr = nil
		for range 2 {
			got := decode[client.ImportReport](t, r.want(200, a))
			for _, one := range got.Results {
				_, errEntry := r.node.Registry.Entry(watchlist.EntryID(one.Id))
				if _, errReport := r.node.Registry.Report(watchlist.ReportID(one.Id)); errEntry != nil && errReport != nil {
					t.Fatalf("%s: line %d is told to be %s, but is not there", path, one.Line, one.Outcome)
				}
			}
			if there := r.node.Registry.Count() + r.countReports(); len(got.Results) != len(lines) || there != len(lines) {
				t.Errorf("%s: %d of %d lines answered, %d are there", path, len(got.Results), len(lines), there)
			}
		}
	}
}

func TestImportRequests(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	many := make([]any, 257)
	for i := range many {
		many[i] = line(i + 1)
	}
	for name, c := range map[string]struct {
		body    any
		pointer string
	}{
		"no lines":            {map[string]any{"label": "x"}, "/lines"},
		"empty":               {map[string]any{"lines": []any{}}, "/lines"},
		"no list":             {map[string]any{"lines": "x"}, "/lines"},
		"too many":            {map[string]any{"lines": many}, "/lines"},
		"line without number": {map[string]any{"lines": []any{map[string]any{"entry": entryInput()}}}, "/lines/0/line"},
		"line 0":              {map[string]any{"lines": []any{line(0)}}, "/lines/0/line"},
		"bad id":              {map[string]any{"lines": []any{map[string]any{"line": 1, "id": "x", "entry": entryInput()}}}, "/lines/0/id"},
		"line is no object":   {map[string]any{"lines": []any{3}}, "/lines/0"},
		"unknown field":       {map[string]any{"lines": []any{line(1)}, "more": 1}, "/more"},
		"label too long":      {map[string]any{"lines": []any{line(1)}, "label": strings.Repeat("x", 300)}, "/label"},
	} {
		p := r.problem("invalid_request", ask{method: "POST", path: "/v1/imports/b1/entries", role: admin, body: c.body})
		if len(p.Errors) == 0 || p.Errors[0].Pointer != c.pointer {
			t.Errorf("%s: %+v", name, p.Errors)
		}
	}
	r.problem("invalid_request", ask{method: "POST", path: "/v1/imports/..bad/entries", role: admin, body: map[string]any{"lines": []any{line(1)}}})
	r.problem("invalid_request", importAsk("entries?dry_run=perhaps", line(1)))
	if len(r.tap.commands) != 0 {
		t.Error("something was written")
	}
}

func TestARepeatedPhotoKeepsItsFace(t *testing.T) {
	t.Parallel()
	for field, value := range map[string]string{"id": "SEN-0192f0c1-3333-7abc-8def-0123456789ab", "reference": "W-1"} {
		r := newRig(t)
		send := func(contact string) *watchlist.Entry {
			photo := map[string]any{"photo": map[string]any{"image": "AAAA"}}
			l := map[string]any{"line": 1, field: value, "entry": entryInput(map[string]any{"faces": []any{photo}, "contact": contact})}
			report := decode[client.ImportReport](t, r.want(200, importAsk("entries", l)))
			return r.entry(report.Results[0].Id)
		}
		first := send("Rosso")
		r.tap.enrol = func(watchlist.Photo) (watchlist.FaceSample, []byte, error) {
			return watchlist.FaceSample{}, nil, errors.New("the photo is encoded again")
		}
		if e := send("Diama"); e.Contact != "Diama" || len(e.Faces) != 1 || e.Faces[0].ID != first.Faces[0].ID {
			t.Errorf("by %s: the faces %+v, want %+v", field, e.Faces, first.Faces)
		}
	}
}
