package list

import (
	"context"
	"errors"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

// unencodable lists the refusals of a photo that a person can still look at. Among several faces the caller has to choose.
var unencodable = []string{
	watchlist.FaceNone, watchlist.FaceTooSmall, watchlist.FaceTooBlurred, watchlist.FaceOverexposed, watchlist.FaceTurnedAway,
}

// enrolPhoto returns the face of a photo and the file to store. On request, a photo that cannot be encoded becomes a mere picture.
func (h *Editor) enrolPhoto(ctx context.Context, id string, in *client.PhotoInput) (watchlist.Face, []byte, error) {
	var sample watchlist.FaceSample
	var kept []byte
	err := h.Scheduler.Run(ctx, request.PhotoReadings, func() (err error) {
		sample, kept, err = h.Node.Faces.Enrol(ctx, watchlist.Photo{Bytes: in.Image, Face: wire.BoxIn(in.Face)})
		return err
	})
	if h.shouldKeepPicture(request.CallOf(ctx), err) {
		kept, err = h.ConvertToJPEG(ctx, in.Image)
		return watchlist.NewPicture(id, kept), kept, err
	}
	face := watchlist.Face{ID: id, Template: watchlist.EncodeTemplate(sample.Template), Model: sample.Model, Quality: sample.Quality}
	return face, kept, err
}

// shouldKeepPicture reports whether a refused photo is kept.
func (h *Editor) shouldKeepPicture(c *request.Call, err error) bool {
	refusal, refused := errors.AsType[*watchlist.FaceError](err)
	return refused && c.KeepsPictures && slices.Contains(unencodable, refusal.Code)
}

// warnOfLimitation says what a weak reference or a mere picture can still catch.
func warnOfLimitation(face watchlist.Face, pointer string) []client.Warning {
	advice, isLimited := watchlist.PhotoAdvice(face.Limitation())
	if !isLimited {
		return nil
	}
	return []client.Warning{{Pointer: pointer, Code: face.Limitation(), Detail: advice.English}}
}
