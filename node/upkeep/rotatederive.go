package upkeep

import (
	"crypto/hkdf"
	"crypto/sha256"
	"fmt"
	"time"
)

// formerKeyLife is how long keys derived from a dropped authority stay valid.
const formerKeyLife = 24 * time.Hour

// DeriveKeys returns 32-byte keys for a purpose that only the cluster's members can compute. The first is derived from
// the authority in force. The others are also valid: they come from the next authority, or from one dropped within the
// last day.
func (s *Rotation) DeriveKeys(purpose string) ([][]byte, error) {
	setup := s.ID.Authorities().Setup
	sealed := [][]byte{setup.CAKey}
	if len(setup.NextKey) > 0 {
		sealed = append(sealed, setup.NextKey)
	}
	if len(setup.FormerKey) > 0 && s.Cluster.Now().Sub(time.UnixMilli(setup.ChangedAt)) < formerKeyLife {
		sealed = append(sealed, setup.FormerKey)
	}
	var out [][]byte
	for _, b := range sealed {
		der, err := s.ID.OpenAuthorityKey(b)
		if err != nil {
			return nil, err
		}
		key, err := hkdf.Key(sha256.New, der, nil, purpose, 32)
		if err != nil {
			return nil, fmt.Errorf("deriving a key: %w", err)
		}
		out = append(out, key)
	}
	return out, nil
}
