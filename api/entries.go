package api

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// defaultPage is the number of items on a page unless the request says otherwise.
const defaultPage = 100

// cursor is the position at which a list continues. It is opaque to clients, but not secret.
type cursor struct {
	Version int    `json:"v"`
	After   string `json:"a"`
	// Filters is a hash of what the list was filtered by.
	Filters string `json:"f"`
}

// next returns the cursor of the page that follows a position, or "" if the position is "", which ends a list.
func (c cursor) next(after string) string {
	if c.After = after; after == "" {
		return ""
	}
	b, _ := json.Marshal(c) // A struct of strings always encodes.
	return base64.RawURLEncoding.EncodeToString(b)
}

// parseCursor reads the cursor of a list with the given filters. "" is the start of the list.
func parseCursor(s string, filters ...string) (cursor, error) {
	want := cursor{Version: 1, Filters: hashStrings(filters)}
	if s == "" {
		return want, nil
	}
	var c cursor
	b, err := base64.RawURLEncoding.DecodeString(s)
	if err != nil || json.Unmarshal(b, &c) != nil || c.Version != 1 || c.Filters != want.Filters {
		return cursor{}, fail("cursor_invalid")
	}
	return c, nil
}

// hashStrings returns a short digest of a list of strings.
func hashStrings(filters []string) string {
	h := sha256.New()
	for _, f := range filters {
		h.Write([]byte(f + "\x00"))
	}
	return hex.EncodeToString(h.Sum(nil)[:8])
}

// ListEntries lists entries page by page.
func (s *service) ListEntries(ctx context.Context, req gen.ListEntriesRequestObject) (gen.ListEntriesResponseObject, error) {
	p := req.Params
	filters := []string{"entries", string(p.Status), string(p.Category), strconv.Itoa(p.EndingWithin), strconv.Itoa(p.ReviewWithin)}
	if p.Indistinct {
		filters = append(filters, codeIndistinct)
	}
	if p.Displaced {
		filters = append(filters, "displaced")
	}
	if p.Source != "" {
		filters = append(filters, string(p.Source))
	}
	cur, err := parseCursor(p.Cursor, filters...)
	if err != nil {
		return nil, err
	}
	if err := s.prepareRead(ctx, p.Consistency != gen.ListEntriesParamsConsistencyLocal, p.MinIndex); err != nil {
		return nil, err
	}
	limit := cmp.Or(p.Limit, defaultPage)
	v, err := s.visibilityOf(callOf(ctx))
	if err != nil {
		return nil, err
	}
	keep, err := s.filterByDueDate(callOf(ctx), v.narrowFilter(s.filterByKind(p.Status, p.Category), sharing.Core), p.EndingWithin, p.ReviewWithin)
	if err != nil {
		return nil, err
	}
	if keep, err = s.filterBySource(callOf(ctx), keep, string(p.Source)); err != nil {
		return nil, err
	}
	filter := listFilter{p.Status, p.Category, p.EndingWithin, p.ReviewWithin}
	keep = newForecasts(s.deps.Forecasts, v, s.opt.Now()).narrowFilter(keep, p.Indistinct, p.Displaced)
	found, next, err := s.readPage(watchlist.EntryID(cur.After), limit, filter, keep)
	if err != nil {
		return nil, err
	}
	out := gen.ListEntries200JSONResponse{Items: s.summarise(ctx, v, found)}
	out.Next = cur.next(string(next))
	return out, nil
}

// filterByKind returns a filter by status and category. "" lets everything through.
func (s *service) filterByKind(status gen.EntryStatus, category gen.Category) func(*watchlist.Entry) bool {
	now := s.opt.Now().UnixMilli()
	return func(e *watchlist.Entry) bool {
		return (status == "" || e.EffectiveStatus(now) == watchlist.Status(status)) &&
			(category == "" || e.Category == watchlist.Category(category))
	}
}

// filterByDueDate narrows a filter to the reader's own entries whose end or review is due within so many days. 0 is no bound.
func (s *service) filterByDueDate(c *call, keep func(*watchlist.Entry) bool, ending, review int) (func(*watchlist.Entry) bool, error) {
	if ending+review == 0 {
		return keep, nil
	}
	origin, err := s.owner(c)
	if err != nil {
		return nil, err
	}
	now := s.opt.Now().UnixMilli()
	return func(e *watchlist.Entry) bool {
		return e.Origin == origin && keep(e) && (ending == 0 || e.EndsWithin(ending, now)) && (review == 0 || e.ReviewWithin(review, now))
	}, nil
}

// summarise converts entries for a list and names them in the audit event.
func (s *service) summarise(ctx context.Context, v visibility, found []*watchlist.Entry) []gen.EntrySummary {
	c, now, forecasts := callOf(ctx), s.opt.Now(), newForecasts(s.deps.Forecasts, v, s.opt.Now())
	out := make([]gen.EntrySummary, len(found))
	for i, e := range found {
		part, limited := v.limitEntry(c, e)
		out[i] = summaryOut(part, now)
		out[i].Limited, out[i].Source = limited, sourceOut(part.Source)
		f := forecasts.forEntry(e)
		out[i].Alerts, out[i].Indistinct, out[i].Displaced = gen.AlertCondition(f.When), len(f.ToAdd) > 0, f.Displaced
		c.event.Entries = append(c.event.Entries, e.ID)
	}
	return out
}

// SearchEntries finds entries by name or by text. What is searched for is neither
// logged nor audited; who, why and what was found is.
func (s *service) SearchEntries(ctx context.Context, req gen.SearchEntriesRequestObject) (gen.SearchEntriesResponseObject, error) {
	c, in := callOf(ctx), req.Body
	c.event.Purpose, c.event.Reason = watchlist.Purpose(in.Purpose), in.Reason
	switch {
	case in.Q == "" && in.Text == "":
		return nil, failField("invalid", "/q", "required", "q or text says what is looked for")
	case in.Q != "" && in.Text != "":
		return nil, failField("invalid", "/text", "conflict", "q and text don't go together: send one of them")
	case in.Text != "":
		return s.searchText(ctx, req)
	}
	c.event.Evidence = []watchlist.EvidenceKind{watchlist.EvidenceName}
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.SearchEntriesParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	limit, keep := cmp.Or(in.Limit, defaultPage), v.narrowFilter(s.filterByKind(in.Status, in.Category), sharing.Identity)
	table := s.deps.Families.Table()
	found, err := s.searchNames(ctx, in.Q, limit, keep)
	if now := s.deps.Families.Table(); err == nil && now != table {
		// The table of spelling families changed meanwhile: say which one was used.
		table = now
		found, err = s.searchNames(ctx, in.Q, limit, keep)
	}
	if err != nil {
		return nil, err
	}
	c.event.Models = map[string]string{"names": table.Version()}
	return gen.SearchEntries200JSONResponse{Items: s.summarise(ctx, v, found), Names: table.Version()}, nil
}

// maxNameHits is how many entries a name search looks at before filtering.
const maxNameHits = 500

// searchNames finds entries with names like q, most alike first.
func (s *service) searchNames(ctx context.Context, q string, limit int, keep func(*watchlist.Entry) bool) ([]*watchlist.Entry, error) {
	hits, err := s.deps.Names.Search(ctx, watchlist.NameQuery{Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: q}}, K: maxNameHits})
	if err != nil {
		return nil, err
	}
	seen := make(map[watchlist.EntryID]bool, len(hits))
	var found []*watchlist.Entry
	for _, hit := range hits {
		if len(found) == limit {
			break
		}
		if seen[hit.Entry] {
			continue
		}
		seen[hit.Entry] = true
		e, err := s.deps.Entries.Entry(hit.Entry)
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return nil, err
		}
		if keep(e) {
			found = append(found, e)
		}
	}
	return found, nil
}

// GetEntry reads one entry.
func (s *service) GetEntry(ctx context.Context, req gen.GetEntryRequestObject) (gen.GetEntryResponseObject, error) {
	c := callOf(ctx)
	c.event.Entries = []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.GetEntryParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	e, err := s.deps.Entries.Entry(watchlist.EntryID(req.Entry))
	if err != nil {
		return nil, err
	}
	v, err := s.requireVisible(c, e, sharing.Core)
	if err != nil {
		return nil, err
	}
	part, limited := v.limitEntry(c, e)
	c.headers["ETag"] = formatETag(e.Revision)
	out := entryOut(part, s.opt.Now())
	f := newForecasts(s.deps.Forecasts, v, s.opt.Now()).forEntry(e)
	out.Limited, out.Alerts, out.Displaced, out.ToAdd = limited, gen.AlertCondition(f.When), f.Displaced, mapOrNil(f.ToAdd, settleOut)
	if out.Disclosed, err = s.listDisclosed(e, v.groupsOf(e)); err != nil {
		return nil, err
	}
	return gen.GetEntry200JSONResponse(out), nil
}

// beginChange catches up with the leader before a change of a record. It returns the revision in If-Match, or 0 if there is none.
func beginChange(ctx context.Context, s *service, ifMatch string, required bool) (uint64, error) {
	want, err := strconv.ParseUint(strings.Trim(ifMatch, `"`), 10, 64)
	switch {
	case ifMatch == "" && required:
		return 0, fail("precondition_required")
	case ifMatch != "" && (err != nil || want == 0 || ifMatch != `"`+strings.Trim(ifMatch, `"`)+`"`):
		return 0, fail("if_match_invalid")
	}
	return want, s.catchUp(ctx)
}

// pickRevision returns the revision that a change starts from. A replay may find a later one, which the state machine judges.
func pickRevision(stored, want uint64, replayable bool) (uint64, error) {
	if want != 0 && want != stored && !replayable {
		return 0, &apiError{code: "revision_conflict", revision: stored}
	}
	return cmp.Or(want, stored), nil
}

// EntryReader reads this node's copy of the registry. Entries are shared: they
// are not changed.
type EntryReader interface {
	// Entry returns watchlist.ErrNotFound for an unknown id.
	Entry(id watchlist.EntryID) (*watchlist.Entry, error)
	// Entries returns at most limit entries after the given id, in the order of
	// ids, that keep accepts (nil: all), and the id to go on after, "" at the
	// end.
	Entries(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) ([]*watchlist.Entry, watchlist.EntryID, error)
	// EntryChanges lists what its owner changed of an entry, the first change first.
	EntryChanges(id watchlist.EntryID) ([]watchlist.EntryChange, error)
}

// NameSearcher finds entries by name.
type NameSearcher interface {
	Search(ctx context.Context, q watchlist.NameQuery) ([]watchlist.NameMatch, error)
	// Alike lists the entries with a name that scores least or more beside one of the
	// given ones; cut tells that there were too many to list all.
	Alike(ctx context.Context, list []watchlist.Name, least float64) (found []watchlist.NameMatch, cut bool, err error)
}
