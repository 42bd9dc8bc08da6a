package stop

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// heldFile is the attachment that was sent for one record, or a part of it.
type heldFile struct {
	*watchlist.Attachment
	search watchlist.QueryID
	// holder is the member that has the file, or "" for this node.
	holder watchlist.NodeID
}

// location is the result of a look for the attachments of a stop.
type location struct {
	files []heldFile
	state watchlist.AttachmentState
}

// isComplete reports whether no other node can have a part of the attachment. Each search of a stop may have brought one. An edge
// post sends the officer's part to any member, and another member may have taken a correction by then.
func (l *location) isComplete(st stop) bool {
	isCorrected := slices.ContainsFunc(l.files, func(f heldFile) bool { return f.Correction != nil })
	for _, record := range st {
		post, _ := watchlist.SplitAccount(record.Encounter.By)
		isSent := slices.ContainsFunc(l.files, func(f heldFile) bool { return f.search == record.Encounter.Query && !f.Traveller.IsZero() })
		if !isSent || (post != "" && !isCorrected) {
			return false
		}
	}
	return true
}

// combine returns a record's own traveller, or else the first that was sent for its stop, with the corrections of the whole stop.
// It returns nil if there are no files.
func (l *location) combine(record *watchlist.Adjudication) *watchlist.Attachment {
	if len(l.files) == 0 {
		return nil
	}
	files := slices.SortedFunc(slices.Values(l.files), compareSent)
	out := &watchlist.Attachment{Record: record.ID, By: record.Encounter.By, At: files[0].At}
	for _, f := range slices.SortedStableFunc(slices.Values(files), compareCorrected) {
		addPart(out, &watchlist.Attachment{Correction: f.Correction})
	}
	for _, f := range files {
		isSetAside := out.Correction != nil && out.Correction.SetsAside != "" && out.Correction.SetsAside == f.search
		if !f.Traveller.IsZero() && !isSetAside && (out.Traveller.IsZero() || f.Record == record.ID) {
			out.Traveller, out.At = f.Traveller, f.At
		}
	}
	return out
}

// chooseFile returns the file that takes a correction of a record's traveller. It is one of the record's own search, so that the
// correction goes with that search if the stop is split.
func (l *location) chooseFile(record *watchlist.Adjudication) heldFile {
	e := &record.Encounter
	own := slices.DeleteFunc(slices.Clone(l.files), func(f heldFile) bool { return f.search != e.Query && !lifecycle.IsFoundByNode(record) })
	if len(own) > 0 {
		return slices.MaxFunc(own, compareCorrected)
	}
	// The officer's attachment may still arrive at the node that searched.
	return heldFile{Attachment: &watchlist.Attachment{Record: record.ID, By: e.By}, search: e.Query, holder: e.Node}
}

func compareSent(a, b heldFile) int {
	return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Record, b.Record))
}

func compareCorrected(a, b heldFile) int {
	return cmp.Compare(findCorrectedAt(a.Attachment), findCorrectedAt(b.Attachment))
}

// findCorrectedAt returns the time of an attachment's correction, or 0.
func findCorrectedAt(a *watchlist.Attachment) int64 {
	if a == nil || a.Correction == nil {
		return 0
	}
	return a.Correction.At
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
	if earlier := a.Correction; earlier != nil && earlier.At >= next.ErrorsUntil {
		next.Traveller = next.Traveller.CompletedBy(&earlier.Traveller)
		next.ErrorsUntil = max(next.ErrorsUntil, earlier.ErrorsUntil)
		next.SetsAside = cmp.Or(next.SetsAside, earlier.SetsAside)
	}
	a.Correction = &next
	return true
}

// locate looks for the attachments of a record's stop on this node, and then on the others.
func (s *Referrals) locate(ctx context.Context, record *watchlist.Adjudication) (location, error) {
	if s.Store.isRemoved() {
		return location{state: watchlist.AttachmentUnreachable}, nil // Its records are old: the traveller may have been ruled out since.
	}
	st, err := s.readStop(new(*record)) // A request to another member may outlast this call.
	if err != nil {
		return location{}, err
	}
	if keeps, err := s.keepsAttachment(st); err != nil || !keeps {
		return location{state: watchlist.AttachmentErased}, err
	}
	found := location{state: watchlist.AttachmentAbsent}
	found.files, err = collectFiles(st, "", s.Store.get)
	if err != nil {
		return location{}, err
	}
	if !found.isComplete(st) {
		s.fetch(ctx, st, &found)
	}
	if len(found.files) > 0 {
		found.state = watchlist.AttachmentPresent
	}
	// An edge post gives its copy up while the home keeps its own.
	if found.state == watchlist.AttachmentAbsent && slices.ContainsFunc(st, wasEverAttached) && s.makesCopies() {
		found.state = watchlist.AttachmentLost
		if slices.ContainsFunc(st, WasAttached) {
			s.OnLoss(record.ID)
		}
	}
	return found, nil
}

// collectFiles reads what one node holds of a stop. With an error it returns what it has read until then.
func collectFiles(
	st stop, holder watchlist.NodeID, read func(watchlist.AdjudicationID) (*watchlist.Attachment, error),
) (files []heldFile, _ error) {
	for _, record := range st {
		a, err := read(record.ID)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return files, err
		}
		if err == nil && a.By == record.Encounter.By {
			files = append(files, heldFile{Attachment: a, search: record.Encounter.Query, holder: holder})
		}
	}
	return files, nil
}

// fetch asks all other members at once, and adds their answers to found until it is complete.
func (s *Referrals) fetch(ctx context.Context, st stop, found *location) {
	timeout := fetchTimeout
	if len(found.files) > 0 && !s.Stamp().Connected {
		timeout = cutOffTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	type reply struct {
		files []heldFile
		err   error
	}
	others := s.Others()
	replies := make(chan reply, len(others))
	for _, m := range others {
		go func() {
			files, err := s.askMember(ctx, m.ID, st)
			replies <- reply{files, err}
		}()
	}
	for range others {
		r := <-replies
		found.files = append(found.files, r.files...)
		if r.err != nil {
			found.state = watchlist.AttachmentUnreachable
		}
		if found.isComplete(st) {
			return
		}
	}
}

func (s *Referrals) askMember(ctx context.Context, member watchlist.NodeID, st stop) ([]heldFile, error) {
	// A node that searched is a likely holder, so it is worth a try even if it did not answer lately.
	hasSearched := slices.ContainsFunc(st, func(a *watchlist.Adjudication) bool { return a.Encounter.Node == member })
	if !hasSearched && !s.Reachable(member) {
		return nil, watchlist.ErrMemberAway
	}
	return collectFiles(st, member, func(id watchlist.AdjudicationID) (*watchlist.Attachment, error) {
		return s.fetchFile(ctx, member, id)
	})
}

func (s *Referrals) fetchFile(ctx context.Context, member watchlist.NodeID, id watchlist.AdjudicationID) (*watchlist.Attachment, error) {
	const maxCorrected = 2 * watchlist.MaxAttachment
	a := &watchlist.Attachment{}
	return a, transport.PostLimit(ctx, s.Net.Client(), member, pathAttachment, id, a, maxCorrected)
}
