package command

import (
	"vigie/watchlist"
)

// WebhookPut has a receiver told of the second line's records, or changes one. Apply sets
// who and when, and has a new one told of what changes from here on. The actor must be the
// account of an administrator.
type WebhookPut struct {
	Webhook watchlist.Webhook `cbor:"1,keyasint"`
}

// WebhookDrop has a receiver told no more. The actor must be the account of an
// administrator.
type WebhookDrop struct {
	Name string `cbor:"1,keyasint"`
}

// WebhooksTaken notes how far the receivers have been told, by their names and as far as
// there are any.
type WebhooksTaken struct {
	Webhooks []WebhookTaken `cbor:"1,keyasint"`
}

// WebhookTaken is the state of one: see watchlist.Webhook.
type WebhookTaken struct {
	Name  string `cbor:"1,keyasint"`
	Index uint64 `cbor:"2,keyasint"`
	Place uint32 `cbor:"3,keyasint,omitempty"`
	Fault string `cbor:"4,keyasint,omitempty"`
	// Refusals is nil if the list of refused messages does not change.
	Refusals *WebhookRefusals `cbor:"5,keyasint,omitempty"`
}

// WebhookRefusals changes the list of the messages that a receiver has refused.
type WebhookRefusals struct {
	// SetAside lists the messages that were newly set aside. Settled lists those that need no more sending, because the
	// receiver has taken them after all or their record has changed again.
	SetAside []watchlist.WebhookMessage `cbor:"1,keyasint,omitempty"`
	Settled  []watchlist.WebhookMessage `cbor:"2,keyasint,omitempty"`
}

// WebhookClear gives up the messages that were set aside for a receiver. The actor must be the account of an
// administrator.
type WebhookClear struct {
	Name string `cbor:"1,keyasint"`
}
