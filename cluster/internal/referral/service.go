package referral

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"vigie/cluster/internal/rpc"
	"vigie/cluster/internal/seam"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// pathAttachment is the route on the control plane at which a member gives out an attachment.
const pathAttachment = "/v1/attachment"

// fetchTimeout is how long the other members have to send an attachment.
const fetchTimeout = 15 * time.Second

// Registry is the part of the replicated state that the service reads.
type Registry interface {
	Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error)
	Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error)
	Entry(id watchlist.EntryID) (*watchlist.Entry, error)
	Report(id watchlist.ReportID) (*watchlist.ReportedDocument, error)
	Reader() (uint16, error)
}

// Home is an edge post's link to its home cluster. Both calls fail with watchlist.ErrNoLeader, at no cost, while the
// link is down.
type Home interface {
	SendAttachment(ctx context.Context, a *watchlist.Attachment) error
	AskReferrals(ctx context.Context, q watchlist.ReferralQuery) ([]watchlist.Referral, error)
}

// Service keeps attachments and lists referrals. Set every field first; it is then safe for concurrent use.
type Service struct {
	Log      *slog.Logger
	Store    *Store
	Registry Registry
	Net      seam.Callers
	// Others lists the members except this node, and Reachable reports whether one answered lately.
	Others    func() []watchlist.Member
	Reachable func(watchlist.NodeID) bool
	// Provisional lists the entries that match on this node alone.
	Provisional func() []watchlist.ProvisionalEntry
	// Home is used only while IsEdgePost reports true.
	Home       Home
	IsEdgePost func() bool
	// Stamp, WaitIndex and Now are those of cluster.Node.
	Stamp     func() watchlist.ListStamp
	WaitIndex func(ctx context.Context, index uint64) error
	Now       func() time.Time
}

// Register adds the route on which other members fetch an attachment.
func (s *Service) Register(control *http.ServeMux) {
	rpc.Handle(control, pathAttachment, func(_ context.Context, id watchlist.AdjudicationID) (*watchlist.Attachment, error) {
		return s.Store.get(id)
	})
}

// Attach stores the attachment of a referral on this node. The record need not be here yet: the verdict that opens it
// may still wait in an outbox. The error wraps watchlist.ErrReferralClosed if the attachment would be erased at once,
// and watchlist.ErrUpgrading while this node could still go back to a release that would never erase it.
func (s *Service) Attach(a *watchlist.Attachment) error {
	if !watchlist.EntryID(a.Record).Valid() {
		return watchlist.ErrNotFound
	}
	if bad := a.Traveller.Validate(); len(bad) > 0 {
		return bad
	}
	if reader, err := s.Registry.Reader(); err != nil {
		return fmt.Errorf("reading the reader version in force: %w", err)
	} else if reader < command.ReferralsReader {
		return watchlist.ErrUpgrading
	}
	now := s.Now().UnixMilli()
	a.At = min(a.At, now)
	record, err := s.Registry.Adjudication(a.Record)
	if errors.Is(err, watchlist.ErrNotFound) {
		return s.Store.put(a)
	} else if err != nil {
		return err
	}
	keeps, err := s.keepsAttachment(&record)
	if err != nil {
		return err
	}
	if !keeps || record.Encounter.By != a.By || now >= record.ReferredAt()+watchlist.KeepAttachment {
		return watchlist.ErrReferralClosed
	}
	return s.Store.put(a)
}

// Attachment returns the attachment of a record from whichever member holds it, or nil and the reason why not.
func (s *Service) Attachment(
	ctx context.Context, record *watchlist.Adjudication,
) (*watchlist.Attachment, watchlist.AttachmentState, error) {
	if keeps, err := s.keepsAttachment(record); err != nil || !keeps {
		return nil, watchlist.AttachmentErased, err
	}
	a, err := s.Store.get(record.ID)
	switch {
	case err == nil && a.By == record.Encounter.By:
		return a, watchlist.AttachmentPresent, nil
	case err != nil && !errors.Is(err, watchlist.ErrNotFound):
		return nil, "", err
	}
	a, state := s.fetch(ctx, record)
	return a, state, nil
}

// fetch asks all other members for an attachment at once, and returns the first that arrives.
func (s *Service) fetch(ctx context.Context, record *watchlist.Adjudication) (*watchlist.Attachment, watchlist.AttachmentState) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	type reply struct {
		attachment watchlist.Attachment
		err        error
	}
	others := s.Others()
	replies := make(chan reply, len(others))
	for _, m := range others {
		go func() {
			r := reply{err: watchlist.ErrMemberAway}
			// The node that searched is the likely holder, so it is worth a try even if it did not answer lately.
			if s.Reachable(m.ID) || m.ID == record.Encounter.Node {
				r.err = rpc.PostLimit(ctx, s.Net.Client(), m.ID, pathAttachment, record.ID, &r.attachment, watchlist.MaxAttachment)
			}
			replies <- r
		}()
	}
	state := watchlist.AttachmentAbsent
	for range others {
		switch r := <-replies; {
		case r.err == nil && r.attachment.By == record.Encounter.By:
			return &r.attachment, watchlist.AttachmentPresent
		case r.err != nil && !errors.Is(r.err, watchlist.ErrNotFound) && !errors.Is(r.err, rpc.ErrUnknownRequest):
			state = watchlist.AttachmentUnreachable
		}
	}
	return nil, state
}
