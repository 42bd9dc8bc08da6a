package search

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// ScanMrz reads the MRZ in a picture. The picture and the reading live in this call alone.
func (h *Handler) ScanMrz(ctx context.Context, req gen.ScanMrzRequestObject) (gen.ScanMrzResponseObject, error) {
	picture, pointer, err := h.readScanRequest(req)
	if err != nil {
		return nil, err
	}
	var scan mrz.Scan
	err = h.Scheduler.Run(ctx, request.PhotoReadings, func() (err error) {
		scan, err = h.Node.Faces.ScanPage(ctx, picture)
		return err
	})
	if err != nil {
		err = request.PointAtPhoto(err, pointer)
		if problem, ok := errors.AsType[*request.Error](err); ok && problem.Code == mrz.CodeNotFound {
			problem.Advice = adviseOnMRZ(mrz.CodeNotFound)
		}
		return nil, err
	}
	out, err := DescribeScan(scan, h.Now())
	if err != nil {
		return nil, convertMRZError(err, "")
	}
	return gen.ScanMrz200JSONResponse(out), nil
}

// readScanRequest returns the picture of a request, and its JSON pointer.
func (h *Handler) readScanRequest(req gen.ScanMrzRequestObject) (picture []byte, pointer string, err error) {
	if req.MultipartBody != nil {
		picture, err = h.Photos.ReadPictureForm(req.MultipartBody)
		return picture, "/photo", err
	}
	return req.JSONBody.Image, "/image", h.Photos.CheckSize(req.JSONBody.Image, "/image")
}

// DescribeScan converts the reading of a picture as the operation scanMrz answers it. It fails as mrz.ParseAt does.
func DescribeScan(scan mrz.Scan, now time.Time) (client.MrzScan, error) {
	d, err := parseMRZ(scan.Lines, now)
	if err != nil {
		return client.MrzScan{}, err
	}
	out := client.MrzScan{
		Lines:         scan.Lines,
		Result:        *mrzOut(&d, "", now),
		Warnings:      []string{},
		OtherReadings: append([][]string{}, scan.OtherReadings...),
		Portrait:      scan.Portrait,
		Doubts: wire.Map(scan.Doubts, func(doubt mrz.Doubt) client.MrzDoubt {
			read := scan.Lines[doubt.Line][doubt.Position : doubt.Position+1]
			return client.MrzDoubt{Line: doubt.Line, Position: doubt.Position, Read: read, Others: strings.Split(doubt.Others, "")}
		}),
	}
	if len(scan.Doubts) > 0 {
		addWarning(&out.Result, mrz.WarningDoubtful)
	}
	out.Warnings = append(out.Warnings, out.Result.Warnings...)
	for _, wrong := range d.Wrong() {
		out.Warnings = append(out.Warnings, wrong.Field)
	}
	out.Consistent = len(out.Warnings) == 0
	return out, nil
}

func addWarning(result *client.MrzResult, code string) {
	result.Warnings = append(result.Warnings, code)
	result.Advice = append(result.Advice, client.MrzAdvice{Code: code, Advice: adviseOnMRZ(code)})
}

// addOtherReadings adds the names and numbers of an MRZ's other readings to the probe, and warns of them in the result.
func (h *Handler) addOtherReadings(readings [][]string, p *watchlist.Probe, result *client.MrzResult) error {
	for i, lines := range readings {
		d, err := parseMRZ(lines, h.Now())
		if err != nil {
			return request.FailField("mrz_malformed", "/mrz/other_readings/"+strconv.Itoa(i),
				mrz.CodeFormat, "send whole zones, as scanMrz gives them")
		}
		d.ProbeAsOtherReading(p)
	}
	if len(readings) > 0 {
		addWarning(result, mrz.WarningDoubtful)
	}
	return nil
}

// verdictCodes are the refusals that judge what a photo shows, so that a better photo helps. Any other refusal is a fault of the
// request.
var verdictCodes = []string{
	watchlist.FaceNone, watchlist.FaceMultiple, watchlist.FaceTooSmall, watchlist.FaceTooBlurred,
	watchlist.FaceOverexposed, watchlist.FaceTurnedAway,
}

// JudgePhoto says whether a photo would be accepted and what to fix. Nothing of the photo is kept.
func (h *Handler) JudgePhoto(ctx context.Context, req gen.JudgePhotoRequestObject) (gen.JudgePhotoResponseObject, error) {
	in := new(client.FaceInput)
	if req.JSONBody != nil {
		in.Photo = req.JSONBody.Photo
	}
	if req.MultipartBody != nil {
		var err error
		if in, err = h.Photos.ReadFaceForm(req.MultipartBody); err != nil {
			return nil, err
		}
	}
	if err := h.Photos.CheckSize(in.Photo.Image, "/photo/image"); err != nil {
		return nil, err
	}
	out := client.PhotoVerdict{Accepted: true, Code: "ok", Use: cmp.Or(req.Params.Use, "probe"), Detector: h.Node.Faces.Detector()}
	var sample watchlist.FaceSample
	err := h.Scheduler.Run(ctx, request.PhotoReadings, func() (err error) {
		sample, err = h.Node.Faces.Judge(ctx, watchlist.Photo{
			Bytes: in.Photo.Image, Face: wire.BoxIn(in.Photo.Face),
		}, out.Use == "reference")
		return err
	})
	var refused *watchlist.FaceError
	switch {
	case errors.As(err, &refused) && slices.Contains(verdictCodes, refused.Code):
		out.Accepted, out.Code, out.Detail = false, refused.Code, refused.Detail
		out.Boxes = wire.BoxesOut(refused.Boxes)
		if a, ok := watchlist.PhotoAdvice(refused.Code); ok {
			out.Advice = wire.AdviceOut(a)
		}
		if refused.Measure != nil {
			out.Measured = wire.MeasuredOut(*refused.Measure)
		}
	case err != nil:
		return nil, request.PointAtPhoto(err, "/photo")
	}
	if sample.Box != (watchlist.Box{}) {
		out.Box, out.Quality = wire.BoxOut(sample.Box), wire.QualityOut(sample.Quality)
	}
	if a, ok := sample.Quality.Advice(); ok && out.Accepted {
		out.Advice = wire.AdviceOut(a)
	}
	return gen.JudgePhoto200JSONResponse(out), nil
}

// ConvertPhoto returns a photo of any accepted format as a small JPEG. Both live in this call alone.
func (h *Handler) ConvertPhoto(ctx context.Context, req gen.ConvertPhotoRequestObject) (gen.ConvertPhotoResponseObject, error) {
	var photo []byte
	var err error
	pointer := "/photo"
	if req.MultipartBody == nil {
		photo, pointer = req.JSONBody.Image, "/image"
	} else if photo, err = h.Photos.ReadPictureForm(req.MultipartBody); err != nil {
		return nil, err
	}
	converted, err := h.ConvertToJPEG(ctx, photo)
	if err != nil {
		return nil, request.PointAtPhoto(err, pointer)
	}
	return gen.ConvertPhoto200JSONResponse{Image: converted}, nil
}
