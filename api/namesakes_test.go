package api

import (
	"context"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

// TestNamesakeOpensNothingOfTheEntry: neither an unsettled candidate nor a question's receipt shows the first line an entry.
func TestNamesakeOpensNothingOfTheEntry(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	kind, body := formBody(t, filePart{"photo", mediaJPEG, "jpeg bytes"})
	faces := "/v1/entries/" + id + "/faces"
	written := decode[client.FaceWritten](t, r.want(201, ask{method: "POST", path: faces, role: admin, kind: kind, body: body}))
	photo := faces + "/" + written.Face.Id + "/photo?receipt="
	r.tap.match = func(_ context.Context, p watchlist.Probe) (*watchlist.Lead, error) {
		found := []watchlist.Candidate{{Rank: 1, Entry: r.entry(id), Band: watchlist.BandWeak}}
		if len(p.CannotAnswer) == 0 {
			return &watchlist.Lead{Outcome: watchlist.OutcomeNeedMore, Questioned: found}, nil
		}
		found[0].Unsettled = true
		return &watchlist.Lead{Outcome: watchlist.OutcomeRefer, Candidates: found}, nil
	}
	r.person("awa", officer)
	awa := r.signedIn("awa")
	question := decode[client.Lead](t, r.want(200, ask{method: "POST", path: "/v1/match", token: awa, body: probeInput()})).QuestionReceipt
	skip := func(receipt string) ask {
		return ask{method: "POST", path: "/v1/skipped-leads", token: awa, body: map[string]any{"receipt": receipt}}
	}
	r.want(204, skip(question))
	r.problem("invalid", skip(question[:8]))
	r.problem("forbidden", ask{method: "GET", path: photo + question, token: awa})

	probe := probeInput()
	probe["cannot_answer"] = []string{"photo_of_traveller"}
	for _, search := range []ask{{token: awa}, {role: officer}} {
		search.method, search.path, search.body = "POST", "/v1/match", probe
		lead := decode[client.Lead](t, r.want(200, search))
		if c := lead.Candidates[0]; len(c.Names)+len(c.Faces) > 0 || c.Action != "withheld" || c.Category != "withheld" {
			t.Errorf("the first line is shown %+v", c)
		}
		if e := r.lastEvent(); len(e.Entries) != 1 {
			t.Errorf("the abuse detector gets the entries %v", e.Entries)
		}
		r.problem("forbidden", ask{method: "GET", path: photo + lead.Receipt, token: awa})
		r.problem("invalid", skip(lead.Receipt))
	}
	probe["cannot_answer"] = []string{"photo_of_listed"}
	r.problem("invalid_request", ask{method: "POST", path: "/v1/match", token: awa, body: probe})
}

// One agreeing parent leaves a namesake unsettled without cannot_answer, so a released program can meet one.
func TestReleasedProgramGetsNoUnknownAction(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	entry := r.entry(id)
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
		found := []watchlist.Candidate{{Rank: 1, Entry: entry, Band: watchlist.BandWeak, Unsettled: true}}
		return &watchlist.Lead{Outcome: watchlist.OutcomeRefer, Candidates: found}, nil
	}
	lead := decode[client.Lead](t, r.want(200, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()}))
	if c := lead.Candidates[0]; !c.Action.Valid() || !c.Category.Valid() {
		t.Errorf("the program is shown %+v", c)
	}
}
