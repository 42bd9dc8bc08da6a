package api

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"slices"
	"strconv"

	"vigie/api/gen"
	"vigie/watchlist"
)

const (
	// maxFormJSON caps a JSON part.
	maxFormJSON = 256 << 10
	// maxPhotos is how many photos one probe may have.
	maxPhotos = 4
)

// readPart reads one part of a form. It returns tooLarge if the part has more than limit bytes.
func readPart(p *multipart.Part, limit int64, tooLarge error) ([]byte, error) {
	var buf bytes.Buffer
	n, err := buf.ReadFrom(io.LimitReader(p, limit+1))
	if err != nil {
		return nil, convertFormError(err)
	}
	if n > limit {
		return nil, tooLarge
	}
	return buf.Bytes(), nil
}

// convertFormError distinguishes a broken form from a body that is too large or too slow.
func convertFormError(err error) error {
	var tooLarge *http.MaxBytesError
	if e := convertBodyError(err); errors.As(err, &tooLarge) || asAPIError(e).code == "request_timeout" {
		return e
	}
	return fail("malformed_form")
}

// nextPart returns the next part and its name, or io.EOF at the end.
func nextPart(r *multipart.Reader) (*multipart.Part, string, error) {
	p, err := r.NextRawPart()
	if errors.Is(err, io.EOF) {
		return nil, "", io.EOF
	} else if err != nil {
		return nil, "", convertFormError(err)
	}
	return p, p.FormName(), nil
}

// readJSONPart reads, checks and binds a JSON part.
func (s *service) readJSONPart(p *multipart.Part, schema, base string, dst any) error {
	if media, _, err := mime.ParseMediaType(p.Header.Get("Content-Type")); err != nil || media != mediaJSON {
		return fail("unsupported_media_type")
	}
	b, err := readPart(p, maxFormJSON, fail("body_too_large"))
	if err != nil {
		return err
	}
	value, err := decodeObject(b, maxValues)
	if err != nil {
		return prefixPointers(err, base)
	}
	if err := s.validator.bind(schema, value, base, dst); err != nil {
		return err
	}
	return checkTexts(base, dst, nil)
}

// photoMedia are the media types that a photo's part may claim.
var photoMedia = []string{
	mediaJPEG, "image/png", "image/webp", "image/jp2", "image/tiff", "image/bmp", "image/gif", "image/heic", "image/heif", "image/avif",
	"application/pdf", "application/octet-stream",
}

// readPhotoPart reads a photo; the media type that the client claims is checked, the
// content by the face engine.
func (s *service) readPhotoPart(p *multipart.Part, pointer string) ([]byte, error) {
	media, _, err := mime.ParseMediaType(p.Header.Get("Content-Type"))
	if err != nil || !slices.Contains(photoMedia, media) {
		return nil, failField(watchlist.FaceUnsupported, pointer, watchlist.FaceUnsupported,
			"JPEG, PNG, WebP, HEIC, AVIF, JPEG 2000, TIFF, BMP, GIF or PDF")
	}
	b, err := readPart(p, s.opt.MaxPhotoBytes, s.failTooLarge(pointer))
	if err != nil {
		return nil, err
	}
	if len(b) == 0 {
		return nil, failField(watchlist.FaceCorrupt, pointer, "required", "the photo is empty")
	}
	return b, nil
}

// photoNames are the names of a form's photo parts, with what they say of them.
var photoNames = map[string]gen.PhotoInputSource{
	"photo": "", "live_photo": gen.PhotoInputSourceLive, "document_photo": gen.PhotoInputSourceDocument,
}

// readProbeForm reads a form with a probe part, which must fit a schema of the contract, into dst. It appends the photo parts to
// photos, which is dst's list.
func (s *service) readProbeForm(r *multipart.Reader, schema string, dst any, photos *[]gen.PhotoInput) error {
	for n := 0; ; n++ {
		p, name, err := nextPart(r)
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return err
		}
		source, isPhoto := photoNames[name]
		switch {
		case n == 0 && name == "probe":
			err = s.readJSONPart(p, schema, "", dst)
			if err == nil && len(*photos) > 0 {
				err = failField("invalid_request", "/photos", "not_here", "a form has photos as parts")
			}
		case n > 0 && n <= maxPhotos && isPhoto:
			var b []byte
			b, err = s.readPhotoPart(p, "/photos/"+strconv.Itoa(n-1))
			*photos = append(*photos, gen.PhotoInput{Image: b, Source: source})
		default:
			err = fail("malformed_form")
		}
		if err != nil {
			return err
		}
	}
	if len(*photos) == 0 {
		return fail("malformed_form")
	}
	return nil
}

// readFaceForm reads a form with a photo part and an optional face part, which holds the face's box.
func (s *service) readFaceForm(r *multipart.Reader) (*gen.FaceInput, error) {
	var in gen.FaceInput
	seen := map[string]bool{}
	for {
		p, name, err := nextPart(r)
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, err
		}
		if seen[name] {
			return nil, fail("malformed_form")
		}
		seen[name] = true
		switch name {
		case "photo":
			in.Photo.Image, err = s.readPhotoPart(p, "/photo")
		case "face":
			err = s.readJSONPart(p, "Box", "/face", &in.Photo.Face)
		default:
			err = fail("malformed_form")
		}
		if err != nil {
			return nil, err
		}
	}
	if !seen["photo"] {
		return nil, fail("malformed_form")
	}
	return &in, nil
}

// checkSize refuses a photo that is larger than this node takes. pointer is the photo's place in the request.
func (s *service) checkSize(photo []byte, pointer string) error {
	if int64(len(photo)) > s.opt.MaxPhotoBytes {
		return s.failTooLarge(pointer)
	}
	return nil
}

func (s *service) failTooLarge(pointer string) error {
	return failField(watchlist.FaceImageTooLarge, pointer, "too_long", fmt.Sprintf("at most %d bytes", s.opt.MaxPhotoBytes))
}
