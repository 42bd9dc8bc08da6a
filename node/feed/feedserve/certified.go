package feedserve

import (
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// CertifiedUntil returns when the current certificate stops covering this cluster's keys, in Unix milliseconds.
func CertifiedUntil(b watchlist.Border) int64 {
	c, err := feed.ParseRequest(b.Certificate)
	if err != nil {
		return 0
	}
	own := watchlist.Map(b.Signers, func(s watchlist.FeedSigner) string { return s.Verifier })
	return c.Until(b.Epoch, own)
}
