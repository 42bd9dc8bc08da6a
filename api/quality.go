package api

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
)

// verdictCodes are the refusals that judge what a photo shows, so that a better photo helps. Any other refusal is a fault of the
// request.
var verdictCodes = []string{
	watchlist.FaceNone, watchlist.FaceMultiple, watchlist.FaceTooSmall, watchlist.FaceTooBlurred,
	watchlist.FaceOverexposed, watchlist.FaceTurnedAway,
}

// JudgePhoto says whether a photo would be accepted and what to fix. Nothing of the photo is kept. It takes a search's slot, so
// that previews can't crowd out searches.
func (s *service) JudgePhoto(ctx context.Context, req gen.JudgePhotoRequestObject) (gen.JudgePhotoResponseObject, error) {
	in := new(gen.FaceInput)
	if req.JSONBody != nil {
		in.Photo = req.JSONBody.Photo
	}
	if req.MultipartBody != nil {
		var err error
		if in, err = s.readFaceForm(req.MultipartBody); err != nil {
			return nil, err
		}
	}
	if err := s.checkSize(in.Photo.Image, "/photo/image"); err != nil {
		return nil, err
	}
	out := gen.PhotoVerdict{Accepted: true, Code: "ok", Use: cmp.Or(req.Params.Use, "probe")}
	var sample watchlist.FaceSample
	err := s.runInSlot(ctx, func() (err error) {
		sample, err = s.deps.Enroller.Judge(ctx, watchlist.Photo{Bytes: in.Photo.Image, Face: boxIn(in.Photo.Face)}, out.Use == "reference")
		return err
	})
	var refused *watchlist.FaceError
	switch {
	case errors.As(err, &refused) && slices.Contains(verdictCodes, refused.Code):
		out.Accepted, out.Code, out.Detail = false, refused.Code, refused.Detail
		out.Boxes = boxesOut(refused.Boxes)
		if a, ok := watchlist.PhotoAdvice(refused.Code); ok {
			out.Advice = adviceOut(a)
		}
		if refused.Measure != nil {
			out.Measured = measuredOut(*refused.Measure)
		}
	case err != nil:
		return nil, pointAtPhoto(err, "/photo")
	}
	if sample.Box != (watchlist.Box{}) {
		out.Box, out.Quality = boxOut(sample.Box), qualityOut(sample.Quality)
	}
	if a, ok := sample.Quality.Advice(); ok && out.Accepted {
		out.Advice = adviceOut(a)
	}
	return gen.JudgePhoto200JSONResponse(out), nil
}
