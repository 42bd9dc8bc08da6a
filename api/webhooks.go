package api

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ListWebhooks lists the outside systems that are notified of the second line's records.
func (s *service) ListWebhooks(ctx context.Context, req gen.ListWebhooksRequestObject) (gen.ListWebhooksResponseObject, error) {
	if err := s.prepareRead(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := s.deps.Webhooks.Webhooks()
	return gen.ListWebhooks200JSONResponse{Items: mapAll(all, func(w watchlist.Webhook) gen.Webhook {
		out := gen.Webhook{Name: w.Name, Url: w.URL, By: w.By, At: timeAt(w.At), Fault: w.Fault, Disabled: w.Disabled(), GivenUp: w.GivenUp}
		out.FormerSecretUntil = formerSecretUntil(&w)
		if len(w.SetAside) > 0 {
			out.SetAside = new(mapAll(w.SetAside, func(m watchlist.WebhookMessage) gen.WebhookMessage {
				return gen.WebhookMessage{Id: m.ID(), AdjudicationId: string(m.Record), ChangedAt: timeAt(m.ChangedAt), Fault: m.Fault}
			}))
		}
		out.NotedAt = optionalTime(w.TakenAt)
		return out
	})}, err
}

// SetWebhook creates or replaces a webhook, with a new secret.
func (s *service) SetWebhook(ctx context.Context, req gen.SetWebhookRequestObject) (gen.SetWebhookResponseObject, error) {
	callOf(ctx).event.Subject = "webhook:" + req.Webhook
	w := watchlist.Webhook{Name: req.Webhook, URL: req.Body.Url, Certificates: req.Body.Certificates}
	if v := w.Validate(); len(v) > 0 {
		return nil, v
	}
	out, err := s.putWebhook(ctx, w)
	return gen.SetWebhook200JSONResponse(out), err
}

// RotateWebhookSecret draws another secret for a webhook, and keeps its address and certificates.
func (s *service) RotateWebhookSecret(
	ctx context.Context, req gen.RotateWebhookSecretRequestObject,
) (gen.RotateWebhookSecretResponseObject, error) {
	callOf(ctx).event.Subject = "webhook:" + req.Webhook
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	w, err := s.findWebhook(req.Webhook)
	if err != nil {
		return nil, err
	}
	out, err := s.putWebhook(ctx, watchlist.Webhook{Name: w.Name, URL: w.URL, Certificates: w.Certificates})
	return gen.RotateWebhookSecret200JSONResponse(out), err
}

// putWebhook stores a webhook with a new secret.
func (s *service) putWebhook(ctx context.Context, w watchlist.Webhook) (gen.WebhookWritten, error) {
	w.Secret = make([]byte, watchlist.WebhookSecretSize)
	_, _ = rand.Read(w.Secret) // never fails
	r, err := s.propose(ctx, idempotency{}, command.WebhookPut{Webhook: w})
	if err != nil {
		return gen.WebhookWritten{}, err
	}
	out := gen.WebhookWritten{Name: w.Name, Secret: "whsec_" + base64.StdEncoding.EncodeToString(w.Secret), Index: int64(r.Index)}
	// The secret is in force and is shown only here, so a failed read must not fail the request.
	if stored, err := s.findWebhook(w.Name); err == nil && bytes.Equal(stored.Secret, w.Secret) {
		out.FormerSecretUntil = formerSecretUntil(stored)
	}
	return out, nil
}

// formerSecretUntil returns when the last replaced secret stops signing, or the zero time if there is none.
func formerSecretUntil(w *watchlist.Webhook) (until time.Time) {
	if n := len(w.FormerSecrets); n > 0 {
		until = timeAt(w.FormerSecrets[n-1].Until)
	}
	return until
}

func (s *service) findWebhook(name string) (*watchlist.Webhook, error) {
	all, err := s.deps.Webhooks.Webhooks()
	if err != nil {
		return nil, err
	}
	for i := range all {
		if all[i].Name == name {
			return &all[i], nil
		}
	}
	return nil, fail("not_found")
}

// ClearWebhook gives up the messages that are in quarantine for a receiver.
func (s *service) ClearWebhook(ctx context.Context, req gen.ClearWebhookRequestObject) (gen.ClearWebhookResponseObject, error) {
	callOf(ctx).event.Subject = "webhook:" + req.Webhook
	_, err := s.propose(ctx, idempotency{}, command.WebhookClear{Name: req.Webhook})
	return gen.ClearWebhook204Response{}, err
}

// RemoveWebhook removes a webhook.
func (s *service) RemoveWebhook(ctx context.Context, req gen.RemoveWebhookRequestObject) (gen.RemoveWebhookResponseObject, error) {
	callOf(ctx).event.Subject = "webhook:" + req.Webhook
	_, err := s.propose(ctx, idempotency{}, command.WebhookDrop{Name: req.Webhook})
	return gen.RemoveWebhook204Response{}, err
}

// TestWebhook sends a test message from this node.
func (s *service) TestWebhook(ctx context.Context, req gen.TestWebhookRequestObject) (gen.TestWebhookResponseObject, error) {
	callOf(ctx).event.Subject = "webhook:" + req.Webhook
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	w, err := s.findWebhook(req.Webhook)
	if err != nil {
		return nil, err
	}
	fault, err := s.deps.Webhooks.TestWebhook(ctx, w)
	return gen.TestWebhook200JSONResponse{Taken: fault == "", Fault: fault}, err
}

// Webhooks knows the systems outside that are told of the second line's records.
type Webhooks interface {
	Webhooks() ([]watchlist.Webhook, error)
	// TestWebhook sends a message. fault is why it was not taken, "" when it was.
	TestWebhook(ctx context.Context, w *watchlist.Webhook) (fault string, err error)
}
