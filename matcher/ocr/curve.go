package ocr

// halfRow is half the length of the longest row, in columns. A curve's variable is scaled by it.
const halfRow = 22

// maxTerms is the most coefficients of a curve, and the most unknowns that solve takes.
const maxTerms = 5

// curve is a polynomial of the column.
type curve struct {
	origin float64
	terms  [maxTerms]complex128
}

// knot is a measured value of a curve.
type knot struct {
	column, weight float64
	value          complex128
}

func (c *curve) at(column float64) (value complex128) {
	t := complex((column-c.origin)/halfRow, 0)
	for i := maxTerms - 1; i >= 0; i-- {
		value = value*t + c.terms[i]
	}
	return value
}

// fitCurve fits a polynomial by weighted least squares. It has a term for each stiffness, which
// pulls that term towards zero as a knot of such a weight would.
func fitCurve(knots []knot, origin float64, stiffness ...float64) curve {
	var normal matrix
	var xs, ys vector
	for _, k := range knots {
		powers := vector{1}
		for i := 1; i < len(stiffness); i++ {
			powers[i] = powers[i-1] * (k.column - origin) / halfRow
		}
		for i := range stiffness {
			for j := range stiffness {
				normal[i][j] += k.weight * powers[i] * powers[j]
			}
			xs[i] += k.weight * powers[i] * real(k.value)
			ys[i] += k.weight * powers[i] * imag(k.value)
		}
	}
	for i, s := range stiffness {
		normal[i][i] += s
	}
	xs, ys = solve(normal, xs), solve(normal, ys)
	c := curve{origin: origin}
	for i := range stiffness {
		c.terms[i] = complex(xs[i], ys[i])
	}
	return c
}

type (
	vector [maxTerms]float64
	matrix [maxTerms]vector
)

// solve solves normal equations by Gauss-Jordan elimination. An unknown that they leave open is 0.
// It allocates nothing, since it runs for every cell.
func solve(m matrix, v vector) (x vector) {
	const negligible = 1e-12
	for i := range maxTerms {
		if m[i][i] < negligible {
			continue
		}
		for j := range maxTerms {
			if j == i {
				continue
			}
			factor := m[j][i] / m[i][i]
			for k := range maxTerms {
				m[j][k] -= factor * m[i][k]
			}
			v[j] -= factor * v[i]
		}
	}
	for i := range maxTerms {
		if m[i][i] >= negligible {
			x[i] = v[i] / m[i][i]
		}
	}
	return x
}
