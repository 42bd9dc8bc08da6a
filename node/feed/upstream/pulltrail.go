package upstream

import (
	"context"
	"net/http"
	"time"

	"vigie/cluster/member/transport"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// askNews sends a request for news. An edge post's few audit events ride on it, which costs no connection and no round trip.
func (f *follower) askNews(ctx context.Context, path string, wait time.Duration) (answer, error) {
	if f.trail == nil {
		return f.c.get(ctx, path, wait, maxSmall)
	}
	batch, settle := f.trail.Carry()
	a, err := f.c.get(context.WithValue(ctx, trailKey{}, batch), path, wait, maxSmall)
	if err == nil {
		settle(a.receipt)
	}
	if last := f.news.read().Epoch; err == nil && last != 0 && a.epoch != last {
		f.trail.Forget()
	}
	return a, err
}

// trailKey holds, in a request's context, the audit events that ride on it.
type trailKey struct{}

func addTrail(req *http.Request) {
	if batch, _ := req.Context().Value(trailKey{}).(string); batch != "" {
		req.Header.Set(evidence.TrailHeader, batch)
	}
}

// SendTrail sends this edge post's audit events over a connection of their own, if they should not wait.
func (p *Puller) SendTrail(ctx context.Context, h *watchlist.Home) error {
	if p.opt.Trail == nil || h.Removed || !p.Linked() || !p.opt.Trail.IsDue() {
		return nil
	}
	c, err := homeClient(p.preferLinked(*h), &p.opt)
	if err != nil {
		return err
	}
	defer c.close()
	return p.opt.Trail.Send(ctx, func(batch evidence.TrailBatch) (receipt evidence.TrailReceipt, _ error) {
		body, err := command.Marshal(batch)
		if err != nil {
			return receipt, err
		}
		c.idle = p.opt.Idle + time.Duration(len(body))*time.Millisecond // The slowest link carries a kilobyte a second.
		b, err := c.ask(ctx, http.MethodPost, "trail", body, evidence.MaxTrailBatch)
		if err == nil {
			err = transport.Decode(b, &receipt)
		}
		return receipt, err
	})
}
