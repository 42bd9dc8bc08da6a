package list

import (
	"context"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/stop/lifecycle"
)

// codeStillListed says that an ending leaves the person listed in the same case.
const codeStillListed = "still_listed"

// findSuccessor returns another entry of the caller's that has not ended and has the person and the case of an entry, or "".
// With byName it also finds one that shares neither a link nor a document with it.
func (h *Editor) findSuccessor(ctx context.Context, id watchlist.EntryID, byName bool) (watchlist.EntryID, error) {
	c := request.CallOf(ctx)
	l, err := h.Node.Imports.TraceLineage(id)
	if err != nil || len(l.Entries) == 0 {
		return "", err
	}
	newest := l.Entries[len(l.Entries)-1]
	candidates := []watchlist.EntryID{newest.ID}
	candidates = append(candidates, h.Warrants.Node.Listing.ListWarrants(newest.PersonID())...)
	candidates = append(candidates, h.listEnteredAnew(ctx, newest, byName)...)
	others, err := h.Warrants.loadVisible(c, candidates)
	for _, o := range others {
		if o.ID != id && h.Access.CheckOwner(c, o.Origin) == nil && lifecycle.ListsAgain(o, newest) {
			c.RecordDisclosed(o.ID)
			return o.ID, nil
		}
	}
	return "", err
}

// listEnteredAnew returns the entries that somebody may have typed in for the person of an ended entry, without a link to it.
func (h *Editor) listEnteredAnew(ctx context.Context, e *watchlist.Entry, byName bool) (ids []watchlist.EntryID) {
	for _, d := range e.Documents {
		ids = append(ids, h.Warrants.Node.Cluster.Replica.FSM.DocumentHolders(e.Origin.Country, docnum.Normalise(d.Number))...)
	}
	if !byName || len(e.Names) == 0 {
		return ids
	}
	namesakes, _, _ := h.Node.Names.Alike(ctx, e.Names[:1], likelyName) // An ending must not wait for the name index.
	for _, hit := range namesakes {
		ids = append(ids, hit.Entry)
	}
	return ids
}

func describeSuccessor(id watchlist.EntryID) string {
	return "the person is still listed in this case as entry " + string(id) + ": go on from that entry"
}

func refuseStillListed(successor watchlist.EntryID) error {
	return request.FailField("bad_transition", "/id", codeStillListed, describeSuccessor(successor))
}

// warnOfSuccessor returns the warning about a successor, which may be "".
func warnOfSuccessor(id watchlist.EntryID) []client.Warning {
	if id == "" {
		return nil
	}
	return []client.Warning{{Pointer: "/id", Code: codeStillListed, Detail: describeSuccessor(id)}}
}

// refuseEnded returns the refusal of a line whose entry is withdrawn or erased, and names a successor in its result.
func (h *Editor) refuseEnded(ctx context.Context, id watchlist.EntryID, isErased bool, result *client.ImportResult) error {
	successor, err := h.findSuccessor(ctx, id, true)
	result.Successor = string(successor)
	switch {
	case err != nil:
		return err
	case successor != "":
		return refuseStillListed(successor)
	case isErased:
		return request.FailField("bad_transition", "/id", "entry_erased", "the entry was erased: a new warrant needs a new id or reference")
	}
	return request.FailField("bad_transition", "/id", "entry_withdrawn",
		"the entry was withdrawn: leave the line out, or list the person again with 'vigie entry relist'")
}
