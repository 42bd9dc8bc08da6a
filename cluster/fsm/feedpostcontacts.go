package fsm

import (
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// recordContacts stores each contact that is the newest of its post. It skips those of machines that were removed or replaced.
func (s *step) recordContacts(contacts []watchlist.PostContact) error {
	for _, contact := range contacts {
		post, found, err := optional(s.tx.EdgePost(feed.ID(contact.Feed).Post()))
		if err != nil {
			return err
		}
		if !found || post.Feed != contact.Feed || post.RemovedAt > 0 || !contact.State.Valid() {
			continue
		}
		if !contact.Supersedes(post.Contact, s.now) {
			continue
		}
		post.Contact = contact
		if err := s.tx.PutEdgePost(post); err != nil {
			return err
		}
	}
	return nil
}
