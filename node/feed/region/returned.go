package region

import (
	"cmp"
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// Returned returns at most limit records that nobody has changed since, after the given id, and the id to go on after, "" at the end.
func (a Partners) Returned(after string, limit int) (out []ReturnedRecord, next string, err error) {
	all, next, err := a.Registry.ReturnedAfter(after, limit)
	if err != nil {
		return nil, "", err
	}
	v, feeds, err := ViewFeeds(a.Registry)
	if err != nil {
		return nil, "", err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	feeds = slices.DeleteFunc(feeds, func(f registry.Feed) bool { return f.Ended || f.Country == "" })
	for _, r := range all {
		x := ReturnedRecord{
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

// Unsettled lists the feeds whose recipients have not answered since a loss, or wait for a decision.
func (a Partners) Unsettled() ([]registry.Feed, error) {
	feeds, err := registry.Feeds.List(a.Registry)
	return slices.DeleteFunc(feeds, func(f registry.Feed) bool { return f.Unsettled() == "" || f.Fork == nil }), err
}

// ListUnread returns the entries of an unsettled feed that its recipient holds, and that could not be read back.
func ListUnread(f *registry.Feed) []watchlist.EntryID {
	return *cmp.Or(f.Lost.Unread, new([]watchlist.EntryID))
}

// checkHeldBack notes the obstacle of a feed that is held back since a loss.
func (a Partners) checkHeldBack(o *obstacles) error {
	all, err := a.Unsettled()
	if slices.ContainsFunc(all, func(f registry.Feed) bool { return f.IsHeldBack() && f.ID.To() == string(o.partner) }) {
		o.add("held_back")
	}
	return err
}

// AdviseOnRestore returns what the reader of a lead on an entry or a reported document must know of a restore, or the zero value.
func (a Partners) AdviseOnRestore(entry watchlist.EntryID) (_ watchlist.Advice, err error) {
	v, err := a.Registry.View()
	if err != nil {
		return watchlist.Advice{}, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	return upkeep.AdviseOnEntry(v, entry)
}

// ListDifferences returns the most urgent first.
func (a Partners) ListDifferences() ([]upkeep.Difference, error) {
	review, err := a.readReview()
	return review.Differences, err
}

func (a Partners) readReview() (_ upkeep.Review, err error) {
	v, err := a.Registry.View()
	if err != nil {
		return upkeep.Review{}, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	return upkeep.ReadReview(v, a.now().UnixMilli())
}
