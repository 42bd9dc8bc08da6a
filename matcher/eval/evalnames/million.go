package evalnames

import (
	"context"
	"fmt"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"vigie/index/name"
	"vigie/matcher/eval"
	"vigie/watchlist"
)

// LargeOptions say what RunLarge measures.
type LargeOptions struct {
	// Counts are the frequencies that the listed and the strangers are drawn by.
	Counts         []eval.Counted
	Seed           uint64
	Names, Queries int
}

// Large is the speed and memory of one index of many names: one entry a name.
type Large struct {
	Names int `json:"names"`
	// BuildSeconds is the time to build the index.
	BuildSeconds float64 `json:"build_s"`
	// RSS is the memory in RAM once the index answers, RSSPeak the most of the run,
	// which holds a second index for a while.
	RSSMiB     int `json:"rss_mib"`
	RSSPeakMiB int `json:"rss_peak_mib"`
	// Latency is that of one client, of each query the least of several passes.
	Latency eval.Latency `json:"latency"`
	// QPS is the throughput with one client per core, in the best of several passes.
	QPS float64 `json:"queries_per_s"`
}

// Counts reads the frequencies of given names and surnames.
func (d *Data) Counts() ([]eval.Counted, error) {
	rows, err := d.rows("senegal_name_token_counts.csv", true)
	if err != nil {
		return nil, err
	}
	var out []eval.Counted
	for i, r := range rows {
		if len(r) != 3 {
			return nil, fmt.Errorf("senegal_name_token_counts.csv: row %d has %d fields", i+2, len(r))
		}
		n, err := strconv.Atoi(r[2])
		if err != nil {
			return nil, fmt.Errorf("senegal_name_token_counts.csv: row %d: no count", i+2)
		}
		out = append(out, eval.Counted{Name: r[0], Surname: r[1] == "surname", Count: n})
	}
	return out, nil
}

// RunLarge builds an index of names with the region's frequencies, and measures it. The memory is that of the whole process, so call
// it before any other work.
func RunLarge(ctx context.Context, o LargeOptions) (*Large, error) {
	list := eval.SkewedNames(o.Seed, o.Names, o.Counts)
	entries := func(yield func(*watchlist.Entry, error) bool) {
		for i, full := range list {
			if !yield(entry(fmt.Sprintf("UTO-01920000-0000-7000-8000-%012x", i), full), nil) {
				return
			}
		}
	}
	x := name.New()
	defer func() { _ = x.Close() }() // it never fails
	start := time.Now()
	if err := x.Rebuild(entries, 1); err != nil {
		return nil, err
	}
	r := &Large{Names: len(list), BuildSeconds: time.Since(start).Seconds()}
	// The build leaves hundreds of MiB of garbage, which Go would give back only by and by.
	debug.FreeOSMemory()
	r.RSSMiB = memory("VmRSS")
	if err := r.latencies(ctx, x, drawSearches(list, o)); err != nil {
		return nil, err
	}
	err := x.Rebuild(entries, 2)
	r.RSSPeakMiB = memory("VmHWM")
	return r, err
}

// drawSearches draws the searches: names as they are listed, with one typing
// mistake, in capitals with the last name first, and of people who are not on
// the list. Common names come as often as they are borne.
func drawSearches(list []string, o LargeOptions) (searches []query) {
	for i, stranger := range eval.SkewedNames(o.Seed+1, o.Queries/4, o.Counts) {
		full := list[i*7919%len(list)]
		w := strings.Fields(strings.ToUpper(full))
		surnameFirst := strings.Join(append([]string{w[len(w)-1]}, w[:len(w)-1]...), " ")
		for _, name := range []string{full, eval.Misspell(uint64(i), full), surnameFirst, stranger} {
			searches = append(searches, query{name: name})
		}
	}
	return searches
}

// passes is how often each query is asked: its latency is the least of them, since
// other programs run on the machine as well.
const passes = 3

// latencies asks each search once to warm up and several times with the clock, from
// one client, and then all from one client per core, where the best pass counts.
func (r *Large) latencies(ctx context.Context, x *name.Index, queries []query) error {
	took := make([]time.Duration, len(queries))
	for pass := range passes + 1 {
		for i, q := range queries {
			start := time.Now()
			if _, err := search(ctx, x, watchlist.Name{Full: q.name}); err != nil {
				return err
			}
			if d := time.Since(start); pass <= 1 || d < took[i] {
				took[i] = d
			}
		}
	}
	r.Latency = eval.Summarise(took)
	for range passes {
		var rep Report
		if err := throughput(ctx, x, queries, &rep); err != nil {
			return err
		}
		r.QPS = max(r.QPS, rep.QPS)
	}
	return nil
}

// memory reads a line of the process's own status, in MiB; 0 where there is none.
func memory(line string) int { return eval.ReadKilobytes("/proc/self/status", line) / 1024 }
