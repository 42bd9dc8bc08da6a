package stop

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/seam"
	"vigie/internal/wait"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// The routes on the control plane at which a member gives out an attachment, and takes a correction of it.
const (
	pathAttachment = "/v1/attachment"
	pathCorrection = "/v1/attachment/correction"
)

// fetchTimeout is how long the other members have to send an attachment. A node that is cut off, and holds a part of it, waits only
// for cutOffTimeout.
const (
	fetchTimeout  = 15 * time.Second
	cutOffTimeout = 2 * time.Second
)

// Registry is the part of the replicated state that the service reads.
type Registry interface {
	Entry(id watchlist.EntryID) (*watchlist.Entry, error)
	Report(id watchlist.ReportID) (*watchlist.ReportedDocument, error)
	Alert(a *watchlist.Adjudication, now int64) (lifecycle.Alert, error)
}

// Home is an edge post's link to its home cluster. All calls fail with watchlist.ErrNoLeader, at no cost, while the
// link is down.
type Home interface {
	SendAttachment(ctx context.Context, a *watchlist.Attachment) error
	AskTraveller(ctx context.Context, record watchlist.AdjudicationID) (feedserve.HomeCorrection, error)
	AskCorrection(ctx context.Context, record watchlist.AdjudicationID) (feedserve.HomeCorrection, error)
}

// Referrals keeps attachments and lists referrals. Set every field first; it is then safe for concurrent use.
type Referrals struct {
	Log      *slog.Logger
	Store    *Store
	Registry Registry
	// Records reads the records as this node knows them, with what is still in its outbox.
	Records lifecycle.RecordReader
	// LastChange returns a number that changes whenever the records of a desk or their alerts do.
	LastChange func(watchlist.Desk) uint64
	// IsLoaded reports whether Records has the outbox of earlier runs.
	IsLoaded func() bool
	Copies   *RecordCopies
	Net      seam.Callers
	// Others lists the members except this node, and Reachable reports whether one answered lately.
	Others    func() []watchlist.Member
	Reachable func(watchlist.NodeID) bool
	// Provisional lists the entries that match on this node alone.
	Provisional func() []watchlist.ProvisionalEntry
	// Home is used only while IsEdgePost reports true.
	Home       Home
	IsEdgePost func() bool
	// Pace lets the loops sleep while the node is idle. It may be nil.
	Pace *wait.Pace
	// Replicated reads the records without the outbox.
	Replicated lifecycle.RecordReader
	// OnLoss is told of each hit whose traveller no member has any more. The node that Leads looks for those.
	OnLoss func(watchlist.AdjudicationID)
	Leads  func() bool
	// Propose, Stamp and Now are those of cluster.Node.
	Propose func(context.Context, command.Envelope) (command.Result, error)
	Stamp   func() watchlist.ListStamp
	Now     func() time.Time
}

// Register adds the routes on which other members fetch, correct and copy an attachment.
func (s *Referrals) Register(control *http.ServeMux) {
	transport.Handle(control, pathAttachment, func(_ context.Context, id watchlist.AdjudicationID) (*watchlist.Attachment, error) {
		return s.Store.get(id)
	})
	transport.Handle(control, pathCorrection, func(ctx context.Context, a watchlist.Attachment) (struct{}, error) {
		return struct{}{}, s.storeCorrection(ctx, &a)
	})
	transport.Handle(control, pathVersions, s.listVersions)
	transport.Handle(control, pathCopy, s.takeCopy)
}

// Attach stores the attachment of a referral on this node. The record need not be here yet: the verdict that opens it
// may still wait in an outbox. The error wraps watchlist.ErrReferralClosed if the attachment would be erased at once.
func (s *Referrals) Attach(a *watchlist.Attachment) error {
	if !watchlist.EntryID(a.Record).Valid() {
		return watchlist.ErrNotFound
	}
	if bad := a.Traveller.Validate(); len(bad) > 0 && (a.Correction == nil || !a.Traveller.IsZero()) {
		return bad
	}
	if c := a.Correction; c != nil { // An edge post's own second line has corrected the traveller.
		if bad := c.Validate(); len(bad) > 0 {
			return bad
		}
	}
	now := s.Now().UnixMilli()
	a.At = min(a.At, now)
	record, err := s.Records.Adjudication(a.Record)
	if errors.Is(err, watchlist.ErrNotFound) {
		return s.Store.put(a)
	} else if err != nil {
		return err
	}
	st, err := s.readStop(&record)
	if err != nil {
		return err
	}
	keeps, err := s.keepsAttachment(st)
	if err != nil {
		return err
	}
	// An edge post may have been cut off for longer than an officer has to send the traveller.
	post, _ := watchlist.SplitAccount(a.By)
	isLate := post == "" && now >= record.ReferredAt()+watchlist.KeepAttachment
	if !keeps || record.Encounter.By != a.By || isLate {
		return watchlist.ErrReferralClosed
	}
	return s.Store.put(a)
}

// Correct adds the second line's correction to the attachment of a record's stop, on the node that holds it. Beside the errors of Attach,
// it returns watchlist.ErrMemberAway if that node does not answer.
func (s *Referrals) Correct(ctx context.Context, record *watchlist.Adjudication, c watchlist.Correction) error {
	if bad := c.Validate(); len(bad) > 0 {
		return bad
	}
	found, err := s.locate(ctx, record)
	switch {
	case err != nil:
		return err
	case found.state == watchlist.AttachmentErased:
		return watchlist.ErrReferralClosed
	case found.state == watchlist.AttachmentUnreachable && record.Encounter.Node != s.Stamp().Node:
		return watchlist.ErrMemberAway
	}
	for _, f := range found.prepareCorrection(record, &c) {
		if err := s.sendCorrection(ctx, f.holder, &watchlist.Attachment{Record: f.Record, By: f.By, At: c.At, Correction: &c}); err != nil {
			return err
		}
	}
	return nil
}

func (s *Referrals) sendCorrection(ctx context.Context, holder watchlist.NodeID, a *watchlist.Attachment) error {
	if !slices.ContainsFunc(s.Others(), func(m watchlist.Member) bool { return m.ID == holder }) {
		return s.storeCorrection(ctx, a)
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	err := transport.Post(ctx, s.Net.Client(), holder, pathCorrection, a, nil)
	if _, isUnanswered := errors.AsType[*transport.CallError](err); isUnanswered {
		return errors.Join(watchlist.ErrMemberAway, err)
	}
	return err
}

// Attachment returns the attachment of a record's stop from whichever member holds it, or nil and the reason why not.
func (s *Referrals) Attachment(
	ctx context.Context, record *watchlist.Adjudication,
) (*watchlist.Attachment, watchlist.AttachmentState, error) {
	found, err := s.locate(ctx, record)
	return found.combine(record), found.state, err
}
