package received

import (
	"errors"

	"golang.org/x/mod/sumdb/note"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// Verified says how far a partner's feed was verified here, with this country's signature
// under the newest checkpoint of which everything was held; without one where the country has
// no certified key, or where the partner has revoked its own since.
func Verified(own watchlist.Border, k *registry.Received, r feed.Ratchet) (feed.WitnessRequest, error) {
	q := feed.WitnessRequest{Epoch: r.Epoch, Size: r.Size, Cosigned: []byte{}, Certificate: []byte{}}
	if h := k.Heads; h != nil {
		q.HeadsEpoch, q.Heads = h.Epoch, h.Size
	}
	if own.Serial == 0 || len(own.Signers) == 0 || len(k.Note) == 0 {
		return q, nil
	}
	signer, err := note.NewSigner(own.Signers[0].Secret)
	if err != nil {
		return q, errors.New("the key that signs for this country is damaged")
	}
	keys := watchlist.Map(r.Keys, func(x feed.FeedKey) string { return x.Key })
	if signed, err := feed.Cosign(k.Note, keys, signer); err == nil {
		q.Cosigned, q.Certificate = signed, own.Certificate
	}
	return q, nil
}

// Agrees reports whether the copies here are those of the last checkpoint.
func Agrees(k *registry.Received, r feed.Ratchet) bool {
	h, known := r.HeadCheckpoint()
	return known && r.Size == h.Size && k.VerifiedAt == h.Issued && k.Quarantine.Reason == ""
}

// IsIncomplete reports whether copies are known to be missing: the first list has not all come, the state is being fetched anew,
// or the last checkpoint has more records or far more changes than were taken over. Withdrawals alone leave nothing missing.
func IsIncomplete(k *registry.Received, r feed.Ratchet) bool {
	if k.VerifiedAt == 0 || r.Skip || r.Unsynced {
		return true
	}
	h, known := r.HeadCheckpoint()
	return known && (h.Live+k.Revoked > k.Live || h.Size > r.Size+feed.FrameLeaves)
}
