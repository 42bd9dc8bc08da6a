package search

import (
	"context"
	"fmt"
	"log/slog"
	"math"

	"vigie/index/document"
	"vigie/index/face"
	"vigie/matcher"
	"vigie/models"
	"vigie/watchlist"
)

// targetFPIR is the product's share of non-mated searches that may return somebody.
const targetFPIR = 0.01

// recordSearches sends each probe through the product's matcher, and returns the searches that it made of the gallery,
// by probe.
func recordSearches(ctx context.Context, g *face.Gallery, cal *models.Calibration, d *data) (asked [][]watchlist.FaceQuery, _ error) {
	r := &recorder{Gallery: g}
	m, err := matcher.New(matcher.Config{
		Gallery: r, Oldest: g.Oldest, Calibration: cal, Strangers: cal,
		Names: r, Documents: document.New(), Entries: r, Encoder: r, Stamper: r,
		Clock: func() int64 { return 1 }, NewQueryID: func() watchlist.QueryID { return "" },
		BaseRate: 1e-4, TargetFPIR: targetFPIR, Logger: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return nil, fmt.Errorf("make a matcher: %w", err)
	}
	photo := watchlist.Photo{Bytes: []byte("encoded already"), Source: watchlist.SourceLive}
	probe := watchlist.Probe{Photos: []watchlist.Photo{photo}, Purpose: watchlist.PurposeBorderCheck, Reason: "benchmark"}
	for _, template := range d.queries.templates {
		r.template, r.searches = template, nil
		if _, err := m.Match(ctx, probe); err != nil {
			return nil, fmt.Errorf("ask the matcher: %w", err)
		}
		asked = append(asked, r.searches)
	}
	return asked, nil
}

// recorder is the node around a matcher: a gallery that notes its searches, and a list without names.
type recorder struct {
	*face.Gallery
	template []float32
	searches []watchlist.FaceQuery
}

func (r *recorder) Search(
	ctx context.Context, q watchlist.FaceQuery, filter func(watchlist.EntryID) bool,
) ([]watchlist.FaceMatch, bool, error) {
	r.searches = append(r.searches, q)
	return r.Gallery.Search(ctx, q, filter)
}

func (r *recorder) Extract(context.Context, watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error) {
	return watchlist.FaceSample{Template: r.template, Model: r.Model()}, nil, nil
}

func (r *recorder) Entry(id watchlist.EntryID) (*watchlist.Entry, error) {
	return &watchlist.Entry{ID: id, Status: watchlist.StatusActive, ExpiresAt: math.MaxInt64}, nil
}

func (r *recorder) Stamp() watchlist.ListStamp {
	return watchlist.ListStamp{AppliedIndex: r.Applied(), Connected: true, Entries: r.Size()}
}

func (r *recorder) Alike(context.Context, []watchlist.Name, float64) ([]watchlist.NameMatch, bool, error) {
	return nil, false, nil
}
