package condition

import "math"

// Classifier is a logistic regression, as a file of weights holds it.
type Classifier struct {
	Bias    float64   `json:"bias"`
	Weights []float64 `json:"weights"`
}

// Score returns a value from 0 to 1.
func (c Classifier) Score(features []float64) float64 {
	sum := c.Bias
	for i, feature := range features {
		sum += c.Weights[i] * feature
	}
	return 1 / (1 + math.Exp(-sum))
}
