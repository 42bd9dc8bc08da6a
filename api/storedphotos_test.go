package api

import (
	"bytes"
	"image"
	"image/jpeg"
	"slices"
	"strconv"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/list"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/node/search"
	"vigie/watchlist"
)

// drawSky returns a JPEG that is bright at its top, or at its bottom.
func drawSky(isUpright bool) []byte {
	picture := image.NewGray(image.Rect(0, 0, 64, 64))
	for i := range len(picture.Pix) / 2 {
		picture.Pix[i] = 255
	}
	if !isUpright {
		slices.Reverse(picture.Pix)
	}
	var file bytes.Buffer
	if err := jpeg.Encode(&file, picture, nil); err != nil {
		panic(err)
	}
	return file.Bytes()
}

// findProblem is a face engine that finds the problem whose name follows the picture in a photo.
func findProblem(p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	problem := watchlist.PhotoProblem(p.Bytes[len(drawSky(false)):])
	switch {
	case problem == "":
		return sampleFace([]byte("listed:")), p.Bytes, nil
	case problem == watchlist.PhotoRefused:
		return watchlist.FaceSample{}, nil, &watchlist.FaceError{Code: watchlist.FaceNone}
	case problem == watchlist.PhotoOtherFace:
		return sampleFace([]byte("another:")), p.Bytes, nil
	case problem == watchlist.PhotoUpsideDownGroup && p.Face == nil:
		return watchlist.FaceSample{}, nil, &watchlist.FaceError{Code: watchlist.FaceMultiple, Boxes: make([]watchlist.Box, 2)}
	}
	return sampleFace([]byte("another:")), drawSky(true), nil
}

// enrolWithProblem lists a person with one photo, in which the engine finds a problem today.
func (r *rig) enrolWithProblem(problem watchlist.PhotoProblem) (entry, face string) {
	entry = r.enrolled()
	r.tap.enrol = func(p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
		return sampleFace([]byte("listed:")), p.Bytes, nil
	}
	body := map[string]any{"photo": map[string]any{"image": append(drawSky(false), problem...)}}
	r.want(201, ask{method: "POST", path: "/v1/entries/" + entry + "/faces", role: admin, body: body})
	r.tap.enrol = findProblem
	if problem == watchlist.PhotoMissing {
		r.alter(entry, func(e *watchlist.Entry) { e.Faces[0].Photo = blob.Name([]byte("lost")) })
	}
	return entry, r.entry(entry).Faces[0].ID
}

// alterWhileExamined changes an entry while the face engine looks at the next photo.
func (r *rig) alterWhileExamined(entry string, change func(*watchlist.Entry)) {
	r.tap.enrol = func(p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
		r.alter(entry, change)
		return findProblem(p)
	}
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
	r.alter(theirs, func(e *watchlist.Entry) { e.Origin.Authority = "Douanes" })

	got := decode[client.FaceCheck](t, r.want(200, ask{method: "GET", path: "/v1/faces/check", role: admin}))
	want := []client.FaceFinding{{EntryId: entry, FaceId: face, Problem: client.FaceFindingProblemUpsideDown}}
	if got.Checked != 2 || got.Next != "" || !slices.Equal(got.Items, want) || r.entry(entry).Revision != 2 {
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
	var before []*watchlist.Entry
	for i := range list.CheckEntries {
		before = append(before, &watchlist.Entry{ID: watchlist.EntryID("MLI-" + strconv.Itoa(i))})
	}
	plantEach(r, (*registry.Tx).PutEntry, before...)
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
	r.alterWhileExamined(entry, func(e *watchlist.Entry) { e.Offence, e.Revision = "changed meanwhile", 3 })
	w := decode[client.FaceWritten](t, r.want(200, askRepair(entry, face)))
	e := r.entry(entry)
	if len(e.Faces) != 1 || e.Faces[0].ID != w.Face.Id || !bytes.Equal(r.tap.blobs[e.Faces[0].Photo], drawSky(true)) ||
		e.Offence != "changed meanwhile" {
		t.Errorf("revision %d: %d faces, offence %q", e.Revision, len(e.Faces), e.Offence)
	}
	event := r.lastEvent()
	if event.Operation != "repairFace" || event.Reason != "why" || !slices.Equal(event.Entries, []watchlist.EntryID{id}) {
		t.Errorf("event %+v", event)
	}
	r.tap.enrol = findProblem
	r.problem("not_found", askRepair(entry, face))

	for problem, code := range map[watchlist.PhotoProblem]string{
		"": "not_repairable", watchlist.PhotoUpsideDownGroup: "not_repairable", watchlist.PhotoOtherFace: "not_repairable",
		watchlist.PhotoRefused: "not_repairable", watchlist.PhotoMissing: "photo_not_here",
	} {
		r.problem(code, askRepair(r.enrolWithProblem(problem)))
	}
	entry, face = r.enrolWithProblem(watchlist.PhotoUpsideDown)
	r.alterWhileExamined(entry, func(e *watchlist.Entry) { e.Status = watchlist.StatusWithdrawn })
	r.problem("bad_transition", askRepair(entry, face))
}

func TestRequestReencoding(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	request := ask{method: "POST", path: "/v1/faces/reencoding", role: admin, body: map[string]any{"reason": "a new encoder"}}
	r.problem("no_second_encoder", request)
	r.node.Reencoder = search.NewReencoder(search.ReencodeConfig{OnRequest: true})
	got := decode[client.Reencoding](t, r.want(202, request))
	if got.State != client.ReencodingStateWorking || r.lastEvent().Reason != "a new encoder" {
		t.Errorf("%+v", got)
	}
	if got = wire.ReencodingOut(watchlist.Reencoding{State: watchlist.ReencodingWorking, Pending: 2, Failed: 1}); got.Total != 3 {
		t.Errorf("%+v", got)
	}
}
