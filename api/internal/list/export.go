package list

import (
	"cmp"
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

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/cluster/store/seal"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/exportfile"
)

// ExportList announces an export, and returns an answer that streams it. The audit event is written in between, as for
// every operation. The event has the filters and the count but names no entry, so an export does not count as browsing.
func (h *Reader) ExportList(ctx context.Context, req gen.ExportListRequestObject) (gen.ExportListResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Reason, c.Event.Changes = in.Reason, describeExport(in)
	if strings.TrimSpace(in.Reason) == "" {
		return nil, request.FailField("invalid", "/reason", "required", "the reason is blank: say why the list is exported")
	}
	if in.ReviewSheet != "" && (in.Photos || in.Format != "xlsx" && in.Format != "csv") {
		return nil, request.FailField("invalid", "/review_sheet", "conflict", "the review sheet is a table: choose xlsx or csv, without photos")
	}
	if in.ClerkSheet != "" && (in.ReviewSheet != "" || in.Format != "xlsx" && in.Format != "csv") {
		return nil, request.FailField("invalid", "/clerk_sheet", "conflict", "the clerk's sheet is xlsx or csv, and no review sheet")
	}
	recipients, err := parseRecipients(in.EncryptTo)
	if err != nil {
		return nil, err
	}
	t, err := h.openSelection(ctx, &client.SetFilter{
		Status: in.Status, Category: in.Category, Case: in.Case, Batch: in.Batch, Source: string(in.Source),
		EndingWithin: in.EndingWithin, ReviewWithin: in.ReviewWithin, Indistinct: in.Indistinct, Displaced: in.Displaced,
	})
	if err != nil {
		return nil, err
	}
	stream := h.Scheduler.NewStream()
	entries, count := stream.Pace(ctx, h.Warrants.hideLinks(t.visibility, t.eachEntry(ctx, in.Entries, ""))), 0
	for _, err := range entries {
		if count++; err != nil {
			return nil, err
		}
	}
	if count == 0 {
		return nil, request.FailField("invalid", "/status", "nothing_to_export",
			"none of your service's entries fits the filters: widen them")
	}
	c.Event.Changes = append(c.Event.Changes, "entries="+strconv.Itoa(count))
	if err := h.announceExport(ctx, in, count); err != nil {
		return nil, err
	}
	c.Headers["X-Vigie-Entries"] = strconv.Itoa(count)
	opt := exportfile.Options{Format: exportfile.Format(in.Format), Now: h.Now(), ReviewSheet: in.ReviewSheet, ClerkSheet: in.ClerkSheet}
	if in.Photos {
		opt.ReadPhoto = func(id watchlist.BlobID) ([]byte, error) {
			stream.Leave() // The photo may have to come from another node.
			return h.readExportedPhoto(ctx, id)
		}
	}
	return exportStream(func(w http.ResponseWriter) error {
		w.Header().Set("Content-Type", "application/octet-stream")
		if in.Photos || len(recipients) > 0 || opt.Format == exportfile.XLSX {
			w.Header().Set(gzhttp.HeaderNoCompression, "1")
		}
		err := writeExport(deadlineWriter{w, h.AnswerTimeout, stream}, entries, opt, recipients)
		if err != nil {
			c.Recorded = false // a second event says that the export broke off
		}
		return err
	}), nil
}

// describeExport lists what was asked for, for the audit event.
func describeExport(in *client.ListExport) []string {
	asked := []string{
		"format=" + string(in.Format), "photos=" + strconv.FormatBool(in.Photos), "status=" + string(in.Status),
		"category=" + string(in.Category), "source=" + string(in.Source), "indistinct=" + strconv.FormatBool(in.Indistinct),
		"displaced=" + strconv.FormatBool(in.Displaced), "selection=" + strconv.FormatBool(in.Entries != nil),
		"case=" + strconv.FormatBool(in.Case != ""), "batch=" + in.Batch,
		"ending_within=" + strconv.Itoa(in.EndingWithin), "review_within=" + strconv.Itoa(in.ReviewWithin), "review_sheet=" + in.ReviewSheet,
		"clerk_sheet=" + in.ClerkSheet,
	}
	return slices.DeleteFunc(asked, func(pair string) bool {
		_, value, _ := strings.Cut(pair, "=")
		return value == "" || value == "false" || value == "0"
	})
}

func parseRecipients(keys []string) (recipients []age.Recipient, _ error) {
	for i, key := range keys {
		r, err := seal.ParseRecipient(strings.TrimSpace(key))
		if err != nil {
			return nil, request.FailField("invalid", "/encrypt_to/"+strconv.Itoa(i), "malformed",
				"this is no public age key: it begins with age1, and 'vigie backup key' makes one")
		}
		recipients = append(recipients, r)
	}
	return recipients, nil
}

func (h *Reader) readExportedPhoto(ctx context.Context, id watchlist.BlobID) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, h.WriteTimeout)
	defer cancel()
	photo, err := h.Node.Blobs.Get(ctx, id)
	if err != nil {
		return nil, &request.Error{Code: "photo_not_here", Cause: err}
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

// deadlineWriter returns each write its own deadline, because a long list on a slow link outlasts that of a whole answer.
type deadlineWriter struct {
	response http.ResponseWriter
	timeout  time.Duration
	stream   *request.Stream
}

func (w deadlineWriter) Write(p []byte) (int, error) {
	w.stream.Leave()
	// Where the connection has no deadlines, there is none to extend.
	_ = http.NewResponseController(w.response).SetWriteDeadline(time.Now().Add(w.timeout))
	n, err := w.response.Write(p)
	if err != nil {
		return n, request.Fail("client_gone")
	}
	return n, nil
}

// announceExport has the cluster note an export, so that every node shows it. Without a majority there is no export.
func (h *Reader) announceExport(ctx context.Context, in *client.ListExport, entries int) error {
	who := request.CallOf(ctx).Caller
	_, err := h.Propose(ctx, request.Idempotency{}, command.CaseOpen{Case: watchlist.Case{
		ID: watchlist.CaseID("E-" + h.NewID()), Kind: watchlist.CaseExport,
		Export: &watchlist.ExportNotice{
			By: cmp.Or(who.Name, who.ID), Authority: who.Authority, Reason: in.Reason, Format: string(in.Format), Entries: entries,
			Photos: in.Photos, Encrypted: len(in.EncryptTo) > 0,
		},
	}})
	return err
}
