package calibrate

import (
	"fmt"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
)

// addDegraded adds to cov the mean square of what poor conditions change in a template. Whitening then shortens those
// directions, so that two strangers do not match because both wear sunglasses. The templates' values begin at from.
func addDegraded(cov *mat.SymDense, groups []Group, from int) error {
	dim := cov.SymmetricDim()
	var changes []float64
	for _, group := range groups {
		for _, s := range group.Samples {
			for _, degraded := range s.Degraded {
				change, err := subtractUnits(degraded[from:from+dim], s.Template[from:from+dim])
				if err != nil {
					return fmt.Errorf("group %s: %w", group.Name, err)
				}
				changes = append(changes, change...)
			}
		}
	}
	if n := len(changes) / dim; n > 0 {
		cov.SymRankK(cov, 1/float64(n), mat.NewDense(n, dim, changes).T())
	}
	return nil
}

// subtractUnits gives a minus b, each scaled to unit norm.
func subtractUnits(a, b []float32) ([]float64, error) {
	x, err := unit(a)
	if err != nil {
		return nil, err
	}
	y, err := unit(b)
	if err != nil {
		return nil, err
	}
	floats.Sub(x, y)
	return x, nil
}
