package lifecycle

import "vigie/watchlist"

// An edge post gets its list and the home's copies of its records apart, and the link may fail between the two. Where they disagree
// on whether an alert has ended, the one that is further in the home's history holds.

// HomePlace is a place in the history of an edge post's home: an epoch of the post's feed, and the home's raft index.
type HomePlace struct {
	Epoch, Index uint64
}

// ListPlace is how far an edge post's list has got. Endings are fetched first, so it may have those up to the later index EndsUntil.
type ListPlace struct {
	HomePlace
	EndsUntil uint64
}

// NoteCopy marks a record as the home's copy, which was written at one place while the post's list is at another.
func NoteCopy(a *watchlist.Adjudication, written HomePlace, list ListPlace) {
	a.Local.IsCopy = true
	if written.Epoch != list.Epoch {
		// The home may have gone back in time, so the indexes say nothing. An ending that can't be taken back stands.
		a.Local.HasNewerList = a.Ended != watchlist.EndingWithdrawn && !freesEverybody(a.EndKind)
		return
	}
	a.Local.HasNewerList = list.Index >= written.Index
	a.Local.IsNewerInForce = a.Ended == "" && written.Index > max(list.Index, list.EndsUntil)
}

// isBehindHome reports whether an edge post's list lacks a change that the home's copy of a record already knows of.
func isBehindHome(a *watchlist.Adjudication, alert Alert) bool {
	e := alert.Entry
	switch {
	case !a.Local.IsCopy || alert.Ended != "":
		return false
	case a.Ended == "":
		return e != nil && a.Compared != nil && e.Revision < a.Compared.Revision
	}
	// A provisional entry is not from the home. And an entry expires by the home's clock, even if the post's is behind.
	isListed := alert.Report != nil || (e != nil && e.Revision > 0 && e.ExpiresAt > a.EndedAt)
	return !isListed || !a.Local.HasNewerList
}
