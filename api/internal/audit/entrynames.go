package audit

import (
	"errors"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// maxNamedEntries is the most entries that one answer names. Each counts towards what its reader may see in a day.
const maxNamedEntries = 100

// nameEntries tells a caller who may read entries whom the events are about. The call's own event gets the ids of the named entries.
// Decoys stay unnamed, or looking into one's incident would open another.
func (h *Handler) nameEntries(c *request.Call, events []client.AuditEvent) error {
	if !account.Allowed(c.Caller.Principal, account.EntriesRead) {
		return nil
	}
	v := h.Access.VisibilityOf(c)
	decoys, err := h.Node.Accounts.Canaries()
	if err != nil {
		return err
	}
	named := map[watchlist.EntryID]*watchlist.Entry{}
	for i := range events {
		id := findMainEntry(&events[i])
		if id == "" || slices.ContainsFunc(decoys, func(decoy watchlist.Canary) bool { return decoy.Entry == id }) {
			continue
		}
		if named[id] == nil && len(named) < maxNamedEntries {
			e, err := h.Node.Registry.Entry(id)
			if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
				return err
			}
			if err != nil || access.VisibleName(v, e) == "" {
				continue
			}
			named[id] = e
			if !slices.Contains(c.Event.Entries, id) {
				c.RecordSubject(id, false)
			}
		}
		if e := named[id]; e != nil {
			events[i].EntryName = access.VisibleName(v, e)
			if v.GroupsOf(e).Has(sharing.Case) {
				events[i].CaseReference = e.CaseReference
			}
		}
	}
	return nil
}

// findMainEntry returns the first entry of an event. A read of several, such as a page of a list, is about none of them.
func findMainEntry(e *client.AuditEvent) watchlist.EntryID {
	if len(e.Entries) == 0 {
		return ""
	}
	hasOthers := slices.ContainsFunc(e.Entries, func(id string) bool { return id != e.Entries[0] })
	if hasOthers && e.Kind == client.AuditEventKindRead {
		return ""
	}
	return watchlist.EntryID(e.Entries[0])
}
