package api

import (
	"context"
	"crypto/rand"
	"encoding/base64"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ListWebhooks lists the systems outside that are told of the second line's records.
func (s *service) ListWebhooks(ctx context.Context, req gen.ListWebhooksRequestObject) (gen.ListWebhooksResponseObject, error) {
	if err := s.freshen(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := s.deps.Webhooks.Webhooks()
	return gen.ListWebhooks200JSONResponse{Items: list(all, func(w watchlist.Webhook) gen.Webhook {
		out := gen.Webhook{Name: w.Name, Url: w.URL, By: w.By, At: millis(w.At), Fault: w.Fault}
		if w.TakenAt > 0 {
			out.NotedAt = millis(w.TakenAt)
		}
		return out
	})}, err
}

// SetWebhook has a system outside told of the second line's records. Each time it draws
// another secret.
func (s *service) SetWebhook(ctx context.Context, req gen.SetWebhookRequestObject) (gen.SetWebhookResponseObject, error) {
	callOf(ctx).event.Subject = "webhook:" + req.Webhook
	w := watchlist.Webhook{Name: req.Webhook, URL: req.Body.Url, Certificates: req.Body.Certificates, Secret: make([]byte, watchlist.WebhookSecretSize)}
	if v := w.Validate(); len(v) > 0 {
		return nil, v
	}
	_, _ = rand.Read(w.Secret) // never fails
	r, err := s.propose(ctx, idempotent{}, command.WebhookPut{Webhook: w})
	if err != nil {
		return nil, err
	}
	return gen.SetWebhook200JSONResponse{Name: w.Name, Secret: "whsec_" + base64.StdEncoding.EncodeToString(w.Secret), Index: int64(r.Index)}, nil
}

// RemoveWebhook has a system outside told no more.
func (s *service) RemoveWebhook(ctx context.Context, req gen.RemoveWebhookRequestObject) (gen.RemoveWebhookResponseObject, error) {
	callOf(ctx).event.Subject = "webhook:" + req.Webhook
	if _, err := s.propose(ctx, idempotent{}, command.WebhookDrop{Name: req.Webhook}); err != nil {
		return nil, err
	}
	return gen.RemoveWebhook204Response{}, nil
}

// TestWebhook sends a message from this node.
func (s *service) TestWebhook(ctx context.Context, req gen.TestWebhookRequestObject) (gen.TestWebhookResponseObject, error) {
	callOf(ctx).event.Subject = "webhook:" + req.Webhook
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	all, err := s.deps.Webhooks.Webhooks()
	if err != nil {
		return nil, err
	}
	for i := range all {
		if all[i].Name == req.Webhook {
			fault, err := s.deps.Webhooks.TestWebhook(ctx, &all[i])
			return gen.TestWebhook200JSONResponse{Taken: fault == "", Fault: fault}, err
		}
	}
	return nil, fail("not_found")
}

// Webhooks knows the systems outside that are told of the second line's records.
type Webhooks interface {
	Webhooks() ([]watchlist.Webhook, error)
	// TestWebhook sends a message. fault is why it was not taken, "" when it was.
	TestWebhook(ctx context.Context, w *watchlist.Webhook) (fault string, err error)
}
