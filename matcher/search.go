package matcher

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// How many entries are taken by face and by document. Both are more than the largest
// limit, since other evidence may change the order; what lies beyond a cut sets
// Lead.Truncated. By name all are taken that are alike enough: thousands may bear one
// name, and only the rest of the evidence tells who of them is meant.
const (
	faceDepth     = 200
	documentDepth = 200
)

// found is what the three searches brought up.
type found struct {
	// faces has each entry's best match over all probes.
	faces     map[watchlist.EntryID]faceHit
	names     []watchlist.NameMatch
	documents []watchlist.DocumentMatch
	// more tells that a search was cut.
	more bool
}

// searchRun is how one search went: its time, and whether it was cut.
type searchRun struct {
	took time.Duration
	more bool
}

// runSearch runs a search, and notes how it went.
func (q *query) runSearch(ctx context.Context, part string, run *searchRun, search func(context.Context) (more bool, err error)) error {
	return q.m.guard(part, func() (err error) {
		start := time.Now()
		run.more, err = search(ctx)
		run.took = time.Since(start)
		return err
	})
}

// searchPapers runs the searches by document and by name that the probe asks for. The first is too short to be worth a goroutine.
func (q *query) searchPapers(ctx context.Context) (err error) {
	if len(q.probe.Documents) > 0 {
		err = q.runSearch(ctx, "document_search", &q.byDocument, q.searchDocuments)
	}
	if err == nil && len(q.probe.Names) > 0 {
		err = q.runSearch(ctx, "name_search", &q.byName, q.searchNames)
	}
	return err
}

// searchGalleries runs the search by face.
func (q *query) searchGalleries(ctx context.Context) (more bool, err error) {
	if err := q.normalisePoints(ctx, q.asOf, q.load.matchable); err != nil {
		return false, err
	}
	q.lead.OperatingPoint, q.lead.SecondPoint = shown(q.points)
	q.found.faces, more, err = q.searchFaces(ctx, faceDepth, q.asOf, q.load.matchable)
	if err == nil && q.parts {
		err = q.searchParts(ctx, q.found.faces)
	}
	return more, err
}

// search searches faces and papers side by side and notes their times.
func (q *query) search(ctx context.Context) (err error) {
	papers := q.searchPapers
	if q.early != nil && q.early.includes(q.lead.Stamp) {
		papers = q.early.wait
	} else {
		q.early.stop()
	}
	q.early = nil
	var face searchRun
	if len(q.probes) == 0 {
		err = papers(ctx)
	} else {
		group, inner := errgroup.WithContext(ctx)
		group.Go(func() error { return q.runSearch(inner, "face_search", &face, q.searchGalleries) })
		group.Go(func() error { return papers(inner) })
		err = group.Wait()
	}
	if ctx.Err() != nil {
		return fmt.Errorf("match: %w", ctx.Err())
	}
	if err != nil {
		return err
	}
	q.found.more = face.more || q.byName.more || q.byDocument.more
	if q.table != nil {
		q.lead.Models["names"] = q.table.Version()
	}
	for _, s := range []struct {
		asked bool
		name  string
		took  time.Duration
	}{
		{len(q.probes) > 0, "face_search", face.took},
		{len(q.probe.Names) > 0, "name_search", q.byName.took},
		{len(q.probe.Documents) > 0, "document_search", q.byDocument.took},
	} {
		if s.asked {
			q.stage(s.name, s.took)
		}
	}
	return nil
}

// oneWordThreshold is about the score of one word beside a name of six that holds it.
const oneWordThreshold = 0.35

// tableTries is how many tables of spelling families are tried for one that stays
// in force while the names are searched.
const tableTries = 3

// searchNames asks the name index, and notes the table of spelling families that it
// went by: the names are scored by the same. Tables change so rarely that a second
// try meets the new one.
func (q *query) searchNames(ctx context.Context) (more bool, err error) {
	least := NameThreshold - names.MaxOrderCost
	if q.listsBearers {
		least = oneWordThreshold
	}
	for try := 1; ; try++ {
		q.table = q.m.c.NameTable()
		q.found.names, more, err = q.m.c.Names.Alike(ctx, q.probe.Names, least)
		if err != nil || q.m.c.NameTable() == q.table || try == tableTries {
			return more, wrap.Error(err, "name search")
		}
	}
}

// searchDocuments asks the document index. Hundreds may be listed with a number that is not
// one document's alone (INCONNU): they come last, so that they cut nobody off who has a
// document of the traveller's.
func (q *query) searchDocuments(ctx context.Context) (more bool, err error) {
	found, err := q.m.c.Documents.Search(ctx, q.probe.Documents)
	if more = len(found) > documentDepth; more {
		slices.SortStableFunc(found, func(a, b watchlist.DocumentMatch) int {
			x, y := identifies(q.probe.Documents[a.Query]), identifies(q.probe.Documents[b.Query])
			switch {
			case x == y:
				return 0
			case x:
				return -1
			}
			return 1
		})
		found = found[:documentDepth]
	}
	q.found.documents = found
	return more, wrap.Error(err, "document search")
}

// loader reads each entry of a query at most once (or nearly so, when two
// goroutines ask at the same time) and hides those that may not appear.
type loader struct {
	entries Entries
	now     int64
	// view is how the query sees an entry; nil as it is.
	view func(*watchlist.Entry) *watchlist.Entry

	mu   sync.Mutex
	seen map[watchlist.EntryID]*watchlist.Entry // nil for hidden ones
	err  error
}

func newLoader(entries Entries, now int64) *loader {
	return &loader{entries: entries, now: now, seen: map[watchlist.EntryID]*watchlist.Entry{}}
}

// matchable reports whether an entry may appear in the lead.
func (l *loader) matchable(id watchlist.EntryID) bool { return l.entry(id) != nil }

// entry returns an entry that may appear in the lead, or nil. A registry that
// fails shows in failure.
func (l *loader) entry(id watchlist.EntryID) *watchlist.Entry {
	l.mu.Lock()
	e, ok := l.seen[id]
	l.mu.Unlock()
	if ok {
		return e
	}
	e, err := l.entries.Entry(id)
	if err != nil || !e.Matchable(l.now) {
		e = nil
	} else {
		e = l.seenAs(e)
	}
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		l.fail(err)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.seen[id] = e
	return e
}

// seenAs is how the query sees an entry.
func (l *loader) seenAs(e *watchlist.Entry) *watchlist.Entry {
	if l.view == nil {
		return e
	}
	return l.view(e)
}

// listed reports whether the registry has an entry, matchable or not.
func (l *loader) listed(id watchlist.EntryID) bool {
	_, err := l.entries.Entry(id)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		l.fail(err)
	}
	return err == nil
}

// fail keeps the first error of the registry.
func (l *loader) fail(err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.err == nil {
		l.err = fmt.Errorf("read an entry: %w", err)
	}
}

// failure is the first error of the registry.
func (l *loader) failure() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.err
}
