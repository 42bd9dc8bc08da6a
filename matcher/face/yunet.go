package face

import (
	"errors"
	"image"
	"math"
	"math/cmplx"

	"vigie/matcher/face/dlib"
	"vigie/matcher/face/onnx"
)

const (
	// A detection is a face from the score yunetSure on, and from yunetFace on if a close look reaches that too.
	yunetFace, yunetSure = 0.6, 0.8
	// yunetUpright is the score from which no other direction is tried. Of 157 turned faces, none passed 0.912.
	yunetUpright = 0.925
	// These are the long sides at which a picture is searched: first, for small faces, and for one that fills the frame.
	usualLook, fineLook, coarseLook = 256, 640, 96
	// wellSeen is the side of a face in the usual look from which those of half its side are found too.
	wellSeen = 32
	// mostDoubtful bounds the close looks at a crowd.
	mostDoubtful = 8
	// boxShare is the side of dlib's box over the diagonal of YuNet's.
	boxShare = 0.66
)

func (j *job) usesYuNet() bool { return j.engine.yunet != nil && !j.hogOnly }

// detectWithYuNet returns the faces of a picture, the largest first.
func (e *Engine) detectWithYuNet(p rgb) ([]dlib.Detection, error) {
	found, err := e.lookWithYuNet(p, usualLook)
	if err != nil || len(found) > 0 && isWellSeen(found[0], p) {
		return found, err
	}
	if p.long() > usualLook {
		if finer, err := e.lookWithYuNet(p, min(fineLook, p.long())); err != nil || len(finer) > 0 {
			return finer, err
		}
	}
	if len(found) > 0 {
		return found, nil
	}
	return e.lookWithYuNet(p, coarseLook)
}

// lookWithYuNet searches a picture at one size. The boxes are those that dlib's detector would draw: its landmarks need
// them, and a box from a node without YuNet picks the same face.
func (e *Engine) lookWithYuNet(p rgb, long int) ([]dlib.Detection, error) {
	small := p.scaled(long, false)
	faces, err := e.yunet.Detect(onnx.Picture(small.Pixels), yunetFace)
	scale := complex(float64(p.long())/float64(small.long()), 0)
	var found []dlib.Detection
	doubtful := 0
	for _, f := range faces {
		centre, half := findCentre(f.Points), complex(boxShare*cmplx.Abs(f.Size)/2, 0)*(1+1i)
		box := image.Rectangle{Min: roundPoint((centre - half) * scale), Max: roundPoint((centre + half) * scale)}
		if !box.Overlaps(image.Rect(0, 0, p.W, p.H)) {
			continue
		}
		if f.Score < yunetSure {
			if doubtful++; doubtful > mostDoubtful {
				break
			}
			near, err := e.findLandmarks(p, box)
			if err != nil {
				return nil, err
			}
			if near == nil || near.Score < yunetFace {
				continue
			}
		}
		found = append(found, dlib.Detection{Box: box, Score: f.Score})
	}
	return largestFirst(found), err
}

func findCentre(points [5]complex128) (centre complex128) {
	for _, p := range points {
		centre += p / 5
	}
	return centre
}

func roundPoint(p complex128) image.Point {
	return image.Pt(int(math.Round(real(p))), int(math.Round(imag(p))))
}

func toComplex(p image.Point) complex128 { return complex(float64(p.X), float64(p.Y)) }

// findTurnWithYuNet is findTurn for YuNet, which finds most faces in any direction, but is surest of the upright one.
func (j *job) findTurnWithYuNet(seen view, found []dlib.Detection) (int, error) {
	asSent := findBestScore(found)
	if asSent >= yunetUpright {
		return noTurn, nil
	}
	defer j.lap(StageDetect)
	if len(found) > 0 && isWellSeen(found[0], seen.rgb) {
		seen.rgb = seen.scaled(usualLook, false)
	} else {
		seen.rgb = seen.scaled(fineLook, false)
	}
	turns := [...]int{halfTurn, clockwise, anticlockwise}
	var scores [len(turns)]float64
	try := func(i int) error {
		turned, err := j.engine.detectWithYuNet(seen.turn(turns[i]))
		scores[i] = findBestScore(turned)
		return err
	}
	tryHalf := func() error { return try(0) }
	tryQuarters := func() error { return errors.Join(try(1), try(2)) }
	if err := j.engine.shareIfIdle(tryHalf, tryQuarters); err != nil {
		return noTurn, err
	}
	const margin = 0.01 // In doubt, a photo is upright as it was sent.
	chosen, best := noTurn, max(asSent+margin, yunetSure)
	for i, score := range scores {
		if score > best {
			chosen, best = turns[i], score
		}
	}
	return chosen, nil
}

func isWellSeen(f dlib.Detection, p rgb) bool { return f.Box.Dx()*usualLook >= wellSeen*p.long() }
