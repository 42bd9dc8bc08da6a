package webhook

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"vigie/watchlist"
)

// timeout is how long a receiver may take to answer.
const timeout = 10 * time.Second

// Message is the JSON body that a receiver gets.
type Message struct {
	// Type is "test", or "adjudication." followed by the current verdict.
	Type string `json:"type"`
	// Timestamp is when the record changed.
	Timestamp time.Time `json:"timestamp"`
	Data      Record    `json:"data"`
}

// Record identifies the changed record of the second line and gives its state. Authorised readers find the rest by its
// id.
type Record struct {
	ID string `json:"id,omitempty"`
	// Awaits reports that another person must confirm.
	Awaits bool `json:"awaits"`
	// Discreet reports that the officer was not shown the lead.
	Discreet bool   `json:"discreet"`
	Post     string `json:"post,omitempty"`
}

// newMessage returns the message about a record, and an id that stays the same however often the message is sent.
func newMessage(a *watchlist.Adjudication) (id string, m Message) {
	return fmt.Sprintf("%s-%d-%d", a.ID, a.Index, a.Place), Message{
		Type: "adjudication." + string(a.Status), Timestamp: time.UnixMilli(a.ChangedAt).UTC(),
		Data: Record{ID: string(a.ID), Awaits: a.Awaits, Discreet: a.Encounter.Discreet, Post: a.Encounter.Post},
	}
}

// Fault says why a receiver did not accept a message. Code is "untrusted" for a bad certificate, "status_" followed by
// the HTTP status, or "unreachable".
type Fault struct {
	Code string
	err  error
}

// Error implements error.
func (f *Fault) Error() string { return f.Code }

// Unwrap returns the cause. The cause may quote the URL, including a password in it.
func (f *Fault) Unwrap() error { return f.err }

// Receiver posts messages to one webhook. It is safe for concurrent use.
type Receiver struct {
	hook   watchlist.Webhook
	client *http.Client
}

// NewReceiver returns the receiver of a valid webhook.
func NewReceiver(w *watchlist.Webhook) *Receiver {
	t := &http.Transport{
		Proxy: http.ProxyFromEnvironment, TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12},
		ForceAttemptHTTP2: true, MaxIdleConns: 1, IdleConnTimeout: time.Minute,
	}
	if w.Certificates != "" {
		t.TLSClientConfig.RootCAs = x509.NewCertPool()
		t.TLSClientConfig.RootCAs.AppendCertsFromPEM([]byte(w.Certificates))
	}
	return &Receiver{hook: *w, client: &http.Client{
		Transport: t, Timeout: timeout,
		// Messages go only to the address that an administrator entered.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// Post sends a message. It fails with a *Fault.
func (r *Receiver) Post(ctx context.Context, id string, m Message) error {
	body, err := json.Marshal(m)
	if err != nil {
		return err
	}
	signer, err := standardwebhooks.NewWebhookRaw(r.hook.Secret)
	if err != nil {
		return err
	}
	now := time.Now()
	signature, err := signer.Sign(id, now, body)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, r.hook.URL, bytes.NewReader(body))
	if err != nil {
		return &Fault{"unreachable", err}
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "vigie")
	req.Header.Set(standardwebhooks.HeaderWebhookID, id)
	req.Header.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(now.Unix(), 10))
	req.Header.Set(standardwebhooks.HeaderWebhookSignature, signature)
	res, err := r.client.Do(req)
	var cert *tls.CertificateVerificationError
	switch {
	case errors.As(err, &cert):
		return &Fault{"untrusted", err}
	case err != nil:
		return &Fault{"unreachable", err}
	}
	defer res.Body.Close()
	_, _ = io.CopyN(io.Discard, res.Body, 1<<16) // so that the connection can be used again
	if res.StatusCode/100 != 2 {
		return &Fault{"status_" + strconv.Itoa(res.StatusCode), nil}
	}
	return nil
}

// Close closes idle connections.
func (r *Receiver) Close() { r.client.CloseIdleConnections() }
