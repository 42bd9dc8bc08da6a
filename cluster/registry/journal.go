package registry

import (
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// ReturnedKey names a returned decision. Those of one subject lie together.
func ReturnedKey(r watchlist.ReturnedDecision) []byte {
	return append([]byte(r.Decision.Key()+"/"), (&Feed{ID: feed.ID(r.Feed)}).key()...)
}

// IsClearanceDisputed reports whether an edge post that is still served says that a clearance was revoked, or does not hold it.
func (v *View) IsClearanceDisputed(c *watchlist.Clearance) (bool, error) {
	subject := watchlist.Decision{Topic: watchlist.TopicClearance, Subject: string(c.Adjudication)}
	returned, err := ReturnedDecisions.Select(v, subject.Key())
	for _, r := range returned {
		// A post that merely lacks the clearance gives no time.
		if d := r.Decision; err != nil || !d.Revokes || (d.At != 0 && d.At < c.At) {
			continue
		}
		post, err := v.EdgePost(feed.ID(r.Feed).Post())
		if err != nil || (post.Feed == r.Feed && post.RemovedAt == 0) {
			return err == nil, err
		}
	}
	return false, err
}
