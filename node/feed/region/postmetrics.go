package region

import (
	"cmp"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/internal/metrics"
)

// RegisterMetrics exports the survey of the edge posts.
func (a *Posts) RegisterMetrics(reg prometheus.Registerer, log *slog.Logger) {
	reg.MustRegister(metrics.Collector(func(m metrics.Sampler) {
		posts, err := a.Survey()
		if err != nil {
			log.Warn("the edge posts are missing from the metrics", "error", err)
			return
		}
		now, _ := a.Server.Clock()
		counts := map[PostHealth]float64{}
		for i := range posts {
			if p := &posts[i]; p.RemovedAt == 0 {
				counts[p.Health]++
				samplePost(m, p, now)
			}
		}
		for _, health := range []PostHealth{PostOK, PostUnknown, PostTrouble} {
			m.Gauge("vigie_edge_posts", "Edge posts that are invited or have joined.", counts[health], "health", string(health))
		}
	}))
}

// samplePost leaves out what a post has not reported.
func samplePost(m metrics.Sampler, p *EdgePostStatus, now time.Time) {
	gauge := func(name, help string, value float64, labels ...string) {
		m.Gauge("vigie_edge_post_"+name, help, value, append(labels, "post", p.Name)...)
	}
	for _, problem := range p.Problems {
		gauge("problem", "1 for each problem that 'vigie cluster post list' names.", 1, "problem", problem.Code)
	}
	if p.JoinedAt == 0 {
		return
	}
	c, state := p.Contact, p.Contact.State
	age := func(at int64) float64 { return now.Sub(time.UnixMilli(cmp.Or(at, p.JoinedAt))).Seconds() }
	gauge("contact_age_seconds", "Time since the post's last recorded contact, or since it joined.", age(c.At))
	gauge("list_age_seconds", "Time since the post last had the whole list, or since it joined.", age(c.CurrentAt))
	gauge("deciders", "Accounts that can decide at the post.", float64(p.Deciders))
	if !c.HasState() {
		return
	}
	gauge("info", "The post's release and models.", 1,
		"release", state.Release, "model", state.Model, "second_model", state.SecondModel, "calibration", state.Calibration)
	gauge("disk_free_ratio", "The free part of the post's disk.", float64(state.DiskFreePercent)/100)
	gauge("clock_ahead_seconds", "How far the post's clock is ahead of the home's.", float64(c.ClockAhead))
	gauge("unsent", "Verdicts, measures, alerts and audit events that waited at the post at its last contact.", float64(state.Unsent))
	gauge("provisional_entries", "Entries that only the post has.", float64(state.Provisional))
}
