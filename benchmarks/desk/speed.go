package desk

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/matcher/eval"
	"vigie/matcher/eval/evalnames"
)

// Speed is the time of a search by papers, from the request to its answer.
type Speed struct {
	Entries    int          `json:"entries"`
	Supervisor eval.Latency `json:"supervisor"`
	// An officer's answers are padded to steps of 25 ms, so their quantiles jump. OfficerMillis is their mean.
	OfficerMillis float64 `json:"officer_ms"`
}

// Markdown describes the measurement.
func (s Speed) Markdown() string {
	l := s.Supervisor
	return fmt.Sprintf("Among %d entries, a supervisor's %d searches take %.1f ms (p50), %.1f ms (p95) and %.1f ms (p99). "+
		"An officer's padded search takes %.1f ms on average.\n", s.Entries, l.Count, l.P50, l.P95, l.P99, s.OfficerMillis)
}

// searchesPerKey is the number of searches that a key makes. A node locks a key out that is shown too many entries.
const searchesPerKey = 150

// MeasureSpeed times so many searches of a supervisor among so many entries, and a tenth as many of an officer.
func MeasureSpeed(ctx context.Context, o Options, entries, searches int) (speed Speed, err error) {
	officials, err := evalnames.ReadOfficials(o.Names)
	if err != nil {
		return speed, err
	}
	s := &stream{r: o.makeRandom(speedStream), names: officials}
	list := make([]listedPerson, entries)
	for i := range list {
		list[i] = s.drawListed()
	}
	n, err := startNode(ctx, o.Binary, dlibAlone(), nil)
	if err != nil {
		return speed, err
	}
	defer func() { err = errors.Join(err, n.close()) }()
	if err := n.enrol(ctx, list); err != nil {
		return speed, err
	}
	// The first searches compute the thresholds, and are not counted.
	if _, err := n.timeStrangers(ctx, s, "supervisor", searches/20); err != nil {
		return speed, err
	}
	supervisor, err := n.timeStrangers(ctx, s, "supervisor", searches)
	if err != nil {
		return speed, err
	}
	speed = Speed{Entries: entries, Supervisor: eval.Summarise(supervisor)}
	officer, err := n.timeStrangers(ctx, s, "officer", searches/10)
	for _, took := range officer {
		speed.OfficerMillis += 1000 * took.Seconds() / float64(len(officer))
	}
	return speed, err
}

// timeStrangers searches innocent travellers one after another.
func (n *node) timeStrangers(ctx context.Context, s *stream, role string, searches int) (times []time.Duration, err error) {
	var key string
	for search := range searches {
		if search%searchesPerKey == 0 {
			if key, err = n.makeKey(ctx, role); err != nil {
				return nil, err
			}
		}
		traveller, start := s.strangerPapers(), time.Now()
		if _, err := n.search(ctx, key, traveller); err != nil {
			return nil, err
		}
		times = append(times, time.Since(start))
	}
	return times, nil
}
