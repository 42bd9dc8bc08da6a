package evalfaces

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"vigie/models"
	"vigie/models/calibrate"
)

// crowdOf are so many persons with some photos each, whose templates have nothing in
// common but the person.
func crowdOf(persons, photos int) *Set {
	r := rand.New(rand.NewPCG(7, uint64(persons)))
	set := &Set{Model: models.DlibModel, Excluded: calibrate.Pairs{}, Faults: calibrate.Pairs{}, Groups: []GroupSet{{Name: "all", Persons: persons}}}
	g := &set.Groups[0]
	for p := range persons {
		own := make([]float32, models.DlibDim)
		for i := range own {
			own[i] = float32(r.NormFloat64())
		}
		for range photos {
			x := make([]float32, len(own))
			for i := range x {
				x[i] = own[i] + 0.3*float32(r.NormFloat64())
			}
			g.Photos = append(g.Photos, PhotoResult{Person: fmt.Sprint("p", p), Template: x})
		}
	}
	return set
}

// A person who may be anybody else of the folder is searched in vain: that search
// tells nothing, and the report can be written.
func TestNobodyToCompareWith(t *testing.T) {
	for name, c := range map[string]struct{ persons, alone, searches int }{
		"one of five":     {5, 1, 4},
		"everybody":       {5, 5, 0},
		"a large folder":  {growthPersons, growthPersons, 0},
		"nobody excluded": {5, 0, 5},
	} {
		set := crowdOf(c.persons, 2)
		for i := range c.alone {
			for k := range c.persons {
				if i != k {
					set.Excluded.Add(fmt.Sprint("p", i), fmt.Sprint("p", k))
				}
			}
		}
		r, err := Evaluate(set, calibration(t), nil)
		if err != nil {
			t.Fatal(err)
		}
		var b bytes.Buffer
		if err := r.WriteJSON(&b); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if r.Pooled.NonMatedSearches != c.searches || r.Pooled.MatedSearches != c.persons {
			t.Errorf("%s: %d non-mated and %d mated searches", name, r.Pooled.NonMatedSearches, r.Pooled.MatedSearches)
		}
	}
}

// In a small group all look-alikes may be those of one person: without that person
// there are none, and the interval tells so in numbers.
func TestLookAlikesOfOnePerson(t *testing.T) {
	r := rand.New(rand.NewPCG(8, 8))
	s := make(strangers, 40)
	for i := range s {
		s[i] = make([]float64, len(s))
		for j := range s[i] {
			s[i][j] = 0.1 * r.Float64()
		}
		s[i][i] = math.NaN()
	}
	for _, j := range []int{8, 20} {
		s[3][j], s[j][3] = 0.3, 0.31
	}
	row := s.row(calibration(t), 0.01, 99)
	if _, err := json.Marshal(row); err != nil || row.Interval == nil || row.FPIR < row.Interval[0] || row.FPIR > row.Interval[1] {
		t.Errorf("%v: %.4f in %.4f", err, row.FPIR, row.Interval)
	}
}

// Groups whose persons are counted from 1 hold different people: none is taken for the
// mate of his namesake, and the pool has them all.
func TestNamesakesOfSeveralGroups(t *testing.T) {
	dir := t.TempDir()
	for at, group := range []string{"east", "west"} {
		for p := range 30 {
			for photo := range 2 {
				write(t, dir, fmt.Sprintf("%s/%d/%d.jpg", group, p+at, photo), fmt.Sprint(1000*at+p, photo))
			}
		}
	}
	write(t, dir, "exclude.csv", "5,7\n")
	set, err := Load(t.Context(), dir, fake{}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	r, err := Evaluate(set, calibration(t), nil)
	if err != nil {
		t.Fatal(err)
	}
	if p := r.Pooled; p.GallerySize != 60 || p.MatedSearches != 60 || *p.Rank1 != 1 || r.Groups["west"].ImpostorPairs != 60*58/2-4 {
		t.Errorf("gallery %d, %d mated searches, rank 1 %v, %d pairs of strangers in the west", p.GallerySize, p.MatedSearches, *p.Rank1, r.Groups["west"].ImpostorPairs)
	}
	// 0 is in the east alone, 30 in the west.
	if !strings.Contains(r.Markdown(), "29 names of persons stand in several groups") || !set.Excluded[[2]string{"east/5", "west/7"}] || set.Groups[0].Photos[0].Person != "0" {
		t.Errorf("%v", r.Notes)
	}
}
