package face

import (
	"image"
	"math"
	"math/cmplx"

	"vigie/matcher/face/dlib"
	"vigie/matcher/face/onnx"
)

const (
	// closeSide is the side of the cut in which YuNet looks at one face again. The face's box takes half of it.
	closeSide = 128
	// faintFace is the score that suffices there, since the face was found before.
	faintFace = 0.2
	// leaning is the roll, in radians, from which the cut is turned upright for one more look.
	leaning = 0.2
	// astray is how far one of dlib's landmarks may lie from where YuNet expects it, in sides of the box.
	astray = 0.1
)

// chipPoints are the places of dlib's landmarks in its chip.
var chipPoints = [5]complex128{110.96 + 46.35i, 89.61 + 47.90i, 37.06 + 46.37i, 58.41 + 47.91i, 74.01 + 87.78i}

// align finds the landmarks of the face in a box, cuts dlib's chip and measures its quality. With YuNet, dlib's landmarks are
// used only where both agree: a veil, sunglasses or a turned head lead them astray.
func (j *job) align(worker encoder, p view, box image.Rectangle) (*aligned, error) {
	face := &aligned{seen: p.Pixels, box: box}
	alignByDlib := func() (err error) {
		if face.Aligned, err = worker.Align(p.Pixels, box); err == nil {
			j.measureQuality(face, p) // They mostly agree, so this does not wait for YuNet.
		}
		return err
	}
	if !j.usesYuNet() {
		return face, alignByDlib()
	}
	var byYuNet *onnx.Face
	err := runTogether(alignByDlib, func() (err error) {
		byYuNet, err = j.engine.findLandmarks(p.rgb, box)
		return err
	})
	if err != nil {
		return nil, err
	}
	if byYuNet == nil {
		return nil, errNoFace()
	}
	face.byYuNet = byYuNet
	expected, misfit := convertLandmarks(byYuNet.Points), 0.0
	for i, at := range expected {
		misfit = max(misfit, cmplx.Abs(at-toComplex(face.Points[i])))
	}
	if misfit > astray*float64(box.Dx()) {
		for i, at := range expected {
			face.Points[i] = roundPoint(at)
		}
		face.Chip = p.cutSquare(fitPlacement(chipPoints, expected), dlib.ChipSide).Pixels
		face.even = face.Chip
		j.measureQuality(face, p)
	}
	return face, nil
}

// measureQuality sets the sample's quality components. The time before it counts as aligning.
func (j *job) measureQuality(face *aligned, seen view) {
	j.lap(StageAlign)
	w, h := j.head.upright()
	j.sample.Quality = qualityOf(poseOf(face.Points, seen, w, h), lightOf(face.Chip))
	addConditions(&j.sample.Quality, face.Chip, seen.Pixels, face.box)
	j.lap(StageQuality)
}

// findLandmarks has YuNet look at the face in a box at one size and upright, whatever it is in the picture. It returns
// nil if YuNet sees no face there.
func (e *Engine) findLandmarks(p rgb, box image.Rectangle) (*onnx.Face, error) {
	step := 2 * float64(box.Dx()) / closeSide
	face, err := e.lookClosely(p, toComplex(box.Min.Add(box.Max))/2, complex(step, 0))
	if err != nil || face == nil {
		return nil, err
	}
	at := face.Points
	if roll := cmplx.Phase((at[3] + at[4] - at[0] - at[1]) / 1i); math.Abs(roll) > leaning {
		if upright, err := e.lookClosely(p, findCentre(at), cmplx.Rect(step, roll)); err != nil || upright != nil {
			return upright, err
		}
	}
	return face, nil
}

// lookClosely returns the face in the middle of a cut, or nil. Its landmarks are those in the picture, and its size that in the cut.
func (e *Engine) lookClosely(p rgb, centre, step complex128) (*onnx.Face, error) {
	const middle = closeSide / 2 * (1 + 1i)
	place := placement{origin: centre - step*middle, step: step}
	faces, err := e.yunet.Detect(onnx.Picture(p.cutSquare(place, closeSide).Pixels), faintFace)
	for _, f := range faces {
		if cmplx.Abs(findCentre(f.Points)-middle) < closeSide/6 {
			for i, at := range f.Points {
				f.Points[i] = place.locate(at)
			}
			return &onnx.Face{Points: f.Points, Score: f.Score, Size: f.Size}, nil
		}
	}
	return nil, err
}

// convertLandmarks returns where dlib's landmarks lie in a face with YuNet's. The weights are a least-squares fit on
// portraits and press photos.
func convertLandmarks(at onnx.Landmarks) (points [5]complex128) {
	middle := (at[0] + at[1]) / 2
	across, nose, mouth := at[1]-at[0], at[2]-middle, (at[3]+at[4])/2-middle
	for i, w := range [5][3]complex128{
		{0.654, -0.159, 0.104}, {0.270, -0.055, 0.046}, {-0.709, -0.317, 0.163}, {-0.326, -0.135, 0.079}, {-0.048, 0.632, 0.345},
	} {
		points[i] = middle + w[0]*across + w[1]*nose + w[2]*mouth
	}
	return points
}
