package matcher

import (
	"context"
	"strings"
	"testing"

	"vigie/watchlist"
)

// newPhotoDesk returns a desk whose encoder flags a photo with what its bytes spell, unless that is "good". A poor photo scores a
// little higher than a good one.
func newPhotoDesk(t *testing.T, change ...func(*Config)) *desk {
	d := newDesk(t, change...)
	d.extract = func(p watchlist.Photo) (watchlist.FaceSample, error) {
		if string(p.Bytes) == "good" {
			return sample(0), nil
		}
		s := sample(0.01)
		s.Quality.Flags = append(strings.Fields(string(p.Bytes)), watchlist.FlagLowQualityProbe)
		return s, nil
	}
	return d
}

func addPhoto(source watchlist.PhotoSource, flags string) func(*watchlist.Probe) {
	return func(p *watchlist.Probe) {
		p.Photos = append(p.Photos, watchlist.Photo{Bytes: []byte(flags), Source: source})
	}
}

var (
	goodPhoto    = addPhoto(watchlist.SourceLive, "good")
	inSunglasses = addPhoto(watchlist.SourceLive, "eyes_covered blurred")
)

// poorGallery says of every reference that it is of low quality.
type poorGallery struct{ Gallery }

func (g poorGallery) Compare(ctx context.Context, q watchlist.FaceQuery, entries []*watchlist.Entry) ([]watchlist.FaceMatch, error) {
	matches, err := g.Gallery.Compare(ctx, q, entries)
	for i := range matches {
		matches[i].LowQuality = true
	}
	return matches, err
}

func withPoorReferences(c *Config) { c.Gallery = poorGallery{c.Gallery} }

func TestPoorPhotoRaisesOneCueAndRefersNobody(t *testing.T) {
	d := newPhotoDesk(t)
	d.list("Mamadou DIALLO", "", d.photo(0))
	want := func(cue string, photos ...func(*watchlist.Probe)) {
		t.Helper()
		lead, got := d.check("", "", photos...), ""
		for _, c := range lead.Cues {
			if strings.HasPrefix(c.Code, "photo_") && c.Reason != "" {
				got += c.Code
			}
		}
		if got != cue || lead.Outcome != watchlist.OutcomeNone {
			t.Errorf("%s with cues %+v, want %q", lead.Outcome, lead.Cues, cue)
		}
	}
	want("photo_eyes_covered", inSunglasses)
	want("photo_eyes_covered", inSunglasses, addPhoto(watchlist.SourceDocument, "good"))
	want("photo_poor", addPhoto("", "turned"))
	want("photo_poor", addPhoto(watchlist.SourceDocument, "too_dark"))
	want("", goodPhoto, addPhoto(watchlist.SourceDocument, "too_dark"))
	want("", inSunglasses, goodPhoto)
	for _, search := range d.searches {
		if len(search.More) > 0 {
			t.Error("a poor photo was averaged into a good one")
		}
	}
}

func TestPoorPhotoFindsButAnswersNothing(t *testing.T) {
	d := newPhotoDesk(t)
	e := d.list("Mamadou DIALLO", "", d.photo(0))
	const name, date = "Mamadou Diallo", "1984-05-17"
	d.wantAsked("a good photo", d.check(name, date, goodPhoto), "none")
	d.wantAsked("a poor one", d.check(name, date, inSunglasses), "need_more photo_of_traveller")
	d.wantAsked("both", d.check(name, date, inSunglasses, goodPhoto), "none")
	d.wantAsked("no better one", d.check(name, date, inSunglasses, cannotAnswer(watchlist.SettlePhotoOfTraveller)), "refer 1:weak")
	d.faces[e.ID] = 0.9
	d.wantAsked("a likeness", d.check("", "", inSunglasses), "refer 1:possible")
}

func TestPoorComparisonCountsAgainstNobody(t *testing.T) {
	check := func(listedBirth string, photo func(*watchlist.Probe), change ...func(*Config)) watchlist.LeadOutcome {
		d := newPhotoDesk(t, change...)
		d.list("Moussa NDIAYE", listedBirth, d.photo(0))
		return d.check("Moussa Ndiaye", "1983-05-17", photo).Outcome
	}
	for name, c := range map[string]struct{ got, want watchlist.LeadOutcome }{
		"two good photos":                {check("1983", goodPhoto), watchlist.OutcomeNone},
		"a poor probe":                   {check("1983", inSunglasses), watchlist.OutcomeRefer},
		"a poor reference":               {check("1983", goodPhoto, withPoorReferences), watchlist.OutcomeRefer},
		"a namesake, as without a photo": {check("", goodPhoto, withPoorReferences), watchlist.OutcomeRefer},
	} {
		if c.got != c.want {
			t.Errorf("%s: %s, want %s", name, c.got, c.want)
		}
	}
}

func TestAPhotoOfUnknownQualityRulesNobodyOut(t *testing.T) {
	outcomes := map[int]watchlist.LeadOutcome{0: watchlist.OutcomeRefer, 49: watchlist.OutcomeRefer, 50: watchlist.OutcomeNone}
	for score, want := range outcomes {
		d := newPhotoDesk(t)
		d.list("Moussa NDIAYE", "1983", d.photo(0)).Faces[0].Quality = watchlist.MakeRatedQuality(score)
		lead := d.check("Moussa Ndiaye", "1983-05-17", goodPhoto)
		if lead.Outcome != want || (want == watchlist.OutcomeRefer && len(lead.Candidates[0].ContradictedBy) > 0) {
			t.Errorf("with the score %d: %s %s", score, lead.Outcome, summary(lead))
		}
	}
}

func TestPoorPhotoIsShownAsUndecided(t *testing.T) {
	d := newPhotoDesk(t)
	d.list("Moussa NDIAYE", "1983", d.photo(0))
	lead := d.check("Moussa Ndiaye", "1983-05-17", inSunglasses)
	if line := findLine(lead.Candidates[0].Evidence, watchlist.EvidenceFace); line.Code != CodeFaceUndecided || line.LLR != 0 {
		t.Errorf("%+v", line)
	}
	d.wantAsked("a good photo still speaks", d.check("Moussa Ndiaye", "1983-05-17", inSunglasses, goodPhoto), "none")
}

func TestPoorPhotoMakesNoClearanceHold(t *testing.T) {
	const number = "B7654321"
	holds := func(misused bool, photo func(*watchlist.Probe), change ...func(*Config)) bool {
		marks := [][]byte{watchlist.MarkDocument(nil, id(1), number)}
		known := cleared{id(1): {Entry: id(1), Marks: marks, Misused: misused, Until: testNow + 1}}
		d := newPhotoDesk(t, append(change, func(c *Config) { c.Clearances = known })...)
		d.list("Moussa NDIAYE", "1983-05-17", d.photo(0))
		lead := d.check("Moussa Ndiaye", "1983-05-17", photo, func(p *watchlist.Probe) { p.Documents = passport(number, "") })
		return len(lead.Suppressed) > 0
	}
	for _, misused := range []bool{false, true} {
		if good, poor := holds(misused, goodPhoto), holds(misused, inSunglasses); !good || poor {
			t.Errorf("misused identity %v: holds with a good photo %v, with a poor one %v", misused, good, poor)
		}
	}
	if holds(true, goodPhoto, withPoorReferences) {
		t.Error("a poor reference told the wanted person from the victim")
	}
}
