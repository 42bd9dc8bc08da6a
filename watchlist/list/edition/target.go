package edition

import "vigie/watchlist"

// Target is the entry that a line is about.
type Target struct {
	// ID is the line's own. A line with a reference goes on to its successors, so Old may have another.
	ID watchlist.EntryID
	// Old is nil for a new entry. That takes the place of Undone, if an undo has withdrawn the reference's entry.
	Old, Undone *watchlist.Entry
	// Changes are those of Old, and History also follows its predecessors.
	Changes []watchlist.EntryChange
	History History

	// sent is what the sender has now stated, or nil if that is not to be remembered.
	sent *watchlist.Entry
}

// MergeEnding merges the ending that a batch sends into an entry that has ended already. It returns the entry that this leaves, and
// ["kind"] if that overrules a person. Over a person's ending, it takes only a kind that releases: ok is false for any other.
func (t *Target) MergeEnding(kind watchlist.EndKind, batch watchlist.BatchID) (merged *watchlist.Entry, replaced []string, ok bool) {
	t.sent = t.History.Last.Clone()
	if !t.History.HasEnded(batch, kind) { // Otherwise this is an old request.
		t.sent.Status, t.sent.End = watchlist.StatusWithdrawn, watchlist.AlertEnd{Kind: kind}
	}
	merged, replaced = Merge(t.History.Last, t.sent, t.Old, Fields{"kind": "End"})
	stays, releases := merged.End.Kind == t.Old.End.Kind, kind == watchlist.EndLifted || kind == watchlist.EndMistaken
	return merged, replaced, stays || releases || len(replaced) == 0
}

// FindUntold returns what the sender has stated, if the history will not tell it once the entry is written so.
func (t *Target) FindUntold(written *watchlist.Entry) *watchlist.SentVersion {
	if t.sent == nil {
		return nil
	}
	told, _ := Merge(t.Old, written, t.History.Last, EntryFields)
	if len(Diff(told, t.sent, EntryFields)) == 0 {
		return nil
	}
	var empty watchlist.Entry
	stated, _ := Merge(&empty, t.sent, &empty, EntryFields)
	return &watchlist.SentVersion{Sender: t.History.Sender, Entry: stated}
}
