package webhook

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"
	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// timeout is how long a receiver may take to answer. Standard Webhooks recommends 15 to 30 seconds.
	timeout = 20 * time.Second
	// maxRetryAfter bounds the pause that a receiver can ask for, so that a wrong header does not stop alerts for days.
	maxRetryAfter = time.Hour
)

// Message is the JSON body that a receiver gets.
type Message struct {
	// Type is "test", or "adjudication." followed by an urgent order, "closed", the measure taken on a hit, or else the verdict.
	// For a partner's report on an entry of this country it is "hit_report." followed by the partner's verdict.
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
	// Ticket names the stop. All records of one traveller have the same.
	Ticket string `json:"ticket,omitempty"`
	// Order is what the post must do.
	Order lifecycle.Order `json:"order,omitempty"`
	// Ended and EndKind say that the alert has ended, and how.
	Ended   watchlist.Ending  `json:"ended,omitempty"`
	EndKind watchlist.EndKind `json:"end_kind,omitempty"`
	// Conflict says what a post did not know when it decided alone.
	Conflict watchlist.Conflict `json:"conflict,omitempty"`
	// Skipped reports that the officer went on without a verdict.
	Skipped bool `json:"skipped,omitempty"`
	// Unsettled reports that the record is about a mere namesake, whom no answer settled.
	Unsettled bool `json:"unsettled,omitempty"`
	// Partner is the country that has sent a hit report.
	Partner watchlist.Country `json:"partner,omitempty"`
	// Measure is the one that was recorded last.
	Measure watchlist.Measure `json:"measure,omitempty"`
	// Escaped turns a release into an escape, and Specimen marks an exercise.
	Escaped  bool `json:"escaped,omitempty"`
	Specimen bool `json:"specimen,omitempty"`
	// Steps lists all verdicts and measures by their time, so that a receiver that has missed a message misses none of them.
	Steps []Step `json:"steps,omitempty"`
}

// Step is a verdict or a measure.
type Step struct {
	At      time.Time         `json:"at"`
	Verdict watchlist.Verdict `json:"verdict,omitempty"`
	Measure watchlist.Measure `json:"measure,omitempty"`
	Escaped bool              `json:"escaped,omitempty"`
	// InError stands in place of a Measure that was recorded in error.
	InError watchlist.Measure `json:"in_error,omitempty"`
	// Void marks a verdict that came too late, or that was taken back.
	Void bool `json:"void,omitempty"`
}

// Fault says why a receiver did not accept a message. Code is "untrusted" for a bad certificate, "status_" followed by
// the HTTP status, or "unreachable".
type Fault struct {
	Code string
	err  error
	// status is the HTTP status, or 0 if there was no answer.
	status int
	// retryAfter is the pause that the receiver has asked for, or 0.
	retryAfter time.Duration
}

// throttles reports whether the receiver has asked to be left alone, for a while or for good.
func (f *Fault) throttles() bool {
	return f.retryAfter > 0 || f.status == http.StatusTooManyRequests || f.status == http.StatusGone
}

// suggestsOutage reports whether the fault is one that a receiver shows when it is down or overloaded.
func (f *Fault) suggestsOutage() bool {
	switch f.status {
	case 0, http.StatusRequestTimeout, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		return true
	}
	return f.throttles()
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
	return r.PostJSON(ctx, id, m)
}

// PostJSON is Post for a message of any form.
func (r *Receiver) PostJSON(ctx context.Context, id string, m any) error {
	body, err := json.Marshal(m)
	if err != nil {
		return err
	}
	now := time.Now()
	signature, err := r.sign(id, now, body)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, r.hook.URL, bytes.NewReader(body))
	if err != nil {
		return &Fault{Code: "unreachable", err: err}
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
		return &Fault{Code: "untrusted", err: err}
	case err != nil:
		return &Fault{Code: "unreachable", err: err}
	}
	defer res.Body.Close()
	_, _ = io.CopyN(io.Discard, res.Body, 1<<16) // so that the connection can be used again
	if res.StatusCode/100 != 2 {
		return &Fault{Code: "status_" + strconv.Itoa(res.StatusCode), status: res.StatusCode, retryAfter: readRetryAfter(res.Header)}
	}
	return nil
}

// sign returns the signatures of a message, separated by spaces: one by the webhook's secret, and one by each replaced
// secret that has not ended.
func (r *Receiver) sign(id string, now time.Time, body []byte) (string, error) {
	secrets := [][]byte{r.hook.Secret}
	for _, former := range r.hook.FormerSecrets {
		if now.UnixMilli() < former.Until {
			secrets = append(secrets, former.Secret)
		}
	}
	signatures := make([]string, len(secrets))
	for i, secret := range secrets {
		signer, err := standardwebhooks.NewWebhookRaw(secret)
		if err != nil {
			return "", err
		}
		if signatures[i], err = signer.Sign(id, now, body); err != nil {
			return "", err
		}
	}
	return strings.Join(signatures, " "), nil
}

// readRetryAfter reads the header Retry-After, which holds seconds or a date (RFC 9110, 10.2.3). It returns 0 for a
// header that is absent or malformed.
func readRetryAfter(h http.Header) time.Duration {
	text := h.Get("Retry-After")
	if seconds, err := strconv.ParseUint(text, 10, 32); err == nil || errors.Is(err, strconv.ErrRange) {
		return min(time.Duration(seconds)*time.Second, maxRetryAfter)
	}
	until, err := http.ParseTime(text)
	if err != nil {
		return 0
	}
	now, err := http.ParseTime(h.Get("Date")) // The receiver's clock may differ from the node's.
	if err != nil {
		now = time.Now()
	}
	return min(max(0, until.Sub(now)), maxRetryAfter)
}

// Close closes idle connections.
func (r *Receiver) Close() { r.client.CloseIdleConnections() }

// SendTest sends a webhook a message of the type "test". fault is why the receiver did not take it, or "".
func SendTest(ctx context.Context, w *watchlist.Webhook) (fault string, err error) {
	r := NewReceiver(w)
	defer r.Close()
	err = r.Post(ctx, uuid.NewString(), Message{Type: "test", Timestamp: time.Now().UTC().Truncate(time.Millisecond)})
	if refusal, ok := errors.AsType[*Fault](err); ok {
		return refusal.Code, nil
	}
	return "", err
}
