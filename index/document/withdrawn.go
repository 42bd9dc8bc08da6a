package document

import (
	"context"
	"hash/maphash"
	"maps"
	"slices"
	"strings"
	"sync"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// withdrawnReports finds the withdrawn and the corrected reports, so that a register does not report those documents again. It holds
// hashes and ids alone, in memory.
type withdrawnReports struct {
	seed      maphash.Seed
	mu        sync.Mutex
	ids       map[uint64][]watchlist.ReportID
	corrected map[watchlist.ReportID]bool
}

func newWithdrawnReports() *withdrawnReports {
	return &withdrawnReports{seed: maphash.MakeSeed(), ids: map[uint64][]watchlist.ReportID{}, corrected: map[watchlist.ReportID]bool{}}
}

func (w *withdrawnReports) hash(number string) uint64 {
	return maphash.String(w.seed, strings.TrimLeft(docnum.Normalise(number), "0"))
}

func (w *withdrawnReports) add(r *watchlist.ReportedDocument) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if r.Corrected > 0 {
		w.corrected[r.ID] = true
	}
	if r.Withdrawn && r.Number != "" {
		key := w.hash(r.Number)
		w.ids[key] = append(w.ids[key], r.ID)
	}
}

func (w *withdrawnReports) find(number string) []watchlist.ReportID {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.ids[w.hash(number)])
}

// FindReports returns the reports that may be about a document, withdrawn ones too.
func (x *Index) FindReports(ctx context.Context, d watchlist.Document) ([]watchlist.ReportID, error) {
	ids := x.reports.Load().withdrawn.find(d.Number)
	matches, err := x.Reports(ctx, []watchlist.Document{d})
	for _, m := range matches {
		if m.Kind == watchlist.ReportSame || m.Kind == watchlist.ReportInRange {
			ids = append(ids, m.Report)
		}
	}
	return ids, err
}

// ListCorrectedReports returns the reports that were once about another document.
func (x *Index) ListCorrectedReports() []watchlist.ReportID {
	w := x.reports.Load().withdrawn
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Sorted(maps.Keys(w.corrected))
}
