package node

import (
	"vigie/index/face"
	"vigie/index/name"
	"vigie/index/text"
	"vigie/internal/metrics"
	"vigie/models"
	"vigie/node/search"
)

func (n *Node) registerIndexMetrics() {
	n.Metrics.MustRegister(metrics.Collector(func(m metrics.Sampler) {
		first, second := n.Galleries.First, n.Galleries.Second
		sampleGallery(m, "vigie_gallery_", first.Stats(), n.Kernel)
		sampleGalleryFiles(m, "vigie_gallery_", first)
		sampleCalibration(m, first.Status())
		if second != nil {
			sampleGallery(m, "vigie_second_gallery_", second.Stats(), n.Kernel)
			sampleGalleryFiles(m, "vigie_second_gallery_", second)
			sampleSecondEncoder(m, &n.Second.Recipe, second.Status())
		}
		if n.names.persistent != nil {
			sampleNameFile(m, n.names.persistent.KeptStats())
		}
		sampleTextIndex(m, n.Texts.Status())
	}))
}

func sampleGallery(m metrics.Sampler, prefix string, st face.Stats, kernel string) {
	m.Gauge(prefix+"templates", "Templates that can be found.", float64(st.Templates))
	m.Gauge(prefix+"references",
		"References that can be found, each a template or the mean of those of one entry that agree.", float64(st.Live))
	m.Gauge(prefix+"rows", "References in memory, each a template or the mean of some, those of the history among them.", float64(st.Rows))
	m.Gauge(prefix+"skipped", "Templates of active entries that can't be found, made by another model.", float64(st.Skipped))
	m.Gauge(prefix+"outliers", "Rows that no code fits, which every search scores.", float64(st.Outliers))
	m.Gauge(prefix+"segments", "Parts that a search reads.", float64(st.Segments))
	m.Gauge(prefix+"bases", "Different bases of the segments' codes.", float64(st.Bases))
	m.Gauge(prefix+"hot_bytes", "Memory that a search may read besides the templates.", float64(st.Rows)*float64(st.HotBytes))
	m.Gauge(prefix+"waiting", "Searches that wait for a pass now.", float64(st.Waiting))
	m.Gauge(prefix+"applied_index", "The raft index that searches include.", float64(st.Applied))
	m.Gauge(prefix+"oldest_index", "The first raft index that a replay can ask for.", float64(st.Oldest))
	m.Counter(prefix+"searches_total", "Searches, one per photo or template.", float64(st.Searches))
	m.Counter(prefix+"passes_total", "Passes over the codes.", float64(st.Passes))
	m.Counter(prefix+"coalesced_total", "Searches that shared a pass.", float64(st.Batched))
	m.Counter(prefix+"rejected_total", "Searches refused because too many waited.", float64(st.Rejected))
	m.Counter(prefix+"again_total", "Always 0: no search goes through the codes a second time.", float64(st.Again))
	m.Counter(prefix+"merges_total", "Segments made of others.", float64(st.Merges))
	m.Counter(prefix+"measured_total", "Rows whose float32 distance was taken.", float64(st.Measured))
	m.Counter(prefix+"exact_total", "Rows scored exactly.", float64(st.Exact))
	const survivors = "Rows that passed a level of the filter."
	m.Counter(prefix+"survivors_total", survivors, float64(st.Level1), "level", "1")
	m.Counter(prefix+"survivors_total", survivors, float64(st.Level2), "level", "2")
	m.Gauge(prefix+"kernel_info", "The search kernel in use.", 1, "kernel", kernel)
}

func sampleGalleryFiles(m metrics.Sampler, prefix string, g *search.Manager) {
	st, _ := g.KeptStats()
	m.Counter(prefix+"saves_total", "Writes of the gallery's files.", float64(st.Saves))
	m.Counter(prefix+"save_failures_total", "Writes of the gallery's files that failed; the next start takes longer.", float64(st.Failures))
	m.Counter(prefix+"saved_bytes_total", "Bytes written to the gallery's files.", float64(st.Bytes))
	m.Gauge(prefix+"saved_index", "The raft index that the gallery's files are as of, 0 without files.", float64(st.Applied))
}

func sampleCalibration(m metrics.Sampler, st search.Status) {
	m.Flag("vigie_calibration_current", "1 while the node compares faces by the calibration in force, 0 while by an earlier one.",
		st.Used == st.InForce)
	m.Gauge("vigie_calibration_info", "The calibration used, the one in force, and how the node stands to it.", 1,
		"used", st.Used, "in_force", st.InForce, "state", string(st.State))
	m.Counter("vigie_calibration_changes_total", "Changes of the calibration that this node has made.", float64(st.Changes))
	m.Counter("vigie_calibration_change_failures_total", "Tries of such a change that failed.", float64(st.Failures))
}

func sampleSecondEncoder(m metrics.Sampler, r *models.Recipe, st search.Status) {
	m.Gauge("vigie_second_encoder_info", "The second face encoder in use, what it may be used for, and its calibration.", 1,
		"recipe", r.ID, "use", r.Use, "calibration", st.Used)
	m.Flag("vigie_second_calibration_current",
		"1 while the second encoder's scores are compared by the calibration in force, 0 while by an earlier one.", st.Used == st.InForce)
}

func sampleNameFile(m metrics.Sampler, st name.KeptStats) {
	m.Counter("vigie_names_saves_total", "Writes of the name index's file.", float64(st.Saves))
	m.Counter("vigie_names_save_failures_total",
		"Writes of the name index's file that failed; the next start takes longer.", float64(st.Failures))
	m.Counter("vigie_names_saved_bytes_total", "Bytes written to the name index's file.", float64(st.Bytes))
	m.Gauge("vigie_names_saved_index", "The raft index that the name index's file is as of, 0 without a file.", float64(st.Applied))
}

func sampleTextIndex(m metrics.Sampler, st text.Status) {
	m.Flag("vigie_text_index_ready", "1 while searches by text are answered.", st.Ready)
	m.Gauge("vigie_text_index_entries", "Entries that a search by text can find.", float64(st.Entries))
	m.Gauge("vigie_text_index_applied_index", "The raft index that searches by text include, 0 before the first.", float64(st.Applied))
	m.Gauge("vigie_text_index_lag", "Raft indexes that the text index is behind the list of this node.", float64(st.Lag))
	m.Gauge("vigie_text_index_waiting", "Entries that changed and are not indexed yet.", float64(st.Waiting))
	m.Counter("vigie_text_index_failures_total", "Failures, each of which made the index be built anew.", float64(st.Failures))
}
