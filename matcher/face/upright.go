package face

import (
	"image"

	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

// The detector finds one in ten faces that are upside down, with a low score, and none that lie on their side. Of 1,121
// portraits (the London set, Nigerian and US officials) no inverted one scored above 0.66, and the upright face had at
// least 0.69 of the side of the inverted one.
const (
	// surelyUpright is the score from which no other direction is tried.
	surelyUpright = 0.9
	// hardlyAFace is the score below which the quarter turns are tried as well as the half turn.
	hardlyAFace = 0.3
	// clearFace is the score from which a detection is believed by itself; 96 % of those portraits reach it.
	clearFace = 0.5
)

// The turns, as the EXIF orientations that make them.
const (
	noTurn        = 1
	halfTurn      = 3
	clockwise     = 6
	anticlockwise = 8
)

func findBestScore(found []dlib.Detection) (best float64) {
	for _, f := range found {
		best = max(best, f.Score)
	}
	return best
}

// findTurn returns the turn that sets the faces of a photo upright. found are the faces in the view as it was sent,
// the largest first.
func (j *job) findTurn(worker encoder, seen view, found []dlib.Detection) (int, error) {
	if j.usesYuNet() {
		return j.findTurnWithYuNet(seen, found)
	}
	chosen, best := noTurn, findBestScore(found)
	if best >= surelyUpright {
		return noTurn, nil
	}
	defer j.lap(StageDetect)
	small := seen.scaled(searchSize, false)
	turns, finest := []int{halfTurn, clockwise, anticlockwise}, 0
	if best >= hardlyAFace {
		// Only this face is in doubt, so much smaller ones need no search.
		side := found[len(found)-1].Box.Dx() * small.long() / seen.long()
		turns, finest = turns[:1], dlib.FindLevel(side*2/3)
	}
	if len(found) == 0 {
		best = clearFace
	}
	for _, turn := range turns {
		turned, err := j.engine.detectFrom(worker, small.turn(turn).Pixels, finest)
		if err != nil {
			return noTurn, err
		}
		if score := findBestScore(turned); score > best {
			chosen, best = turn, score
		}
		if best >= surelyUpright {
			break
		}
	}
	return chosen, nil
}

// addTurn returns the EXIF orientation that first does what o does, and then turns the picture.
func addTurn(o, turn int) int {
	afterClockwise := [...]int{1: 6, 6: 3, 3: 8, 8: 1, 2: 7, 7: 4, 4: 5, 5: 2}
	for range map[int]int{clockwise: 1, halfTurn: 2, anticlockwise: 3}[turn] {
		o = afterClockwise[o]
	}
	return o
}

// turnBack maps boxes of the turned photo to the photo as it was sent, which is w x h px.
func turnBack(boxes []watchlist.Box, turn, w, h int) []watchlist.Box {
	for i, b := range boxes {
		if r := image.Rect(b.Left, b.Top, b.Right, b.Bottom); turn != noTurn && !r.Empty() {
			r = unturnedBox(turn, r, w, h)
			boxes[i] = watchlist.Box{Left: r.Min.X, Top: r.Min.Y, Right: r.Max.X, Bottom: r.Max.Y}
		}
	}
	return boxes
}
