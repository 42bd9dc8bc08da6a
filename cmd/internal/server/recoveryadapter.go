package server

import (
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/internal/backend"
	"vigie/node"
	"vigie/node/feed/fleet"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// formerLogAdapter reads the audit logs of lost and removed nodes.
type formerLogAdapter struct{ node *node.Node }

// FormerLogs lists those logs for the API.
func (a formerLogAdapter) FormerLogs() (out []backend.FormerLog, err error) {
	all, err := a.node.Evidence.FormerLogs()
	for _, l := range all {
		x := backend.FormerLog{Node: string(l.Node), Name: l.Name, Until: l.Until, Damaged: l.Damaged}
		if l.Log != nil {
			x.Since = l.Backup
			x.Reader = auditAdapter{l.Log, func() (watchlist.AuditCheckpoint, error) {
				return a.node.Cluster.Registry().LastCheckpoint(l.Node)
			}}
		}
		out = append(out, x)
	}
	return out, err
}

// Returned implements backend.Losses.
func (a partnerAdapter) Returned(after string, limit int) (out []backend.ReturnedRecord, next string, err error) {
	all, next, err := a.reg.ReturnedAfter(after, limit)
	if err != nil {
		return nil, "", err
	}
	v, feeds, err := fleet.ViewFeeds(a.reg)
	if err != nil {
		return nil, "", err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	feeds = slices.DeleteFunc(feeds, func(f registry.Feed) bool { return f.Ended || f.Country == "" })
	for _, r := range all {
		x := backend.ReturnedRecord{
			ID: string(r.Entry), Report: r.Report, Revision: r.Revision, Groups: r.Groups, LostPhotos: len(r.Lacks), From: r.From, At: r.At,
			NotHeldBy: r.NotHeldBy, Leaves: r.HeldBy, Conflict: r.Conflict, ReleaseUnknown: !r.Own && r.Groups != 0,
		}
		if r.Own {
			x.Groups = sharing.All
		}
		for _, f := range feeds {
			if x.Groups == 0 || !slices.Contains(r.From, f.ID.To()) {
				continue
			}
			x.ReleaseUnknown = false
			if live, err := isPublished(v, &f, x.ID); err != nil {
				return nil, "", err
			} else if !live {
				x.Leaves = append(x.Leaves, f.ID.To())
			}
		}
		out = append(out, x)
	}
	return out, next, nil
}

// isPublished reports whether a record is live in a feed.
func isPublished(v *registry.View, f *registry.Feed, id string) (bool, error) {
	at, known, err := v.FeedRecord(f, id)
	if err != nil || !known {
		return false, err
	}
	leaf, err := v.FeedLeaf(f, at)
	return leaf.Live(), err
}

// Unsettled lists the recipients that have not answered since a loss, or that wait for a decision.
func (a partnerAdapter) Unsettled() (out []backend.UnsettledRecipient, err error) {
	feeds, err := a.reg.Feeds()
	for _, f := range feeds {
		if f.Unsettled() == "" || f.Fork == nil {
			continue
		}
		x := backend.UnsettledRecipient{
			Recipient: f.ID.To(), Cause: f.Unsettled(), LostAfter: f.Fork.Size, HeldBack: f.IsHeldBack(),
		}
		if f.Lost.Unread != nil {
			x.Unread = *f.Lost.Unread
		}
		out = append(out, x)
	}
	return out, err
}

// checkHeldBack notes the obstacle of a feed that is held back since a loss.
func (a partnerAdapter) checkHeldBack(o *obstacles) error {
	all, err := a.Unsettled()
	if slices.ContainsFunc(all, func(r backend.UnsettledRecipient) bool { return r.HeldBack && r.Recipient == string(o.partner) }) {
		o.add("held_back")
	}
	return err
}

// AdviseOnRestore implements backend.Losses.
func (a partnerAdapter) AdviseOnRestore(entry watchlist.EntryID) (_ watchlist.Advice, err error) {
	v, err := a.reg.View()
	if err != nil {
		return watchlist.Advice{}, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	return upkeep.AdviseOnEntry(v, entry)
}

// ListDifferences implements backend.Losses.
func (a partnerAdapter) ListDifferences() ([]backend.Difference, error) {
	review, err := a.readReview()
	return review.Differences, err
}

func (a partnerAdapter) readReview() (_ upkeep.Review, err error) {
	v, err := a.reg.View()
	if err != nil {
		return upkeep.Review{}, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	return upkeep.ReadReview(v, a.now().UnixMilli())
}
