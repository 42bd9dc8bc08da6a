package desk

import (
	"strings"
	"testing"

	"vigie/matcher/eval"
)

// TestGoalsGoByTheWorstRow: a goal is judged by the worst list that it holds for.
func TestGoalsGoByTheWorstRow(t *testing.T) {
	r := Report{
		Rows: []Row{
			{series: series{Names: namesOfficials}, Entries: 2000, Innocent: Count{5, 1000}, Year: Count{97, 100}},
			{series: series{Names: namesUnfitted}, Entries: 2000, Innocent: Count{13, 1000}, Year: Count{96, 100}},
			{series: series{Names: namesOfficials, Target: strictTarget}, Entries: 2000, Year: Count{50, 100}, Hidden: Count{1, 100}},
			{series: series{Names: namesMinority}, Entries: 2000, Innocent: Count{19, 1000}, Year: Count{10, 100}},
		},
	}
	for what, want := range map[string]struct {
		value   float64
		reached bool
	}{
		"referred, by papers":  {0.013, false},
		"minority's innocents": {0.019, true},
		"with a year":          {0.96, true},
		"hidden":               {0.01, false},
	} {
		found := 0
		for _, g := range r.Goals() {
			if !strings.Contains(g.What, what) {
				continue
			}
			if found++; g.Value == nil || *g.Value < want.value-1e-9 || *g.Value > want.value+1e-9 || g.Reached != want.reached {
				t.Errorf("%s: %+v, want %+v", what, g, want)
			}
		}
		if found != 1 {
			t.Errorf("%d goals about %q", found, what)
		}
	}
}

// TestPairGoals: the pair of encoders is judged by its worst list, and intervals count each person once.
func TestPairGoals(t *testing.T) {
	r := PairReport{Report{Splits: 3, Rows: []Row{
		{Entries: 200, InnocentWithPhoto: Count{11, 1000}, Photo: Count{300, 300}, FalsePapers: Count{285, 300}},
		{Entries: 2000, InnocentWithPhoto: Count{9, 1000}, Photo: Count{297, 300}, FalsePapers: Count{252, 300}},
	}}}
	goals := r.Goals()
	for i, want := range []float64{0.011, 0.99, 0.84} {
		if g := goals[i]; *g.Value != want || g.Reached != (i < 2) {
			t.Errorf("%s: %v, reached %v", g.What, *g.Value, g.Reached)
		}
	}
	if low, _ := eval.WilsonInterval(0.84, 100); goals[2].Interval[0] != low {
		t.Errorf("the interval is %v", *goals[2].Interval)
	}
}
