package api

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestL14EndingEntries: owners find what ends soon or is to be reviewed, and an assessment
// goes along with a change that needs one, and with no other.
func TestL14EndingEntries(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	in := func(days int) string {
		return testNow.Add(time.Duration(days) * 24 * time.Hour).UTC().Format(time.RFC3339)
	}
	dates := func(review, end int) map[string]any {
		return map[string]any{"issued": in(-400), "review_by": in(review), "expires_at": in(end), "documents": []any{}}
	}
	soon, later, reviewed := r.enrolled(dates(10, 10)), r.enrolled(dates(100, 100)), r.enrolled(dates(-5, 900))
	ranOut := r.enrolled(dates(-20, -1))
	withdrawn := r.enrolled(dates(1, 1))
	r.want(200, ask{method: "POST", path: "/v1/entries/" + withdrawn + "/withdraw", role: admin, body: map[string]string{"reason": "lifted"}})
	foreign := r.entry(soon)
	foreign.ID, foreign.Origin.Country = "MLI"+foreign.ID[3:], "MLI"
	r.plantEntries(foreign)
	for query, want := range map[string][]string{
		"ending_within=15": {soon}, "ending_within=122": {soon, later}, "review_within=1": {reviewed, ranOut},
		"review_within=122&ending_within=3660": {soon, later, reviewed},
	} {
		got := decode[client.EntryList](t, r.want(200, ask{method: "GET", path: "/v1/entries?" + query, role: admin}))
		ids := map[string]bool{}
		for _, e := range got.Items {
			ids[e.Id] = true
		}
		if len(ids) != len(want) {
			t.Errorf("%s: %v, want %v", query, ids, want)
		}
		for _, id := range want {
			if !ids[id] {
				t.Errorf("%s: %s is missing", query, id)
			}
		}
	}
	r.problem("invalid_request", ask{method: "GET", path: "/v1/entries?ending_within=3661", role: admin})

	patch := func(revision, body string) command.EntryPut {
		t.Helper()
		r.want(200, ask{method: "PATCH", path: "/v1/entries/" + soon, role: admin, kind: mediaPatch, header: map[string]string{"If-Match": `"` + revision + `"`}, body: body})
		return r.tap.commands[len(r.tap.commands)-1].Body.(command.EntryPut)
	}
	r.alter(soon, func(listed *watchlist.Entry) {
		listed.Extensions = []watchlist.Extension{{Assessment: "an earlier one"}}
		// A command has room for one reason.
		listed.Creation = &watchlist.Creation{Op: "create", By: "u1", Reason: strings.Repeat("why ", 900)}
	})
	p := patch("1", `{"expires_at":"`+in(500)+`","extension_assessment":"seen in Rosso in April"}`)
	if p.Assessment != "seen in Rosso in April" || len(p.Entry.Extensions) != 0 || p.Entry.Creation != nil {
		t.Errorf("%+v", p)
	}
	if p = patch("2", `{"expires_at":"`+in(400)+`","extension_assessment":"seen in Rosso in April"}`); p.Assessment != "" {
		t.Error("an assessment goes with an earlier end")
	}
}

// TestL17WordsAreFlagged: what is written is flagged, not refused, and only where it is new.
func TestL17WordsAreFlagged(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	codes := func(w []client.Warning) string {
		var out []string
		for _, x := range w {
			out = append(out, x.Code+" "+x.Pointer)
		}
		return strings.Join(out, ", ")
	}
	w := decode[client.EntryWritten](t, r.want(201, ask{method: "POST", path: "/v1/entries", role: admin, body: entryInput(map[string]any{
		"facts": "Opposant politique connu, parle wolof", "caveats": []string{"armed", "séropositif"},
	})}))
	if got := codes(w.Warnings); got != "sensitive_words /facts, sensitive_words /caveats/1" {
		t.Error(got)
	}
	w = decode[client.EntryWritten](t, r.want(200, ask{
		method: "PATCH", path: "/v1/entries/" + w.Id, role: admin, kind: mediaPatch, header: map[string]string{"If-Match": `"1"`}, body: `{"assessments":"musulman pratiquant"}`,
	}))
	if got := codes(w.Warnings); got != "sensitive_words /assessments" {
		t.Error(got)
	}
}

// TestNamesThatAWrongEncodingChanged: they are written, and said to be wrong, once.
func TestNamesThatAWrongEncodingChanged(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	names := []any{map[string]any{"kind": "primary", "full": "Fodé KANTÉ"}, map[string]any{"kind": "alias", "full": "FodÃ©"}, map[string]any{"kind": "alias", "full": "Fod\ufffd"}}
	w := decode[client.EntryWritten](t, r.want(201, ask{method: "POST", path: "/v1/entries", role: admin, body: entryInput(map[string]any{"names": names})}))
	if len(w.Warnings) != 2 || w.Warnings[0].Code != "letters_changed" || w.Warnings[0].Pointer != "/names/1/full" ||
		w.Warnings[1].Pointer != "/names/2/full" {
		t.Errorf("%+v", w.Warnings)
	}
	w = decode[client.EntryWritten](t, r.want(200, ask{
		method: "PATCH", path: "/v1/entries/" + w.Id, role: admin, kind: mediaPatch, header: map[string]string{"If-Match": `"1"`}, body: `{"offence":"fraud"}`,
	}))
	if len(w.Warnings) != 0 {
		t.Errorf("told again: %+v", w.Warnings)
	}
}

// TestL27LikelyDuplicate: a new entry's answer names the one that has the same name and date
// of birth, and not one that is known to be about somebody else.
func TestL27LikelyDuplicate(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	first := r.enrolled()
	create := func(change map[string]any) []client.Warning {
		return decode[client.EntryWritten](t, r.want(201, ask{method: "POST", path: "/v1/entries", role: admin, body: entryInput(change)})).Warnings
	}
	if w := create(nil); len(w) != 1 || w[0].Code != "likely_duplicate" || !strings.Contains(w[0].Detail, first) {
		t.Errorf("%+v", w)
	}
	// However many others of other dates of birth bear the name.
	var namesakes []*watchlist.Entry
	for i := range 2 * request.DefaultPage {
		e := r.entry(first)
		e.ID, e.Births = watchlist.NewEntryID(e.Origin.Country, fmt.Sprintf("00000000-0000-7000-8000-%012d", i)), []watchlist.Birth{{From: watchlist.PartialDate{Year: 1960, Month: 2, Day: 3}}}
		namesakes = append(namesakes, e)
	}
	r.plantEntries(namesakes...)
	if w := create(nil); len(w) != 2 {
		t.Errorf("beside namesakes: %+v, want both", w)
	}
	for name, a := range map[string]ask{
		"creation": {method: "POST", path: "/v1/entries", role: admin, body: entryInput(nil)},
		"dry run":  {method: "POST", path: "/v1/imports/b/entries?dry_run=true", role: admin, body: map[string]any{"lines": []any{map[string]any{"line": 1, "entry": entryInput(nil)}}}},
	} {
		r.do(a)
		if e := r.lastEvent(); !slices.Contains(e.Named, watchlist.EntryID(first)) || !slices.Contains(e.Entries, watchlist.EntryID(first)) {
			t.Errorf("%s: who came upon the entry is not recorded: %+v", name, e)
		}
	}
	r = newRig(t)
	first = r.enrolled()
	for name, change := range map[string]map[string]any{
		"another birth":  {"births": []any{map[string]any{"date": "1984-05-18"}}},
		"the year alone": {"births": []any{map[string]any{"date": "1984"}}},
		"two people":     {"distinct_from": []any{map[string]any{"entry": first, "reason": "cousins of one name"}}},
	} {
		if w := create(change); len(w) != 0 {
			t.Errorf("%s: %+v", name, w)
		}
	}
}
