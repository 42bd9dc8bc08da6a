package chaos

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

// PostName is the name of the edge post.
const PostName = "kidira"

// InvitePost returns the invitation with which the edge post must join. It will call its home at the addresses.
func InvitePost(ctx context.Context, home *clustertest.Cluster, addresses []string) (string, error) {
	var out struct{ Invitation string }
	err := benchmarks.CallPatiently(ctx, home, 0, "POST", "/v1/edge-posts", object{"name": PostName, "addresses": addresses}, &out)
	return out.Invitation, err
}

// CaseOptions describes a running country.
type CaseOptions struct {
	Home, Post *clustertest.Cluster
	// Binary is the program that verifies the court files, and Dir a folder for them.
	Binary, Dir string
	// Seed draws the persons, the desks and the pauses.
	Seed uint64
	// Pace is the longest pause before a person acts.
	Pace time.Duration
}

// restBetweenCases is the longest pause before a story is played again, in units of Options.Pace.
const restBetweenCases = 60

// Country is the staff and their cases. Its methods are called from one goroutine.
type Country struct {
	opt          CaseOptions
	voters, post *side
	playing      sync.WaitGroup
	// gate is held for reading during each try of a request.
	gate sync.RWMutex
	// stopNewCases lets the running cases go on, and abort ends them.
	stopNewCases, abort context.CancelFunc

	mu     sync.Mutex // mu guards the fields below.
	cases  []*trial
	report CaseReport
	// isCalm tells that the faults are over, so that work no longer counts as done under them.
	isCalm bool
}

// OpenCountry makes the accounts of the staff, and signs them in.
func OpenCountry(ctx context.Context, opt CaseOptions) (*Country, error) {
	c := &Country{opt: opt, voters: newSide(atVoters, "Dakar", opt.Home), post: newSide(atPost, PostName, opt.Post)}
	for _, s := range c.listSides() {
		if err := c.hireStaff(ctx, s); err != nil {
			return nil, err
		}
	}
	return c, nil
}

func (c *Country) hireStaff(ctx context.Context, s *side) error {
	t := c.newTrial("staff", s)
	s.officer = t.hire(ctx, "officer", s.office).token
	s.supervisor = t.hire(ctx, "supervisor", s.office).token
	if s == c.voters {
		s.administrator = t.hire(ctx, "administrator", s.office).token
	}
	if t.err != nil {
		return fmt.Errorf("sign in the staff %s: %w", s.name, t.err)
	}
	return nil
}

func (c *Country) listSides() []*side { return []*side{c.voters, c.post} }

// Start plays all stories on both sides until Finish or Stop is called.
func (c *Country) Start(ctx context.Context) {
	ctx, c.abort = context.WithCancel(ctx)
	open, stop := context.WithCancel(ctx)
	c.stopNewCases = stop
	for _, s := range c.listSides() {
		for _, story := range stories {
			c.playing.Go(func() {
				for open.Err() == nil {
					t := c.newTrial(story.name, s)
					story.play(ctx, t)
					if t.err == nil {
						c.countWork(&c.report.Cases, s, story.name)
					}
					t.pause(open, restBetweenCases)
				}
			})
		}
	}
}

// Pause holds the staff between two requests until resume is called.
func (c *Country) Pause() (resume func()) {
	c.gate.Lock()
	return c.gate.Unlock
}

// Stop abandons the running cases.
func (c *Country) Stop() {
	c.abort()
	c.playing.Wait()
}

// Finish lets the running cases end, and checks all cases. The machines get the timeout for the one, and again to agree.
func (c *Country) Finish(ctx context.Context, timeout time.Duration) (CaseReport, []CaseFinding) {
	c.mu.Lock()
	c.isCalm = true
	c.mu.Unlock()
	c.stopNewCases()
	timer := time.AfterFunc(timeout, c.abort)
	defer timer.Stop()
	c.playing.Wait()

	findings := checkUntilSound(ctx, c.cases, timeout)
	for _, f := range findings {
		c.report.Findings.add(string(f.Kind), 1)
	}
	for _, t := range c.cases {
		for _, s := range t.stops {
			c.report.Orders.add(s.finalOrder, 1)
			c.report.CourtFiles += len(s.hits)
		}
	}
	return c.report, findings
}

// ListMissing names the kinds of work that a side has not yet completed under faults.
func (c *Country) ListMissing() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.report.listMissing()
}

func (c *Country) countWork(work *Work, s *side, kind string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.isCalm {
		work.of(s.name).add(kind, 1)
	}
}

func (c *Country) newTrial(story string, s *side) *trial {
	c.mu.Lock()
	defer c.mu.Unlock()
	number := len(c.cases)
	t := &trial{country: c, number: number, story: story, rnd: rand.New(rand.NewPCG(c.opt.Seed, uint64(number)))}
	voter := t.rnd.IntN(len(c.voters.sites))
	t.centre = &desk{side: c.voters, at: voter + 1}
	t.here, t.across = &desk{side: c.voters, at: voter}, &desk{side: c.post}
	if s == c.post {
		t.here, t.across = t.across, t.here
	}
	c.cases = append(c.cases, t)
	return t
}

// checkUntilSound checks each case, and those with findings again until the timeout: outboxes and feeds take their time.
func checkUntilSound(ctx context.Context, cases []*trial, timeout time.Duration) []CaseFinding {
	var deadline time.Time
	for {
		var findings []CaseFinding
		var unsound []*trial
		for _, t := range cases {
			if found := t.check(ctx); len(found) > 0 {
				findings = append(findings, found...)
				unsound = append(unsound, t)
			}
		}
		if deadline.IsZero() {
			deadline = time.Now().Add(timeout)
		}
		if len(unsound) == 0 || !time.Now().Before(deadline) || eval.Sleep(ctx, time.Second) != nil {
			return findings
		}
		cases = unsound
	}
}
