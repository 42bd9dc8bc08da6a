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

// patience is how long a receiver may take to answer.
const patience = 10 * time.Second

// Message is what a receiver is sent, as JSON.
type Message struct {
	// Type is "adjudication." and the verdict as it stands, or "test".
	Type string `json:"type"`
	// Timestamp is when the record changed.
	Timestamp time.Time `json:"timestamp"`
	Data      Record    `json:"data"`
}

// Record says which record of the second line changed, and how it stands. Whoever may read
// it finds the rest by its id.
type Record struct {
	ID string `json:"id,omitempty"`
	// Awaits tells that another person must confirm.
	Awaits bool `json:"awaits"`
	// Discreet tells that the officer was not shown the lead.
	Discreet bool   `json:"discreet"`
	Post     string `json:"post,omitempty"`
}

// Changed is the message on a record, and its id, which is the same however often it is
// sent.
func Changed(a *watchlist.Adjudication) (id string, m Message) {
	return fmt.Sprintf("%s-%d-%d", a.ID, a.Index, a.Place), Message{
		Type: "adjudication." + string(a.Status), Timestamp: time.UnixMilli(a.ChangedAt).UTC(),
		Data: Record{ID: string(a.ID), Awaits: a.Awaits, Discreet: a.Encounter.Discreet, Post: a.Encounter.Post},
	}
}

// Fault is why a receiver did not take a message: "untrusted" for its certificate,
// "status_" and the number for its answer, or "unreachable".
type Fault struct {
	Code string
	err  error
}

// Error implements error.
func (f *Fault) Error() string { return f.Code }

// Unwrap gives the cause, which may quote the address and with it a password in it.
func (f *Fault) Unwrap() error { return f.err }

// Receiver posts messages to one webhook. It is safe for concurrent use.
type Receiver struct {
	hook   watchlist.Webhook
	client *http.Client
}

// NewReceiver makes one for a webhook that is valid.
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
		Transport: t, Timeout: patience,
		// What an administrator entered is where messages go.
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

// Close ends idle connections.
func (r *Receiver) Close() { r.client.CloseIdleConnections() }
