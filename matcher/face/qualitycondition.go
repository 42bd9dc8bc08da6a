package face

import (
	"image"
	"maps"
	"slices"

	"vigie/matcher/face/condition"
	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

// addConditions adds the components that tell covers, poor light, blur and photocopies. box is the face's in photo.
func addConditions(q *watchlist.FaceQuality, chip, photo dlib.Pixels, box image.Rectangle) {
	add := func(name string, value, goodness float64) {
		q.Components = append(q.Components, makeComponent(name, value, goodness))
	}
	lighting := condition.MeasureLighting(chip, photo, box)
	add(watchlist.ComponentSceneLight, lighting.Scene, lighting.Scene)
	add(watchlist.ComponentFaceContrast, lighting.Contrast, lighting.Contrast)
	scores := condition.Measure(chip)
	for _, name := range slices.Sorted(maps.Keys(scores)) {
		add(name, scores[name], 1-scores[name])
	}
}

// makeComponent returns a component whose goodness goes from 0 to 1.
func makeComponent(name string, value, goodness float64) watchlist.QualityComponent {
	return watchlist.QualityComponent{Name: name, Value: rounded(value), Score: whole(100 * goodness)}
}

// conditionRules raise a flag when a component is outside its bounds. What helps most comes first: without light, nothing else
// can be judged, and blur lowers the contrast too. docs/benchmarks/faces.md has the measurements.
var conditionRules = []struct {
	flag, component string
	least, most     float64
}{
	{watchlist.FlagTooDark, watchlist.ComponentSceneLight, 0.53, 1},
	{watchlist.FlagMouthCovered, watchlist.ComponentMouthCover, 0, 0.75},
	{watchlist.FlagEyesCovered, watchlist.ComponentEyesCover, 0, 0.15},
	{watchlist.FlagBlurred, watchlist.ComponentBlur, 0, 0.12},
	{watchlist.FlagBacklit, watchlist.ComponentFaceContrast, 0.35, 1},
	{watchlist.FlagPhotocopied, watchlist.ComponentPhotocopy, 0, 0.9},
	{watchlist.FlagStretched, watchlist.ComponentProportions, 0.65, 0.93},
	{watchlist.FlagBystander, watchlist.ComponentBystander, 0, rival},
}

// findConditions returns the flags of the conditions that a face is in. A component that was not measured raises none.
func findConditions(q *watchlist.FaceQuality) (flags []string) {
	for _, rule := range conditionRules {
		if c, measured := q.Component(rule.component); measured && (c.Value < rule.least || c.Value > rule.most) {
			flags = append(flags, rule.flag)
		}
	}
	return flags
}

// mayBePhotocopy is enough to flag a reference. FlagPhotocopied asks for more, since a traveller is never a photocopy, and a
// black-and-white camera would raise the cue at every try.
func mayBePhotocopy(q *watchlist.FaceQuality) bool {
	c, _ := q.Component(watchlist.ComponentPhotocopy)
	return c.Value > 0.1
}

// DescribeConditions returns the features of a chip by which covers, blur and photocopies are told, by the name of their quality
// component. It serves to fit the weights.
func DescribeConditions(chip dlib.Pixels) map[string][]float64 { return condition.Describe(chip) }
