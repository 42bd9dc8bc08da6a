package watchlist

import (
	"crypto/x509"
	"fmt"
	"net/url"

	"vigie/internal/lazyregexp"
)

var webhookRE = lazyregexp.New(`^[a-z0-9][a-z0-9-]{0,39}$`)

// The bounds of webhooks. They are part of the replicated behaviour.
const (
	// MaxWebhooks is how many receivers are told of the second line's records.
	MaxWebhooks = 8
	// MaxWebhookURL is the longest address of one, MaxCertificates the longest text of
	// certificates, in bytes.
	MaxWebhookURL   = 500
	MaxCertificates = 32 << 10
	// MaxSetAside is how many refused messages are kept for one receiver.
	MaxSetAside = 50
	// MaxFormerSecrets is how many replaced secrets sign beside the present one, and SecretOverlap for how long, in
	// milliseconds.
	MaxFormerSecrets = 3
	SecretOverlap    = 24 * 3600_000
)

// WebhookGone is the fault of a receiver that has answered 410 Gone.
const WebhookGone = "status_410"

// WebhookSecretSize is the length of the key that signs what a receiver is sent, in bytes.
const WebhookSecretSize = 32

// Webhook is a receiver that is told of each change to what people make of leads, such as
// the system of a command room. It is sent no name, face or entry.
type Webhook struct {
	// Name is what people call it: small letters, digits and hyphens.
	Name string `json:"name" cbor:"1,keyasint"`
	// URL is an https address. It may hold a password of the receiver's, and is shown to
	// administrators alone.
	URL string `json:"url" cbor:"2,keyasint"`
	// Secret signs each message, as Standard Webhooks has it.
	Secret []byte `json:"-" cbor:"3,keyasint"`
	// Certificates, in PEM, are those that the receiver's must rest on; "" for those that
	// the machine trusts.
	Certificates string `json:"certificates,omitempty" cbor:"4,keyasint,omitempty"`
	// By and At are set by the cluster; Unix milliseconds.
	By string `json:"by" cbor:"5,keyasint,omitempty"`
	At int64  `json:"at" cbor:"6,keyasint,omitempty"`
	// Index and Place are those of the last change that the receiver has taken, as of
	// TakenAt, and Fault is why it had not taken the next one by then, "" when there was
	// none or it was not asked yet. They are noted at a steady pace and so lag behind.
	Index   uint64 `json:"index" cbor:"7,keyasint"`
	Place   uint32 `json:"place" cbor:"8,keyasint,omitempty"`
	TakenAt int64  `json:"taken_at" cbor:"9,keyasint,omitempty"`
	Fault   string `json:"fault,omitempty" cbor:"10,keyasint,omitempty"`
	// FormerSecrets sign beside Secret until they end, so that a receiver has time to take the new one. The newest is last.
	FormerSecrets []WebhookSecret `json:"-" cbor:"11,keyasint,omitempty"`
	// SetAside lists the last MaxSetAside messages that the receiver refused while it took others, the oldest first.
	// GivenUp counts those that the list had no more room for.
	SetAside []WebhookMessage `json:"set_aside,omitempty" cbor:"12,keyasint,omitempty"`
	GivenUp  int              `json:"given_up,omitempty" cbor:"13,keyasint,omitempty"`
}

// WebhookSecret is a secret that was replaced. Until is in Unix milliseconds.
type WebhookSecret struct {
	Secret []byte `cbor:"1,keyasint"`
	Until  int64  `cbor:"2,keyasint"`
}

// WebhookMessage names a message that was set aside: the change at Index and Place of a record of the second line.
type WebhookMessage struct {
	Record AdjudicationID `json:"record" cbor:"1,keyasint"`
	Index  uint64         `json:"index" cbor:"2,keyasint"`
	Place  uint32         `json:"place" cbor:"3,keyasint,omitempty"`
	// ChangedAt is when the record changed, in Unix milliseconds.
	ChangedAt int64 `json:"changed_at" cbor:"4,keyasint"`
	// Fault is how the receiver refused the message.
	Fault string `json:"fault" cbor:"5,keyasint"`
}

// ID returns the message's webhook-id, which stays the same however often the message is sent.
func (m WebhookMessage) ID() string { return fmt.Sprintf("%s-%d-%d", m.Record, m.Index, m.Place) }

// Disabled reports whether the receiver has said that it is gone. It gets nothing until the webhook is set again.
func (w *Webhook) Disabled() bool { return w.Fault == WebhookGone }

// Validate names the fields that are wrong, as pointers into the request of the API.
func (w *Webhook) Validate() (v ValidationError) {
	if !webhookRE.MatchString(w.Name) {
		v = append(v, FieldError{"/name", "malformed", "a name has 1 to 40 small letters, digits and hyphens"})
	}
	u, err := url.Parse(w.URL)
	if err != nil || u.Scheme != "https" || u.Hostname() == "" || u.Fragment != "" || len(w.URL) > MaxWebhookURL {
		v = append(v, FieldError{"/url", "malformed", "a receiver has an https address of at most 500 bytes"})
	}
	if len(w.Certificates) > MaxCertificates || w.Certificates != "" && !x509.NewCertPool().AppendCertsFromPEM([]byte(w.Certificates)) {
		v = append(v, FieldError{"/certificates", "malformed", "at most 32 KiB of certificates in PEM"})
	}
	return v
}
