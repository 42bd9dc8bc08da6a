package api

import (
	"context"
	"fmt"
	"io"
	"iter"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/gzhttp"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/exportfile"
)

// walkPage is how many entries walkEntries holds in memory at once.
const walkPage = 256

// ExportList announces an export, and returns an answer that streams it. The audit event is written in between, as for
// every operation. The event has the filters and the count but names no entry, so an export does not count as browsing.
func (s *service) ExportList(ctx context.Context, req gen.ExportListRequestObject) (gen.ExportListResponseObject, error) {
	c, in := callOf(ctx), req.Body
	c.event.Reason, c.event.Changes = in.Reason, describeExport(in)
	if strings.TrimSpace(in.Reason) == "" {
		return nil, failField("invalid", "/reason", "required", "the reason is blank: say why the list is exported")
	}
	recipients, err := parseRecipients(in.EncryptTo)
	if err != nil {
		return nil, err
	}
	if err := s.prepareRead(ctx, true, 0); err != nil {
		return nil, err
	}
	keep, err := s.filterForExport(c, in)
	if err != nil {
		return nil, err
	}
	entries, count := walkEntries(ctx, s.deps.Entries, keep), 0
	for _, err := range entries {
		if count++; err != nil {
			return nil, err
		}
	}
	if count == 0 {
		return nil, failField("invalid", "/status", "nothing_to_export", "none of your service's entries fits the filters: widen them")
	}
	c.event.Changes = append(c.event.Changes, "entries="+strconv.Itoa(count))
	if err := s.announceExport(ctx, in, count); err != nil {
		return nil, err
	}
	c.headers["X-Vigie-Entries"] = strconv.Itoa(count)
	opt := exportfile.Options{Format: exportfile.Format(in.Format), Now: s.opt.Now()}
	if in.Photos {
		opt.ReadPhoto = func(id watchlist.BlobID) ([]byte, error) { return s.readExportedPhoto(ctx, id) }
	}
	return exportStream(func(w http.ResponseWriter) error {
		w.Header().Set("Content-Type", "application/octet-stream")
		if in.Photos || len(recipients) > 0 || opt.Format == exportfile.XLSX {
			w.Header().Set(gzhttp.HeaderNoCompression, "1")
		}
		err := writeExport(deadlineWriter{w, s.opt.AnswerTimeout}, entries, opt, recipients)
		if err != nil {
			c.recorded = false // a second event says that the export broke off
		}
		return err
	}), nil
}

// describeExport lists what was asked for, for the audit event.
func describeExport(in *gen.ListExport) []string {
	asked := []string{
		"format=" + string(in.Format), "photos=" + strconv.FormatBool(in.Photos), "status=" + string(in.Status),
		"category=" + string(in.Category), "source=" + string(in.Source), "indistinct=" + strconv.FormatBool(in.Indistinct),
		"displaced=" + strconv.FormatBool(in.Displaced),
		"ending_within=" + strconv.Itoa(in.EndingWithin), "review_within=" + strconv.Itoa(in.ReviewWithin),
	}
	return slices.DeleteFunc(asked, func(pair string) bool {
		_, value, _ := strings.Cut(pair, "=")
		return value == "" || value == "false" || value == "0"
	})
}

func parseRecipients(keys []string) (recipients []age.Recipient, _ error) {
	for i, key := range keys {
		r, err := age.ParseX25519Recipient(strings.TrimSpace(key))
		if err != nil {
			return nil, failField("invalid", "/encrypt_to/"+strconv.Itoa(i), "malformed",
				"this is no public age key: it begins with age1, and 'vigie backup key' makes one")
		}
		recipients = append(recipients, r)
	}
	return recipients, nil
}

// filterForExport returns the filter of an export. Withdrawn and expired entries pass only when their status is asked for.
func (s *service) filterForExport(c *call, in *gen.ListExport) (func(*watchlist.Entry) bool, error) {
	origin, err := s.owner(c)
	if err != nil {
		return nil, err
	}
	keep, err := s.filterByDueDate(c, s.filterByKind(in.Status, in.Category), in.EndingWithin, in.ReviewWithin)
	if err == nil {
		keep, err = s.filterBySource(c, keep, string(in.Source))
	}
	now := s.opt.Now().UnixMilli()
	return newForecasts(s.deps.Forecasts, visibility{}, s.opt.Now()).narrowFilter(func(e *watchlist.Entry) bool {
		return e.Origin == origin && (in.Status != "" || !e.Ended(now)) && keep(e)
	}, in.Indistinct, in.Displaced), err
}

// walkEntries yields the entries that keep accepts. It reads them page by page, so a slow reader holds no transaction open.
func walkEntries(ctx context.Context, entries EntryReader, keep func(*watchlist.Entry) bool) iter.Seq2[*watchlist.Entry, error] {
	return func(yield func(*watchlist.Entry, error) bool) {
		for after, more := watchlist.EntryID(""), true; more; more = after != "" {
			page, next, err := entries.Entries(after, walkPage, keep)
			if err == nil {
				err = ctx.Err()
			}
			if err != nil {
				yield(nil, err)
				return
			}
			for _, e := range page {
				if !yield(e, nil) {
					return
				}
			}
			after = next
		}
	}
}

func (s *service) readExportedPhoto(ctx context.Context, id watchlist.BlobID) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, s.opt.WritePatience)
	defer cancel()
	photo, err := s.deps.Blobs.Get(ctx, id)
	if err != nil {
		return nil, &apiError{code: "photo_not_here", cause: err}
	}
	return photo, nil
}

func writeExport(w io.Writer, entries iter.Seq2[*watchlist.Entry, error], opt exportfile.Options, recipients []age.Recipient) error {
	if len(recipients) == 0 {
		return exportfile.Write(w, entries, opt)
	}
	encrypted, err := age.Encrypt(w, recipients...)
	if err != nil {
		return fmt.Errorf("encrypt the export: %w", err)
	}
	if err := exportfile.Write(encrypted, entries, opt); err != nil {
		return err // without its last chunk, the file can't be decrypted
	}
	return encrypted.Close()
}

// exportStream writes the answer. If it fails after the first byte, the server breaks the connection.
type exportStream func(http.ResponseWriter) error

// VisitExportListResponse implements gen.ExportListResponseObject.
func (write exportStream) VisitExportListResponse(w http.ResponseWriter) error { return write(w) }

// deadlineWriter gives each write its own deadline, because a long list on a slow link outlasts that of a whole answer.
type deadlineWriter struct {
	response http.ResponseWriter
	timeout  time.Duration
}

func (w deadlineWriter) Write(p []byte) (int, error) {
	// Where the connection has no deadlines, there is none to extend.
	_ = http.NewResponseController(w.response).SetWriteDeadline(time.Now().Add(w.timeout))
	n, err := w.response.Write(p)
	if err != nil {
		return n, fail("client_gone")
	}
	return n, nil
}
