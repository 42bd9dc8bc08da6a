package chaos

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/cluster/clustertest"
)

// Options set up a Run. Binary and Dir are required.
type Options struct {
	// Binary is the vigie executable, Dir an empty folder.
	Binary, Dir string
	// Models and Portraits are the folders of `make models` and `make demo-faces`. Only DestroyVoter needs them.
	Models, Portraits string
	// Nodes is how many voters there are, 3 (default) to 9. They have one edge post.
	Nodes int
	// Rounds is how many faults are made, Seed draws them. More follow until each kind of case was completed under faults.
	Rounds int
	Seed   uint64
	// Say, when not nil, is told each round in one line.
	Say func(string)
	// only names the one kind of fault that is made, "" for all. Such a run plays no cases.
	only string
}

// Result is what a Run found. Counts are of the whole run.
type Result struct {
	Seed uint64 `json:"seed"`
	// Clusters counts them by their number of nodes; Unfinished those that did not come to their
	// last check, which whoever adds Results up counts.
	Clusters   map[int]int `json:"clusters_by_nodes"`
	Unfinished int         `json:"clusters_unfinished"`
	// Runs counts the rounds, Kinds them by fault.
	Runs  int            `json:"runs"`
	Kinds map[string]int `json:"kinds"`
	// Acked counts acknowledged writes; AckedLost those that a node lacked at the
	// end, Violations the entries that a node held twice or under another id.
	Acked      int `json:"acked"`
	AckedLost  int `json:"acked_lost"`
	Violations int `json:"violations"`
	// HashMismatches counts different state hashes at one raft index.
	HashMismatches int `json:"hash_mismatches"`
	// Searches counts the answered ones; MatchUnavailable those that a living node
	// did not answer with 200, the reasons by problem code.
	Searches         int            `json:"searches"`
	MatchUnavailable int            `json:"match_unavailable"`
	Unavailable      map[string]int `json:"unavailable,omitempty"`
	// Unstamped counts the answers that did not say which list they saw and how old
	// it was.
	Unstamped int `json:"unstamped"`
	// FlipsRepaired counts flipped bits for which a node set its log aside and got the others'
	// state, FlipsHarmless those with which it went on and agreed; Died the nodes that ended by
	// themselves under failing syncs and were started again.
	FlipsRepaired int `json:"flips_repaired"`
	FlipsHarmless int `json:"flips_harmless"`
	Died          int `json:"died"`
	// Checked counts the folders that fsck read after a power cut, Damaged those that it
	// found damage in.
	Checked int `json:"fsck_checked"`
	Damaged int `json:"fsck_damaged"`
	// Casework is what became of the verdicts, measures, endings and disabled accounts.
	Casework CaseReport `json:"casework"`
	// PlantedBugs and PlantedBugsCaught are those of Hunt.
	PlantedBugs       int `json:"planted_bugs"`
	PlantedBugsCaught int `json:"planted_bugs_caught"`
	// RecoveryMillis is the longest time from the end of a fault to one index and
	// hash on all nodes.
	RecoveryMillis int64 `json:"recovery_ms_max"`
	// Skipped says which faults could not be made here.
	Skipped []string `json:"skipped,omitempty"`
}

// NewResult is one of nothing yet.
func NewResult(seed uint64) *Result {
	return &Result{Seed: seed, Clusters: map[int]int{}, Kinds: map[string]int{}, Unavailable: map[string]int{}}
}

// Add counts another run with this one. The seed stays this run's.
func (r *Result) Add(o *Result) {
	r.Runs, r.Acked, r.AckedLost, r.Violations = r.Runs+o.Runs, r.Acked+o.Acked, r.AckedLost+o.AckedLost, r.Violations+o.Violations
	r.HashMismatches, r.Searches, r.MatchUnavailable, r.Unstamped = r.HashMismatches+o.HashMismatches, r.Searches+o.Searches, r.MatchUnavailable+o.MatchUnavailable, r.Unstamped+o.Unstamped
	r.FlipsRepaired, r.FlipsHarmless, r.Died, r.Checked, r.Damaged = r.FlipsRepaired+o.FlipsRepaired, r.FlipsHarmless+o.FlipsHarmless, r.Died+o.Died, r.Checked+o.Checked, r.Damaged+o.Damaged
	r.Casework.Add(&o.Casework)
	r.RecoveryMillis = max(r.RecoveryMillis, o.RecoveryMillis)
	r.PlantedBugs, r.PlantedBugsCaught = r.PlantedBugs+o.PlantedBugs, r.PlantedBugsCaught+o.PlantedBugsCaught
	r.Skipped = slices.Compact(slices.Sorted(slices.Values(append(r.Skipped, o.Skipped...))))
	for k, n := range o.Clusters {
		r.Clusters[k] += n
	}
	for k, n := range o.Kinds {
		r.Kinds[k] += n
	}
	for k, n := range o.Unavailable {
		r.Unavailable[k] += n
	}
}

// Failed tells whether something was found that must never be.
func (r *Result) Failed() bool {
	return r.AckedLost+r.Violations+r.HashMismatches+r.MatchUnavailable+r.Unstamped+r.Damaged+len(r.Casework.Findings) > 0
}

// settleTime is how long the nodes get to agree after a fault.
const settleTime = 120 * time.Second

// extraRounds bounds the rounds that are added for a kind of case that is still missing.
const extraRounds = 100

// run is one Run.
type run struct {
	opt      Options
	c        *clustertest.Cluster
	post     *clustertest.Cluster
	machines []machine // the voters, then the post
	staff    *Country  // nil if no cases are played
	rnd      *rand.Rand
	res      Result
	traffic  *traffic
	disks    []*smallDisk
	net      *clustertest.Network // nil for loopback
	mu       sync.Mutex           // held where several nodes are mended at once
}

// Run breaks a cluster for Options.Rounds rounds. The error is of the harness, or
// of a cluster that did not come back; what was lost is in the Result.
func Run(ctx context.Context, opt Options) (_ *Result, err error) {
	if opt.Say == nil {
		opt.Say = func(string) {}
	}
	opt.Nodes = cmp.Or(opt.Nodes, 3)
	r := &run{opt: opt, rnd: rand.New(rand.NewPCG(opt.Seed, 1)), res: *NewResult(opt.Seed)}
	r.res.Clusters[opt.Nodes]++
	kinds := slices.DeleteFunc(faults(), func(k kind) bool { return opt.only != "" && k.name != opt.only })
	r.disks = make([]*smallDisk, opt.Nodes+1)
	for i := range r.disks {
		d, why, derr := newDisk(r.locateData(i))
		if derr != nil {
			return nil, derr
		}
		if r.disks[i] = d; why != "" && i == 0 {
			r.skip(&kinds, ext4, "power cuts: "+why)
		}
		defer func() { err = errors.Join(err, d.release()) }()
	}
	if r.net, err = clustertest.NewNetwork(len(r.disks)); err != nil {
		r.skip(&kinds, network, "broken links: "+err.Error())
	} else {
		defer func() { err = errors.Join(err, r.net.Close()) }()
	}
	if err := r.startVoters(ctx); err != nil {
		return nil, fmt.Errorf("starting the nodes: %w", err)
	}
	defer func() { err = errors.Join(err, r.c.Close()) }()
	if err := r.startPost(ctx); err != nil {
		return nil, fmt.Errorf("starting the edge post: %w", err)
	}
	defer func() { err = errors.Join(err, r.post.Close()) }()
	if _, err := exec.LookPath("strace"); err != nil {
		r.skip(&kinds, strace, "failing syncs: no strace")
	}
	if len(kinds) == 0 {
		return nil, fmt.Errorf("%w: %v", ErrRights, r.res.Skipped)
	}
	if opt.only == "" {
		if err := r.signInStaff(ctx); err != nil {
			return nil, err
		}
		r.staff.Start(ctx)
		defer r.staff.Stop()
	}
	r.traffic = startTraffic(ctx, r.c, r.machines)
	err = r.rounds(ctx, kinds)
	r.traffic.stop()
	if err != nil {
		return &r.res, err
	}
	return &r.res, errors.Join(r.finishCases(ctx), r.finish(ctx))
}

func (r *run) signInStaff(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	opt := CaseOptions{Home: r.c, Post: r.post, Binary: r.opt.Binary, Dir: r.opt.Dir, Seed: r.opt.Seed, Pace: time.Second}
	r.staff, err = OpenCountry(ctx, opt)
	return err
}

// needsRound reports whether another fault is due after so many.
func (r *run) needsRound(done int) bool {
	if done < r.opt.Rounds {
		return true
	}
	return r.staff != nil && len(r.staff.ListMissing()) > 0 && done < r.opt.Rounds+extraRounds
}

// finishCases checks the cases. It fails if a kind of case has not met the faults, since the run then proves nothing about that kind.
func (r *run) finishCases(ctx context.Context) error {
	if r.staff == nil {
		return nil
	}
	begin := time.Now()
	var findings []CaseFinding
	r.res.Casework, findings = r.staff.Finish(ctx, settleTime)
	r.opt.Say(fmt.Sprintf("cases finished and checked after %v", time.Since(begin).Round(time.Second)))
	for _, f := range findings {
		r.opt.Say(fmt.Sprintf("%s: %s", f.Kind, f.Detail))
	}
	if missing := r.staff.ListMissing(); len(missing) > 0 {
		return fmt.Errorf("no case of these kinds was completed under faults: %s", strings.Join(missing, ", "))
	}
	return nil
}

// skip leaves out the faults that need what is not here.
func (r *run) skip(kinds *[]kind, what need, why string) {
	r.res.Skipped = append(r.res.Skipped, why)
	*kinds = slices.DeleteFunc(*kinds, func(k kind) bool { return k.needs&what != 0 })
}

func (r *run) rounds(ctx context.Context, kinds []kind) error {
	deck := slices.Clone(kinds) // at first one of each, then by their shares
	r.rnd.Shuffle(len(deck), func(i, j int) { deck[i], deck[j] = deck[j], deck[i] })
	for n := 0; r.needsRound(n); n++ {
		if len(deck) == 0 {
			for _, k := range kinds {
				deck = append(deck, slices.Repeat([]kind{k}, k.share)...)
			}
			r.rnd.Shuffle(len(deck), func(i, j int) { deck[i], deck[j] = deck[j], deck[i] })
		}
		k := deck[0]
		deck = deck[1:]
		node := r.rnd.IntN(r.opt.Nodes)
		if k.strikesPost() {
			node = r.opt.Nodes
		}
		begin := time.Now()
		if err := k.do(ctx, r, node); err != nil {
			return fmt.Errorf("round %d, %s on %s: %w", n+1, k.name, r.machines[node].name, err)
		}
		healed := time.Now()
		if err := r.agree(ctx); err != nil {
			return fmt.Errorf("after round %d, %s on %s: %w", n+1, k.name, r.machines[node].name, err)
		}
		r.res.Runs++
		r.res.Kinds[k.name]++
		r.res.RecoveryMillis = max(r.res.RecoveryMillis, time.Since(healed).Milliseconds())
		r.opt.Say(fmt.Sprintf("%3d %-22s %s: %v, agreed after %v, %d writes acknowledged", n+1, k.name, r.machines[node].name,
			healed.Sub(begin).Round(time.Millisecond), time.Since(healed).Round(time.Millisecond), r.traffic.count()))
	}
	return nil
}

// agree pauses the writers and the staff until all voters are at one index with one hash.
func (r *run) agree(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	resume := r.traffic.pause()
	defer resume()
	if r.staff != nil {
		resumeStaff := r.staff.Pause()
		defer resumeStaff()
	}
	_, err := r.c.Converge(ctx, r.traffic.last())
	if err != nil && ctx.Err() == nil {
		r.res.HashMismatches++
	}
	return err
}

func (r *run) finish(ctx context.Context) error {
	acked := r.traffic.ids // The clients have stopped.
	r.res.Acked = len(acked)
	r.res.Searches, r.res.Unstamped, r.res.Unavailable = r.traffic.answered, r.traffic.unstamped, r.traffic.failed
	for _, n := range r.res.Unavailable {
		r.res.MatchUnavailable += n
	}
	for i := range r.opt.Nodes {
		held, err := list(ctx, r.c, i)
		if err != nil {
			return fmt.Errorf("listing the entries of %s: %w", r.machines[i].name, err)
		}
		// A person of the cases has one name on all his warrants.
		held = slices.DeleteFunc(held, func(e entry) bool { return !strings.HasPrefix(e.name, writerPrefix) })
		lost, wrong := check(acked, held)
		r.res.AckedLost += lost
		r.res.Violations += wrong
	}
	return nil
}

// entry is what the check knows of one: the writers give each a name of its own.
type entry struct{ id, name string }

// check holds what a node has against what was acknowledged, name by id.
func check(acked map[string]string, held []entry) (lost, wrong int) {
	byName := map[string]string{}
	for _, e := range held {
		if _, twice := byName[e.name]; twice {
			wrong++
		}
		byName[e.name] = e.id
	}
	for ref, id := range acked {
		switch got, ok := byName[ref]; {
		case !ok:
			lost++
		case got != id:
			wrong++
		}
	}
	return lost, wrong
}
