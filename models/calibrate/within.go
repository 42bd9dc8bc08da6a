package calibrate

import (
	"errors"
	"math"

	"gonum.org/v1/gonum/mat"
)

// dampWithin shortens the directions of the whitened space in which photos of one person differ, such as those of age
// and light: it is within-class covariance normalisation, shrunk towards the identity. A direction with v times the mean
// variance within persons is divided by the root of 1 + strength*v. The templates' values begin at from.
func (t *transform) dampWithin(groups []Group, weights []float64, from int, strength float64) error {
	cov := mat.NewSymDense(t.keep, nil)
	for g, group := range groups {
		if weights[g] == 0 {
			continue
		}
		if err := t.addWithin(cov, group, from); err != nil {
			return err
		}
	}
	mean := mat.Trace(cov) / float64(t.keep)
	if mean == 0 {
		return nil // Nobody has two different photos.
	}
	var eigen mat.EigenSym
	if !eigen.Factorize(cov, true) {
		return errors.New("the covariance within persons has no eigenvalues")
	}
	factors := eigen.Values(nil)
	for i, v := range factors {
		factors[i] = 1 / math.Sqrt(1+strength*max(v, 0)/mean)
	}
	// Turning back after the scaling keeps the dimensions in the order of their variance.
	var vectors, damped mat.Dense
	eigen.VectorsTo(&vectors)
	damped.Product(&vectors, mat.NewDiagDense(t.keep, factors), vectors.T(), mat.NewDense(t.keep, t.dim, t.whitening))
	t.whitening = damped.RawMatrix().Data
	return nil
}

// addWithin adds to cov the sample covariance of each person's projected templates, so that all persons with several
// photos weigh the same.
func (t *transform) addWithin(cov *mat.SymDense, group Group, from int) error {
	photos, earlier := personsOf(group), map[string][]*mat.VecDense{}
	difference := mat.NewVecDense(t.keep, nil)
	for _, s := range group.Samples {
		n := float64(photos[s.Person])
		if n < 2 {
			continue
		}
		z, err := t.apply(s.Template[from : from+t.dim])
		if err != nil {
			return err
		}
		projected := mat.NewVecDense(t.keep, z)
		for _, other := range earlier[s.Person] {
			difference.SubVec(projected, other)
			cov.SymRankOne(cov, 1/(n*(n-1)), difference)
		}
		earlier[s.Person] = append(earlier[s.Person], projected)
	}
	return nil
}
