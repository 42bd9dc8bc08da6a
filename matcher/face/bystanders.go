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
	headCut       = 0.95 // beside such a subject, if the edge cuts the head
	faceCut       = 1.25 // beside a subject in the middle, if the edge cuts the face
)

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
	middle := slices.IndexFunc(found, func(f dlib.Detection) bool { return whole.Max.Div(2).In(f.Box.Inset(f.Box.Dx() / 5)) })
	subject := found[max(middle, 0)]
	isCloseUp := middle >= 0 && 3*subject.Box.Dx() >= seen.long()
	for _, f := range found {
		side, limit := f.Box.Dx(), farBehind
		switch {
		case f == subject:
			continue
		case middle >= 0 && !f.Box.In(whole):
			limit = faceCut
		case isCloseUp && !f.Box.Inset(-side/10).In(whole):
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
