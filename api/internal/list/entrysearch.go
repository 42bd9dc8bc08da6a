package list

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/internal/entryrow"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/sharing"
)

const (
	// maxNameHits and maxTextHits are how many entries a search looks at before filtering.
	maxNameHits = 500
	maxTextHits = 50_000
	// otherSpelling is the least score of a name that a search by words takes for another spelling of them.
	otherSpelling = 0.85
)

// entrySearch collects the entries that one search finds, the best first.
type entrySearch struct {
	*table
	rows []*entryrow.Row
	// matched has a key for each row, with the fields in which words were found.
	matched      map[watchlist.EntryID][]string
	isIncomplete bool
	namesVersion string
	textIndex    uint64
}

// SearchEntries finds entries by name or by text. What is searched for is neither logged nor audited; who, why and what was found
// is.
func (h *Reader) SearchEntries(ctx context.Context, req gen.SearchEntriesRequestObject) (gen.SearchEntriesResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Purpose, c.Event.Reason = watchlist.Purpose(in.Purpose), in.Reason
	switch all := in.Q + in.Text + in.Words; {
	case all == "":
		return nil, request.FailField("invalid", "/q", "required", "q, text or words says what is looked for")
	case all != cmp.Or(in.Q, in.Text, in.Words):
		return nil, request.FailField("invalid", "/text", "conflict", "q, text and words don't go together: send one of them")
	case in.Text == "":
		c.Event.Evidence = []watchlist.EvidenceKind{watchlist.EvidenceName}
	}
	t, err := h.openTable(ctx, &gen.ListEntriesParams{
		Consistency: gen.ListEntriesParamsConsistency(req.Params.Consistency), MinIndex: req.Params.MinIndex,
		Status: in.Status, Category: in.Category, EndingWithin: in.EndingWithin, ReviewWithin: in.ReviewWithin,
		Indistinct: in.Indistinct, Displaced: in.Displaced, Sort: in.Sort, Offset: in.Offset, Limit: in.Limit,
	})
	if err != nil {
		return nil, err
	}
	s := &entrySearch{table: t, matched: map[watchlist.EntryID][]string{}}
	switch {
	case in.Q != "":
		err = s.findNames(ctx, in.Q, 0)
	case in.Text != "":
		err = s.findText(ctx, in.Text)
	default:
		err = s.findWords(ctx, in.Words)
	}
	if err != nil {
		return nil, err
	}
	if in.Sort != "" {
		slices.SortFunc(s.rows, t.getOrder().Compare)
	}
	out, err := t.makePage(ctx, s.rows)
	if err != nil {
		return nil, err
	}
	for i, item := range out.Items {
		out.Items[i].Matched = s.matched[watchlist.EntryID(item.Id)]
	}
	out.Names, out.TextIndex, out.Incomplete = s.namesVersion, int64(s.textIndex), s.isIncomplete
	out.Truncated = in.Q == "" && (s.isIncomplete || in.Offset+len(out.Items) < *out.Total)
	return gen.SearchEntries200JSONResponse(out), nil
}

// add takes an entry that was found, if the reader sees the groups in which it was looked for.
func (s *entrySearch) add(id watchlist.EntryID, searched sharing.Groups, fields []string) error {
	if _, isKnown := s.matched[id]; isKnown {
		return nil
	}
	r, err := s.findRow(id)
	if r != nil && s.viewKind(r).groups.Has(searched) {
		s.rows = append(s.rows, r)
		s.matched[id] = fields
	}
	return err
}

// findWords finds words as a text and, if they could be a name, in other spellings too.
func (s *entrySearch) findWords(ctx context.Context, words string) error {
	err := s.findText(ctx, words)
	for _, order := range []cell.Order{cell.DayFirst, cell.MonthFirst} {
		if dated := writeDates(words, cell.Dates{Order: order, Today: s.Now()}); err == nil && dated != words {
			err = s.findText(ctx, dated)
		}
	}
	if strings.ContainsAny(words, `0123456789:*"`) || strings.Contains(words, " -") {
		return err
	}
	if errors.Is(err, watchlist.ErrTextBuilding) {
		s.isIncomplete = true
		return s.findNames(ctx, words, 0)
	}
	if err != nil {
		return err
	}
	return s.findNames(ctx, words, otherSpelling)
}

var typedDate = regexp.MustCompile(`\b\d{1,2}(?:[/.-]\d{1,2}[/.-]|(?:er)? (?:de )?\pL+\.? (?:de )?)\d{2,4}\b`)

// writeDates returns words with their dates as the text index has them.
func writeDates(words string, dates cell.Dates) string {
	return typedDate.ReplaceAllStringFunc(words, func(text string) string {
		if d, err := dates.Read(text); err == nil && !d.IsZero() {
			return d.String()
		}
		return text
	})
}

// findNames finds the entries with a name that scores at least so much beside q.
func (s *entrySearch) findNames(ctx context.Context, q string, least float64) error {
	query := watchlist.NameQuery{Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: q}}, K: maxNameHits}
	families := s.Families.Table()
	hits, err := s.Names.Search(ctx, query)
	if now := s.Families.Table(); err == nil && now != families {
		// The table of spelling families changed meanwhile: say which one was used.
		families = now
		hits, err = s.Names.Search(ctx, query)
	}
	hits = slices.DeleteFunc(hits, func(hit watchlist.NameMatch) bool { return hit.Score < least })
	isCut := len(hits) == maxNameHits
	if isCut && least > 0 {
		hits, isCut, err = s.Names.Alike(ctx, query.Names, least)
	}
	if err != nil {
		return err
	}
	s.isIncomplete = s.isIncomplete || isCut
	s.namesVersion = families.Version()
	s.call.Event.Models = map[string]string{"names": s.namesVersion}
	for _, hit := range hits {
		if err := s.add(hit.Entry, sharing.Identity, nil); err != nil {
			return err
		}
	}
	return nil
}

// findText finds entries by text. It waits until the index has all of this node's list, because an entry that is
// missing from the answer would be taken for one that is not listed.
func (s *entrySearch) findText(ctx context.Context, text string) error {
	p := s.params
	wctx, cancel := context.WithTimeout(ctx, s.ReadTimeout)
	defer cancel()
	if err := s.Texts.Wait(wctx, max(uint64(max(p.MinIndex, 0)), s.Consistency.Stamp().AppliedIndex)); err != nil {
		if wctx.Err() != nil && ctx.Err() == nil {
			return watchlist.ErrTextBuilding // The node has the list, and only its text index is behind.
		}
		return err
	}
	query := watchlist.TextQuery{Text: text, Status: watchlist.Status(p.Status), Category: watchlist.Category(p.Category), K: maxTextHits}
	if query.Status == watchlist.StatusExpired {
		query.Status = watchlist.StatusActive // The index does not know the time.
	}
	found, err := s.Texts.Search(ctx, query)
	if err != nil {
		return err
	}
	s.textIndex, s.isIncomplete = found.Index, found.Total > len(found.Matches)
	for _, m := range found.Matches {
		// A word that is found, or is not, would tell what is in a field that is not shown.
		if err := s.add(m.Entry, sharing.Whole, m.Fields); err != nil {
			return err
		}
	}
	return nil
}
