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
	c.IsBulk = true // An officer's search goes first.
	if err := s.find(ctx, in.Q, in.Text, in.Words); err != nil {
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

// find searches by the one of its arguments that is not empty. It holds no seat while it waits for the text index.
func (s *entrySearch) find(ctx context.Context, name, text, words string) error {
	findNames := func(q string, least float64) error {
		return s.Scheduler.Run(ctx, request.PaperSearches, func() error { return s.findNames(ctx, q, least) })
	}
	if name != "" {
		return findNames(name, 0)
	}
	if mayBeName(words) && errors.Is(s.AwaitTexts(ctx, s.Texts, s.ReadTimeout), watchlist.ErrTextBuilding) {
		// The names need not wait. But an empty answer would be taken for "no entry".
		s.isIncomplete = true
		if err := findNames(words, otherSpelling); err != nil || len(s.rows) > 0 {
			return err
		}
	}
	if err := s.AwaitTexts(ctx, s.Texts, request.FirstBuildPatience*s.ReadTimeout); err != nil {
		return err
	}
	return s.Scheduler.Run(ctx, request.PaperSearches, func() error {
		if text != "" {
			return s.findText(ctx, text)
		}
		return s.findWords(ctx, words)
	})
}

func mayBeName(words string) bool {
	return words != "" && !strings.ContainsAny(words, `0123456789:*"`) && !strings.Contains(words, " -")
}

// add takes an entry that was found, if the reader sees the groups in which it was looked for.
func (s *entrySearch) add(id watchlist.EntryID, searched sharing.Groups, fields []string) error {
	if _, isKnown := s.matched[id]; isKnown {
		return nil
	}
	r, err := s.Listing.FindRow(id)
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
	if err != nil || !mayBeName(words) {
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

// findText finds entries by text.
func (s *entrySearch) findText(ctx context.Context, text string) error {
	p := s.params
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
