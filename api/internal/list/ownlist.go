package list

import (
	"cmp"
	"context"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
)

// ownList is what an edition is compared with.
type ownList struct {
	// live has the entries that have not ended, and the parts of those that were merged.
	live     []*edition.Stored
	takenOff *takenoff.Index
}

// loadOwnList reads the caller's entries, and who was taken off, for the rows of the given list.
func (h *Importer) loadOwnList(ctx context.Context, list watchlist.Source) (own ownList, _ error) {
	origin := h.Access.Owner(request.CallOf(ctx))
	allParts, err := registry.MergedParts.List(h.Node.Registry)
	if err != nil {
		return own, err
	}
	parts := map[watchlist.EntryID][]watchlist.MergedPart{}
	for _, p := range allParts {
		parts[p.Into] = append(parts[p.Into], p)
	}
	var withdrawn []*watchlist.Entry
	now := h.Now().UnixMilli()
	for e, err := range request.WalkEntries(ctx, h.Node.Registry, func(e *watchlist.Entry) bool {
		return h.Access.SameOwner(e.Origin, origin)
	}) {
		switch {
		case err != nil:
			return own, err
		case e.Status == watchlist.StatusWithdrawn:
			withdrawn = append(withdrawn, e)
		case !e.Ended(now):
			stored := edition.Summarise(e, parts[e.ID])
			if stored[0].Former, err = h.listFormer(e, list); err != nil {
				return own, err
			}
			own.live = append(own.live, stored...)
		}
	}
	// The digests are read after the entries, so that an erasure in between hides nobody.
	erased, key, err := h.Node.Registry.TakenOff()
	if err != nil {
		return own, err
	}
	own.takenOff = takenoff.NewIndex(key, origin, list)
	for _, x := range erased {
		own.takenOff.Add(x.Entry, x.Digests)
	}
	for _, e := range withdrawn {
		history, err := h.Node.Registry.EntryChanges(e.ID)
		if err != nil {
			return own, err
		}
		own.takenOff.Add(e.ID, takenoff.Digest(key, e, history, parts[e.ID]))
	}
	return own, nil
}

// listFormer returns the earlier identities of an office's entry that was corrected, if its list is the given one or has no name.
func (h *Importer) listFormer(e *watchlist.Entry, list watchlist.Source) (former []listfile.Identity, _ error) {
	if e.Corrected.Revision <= 1 || list.ID == "" || cmp.Or(e.Source, list) != list {
		return nil, nil
	}
	changes, err := h.Node.Registry.EntryChanges(e.ID)
	for _, c := range changes {
		if c.Before != nil {
			former = append(former, listfile.IdentityOf(c.Before))
		}
	}
	isSame := func(a, b listfile.Identity) bool {
		return a.Name == b.Name && a.Birth == b.Birth && a.CaseReference == b.CaseReference
	}
	return slices.CompactFunc(former, isSame), err
}

// recogniseForeign tells what the ids of another service's list do not: who was taken off, and which entries were merged.
func (h *Importer) recogniseForeign(ctx context.Context, persons []listfile.Identity, format string) (out client.Recognition, _ error) {
	c := request.CallOf(ctx)
	out.Stale = h.CatchUp(ctx) != nil
	own, err := h.loadOwnList(ctx, watchlist.Source{Format: format})
	if err != nil {
		return out, err
	}
	for i := range persons {
		if id := edition.FindTakenOff(own.takenOff, &persons[i]); id != "" {
			c.RecordDisclosed(id)
			out.Matches = append(out.Matches, client.ListMatch{Line: persons[i].Line, Entry: string(id), Relation: "withdrawn"})
		}
	}
	isOfFormat := map[watchlist.EntryID]bool{}
	for _, s := range own.live {
		if s.IsPart && s.Source.Format == format {
			isOfFormat[s.ID] = true
		}
	}
	for _, s := range own.live {
		if s.IsPart && isOfFormat[s.ID] {
			c.RecordDisclosed(s.ID)
			out.Merged = append(out.Merged, client.MergedSource{EntryId: string(s.ID), Source: wire.SourceOut(s.Source)})
		}
	}
	merged := edition.MatchMerged(persons, own.live, format)
	out.Matches = append(wire.Map(merged, func(m listfile.Match) client.ListMatch { return client.ListMatch(m) }), out.Matches...)
	return out, nil
}

func goneOut(g edition.Gone) client.GoneEntry {
	source := cmp.Or(g.Source, watchlist.Source{Format: watchlist.SourceOffice, ID: cmp.Or(string(g.Batch), string(g.ID))})
	return client.GoneEntry{
		EntryId: string(g.ID), Source: wire.SourceOut(source), Name: g.Name, Birth: g.Birth, Reason: g.Reason,
		Kind: client.EndKind(g.Kind), Merged: g.IsPart || g.IsMerged, Returned: g.HasLostSource,
	}
}

// keepMerged returns what a list's row makes of a stored entry. e is the entry as the row would leave it. A merged entry has several
// rows, of which none may wipe what another has brought, so only a line that stands for all of them replaces anything.
func (h *Importer) keepMerged(line *client.ImportLine, old, e *watchlist.Entry) (*watchlist.Entry, []client.Warning, error) {
	isRow := line.Update != nil || line.Source.Id != "" || line.Reference != ""
	if old == nil || !isRow || line.Revision > 0 {
		return e, nil, nil
	}
	parts, err := registry.MergedParts.Select(h.Node.Registry, old.ID)
	rows := 0
	if line.Update != nil {
		rows = line.Update.MergedRows
	}
	if err != nil || rows >= len(parts) {
		return e, nil, err
	}
	limited, kept, held := listfile.LimitMergedUpdate(old, e, rows == 0)
	limited.Source = cmp.Or(old.Source, e.Source)
	var warnings []client.Warning
	for _, name := range kept {
		const detail = "the entry was merged, and keeps what its other rows have brought: to remove that, edit the entry itself"
		warnings = append(warnings, client.Warning{Pointer: "/" + name, Code: "stored_value_kept", Detail: detail})
	}
	for _, name := range held {
		const detail = "the entry was merged, and a row outside this file may still state its value: edit the entry, or correct this row"
		warnings = append(warnings, client.Warning{Pointer: "/" + name, Code: listfile.CodeRowsDiffer, Detail: detail})
	}
	return limited, warnings, nil
}
