package registry

import (
	"fmt"

	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// Returned says of an own entry or reported document what partners or posts told of it after
// a loss.
type Returned struct {
	// Entry is its id, also that of a reported document.
	Entry watchlist.EntryID `cbor:"1,keyasint"`
	// Revision is the one that came back: once the entry has a later one, somebody has
	// looked at it.
	Revision uint64 `cbor:"2,keyasint"`
	// Groups are those that came back, of that revision. The others are as they were in the
	// state that was left, or empty. None: it is off the list, since it was shown no more.
	Groups sharing.Groups `cbor:"3,keyasint"`
	// From names who handed it in, as feed.ID.To does; At is the stamped time of the last.
	From []string `cbor:"4,keyasint"`
	At   int64    `cbor:"5,keyasint"`
	// Report: it is a reported document.
	Report bool `cbor:"6,keyasint,omitempty"`
	// Lacks are the photos that the entry was signed with and that nobody has brought back.
	Lacks []LackedPhoto `cbor:"7,keyasint,omitempty"`
	// Parts has, for each part of an entry, the revision that its content is from.
	Parts []uint64 `cbor:"8,keyasint,omitempty"`
	// NotHeldBy names the recipients that would hold the record if nothing had taken it from them before the loss.
	NotHeldBy []string `cbor:"9,keyasint,omitempty"`
	// Own means that the record's content did not come back: it is the backup's, or was written since. Conflict means that a
	// recipient's copy was set aside for it.
	Own      bool `cbor:"10,keyasint,omitempty"`
	Conflict bool `cbor:"11,keyasint,omitempty"`
	// HeldBy names the partners that still hold a record which is off the list only because another partner had lost it.
	HeldBy []string `cbor:"12,keyasint,omitempty"`
}

// The reasons why a loss is not settled with a recipient.
const (
	lossUnanswered = "no_answer"
	lossPolicy     = "policy_lost"
	lossUnread     = "unreadable"
	lossLeaving    = "would_lose"
)

// Unsettled says why the recipient may hold other records than this cluster would now serve it: "no_answer", "policy_lost",
// "unreadable" or "would_lose". It returns "" if nothing was lost, if all came back, or if a person has decided.
func (f *Feed) Unsettled() string {
	switch l := f.Lost; {
	case l == nil || l.Resumed || f.Ended:
		return ""
	case l.At == 0:
		return lossUnanswered
	case l.PolicyLost:
		return lossPolicy
	case l.Unread != nil:
		return lossUnread
	case l.Leaving > 0:
		return lossLeaving
	}
	return ""
}

// LackedPhoto is a photo that a face of an entry had before a loss.
type LackedPhoto struct {
	Face  string           `cbor:"1,keyasint"`
	Photo watchlist.BlobID `cbor:"2,keyasint"`
}

// ReturnedAfter gives at most limit of those that nobody has changed since, after the given
// id, in the order of ids, and the id to go on after, "" at the end.
func (s *Store) ReturnedAfter(after string, limit int) (list []Returned, next string, err error) {
	next, err = read(s, func(v *View) (string, error) {
		for x, err := range scanAs[Returned](v, ReturnedItems.bucket, nil, keyAfter(after)) {
			if err != nil {
				return "", err
			}
			if len(list) == limit {
				return string(list[limit-1].Entry), nil
			}
			if fresh, err := v.unchanged(&x); err != nil {
				return "", err
			} else if fresh {
				list = append(list, x)
			}
		}
		return "", nil
	})
	return list, next, err
}

// unchanged reports whether a record is still of the revision that was noted.
func (v *View) unchanged(r *Returned) (bool, error) {
	var revision uint64
	var err error
	if r.Report {
		var d *watchlist.ReportedDocument
		if d, err = v.Report(watchlist.ReportID(r.Entry)); err == nil {
			revision = d.Revision
		}
	} else {
		var e *watchlist.Entry
		if e, err = v.Entry(r.Entry); err == nil {
			revision = e.Revision
		}
		if err == nil && e.Status == watchlist.StatusWithdrawn {
			return false, nil // A post has returned the ending, so nothing is left to decide.
		}
	}
	err = wait.Ignore(err, watchlist.ErrNotFound)
	return revision == r.Revision, err
}

// PutReturned notes what was told of a record.
func (t *Tx) PutReturned(r Returned) error {
	if len(r.Lacks) > 0 {
		// Releases that read an earlier format know of no missing photos.
		if _, err := t.openTable(bucketFeedTrims); err != nil {
			return fmt.Errorf("registry bucket %s: %w", ReturnedItems.name, err)
		}
	}
	return ReturnedItems.put(t, r)
}

// DropReturned forgets what was told of a record; there may be nothing to forget.
func (t *Tx) DropReturned(id watchlist.EntryID) error {
	return t.drop(ReturnedItems.bucket, []byte(id))
}

// IsHeldBack reports whether the feed goes to a partner with which a loss is not settled. Such a partner has not seen the present epoch.
func (f *Feed) IsHeldBack() bool { return f.ID.Post() == "" && f.Unsettled() != "" }

// KeepsFork reports whether a further epoch keeps Fork, so that the recipient can still give back what it holds of an earlier loss.
func (f *Feed) KeepsFork() bool { return f.IsHeldBack() || f.Unsettled() == lossUnanswered }
