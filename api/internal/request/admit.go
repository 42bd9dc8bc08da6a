package request

import (
	"bytes"
	"errors"
	"io"
	"mime"
	"net"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/labstack/echo/v4"

	"vigie/api/client"
)

const (
	// maxDepth is how deeply JSON may be nested; the contract needs 8.
	maxDepth = 32
	// MaxValues is how many list items and members a JSON body may hold, where the contract's x-max-values doesn't say otherwise:
	// ten faces with 512 values each and all the rest of an entry fit. A decoded value takes some hundred bytes and one refused by
	// the checker several hundred, so that the size of the body alone bounds no memory.
	MaxValues = 8192
)

// countUpload counts a body among the uploads in flight, and refuses the request if it finds no room.
func (pl *Pipeline) countUpload(next echo.HandlerFunc) echo.HandlerFunc {
	return func(ec echo.Context) error {
		r := ec.Request()
		upload := pl.uploads.Open(CallOf(r.Context()).Caller.ID, r.Body, r.ContentLength)
		defer upload.Release()
		r.Body = upload
		err := next(ec)
		// Whoever read the body has taken it for a broken one.
		if err != nil && upload.IsRefused() {
			return pl.Metrics.refuseAsBusy(queueUploads)
		}
		return err
	}
}

// admit checks what can be checked before a body is understood: media types, query parameters, size, depth. A JSON body is read
// here, once; a multipart one is left to its handler, behind the same cap.
func (pl *Pipeline) admit(next echo.HandlerFunc) echo.HandlerFunc {
	return func(ec echo.Context) error {
		r := ec.Request()
		op := CallOf(r.Context()).Operation
		if op == nil {
			return next(ec)
		}
		if !isAcceptable(r.Header.Values("Accept"), op.produces) {
			return Fail("not_acceptable")
		}
		if op.ID == opFinishProvider {
			keepKnownQuery(r, op)
		}
		if err := checkQuery(r, op); err != nil {
			return err
		}
		if len(op.Consumes) == 0 {
			r.Body = http.NoBody
			r.ContentLength = 0
			return next(ec)
		}
		media, err := pl.normaliseMedia(r, op)
		if err != nil {
			return err
		}
		if media == MediaMultipart {
			r.Body = http.MaxBytesReader(ec.Response().Writer, r.Body, op.MaxMultipart)
			return next(ec)
		}
		body, err := readBody(ec.Response().Writer, r, op.MaxBody)
		if err != nil {
			return err
		}
		c := CallOf(r.Context())
		if media == MediaURLForm { // the contract's validator reads it
			r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
			return next(ec)
		}
		c.accepted = media == MediaJSON && op.body != nil && op.body.Accepts(body, op.maxValues)
		if !c.accepted {
			if err := checkObject(body, op.maxValues); err != nil {
				return err
			}
			body = unwrapFiles(body)
		}
		r.Body = &textBody{Reader: bytes.NewReader(body), text: body}
		r.ContentLength = int64(len(body))
		return next(ec)
	}
}

// normaliseMedia returns the body's media type in the contract's spelling, and writes that spelling to the header.
func (pl *Pipeline) normaliseMedia(r *http.Request, op *Operation) (string, error) {
	if enc := r.Header.Get("Content-Encoding"); enc != "" && !strings.EqualFold(enc, "identity") {
		return "", Fail("unsupported_encoding")
	}
	media, params, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if media == MediaJSON && slices.Contains(op.Consumes, mediaMergePatch) {
		media = mediaMergePatch // Generated clients send every JSON body as application/json.
	}
	if err != nil || !slices.Contains(op.Consumes, media) {
		return "", Fail("unsupported_media_type")
	}
	if cs, ok := params["charset"]; ok && !strings.EqualFold(cs, "utf-8") {
		return "", Fail("unsupported_media_type")
	}
	if media == MediaMultipart {
		if params["boundary"] == "" {
			return "", Fail("malformed_form")
		}
		r.Header.Set("Content-Type", mime.FormatMediaType(media, map[string]string{"boundary": params["boundary"]}))
		return media, nil
	}
	r.Header.Set("Content-Type", media)
	return media, nil
}

func readBody(w http.ResponseWriter, r *http.Request, limit int64) ([]byte, error) {
	if r.ContentLength > limit {
		return nil, failBodyTooLarge(limit)
	}
	// Memory is taken as bytes arrive, whatever length the sender declares.
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	if err != nil {
		return nil, convertBodyError(err)
	}
	if len(body) == 0 {
		return nil, Fail("body_missing")
	}
	return body, nil
}

// failBodyTooLarge refuses a body, or the JSON part of a form, that has more than limit bytes.
func failBodyTooLarge(limit int64) *Error {
	return FailDetail("body_too_large", "At most "+strconv.FormatInt(limit, 10)+" bytes are accepted here: send less at a time.")
}

// convertBodyError distinguishes the ways in which reading a body fails.
func convertBodyError(err error) error {
	var tooLarge *http.MaxBytesError
	var ne net.Error
	switch {
	case errors.As(err, &tooLarge):
		return failBodyTooLarge(tooLarge.Limit)
	case errors.Is(err, os.ErrDeadlineExceeded), errors.As(err, &ne) && ne.Timeout():
		return Fail("request_timeout")
	}
	// The client broke off, or sent less than it announced.
	return Fail("client_gone")
}

// checkQuery refuses query parameters that the operation doesn't have: a misspelt filter must not silently list everything.
func checkQuery(r *http.Request, op *Operation) error {
	// Query drops what it can't read, and a filter with it.
	query, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return failParameter("query", "malformed", "not percent-encoded name=value pairs between &")
	}
	for name, values := range query {
		if !slices.Contains(op.query, name) {
			return failParameter("query", "unknown_parameter", "this operation knows: "+joinNames(op.query))
		}
		if len(values) > 1 {
			return failParameter(name, "repeated", "give it once")
		}
	}
	return nil
}

func failParameter(name, rule, detail string) error {
	return &Error{Code: "invalid_request", Fields: []client.FieldProblem{{Parameter: name, Code: rule, Detail: detail}}}
}

func joinNames(names []string) string {
	if len(names) == 0 {
		return "none"
	}
	return strings.Join(names, ", ")
}

// isAcceptable reports whether Accept allows one of the answer's media types. Weights are ignored, because one type is offered.
// Many clients ask for JSON with every request, so they get a file or a stream too, as RFC 9110 §12.5.1 allows.
func isAcceptable(accept, produces []string) bool {
	if len(accept) == 0 || len(produces) == 0 {
		return true
	}
	for _, part := range strings.Split(strings.Join(accept, ","), ",") {
		media, _, _ := strings.Cut(part, ";")
		media = strings.ToLower(strings.TrimSpace(media))
		if media == "*/*" || media == MediaJSON {
			return true
		}
		for _, p := range produces {
			group, _, _ := strings.Cut(p, "/")
			if media == p || media == group+"/*" {
				return true
			}
		}
	}
	return false
}
