package list

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/index/listing"
	"vigie/internal/lazyregexp"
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
	// A search by plain words waits for the text index for this share of the timeout of a read, and then goes on without it.
	shortWaitShare = 10
	// With longList entries or more, that wait cannot see the index built, and is only for its last changes.
	longList          = 10_000
	longListWaitShare = 100
)

// entrySearch collects the entries that one search finds, the best first.
type entrySearch struct {
	*table
	rows []*listing.Row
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
	t, err := h.openTable(ctx, &client.ListEntriesParams{
		Consistency: client.ListEntriesParamsConsistency(req.Params.Consistency), MinIndex: req.Params.MinIndex,
		Status: in.Status, Category: in.Category, EndingWithin: in.EndingWithin, ReviewWithin: in.ReviewWithin,
		Indistinct: in.Indistinct, Displaced: in.Displaced, Sort: in.Sort, Offset: in.Offset, Limit: in.Limit,
		Origin: in.Origin, PerPerson: in.PerPerson, Case: in.Case, Batch: in.Batch, Source: client.ListEntriesParamsSource(in.Source),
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
	out.Truncated = in.Q == "" && (s.isIncomplete || in.Offset+cmp.Or(in.Limit, request.DefaultPage) < *out.Total)
	return gen.SearchEntries200JSONResponse(out), nil
}

// find searches by the one of its arguments that is not empty. It holds no seat while it waits for the text index.
func (s *entrySearch) find(ctx context.Context, name, text, words string) error {
	if name != "" {
		return s.Scheduler.Run(ctx, request.PaperSearches, func() error { return s.findNames(ctx, name, 0) })
	}
	if isPlain(words) && errors.Is(s.AwaitTextsWithin(ctx, s.chooseShortWait()), watchlist.ErrTextBuilding) {
		// Names and cases need not wait. But an answer that the filters leave empty would be taken for "no entry".
		hasAnswer, err := s.findWithoutIndex(ctx, words)
		if err != nil || hasAnswer {
			return err
		}
	}
	if err := s.AwaitTexts(ctx); err != nil {
		return err
	}
	return s.Scheduler.Run(ctx, request.PaperSearches, func() error {
		if text != "" {
			return s.findText(ctx, text)
		}
		return s.findWords(ctx, words)
	})
}

func (s *entrySearch) chooseShortWait() time.Duration {
	if s.Node.Consensus.Stamp().Entries >= longList {
		return s.ReadTimeout / longListWaitShare
	}
	return s.ReadTimeout / shortWaitShare
}

// isPlain reports whether words use nothing of the text index's query language.
func isPlain(words string) bool {
	return words != "" && !strings.ContainsAny(words, `:*"`) && !strings.Contains(" "+words, " -")
}

func mayBeName(words string) bool { return isPlain(words) && !strings.ContainsAny(words, "0123456789") }

// findWithoutIndex finds words in the names and case references that every node keeps in memory. It reports whether anything that
// was found passes the filters, and otherwise keeps nothing.
func (s *entrySearch) findWithoutIndex(ctx context.Context, words string) (hasAnswer bool, err error) {
	err = s.Scheduler.Run(ctx, request.PaperSearches, func() error {
		s.findInRows(words)
		if !mayBeName(words) {
			return nil
		}
		return s.findNames(ctx, words, otherSpelling)
	})
	if err != nil {
		return false, err
	}
	shown, err := s.filterByContent(ctx, s.arrange(s.rows))
	s.isIncomplete = len(shown) > 0
	if !s.isIncomplete {
		s.rows = nil
		clear(s.matched)
	}
	return s.isIncomplete, err
}

// findInRows finds the entries of any status whose first name, or whose case reference, has all the words.
func (s *entrySearch) findInRows(words string) {
	query := listing.NewQuery(words)
	for _, r := range s.Node.Listing.ListRows(listing.ByID) {
		if query.IsInName(r) {
			s.add(r.ID, sharing.Identity, []string{"name"})
		}
		if query.IsInCase(r) {
			s.add(r.ID, sharing.Case, []string{"case"})
		}
	}
}

// add takes an entry that was found, if the reader sees the groups in which it was looked for.
func (s *entrySearch) add(id watchlist.EntryID, searched sharing.Groups, fields []string) {
	if _, isKnown := s.matched[id]; isKnown {
		return
	}
	if r := s.Node.Listing.FindRow(id); r != nil && s.viewKind(r).groups.Has(searched) {
		s.rows = append(s.rows, r)
		s.matched[id] = fields
	}
}

// findWords finds words as a text, as an entry's short number and, if they could be a name, in other spellings too.
func (s *entrySearch) findWords(ctx context.Context, words string) error {
	err := s.findText(ctx, words)
	for _, order := range []cell.Order{cell.DayFirst, cell.MonthFirst} {
		if dated := writeDates(words, cell.Dates{Order: order, Today: s.Now()}); err == nil && dated != words {
			err = s.findText(ctx, dated)
		}
	}
	for _, id := range request.FindByShortNumber(&s.Node.Listing, words) {
		s.add(id, sharing.Core, []string{"id"})
	}
	if err != nil || !mayBeName(words) {
		return err
	}
	return s.findNames(ctx, words, otherSpelling)
}

var typedDate = lazyregexp.New(`\b\d{1,2}(?:[/.-]\d{1,2}[/.-]|(?:er)? (?:de )?\pL+\.? (?:de )?)\d{2,4}\b`)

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
	families := s.Node.Names.Table()
	hits, err := s.Node.Names.Search(ctx, query)
	if now := s.Node.Names.Table(); err == nil && now != families {
		// The table of spelling families changed meanwhile: say which one was used.
		families = now
		hits, err = s.Node.Names.Search(ctx, query)
	}
	hits = slices.DeleteFunc(hits, func(hit watchlist.NameMatch) bool { return hit.Score < least })
	isCut := len(hits) == maxNameHits
	if isCut && least > 0 {
		hits, isCut, err = s.Node.Names.Alike(ctx, query.Names, least)
	}
	if err != nil {
		return err
	}
	s.isIncomplete = s.isIncomplete || isCut
	s.namesVersion = families.Version()
	s.call.Event.Models = map[string]string{"names": s.namesVersion}
	for _, hit := range hits {
		s.add(hit.Entry, sharing.Identity, nil)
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
	found, err := s.Node.Texts.Search(ctx, query)
	if err != nil {
		return err
	}
	s.textIndex, s.isIncomplete = found.Index, found.Total > len(found.Matches)
	for _, m := range found.Matches {
		// A word that is found, or is not, would tell what is in a field that is not shown.
		s.add(m.Entry, sharing.Whole, m.Fields)
	}
	return nil
}
