package account

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"time"
)

// ErrTicket: a ticket that is no ticket of this cluster, is for something else, or has ended.
var ErrTicket = errors.New("the ticket does not hold")

// Tickets hand a client what the cluster must be told again, sealed: the node that gets it
// back may be another than the one that gave it, and keeps nothing. Safe for concurrent use.
type Tickets struct{ secrets func() ([][]byte, error) }

// NewTickets makes them under secrets that all nodes of the cluster have: the first one seals,
// all of them open.
func NewTickets(secrets func() ([][]byte, error)) *Tickets { return &Tickets{secrets} }

// ciphers gives what seals and opens at the moment, at least one.
func (t *Tickets) ciphers() (out []cipher.AEAD, err error) {
	secrets, err := t.secrets()
	if err != nil || len(secrets) == 0 {
		return nil, errors.Join(errors.New("there is no key for tickets"), err)
	}
	for _, secret := range secrets {
		key, err := hkdf.Key(sha256.New, secret, nil, "vigie/ticket/1", 32)
		if err != nil {
			return nil, fmt.Errorf("derive the key of tickets: %w", err)
		}
		block, err := aes.NewCipher(key)
		if err != nil {
			return nil, fmt.Errorf("make the cipher of tickets: %w", err)
		}
		aead, err := cipher.NewGCMWithRandomNonce(block)
		if err != nil {
			return nil, fmt.Errorf("make the cipher of tickets: %w", err)
		}
		out = append(out, aead)
	}
	return out, nil
}

// sealed is what a ticket holds.
type sealed struct {
	Ends int64           `json:"e"`
	What json.RawMessage `json:"w"`
}

// Give makes a ticket, base64url, for one purpose; it ends at a time.
func (t *Tickets) Give(purpose string, what any, ends time.Time) (string, error) {
	b, err := json.Marshal(what)
	if err == nil {
		b, err = json.Marshal(sealed{ends.UnixMilli(), b})
	}
	if err != nil {
		return "", fmt.Errorf("write a ticket: %w", err)
	}
	all, err := t.ciphers()
	if err != nil {
		return "", err
	}
	return base64.RawURLEncoding.EncodeToString(all[0].Seal(nil, nil, b, []byte(purpose))), nil
}

// Take reads a ticket of a purpose into what, or gives ErrTicket.
func (t *Tickets) Take(purpose, ticket string, what any, now time.Time) error {
	raw, err := base64.RawURLEncoding.DecodeString(ticket)
	if err != nil {
		return ErrTicket
	}
	all, err := t.ciphers()
	if err != nil {
		return err
	}
	var b []byte
	for _, aead := range all {
		if b, err = aead.Open(nil, nil, raw, []byte(purpose)); err == nil {
			break
		}
	}
	if err != nil {
		return ErrTicket
	}
	var s sealed
	if json.Unmarshal(b, &s) != nil || now.UnixMilli() >= s.Ends || json.Unmarshal(s.What, what) != nil {
		return ErrTicket
	}
	return nil
}
