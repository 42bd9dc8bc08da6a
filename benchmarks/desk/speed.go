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
}

// searchesPerKey is the number of searches that a key makes. A node locks a key out that is shown too many entries.
const searchesPerKey = 150

// measureSpeed gives both programs the same list and sends each traveller to one and then the
// other. The key is a supervisor's, since an officer's answers are padded to steps of 25 ms.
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
	var keys [2]string
	var times [2][]time.Duration
	for search := range o.SpeedSearches {
		traveller := s.strangerPapers()
		for turn := range nodes {
			i := (search + turn) % len(nodes)
			if search%searchesPerKey == 0 {
				if keys[i], err = nodes[i].makeKey(ctx, "supervisor"); err != nil {
					return speed, err
				}
			}
			start := time.Now()
			if _, err := nodes[i].search(ctx, keys[i], traveller); err != nil {
				return speed, err
			}
			times[i] = append(times[i], time.Since(start))
		}
	}
	return Speed{Entries: len(list), Now: benchmarks.Summarise(times[0]), Release: benchmarks.Summarise(times[1])}, nil
}
