package list

import (
	"errors"
	"fmt"
	"iter"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/sharing"
)

// noPerson is the value of same_person_as that removes a link.
const noPerson = "none"

// Warrants reads and sets the links between the entries of one person.
type Warrants struct {
	*request.Env
	Access *access.Filter
}

// loadVisible returns those of some entries that have not ended and whose person the caller may know.
func (w *Warrants) loadVisible(c *request.Call, ids []watchlist.EntryID) (entries []*watchlist.Entry, _ error) {
	v := w.Access.VisibilityOf(c)
	for _, id := range ids {
		e, err := w.Node.Registry.Entry(id)
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return nil, err
		}
		isDiscreet := e.Action == watchlist.ActionDiscreetCheck && c.Caller.Role == watchlist.RoleOfficer
		if g := v.GroupsOf(e); g.Has(sharing.Identity) && !isDiscreet && !e.Ended(w.Now().UnixMilli()) {
			entries = append(entries, sharing.Part(e, g))
		}
	}
	return entries, nil
}

// loadOthers returns the visible entries that are linked with an entry.
func (w *Warrants) loadOthers(c *request.Call, e *watchlist.Entry) ([]*watchlist.Entry, error) {
	return w.loadVisible(c, slices.DeleteFunc(w.Node.Listing.ListWarrants(e.PersonID()), func(id watchlist.EntryID) bool {
		return id == e.ID
	}))
}

// listOthers converts the other warrants for an entry's person, and names them in the audit event.
func (w *Warrants) listOthers(c *request.Call, e *watchlist.Entry) ([]client.OtherWarrant, error) {
	others, err := w.loadOthers(c, e)
	return watchlist.Map(others, func(o *watchlist.Entry) client.OtherWarrant {
		c.RecordDisclosed(o.ID)
		return client.OtherWarrant{
			EntryId: string(o.ID), Origin: wire.OriginOut(o.Origin), Action: client.Action(o.Action), Status: client.EntryStatus(o.Status),
			CaseReference: o.CaseReference, ExpiresAt: wire.TimeAt(o.ExpiresAt),
		}
	}), err
}

// addToGone gives each entry that has left its list the other warrants for its person.
func (w *Warrants) addToGone(c *request.Call, gone []client.GoneEntry) error {
	for i := range gone {
		e, err := w.Node.Registry.Entry(watchlist.EntryID(gone[i].EntryId))
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return err
		}
		others, err := w.listOthers(c, e)
		if err != nil {
			return err
		}
		if len(others) > 0 {
			gone[i].OtherWarrants = &others
		}
	}
	return nil
}

// applyLink does to an entry what same_person_as asks for. "" keeps its link.
func (w *Warrants) applyLink(c *request.Call, e *watchlist.Entry, target string) (err error) {
	if target == noPerson {
		return w.removeLink(e)
	}
	if target != "" {
		if err := w.setLink(c, e, watchlist.EntryID(target)); err != nil {
			return err
		}
	}
	if target == "" && len(e.Distinct) == 0 {
		return nil
	}
	others, err := w.loadOthers(c, e)
	if slices.ContainsFunc(others, e.DistinctFrom) {
		return failLink("link_contradicted", "distinct_from says that a linked entry is about somebody else: remove that, or the link")
	}
	return err
}

func (w *Warrants) setLink(c *request.Call, e *watchlist.Entry, target watchlist.EntryID) error {
	found, err := w.loadVisible(c, []watchlist.EntryID{target})
	if err != nil {
		return err
	}
	if len(found) == 0 || target == e.ID || target.Origin() != e.ID.Origin() || found[0].Specimen != e.Specimen {
		return failLink("not_linkable", "name another entry of this country that has not ended and whose identity your service may see; "+
			"a specimen is linked only with a specimen")
	}
	others, err := w.loadOthers(c, e)
	if err != nil {
		return err
	}
	if len(others) > 0 && found[0].PersonID() != e.PersonID() {
		return failLink("linked_elsewhere", "this entry is linked with other warrants already: "+
			"link the other entry to this one instead, or remove this entry's link first")
	}
	e.LinkTo(found[0].PersonID())
	return nil
}

// removeLink makes an entry a person of its own. The others stay linked under the first entry's id, so that entry needs a new one.
func (w *Warrants) removeLink(e *watchlist.Entry) error {
	if former, err := w.findFormerPerson(e); former != "" || err != nil {
		e.Person = former
		return err
	}
	e.Person = ""
	if !slices.ContainsFunc(w.Node.Listing.ListWarrants(e.ID), func(id watchlist.EntryID) bool { return id != e.ID }) {
		return nil
	}
	e.Person = watchlist.NewEntryID(e.ID.Origin(), w.NewID())
	return nil
}

// findFormerPerson returns the link with which an entry was made, if the present one has replaced it and only ended entries share it,
// as after a relisting. Travellers may still be held on those. Otherwise it returns "".
func (w *Warrants) findFormerPerson(e *watchlist.Entry) (watchlist.EntryID, error) {
	history, err := w.Node.Registry.EntryChanges(e.ID)
	var links []watchlist.EntryID
	for _, c := range history {
		if c.Before != nil {
			links = append(links, c.Before.Person)
		}
	}
	links = slices.Compact(append(links, e.Person))
	former := links[0]
	// Any link but the first may be one that somebody has removed as wrong.
	isPrevious := len(links) > 1 && links[len(links)-2] == former
	if err != nil || !isPrevious || former == "" || e.Person == "" {
		return "", err
	}
	for _, id := range w.Node.Listing.ListWarrants(former) {
		if other, err := w.Node.Registry.FindEntry(id); err != nil || (other != nil && !other.Ended(w.Now().UnixMilli())) {
			return "", err
		}
	}
	return former, nil
}

// restoreLink takes over the link of an exported line. The person's first entry may have ended, or may come later in the file.
func (w *Warrants) restoreLink(c *request.Call, e *watchlist.Entry, line *client.ImportLine) {
	person := watchlist.EntryID(line.Entry.SamePersonAs)
	if !person.Valid() {
		return
	}
	if person.Origin() != e.ID.Origin() || line.Revision > 0 && person == e.Person {
		line.Entry.SamePersonAs = ""
		return
	}
	if line.Revision == 0 || e.Revision > 0 {
		return // Somebody has written the link by hand, so applyLink checks it.
	}
	v := w.Access.VisibilityOf(c)
	e.LinkTo(person)
	e.Person, line.Entry.SamePersonAs = w.hideLink(v, e).Person, ""
}

func failLink(code, detail string) error {
	return request.FailField("invalid", "/same_person_as", code, detail)
}

// hideLink returns an entry, which may be nil, without a link that names an entry whose person the reader may not know.
func (w *Warrants) hideLink(v access.Visibility, e *watchlist.Entry) *watchlist.Entry {
	if e == nil || e.Person == "" || v.SeesAll() {
		return e
	}
	first, err := w.Node.Registry.Entry(e.Person)
	if errors.Is(err, watchlist.ErrNotFound) || err == nil && v.GroupsOf(first).Has(sharing.Identity) {
		return e
	}
	unlinked := *e
	unlinked.Person = ""
	return &unlinked
}

// hideLinks is hideLink for an export.
func (w *Warrants) hideLinks(v access.Visibility, entries iter.Seq2[*watchlist.Entry, error]) iter.Seq2[*watchlist.Entry, error] {
	return func(yield func(*watchlist.Entry, error) bool) {
		for e, err := range entries {
			if !yield(w.hideLink(v, e), err) {
				return
			}
		}
	}
}

// warnOfHolders tells of the entries that have a document of a new entry: that an import links them, or that somebody may.
func (w *Warrants) warnOfHolders(c *request.Call, e *watchlist.Entry, isImported bool) (out []client.Warning, _ error) {
	person, isLinked := e.PersonID(), e.Person != ""
	seen := map[watchlist.EntryID]bool{e.ID: true}
	for i, d := range e.Documents {
		ids := w.Node.Cluster.Replica.FSM.DocumentHolders(e.Origin.Country, docnum.Normalise(d.Number))
		slices.Sort(ids)
		holders, err := w.loadVisible(c, ids)
		if err != nil {
			return nil, err
		}
		for _, o := range holders {
			if seen[o.ID] || o.PersonID() == person || e.DistinctFrom(o) || !slices.ContainsFunc(o.Documents, d.Same) {
				continue
			}
			seen[o.ID] = true
			c.RecordDisclosed(o.ID)
			code, detail := "link_offered", "entry %s has this document too: if that is the same person, link them with 'vigie entry link'"
			isOpen := o.Action != watchlist.ActionDiscreetCheck || w.Access.SameOwner(o.Origin, e.Origin)
			if isImported && !isLinked && isOpen && e.IsSurelySamePerson(o) {
				person, isLinked = o.PersonID(), true
				code, detail = "linked", "entry %s is another warrant for this person: the two are linked"
			}
			out = append(out, client.Warning{
				Pointer: fmt.Sprintf("/documents/%d/number", i), Code: code, Detail: fmt.Sprintf(detail, o.ID),
			})
		}
	}
	return out, nil
}
