package matcher

import (
	"bytes"
	"testing"

	"vigie/models"
	"vigie/watchlist"
)

type cleared map[watchlist.EntryID]watchlist.Clearance

func (c cleared) Clearances(e watchlist.EntryID) ([]watchlist.Clearance, error) {
	if x, ok := c[e]; ok {
		return []watchlist.Clearance{x}, nil
	}
	return nil, nil
}

// TestL23MisusedIdentity: a traveller who was ruled out is shown as such; one whose identity
// the wanted person uses is left out, but only when a face tells them apart (L23).
func TestL23MisusedIdentity(t *testing.T) {
	of := func(misused bool, until int64) watchlist.Clearance {
		return watchlist.Clearance{Entry: id(1), Salt: []byte("s"), Marks: [][]byte{watchlist.MarkDocument([]byte("s"), id(1), "B7654321")}, Misused: misused, Until: until}
	}
	filling := of(false, testNow+1)
	filling.Marks = [][]byte{watchlist.MarkDocument(filling.Salt, id(1), "INCONNU")}
	for name, x := range map[string]struct {
		clearance watchlist.Clearance
		number    string
		face      float64 // -1: no photo is searched
		shown     bool
		marked    bool
		source    watchlist.PhotoSource
	}{
		"a look-alike":                        {of(false, testNow+1), "B7654321", 0.9, true, true, watchlist.SourceLive},
		"another document":                    {of(false, testNow+1), "B7654329", 0.9, true, false, watchlist.SourceLive},
		"too long ago":                        {of(false, testNow), "B7654321", 0.9, true, false, watchlist.SourceLive},
		"a victim with another face":          {of(true, testNow+1), "B7654321", 0.1, false, false, watchlist.SourceLive},
		"the wanted person with the document": {of(true, testNow+1), "B7654321", 0.9, true, true, watchlist.SourceLive},
		"a face that is hard to tell":         {of(true, testNow+1), "B7654321", 0.2, true, true, watchlist.SourceLive},
		"the victim's passport alone":         {of(true, testNow+1), "B7654321", 0.1, true, true, watchlist.SourceDocument},
		"anybody without a number":            {filling, "INCONNU", 0.9, true, false, watchlist.SourceLive},
		"nobody's face":                       {of(true, testNow+1), "B7654321", -1, true, true, watchlist.SourceLive},
	} {
		w := newWorld()
		w.add(1, max(x.face, 0))
		w.named = []watchlist.EntryID{id(1)}
		w.nameScore["Name 1"], w.nameLLR["Name 1"] = 0.95, 4
		p := withName(probe())
		if x.face >= 0 {
			p = withName(withFace(probe()))
			p.Photos[0].Source = x.source
		}
		p.Documents = []watchlist.Document{{Type: "passport", Number: x.number}}
		w.entries[id(1)].Documents = []watchlist.Document{{Number: "other"}}
		c := w.config()
		c.Clearances = cleared{id(1): x.clearance}
		m, err := New(c)
		if err != nil {
			t.Fatal(err)
		}
		m.compare = w.comparators()
		lead, err := m.Match(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		if shown := len(lead.Candidates) == 1; shown != x.shown || len(lead.Suppressed) == 1 == x.shown || shown && (lead.Candidates[0].Cleared != nil) != x.marked {
			t.Errorf("%s: %+v, suppressed %v", name, lead.Candidates, lead.Suppressed)
		}
	}
}

// TestL23DiscreetAlert: who was ruled out for an entry that the first line is not shown raises
// no alert again unless the face is alike; the second line, which reads the mark, is shown
// the entry all the same.
func TestL23DiscreetAlert(t *testing.T) {
	for name, x := range map[string]struct {
		number          string
		face            float64
		second, alerted bool
	}{
		"ruled out, another face":                 {"B7654321", 0.1, false, false},
		"the wanted person with that document":    {"B7654321", 0.9, false, true},
		"a face that is hard to tell":             {"B7654321", 0.2, false, false},
		"a traveller whom nobody has looked at":   {"B7654329", 0.1, false, true},
		"ruled out, asked for by the second line": {"B7654321", 0.1, true, false},
	} {
		w := newWorld()
		w.add(1, x.face).Action = watchlist.ActionDiscreetCheck
		w.named = []watchlist.EntryID{id(1)}
		w.nameScore["Name 1"], w.nameLLR["Name 1"] = 0.95, 4
		p := withName(withFace(probe()))
		p.Photos[0].Source, p.FirstLine = watchlist.SourceLive, !x.second
		p.Documents = []watchlist.Document{{Type: "passport", Number: x.number}}
		w.entries[id(1)].Documents = []watchlist.Document{{Number: "other"}}
		c := w.config()
		c.Clearances = cleared{id(1): {Entry: id(1), Salt: []byte("s"), Marks: [][]byte{watchlist.MarkDocument([]byte("s"), id(1), "B7654321")}, Until: testNow + 1}}
		m, err := New(c)
		if err != nil {
			t.Fatal(err)
		}
		m.compare = w.comparators()
		lead, err := m.Match(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		if alerted := len(lead.Withheld) == 1; alerted != x.alerted || (len(lead.Candidates) == 1) != x.second || (len(lead.Suppressed) == 1) != (!x.alerted && !x.second) {
			t.Errorf("%s: withheld %v, shown %v, suppressed %v", name, lead.Withheld, lead.Candidates, lead.Suppressed)
		}
	}
}

// TestRuledOutMoreThanOnce: of several decisions on one traveller the officer is told that the
// wanted person uses their identity, whichever record comes first, else the last one.
func TestRuledOutMoreThanOnce(t *testing.T) {
	of := func(at int64, misused bool) watchlist.Clearance {
		return watchlist.Clearance{Entry: id(1), At: at, Misused: misused, Until: testNow + 1, Marks: [][]byte{watchlist.MarkDocument(nil, id(1), "B7654321")}}
	}
	shown := []watchlist.Document{{Number: "B7654321"}}
	for _, x := range []struct {
		known []watchlist.Clearance
		at    int64
	}{
		{nil, 0},
		{[]watchlist.Clearance{of(2, false), of(1, false)}, 2},
		{[]watchlist.Clearance{of(1, false), of(2, false)}, 2},
		{[]watchlist.Clearance{of(1, true), of(2, false)}, 1},
		{[]watchlist.Clearance{of(2, false), of(1, true)}, 1},
	} {
		got := pickClearance(x.known, &watchlist.Entry{}, shown, testNow)
		if (got != nil) != (x.at > 0) || got != nil && got.At != x.at {
			t.Errorf("%+v: told %+v, want that of %d", x.known, got, x.at)
		}
	}
}

// floored is a calibration that rests on few mates: it says no less than a floor.
type floored struct {
	*models.Calibration
	floor float64
}

func (f floored) LLR(score float64) float64 { return max(f.Calibration.LLR(score), f.floor) }

// TestClearlyAnother: a country's own calibration, of 30 mated pairs, protects a victim as
// the shipped one does, and shows a wanted person at no lower score.
func TestClearlyAnother(t *testing.T) {
	c, err := models.LoadCalibration(bytes.NewReader(models.EarlierCalibration(models.DlibModel)))
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range []struct {
		floor, score float64
		another      bool
	}{
		{-9, 0.05, true},
		{-9, 0.18, true},
		{-9, 0.2, false},
		{-9, 0.5, false},
		{-1, 0.05, true},
		{-1, 0.18, true},
		{-1, 0.2, false},
		{-1, 0.25, false},
		{-1, 0.5, false},
	} {
		if got := clearlyAnother(floored{c, x.floor}, x.score); got != x.another {
			t.Errorf("score %v, floor %v: %v", x.score, x.floor, got)
		}
	}
}

func TestInnocentIsClearedOnce(t *testing.T) {
	known := cleared{}
	d := newDesk(t, func(c *Config) { c.Clearances = known })
	clearFor := func(e *watchlist.Entry, misused bool) {
		marks := [][]byte{watchlist.MarkDocument(nil, e.ID, "B7654321")}
		known[e.ID] = watchlist.Clearance{Entry: e.ID, Marks: marks, Misused: misused, At: 7, Until: testNow + 1}
	}
	shows := func(p *watchlist.Probe) { p.Documents = passport("B7654321", "SEN") }
	live := func(p *watchlist.Probe) { photographed(p); p.Photos[0].Source = watchlist.SourceLive }
	want := func(what string, lead *watchlist.Lead, outcome string, line bool) {
		t.Helper()
		if got := asked(lead); got != outcome || (lead.Cleared != nil) != line {
			t.Errorf("%s: %q, cleared %v; want %q, %v", what, got, lead.Cleared, outcome, line)
		}
	}

	bare := d.list("Moussa DIOP", "1986-03-11")
	clearFor(bare, false)
	want("the cleared document", d.check("Moussa Diop", "1986-03-11", shows), "none", true)
	want("no document", d.check("Moussa Diop", "1986-03-11"), "refer 1:strong", false)
	want("at the second line", d.check("Moussa Diop", "1986-03-11", shows, func(p *watchlist.Probe) {
		p.Purpose, p.FirstLine = watchlist.PurposeSecondLine, false
	}), "none 1:weak", true)
	clearFor(bare, true)
	want("a misused identity, and no photo to tell", d.check("Moussa Diop", "1986-03-11", shows), "refer 1:strong", false)
	clearFor(bare, false)
	bare.Action = watchlist.ActionDiscreetCheck
	want("a discreet entry", d.check("Moussa Diop", "1986-03-11", shows), "none", false)

	pictured := d.list("Awa SECK", "1990-02-03", d.photo(0.25))
	clearFor(pictured, false)
	want("an entry with a photo", d.check("Awa Seck", "1990-02-03", shows), "need_more photo_of_traveller", true)
	want("the document's own photo", d.check("Awa Seck", "1990-02-03", shows, func(p *watchlist.Probe) {
		photographed(p)
		p.Photos[0].Source = watchlist.SourceDocument
	}), "need_more photo_of_traveller", true)
	want("and a face that is not alike", d.check("Awa Seck", "1990-02-03", shows, live), "none", true)
	d.faces[pictured.ID] = 0.8
	want("the wanted person with that document", d.check("Awa Seck", "1990-02-03", shows, live), "refer 2:strong", false)
}

func TestClearanceNeverCoversAListedDocument(t *testing.T) {
	const listed, misread, own = "A0123456", "AO123456", "B7654321"
	e := &watchlist.Entry{ID: id(1), Documents: []watchlist.Document{{Type: "passport", Number: listed}}}
	for name, x := range map[string]struct {
		cleared, shown           []string
		misused, byOwner, passes bool
	}{
		"an own document":          {cleared: []string{own}, shown: []string{own}, passes: true},
		"the listed document":      {cleared: []string{listed}, shown: []string{listed}, byOwner: true},
		"the listed one, misread":  {cleared: []string{misread}, shown: []string{misread}},
		"cleared and listed":       {cleared: []string{own}, shown: []string{own, listed}, misused: true, byOwner: true},
		"its holder, by another":   {cleared: []string{own, listed}, shown: []string{own}},
		"misused, by a supervisor": {cleared: []string{listed}, shown: []string{listed}, misused: true},
		"misused, by the owner":    {cleared: []string{listed}, shown: []string{listed}, misused: true, byOwner: true, passes: true},
	} {
		c := watchlist.Clearance{Entry: e.ID, Misused: x.misused, ByOwner: x.byOwner, Until: testNow + 1}
		for _, number := range x.cleared {
			c.Marks = append(c.Marks, watchlist.MarkDocument(nil, e.ID, number))
		}
		var shown []watchlist.Document
		for _, number := range x.shown {
			shown = append(shown, watchlist.Document{Type: "passport", Number: number})
		}
		if got := pickClearance([]watchlist.Clearance{c}, e, shown, testNow); (got != nil) != x.passes {
			t.Errorf("%s: the clearance applies: %t", name, got != nil)
		}
	}
}
