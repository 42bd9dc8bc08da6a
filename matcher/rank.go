package matcher

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
)

// suspect is an entry on its way to the candidate list.
type suspect struct {
	entry *watchlist.Entry
	face  *faceHit // nil when there is nothing to compare
	// byDocument tells that the document index brought it up, exact that the
	// number was the same, and can be one document's alone; byNeighbour that a number in
	// the series of the traveller's did.
	byDocument, exact, byNeighbour bool
	// byBirth tells that the date of birth and part of a name brought it up.
	byBirth bool
	// provisional tells that this node alone has the entry, unindexed that no index knows it.
	provisional, unindexed bool
}

// rank compares the probe with every entry that a search brought up, fuses the
// evidence, holds it to the thresholds, and fills the lead.
func (q *query) rank(ctx context.Context) error {
	start := time.Now()
	if q.table == nil { // no name was searched
		q.table = q.m.c.NameTable()
	}
	q.makeCaches()
	q.setThresholds()
	suspects, err := q.gather(ctx)
	if err != nil {
		return err
	}
	hits := make(map[watchlist.EntryID]*faceHit, len(suspects))
	out, err := q.admit(ctx, suspects, hits)
	if err != nil {
		return err
	}
	more, err := q.besides(ctx, hits)
	if err != nil {
		return err
	}
	out = append(out, more...)
	slices.SortFunc(out, func(a, b *scored) int {
		if order := cmp.Compare(b.LogOdds, a.LogOdds); order != 0 {
			return order
		}
		return strings.Compare(string(a.Entry.ID), string(b.Entry.ID))
	})
	if out, err = q.clear(ctx, out); err != nil {
		return err
	}
	q.decide(out)
	for _, list := range [][]watchlist.Candidate{q.lead.Candidates, q.lead.Withheld} {
		for i := range list {
			c := &list[i]
			c.CarriedBy, c.ContradictedBy = sides(c.Evidence)
			c.Settles, c.HasAdultPapers = q.settles(c.Entry, c.Evidence), q.hasAdultPapers(c.Entry)
		}
	}
	if err := q.addWarrants(ctx); err != nil {
		return err
	}
	unshareLines(q.lead.Candidates, q.lead.Withheld, q.lead.Questioned)
	link(q.lead.Candidates)
	link(q.lead.Withheld)
	q.accompany()
	if err := q.nameNearest(ctx, hits); err != nil {
		return err
	}
	q.stage("score", time.Since(start))
	return nil
}

// admit scores the suspects for which some comparison speaks, and notes their faces.
func (q *query) admit(ctx context.Context, suspects []*suspect, hits map[watchlist.EntryID]*faceHit) (out []*scored, err error) {
	for _, s := range suspects {
		q.heedAge(s)
	}
	results, err := q.weighAll(ctx, suspects)
	if err != nil {
		return nil, err
	}
	for i, c := range results {
		if c != nil {
			out, hits[c.Entry.ID] = append(out, c), suspects[i].face
		}
	}
	return out, nil
}

// weigh compares one suspect, fuses the evidence and decides on it. ok is false when no comparison speaks for the entry.
func (q *query) weigh(s *suspect) (c *scored, ok bool) {
	evidence, by := q.compare(s)
	if !by.any() && !by.Birth {
		return nil, false
	}
	c = &scored{Candidate: watchlist.Candidate{Entry: s.entry, Provisional: s.provisional, Evidence: evidence, Prior: q.prior()}, by: by}
	fused := Fuse(evidence, by, c.Prior)
	c.LogOdds, c.Adjustments, c.Band = fused.LogOdds, fused.Adjustments, fused.Band
	undenied := withoutDenials(evidence)
	c.deciding = q.withoutDoubts(undenied, s.face)
	c.Rule = q.findRule(c, s.face)
	c.AboveThreshold = c.Rule != "" && q.holdsWithNationality(s)
	switch {
	case !c.AboveThreshold:
		c.Band = watchlist.BandWeak
		c.questions = q.questions(c)
		c.lacksOneParent = q.lacksOneParent(c)
		c.hasRoom = q.hasRoomFor(c) && q.holdsWithNationality(s)
	case len(undenied) < len(evidence):
		c.Band = Fuse(undenied, by, c.Prior).Band
	}
	if c.Band == watchlist.BandWeak && q.meetsFloor(c) {
		c.Band = watchlist.BandPossible
	}
	return c, true
}

// ranked numbers the candidates of the first persons, up to a limit. The warrants of one person count once, and so displace nobody.
func ranked(list []watchlist.Candidate, limit int) []watchlist.Candidate {
	kept, persons := list[:0], map[watchlist.EntryID]bool{}
	for _, c := range list {
		person := c.Entry.PersonID()
		if len(persons) < limit || persons[person] {
			persons[person] = true
			c.Rank = len(kept) + 1
			kept = append(kept, c)
		}
	}
	return kept
}

// nameNearest names, in the face line of each candidate of the lead that was
// compared with several photos at once, the one that is nearest by itself.
func (q *query) nameNearest(ctx context.Context, hits map[watchlist.EntryID]*faceHit) error {
	var several []*watchlist.Entry
	lines := map[watchlist.EntryID]watchlist.Evidence{}
	for _, c := range q.lead.Candidates {
		if h := hits[c.Entry.ID]; h != nil && h.Others != "" {
			several = append(several, c.Entry)
			i := slices.IndexFunc(c.Evidence, func(ev watchlist.Evidence) bool { return ev.Kind == watchlist.EvidenceFace })
			lines[c.Entry.ID] = c.Evidence[i]
		}
	}
	if len(several) == 0 {
		return nil
	}
	return q.compareEntries(ctx, several, func(h faceHit) {
		// Another score would be that of photos added since the search.
		if was := hits[h.Entry]; was.probe == h.probe && was.space == h.space && was.Score == h.Score {
			lines[h.Entry].Params["face"] = h.Face
		}
	})
}

// prior is the log10 odds, before any evidence, that the traveller is one
// certain entry: the base rate spread over the list.
func (q *query) prior() float64 {
	return logOdds(q.m.c.BaseRate / float64(max(1, q.lead.Stamp.Entries)))
}

// gather loads the entries that the searches brought up, in order of id, and
// compares faces where the gallery has not: entries found by name or document,
// and entries whose photo has changed since.
func (q *query) gather(ctx context.Context) ([]*suspect, error) {
	var bornAlike []watchlist.EntryID
	if index := q.m.c.Biographics; index != nil {
		bornAlike = index.BornAlike(q.probe.Names, q.probe.Birth)
	}
	ids := slices.Grow(slices.Clone(bornAlike), len(q.found.names))
	for _, n := range q.found.names {
		ids = append(ids, n.Entry)
	}
	for _, d := range q.found.documents {
		ids = append(ids, d.Entry)
	}
	slices.Sort(ids)
	ids = slices.Compact(ids)
	q.preload(ids)
	out := make([]*suspect, 0, len(ids))
	byID := make(map[watchlist.EntryID]*suspect, len(ids))
	add := func(id watchlist.EntryID) *suspect {
		s := byID[id]
		if s == nil {
			if e := q.load.entry(id); e != nil {
				s = &suspect{entry: e}
				byID[id] = s
				out = append(out, s)
			}
		}
		return s
	}
	for id, match := range q.found.faces {
		if s := add(id); s != nil && hasAll(s.entry, match.FaceMatch) {
			s.face = &match
		}
	}
	for _, id := range ids {
		add(id)
	}
	for _, id := range bornAlike {
		if s := add(id); s != nil {
			s.byBirth = true
		}
	}
	for _, d := range q.found.documents {
		if s := add(d.Entry); s != nil {
			if q.neighbour(d, s.entry) {
				s.byNeighbour = true
				continue
			}
			s.byDocument = true
			s.exact = s.exact || d.Exact && identifies(q.probe.Documents[d.Query])
		}
	}
	if q.m.c.Provisional != nil {
		for _, e := range q.m.c.Provisional(q.load.now) {
			// One that was taken into the list is there, whatever became of it.
			if byID[e.ID] == nil && !q.load.listed(e.ID) {
				out = append(out, &suspect{entry: q.load.seenAs(e), provisional: true, unindexed: true})
			}
		}
	}
	if err := q.load.failure(); err != nil {
		return nil, fmt.Errorf("match: %w", err)
	}
	slices.SortFunc(out, func(a, b *suspect) int { return strings.Compare(string(a.entry.ID), string(b.entry.ID)) })
	return out, q.compareFaces(ctx, out)
}

// compareFaces fills in the face scores that the search did not give.
func (q *query) compareFaces(ctx context.Context, suspects []*suspect) error {
	var open []*watchlist.Entry
	at := map[watchlist.EntryID]*suspect{}
	for _, s := range suspects {
		if s.face == nil && len(s.entry.Faces) > 0 {
			open, at[s.entry.ID] = append(open, s.entry), s
		}
	}
	if len(open) == 0 {
		return nil
	}
	return q.compareEntries(ctx, open, func(h faceHit) {
		if s := at[h.Entry]; s.face == nil || q.preferred(h, *s.face) {
			s.face = &h
		}
	})
}

// preferred reports whether a match goes before another of its entry: one that
// meets its bound before one that does not, then as before says.
func (q *query) preferred(a, b faceHit) bool {
	x, y := q.meets(a), q.meets(b)
	if x == y && q.yieldsToGoodPhoto(a) != q.yieldsToGoodPhoto(b) {
		return q.yieldsToGoodPhoto(b)
	}
	return x && !y || x == y && q.before(a, b)
}

// hasAll reports whether an entry still has the photos of a match.
func hasAll(e *watchlist.Entry, m watchlist.FaceMatch) bool {
	for _, id := range append(m.Others.List(), m.Face) {
		if !slices.ContainsFunc(e.Faces, func(f watchlist.Face) bool { return f.ID == id }) {
			return false
		}
	}
	return true
}
