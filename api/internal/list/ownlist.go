package list

import (
	"cmp"
	"context"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
)

// recogniseForeign tells what the ids of another service's list do not: who was taken off, and which entries were merged.
func (h *Importer) recogniseForeign(ctx context.Context, persons []listfile.Identity, format string) (out client.Recognition, _ error) {
	c := request.CallOf(ctx)
	out.Stale = h.CatchUp(ctx) != nil
	owner, list := h.Access.Owner(c), watchlist.Source{Format: format}
	own, err := h.Node.Imports.LoadOwnList(ctx, owner, list, edition.NewSieve(nil, "", true))
	if err != nil {
		return out, err
	}
	for i := range persons {
		if id := edition.FindTakenOff(own.TakenOff, &persons[i]); id != "" {
			c.RecordDisclosed(id)
			out.Matches = append(out.Matches, client.ListMatch{Line: persons[i].Line, Entry: string(id), Relation: "withdrawn"})
		}
	}
	isOfFormat := map[watchlist.EntryID]bool{}
	for _, s := range own.Live {
		if s.IsPart && s.Source.Format == format {
			isOfFormat[s.ID] = true
		}
	}
	for _, s := range own.Live {
		if s.IsPart && isOfFormat[s.ID] {
			c.RecordDisclosed(s.ID)
			out.Merged = append(out.Merged, client.MergedSource{EntryId: string(s.ID), Source: wire.SourceOut(s.Source)})
		}
	}
	merged := edition.MatchMerged(persons, own.Live, format)
	out.Matches = append(wire.Map(merged, func(m listfile.Match) client.ListMatch { return client.ListMatch(m) }), out.Matches...)
	return out, nil
}

func goneOut(g edition.Gone) client.GoneEntry {
	source := cmp.Or(g.Source, watchlist.Source{Format: watchlist.SourceOffice, ID: cmp.Or(string(g.Batch), string(g.ID))})
	return client.GoneEntry{
		EntryId: string(g.ID), Source: wire.SourceOut(source), Name: g.Name, Birth: g.Birth, Reason: g.Reason,
		Kind: client.EndKind(g.Kind), Merged: g.IsPart || g.IsMerged, Returned: g.HasLostSource, Lines: g.Lines,
	}
}
