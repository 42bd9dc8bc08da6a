package face

import "vigie/matcher/face/dlib"

// detect finds faces in the way that the engine is set up for.
func (j *job) detect(worker encoder, p dlib.Pixels, foregroundOnly bool) ([]dlib.Detection, error) {
	if j.engine.goFace != nil {
		return j.engine.detectWithGoFace(worker, p)
	} else if foregroundOnly {
		return j.engine.detectCoarseToFine(worker, p)
	}
	return j.engine.detectFrom(worker, p, 0)
}

// detect finds all faces of a picture, by YuNet where the engine has it and it sees any.
func (e *Engine) detect(worker encoder, p dlib.Pixels) ([]dlib.Detection, error) {
	if e.yunet != nil {
		if found, err := e.detectWithYuNet(rgb{p}); err != nil || len(found) > 0 {
			return found, err
		}
	}
	return e.detectFrom(worker, p, 0)
}

// detectFrom is detect for the faces of a level of the pyramid and larger ones.
func (e *Engine) detectFrom(worker encoder, p dlib.Pixels, finest int) ([]dlib.Detection, error) {
	hits, err := e.scanLevels(worker, p, finest, dlib.AllLevels)
	if err != nil {
		return nil, err
	}
	return dlib.Choose(hits...)
}

// detectCoarseToFine is detect for a probe. It looks for large faces first, since the search for small ones is most of the
// work. If it finds one clear face, it looks for others only down to about half its side: smaller ones are of people in the
// background. In every other case it finds what detect finds.
func (e *Engine) detectCoarseToFine(worker encoder, p dlib.Pixels) ([]dlib.Detection, error) {
	var hits []dlib.Hits
	// The face of a portrait has two fifths of the shorter side, so one round is usually enough.
	first, end := dlib.FindLevel(min(p.W, p.H)/5), dlib.AllLevels
	for {
		finer, err := e.scanLevels(worker, p, first, end)
		if err != nil {
			return nil, err
		}
		hits = append(finer, hits...)
		found, err := dlib.Choose(hits...)
		needed := 0
		if len(found) == 1 && found[0].Score >= clearFace {
			// A level also finds faces a fifth smaller than its boxes.
			needed = dlib.FindLevel(found[0].Box.Dx() * 3 / 5)
		}
		if err != nil || needed >= first {
			return found, err
		}
		first, end = needed, first
	}
}
