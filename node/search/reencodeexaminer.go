package search

import (
	"context"
	"errors"
	"math"

	"vigie/matcher/face/apart"
	"vigie/models"
	"vigie/watchlist"
)

const (
	// sameSample is the least cosine between the first encoder's values of a stored template and of a face on the stored
	// photo at which both are of one sample. They are not equal, because the stored photo is a smaller copy of the one that
	// was enrolled. TestSameSample measures both sides of the limit.
	sameSample = 0.985
	// maxFacesTried is how many faces of a group photo are compared with the template, the largest first.
	maxFacesTried = 12
)

// Engine is the part of the face engine that makes references.
type Engine interface {
	Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error)
	Model() string
}

// twoDetectors is an Engine that may have another detector beside dlib's.
type twoDetectors interface {
	Engine
	apart.DetectorWorker
}

// hogEngine enrols with dlib's detector.
type hogEngine struct{ twoDetectors }

func (hogEngine) Detector() string { return "hog" }

func (e hogEngine) Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	return e.EnrolWithHOG(ctx, p)
}

// Examiner runs stored photos through the engine. It is safe for concurrent use.
type Examiner struct {
	Engine Engine
	// Photo reads a stored photo from this node or another member.
	Photo   func(ctx context.Context, id watchlist.BlobID) ([]byte, error)
	Traffic *Traffic
}

// Examine says what the engine makes of the photo of f. An error says nothing about the photo: ctx has ended, or the
// engine is busy or absent.
func (x *Examiner) Examine(ctx context.Context, f watchlist.Face) (watchlist.PhotoFinding, error) {
	photo, err := x.Photo(ctx, f.Photo)
	if err != nil {
		return watchlist.PhotoFinding{Problem: watchlist.PhotoMissing}, ctx.Err()
	}
	found, err := x.examinePhoto(ctx, f, photo)
	both := x.findTwoDetectors()
	if err != nil || found.Problem == "" || both == nil {
		return found, err
	}
	// The template may be from dlib's detector, which cuts a few faces in a hundred too differently for sameSample.
	earlier := Examiner{Engine: hogEngine{both}, Traffic: x.Traffic}
	if again, err := earlier.examinePhoto(ctx, f, photo); err != nil || again.Problem == "" {
		return again, err
	}
	return found, nil
}

// findTwoDetectors returns the engine if it detects with YuNet, and otherwise nil.
func (x *Examiner) findTwoDetectors() twoDetectors {
	if both, ok := x.Engine.(twoDetectors); ok && both.Detector() == models.DetectorName {
		return both
	}
	return nil
}

func (x *Examiner) examinePhoto(ctx context.Context, f watchlist.Face, photo []byte) (watchlist.PhotoFinding, error) {
	x.Traffic.yield(ctx)
	sample, upright, err := x.Engine.Enrol(ctx, watchlist.Photo{Bytes: photo})
	refusal, refused := errors.AsType[*watchlist.FaceError](err)
	switch {
	case refused && refusal.Code == watchlist.FaceMultiple:
		return x.examineGroup(ctx, f, photo, refusal.Boxes)
	case err != nil:
		if err := findTransient(ctx, err); err != nil {
			return watchlist.PhotoFinding{}, err
		}
		return x.examineBystanders(ctx, f, photo, watchlist.PhotoFinding{Problem: watchlist.PhotoRefused})
	case measureLikeness(f, sample) >= sameSample:
		return watchlist.PhotoFinding{Sample: sample}, nil
	case isTurned(photo, upright):
		turned := watchlist.PhotoFinding{Problem: watchlist.PhotoUpsideDown, Sample: sample, Upright: upright}
		return x.examineBystanders(ctx, f, photo, turned)
	}
	return x.examineBystanders(ctx, f, photo, watchlist.PhotoFinding{Problem: watchlist.PhotoOtherFace, Sample: sample})
}

// examineBystanders examines a photo as a group if the engine passed over other faces, since one of them may have been
// picked at enrolment. Otherwise it returns the finding about the face that the engine chose.
func (x *Examiner) examineBystanders(
	ctx context.Context, f watchlist.Face, photo []byte, chosen watchlist.PhotoFinding,
) (watchlist.PhotoFinding, error) {
	if x.findTwoDetectors() == nil {
		return chosen, nil
	}
	x.Traffic.yield(ctx)
	// An empty box picks no face, and its refusal lists them all.
	_, _, err := x.Engine.Enrol(ctx, watchlist.Photo{Bytes: photo, Face: &watchlist.Box{}})
	refusal, refused := errors.AsType[*watchlist.FaceError](err)
	if !refused || len(refusal.Boxes) < 2 {
		return chosen, findTransient(ctx, err)
	}
	found, err := x.examineGroup(ctx, f, photo, refusal.Boxes)
	if found.Problem == watchlist.PhotoOtherFace && chosen.Problem == watchlist.PhotoRefused {
		return chosen, err
	}
	return found, err
}

// examineGroup looks for the enrolled face among several. Which one was picked at enrolment is not stored, so it is the
// one that is most like the template.
func (x *Examiner) examineGroup(
	ctx context.Context, f watchlist.Face, photo []byte, boxes []watchlist.Box,
) (watchlist.PhotoFinding, error) {
	found, best := watchlist.PhotoFinding{Problem: watchlist.PhotoOtherFace}, sameSample
	var upright []byte
	for _, box := range boxes[:min(len(boxes), maxFacesTried)] {
		x.Traffic.yield(ctx)
		sample, kept, err := x.Engine.Enrol(ctx, watchlist.Photo{Bytes: photo, Face: &box})
		if err != nil {
			if err := findTransient(ctx, err); err != nil {
				return watchlist.PhotoFinding{}, err
			}
			continue
		}
		upright = kept
		if likeness := measureLikeness(f, sample); likeness >= best {
			found, best = watchlist.PhotoFinding{Sample: sample}, likeness
		}
	}
	if found.Problem != "" && isTurned(photo, upright) {
		found.Problem = watchlist.PhotoUpsideDownGroup
	}
	return found, nil
}

// findTransient returns the engine's error if it is not the photo's fault, and otherwise nil.
func findTransient(ctx context.Context, err error) error {
	refusal, refused := errors.AsType[*watchlist.FaceError](err)
	if ctx.Err() != nil || refused && (refusal.Code == watchlist.FaceEngineOverload || refusal.Code == watchlist.FaceEngineAbsent) {
		return err
	}
	return nil
}

// measureLikeness returns the cosine between the first encoder's values of a stored face and of a sample, or 0 if they
// can't be compared.
func measureLikeness(f watchlist.Face, sample watchlist.FaceSample) float64 {
	stored, err := watchlist.DecodeTemplate(f.FirstPart())
	if err != nil || watchlist.FirstModel(f.Model) != watchlist.FirstModel(sample.Model) {
		return 0
	}
	var product, squaresA, squaresB float64
	for i := range stored {
		a, b := float64(stored[i]), float64(sample.Template[i])
		product, squaresA, squaresB = product+a*b, squaresA+a*a, squaresB+b*b
	}
	return product / math.Sqrt(squaresA*squaresB)
}
