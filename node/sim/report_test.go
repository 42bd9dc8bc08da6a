package sim

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"

	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// total adds up the results of many seeds.
type total struct {
	Runs         int     `json:"runs"`
	ClusterHours float64 `json:"virtual_cluster_hours"`
	CPUSeconds   float64 `json:"wall_seconds_of_seeds"`
	Faults       int     `json:"faults"`
	Crashes      int     `json:"crashes"`
	Repairs      int     `json:"repairs"`
	Starts       int     `json:"starts"`
	Acked        int     `json:"acked"`
	Scripted     int     `json:"scripted"`
	AckedLost    int     `json:"acked_lost"`
	Refused      int     `json:"refused"`
	Conflicts    int     `json:"conflicts"`
	Unknown      int     `json:"unknown"`
	Reads        int     `json:"linearizable_reads"`
	Histories    int     `json:"histories_checked"`
	Undecided    int     `json:"histories_undecided"`
	Matches      int     `json:"matches"`
	Unavailable  int     `json:"match_unavailable"`
	Unstamped    int     `json:"unstamped"`
	Hashes       int     `json:"hashes_compared"`
	Mismatches   int     `json:"hash_mismatches"`
	Violations   int     `json:"violations"`
	// FailedSeeds lists seeds with violations, the first ones.
	FailedSeeds []uint64 `json:"failed_seeds"`
}

func (s *total) add(r *result) {
	s.Runs++
	s.ClusterHours += float64(r.VirtualMs) / 3.6e6
	s.CPUSeconds += float64(r.WallMs) / 1000
	s.Faults += r.Faults
	s.Crashes += r.Crashes
	s.Repairs += r.Repairs
	s.Starts += r.Starts
	s.Acked += r.Acked
	for _, n := range r.Effects {
		s.Scripted += n
	}
	s.AckedLost += r.AckedLost
	s.Refused += r.Refused
	s.Conflicts += r.Conflicts
	s.Unknown += r.Unknown
	s.Reads += r.Reads
	s.Histories += r.Histories
	s.Undecided += r.Undecided
	s.Matches += r.Matches
	s.Unavailable += r.MatchUnavailable
	s.Unstamped += r.Unstamped
	s.Hashes += r.Hashes
	s.Mismatches += r.HashMismatches
	s.Violations += r.Violations
	if r.Violations > 0 && len(s.FailedSeeds) < 100 {
		s.FailedSeeds = append(s.FailedSeeds, r.Seed)
	}
}

// String sums up for people.
func (s *total) String() string {
	return fmt.Sprintf("%d seeds, %.1f cluster-hours, %d faults, %d crashes, %d logs lost: "+
		"%d writes and %d scripted commands acknowledged, %d lost; "+
		"%d linearizable reads; %d of %d matches unavailable; %d hashes compared, %d differ; %d violations",
		s.Runs, s.ClusterHours, s.Faults, s.Crashes, s.Repairs, s.Acked, s.Scripted, s.AckedLost,
		s.Reads, s.Unavailable, s.Matches, s.Hashes, s.Mismatches, s.Violations)
}

// bugsFile is where the mutation gate leaves its table, below the repository.
const bugsFile = "../../var/sim/bugs.json"

// gateSeeds is how many seeds may run to find a planted bug. The rarest bug shows only once in several dozen seeds.
const gateSeeds = 300

// gate is the outcome of the mutation gate.
type gate struct {
	Commit string   `json:"commit"`
	Date   string   `json:"date"`
	Caught int      `json:"caught"`
	Bugs   []caught `json:"bugs"`
}

// caught is one planted bug and what became of it.
type caught struct {
	Bug     string  `json:"bug"`
	Caught  bool    `json:"caught"`
	Seconds float64 `json:"seconds"`
	Seed    uint64  `json:"seed,omitempty"`
	Seeds   int     `json:"seeds"`
	By      string  `json:"by,omitempty"`
}

// table is the gate as Markdown.
func (g *gate) table() string {
	var b strings.Builder
	b.WriteString("| planted bug | caught | after | seeds | by |\n|---|---|---:|---:|---|\n")
	for _, c := range g.Bugs {
		yes := "no"
		if c.Caught {
			yes = "yes"
		}
		fmt.Fprintf(&b, "| %s | %s | %.1f s | %d | %s |\n", c.Bug, yes, c.Seconds, c.Seeds, c.By)
	}
	return b.String()
}

// report writes benchmarks/out/sim.json and the results in docs/benchmarks/faults.md.
func report(m eval.Machine, s *total) error {
	g := &gate{}
	if b, err := os.ReadFile(bugsFile); err == nil {
		if err := json.Unmarshal(b, g); err != nil {
			return err
		}
	}
	out := struct {
		Machine eval.Machine `json:"machine"`
		*total
		Planted int   `json:"planted_bugs_caught"`
		Gate    *gate `json:"mutation_gate"`
	}{m, s, g.Caught, g}
	if err := benchmarks.WriteJSON("../../benchmarks/out", "sim", out); err != nil {
		return err
	}
	var b strings.Builder
	b.WriteString(m.Heading("Results", "make sim"))
	b.WriteString("| | |\n|---|---:|\n")
	fmt.Fprintf(&b, "| seeds | %d |\n", s.Runs)
	fmt.Fprintf(&b, "| virtual cluster-hours | %.1f |\n", s.ClusterHours)
	fmt.Fprintf(&b, "| faults, of them crashes, and raft logs lost and repaired | %d, %d, %d |\n", s.Faults, s.Crashes, s.Repairs)
	fmt.Fprintf(&b, "| writes of contended entries acknowledged | %d |\n", s.Acked)
	fmt.Fprintf(&b, "| commands on cases, accounts, imports and posts acknowledged and read back | %d |\n", s.Scripted)
	fmt.Fprintf(&b, "| **acknowledged writes lost** | **%d** |\n", s.AckedLost)
	fmt.Fprintf(&b, "| writes of unknown outcome, refused for certain | %d, %d |\n", s.Unknown, s.Refused)
	fmt.Fprintf(&b, "| linearizable reads | %d |\n", s.Reads)
	fmt.Fprintf(&b, "| histories of one entry found linearizable, undecided | %d, %d |\n", s.Histories, s.Undecided)
	fmt.Fprintf(&b, "| **violations** | **%d** |\n", s.Violations)
	fmt.Fprintf(&b, "| state hashes compared | %d |\n", s.Hashes)
	fmt.Fprintf(&b, "| **hash mismatches** | **%d** |\n", s.Mismatches)
	fmt.Fprintf(&b, "| matches on living nodes | %d |\n", s.Matches)
	fmt.Fprintf(&b, "| **matches unavailable, unstamped** | **%d, %d** |\n", s.Unavailable, s.Unstamped)
	if len(g.Bugs) > 0 {
		fmt.Fprintf(&b, "\nMutation gate (`make sim-bugs`, commit %s, %s): %d of %d planted bugs caught, each within %d seeds.\n",
			g.Commit, g.Date, g.Caught, len(g.Bugs), gateSeeds)
		b.WriteString(eval.Details + g.table())
	}
	return benchmarks.WriteSection("../../docs/benchmarks", "sim", b.String())
}
