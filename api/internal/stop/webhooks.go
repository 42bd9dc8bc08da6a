package stop

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/stop/webhook"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// WebhookEditor serves the operations that list, set and test webhooks.
type WebhookEditor struct {
	*request.Env
}

// ListWebhooks lists the outside systems that are notified of the second line's records.
func (h *WebhookEditor) ListWebhooks(ctx context.Context, req gen.ListWebhooksRequestObject) (gen.ListWebhooksResponseObject, error) {
	if err := h.PrepareRead(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := h.Node.Registry.Webhooks()
	return gen.ListWebhooks200JSONResponse{Items: wire.Map(all, func(w watchlist.Webhook) client.Webhook {
		out := client.Webhook{
			Name: w.Name, Url: w.URL, By: w.By, At: wire.TimeAt(w.At), Fault: w.Fault, Disabled: w.Disabled(), GivenUp: w.GivenUp,
		}
		out.FormerSecretUntil = formerSecretUntil(&w)
		out.SetAside = wire.OptionalList(wire.Map(w.SetAside, func(m watchlist.WebhookMessage) client.WebhookMessage {
			return client.WebhookMessage{
				Id: m.ID(), AdjudicationId: string(m.Record), ChangedAt: wire.TimeAt(m.ChangedAt), Fault: m.Fault,
			}
		}))
		out.NotedAt = wire.OptionalTime(w.TakenAt)
		return out
	})}, err
}

// SetWebhook creates or replaces a webhook, with a new secret.
func (h *WebhookEditor) SetWebhook(ctx context.Context, req gen.SetWebhookRequestObject) (gen.SetWebhookResponseObject, error) {
	request.CallOf(ctx).Event.Subject = "webhook:" + req.Webhook
	w := watchlist.Webhook{Name: req.Webhook, URL: req.Body.Url, Certificates: req.Body.Certificates}
	if v := w.Validate(); len(v) > 0 {
		return nil, v
	}
	out, err := h.putWebhook(ctx, w)
	return gen.SetWebhook200JSONResponse(out), err
}

// RotateWebhookSecret draws another secret for a webhook, and keeps its address and certificates.
func (h *WebhookEditor) RotateWebhookSecret(
	ctx context.Context, req gen.RotateWebhookSecretRequestObject,
) (gen.RotateWebhookSecretResponseObject, error) {
	request.CallOf(ctx).Event.Subject = "webhook:" + req.Webhook
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	w, err := h.findWebhook(req.Webhook)
	if err != nil {
		return nil, err
	}
	out, err := h.putWebhook(ctx, watchlist.Webhook{Name: w.Name, URL: w.URL, Certificates: w.Certificates})
	return gen.RotateWebhookSecret200JSONResponse(out), err
}

// putWebhook stores a webhook with a new secret.
func (h *WebhookEditor) putWebhook(ctx context.Context, w watchlist.Webhook) (client.WebhookWritten, error) {
	w.Secret = make([]byte, watchlist.WebhookSecretSize)
	_, _ = rand.Read(w.Secret) // never fails
	r, err := h.Propose(ctx, request.Idempotency{}, command.WebhookPut{Webhook: w})
	if err != nil {
		return client.WebhookWritten{}, err
	}
	out := client.WebhookWritten{Name: w.Name, Secret: "whsec_" + base64.StdEncoding.EncodeToString(w.Secret), Index: int64(r.Index)}
	// The secret is in force and is shown only here, so a failed read must not fail the request.
	if stored, err := h.findWebhook(w.Name); err == nil && bytes.Equal(stored.Secret, w.Secret) {
		out.FormerSecretUntil = formerSecretUntil(stored)
	}
	return out, nil
}

// formerSecretUntil returns when the last replaced secret stops signing, or the zero time if there is none.
func formerSecretUntil(w *watchlist.Webhook) (until time.Time) {
	if n := len(w.FormerSecrets); n > 0 {
		until = wire.TimeAt(w.FormerSecrets[n-1].Until)
	}
	return until
}

func (h *WebhookEditor) findWebhook(name string) (*watchlist.Webhook, error) {
	all, err := h.Node.Registry.Webhooks()
	if err != nil {
		return nil, err
	}
	if hook := watchlist.FindPointer(all, func(x *watchlist.Webhook) bool { return x.Name == name }); hook != nil {
		return hook, nil
	}
	return nil, request.Fail("not_found")
}

// ClearWebhook returns up the messages that are in quarantine for a receiver.
func (h *WebhookEditor) ClearWebhook(ctx context.Context, req gen.ClearWebhookRequestObject) (gen.ClearWebhookResponseObject, error) {
	request.CallOf(ctx).Event.Subject = "webhook:" + req.Webhook
	_, err := h.Propose(ctx, request.Idempotency{}, command.WebhookClear{Name: req.Webhook})
	return gen.ClearWebhook204Response{}, err
}

// RemoveWebhook removes a webhook.
func (h *WebhookEditor) RemoveWebhook(ctx context.Context, req gen.RemoveWebhookRequestObject) (gen.RemoveWebhookResponseObject, error) {
	request.CallOf(ctx).Event.Subject = "webhook:" + req.Webhook
	_, err := h.Propose(ctx, request.Idempotency{}, command.WebhookDrop{Name: req.Webhook})
	return gen.RemoveWebhook204Response{}, err
}

// TestWebhook sends a test message from this node.
func (h *WebhookEditor) TestWebhook(ctx context.Context, req gen.TestWebhookRequestObject) (gen.TestWebhookResponseObject, error) {
	request.CallOf(ctx).Event.Subject = "webhook:" + req.Webhook
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	w, err := h.findWebhook(req.Webhook)
	if err != nil {
		return nil, err
	}
	fault, err := webhook.SendTest(ctx, w)
	return gen.TestWebhook200JSONResponse{Taken: fault == "", Fault: fault}, err
}
