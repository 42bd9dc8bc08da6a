package condition

import (
	_ "embed" // the weights
	"encoding/json"
	"math"
	"sync"

	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

// Features holds what each condition is judged by, under the name of its quality component.
type Features = map[string][]float64

// classifier is a logistic regression.
type classifier struct {
	Bias    float64   `json:"bias"`
	Weights []float64 `json:"weights"`
}

// score returns a value from 0 to 1.
func (c classifier) score(features []float64) float64 {
	sum := c.Bias
	for i, feature := range features {
		sum += c.Weights[i] * feature
	}
	return 1 / (1 + math.Exp(-sum))
}

//go:embed weights.json
var weights []byte

var loadModel = sync.OnceValue(func() (m map[string]classifier) {
	if err := json.Unmarshal(weights, &m); err != nil {
		panic("condition: the embedded weights are damaged: " + err.Error())
	}
	return m
})

// Describe returns the features of a chip of dlib.ChipSide pixels a side.
func Describe(chip dlib.Pixels) Features { return halveChip(chip).describe() }

// Measure says how sure each condition of a chip is, from 0 to 1. A photo in colour is never taken for a photocopy.
func Measure(chip dlib.Pixels) map[string]float64 {
	scores := map[string]float64{}
	face := halveChip(chip)
	for condition, features := range face.describe() {
		scores[condition] = loadModel()[condition].score(features)
	}
	if face.hasColour() {
		scores[watchlist.ComponentPhotocopy] = 0
	} else if face.hasTwoTones() {
		scores[watchlist.ComponentPhotocopy] = 1
	}
	if face.hasPatternedCover() {
		scores[watchlist.ComponentMouthCover] = 1
	}
	return scores
}
