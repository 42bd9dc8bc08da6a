package api

import (
	"context"
	"slices"
	"strconv"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/list"
	"vigie/watchlist"
)

// storedFake finds what a test tells it to find in the photos, and calls during while it looks.
type storedFake struct {
	problems map[watchlist.BlobID]watchlist.PhotoProblem
	progress watchlist.Reencoding
	during   func()
}

func (f *storedFake) Examine(_ context.Context, face watchlist.Face) (watchlist.PhotoFinding, error) {
	if f.during != nil {
		f.during()
	}
	sample := watchlist.FaceSample{Template: ramp(128), Model: testModel}
	return watchlist.PhotoFinding{Problem: f.problems[face.Photo], Sample: sample, Upright: []byte("upright")}, nil
}

func (f *storedFake) Reencoding() watchlist.Reencoding { return f.progress }

func (f *storedFake) RequestReencoding() { f.progress.State = watchlist.ReencodingWorking }

// enrolWithProblem lists a person with one photo, in which the engine finds a problem.
func (r *rig) enrolWithProblem(problem watchlist.PhotoProblem) (entry, face string) {
	entry = r.enrolled()
	body := map[string]any{"photo": map[string]any{"image": []byte("photo " + entry)}}
	r.want(201, ask{method: "POST", path: "/v1/entries/" + entry + "/faces", role: admin, body: body})
	f := r.w.entries[watchlist.EntryID(entry)].Faces[0]
	if r.w.stored.problems == nil {
		r.w.stored.problems = map[watchlist.BlobID]watchlist.PhotoProblem{}
	}
	r.w.stored.problems[f.Photo] = problem
	return entry, f.ID
}

func askRepair(entry, face string) ask {
	path := "/v1/entries/" + entry + "/faces/" + face + "/repair"
	return ask{method: "POST", path: path, role: admin, body: map[string]any{"reason": "why"}}
}

func TestCheckFaces(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	entry, face := r.enrolWithProblem(watchlist.PhotoUpsideDown)
	r.enrolWithProblem("")
	gone, _ := r.enrolWithProblem(watchlist.PhotoUpsideDown)
	r.want(200, ask{method: "POST", path: "/v1/entries/" + gone + "/withdraw", role: admin, body: map[string]any{"reason": "found"}})
	theirs, _ := r.enrolWithProblem(watchlist.PhotoUpsideDown)
	r.w.entries[watchlist.EntryID(theirs)].Origin.Authority = "Douanes"

	got := decode[client.FaceCheck](t, r.want(200, ask{method: "GET", path: "/v1/faces/check", role: admin}))
	want := []client.FaceFinding{{EntryId: entry, FaceId: face, Problem: client.FaceFindingProblemUpsideDown}}
	if got.Checked != 2 || got.Next != "" || !slices.Equal(got.Items, want) || r.w.entries[watchlist.EntryID(entry)].Revision != 2 {
		t.Errorf("%+v", got)
	}
	if event := r.lastEvent(); event.Operation != "checkFaces" || !slices.Equal(event.Changes, []string{"photos=2", "findings=1"}) {
		t.Errorf("event %+v", event)
	}
	r.problem("cursor_invalid", ask{method: "GET", path: "/v1/faces/check?cursor=x", role: admin})
}

// TestCheckFacesGoesOn: a page without a photo does not end the check.
func TestCheckFacesGoesOn(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	entry, _ := r.enrolWithProblem(watchlist.PhotoMissing)
	for i := range list.CheckEntries {
		id := watchlist.EntryID("MLI-" + strconv.Itoa(i))
		r.w.entries[id] = &watchlist.Entry{ID: id}
	}
	first := decode[client.FaceCheck](t, r.want(200, ask{method: "GET", path: "/v1/faces/check", role: admin}))
	last := decode[client.FaceCheck](t, r.want(200, ask{method: "GET", path: "/v1/faces/check?cursor=" + first.Next, role: admin}))
	if first.Checked != 0 || last.Next != "" || len(last.Items) != 1 || last.Items[0].EntryId != entry {
		t.Errorf("%+v, then %+v", first, last)
	}
}

func TestRepairFace(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	entry, face := r.enrolWithProblem(watchlist.PhotoUpsideDown)
	id := watchlist.EntryID(entry)
	r.w.stored.during = func() { r.w.entries[id].Offence, r.w.entries[id].Revision = "changed meanwhile", 3 }
	w := decode[client.FaceWritten](t, r.want(200, askRepair(entry, face)))
	e := r.w.entries[id]
	if len(e.Faces) != 1 || e.Faces[0].ID != w.Face.Id || string(r.w.blobs[e.Faces[0].Photo]) != "upright" ||
		e.Offence != "changed meanwhile" {
		t.Errorf("revision %d: %d faces, offence %q", e.Revision, len(e.Faces), e.Offence)
	}
	event := r.lastEvent()
	if event.Operation != "repairFace" || event.Reason != "why" || !slices.Equal(event.Entries, []watchlist.EntryID{id}) {
		t.Errorf("event %+v", event)
	}
	r.w.stored.during = nil
	r.problem("not_found", askRepair(entry, face))

	for problem, code := range map[watchlist.PhotoProblem]string{
		"": "not_repairable", watchlist.PhotoUpsideDownGroup: "not_repairable", watchlist.PhotoOtherFace: "not_repairable",
		watchlist.PhotoRefused: "not_repairable", watchlist.PhotoMissing: "photo_not_here",
	} {
		r.problem(code, askRepair(r.enrolWithProblem(problem)))
	}
	entry, face = r.enrolWithProblem(watchlist.PhotoUpsideDown)
	r.w.stored.during = func() { r.w.entries[watchlist.EntryID(entry)].Status = watchlist.StatusWithdrawn }
	r.problem("bad_transition", askRepair(entry, face))
}

func TestRequestReencoding(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	request := ask{method: "POST", path: "/v1/faces/reencoding", role: admin, body: map[string]any{"reason": "a new encoder"}}
	r.problem("no_second_encoder", request)
	r.w.stored.progress = watchlist.Reencoding{State: watchlist.ReencodingOnRequest, Pending: 2, Failed: 1}
	got := decode[client.Reencoding](t, r.want(202, request))
	if got.State != client.ReencodingStateWorking || got.Total != 3 || r.lastEvent().Reason != "a new encoder" {
		t.Errorf("%+v", got)
	}
}
