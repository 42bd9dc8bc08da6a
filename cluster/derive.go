package cluster

import (
	"crypto/hkdf"
	"crypto/sha256"
	"fmt"
	"time"
)

// formerCounts is how long what was derived from a replaced authority's key counts.
const formerCounts = 24 * time.Hour

// DeriveKeys gives keys of 32 bytes that every member of the cluster can compute and nobody
// else, others for each purpose. The first is in force. The others count besides: those of
// an authority that takes its place, or that it has replaced within the last day. They rest
// on the keys of the cluster's authorities.
func (n *Node) DeriveKeys(purpose string) ([][]byte, error) {
	setup := n.id.Authorities().Setup
	sealed := [][]byte{setup.CAKey}
	if len(setup.NextKey) > 0 {
		sealed = append(sealed, setup.NextKey)
	}
	if len(setup.FormerKey) > 0 && n.Now().Sub(time.UnixMilli(setup.ChangedAt)) < formerCounts {
		sealed = append(sealed, setup.FormerKey)
	}
	var out [][]byte
	for _, s := range sealed {
		der, err := n.id.OpenAuthorityKey(s)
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
