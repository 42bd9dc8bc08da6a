package matcher

import (
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
)

// refusingWorld returns a world with one entry, whose encoder refuses a photo with the code that the photo's bytes spell.
func refusingWorld() *world {
	w := newWorld()
	w.add(1, 0.3)
	w.named, w.nameScore["Name 1"] = []watchlist.EntryID{id(1)}, 1
	w.extract = func(p watchlist.Photo) (watchlist.FaceSample, error) {
		if code := string(p.Bytes); code != "good" {
			return watchlist.FaceSample{}, &watchlist.FaceError{Code: code}
		}
		return sample(0), nil
	}
	return w
}

func TestUnusablePhotoDoesNotBlockPapers(t *testing.T) {
	m := refusingWorld().matcher(t)
	for _, papers := range []watchlist.Probe{withName(probe()), withDocument(probe())} {
		want, err := m.Match(t.Context(), papers)
		if err != nil {
			t.Fatal(err)
		}
		for _, code := range unusablePhoto {
			papers.Photos = []watchlist.Photo{{Bytes: []byte(code)}}
			got, err := m.Match(t.Context(), papers)
			if err != nil {
				t.Fatalf("%s: %v", code, err)
			}
			if got.Outcome != want.Outcome || got.Decision != want.Decision || len(got.Candidates) != len(want.Candidates) ||
				!slices.Equal(got.AskFor, want.AskFor) || len(got.Faces) > 0 {
				t.Errorf("%s: %+v, want %+v", code, got, want)
			}
			advice, ok := watchlist.PhotoAdvice(code)
			if !ok || len(got.Cues) != 1 || got.Cues[0].Code != CueFaceNotCompared ||
				!strings.HasSuffix(got.Cues[0].Reason, advice.French) {
				t.Errorf("%s: cues %+v", code, got.Cues)
			}
		}
	}
}

func TestUsablePhotoIsComparedBesideAnUnusableOne(t *testing.T) {
	p := withName(probe())
	p.Photos = []watchlist.Photo{
		{Bytes: []byte(watchlist.FaceNone), Source: watchlist.SourceDocument}, {Bytes: []byte("good"), Source: watchlist.SourceLive},
	}
	lead, err := refusingWorld().matcher(t).Match(t.Context(), p)
	if err != nil || len(lead.Faces) != 1 || len(lead.Cues) != 1 || !strings.HasPrefix(lead.Cues[0].Reason, "La photo du document") {
		t.Fatalf("%+v, %v", lead, err)
	}
	if string(p.Photos[0].Bytes) != watchlist.FaceNone {
		t.Error("the caller's photos were changed")
	}
}

func TestOtherRefusalsOfAPhotoFailTheSearch(t *testing.T) {
	for _, code := range []string{
		watchlist.FaceMultiple, watchlist.FaceBoxUnknown, watchlist.FaceEngineOverload, watchlist.FaceEngineAbsent,
	} {
		p := withName(probe())
		p.Photos = []watchlist.Photo{{Bytes: []byte(watchlist.FaceNone)}, {Bytes: []byte(code)}}
		_, err := refusingWorld().matcher(t).Match(t.Context(), p)
		wantProbeError(t, err, "/photos/1", code)
	}
}
