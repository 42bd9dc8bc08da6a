package fsm

import (
	"vigie/watchlist"
	"vigie/watchlist/command"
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

// setPostPhone stores the phone numbers of an edge post.
func (s *step) setPostPhone(c *command.EdgePostPhone) (command.Result, error) {
	if !watchlist.ValidPostPhone(c.Phone) {
		return refusePhone()
	}
	post, err := s.tx.EdgePost(c.Name)
	if err != nil || post.RemovedAt > 0 {
		return refuseMissing(err)
	}
	post.Phone = c.Phone
	return command.Result{Code: command.OK}, s.tx.PutEdgePost(post)
}

func refusePhone() (command.Result, error) {
	return invalid("/phone", "malformed", "write up to 64 digits and signs, such as +221 33 000 00 00")
}
