package condition

import (
	_ "embed" // the weights
	"encoding/json"
	"sync"

	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

// Features holds what each condition is judged by, under the name of its quality component.
type Features = map[string][]float64

//go:embed weights.json
var weights []byte

var loadModel = sync.OnceValue(func() (m map[string]Classifier) {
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
		scores[condition] = loadModel()[condition].Score(features)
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
