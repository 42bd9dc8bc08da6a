package request

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"strconv"

	"vigie/api/client"
	"vigie/api/internal/wire"
	"vigie/node"
	"vigie/watchlist"
)

// Photos reads and checks the photos and templates of requests, in JSON and in forms.
type Photos struct {
	Node      *node.Node
	Validator *Validator
}

const (
	// maxFormJSON caps a JSON part.
	maxFormJSON = 256 << 10
	// MaxPhotos is how many photos one probe may have.
	MaxPhotos = 4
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
	if e := convertBodyError(err); errors.As(err, new(*http.MaxBytesError)) || AsError(e).Code == "request_timeout" {
		return e
	}
	return Fail("malformed_form")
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

// readJSONPart reads, checks and binds a JSON part. It may have a generic type or none, as curl and browsers send it.
func (ps *Photos) readJSONPart(p *multipart.Part, schema, base string, dst any) error {
	media, _, _ := mime.ParseMediaType(cmp.Or(p.Header.Get("Content-Type"), MediaJSON))
	if media != MediaJSON && media != "text/plain" && media != "application/octet-stream" {
		return FailDetail("unsupported_media_type", "The part '"+p.FormName()+"' has another type than JSON: send it as application/json.")
	}
	b, err := readPart(p, maxFormJSON, failBodyTooLarge(maxFormJSON))
	if err != nil {
		return err
	}
	value, err := decodeObject(unwrapFiles(b), MaxValues)
	if err != nil {
		return prefixPointers(err, base)
	}
	if err := ps.Validator.bind(schema, value, base, dst); err != nil {
		return err
	}
	return CheckTexts(base, dst, nil)
}

// readPhotoPart reads a photo. The part's media type is ignored, because the face engine finds the format in the bytes.
func (ps *Photos) readPhotoPart(p *multipart.Part, pointer string) ([]byte, error) {
	b, err := readPart(p, ps.Node.Config.Faces.MaxBytes, ps.failTooLarge(pointer))
	if err != nil {
		return nil, err
	}
	if len(b) == 0 {
		return nil, FailField(watchlist.FaceCorrupt, pointer, "required", "the photo is empty")
	}
	return b, nil
}

// photoNames are the names of a form's photo parts, with what they say of them.
var photoNames = map[string]client.PhotoInputSource{
	"photo": "", "live_photo": client.PhotoInputSourceLive, "document_photo": client.PhotoInputSourceDocument,
}

// ReadProbeForm reads a form with a probe part, which must fit a schema of the contract, into dst. It appends the photo parts to
// photos, which is dst's list.
func (ps *Photos) ReadProbeForm(r *multipart.Reader, schema string, dst any, photos *[]client.PhotoInput) error {
	var parts []client.PhotoInput
	hasProbe := false
	malformed := FailDetail("malformed_form", "Send one part named probe, and one to four named photo, live_photo or document_photo.")
	for {
		p, name, err := nextPart(r)
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return err
		}
		source, isPhoto := photoNames[name]
		switch {
		case !hasProbe && name == "probe":
			hasProbe = true
			err = ps.readJSONPart(p, schema, "", dst)
			if err == nil && len(*photos) > 0 {
				err = FailField("invalid_request", "/photos", "not_here", "a form has photos as parts")
			}
		case isPhoto && len(parts) < MaxPhotos:
			var b []byte
			b, err = ps.readPhotoPart(p, "/photos/"+strconv.Itoa(len(parts)))
			parts = append(parts, client.PhotoInput{Image: b, Source: source})
		default:
			err = malformed
		}
		if err != nil {
			return err
		}
	}
	if !hasProbe || len(parts) == 0 {
		return malformed
	}
	*photos = parts
	return nil
}

// ReadFaceForm reads a form with a photo part and an optional face part, which holds the face's box.
func (ps *Photos) ReadFaceForm(r *multipart.Reader) (*client.FaceInput, error) {
	var in client.FaceInput
	seen := map[string]bool{}
	for {
		p, name, err := nextPart(r)
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, err
		}
		if seen[name] {
			return nil, Fail("malformed_form")
		}
		seen[name] = true
		switch name {
		case "photo":
			in.Photo.Image, err = ps.readPhotoPart(p, "/photo")
		case "face":
			err = ps.readJSONPart(p, "Box", "/face", &in.Photo.Face)
		default:
			err = Fail("malformed_form")
		}
		if err != nil {
			return nil, err
		}
	}
	if !seen["photo"] {
		return nil, Fail("malformed_form")
	}
	return &in, nil
}

// CheckSize refuses a photo that is larger than this node takes. pointer is the photo's place in the request.
func (ps *Photos) CheckSize(photo []byte, pointer string) error {
	if int64(len(photo)) > ps.Node.Config.Faces.MaxBytes {
		return ps.failTooLarge(pointer)
	}
	return nil
}

func (ps *Photos) failTooLarge(pointer string) error {
	return FailField(watchlist.FaceImageTooLarge, pointer, "too_long", fmt.Sprintf("at most %d bytes", ps.Node.Config.Faces.MaxBytes))
}

// ConvertFaces checks and converts the photos and templates of a probe.
func (ps *Photos) ConvertFaces(
	photos []client.PhotoInput, templates []client.TemplateInput,
) ([]watchlist.Photo, []watchlist.FaceSample, error) {
	var (
		pictures []watchlist.Photo
		samples  []watchlist.FaceSample
	)
	for i, t := range templates {
		sample, err := ps.ConvertTemplate(t, "/templates/"+strconv.Itoa(i), watchlist.FlagLowQualityProbe)
		if err != nil {
			return nil, nil, err
		}
		samples = append(samples, sample)
	}
	for i, ph := range photos {
		if err := ps.CheckSize(ph.Image, "/photos/"+strconv.Itoa(i)+"/image"); err != nil {
			return nil, nil, err
		}
		pictures = append(pictures, watchlist.Photo{Bytes: ph.Image, Face: wire.BoxIn(ph.Face), Source: watchlist.PhotoSource(ph.Source)})
	}
	return pictures, samples, nil
}

// ReadPictureForm reads a form that has a photo part and nothing else.
func (ps *Photos) ReadPictureForm(r *multipart.Reader) ([]byte, error) {
	var picture []byte
	for {
		p, name, err := nextPart(r)
		switch {
		case errors.Is(err, io.EOF) && picture != nil:
			return picture, nil
		case err != nil && !errors.Is(err, io.EOF):
			return nil, err
		case name != "photo" || picture != nil:
			return nil, FailField("malformed_form", "/photo", "required", "send one part, named photo")
		}
		if picture, err = ps.readPhotoPart(p, "/photo"); err != nil {
			return nil, err
		}
	}
}

// ConvertTemplate checks and converts a template that a client computed. It gets poorFlag if its stated quality is too low.
func (ps *Photos) ConvertTemplate(in client.TemplateInput, pointer, poorFlag string) (watchlist.FaceSample, error) {
	if err := watchlist.CheckTemplate(in.Values); err != nil {
		return watchlist.FaceSample{}, FailField(watchlist.FaceBadTemplate, pointer+"/values",
			watchlist.FaceBadTemplate, watchlist.TemplateDims+" finite values, not all zero")
	}
	if m := ps.Node.Faces.Model(); m != "" && m != in.Model {
		return watchlist.FaceSample{}, FailField(watchlist.FaceModelMismatch,
			pointer+"/model", watchlist.FaceModelMismatch, "this node compares templates of "+m)
	}
	sample := watchlist.FaceSample{Template: in.Values, Model: in.Model, Quality: watchlist.MakeRatedQuality(in.Quality)}
	if sample.Quality.IsHardToRecognise() {
		sample.Quality.Flags = []string{watchlist.FlagHardToRecognise, poorFlag}
	}
	return sample, nil
}

// ConvertToJPEG has the photo process make an upright JPEG without metadata.
func (env *Env) ConvertToJPEG(ctx context.Context, photo []byte) (converted []byte, err error) {
	if int64(len(photo)) > env.Node.Config.Faces.MaxBytes {
		detail := "The file has more than " + strconv.Itoa(int(env.Node.Config.Faces.MaxBytes)) + " bytes: send a smaller photo."
		return nil, &watchlist.FaceError{Code: watchlist.FaceImageTooLarge, Detail: detail}
	}
	err = env.Scheduler.Run(ctx, PhotoReadings, func() (err error) {
		converted, err = env.Node.Faces.ConvertToJPEG(ctx, photo)
		return err
	})
	return converted, err
}
