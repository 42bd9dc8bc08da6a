package server

import (
	"cmp"
	"time"

	"vigie/internal/backend"
	"vigie/node/feed/fleet"
	"vigie/node/search"
	"vigie/watchlist"
)

// freeStep is the step, in percent, to which a post rounds its free disk space down.
const freeStep = 5

// newSurveyor goes by the time that the contacts are dated with.
func (s *server) newSurveyor() *fleet.Surveyor {
	return &fleet.Surveyor{
		Registry: s.node.Cluster.Registry(), LastContact: s.partners.LastContact, Seen: s.partners.Seen, DescribeHome: s.describeChecks,
		Now: func() time.Time {
			now, _ := s.partners.Clock()
			return now
		},
	}
}

// describeChecks returns the part of a state that a post and its home must have in common.
func (s *server) describeChecks() watchlist.PostState {
	first := s.galleries.First
	state := watchlist.PostState{
		Model: first.Model(), Calibration: first.Status().Used,
		Setup: watchlist.PostSetup{Reported: true, Detector: s.faces.Detector(), HasPasskeys: s.conf.SignIn.Domain != ""},
	}
	if second := s.galleries.Second; second != nil {
		state.SecondModel = second.Model()
		state.Setup.SecondCalibration = second.Status().Used
	}
	return state
}

// describePost returns what this node tells its home if it is an edge post. The figures are coarse, because each change is sent.
func (s *server) describePost() watchlist.PostState {
	disk, first := s.node.Cluster.Disk.Status(), s.galleries.First
	free := uint8(min(100, 100*disk.Free/max(disk.Size, 1)))
	state := s.describeChecks()
	state.Release = s.version
	state.Disk = disk.State.String()
	state.DiskFreePercent = free - free%freeStep
	state.Unsent = uint32(s.node.Records.Backlog.Count()) + uint32(s.node.Trails.Uplink.CountOverdue())
	state.Provisional = uint32(len(s.node.Provisional.All()))
	state.Setup.LacksAddress = s.conf.Listen.FindMissing() != ""
	state.ModelsBehind = lacksCalibration(first) || first.Stats().Skipped > 0
	if second := s.galleries.Second; second != nil {
		state.ModelsBehind = state.ModelsBehind || lacksCalibration(second)
	}
	return state
}

func lacksCalibration(m *search.Manager) bool {
	status := m.Status()
	return status.Used != status.InForce
}

// registerPostMetrics exports the survey of the edge posts.
func (s *server) registerPostMetrics() {
	surveyor := s.newSurveyor()
	s.metrics.MustRegister(collector(func(m sampler) {
		posts, err := surveyor.Survey()
		if err != nil {
			s.log.Warn("the edge posts are missing from the metrics", "error", err)
			return
		}
		counts := map[backend.PostHealth]float64{}
		for i := range posts {
			if p := &posts[i]; p.RemovedAt == 0 {
				counts[p.Health]++
				samplePost(m, p, surveyor.Now())
			}
		}
		for _, health := range []backend.PostHealth{backend.PostOK, backend.PostUnknown, backend.PostTrouble} {
			m.gauge("vigie_edge_posts", "Edge posts that are invited or have joined.", counts[health], "health", string(health))
		}
	}))
}

// samplePost leaves out what a post has not reported.
func samplePost(m sampler, p *backend.EdgePostStatus, now time.Time) {
	gauge := func(name, help string, value float64, labels ...string) {
		m.gauge("vigie_edge_post_"+name, help, value, append(labels, "post", p.Name)...)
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
