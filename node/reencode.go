package node

import (
	"context"
	"sync"

	"vigie/cluster/registry"
	"vigie/internal/metrics"
	"vigie/models"
	"vigie/node/search"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// openReencoder starts to rate the stored photos and, on a node with a second encoder, to re-encode them. An edge post gets its
// faces from its home.
func (n *Node) openReencoder(ctx context.Context) error {
	n.Examiner.Photo = n.Upstream.HeldPhoto
	if n.Faces.Detector() == "" || n.Cluster.Replica.FSM.Home() != nil {
		return nil
	}
	config := search.ReencodeConfig{
		List: n.Registry, Cluster: n.Cluster, Audit: n.Audit.Append, Examiner: &n.Examiner,
		Country: n.Config.Origin.Owner().Country, Now: n.Cluster.Now, Log: n.Log,
	}
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	n.onStop(func() error { cancel(); running.Wait(); return nil })

	rating := config
	rating.List, rating.Rates = wholeEntries{n.Registry}, true
	running.Go(func() { search.NewReencoder(rating).Run(ctx) })
	if n.Second == nil || !watchlist.IsComposite(n.Faces.Model()) {
		return nil
	}
	config.OnRequest = n.Second.Recipe.Use == models.UseEvaluation
	n.Reencoder = search.NewReencoder(config)
	n.Metrics.MustRegister(metrics.Collector(func(m metrics.Sampler) { sampleReencoding(m, n.Reencoder.Status()) }))
	running.Go(func() { n.Reencoder.Run(ctx) })
	return nil
}

// wholeEntries is a list that gives whole entries for outlines, which lack the quality of faces.
type wholeEntries struct{ *registry.Store }

// Outlines implements search.ReencodeList.
func (l wholeEntries) Outlines(after watchlist.EntryID, limit int) ([]*watchlist.Entry, watchlist.EntryID, error) {
	return l.Entries(after, limit, nil)
}

func sampleReencoding(m metrics.Sampler, r watchlist.Reencoding) {
	for state, n := range map[string]int{
		"done": r.Done, "pending": r.Pending,
		"no_photo": r.NoPhoto, "missing": r.Missing, "failed": r.Failed, "other_encoder": r.OtherEncoder,
	} {
		m.Gauge("vigie_second_reencoding_faces", "This country's faces, by whether the second encoder has seen them.",
			float64(n), "state", state)
	}
}

// foregroundEngine is the engine as requests use it. It counts their photos, so that stored ones wait for them.
type foregroundEngine struct {
	search.FaceEngine
	traffic *search.Traffic
}

// Extract implements search.FaceEngine.
func (e foregroundEngine) Extract(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error) {
	defer e.traffic.Enter()()
	return e.FaceEngine.Extract(ctx, p)
}

// Enrol implements search.FaceEngine.
func (e foregroundEngine) Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	defer e.traffic.Enter()()
	return e.FaceEngine.Enrol(ctx, p)
}

// Judge implements search.FaceEngine.
func (e foregroundEngine) Judge(ctx context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error) {
	defer e.traffic.Enter()()
	return e.FaceEngine.Judge(ctx, p, reference)
}

// ScanPage implements search.FaceEngine.
func (e foregroundEngine) ScanPage(ctx context.Context, page []byte) (mrz.Scan, error) {
	defer e.traffic.Enter()()
	return e.FaceEngine.ScanPage(ctx, page)
}
