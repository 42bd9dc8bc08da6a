package feedserve

import (
	"context"
	"errors"
	"net/http"
	"time"

	"vigie/node/audit/evidence"
	"vigie/watchlist/command"
)

const (
	// receiptWait is how long news wait for the receipt of the audit events that came with the request.
	receiptWait = 250 * time.Millisecond
	// trailTimeout bounds the work on those events, which may outlast the request.
	trailTimeout = 15 * time.Second
)

// serveTrail takes a batch of an edge post's audit events.
func (s *Server) serveTrail(w http.ResponseWriter, req *http.Request, _ guest, _ *held) error {
	// One large event may take a slow link longer than other requests are given.
	patience := time.Minute + time.Duration(min(req.ContentLength, evidence.MaxTrailBatch)/slowest)*time.Second
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(patience))
	var batch evidence.TrailBatch
	g, ok := s.receivedUpTo(w, req, &batch, true, evidence.MaxTrailBatch)
	if !ok {
		return nil
	}
	receipt, err := s.takeTrail(req.Context(), g, batch)
	if err != nil {
		return err
	}
	b, err := command.Marshal(receipt)
	if err == nil {
		w.Header()["Date"], w.Header()["Content-Type"] = nil, nil // They would be most of the answer.
		_, _ = w.Write(b)                                         // A failed write means that the post has gone.
	}
	return err
}

// takeCarriedTrail stores the audit events that came with a request for news, while that request waits. The result adds the receipt
// to the answer.
func (s *Server) takeCarriedTrail(req *http.Request, g guest) (addReceipt func(http.Header)) {
	var batch evidence.TrailBatch
	if g.post == nil || evidence.DecodeTrailHeader(req.Header.Get(evidence.TrailHeader), &batch) != nil {
		return func(http.Header) {}
	}
	done, h := make(chan []string, 1), s.held(g.to)
	if !h.carrying.TryLock() {
		return func(http.Header) {}
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(req.Context()), trailTimeout)
	go func() {
		defer cancel()
		receipt, err := s.takeTrail(ctx, g, batch)
		h.carrying.Unlock()
		if err == nil {
			done <- []string{evidence.EncodeTrailHeader(receipt)}
		}
		close(done)
	}()
	return func(header http.Header) {
		select {
		case header[evidence.TrailHeader] = <-done:
		case <-time.After(receiptWait):
		}
	}
}

// takeTrail takes nothing from a post that may have been stolen since the backup that was restored here.
func (s *Server) takeTrail(ctx context.Context, g guest, batch evidence.TrailBatch) (evidence.TrailReceipt, error) {
	f, errFeed := s.head(g.to)
	if s.cfg.Trails == nil || errFeed != nil || f.UnconfirmedAt != 0 {
		return evidence.TrailReceipt{}, errUnfinished
	}
	receipt, err := s.cfg.Trails.ReceiveFromPost(ctx, g.post, batch)
	switch {
	case errors.Is(err, evidence.ErrMalformed):
		return receipt, errBadRequest
	case err != nil:
		s.held(g.to).trailWarnings.Do(func() {
			s.cfg.Logger.Warn("an edge post's audit events were not taken", "post", g.to, "error", err)
		})
		return receipt, errUnfinished
	}
	return receipt, nil
}
