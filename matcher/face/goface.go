package face

import (
	"image"

	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

// recogniseWithGoFace returns go-face's faces in a picture. go-face is given a JPEG that Vigie wrote, never the sender's file.
func (e *Engine) recogniseWithGoFace(p dlib.Pixels) ([]dlib.Face, error) {
	file, err := rgb{p}.picture().encode()
	if err != nil {
		return nil, err
	}
	return e.goFace.Faces(file)
}

// detectWithGoFace is detect by go-face. go-face gives no scores, so the fast path adds those that findTurn needs.
func (e *Engine) detectWithGoFace(worker encoder, p dlib.Pixels) ([]dlib.Detection, error) {
	faces, err := e.recogniseWithGoFace(p)
	if err != nil || len(faces) == 0 {
		return nil, err
	}
	scored, err := e.detect(worker, p)
	found := make([]dlib.Detection, len(faces))
	for i, f := range faces {
		found[i].Box = f.Box
		for _, s := range scored {
			if isSameFace(s.Box, f.Box) {
				found[i].Score = s.Score
			}
		}
	}
	return found, err
}

// embedWithGoFace is embed by go-face, which cuts its own chips. The template is the mean direction of go-face's encodings of
// the picture and of its mirror image, for a probe and for a reference.
func (j *job) embedWithGoFace(face *aligned) error {
	defer j.lap(StageEmbed)
	var found encodings
	var which []crop
	mirrored := image.Rect(face.seen.W-face.box.Max.X, face.box.Min.Y, face.seen.W-face.box.Min.X, face.box.Max.Y)
	for c, p := range []dlib.Pixels{cropChip: face.seen, cropChipMirror: face.seen.Mirror()} {
		faces, err := j.engine.recogniseWithGoFace(p)
		if err != nil {
			return err
		}
		for _, f := range faces {
			if isSameFace(f.Box, []image.Rectangle{face.box, mirrored}[c]) {
				found[c], which = f.Template, append(which, crop(c))
			}
		}
	}
	if len(which) == 0 {
		return errNoFace()
	}
	j.sample.Template, j.sample.Model, j.reference = found.join(which), j.engine.Model(), found.join(which)
	j.addAgreement(&found, cropChip)
	return nil
}

func isSameFace(a, b image.Rectangle) bool {
	toBox := func(r image.Rectangle) watchlist.Box {
		return watchlist.Box{Left: r.Min.X, Top: r.Min.Y, Right: r.Max.X, Bottom: r.Max.Y}
	}
	return overlap(toBox(a), toBox(b)) >= sameFace
}
