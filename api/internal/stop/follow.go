package stop

import (
	"cmp"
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
	from = cmp.Or(req.Params.LastEventID, from)
	start, err := h.findStart(c, from)
	if err != nil {
		return nil, err
	}
	q := watchlist.AdjudicationQuery{From: start, Limit: request.DefaultPage}
	c.SetStamp(h.Node.Consensus.Stamp())
	c.Event.Kind = "" // nothing is disclosed yet; each part has an event of its own
	return adjudicationStream(func(w http.ResponseWriter) error { return h.streamChanges(ctx, w, q) }), nil
}

// findStart returns the place after which a stream begins. from is the client's last place, or "" to begin now.
func (h *Handler) findStart(c *request.Call, from string) (watchlist.AdjudicationPlace, error) {
	newest, err := h.findNewestPlace(c)
	if err != nil || from == "" {
		return newest, err
	}
	place, ok := wire.PlaceIn(from)
	if !ok {
		return place, request.Fail("cursor_invalid")
	}
	// A node puts the records of its outbox at its applied index. A later place, which another node or an earlier run of this one has
	// given out, would hide them. Only a connected node that lags will still reach such a place.
	stamp := h.Node.Consensus.Stamp()
	isCutOffBehind := place.Index > stamp.AppliedIndex && !stamp.Connected
	isUnknownHere := place.Index == stamp.AppliedIndex && place.Compare(newest) > 0
	if isCutOffBehind || isUnknownHere {
		return watchlist.AdjudicationPlace{Index: stamp.AppliedIndex}, nil
	}
	return place, nil
}

// findNewestPlace returns the place of the last change that the caller may learn of, or the zero place.
func (h *Handler) findNewestPlace(c *request.Call) (place watchlist.AdjudicationPlace, _ error) {
	v := h.Access.VisibilityOf(c)
	end := watchlist.AdjudicationPlace{Index: ^uint64(0)}
	newest, err := h.readVisibleRecords(v, watchlist.AdjudicationQuery{Newest: true, From: end, Limit: 1}, nil)
	if len(newest) > 0 {
		place = watchlist.AdjudicationPlace{Index: newest[0].Index, Place: newest[0].Place}
	}
	return place, err
}

// streamChanges writes the changes after a position until the stream's time is up, the node stops, the client leaves or its
// right to read ends.
func (h *Handler) streamChanges(ctx context.Context, w http.ResponseWriter, q watchlist.AdjudicationQuery) error {
	w.Header().Set("Content-Type", request.MediaEvents)
	w.Header().Set(gzhttp.HeaderNoCompression, "1") // it would hold events back
	w.Header().Set("X-Accel-Buffering", "no")       // So would nginx.
	w.WriteHeader(http.StatusOK)
	until := time.Now().Add(h.StreamLife)
	var found []watchlist.Adjudication
	for {
		if err := h.writeEvents(ctx, w, q.From, found); err != nil {
			return err
		}
		if n := len(found); n > 0 {
			q.From = watchlist.AdjudicationPlace{Index: found[n-1].Index, Place: found[n-1].Place}
		}
		left := time.Until(until)
		if left <= 0 || h.Stopping.Load() || ctx.Err() != nil {
			return nil
		}
		var err error
		found, _, err = h.awaitRecords(ctx, q, nil, min(left, keepAliveInterval))
		if request.HasCode(err, "unauthenticated") || request.HasCode(err, "forbidden") {
			return nil // The client learns why when it comes again.
		}
		if err != nil {
			return err
		}
	}
}

// writeEvents audits the disclosure of records and then writes them as events. Without records it writes a keep-alive event with
// the place reached, because a standard client resumes only from an id that it has seen.
func (h *Handler) writeEvents(
	ctx context.Context, w http.ResponseWriter, reached watchlist.AdjudicationPlace, found []watchlist.Adjudication,
) error {
	out := fmt.Appendf(nil, "event: still\ndata: {}\nid: %s\n\n", wire.PlaceOut(reached.Index, reached.Place))
	if len(found) > 0 {
		c, now := request.CallOf(ctx), h.Node.Consensus.Stamp()
		c.Event.Index, c.Event.StateHash = now.AppliedIndex, now.StateHash
		c.Event.Kind, c.Event.Entries, c.Event.Reports, c.Recorded = c.Operation.Audit, nil, nil, false
		v := h.Access.VisibilityOf(c)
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
