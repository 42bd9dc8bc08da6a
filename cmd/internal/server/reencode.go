package server

import (
	"context"
	"sync"

	"vigie/cluster/registry"
	"vigie/models"
	"vigie/node/search"
	"vigie/node/search/engine"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// openReencoder starts to rate the stored photos and, on a node with a second encoder, to re-encode them. An edge post gets its
// faces from its home.
func (s *server) openReencoder(ctx context.Context) error {
	s.examiner.Photo = s.node.Upstream.HeldPhoto
	if s.faces.Detector() == "" || s.node.Cluster.Replica.FSM.Home() != nil {
		return nil
	}
	config := search.ReencodeConfig{
		List: s.node.Cluster.Registry(), Cluster: s.node.Cluster, Audit: s.node.Audit.Append, Examiner: &s.examiner,
		Country: s.conf.Origin.Owner().Country, Now: s.node.Cluster.Now, Log: s.log,
	}
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	s.onStop(func() error { cancel(); running.Wait(); return nil })

	rating := config
	rating.List, rating.Rates = wholeEntries{s.node.Cluster.Registry()}, true
	running.Go(func() { search.NewReencoder(rating).Run(ctx) })
	if s.second == nil || !watchlist.IsComposite(s.faces.Model()) {
		return nil
	}
	config.OnRequest = s.second.Recipe.Use == models.UseEvaluation
	s.reencoder = search.NewReencoder(config)
	s.metrics.MustRegister(collector(func(m sampler) { sampleReencoding(m, s.reencoder.Status()) }))
	running.Go(func() { s.reencoder.Run(ctx) })
	return nil
}

// wholeEntries is a list that gives whole entries for outlines, which lack the quality of faces.
type wholeEntries struct{ *registry.Store }

// Outlines implements search.ReencodeList.
func (l wholeEntries) Outlines(after watchlist.EntryID, limit int) ([]*watchlist.Entry, watchlist.EntryID, error) {
	return l.Entries(after, limit, nil)
}

func sampleReencoding(m sampler, r watchlist.Reencoding) {
	for state, n := range map[string]int{
		"done": r.Done, "pending": r.Pending,
		"no_photo": r.NoPhoto, "missing": r.Missing, "failed": r.Failed, "other_encoder": r.OtherEncoder,
	} {
		m.gauge("vigie_second_reencoding_faces", "This country's faces, by whether the second encoder has seen them.",
			float64(n), "state", state)
	}
}

// storedPhotosAdapter implements api.StoredPhotos. worker is nil on a node that re-encodes nothing.
type storedPhotosAdapter struct {
	*search.Examiner
	worker *search.Reencoder
}

// Reencoding implements api.StoredPhotos.
func (a storedPhotosAdapter) Reencoding() watchlist.Reencoding {
	if a.worker == nil {
		return watchlist.Reencoding{}
	}
	return a.worker.Status()
}

// RequestReencoding implements api.StoredPhotos.
func (a storedPhotosAdapter) RequestReencoding() {
	if a.worker != nil {
		a.worker.Request()
	}
}

// foregroundEngine is the engine as requests use it. It counts their photos, so that stored ones wait for them.
type foregroundEngine struct {
	engine.Engine
	traffic *search.Traffic
}

// Extract implements engine.Engine.
func (e foregroundEngine) Extract(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error) {
	defer e.traffic.Enter()()
	return e.Engine.Extract(ctx, p)
}

// Enrol implements engine.Engine.
func (e foregroundEngine) Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	defer e.traffic.Enter()()
	return e.Engine.Enrol(ctx, p)
}

// Judge implements engine.Engine.
func (e foregroundEngine) Judge(ctx context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error) {
	defer e.traffic.Enter()()
	return e.Engine.Judge(ctx, p, reference)
}

// ScanPage implements engine.Engine.
func (e foregroundEngine) ScanPage(ctx context.Context, page []byte) (mrz.Scan, error) {
	defer e.traffic.Enter()()
	return e.Engine.ScanPage(ctx, page)
}
