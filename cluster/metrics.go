package cluster

import (
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/watchlist"
)

// collector reads the node's state when it is scraped, and what telemetry counted
// in between. Labels are outcomes and members of the cluster: there are as many
// values as nodes, and none is about a person.
type collector struct{ n *Node }

// scrape is the node's state at one scrape: its status, and the figures that the status lacks.
type scrape struct {
	Status
	contact                       float64       // seconds since the leader was heard
	certificate                   time.Duration // until the certificate ends
	voters, provisional, diverged int
	unsentReports                 int
}

// sampler receives the samples of one scrape. Labels are given as pairs of name and value.
type sampler func(kind prometheus.ValueType, name string, value float64, help string, labels []string)

func (out sampler) gauge(name string, value float64, help string, labels ...string) {
	out(prometheus.GaugeValue, name, value, help, labels)
}

func (out sampler) counter(name string, value float64, help string, labels ...string) {
	out(prometheus.CounterValue, name, value, help, labels)
}

// newSampler returns a sampler that passes each sample to send as one of the cluster's metrics.
func newSampler(send func(prometheus.Metric)) sampler {
	return func(kind prometheus.ValueType, name string, value float64, help string, labels []string) {
		var names, values []string
		for pair := range slices.Chunk(labels, 2) {
			names, values = append(names, pair[0]), append(values, pair[1])
		}
		send(prometheus.MustNewConstMetric(prometheus.NewDesc("vigie_cluster_"+name, help, names, nil), kind, value, values...))
	}
}

// register adds the node's metrics to the configured registerer.
func (n *Node) register() error {
	if n.Config.Registerer == nil {
		return nil
	}
	c := &collector{n}
	if err := n.Config.Registerer.Register(c); err != nil {
		return fmt.Errorf("registering the cluster's metrics: %w", err)
	}
	n.metrics = c
	return nil
}

// Describe implements prometheus.Collector.
func (c *collector) Describe(ch chan<- *prometheus.Desc) {
	// With one member and one partner, a blank scrape has a sample of every metric.
	blank := scrape{Status: Status{Members: make([]MemberStatus, 1), Partners: make([]watchlist.PartnerList, 1)}}
	blank.sample(newSampler(func(m prometheus.Metric) { ch <- m.Desc() }), c.n.tel)
	for _, h := range c.n.tel.histograms() {
		h.Describe(ch)
	}
}

// Collect implements prometheus.Collector.
func (c *collector) Collect(ch chan<- prometheus.Metric) {
	n := c.n
	s := scrape{Status: n.Status(), contact: -1, voters: len(n.Replica.Voters())}
	s.provisional, s.diverged = n.services.ReportProgress().Provisional, len(n.states.now().others)
	s.certificate = time.UnixMilli(s.CertificateEnds).Sub(n.Config.Now())
	s.unsentReports = c.countUnsentReports()
	if s.State == "leader" {
		s.contact = 0
	} else if last := n.Replica.Raft.LastContact(); !last.IsZero() {
		s.contact = time.Since(last).Seconds()
	}
	s.sample(newSampler(func(m prometheus.Metric) { ch <- m }), n.tel)
	for _, h := range n.tel.histograms() {
		h.Collect(ch)
	}
}

// countUnsentReports counts the hit reports that wait for approval, or returns -1.
func (c *collector) countUnsentReports() (n int) {
	reports, err := c.n.Replica.Registry.UnsentReports()
	if err != nil {
		return -1
	}
	return watchlist.Count(reports, func(r watchlist.UnsentReport) bool { return !r.IsWithheld })
}

// sample sends every metric but the histograms, each with its name and what it says.
func (s *scrape) sample(out sampler, t *telemetry) {
	out.gauge("leader", truth(s.State == "leader"), "1 if this node leads, else 0.")
	out.gauge("connected", truth(s.Stamp.Connected), "1 if this node sees a leader with a quorum, else 0.")
	out.gauge("term", float64(s.Term), "Raft term.")
	out.gauge("commit_index", float64(s.CommitIndex), "Last raft index known to be committed.")
	out.gauge("applied_index", float64(s.Stamp.AppliedIndex), "Last raft index in the registry and every derived index.")
	out.gauge("last_log_index", float64(s.LastIndex), "Last raft index in this node's log.")
	out.gauge("list_age_seconds", float64(s.Stamp.AgeMillis)/1000, "Time since this node last knew that its list was current.")
	out.gauge("last_contact_seconds", s.contact, "Time since the leader was last heard; 0 on the leader, -1 for never.")
	out.gauge("members", float64(len(s.Members)), "Members of the cluster, this node included.")
	out.gauge("voters", float64(s.voters), "Members that count for the quorum.")
	out.gauge("quorum_spare", float64(s.Quorum.Spare()),
		"How many more voters may fail before writes stop, as this node sees it; below 0 they have.")
	out.gauge("entries", float64(s.Stamp.Entries), "Watchlist entries in the registry.")
	out.gauge("audit_events", float64(s.AuditEvents), "Events in this node's audit log.")
	out.gauge("provisional_entries", float64(s.provisional),
		"Entries that this node took without a quorum, and nobody has decided on yet.")
	out.gauge("blobs_wanted", float64(s.BlobsWanted), "Photos that this node has not fetched yet.")
	out.gauge("clock_offset_seconds", float64(s.ClockOffsetMillis)/1000,
		"How far this node's clock lies off the median of the voters' clocks.")
	out.gauge("clock_trusted", truth(s.ClockProblem == ""), "1 if nothing is known against this node's clock, else 0.")
	out.gauge("diverged", truth(s.Stamp.Diverged), "1 if this node's state differs from the majority's, else 0.")
	out.gauge("members_diverged", float64(s.diverged), "Members whose state differs from this node's at the same raft index.")
	out.gauge("certificate_seconds", s.certificate.Seconds(),
		"Time until this node's certificate ends, or the cluster's authority before that.")
	out.gauge("disk_state", float64(s.Disk.State), "The disk: 0 healthy, 1 slow, 2 full, 3 failing, 4 hung, 5 corrupt.")
	out.gauge("disk_free_bytes", float64(s.Disk.Free), "What is free on the disk of the data folder.")
	out.gauge("disk_reserve_bytes", float64(s.Disk.Reserve), "What the reserve file holds back; 0 once a full disk released it.")
	out.gauge("disk_sync_seconds", s.Disk.Worst.Seconds(), "The slowest of the last eight syncs.")
	out.gauge("disk_pending_seconds", s.Disk.Pending.Seconds(), "How long the oldest write has been out.")
	out.gauge("disk_errors", float64(s.Disk.Errors), "Writes that failed since the start.")
	out.gauge("apply_lag_entries", float64(s.Replication.Lag), "Committed entries that this node has not applied yet.")
	out.gauge("snapshot_index", float64(s.Replication.Last.Index),
		"Raft index of the last snapshot that this node wrote since it started, 0 for none.")
	out.gauge("snapshot_bytes", float64(s.Replication.Last.Bytes), "Size of that snapshot.")
	out.gauge("snapshot_seconds", s.Replication.Last.Took.Seconds(), "How long it was written.")
	s.sampleCounters(out, t)
	s.sampleMembers(out)
	s.samplePartners(out)
}

// sampleCounters sends what only grows while the node runs.
func (s *scrape) sampleCounters(out sampler, t *telemetry) {
	r := &s.Replication
	out.counter("elections_total", float64(r.Elections), "Elections that this node stood for.")
	out.counter("elections_won_total", float64(r.Won), "Elections that this node won.")
	out.counter("leader_changes_total", float64(r.LeaderChanges), "Leaders that this node came to know.")
	out.counter("leaderless_seconds_total", r.Leaderless.Seconds(), "Time for which this node knew no leader.")
	out.counter("heartbeats_failed_total", float64(t.heartbeats.Load()),
		"Members that stopped to answer this node's heartbeats as the leader.")
	out.counter("applied_entries_total", float64(r.Applied), "Log entries that raft handed to this node's state machine.")
	out.counter("snapshots_total", float64(r.Snapshots), "Snapshots that this node wrote.")
	out.counter("snapshot_failures_total", float64(r.NotWritten), "Snapshots that this node could not write.")
	out.counter("repairs_total", float64(t.repairs.Load()),
		"Raft logs and registries that were damaged and are replaced, since the node last started.")
	out.counter("restores_total", float64(r.Restored), "Snapshots that this node took over from another.")
	out.counter("blobs_fetched_total", float64(r.Fetched), "Photos and other files that this node fetched from others.")
	out.counter("blob_fetch_failures_total", float64(r.FetchFailures), "Tries to fetch a photo or file that failed.")
	out.counter("blob_fetched_bytes_total", float64(r.FetchedBytes), "What was fetched.")
	out.counter("feed_refusals_total", float64(s.FeedRefusals), "Parts of partners' feeds that this node refused as the leader.")
	out.counter("feed_failures_total", float64(s.FeedFailures), "Tries to reach a partner that failed.")
	for outcome, n := range t.proposals {
		out.counter("proposals_total", float64(n.Load()),
			"Writes proposed on this node as the leader, by how they ended.", "outcome", outcome)
	}
}

// sampleMembers sends what this node knows of every member, itself included.
func (s *scrape) sampleMembers(out sampler) {
	for _, m := range s.Members {
		age := -1.0
		if m.ListAge >= 0 {
			age = m.ListAge.Seconds()
		}
		member := []string{"node", string(m.ID), "name", m.Name}
		out.gauge("member_reachable", truth(m.Reachable), "1 if the member answered this node's last question, else 0.", member...)
		out.gauge("member_lag_entries", float64(m.Lag), "Entries that the member had not applied when it last answered.", member...)
		out.gauge("member_list_age_seconds", age,
			"Age of the member's list when it last answered, and for how long it has been silent; -1 for never heard.", member...)
	}
}

// samplePartners sends the state of the list that is held of each partner country, and counts those with a problem.
func (s *scrape) samplePartners(out sampler) {
	var late, quarantined, unusable, split float64
	for _, p := range s.Partners {
		late += truth(p.Late)
		quarantined += truth(p.Quarantine != "")
		unusable += truth(p.Unusable > 0)
		split += truth(p.SplitView != "")
		origin := []string{"origin", string(p.Origin)}
		out.gauge("partner_list_age_seconds", float64(p.AgeMillis)/1000,
			"Time since the partner signed the list that is held; 100 years before the first whole one.", origin...)
		out.gauge("partner_entries", float64(p.Entries), "Copies of the partner's entries that can be found.", origin...)
		out.gauge("partner_behind_steps", float64(p.Behind),
			"Steps of the feed that the partner has announced and that are not here yet.", origin...)
		out.gauge("partner_quarantined", truth(p.Quarantine != ""), "1 if nothing newer is taken from the partner, else 0.", origin...)
		out.gauge("partner_unusable", float64(p.Unusable), "Records that the partner shows and that can't be found here.", origin...)
		out.gauge("partner_split_view", truth(p.SplitView != ""),
			"1 if the partner shows different histories to its partners, or takes back what it has shown, else 0.", origin...)
	}
	out.gauge("hit_reports_unsent", float64(s.unsentReports), "Hit reports that wait for approval; -1 if they cannot be read.")
	out.gauge("partners_late", late, "Partner countries that promised a newer list by now.")
	out.gauge("partners_quarantined", quarantined,
		"Partner countries of which nothing newer is taken, for a reason that the status tells.")
	out.gauge("partners_unusable", unusable,
		"Partner countries with records that can't be found here, for a reason that the status tells.")
	out.gauge("partners_split_view", split,
		"Partner countries that show different histories to their partners, or take back what they have shown.")
}

func truth(b bool) float64 {
	if b {
		return 1
	}
	return 0
}
