package hits

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"github.com/klauspost/compress/gzhttp"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

// keepAliveInterval is how often a stream without changes sends an event, so that the client notices a dead link.
const keepAliveInterval = 15 * time.Second

// adjudicationStream writes an answer piece by piece.
type adjudicationStream func(w http.ResponseWriter) error

// VisitFollowAdjudicationsResponse implements gen.FollowAdjudicationsResponseObject.
func (f adjudicationStream) VisitFollowAdjudicationsResponse(w http.ResponseWriter) error {
	return f(w)
}

// FollowAdjudications streams the changes of records from a position on.
func (h *Handler) FollowAdjudications(
	ctx context.Context, req gen.FollowAdjudicationsRequestObject,
) (gen.FollowAdjudicationsResponseObject, error) {
	c, from := request.CallOf(ctx), req.Params.Since
	if last := req.Params.LastEventID; last != "" {
		from = last
	}
	q := watchlist.AdjudicationQuery{Limit: request.DefaultPage}
	if from == "" {
		newest, err := h.Adjudications.Adjudications(watchlist.AdjudicationQuery{
			Newest: true, From: watchlist.AdjudicationPlace{Index: ^uint64(0)}, Limit: 1,
		})
		if err != nil {
			return nil, err
		}
		if len(newest) > 0 {
			q.From = watchlist.AdjudicationPlace{Index: newest[0].Index, Place: newest[0].Place}
		}
	} else {
		var ok bool
		if q.From, ok = wire.PlaceIn(from); !ok {
			return nil, request.Fail("cursor_invalid")
		}
	}
	c.SetStamp(h.Consistency.Stamp())
	c.Event.Kind = "" // nothing is disclosed yet; each part has an event of its own
	return adjudicationStream(func(w http.ResponseWriter) error { return h.streamChanges(ctx, w, q) }), nil
}

// streamChanges writes the changes after a position until the stream's time is up, the node stops or the client leaves.
func (h *Handler) streamChanges(ctx context.Context, w http.ResponseWriter, q watchlist.AdjudicationQuery) error {
	w.Header().Set("Content-Type", request.MediaEvents)
	w.Header().Set(gzhttp.HeaderNoCompression, "1") // it would hold events back
	w.WriteHeader(http.StatusOK)
	until := time.Now().Add(h.StreamLife)
	var found []watchlist.Adjudication
	for {
		if err := h.writeEvents(ctx, w, found); err != nil {
			return err
		}
		if n := len(found); n > 0 {
			q.From = watchlist.AdjudicationPlace{Index: found[n-1].Index, Place: found[n-1].Place}
		}
		left := time.Until(until)
		if left <= 0 || h.Stopping.Load() || ctx.Err() != nil {
			return nil
		}
		v, err := h.Access.VisibilityOf(request.CallOf(ctx))
		if err != nil {
			return err
		}
		if found, err = h.awaitRecords(ctx, v, q, min(left, keepAliveInterval)); err != nil {
			return err
		}
	}
}

// writeEvents audits the disclosure of records and then writes them as events. Without records it writes a keep-alive event.
func (h *Handler) writeEvents(ctx context.Context, w http.ResponseWriter, found []watchlist.Adjudication) error {
	out := []byte("event: still\ndata: {}\n\n")
	if len(found) > 0 {
		c, now := request.CallOf(ctx), h.Consistency.Stamp()
		c.Event.Index, c.Event.StateHash = now.AppliedIndex, now.StateHash
		c.Event.Kind, c.Event.Entries, c.Event.Reports, c.Recorded = c.Operation.Audit, nil, nil, false
		v, err := h.Access.VisibilityOf(c)
		if err != nil {
			return err
		}
		out = nil
		for _, a := range found {
			b, err := json.Marshal(h.Records.Disclose(c, v, a))
			if err != nil {
				return fmt.Errorf("encode a record: %w", err)
			}
			out = fmt.Appendf(out, "id: %s\ndata: %s\n\n", wire.PlaceOut(a.Index, a.Place), b)
		}
		if err := h.Audit.Record(ctx, c, "ok"); err != nil {
			return err
		}
	}
	if _, err := w.Write(out); err != nil {
		return nil // the client went away, as clients do
	}
	_ = http.NewResponseController(w).Flush() // as above
	return nil
}
