package face

import (
	"math"

	"vigie/watchlist"
)

// The unified quality score says how well a face can be recognised, whatever is wrong with its photo. It asks a network that has only
// learnt faces how sure it is, and so needs no list of faults. No second encoder has a part in it. docs/benchmarks/faces.md has the
// measurements.

// scale turns a measure into the unified score. limit gives watchlist.LeastUnifiedScore, and spread is that among clean portraits.
type scale struct{ limit, spread float64 }

var (
	// confidenceScale is for YuNet's score at its close look, where every face has one size and is upright.
	confidenceScale = scale{limit: 0.909, spread: 0.007}
	// agreementScale is for the cosine between dlib's encodings of two cuts of a face, one of them mirrored.
	agreementScale = scale{limit: 0.984, spread: 0.003}
)

func (s scale) rate(measure float64) watchlist.QualityComponent {
	score := math.Floor(100 * sigmoid(measure, s.limit, s.spread))
	return watchlist.QualityComponent{Name: watchlist.ComponentUnified, Value: rounded(measure), Score: max(1, whole(score))}
}

// addDetection adds what YuNet has found to the sample's quality.
func (j *job) addDetection(face *aligned) {
	q := &j.sample.Quality
	switch found := face.byYuNet; {
	case found != nil:
		proportions := real(found.Size) / imag(found.Size)
		q.Components = append(q.Components, confidenceScale.rate(found.Score),
			makeComponent(watchlist.ComponentProportions, proportions, 1-2*math.Abs(proportions-usualProportions)),
			makeComponent(watchlist.ComponentBystander, j.bystander, 1-j.bystander))
	case j.isUnseen:
		q.Components = append(q.Components, confidenceScale.rate(0))
	}
}

// usualProportions is the width of YuNet's box over its height.
const usualProportions = 0.76

// addAgreement gives a sample that YuNet has not rated its unified score. It compares one crop with the mirrored first chip.
func (j *job) addAgreement(found *encodings, with crop) {
	q := &j.sample.Quality
	if q.IsRated() {
		return
	}
	agreement := 0.0
	if found[with] != [128]float32{} && found[cropChipMirror] != [128]float32{} { // go-face may see the face in one picture only.
		mirrored := found.join([]crop{cropChipMirror})
		for i, value := range found.join([]crop{with}) {
			agreement += float64(value) * float64(mirrored[i])
		}
	}
	q.Components = append(q.Components, agreementScale.rate(agreement))
}
