package seal

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"

	"github.com/tink-crypto/tink-go/v2/aead"
	"github.com/tink-crypto/tink-go/v2/keyset"
	"github.com/tink-crypto/tink-go/v2/tink"
)

// prefixLen is how many bytes of a sealed value name its key (Tink wire format).
const prefixLen = 5

// Renewed gives the key with one more in its set, which seals from now on; what the others
// sealed opens as before. k itself goes on as it was: save the new one, then have k Become
// it.
func (k *Key) Renewed() (*Key, error) {
	m := keyset.NewManagerFromHandle(k.ring.Load().handle)
	id, err := m.Add(aead.AES256GCMKeyTemplate())
	if err == nil {
		err = m.SetPrimary(id)
	}
	if err != nil {
		return nil, fmt.Errorf("draw key: %w", err)
	}
	return fromManager(m)
}

// Alone gives the key without those in its set that seal no more. What they sealed is lost
// to whoever has this one alone.
func (k *Key) Alone() (*Key, error) {
	h := k.ring.Load().handle
	primary, err := h.Primary()
	if err != nil {
		return nil, fmt.Errorf("read keyset: %w", err)
	}
	m := keyset.NewManagerFromHandle(h)
	for i := range h.Len() {
		e, err := h.Entry(i)
		if err == nil && e.KeyID() != primary.KeyID() {
			err = m.Delete(e.KeyID())
		}
		if err != nil {
			return nil, fmt.Errorf("drop key: %w", err)
		}
	}
	return fromManager(m)
}

func fromManager(m *keyset.Manager) (*Key, error) {
	h, err := m.Handle()
	if err != nil {
		return nil, fmt.Errorf("use keyset: %w", err)
	}
	return fromHandle(h)
}

// Become has everybody who holds k seal and open with another key from now on.
func (k *Key) Become(o *Key) { k.ring.Store(o.ring.Load()) }

// Len counts the keys in the set: one, but while old values wait to be sealed anew.
func (k *Key) Len() int { return k.ring.Load().handle.Len() }

// Current reports whether a sealed value, or its beginning, is of the key that seals now.
func (k *Key) Current(sealed []byte) bool {
	return len(sealed) >= prefixLen && bytes.Equal(sealed[:prefixLen], k.ring.Load().prefix)
}

// prefixOf gives the beginning of what a keyset seals.
func prefixOf(a tink.AEAD) ([]byte, error) {
	b, err := a.Encrypt(nil, nil)
	if err != nil || len(b) < prefixLen {
		return nil, errors.Join(errors.New("use keyset: it seals nothing"), err)
	}
	return b[:prefixLen:prefixLen], nil
}

// Preferring gives the key with the one of its set that sealed a value as the one that seals.
// It fails with ErrOpen when that is none of the set.
func (k *Key) Preferring(sealed []byte) (*Key, error) {
	h := k.ring.Load().handle
	m := keyset.NewManagerFromHandle(h)
	for i := range h.Len() {
		e, err := h.Entry(i)
		if err != nil {
			return nil, fmt.Errorf("read keyset: %w", err)
		}
		if len(sealed) < prefixLen || binary.BigEndian.Uint32(sealed[1:]) != e.KeyID() {
			continue
		}
		if err := m.SetPrimary(e.KeyID()); err != nil {
			return nil, fmt.Errorf("use keyset: %w", err)
		}
		return fromManager(m)
	}
	return nil, ErrOpen
}

// Newest reports whether the key that seals is the last that came into the set. It is not
// while all who share the set are still being given the next one.
func (k *Key) Newest() bool {
	h := k.ring.Load().handle
	last, err := h.Entry(h.Len() - 1)
	return err == nil && last.IsPrimary()
}

// Covers reports whether the set holds the key with which another one seals, and all that
// came before that.
func (k *Key) Covers(o *Key) bool {
	mine, theirs := k.ring.Load().handle, o.ring.Load().handle
	held := map[uint32]bool{}
	for i := range mine.Len() {
		if e, err := mine.Entry(i); err == nil {
			held[e.KeyID()] = true
		}
	}
	for i := range theirs.Len() {
		e, err := theirs.Entry(i)
		if err != nil || !held[e.KeyID()] {
			return false
		}
		if e.IsPrimary() {
			return true
		}
	}
	return false
}

// Name is the key that seals now, for comparing: it tells nothing of the key itself.
func (k *Key) Name() string { return hex.EncodeToString(k.ring.Load().prefix[1:]) }
