package api

import (
	"context"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
)

// latencyStep is the multiple to which the time of an answer to the first line is rounded up. Finding a discreet alert costs a
// fraction of a millisecond, which would otherwise show.
const latencyStep = 25 * time.Millisecond

// withhold moves the candidates that the caller must not learn of from a lead into the audit event, from which the second line is
// notified.
func (s *service) withhold(c *call, l *watchlist.Lead) {
	r := s.newReceipt(c, l)
	for _, x := range l.Withheld {
		e := r.makeEncounter(makeCandidateItem(x))
		e.Discreet = true
		c.event.Findings = append(c.event.Findings, watchlist.Finding{Encounter: e})
	}
	l.Withheld, l.Stages, c.padLatency = nil, nil, true
}

// removeFigures removes every figure from a lead that reveals more than its words. A face's score is linear in the listed person's
// template, so enough scores for chosen probes give the template away. So do the ratios and sums that follow from the score.
func removeFigures(l *gen.Lead) {
	for i := range l.Cues {
		l.Cues[i].Score = 0
	}
	for i := range l.Candidates {
		removeCandidateFigures(&l.Candidates[i])
	}
}

func removeCandidateFigures(c *gen.Candidate) {
	c.Prior, c.LogOdds = 0, 0
	for j := range c.Evidence {
		c.Evidence[j].Score, c.Evidence[j].Llr = 0, 0
	}
	for j := range c.Adjustments {
		c.Adjustments[j].Llr = 0
	}
}

// padLatency delays an answer until its time is a multiple of latencyStep, if the call asks for that.
func padLatency(ctx context.Context, c *call) {
	if !c.padLatency {
		return
	}
	took := time.Since(c.arrived)
	t := time.NewTimer(latencyStep - took%latencyStep)
	defer t.Stop()
	select {
	case <-t.C:
	case <-ctx.Done():
	}
}
