package api

import (
	"context"
	"strings"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// Disclosures tells what is shown of single entries beyond the sharing policies. Its methods
// read this node's copy.
type Disclosures interface {
	// Disclosures lists what partners are shown of ours, oldest decision first.
	Disclosures() ([]PartnerDisclosure, error)
	// Disclosed gives what its owner has disclosed of a partner's entry, none for others.
	Disclosed(e watchlist.EntryID) ([]DisclosedPart, error)
	// Holders gives the present partners that were shown an entry of ours, also one that was
	// erased.
	Holders(e watchlist.EntryID) ([]EntryHolder, error)
}

// PartnerDisclosure is a decision to show a partner more of one entry.
type PartnerDisclosure struct {
	To         watchlist.Country
	Entry      watchlist.EntryID
	Groups     sharing.Groups
	By, Reason string
	// At is a stamped time, Unix milliseconds.
	At int64
}

// DisclosedPart is one group of fields of a partner's entry, as a revision had it.
type DisclosedPart struct {
	Group sharing.Groups
	// Entry has that group alone.
	Entry *watchlist.Entry
	// At is when it came, Unix milliseconds.
	At int64
}

// ListDisclosures lists what a partner is shown of single entries.
func (s *service) ListDisclosures(ctx context.Context, req gen.ListDisclosuresRequestObject) (gen.ListDisclosuresResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject = "partner:" + req.Country
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.ListDisclosuresParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	if _, err := s.findPartner(req.Country); err != nil {
		return nil, err
	}
	all, err := s.deps.Disclosures.Disclosures()
	if err != nil {
		return nil, err
	}
	out := gen.ListDisclosures200JSONResponse{Items: []gen.PartnerDisclosure{}}
	for _, d := range all {
		if string(d.To) != req.Country {
			continue
		}
		c.event.Entries = append(c.event.Entries, d.Entry)
		out.Items = append(out.Items, gen.PartnerDisclosure{EntryId: string(d.Entry), Groups: groupsOut(d.Groups), Reason: d.Reason, DecidedBy: d.By, DecidedAt: timeAt(d.At)})
	}
	return out, nil
}

// DisclosePartnerEntry shows a partner more of one entry, or ends that.
func (s *service) DisclosePartnerEntry(ctx context.Context, req gen.DisclosePartnerEntryRequestObject) (gen.DisclosePartnerEntryResponseObject, error) {
	c, in := callOf(ctx), req.Body
	g := groupsIn(in.Groups)
	change := "disclose=" + g.String()
	if in.End {
		change = "end=" + g.String()
	}
	c.event.Entries, c.event.Reason, c.event.Recipient, c.event.Changes = []watchlist.EntryID{watchlist.EntryID(req.Entry)}, in.Reason, req.Country, []string{change}
	r, err := s.propose(ctx, idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Entry, Face: req.Country, Body: in}}, command.Disclose{
		To: watchlist.Country(req.Country), Entry: watchlist.EntryID(req.Entry), Groups: g, Reason: strings.TrimSpace(in.Reason), End: in.End,
	})
	return gen.DisclosePartnerEntry200JSONResponse(writtenOut(r)), err
}

// listDisclosed converts what the owner of a partner's entry has disclosed, as far as the reader may see those fields.
func (s *service) listDisclosed(e *watchlist.Entry, seen sharing.Groups) ([]gen.DisclosedPart, error) {
	parts, err := s.deps.Disclosures.Disclosed(e.ID)
	if err != nil {
		return nil, err
	}
	var out []gen.DisclosedPart
	for _, p := range parts {
		if !seen.Has(p.Group) {
			continue
		}
		x := p.Entry.Clone()
		x.Origin, x.Status, x.Category, x.Action, x.Caveats, x.Specimen = e.Origin, e.Status, e.Category, e.Action, e.Caveats, e.Specimen
		x.Issued, x.ReviewBy, x.Warnings, x.Contact = e.Issued, e.ReviewBy, e.Warnings, e.Contact
		out = append(out, gen.DisclosedPart{Group: groupWords[p.Group], Revision: int64(x.Revision), ReceivedAt: timeAt(p.At), Entry: entryOut(x, s.opt.Now())})
	}
	return out, nil
}

// findDisclosedFace looks for a face among those that the owner of a partner's entry has disclosed. It returns e and i if there is
// none.
func (s *service) findDisclosedFace(e *watchlist.Entry, i int, face string) (*watchlist.Entry, int, error) {
	parts, err := s.deps.Disclosures.Disclosed(e.ID)
	for _, p := range parts {
		if at := indexFace(p.Entry, face); p.Group == sharing.Photo && at >= 0 {
			return p.Entry, at, nil
		}
	}
	return e, i, err
}
