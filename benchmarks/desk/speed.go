package desk

import (
	"context"
	"errors"
	"time"

	"vigie/benchmarks"
)

// Speed is the time of a search by papers, from the request to its answer.
type Speed struct {
	Entries int                `json:"entries"`
	Now     benchmarks.Latency `json:"now"`
	Release benchmarks.Latency `json:"release"`
	// Now and Release are a supervisor's times. An officer's answers are padded to steps of 25 ms, so their quantiles jump,
	// and OfficerNow and OfficerRelease are means, in milliseconds.
	OfficerNow     float64 `json:"officer_now_ms"`
	OfficerRelease float64 `json:"officer_release_ms"`
}

// searchesPerKey is the number of searches that a key makes. A node locks a key out that is shown too many entries.
const searchesPerKey = 150

// measureSpeed gives both programs the same list, and times a supervisor's searches and a quarter as many of an officer.
func measureSpeed(ctx context.Context, o Options, s *stream) (speed Speed, err error) {
	list := make([]listedPerson, o.SpeedEntries)
	for i := range list {
		list[i] = s.drawListed()
	}
	var nodes [2]*node
	for i, binary := range []string{o.Binary, o.Release} {
		if nodes[i], err = startWithList(ctx, binary, list); err != nil {
			return speed, err
		}
		defer func() { err = errors.Join(err, nodes[i].close()) }()
	}
	supervisor, err := timeInTurns(ctx, nodes, s, "supervisor", o.SpeedSearches)
	if err != nil {
		return speed, err
	}
	officer, err := timeInTurns(ctx, nodes, s, "officer", o.SpeedSearches/4)
	return Speed{
		Entries: len(list), Now: benchmarks.Summarise(supervisor[0]), Release: benchmarks.Summarise(supervisor[1]),
		OfficerNow: averageMilliseconds(officer[0]), OfficerRelease: averageMilliseconds(officer[1]),
	}, err
}

func averageMilliseconds(times []time.Duration) float64 {
	var sum time.Duration
	for _, t := range times {
		sum += t
	}
	return 1000 * sum.Seconds() / float64(max(1, len(times)))
}

// timeInTurns sends each traveller to both nodes, which take turns at being first.
func timeInTurns(ctx context.Context, nodes [2]*node, s *stream, role string, searches int) (times [2][]time.Duration, err error) {
	var keys [2]string
	for search := range searches {
		traveller := s.strangerPapers()
		for turn := range nodes {
			i := (search + turn) % len(nodes)
			if search%searchesPerKey == 0 {
				if keys[i], err = nodes[i].makeKey(ctx, role); err != nil {
					return times, err
				}
			}
			start := time.Now()
			if _, err := nodes[i].search(ctx, keys[i], traveller); err != nil {
				return times, err
			}
			times[i] = append(times[i], time.Since(start))
		}
	}
	return times, nil
}
