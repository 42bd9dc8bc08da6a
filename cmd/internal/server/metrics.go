package server

import (
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/index/face"
	"vigie/index/name"
	"vigie/index/text"
	"vigie/models"
	"vigie/node/search"
)

// collector is a prometheus.Collector that reads its values at each scrape. It describes no metric in advance, because
// some labels hold versions that change while the node runs. No metric holds personal data.
type collector func(sampler)

func (collector) Describe(chan<- *prometheus.Desc) {}

func (c collector) Collect(ch chan<- prometheus.Metric) { c(ch) }

// sampler sends the samples of one scrape. Labels are given as pairs of name and value.
type sampler chan<- prometheus.Metric

func (m sampler) gauge(name, help string, value float64, labels ...string) {
	m.send(prometheus.GaugeValue, name, help, value, labels)
}

func (m sampler) counter(name, help string, value float64, labels ...string) {
	m.send(prometheus.CounterValue, name, help, value, labels)
}

// flag sends a gauge that is 1 if on is true and 0 otherwise.
func (m sampler) flag(name, help string, on bool) {
	value := 0.0
	if on {
		value = 1
	}
	m.gauge(name, help, value)
}

func (m sampler) send(kind prometheus.ValueType, name, help string, value float64, pairs []string) {
	labels := prometheus.Labels{}
	for pair := range slices.Chunk(pairs, 2) {
		labels[pair[0]] = pair[1]
	}
	m <- prometheus.MustNewConstMetric(prometheus.NewDesc(name, help, nil, labels), kind, value)
}

func (s *server) registerIndexMetrics() {
	s.metrics.MustRegister(collector(func(m sampler) {
		first, second := s.galleries.First, s.galleries.Second
		sampleGallery(m, "vigie_gallery_", first.Stats(), s.kernel)
		sampleGalleryFiles(m, "vigie_gallery_", first)
		sampleCalibration(m, first.Status())
		if second != nil {
			sampleGallery(m, "vigie_second_gallery_", second.Stats(), s.kernel)
			sampleGalleryFiles(m, "vigie_second_gallery_", second)
			sampleSecondEncoder(m, &s.second.Recipe, second.Status())
		}
		if s.names.persistent != nil {
			sampleNameFile(m, s.names.persistent.KeptStats())
		}
		sampleTextIndex(m, s.texts.Status())
	}))
}

func sampleGallery(m sampler, prefix string, st face.Stats, kernel string) {
	m.gauge(prefix+"templates", "Templates that can be found.", float64(st.Templates))
	m.gauge(prefix+"references",
		"References that can be found, each a template or the mean of those of one entry that agree.", float64(st.Live))
	m.gauge(prefix+"rows", "References in memory, each a template or the mean of some, those of the history among them.", float64(st.Rows))
	m.gauge(prefix+"skipped", "Templates of active entries that can't be found, made by another model.", float64(st.Skipped))
	m.gauge(prefix+"outliers", "Rows that no code fits, which every search scores.", float64(st.Outliers))
	m.gauge(prefix+"segments", "Parts that a search reads.", float64(st.Segments))
	m.gauge(prefix+"bases", "Different bases of the segments' codes.", float64(st.Bases))
	m.gauge(prefix+"hot_bytes", "Memory that a search may read besides the templates.", float64(st.Rows)*float64(st.HotBytes))
	m.gauge(prefix+"waiting", "Searches that wait for a pass now.", float64(st.Waiting))
	m.gauge(prefix+"applied_index", "The raft index that searches include.", float64(st.Applied))
	m.gauge(prefix+"oldest_index", "The first raft index that a replay can ask for.", float64(st.Oldest))
	m.counter(prefix+"searches_total", "Searches, one per photo or template.", float64(st.Searches))
	m.counter(prefix+"passes_total", "Passes over the codes.", float64(st.Passes))
	m.counter(prefix+"coalesced_total", "Searches that shared a pass.", float64(st.Batched))
	m.counter(prefix+"rejected_total", "Searches refused because too many waited.", float64(st.Rejected))
	m.counter(prefix+"again_total", "Always 0: no search goes through the codes a second time.", float64(st.Again))
	m.counter(prefix+"merges_total", "Segments made of others.", float64(st.Merges))
	m.counter(prefix+"measured_total", "Rows whose float32 distance was taken.", float64(st.Measured))
	m.counter(prefix+"exact_total", "Rows scored exactly.", float64(st.Exact))
	const survivors = "Rows that passed a level of the filter."
	m.counter(prefix+"survivors_total", survivors, float64(st.Level1), "level", "1")
	m.counter(prefix+"survivors_total", survivors, float64(st.Level2), "level", "2")
	m.gauge(prefix+"kernel_info", "The search kernel in use.", 1, "kernel", kernel)
}

func sampleGalleryFiles(m sampler, prefix string, g *search.Manager) {
	st, _ := g.KeptStats()
	m.counter(prefix+"saves_total", "Writes of the gallery's files.", float64(st.Saves))
	m.counter(prefix+"save_failures_total", "Writes of the gallery's files that failed; the next start takes longer.", float64(st.Failures))
	m.counter(prefix+"saved_bytes_total", "Bytes written to the gallery's files.", float64(st.Bytes))
	m.gauge(prefix+"saved_index", "The raft index that the gallery's files are as of, 0 without files.", float64(st.Applied))
}

func sampleCalibration(m sampler, st search.Status) {
	m.flag("vigie_calibration_current", "1 while the node compares faces by the calibration in force, 0 while by an earlier one.",
		st.Used == st.InForce)
	m.gauge("vigie_calibration_info", "The calibration used, the one in force, and how the node stands to it.", 1,
		"used", st.Used, "in_force", st.InForce, "state", string(st.State))
	m.counter("vigie_calibration_changes_total", "Changes of the calibration that this node has made.", float64(st.Changes))
	m.counter("vigie_calibration_change_failures_total", "Tries of such a change that failed.", float64(st.Failures))
}

func sampleSecondEncoder(m sampler, r *models.Recipe, st search.Status) {
	m.gauge("vigie_second_encoder_info", "The second face encoder in use, what it may be used for, and its calibration.", 1,
		"recipe", r.ID, "use", r.Use, "calibration", st.Used)
	m.flag("vigie_second_calibration_current",
		"1 while the second encoder's scores are compared by the calibration in force, 0 while by an earlier one.", st.Used == st.InForce)
}

func sampleNameFile(m sampler, st name.KeptStats) {
	m.counter("vigie_names_saves_total", "Writes of the name index's file.", float64(st.Saves))
	m.counter("vigie_names_save_failures_total",
		"Writes of the name index's file that failed; the next start takes longer.", float64(st.Failures))
	m.counter("vigie_names_saved_bytes_total", "Bytes written to the name index's file.", float64(st.Bytes))
	m.gauge("vigie_names_saved_index", "The raft index that the name index's file is as of, 0 without a file.", float64(st.Applied))
}

func sampleTextIndex(m sampler, st text.Status) {
	m.flag("vigie_text_index_ready", "1 while searches by text are answered.", st.Ready)
	m.gauge("vigie_text_index_entries", "Entries that a search by text can find.", float64(st.Entries))
	m.gauge("vigie_text_index_applied_index", "The raft index that searches by text include, 0 before the first.", float64(st.Applied))
	m.gauge("vigie_text_index_lag", "Raft indexes that the text index is behind the list of this node.", float64(st.Lag))
	m.gauge("vigie_text_index_waiting", "Entries that changed and are not indexed yet.", float64(st.Waiting))
	m.counter("vigie_text_index_failures_total", "Failures, each of which made the index be built anew.", float64(st.Failures))
}

// renewBefore is how long before its expiry the next certificate is asked for.
const renewBefore = 30 * 24 * time.Hour

// signatureDue returns 1 if partners get nothing new, or soon won't, until the offline keys sign. Otherwise it returns
// 0.
func (a partnerAdapter) signatureDue(now time.Time) float64 {
	list, err := a.reg.Partners()
	if err != nil || len(list) == 0 {
		return 0
	}
	b, err := a.reg.Border()
	if err != nil || b.Serial == 0 || b.Next != nil || certifiedUntil(b) < now.Add(renewBefore).UnixMilli() {
		return 1
	}
	return 0
}

// countForked counts the partners that have verified a history that this cluster never signed.
func (a partnerAdapter) countForked() (n float64) {
	list, err := a.reg.Partners()
	if err != nil {
		return 0
	}
	for _, p := range list {
		if c, ok := a.server.Seen(string(p.Card.Country)); ok && c.Another {
			n++
		}
	}
	return n
}

// countOverdueReports counts the hit reports that the entry's owner has not acknowledged in time: those received from
// partners and those sent to partners.
func (a partnerAdapter) countOverdueReports(now int64) (received, sent float64) {
	list, err := a.reg.HitReports()
	if err != nil || len(list) == 0 {
		return 0, 0
	}
	own, err := a.origin()
	if err != nil {
		return 0, 0
	}
	for _, h := range list {
		switch {
		case h.Acknowledges != "" || h.AnsweredAt > 0 || now <= h.Due():
		case h.ID.Origin() == own.Country:
			sent++
		default:
			received++
		}
	}
	return received, sent
}

// registerMetrics exports the states of the partner feeds that an operator must act on.
func (a partnerAdapter) registerMetrics(reg prometheus.Registerer, now func() time.Time) {
	reg.MustRegister(collector(func(m sampler) {
		m.gauge("vigie_partner_signature_due",
			"1 while partner countries get nothing new, or won't within 30 days, until the country's offline keys sign.",
			a.signatureDue(now()))
		m.gauge("vigie_partner_another_history",
			"Partner countries that asked this node and hold a history that this cluster never signed.", a.countForked())
		m.counter("vigie_partner_retired_key_requests_total",
			"Requests that this node refused from stolen posts, or under keys that a partner has replaced.", float64(a.server.Attempts()))
		m.gauge("vigie_feed_mirror_bytes",
			"Memory that this node holds for the feeds to partners and edge posts that it serves, about.", float64(a.server.Memory()))
		const late = "Reports on encounters that the entry's owner has not acknowledged within 12 hours."
		received, sent := a.countOverdueReports(now().UnixMilli())
		m.gauge("vigie_hit_reports_late", late, received, "direction", "received")
		m.gauge("vigie_hit_reports_late", late, sent, "direction", "sent")
	}))
}
