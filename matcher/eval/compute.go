package eval

// Dot is the dot product, summed in float64. Of two unit vectors it is their cosine.
func Dot(a, b []float32) (sum float64) {
	b = b[:len(a)]
	for i, v := range a {
		sum += float64(v) * float64(b[i])
	}
	return sum
}

// GroupBy gathers the items that have the same key. Groups and items keep the order in which they first appear.
func GroupBy[T any, K comparable](items []T, key func(T) K) (groups [][]T) {
	at := map[K]int{}
	for _, item := range items {
		k := key(item)
		if _, ok := at[k]; !ok {
			at[k], groups = len(groups), append(groups, nil)
		}
		groups[at[k]] = append(groups[at[k]], item)
	}
	return groups
}

// Interpolate reads a picture of w by h pixels between its pixels, bilinearly. Beyond the edge it goes on as the edge is.
func Interpolate(x, y float64, w, h int, pixel func(x, y int) uint8) float64 {
	x, y = min(max(x, 0), float64(w-1)), min(max(y, 0), float64(h-1))
	x0, y0 := int(x), int(y)
	x1, y1 := min(x0+1, w-1), min(y0+1, h-1)
	fx, fy := x-float64(x0), y-float64(y0)
	upper := (1-fx)*float64(pixel(x0, y0)) + fx*float64(pixel(x1, y0))
	lower := (1-fx)*float64(pixel(x0, y1)) + fx*float64(pixel(x1, y1))
	return (1-fy)*upper + fy*lower
}

// ChooseProbe returns a photo's probe template, which is nil where it equals the reference template.
func ChooseProbe(reference, probe []float32) []float32 {
	if probe == nil {
		return reference
	}
	return probe
}

// ProjectBoth projects a photo's two templates. A nil probe equals the reference.
func ProjectBoth(project func([]float32) ([]float32, error), reference, probe []float32) (_, _ []float32, err error) {
	if reference, err = project(reference); err == nil && probe != nil {
		probe, err = project(probe)
	}
	return reference, ChooseProbe(reference, probe), err
}
