package evalfaces

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"vigie/internal/testkit"
	"vigie/models"
	"vigie/models/calibrate"
)

// encodeMadeUp returns the templates of made-up persons with two photos each, which differ by noise. The copies differ by poorNoise.
func encodeMadeUp(persons int, noise, poorNoise float64) *encoded {
	random := rand.New(rand.NewPCG(7, 7))
	shake := func(base []float32, by float64) []float32 {
		out := slices.Clone(base)
		for i := range out {
			out[i] += float32(by * random.NormFloat64())
		}
		return out
	}
	e := &encoded{set: &Set{Model: models.DlibModel, Groups: []GroupSet{{Name: models.Ungrouped}}}}
	for i := range persons {
		person, look := fmt.Sprint(i), shake(make([]float32, models.DlibDim), 1)
		poor := copies{}
		for _, condition := range triedConditions[1:] {
			poor[condition] = shake(look, poorNoise)
		}
		e.set.files = append(e.set.files, photoFile{person: person}, photoFile{person: person})
		e.copies = append(e.copies, nil, poor)
		for _, template := range [][]float32{look, shake(look, noise)} {
			e.photos = append(e.photos, PhotoResult{Person: person, Template: template, Probe: template})
		}
	}
	return e
}

func TestVerdicts(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	calibration, err := models.DefaultCalibration()
	if err != nil {
		t.Fatal(err)
	}
	for want, c := range map[string]Contest{
		VerdictBetter: {encodeMadeUp(60, 1, 3), encodeMadeUp(60, 5, 3), calibration},
		VerdictWorse:  {encodeMadeUp(60, 1, 6), encodeMadeUp(60, 1, 1), calibration},
		VerdictMixed:  {encodeMadeUp(60, 1, 6), encodeMadeUp(60, 6, 1), calibration},
		VerdictAlike:  {encodeMadeUp(100, 2, 3), encodeMadeUp(100, 2, 3), calibration},
		VerdictTooFew: {encodeMadeUp(30, 0.5, 0.5), encodeMadeUp(30, 0.6, 0.6), calibration},
	} {
		r, err := c.Compare(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if clean := r.Rows[0]; r.Verdict != want || clean.Candidate.FalseLeads != clean.Refitted.FalseLeads || clean.Candidate.Missed.High == 0 {
			t.Errorf("want %s: %+v", want, r)
		}
	}
}

// A fit that had seen the persons would pull each one's two photos together, although they have nothing in common.
func TestAFitGainsNothingOnThePersonsCompared(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	e := encodeMadeUp(40, 1000, 1000)
	e.Parts = []calibrate.Part{{Model: models.DlibModel, Dim: models.DlibDim, Weight: 1, Within: 10}}
	results, err := newSearcher(e).searchUnseen(t.Context())
	mean := 0.0
	for _, r := range results {
		mean += r[0].own / float64(len(results))
	}
	if err != nil || math.Abs(mean) > 0.1 {
		t.Errorf("mates score %.2f on average: %v", mean, err)
	}
}

func TestAFolderNeedsNoGroups(t *testing.T) {
	dir := t.TempDir()
	for _, path := range []string{"a/1.jpg", "a/2.JPG", "a/old/3.jpg", "b|c/1.png", excludeFile} {
		write(t, dir, path, "x")
	}
	l, err := listPhotos(dir)
	want := []member{{"a", models.Ungrouped, 0, 1}, {"b|c", models.Ungrouped, 2, 2}}
	if err != nil || !slices.Equal(listMembers(l.files), want) || l.ignored.total() != 1 {
		t.Errorf("%+v, %v", l, err)
	}
}
