package list

import (
	"context"
	"maps"
	"math"
	"slices"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
)

// RecognisePersons finds the entries of the persons of a list that the caller has read itself.
func (h *Importer) RecognisePersons(
	ctx context.Context, req gen.RecognisePersonsRequestObject,
) (gen.RecognisePersonsResponseObject, error) {
	persons := wire.Map(req.Body.Persons, func(p client.ListedPerson) listfile.Identity { return listfile.Identity(p) })
	if req.Body.Stem != "" {
		proposal, err := h.proposeList(ctx, persons, req.Body.Stem)
		return gen.RecognisePersons200JSONResponse{Proposal: client.ListProposal(proposal)}, err
	}
	if req.Body.Format != "" {
		out, err := h.recogniseForeign(ctx, persons, req.Body.Format)
		return gen.RecognisePersons200JSONResponse(out), err
	}
	out, err := h.recognise(ctx, persons, req.Body.Source, req.Body.Excerpt)
	return gen.RecognisePersons200JSONResponse(out), err
}

// proposeList returns the one of the caller's lists that has a file's persons, or a new one.
func (h *Importer) proposeList(ctx context.Context, persons []listfile.Identity, stem string) (listfile.Proposal, error) {
	_ = h.CatchUp(ctx) // A node that is cut off still makes a plan, which then says that it is stale.
	return h.Node.Imports.ProposeList(ctx, h.Access.Owner(request.CallOf(ctx)), persons, listfile.NameList(stem))
}

// recognise compares persons with the caller's own entries.
func (h *Importer) recognise(
	ctx context.Context, persons []listfile.Identity, name string, isExcerpt bool,
) (out client.Recognition, _ error) {
	c := request.CallOf(ctx)
	// A node that is cut off still shows a plan, as a dry run does, and says that it may be out of date.
	out.Stale = h.CatchUp(ctx) != nil
	name = listfile.NameList(name)
	owner, list := h.Access.Owner(c), watchlist.Source{Format: watchlist.SourceOffice, ID: name}
	own, err := h.Node.Imports.LoadOwnList(ctx, owner, list, edition.NewSieve(persons, name, isExcerpt))
	if err != nil {
		return out, err
	}
	if err := h.markLostSources(own.Live); err != nil {
		return out, err
	}
	names := h.Node.Imports.CountLists(owner)
	for _, s := range own.Live {
		if s.IsPart && s.Source.Format == watchlist.SourceOffice {
			names[s.Source.ID]++
		}
	}
	matches, gone := edition.Recognise(persons, own.Live, own.TakenOff, name, isExcerpt)
	out.Sources = slices.Sorted(maps.Keys(names))
	out.Gone = wire.Map(gone, func(g edition.Gone) client.GoneEntry {
		c.RecordDisclosed(g.ID)
		return goneOut(g)
	})
	out.Matches = wire.Map(matches, func(m listfile.Match) client.ListMatch {
		c.RecordDisclosed(watchlist.EntryID(m.Entry))
		return client.ListMatch(m)
	})
	return out, h.Editor.Warrants.addToGone(c, out.Gone)
}

// markLostSources marks the entries that exist only as a post or a partner gave them back. No copy names an entry's list.
func (h *Importer) markLostSources(live []*edition.Stored) error {
	returned, _, err := h.Node.Partners.Returned("", math.MaxInt)
	isReturned := map[watchlist.EntryID]bool{}
	for _, r := range returned {
		isReturned[watchlist.EntryID(r.ID)] = true
	}
	for _, s := range live {
		s.HasLostSource = isReturned[s.ID] && s.LacksCreation && s.Source == watchlist.Source{}
	}
	return err
}

// refuseUpdate refuses a change that the plan does not cover.
func refuseUpdate(update *client.LineUpdate, old *watchlist.Entry) error {
	switch {
	case update == nil:
	case update.CompareOnly:
		return request.FailField("duplicate_person", "", "already_listed", "entry "+string(old.ID)+
			" has this person with other details: edit the entry, or import the file as an edition of that entry's list; "+
			"a second warrant needs a case reference of its own")
	case update.Revision > 0 && uint64(update.Revision) != old.Revision:
		return request.FailField("revision_conflict", "", "changed_since_plan", "the entry was changed meanwhile: check the file again")
	}
	return nil
}
