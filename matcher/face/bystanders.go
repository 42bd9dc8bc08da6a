package face

import (
	"image"
	"slices"

	"vigie/matcher/face/dlib"
)

// These are the shares of the subject's side below which another face is a bystander's.
const (
	farBehind     = 0.6  // anywhere
	behindCloseUp = 0.8  // beside a subject that has the middle and a third of the picture
	headCut       = 0.95 // beside such a subject if the edge cuts the head, and beside any in the middle if it cuts the face
	faceCut       = 1.25 // beside a subject in the middle, if the edge cuts the face as far as an eye
)

// rival is the share of the subject's side from which a dropped face may be the one that was meant. The photo then rules nobody out.
const rival = 0.9

// usableFace is the side, in a view of searchSize, from which a face in the background may be the one to enrol.
const usableFace = 80

// dropBystanders returns the subject alone if every other face is behind it or cut by the edge, and otherwise the faces
// as they came, the largest first. The subject is the face in the middle, or else the largest. Of two persons who pose
// side by side, neither is in the middle.
func (j *job) dropBystanders(found []dlib.Detection, seen view) []dlib.Detection {
	if len(found) < 2 {
		return found
	}
	whole := image.Rect(0, 0, seen.W, seen.H)
	middle, isCloseUp := findMiddleFace(found, seen)
	subject := found[max(middle, 0)]
	for _, f := range found {
		side, limit := f.Box.Dx(), farBehind
		switch {
		case f == subject:
			continue
		case middle >= 0 && !showsBothEyes(f, seen):
			limit = faceCut
		case middle >= 0 && !f.Box.In(whole), isCloseUp && !f.Box.Inset(-side/10).In(whole):
			limit = headCut
		case j.bar.reference && side*min(seen.long(), searchSize) >= usableFace*seen.long():
			return found
		case isCloseUp:
			limit = behindCloseUp
		}
		if float64(side) >= limit*float64(subject.Box.Dx()) {
			return found
		}
	}
	return []dlib.Detection{subject}
}

// showsBothEyes reports whether the middle of a face's box, which has its eyes, lies in the view.
func showsBothEyes(f dlib.Detection, seen view) bool {
	return f.Box.Inset(f.Box.Dx() / 4).In(image.Rect(0, 0, seen.W, seen.H))
}

// measureBystanders returns the side of the largest face that was dropped, as a share of the subject's.
func measureBystanders(all, kept []dlib.Detection) (share float64) {
	for _, f := range all {
		if !slices.Contains(kept, f) {
			share = max(share, float64(f.Box.Dx())/float64(kept[0].Box.Dx()))
		}
	}
	return share
}

// findMiddleFace returns the index of the face in the middle of a view or -1, and whether it takes a third of the view.
func findMiddleFace(found []dlib.Detection, seen view) (middle int, isCloseUp bool) {
	centre := image.Pt(seen.W/2, seen.H/2)
	middle = slices.IndexFunc(found, func(f dlib.Detection) bool { return centre.In(f.Box.Inset(f.Box.Dx() / 5)) })
	return middle, middle >= 0 && 3*found[middle].Box.Dx() >= seen.long()
}

// dropHiddenFaces returns a close-up in the middle alone if HOG sees no other face, so that a node without YuNet would take it too.
// The others are then half hidden or turned away. The close-up must be the largest.
func (j *job) dropHiddenFaces(worker encoder, found []dlib.Detection, seen view) ([]dlib.Detection, error) {
	middle, isCloseUp := findMiddleFace(found, seen)
	if len(found) < 2 || !isCloseUp || middle != 0 {
		return found, nil
	}
	defer j.lap(StageDetect)
	small := view{seen.scaled(searchSize, false), seen.part}
	frontal, err := j.engine.detectFrom(worker, small.Pixels, 0)
	if err != nil || len(frontal) != 1 || overlapping(small.boxes(frontal)[0], seen.boxes(found)) != middle {
		return found, err
	}
	return found[middle : middle+1], nil
}
