package document

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// reported is the index of the reported documents, beside that of the entries: the
// single numbers in an index of the same kind, which knows each report as an entry
// with one document, and the runs by their beginning.
type reported struct {
	single    *Index
	runs      *runTable
	withdrawn *withdrawnReports
}

// runTable holds the runs of document numbers. It is never changed.
type runTable struct {
	byStart map[runKey][]reportedRun
	// kept finds what a report had, to take it out again.
	kept map[watchlist.ReportID][]runKey
	// own names the lists that no earlier table shares: they are written in place while
	// the table is made.
	own map[runKey]bool
}

// runKey is what all numbers of a run share: the folded beginning and the length.
type runKey struct {
	prefix string
	length int
}

type reportedRun struct {
	id     watchlist.ReportID
	issuer watchlist.Country
	// doubtful tells that letters were left out of the range that may be its series.
	doubtful bool
	docnum.Range
}

func newReported() *reported {
	runs := &runTable{byStart: map[runKey][]reportedRun{}, kept: map[watchlist.ReportID][]runKey{}, own: map[runKey]bool{}}
	return &reported{single: newIndex(), runs: runs, withdrawn: newWithdrawnReports()}
}

// ApplyReports takes over changed reports, in order. It belongs to the goroutine
// of Apply. It fails when index lies before that of the last call.
func (x *Index) ApplyReports(changes []watchlist.ReportChange, index uint64) error {
	old := x.reports.Load()
	singles := make([]watchlist.Change, 0, len(changes))
	runs := old.runs
	if slices.ContainsFunc(changes, func(c watchlist.ReportChange) bool { return old.runs.concerns(c.Report) }) {
		runs = &runTable{byStart: maps.Clone(old.runs.byStart), kept: maps.Clone(old.runs.kept), own: map[runKey]bool{}}
	}
	for _, c := range changes {
		r := c.Report
		old.withdrawn.add(r)
		singles = append(singles, watchlist.Change{ID: watchlist.EntryID(r.ID), Entry: asEntry(r), Index: c.Index})
		if runs != old.runs {
			runs.put(r)
		}
	}
	if err := old.single.Apply(singles, index); err != nil {
		return err
	}
	x.reports.Store(&reported{single: old.single, runs: runs, withdrawn: old.withdrawn})
	return nil
}

// RebuildReports replaces all reports, as of index. It belongs to the goroutine of
// Apply. When reports yields an error, nothing changes and it is returned, wrapped.
func (x *Index) RebuildReports(reports iter.Seq2[*watchlist.ReportedDocument, error], index uint64) error {
	fresh := newReported()
	w := &fresh.single.w
	for r, err := range reports {
		if err != nil {
			return fmt.Errorf("rebuild the index of reported documents: %w", err)
		}
		fresh.runs.put(r)
		fresh.withdrawn.add(r)
		w.add(watchlist.EntryID(r.ID), listItems(asEntry(r)))
	}
	w.push(w.listKeys(0))
	fresh.single.view.Store(w.view(index))
	x.reports.Store(fresh)
	return nil
}

// asEntry is a report of one number as the index knows it; nil for a withdrawn one
// and for a run.
func asEntry(r *watchlist.ReportedDocument) *watchlist.Entry {
	if r.Withdrawn || r.NumberTo != "" {
		return nil
	}
	return &watchlist.Entry{
		ID: watchlist.EntryID(r.ID), Status: watchlist.StatusActive,
		Documents: []watchlist.Document{{Type: r.Type, Number: r.Number, Issuer: r.Issuer}},
	}
}

// concerns tells whether a report is a run, or was one.
func (t *runTable) concerns(r *watchlist.ReportedDocument) bool {
	_, was := t.kept[r.ID]
	return was || r.NumberTo != ""
}

// put makes the table hold exactly the report's run, or none.
func (t *runTable) put(r *watchlist.ReportedDocument) {
	for _, key := range t.kept[r.ID] {
		rest := slices.DeleteFunc(t.list(key), func(x reportedRun) bool { return x.id == r.ID })
		if t.byStart[key] = rest; len(rest) == 0 {
			delete(t.byStart, key)
		}
	}
	delete(t.kept, r.ID)
	if r.Withdrawn || r.NumberTo == "" {
		return
	}
	from, to := docnum.Read(r.Number), docnum.Read(r.NumberTo)
	for _, form := range []struct {
		from, to string
		doubtful bool
	}{{from.Bare, to.Bare, false}, {from.Written, to.Written, false}, {from.Serial, to.Serial, true}} {
		run, err := docnum.NewRange(form.from, form.to)
		key := runKey{docnum.Fold(run.Prefix), len(run.Prefix) + run.Digits}
		if err != nil || slices.Contains(t.kept[r.ID], key) {
			continue // Validate has made sure that the written form is a run.
		}
		t.byStart[key] = append(t.list(key), reportedRun{r.ID, r.Issuer, form.doubtful, run})
		t.kept[r.ID] = append(t.kept[r.ID], key)
	}
}

// list gives the runs of a beginning, to be changed.
func (t *runTable) list(key runKey) []reportedRun {
	if !t.own[key] {
		t.own[key], t.byStart[key] = true, slices.Clone(t.byStart[key])
	}
	return t.byStart[key]
}

// Reports returns every report about a document like one of docs: of the same
// issuer, or of any when the probe does not say, with the same number, a number in
// the reported run, or one so near that a reading or typing error explains the
// difference. A report is listed once for each document that finds it; strongest
// kinds first, then by id. It fails only when ctx ends.
func (x *Index) Reports(ctx context.Context, docs []watchlist.Document) ([]watchlist.ReportMatch, error) {
	reports := x.reports.Load()
	var out []watchlist.ReportMatch
	for q, d := range docs {
		number := docnum.Read(d.Number)
		if number.Bare == "" {
			continue
		}
		found, err := reports.single.searchOne(ctx, number, d.Issuer)
		if err != nil {
			return nil, fmt.Errorf("search the reported documents: %w", err)
		}
		for _, m := range found {
			m.Query = q
			out = append(out, m)
		}
		for _, m := range reports.runs.find(number, d.Issuer) {
			m.Query = q
			out = append(out, m)
		}
	}
	slices.SortFunc(out, func(a, b watchlist.ReportMatch) int {
		return cmp.Or(cmp.Compare(strength(a.Kind), strength(b.Kind)), strings.Compare(string(a.Report), string(b.Report)), cmp.Compare(a.Query, b.Query))
	})
	return out, nil
}

// strength orders the kinds, strongest first.
func strength(k watchlist.ReportMatchKind) int {
	return slices.Index([]watchlist.ReportMatchKind{watchlist.ReportSame, watchlist.ReportInRange, watchlist.ReportConfusable, watchlist.ReportNear}, k)
}

// searchOne finds single numbers. Unlike an entry's document, the same number of
// another issuer is another document.
func (x *Index) searchOne(ctx context.Context, number docnum.Number, issuer watchlist.Country) ([]watchlist.ReportMatch, error) {
	kinds := map[watchlist.ReportID]watchlist.ReportMatchKind{}
	x.view.Load().scan(x.seed, number, func(rec *record, likeness docnum.Likeness) {
		switch id := watchlist.ReportID(rec.entry); {
		case otherIssuer(rec.issuer, issuer):
		case likeness >= docnum.Padded:
			kinds[id] = watchlist.ReportSame
		case likeness == docnum.Confusable:
			kinds[id] = watchlist.ReportConfusable
		default:
			kinds[id] = watchlist.ReportNear
		}
	})
	return listMatches(kinds), ctx.Err()
}

func listMatches(kinds map[watchlist.ReportID]watchlist.ReportMatchKind) []watchlist.ReportMatch {
	var out []watchlist.ReportMatch
	for id, kind := range kinds {
		out = append(out, watchlist.ReportMatch{Report: id, Kind: kind})
	}
	return out
}

// find looks a number up among the runs: in each of its forms by each beginning that it may
// have, and among the runs of digits alone with any count of leading zeros.
func (t *runTable) find(number docnum.Number, issuer watchlist.Country) []watchlist.ReportMatch {
	if len(t.byStart) == 0 {
		return nil
	}
	kinds := map[watchlist.ReportID]watchlist.ReportMatchKind{}
	try := func(form string, key runKey, doubtful bool) {
		for _, r := range t.byStart[key] {
			switch {
			case otherIssuer(r.issuer, issuer) || kinds[r.id] == watchlist.ReportInRange:
			case !doubtful && !r.doubtful && r.Contains(form, false):
				kinds[r.id] = watchlist.ReportInRange
			case r.Contains(form, true):
				kinds[r.id] = watchlist.ReportConfusable
			}
		}
	}
	for _, form := range slices.Compact([]string{number.Written, number.Bare, number.Serial}) {
		folded := docnum.Fold(form)
		for n := range len(folded) {
			try(form, runKey{folded[:n], len(folded)}, len(form) < len(number.Bare))
		}
	}
	for length := range docnum.MaxRangeDigits + 1 {
		if padded, ok := number.Pad(length); ok {
			try(padded, runKey{"", length}, false)
		}
	}
	return listMatches(kinds)
}
