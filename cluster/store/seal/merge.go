package seal

import (
	"fmt"

	"github.com/tink-crypto/tink-go/v2/keyset"
)

// Merge returns a key that seals as k does, and opens whatever k or other has sealed.
func (k *Key) Merge(other *Key) (*Key, error) {
	m, h := keyset.NewManagerFromHandle(k.ring.Load().handle), other.ring.Load().handle
	for i := range h.Len() {
		e, err := h.Entry(i)
		if err == nil {
			_, err = m.AddKey(e.Key())
		}
		if err != nil {
			return nil, fmt.Errorf("merge keys: %w", err)
		}
	}
	return fromManager(m)
}
