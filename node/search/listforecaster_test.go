package search

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"testing"

	"vigie/index/biographic"
	"vigie/index/face"
	"vigie/index/listing"
	"vigie/internal/testkit"
	"vigie/matcher"
	"vigie/matcher/eval"
	"vigie/models"
	"vigie/watchlist"
)

// forecastList is a list that a real matcher judges.
type forecastList struct {
	judgedList
	biographics *biographic.Index
	match       *matcher.Matcher
	targetFPIR  float64
}

func newForecastList(t testing.TB) *forecastList {
	l := &forecastList{biographics: biographic.New(), targetFPIR: 0.01}
	l.entries = map[watchlist.EntryID]*watchlist.Entry{}
	calibration, err := models.DefaultCalibration()
	must(t, err)
	l.match, err = matcher.New(matcher.Config{
		Gallery: emptyGallery{}, Names: noNames{}, Documents: noDocuments{}, Entries: struct{ matcher.Entries }{}, Encoder: nothing{},
		Biographics: l.biographics, Calibration: calibration, Strangers: calibration, Stamper: nothing{},
		Oldest: func() uint64 { return 0 }, Clock: func() int64 { return countedAt }, NewQueryID: func() watchlist.QueryID { return "q" },
		BaseRate: 1e-4, TargetFPIR: l.targetFPIR, TargetAskRate: 0.1, Country: "SEN", Logger: slog.New(slog.DiscardHandler),
		Tune: func(c *matcher.Config) { c.TargetFPIR = l.targetFPIR },
	})
	must(t, err)
	return l
}

type emptyGallery struct{ *face.Gallery }

func (emptyGallery) Size() int     { return 0 }
func (emptyGallery) Model() string { return models.DlibModel }

// write lists a person under a number, in place of whoever had it. One in four lacks a full date of birth, and one in five is a partner's.
func (l *forecastList) write(random *rand.Rand, number int, name string) (isFullyDated bool) {
	owner := watchlist.Country("SEN")
	if number%5 == 0 {
		owner = "MLI"
	}
	e := &watchlist.Entry{
		ID: watchlist.EntryID(fmt.Sprintf("%s-%06d", owner, number)), Origin: watchlist.Origin{Country: owner},
		Status: watchlist.StatusActive, ExpiresAt: countedAt + 1,
		Names: []watchlist.Name{{Full: name}}, Nationalities: []watchlist.Country{"SEN"},
	}
	born := watchlist.PartialDate{Year: 1960 + random.IntN(40), Month: 1 + random.IntN(12), Day: 1 + random.IntN(28)}
	switch random.IntN(8) {
	case 0:
		e.Parents.Father = "Oumar Ba"
	case 1:
		e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: born.Year}}}
	default:
		e.Births, isFullyDated = []watchlist.Birth{{From: born}}, true
	}
	l.put(e)
	_ = l.biographics.Apply([]watchlist.Change{{ID: e.ID, Entry: e}}, l.position.Load())
	return isFullyDated
}

// countPlainly judges every entry.
func (l *forecastList) countPlainly() (tallies map[watchlist.Country]AlertTally, floor float64) {
	tallies, forecast := map[watchlist.Country]AlertTally{}, l.match.ForecastAlerts()
	for _, e := range l.entries {
		found, tally := forecast(e), tallies[e.Origin.Country]
		row := listing.Row{Forecast: listing.Forecast{When: found.When, IsDisplaced: found.Displaced}}
		tally.Add(&row)
		tallies[e.Origin.Country], floor = tally, found.FloorOverBudget
	}
	return tallies, floor
}

func TestCountsEqualThePlainComputation(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	const size, steps = 3 * shortList, 8
	l, random, persons := newForecastList(t), rand.New(rand.NewPCG(1, 2)), eval.Names(1, size+steps)
	isFixed := map[int]bool{}
	for number, name := range persons[:size] {
		isFixed[number] = l.write(random, number, name)
	}
	a, judged := l.counter(), 0
	a.forecaster.begin = func() forecastFunc {
		forecast := l.match.ForecastAlerts()
		return func(e *watchlist.Entry) watchlist.AlertForecast {
			judged++
			return forecast(e)
		}
	}
	for step, name := range persons[size:] {
		// Every other write adds an entry, and the others replace one. The last rate is one that the floor alone exceeds.
		number := random.IntN(size) + step%2*size
		isFixed[number] = l.write(random, number, name)
		if l.targetFPIR *= 0.97; step == steps-1 {
			l.targetFPIR = 1e-6
		}
		judged = 0
		census, err := a.Count(t.Context(), -1)
		must(t, err)
		want, floor := l.countPlainly()
		for owner, tally := range want {
			if got := census.Groups[AlertGroup{Owner: watchlist.Origin{Country: owner}}]; got != tally {
				t.Errorf("step %d, %s: %+v, want %+v", step, owner, got, tally)
			}
		}
		if census.FloorOverBudget != floor || (floor > 0) != (step == steps-1) {
			t.Errorf("step %d: the floor is %g, want %g", step, census.FloorOverBudget, floor)
		}
		open := 0
		for _, is := range isFixed {
			if !is {
				open++
			}
		}
		if step > 0 && judged > open+2 {
			t.Errorf("step %d: %d entries were judged, and %d lack a full date", step, judged, open)
		}
	}
}
