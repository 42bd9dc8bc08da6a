package api

import (
	"cmp"
	"context"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/listfile"
)

// sourceOut converts the list from which an entry was imported.
func sourceOut(s watchlist.Source) gen.EntrySource {
	return gen.EntrySource{Format: gen.EntrySourceFormat(s.Format), List: s.List, Id: s.ID}
}

// updateIdentity returns a stored entry with what a newer file of its source says about the person. The rest is what
// administrators decided, and stays.
func updateIdentity(old *watchlist.Entry, newer *gen.EntryInput) gen.EntryInput {
	in := editableOut(old)
	in.Names, in.Births, in.Nationalities, in.Documents = newer.Names, newer.Births, newer.Nationalities, newer.Documents
	in.Sex, in.Parents, in.Facts = cmp.Or(newer.Sex, in.Sex), cmp.Or(newer.Parents, in.Parents), cmp.Or(newer.Facts, in.Facts)
	if old.Status == watchlist.StatusDraft && newer.Status == gen.EntryInputStatus(watchlist.StatusActive) {
		in.Status = newer.Status
	}
	if len(old.Faces) == 0 {
		in.Faces = newer.Faces
	}
	return in
}

// filterBySource narrows a filter down to the caller's own entries that came from a format and are not withdrawn. An empty
// format leaves it as it is.
func (s *service) filterBySource(c *call, keep func(*watchlist.Entry) bool, format string) (func(*watchlist.Entry) bool, error) {
	if format == "" {
		return keep, nil
	}
	origin, err := s.owner(c)
	return func(e *watchlist.Entry) bool {
		return e.Source.Format == format && e.Origin == origin && e.Status != watchlist.StatusWithdrawn && keep(e)
	}, err
}

// linkImported connects a list from another service with the entries that its earlier files made, and returns those whose
// persons it no longer has.
func (s *service) linkImported(ctx context.Context, read *listfile.List) ([]gen.GoneEntry, error) {
	if read.SourceFormat() == "" || read.Question != nil {
		return nil, nil
	}
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	c := callOf(ctx)
	keep, err := s.filterBySource(c, func(*watchlist.Entry) bool { return true }, read.SourceFormat())
	if err != nil {
		return nil, err
	}
	var earlier []listfile.Imported
	for e, err := range walkEntries(ctx, s.deps.Entries, keep) {
		if err != nil {
			return nil, err
		}
		earlier = append(earlier, listfile.Imported{Entry: e.ID, Source: e.Source})
	}
	return mapAll(read.Link(earlier), func(e listfile.Imported) gen.GoneEntry {
		if len(c.event.Entries) < maxAudited {
			c.event.Entries = append(c.event.Entries, e.Entry)
		}
		return gen.GoneEntry{EntryId: string(e.Entry), Source: sourceOut(e.Source)}
	}), nil
}
