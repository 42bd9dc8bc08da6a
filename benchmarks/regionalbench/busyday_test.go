package regionalbench

import (
	"maps"
	"slices"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// busyRepeats is how often each task is done, so that it takes many of the ticks in which a process's time is counted.
const busyRepeats = 300

// BenchmarkBusyDay compares the CPU time of a case, a lead and an ending after 1,000 and after 10,000 stops that were decided today.
func BenchmarkBusyDay(b *testing.B) {
	h := &history{homeCountry: startCountry(b), began: time.Now(), isOfToday: true}
	h.signIn()
	entries, err := benchmarks.ListEntries(b.Context(), h.home, 0, "")
	must(b, err)
	h.spare, h.listed = entries[:2*busyRepeats+1], entries[2*busyRepeats+1:]
	h.ended = h.spare[0].ID
	h.endEntry(searchingVoter)
	const name = "Ysolde Wxocourt"
	wanted := h.refer(name, "possible", 3)

	var costs []map[string]time.Duration
	for _, stops := range []int{1000, 10_000} {
		h.addStops(stops)
		costs = append(costs, h.measureCPU(wanted.entry, name))
	}
	for _, task := range slices.Sorted(maps.Keys(costs[0])) {
		b.Logf("%s: %v, then %v", task, costs[0][task], costs[1][task])
		reportAtMost(b, float64(costs[1][task])/float64(costs[0][task]), 3, task+"-ratio")
	}
}

// addStops fills the day up to so many decided stops, and waits until the nodes are at rest.
func (h *history) addStops(total int) {
	ctx := h.b.Context()
	_, err := h.home.Converge(ctx, 0)
	must(h.b, err)
	for voter := range h.home.Len() {
		must(h.b, h.home.Stop(voter))
	}
	var starts errgroup.Group
	for voter := range h.home.Len() {
		h.fillRegistry(voter, total)
	}
	h.records = total
	for voter := range h.home.Len() {
		starts.Go(func() error { return h.home.Restart(ctx, voter) })
	}
	must(h.b, starts.Wait())
	_, err = h.home.Converge(ctx, 0)
	must(h.b, err)
	h.awaitRest()
	h.signIn()
}

// measureCPU returns the CPU time that each task costs the leader.
func (h *history) measureCPU(entry, name string) map[string]time.Duration {
	leader, err := h.home.Leader(h.b.Context())
	must(h.b, err)
	probe := map[string]any{"names": []map[string]any{{"full": name}}, "purpose": "border_check", "reason": "benchmark"}
	tasks := map[string]func(){
		"case": func() {
			var found client.PersonCase
			h.ask(leader, "GET", "/v1/entries/"+entry+"/case", nil, &found)
			h.expect("stops of the case", len(found.Stops), 3)
		},
		"lead": func() {
			var lead client.Lead
			h.ask(leader, "POST", "/v1/match", probe, &lead)
			h.expect("open referrals of the lead", len(lead.OpenReferrals), 3)
		},
		"ending": func() { h.endEntry(leader) },
	}
	readCPU := func() time.Duration {
		user, system, err := eval.ProcessTime(h.home.PID(leader))
		must(h.b, err)
		return user + system
	}
	costs := map[string]time.Duration{}
	for _, task := range slices.Sorted(maps.Keys(tasks)) {
		before := readCPU()
		for range busyRepeats {
			tasks[task]()
		}
		costs[task] = (readCPU() - before) / busyRepeats
	}
	return costs
}
