package api

import (
	"context"
	"errors"
	"io"
	"mime/multipart"
	"strconv"
	"strings"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// PageReader reads pictures of documents in the sandboxed photo process. Errors are *watchlist.FaceError.
type PageReader interface {
	// ScanPage reads the zone and the portrait in a picture of a data page.
	ScanPage(ctx context.Context, picture []byte) (mrz.Scan, error)
	// ConvertToJPEG returns a photo as an upright JPEG without metadata.
	ConvertToJPEG(ctx context.Context, photo []byte) ([]byte, error)
}

// ScanMrz reads the zone in a picture. The picture and the reading live in this call alone.
func (s *service) ScanMrz(ctx context.Context, req gen.ScanMrzRequestObject) (gen.ScanMrzResponseObject, error) {
	picture, pointer, err := s.readScanRequest(req)
	if err != nil {
		return nil, err
	}
	var scan mrz.Scan
	err = s.usePageReader(ctx, func(pages PageReader) (err error) {
		scan, err = pages.ScanPage(ctx, picture)
		return err
	})
	if err != nil {
		err = pointAtPhoto(err, pointer)
		if problem, ok := errors.AsType[*apiError](err); ok && problem.code == mrz.CodeNotFound {
			problem.advice = adviseOnMRZ(mrz.CodeNotFound)
		}
		return nil, err
	}
	out, err := DescribeScan(scan, s.opt.Now())
	if err != nil {
		return nil, convertMRZError(err, "")
	}
	return gen.ScanMrz200JSONResponse(out), nil
}

// usePageReader runs read in a search's slot, so that pictures cannot push searches aside.
func (s *service) usePageReader(ctx context.Context, read func(PageReader) error) error {
	if s.deps.Pages == nil {
		return fail(watchlist.FaceEngineAbsent)
	}
	return s.runInSlot(ctx, func() error { return read(s.deps.Pages) })
}

// readScanRequest returns the picture of a request, and its JSON pointer.
func (s *service) readScanRequest(req gen.ScanMrzRequestObject) (picture []byte, pointer string, err error) {
	if req.MultipartBody != nil {
		picture, err = s.readPictureForm(req.MultipartBody)
		return picture, "/photo", err
	}
	return req.JSONBody.Image, "/image", s.checkSize(req.JSONBody.Image, "/image")
}

// readPictureForm reads a form that has a photo part and nothing else.
func (s *service) readPictureForm(r *multipart.Reader) ([]byte, error) {
	var picture []byte
	for {
		p, name, err := nextPart(r)
		switch {
		case errors.Is(err, io.EOF) && picture != nil:
			return picture, nil
		case err != nil && !errors.Is(err, io.EOF):
			return nil, err
		case name != "photo" || picture != nil:
			return nil, failField("malformed_form", "/photo", "required", "send one part, named photo")
		}
		if picture, err = s.readPhotoPart(p, "/photo"); err != nil {
			return nil, err
		}
	}
}

// DescribeScan words the reading of a picture as the operation scanMrz answers it. The command
// line uses it when it reads a picture without a node. It fails as mrz.ParseAt does.
func DescribeScan(scan mrz.Scan, now time.Time) (gen.MrzScan, error) {
	d, err := mrz.ParseAt(scan.Lines, now.Year())
	if err != nil {
		return gen.MrzScan{}, err
	}
	out := gen.MrzScan{
		Lines:         scan.Lines,
		Result:        *mrzOut(&d, "", now),
		Warnings:      []string{},
		OtherReadings: append([][]string{}, scan.OtherReadings...),
		Portrait:      scan.Portrait,
		Doubts: mapAll(scan.Doubts, func(doubt mrz.Doubt) gen.MrzDoubt {
			read := scan.Lines[doubt.Line][doubt.Position : doubt.Position+1]
			return gen.MrzDoubt{Line: doubt.Line, Position: doubt.Position, Read: read, Others: strings.Split(doubt.Others, "")}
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

func addWarning(result *gen.MrzResult, code string) {
	result.Warnings = append(result.Warnings, code)
	result.Advice = append(result.Advice, gen.MrzAdvice{Code: code, Advice: adviseOnMRZ(code)})
}

// addOtherReadings adds the names and numbers of a zone's other readings to the probe, and warns of them in the result.
func (s *service) addOtherReadings(readings [][]string, p *watchlist.Probe, result *gen.MrzResult) error {
	for i, lines := range readings {
		d, err := mrz.ParseAt(lines, s.opt.Now().Year())
		if err != nil {
			return failField("mrz_malformed", "/mrz/other_readings/"+strconv.Itoa(i), mrz.CodeFormat, "send whole zones, as scanMrz gives them")
		}
		d.ProbeAsOtherReading(p)
	}
	if len(readings) > 0 {
		addWarning(result, mrz.WarningDoubtful)
	}
	return nil
}
