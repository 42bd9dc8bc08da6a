package matcher

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"vigie/watchlist"
)

// TestL18Minors: an entry about a minor is found by name and document, by face only where
// that was decided and at a stricter threshold, and is shown to the second line alone.
func TestL18Minors(t *testing.T) {
	world := func(minors, face float64, born ...int) *Matcher {
		w := newWorld()
		e := w.add(1, face)
		for _, year := range born {
			e.Births = append(e.Births, watchlist.Birth{From: watchlist.PartialDate{Year: year}})
		}
		w.nameScore["Name 1"], w.nameLLR["Name 1"], w.named = 0.95, 2, []watchlist.EntryID{id(1)}
		c := w.config()
		c.Rules = func() watchlist.SearchRules { return watchlist.SearchRules{TargetFPIR: 0.01, MinorsFPIR: minors} }
		m, err := New(c)
		if err != nil {
			t.Fatal(err)
		}
		m.compare = w.comparators()
		return m
	}
	for name, c := range map[string]struct {
		minors, face float64
		born         []int
		byFace       bool
		hidden       bool
	}{
		"grown up":                      {0, 0.6, []int{1990}, true, false},
		"of unknown age":                {0, 0.6, nil, true, false},
		"grown up by one of two dates":  {0, 0.6, []int{2012, 1990}, true, false},
		"minor":                         {0, 0.9, []int{2012}, false, true},
		"minor, decided, alike":         {0.0001, 0.6, []int{2012}, false, true},
		"minor, decided, much alike":    {0.0001, 0.9, []int{2012}, true, true},
		"18 this year, on a day unsaid": {0, 0.9, []int{2009}, false, true},
	} {
		m := world(c.minors, c.face, c.born...)
		for _, first := range []bool{false, true} {
			find := func(p watchlist.Probe) []watchlist.Candidate {
				p.FirstLine = first
				lead, err := m.Match(t.Context(), p)
				if err != nil {
					t.Fatal(err)
				}
				if first && c.hidden {
					if len(lead.Candidates) != 0 {
						t.Errorf("%s: the first line is shown %+v", name, lead.Candidates)
					}
					return lead.Withheld
				}
				return lead.Candidates
			}
			if got := len(find(withFace(probe()))) == 1; got != c.byFace {
				t.Errorf("%s: found by face %v, want %v", name, got, c.byFace)
			}
			if got := find(withName(probe())); len(got) != 1 {
				t.Errorf("%s: by name %+v", name, got)
			}
		}
	}
	// Cut off, nobody else would hear of the child.
	w := newWorld()
	w.cutOff, w.nameScore["Name 1"], w.nameLLR["Name 1"], w.named = true, 0.95, 2, []watchlist.EntryID{id(1)}
	e := w.add(1, 0.6)
	e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 2012}}}
	for _, action := range []watchlist.Action{watchlist.ActionLocate, watchlist.ActionDiscreetCheck} {
		e.Action = action
		p := withName(probe())
		p.FirstLine = true
		lead, err := w.matcher(t).Match(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		if shown := action != watchlist.ActionDiscreetCheck; (len(lead.Candidates) == 1) != shown || (len(lead.Withheld) == 0) != shown || (len(lead.Cues) == 1 && lead.Cues[0].Code == CueMinorCutOff) != shown {
			t.Errorf("a minor at a post that is cut off, %s: %+v", action, lead)
		}
	}
	// On a list of one face, a score that says nothing reaches the threshold.
	w = newWorld()
	w.add(1, 0.6).Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 2012}}}
	c := w.config()
	c.Calibration = fixedLLR{fakeCalibration{w}, -0.1}
	short, err := New(c)
	if err != nil {
		t.Fatal(err)
	}
	short.compare = w.comparators()
	if lead, err := short.Match(t.Context(), withFace(probe())); err != nil || len(lead.Candidates) != 0 {
		t.Errorf("a minor is found by face on a short list: %+v %v", lead, err)
	}
	// A face that differs still speaks against a namesake.
	m := world(0, 0.1, 2012)
	if lead, err := m.Match(t.Context(), withName(withFace(probe()))); err != nil || len(lead.Candidates) != 1 || len(lead.Candidates[0].ContradictedBy) != 1 {
		t.Errorf("%+v %v", lead, err)
	}
}

func TestForecastSaysWhatASearchByFaceWouldDo(t *testing.T) {
	weaken := func(e *watchlist.Entry, _ *Config) {
		e.Faces[0].Quality.Flags = []string{watchlist.FlagLowQualityReference}
	}
	for want, change := range map[watchlist.FaceCondition]func(*watchlist.Entry, *Config){
		watchlist.FaceGood:      func(*watchlist.Entry, *Config) {},
		watchlist.FaceWeak:      weaken,
		watchlist.FaceNoPhoto:   func(e *watchlist.Entry, _ *Config) { e.Faces[0].Model = watchlist.PictureOnly },
		watchlist.FaceSuspended: func(_ *watchlist.Entry, c *Config) { c.FacesOff = func() bool { return true } },
		watchlist.FaceOfMinor: func(e *watchlist.Entry, _ *Config) {
			e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 2012}}}
		},
	} {
		w := newWorld()
		e := w.add(1, 0.9)
		c := w.config()
		e.Faces = []watchlist.Face{{Model: c.Gallery.Model()}}
		change(e, &c)
		m, err := New(c)
		if err != nil {
			t.Fatal(err)
		}
		if got := m.forecastFaces(e); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestOfficerFetchesTheSupervisorForAMinor(t *testing.T) {
	d := newDesk(t)
	year := time.UnixMilli(d.matcher.c.Clock()).Year()
	aged := func(age int) string { return fmt.Sprint(year-age, "-03-14") }
	withPassport := func(p *watchlist.Probe) { p.Documents = passport("A01234567", "SEN") }
	child := d.list("Tekleab WOLDEZGHI", aged(15), func(e *watchlist.Entry) { e.Documents = passport("A01234567", "SEN") })
	d.list("Mamadou DIALLO", aged(14)[:4], childOf("Alpha", "Kadiatou BARRY"))
	d.list("Zerbin WXOHALT", aged(22)[:4], d.photo(0.9), func(e *watchlist.Entry) { e.Births[0].To.Year = year - 17 })
	want := func(what string, lead *watchlist.Lead, outcome string, callsSupervisor bool) {
		t.Helper()
		d.wantAsked(what, lead, outcome)
		hasCue := slices.ContainsFunc(lead.Cues, func(c watchlist.Cue) bool { return c.Code == watchlist.CueFetchSupervisor })
		if hasCue != callsSupervisor || callsSupervisor && len(lead.Withheld) == 0 {
			t.Errorf("%s: cues %v, withheld %d", what, lead.Cues, len(lead.Withheld))
		}
	}

	want("his own papers", d.check("Tekleab Woldezghi", aged(15), withPassport), "refer", true)
	want("his passport's number alone", d.check("", "", withPassport), "refer", true)
	want("his passport with an adult's date", d.check("Tekleab Woldezghi", aged(19), withPassport), "refer 1:strong", false)
	if lead := d.check("Tekleab Woldezghi", aged(19)); len(lead.Candidates) > 0 {
		t.Errorf("a typed date opens a child's entry: %s", asked(lead))
	}
	want("a namesake is asked", d.check("Mamadou Diallo", aged(16)), "need_more parents_of_traveller", false)
	want("and answers", d.check("Mamadou Diallo", aged(16), namesParents("Alpha", "Kadiatou Barry")), "refer", true)
	want("or cannot", d.check("Mamadou Diallo", aged(16), cannotAnswer(questionOrder...)), "refer", true)
	want("a range, and a minor's date", d.check("Zerbin Wxohalt", aged(17)), "refer", true)
	want("a range, and an adult's date", d.check("Zerbin Wxohalt", aged(22)), "refer 3:possible", false)
	want("an adult's face within the range", d.check("", aged(22), photographed), "refer 3:possible", false)
	want("an older adult's face", d.check("", aged(40), photographed), "none", false)
	child.Action = watchlist.ActionDiscreetCheck
	want("a discreet check", d.check("Tekleab Woldezghi", aged(15), withPassport), "none", false)
}
