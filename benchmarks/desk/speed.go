package desk

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// Speed is the time of a search by papers, from the request to its answer.
type Speed struct {
	Entries int          `json:"entries"`
	Now     eval.Latency `json:"now"`
	Release eval.Latency `json:"release"`
	// Now and Release are a supervisor's times. An officer's answers are padded to steps of 25 ms, so their quantiles jump,
	// and OfficerNow and OfficerRelease are means, in milliseconds.
	OfficerNow     float64 `json:"officer_now_ms"`
	OfficerRelease float64 `json:"officer_release_ms"`
}

func (s Speed) format() string {
	var b eval.Page
	fmt.Fprintf(&b, "Among %d entries, a supervisor's %d searches take %.1f ms (p50), %.1f ms (p95) and %.1f ms (p99). "+
		"An officer's padded search takes %.1f ms on average.\n", s.Entries, s.Now.Count, s.Now.P50, s.Now.P95, s.Now.P99, s.OfficerNow)
	b.WriteString(eval.Details)
	b.Head(fmt.Sprintf("among %d entries", s.Entries), "this tree, ms | last release, ms | ratio")
	row := func(what string, now, release float64) {
		b.Rowf("%s | %.1f | %.1f | %.2f", what, now, release, now/release)
	}
	row(fmt.Sprintf("a supervisor's %d searches, p50", s.Now.Count), s.Now.P50, s.Release.P50)
	row("p95", s.Now.P95, s.Release.P95)
	row("p99", s.Now.P99, s.Release.P99)
	row("an officer's padded search, mean", s.OfficerNow, s.OfficerRelease)
	return b.String()
}

// searchesPerKey is the number of searches that a key makes. A node locks a key out that is shown too many entries.
const searchesPerKey = 150

// measureSpeed gives both programs the same list, and times a supervisor's searches and a tenth as many of an officer.
func measureSpeed(ctx context.Context, o Options, s *stream) (speed Speed, err error) {
	list := make([]listedPerson, o.SpeedEntries)
	for i := range list {
		list[i] = s.drawListed()
	}
	release, err := startWithList(ctx, o.Release, list)
	if err != nil {
		return speed, err
	}
	defer func() { err = errors.Join(err, release.close()) }()
	now, err := startNode(ctx, o.Binary, dlibAlone(), nil)
	if err != nil {
		return speed, err
	}
	defer func() { err = errors.Join(err, now.close()) }()
	o.Progress("copying the list")
	if err := now.copyDataFrom(ctx, release); err != nil {
		return speed, fmt.Errorf("copy the release's data: %w", err)
	}
	// A node builds its text index after each start, which would slow the searches of both nodes.
	o.Progress("waiting for the text indexes")
	if err := errors.Join(benchmarks.AwaitTextIndex(ctx, now.cluster), benchmarks.AwaitTextIndex(ctx, release.cluster)); err != nil {
		return speed, err
	}
	o.Progress("searching")
	nodes := [2]*node{now, release}
	// The first searches after a start compute the thresholds, and are not counted.
	if _, err := timeInTurns(ctx, nodes, s, "supervisor", o.SpeedSearches/20); err != nil {
		return speed, err
	}
	supervisor, err := timeInTurns(ctx, nodes, s, "supervisor", o.SpeedSearches)
	if err != nil {
		return speed, err
	}
	officer, err := timeInTurns(ctx, nodes, s, "officer", o.SpeedSearches/10)
	return Speed{
		Entries: len(list), Now: eval.Summarise(supervisor[0]), Release: eval.Summarise(supervisor[1]),
		OfficerNow: averageMilliseconds(officer[0]), OfficerRelease: averageMilliseconds(officer[1]),
	}, err
}

// copyDataFrom replaces the node's data folder by a copy of another node's, and restarts both.
func (n *node) copyDataFrom(ctx context.Context, from *node) error {
	source, target := filepath.Join(from.cluster.Dir(0), "data"), filepath.Join(n.cluster.Dir(0), "data")
	if err := errors.Join(from.cluster.Stop(0), n.cluster.Stop(0), os.RemoveAll(target)); err != nil {
		return err
	}
	// os.CopyFS would not keep the modes of the key files.
	if out, err := exec.CommandContext(ctx, "cp", "-a", source, target).CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	authority, err := os.ReadFile(from.cluster.Admin.CAFile)
	if err != nil {
		return err
	}
	n.cluster.Admin, n.index = from.cluster.Admin, from.index
	return errors.Join(n.cluster.Trust(authority), n.cluster.Restart(ctx, 0), from.cluster.Restart(ctx, 0))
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
