package referral

import (
	"context"
	"errors"

	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
)

// location is the result of a look for a record's attachment.
type location struct {
	attachment *watchlist.Attachment
	state      watchlist.AttachmentState
	// holder is the member that has the attachment or its correction, or "" for this node.
	holder watchlist.NodeID
}

// add takes in what one node holds.
func (l *location) add(a *watchlist.Attachment, holder watchlist.NodeID) {
	if l.attachment == nil || a.Correction != nil {
		l.holder = holder
	}
	if l.attachment == nil {
		l.attachment = a
	} else {
		addPart(l.attachment, a)
	}
	l.state = watchlist.AttachmentPresent
}

// isComplete reports whether no other node can have a part of the attachment. An edge post sends the officer's part to any member,
// and another member may have taken a correction by then.
func (l *location) isComplete(record *watchlist.Adjudication) bool {
	if l.attachment == nil || l.attachment.Traveller.IsZero() {
		return false
	}
	post, _ := watchlist.SplitAccount(record.Encounter.By)
	return post == "" || l.attachment.Correction != nil
}

// addPart adds the officer's traveller or a correction to an attachment, and reports whether that changed it. The officer's first
// traveller stays.
func addPart(a, part *watchlist.Attachment) (changed bool) {
	if a.Traveller.IsZero() && !part.Traveller.IsZero() {
		a.Traveller = part.Traveller
		changed = true
	}
	if part.Correction == nil || (a.Correction != nil && part.Correction.At <= a.Correction.At) {
		return changed
	}
	next := *part.Correction
	if a.Correction != nil {
		next.Traveller = next.Traveller.CompletedBy(&a.Correction.Traveller)
	}
	a.Correction = &next
	return true
}

// locate looks for a record's attachment on this node, and then on the others.
func (s *Service) locate(ctx context.Context, record *watchlist.Adjudication) (location, error) {
	if keeps, err := s.keepsAttachment(record); err != nil || !keeps {
		return location{state: watchlist.AttachmentErased}, err
	}
	found := location{state: watchlist.AttachmentAbsent}
	a, err := s.Store.get(record.ID)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return location{}, err
	}
	if err == nil && a.By == record.Encounter.By {
		found.add(a, "")
	}
	if !found.isComplete(record) {
		s.fetch(ctx, record, &found)
	}
	return found, nil
}

// fetch asks all other members for an attachment at once, and adds their answers to found until it is complete.
func (s *Service) fetch(ctx context.Context, record *watchlist.Adjudication, found *location) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	type reply struct {
		from       watchlist.NodeID
		attachment watchlist.Attachment
		err        error
	}
	const maxCorrected = 2 * watchlist.MaxAttachment
	id, searchedOn := record.ID, record.Encounter.Node
	others := s.Others()
	replies := make(chan reply, len(others))
	for _, m := range others {
		go func() {
			r := reply{from: m.ID, err: watchlist.ErrMemberAway}
			// The node that searched is the likely holder, so it is worth a try even if it did not answer lately.
			if s.Reachable(m.ID) || m.ID == searchedOn {
				r.err = rpc.PostLimit(ctx, s.Net.Client(), m.ID, pathAttachment, id, &r.attachment, maxCorrected)
			}
			replies <- r
		}()
	}
	for range others {
		r := <-replies
		hasFailed := r.err != nil && !errors.Is(r.err, watchlist.ErrNotFound) && !errors.Is(r.err, rpc.ErrUnknownRequest)
		if r.err == nil && r.attachment.By == record.Encounter.By {
			found.add(&r.attachment, r.from)
		} else if hasFailed && found.attachment == nil {
			found.state = watchlist.AttachmentUnreachable
		}
		if found.isComplete(record) {
			return
		}
	}
}
