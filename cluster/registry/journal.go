package registry

import (
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// Journaled returns the journal's decision with a watchlist.Decision.Key, or the zero value.
func (v *View) Journaled(key string) (watchlist.Decision, error) {
	return getOr(v, bucketJournal, []byte(key), watchlist.Decision{})
}

// PutJournaled stores a decision in the place of the last one on its subject.
func (t *Tx) PutJournaled(d watchlist.Decision) error {
	return t.putAs(bucketJournal, []byte(d.Key()), d)
}

// DropJournaled deletes a decision; there may be none.
func (t *Tx) DropJournaled(key string) error { return t.dropAny(bucketJournal, []byte(key)) }

// ReturnedKey names a returned decision. Those of one subject lie together.
func ReturnedKey(r watchlist.ReturnedDecision) []byte {
	return append([]byte(r.Decision.Key()+"/"), (&Feed{ID: feed.ID(r.Feed)}).key()...)
}

// ReturnedDecisions lists what edge posts have returned under a watchlist.Decision.Key, or under all keys for "".
func (s *Store) ReturnedDecisions(key string) ([]watchlist.ReturnedDecision, error) {
	return read(s, func(v *View) ([]watchlist.ReturnedDecision, error) { return v.ReturnedDecisions(key) })
}

// ReturnedDecisions is Store.ReturnedDecisions within a view.
func (v *View) ReturnedDecisions(key string) ([]watchlist.ReturnedDecision, error) {
	if key == "" {
		return allAs[watchlist.ReturnedDecision](v, bucketReturnedDecisions)
	}
	return allWithPrefix[watchlist.ReturnedDecision](v, bucketReturnedDecisions, []byte(key+"/"))
}

// ReturnedDecisionAt returns the returned decision with a ReturnedKey, or the zero value.
func (v *View) ReturnedDecisionAt(key []byte) (watchlist.ReturnedDecision, error) {
	return getOr(v, bucketReturnedDecisions, key, watchlist.ReturnedDecision{})
}

// PutReturnedDecision stores a returned decision.
func (t *Tx) PutReturnedDecision(r watchlist.ReturnedDecision) error {
	return t.putAs(bucketReturnedDecisions, ReturnedKey(r), r)
}

// DropReturnedDecision deletes a returned decision; there may be none.
func (t *Tx) DropReturnedDecision(r watchlist.ReturnedDecision) error {
	return t.dropAny(bucketReturnedDecisions, ReturnedKey(r))
}

// IsClearanceDisputed reports whether an edge post that is still served says that a clearance was revoked, or does not hold it.
func (v *View) IsClearanceDisputed(c *watchlist.Clearance) (bool, error) {
	subject := watchlist.Decision{Topic: watchlist.TopicClearance, Subject: string(c.Adjudication)}
	returned, err := v.ReturnedDecisions(subject.Key())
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
