package fsm_test

import (
	"encoding/hex"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/cluster/fsm"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// readSamples returns the golden commands by kind. Each is a generator: the fuzzer changes its fields to values that the state knows.
func readSamples(t testing.TB) map[command.Kind][]command.Body {
	paths, _ := filepath.Glob("../../watchlist/command/testdata/*.hex")
	samples := map[command.Kind][]command.Body{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		must(t, err)
		raw, _ := hex.DecodeString(strings.Join(strings.Fields(string(text)), ""))
		if env, err := command.Decode(raw); err == nil { // The folder holds results too.
			samples[env.Kind] = append(samples[env.Kind], env.Body)
		}
	}
	return samples
}

// listKinds asks the decoder which kinds of command there are.
func listKinds(t testing.TB) (kinds []command.Kind) {
	for kind := range command.Kind(255) {
		raw, err := command.Marshal(map[int]any{1: 1, 2: 1, 3: int(kind), 4: 0, 5: "a", 8: []byte{0xff}})
		must(t, err)
		if _, err := command.Decode(raw); !errors.Is(err, command.ErrUnknown) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// fuzzer applies made-up commands to a home or an edge post. A panic of the state machine fails the test.
type fuzzer struct {
	partnered
	t       *testing.T
	r       *rand.Rand
	values  *mutator
	kinds   []command.Kind
	samples map[command.Kind][]command.Body
	// outbox holds the findings that were made, whether they were sent or not.
	outbox []watchlist.Finding
	// results and hashes are those after each command.
	results []command.Result
	hashes  []string
	taken   map[command.Kind]int
}

// send applies a command, unless no leader would have put it into the log.
func (z *fuzzer) send(actor string, body command.Body) {
	env := command.New(actor, body)
	if _, err := env.Encode(); err != nil {
		return
	}
	defer func() {
		if cause := recover(); cause != nil {
			z.t.Fatalf("%T stops the state machine: %.500v\n%+.80v\n%s", body, cause, body, debug.Stack())
		}
	}()
	result := z.apply(z.addAs(actor, pick(z.r, "", "", "", fmt.Sprint(z.r.IntN(500))), nil, body))[0]
	z.results, z.hashes = append(z.results, result), append(z.hashes, z.fsm.StateHash())
	if result.Code == command.OK {
		z.taken[command.KindOf(body)]++
		z.values.learn(body, result)
	}
}

// step sends what one byte of the script asks for: a command of one kind, or a step of a case.
func (z *fuzzer) step(choice byte) {
	if z.r.IntN(100) == 0 {
		z.now += pick(z.r, 1000, fsm.IdemWindow, fsm.IdemWindow, fsm.UndoWindow, 6*watchlist.KeepOpen)
	}
	if int(choice) >= 2*len(z.kinds) {
		z.playCase()
		return
	}
	body := z.generate(z.kinds[int(choice)%len(z.kinds)])
	z.send(pick(z.r, "admin", "admin", "u1", "u1", "s1", "n1"), z.values.mutate(body, pick(z.r, 0, 0, 1, 1, 2, 5)))
}

// checkReplica fails unless another node, which cuts the log otherwise and is restored and restarted on the way, gets the same.
func (z *fuzzer) checkReplica() {
	other := newNode(z.t, z.t.TempDir(), z.key)
	defer func() { other.close() }()
	other.apply(z.logs[0])
	for done := 0; done < len(z.results); {
		next := min(len(z.results), done+pick(z.r, 1, 2, 3, 5, 10, 60))
		logs := z.logs[1+done : 1+next]
		if d := cmp.Diff(z.results[done:next], other.apply(logs...)); d != "" || other.fsm.StateHash() != z.hashes[next-1] {
			for _, l := range logs {
				env, _ := fsm.OpenCommand(z.key, l.Data)
				z.t.Logf("%d: %T", l.Index, env.Body)
			}
			z.t.Fatalf("the replicas differ after these commands: %s", d)
		}
		switch done = next; z.r.IntN(12) {
		case 0:
			must(z.t, other.fsm.Restore(reader(other.persist())))
		case 1, 2:
			other.close()
			other.open()
		}
	}
}

// runScript returns how many commands of each kind were taken.
func runScript(t *testing.T, samples map[command.Kind][]command.Body, seed uint64, script []byte) map[command.Kind]int {
	r := rand.New(rand.NewPCG(seed, 1))
	z := &fuzzer{t: t, r: r, values: newMutator(r), kinds: listKinds(t), samples: samples, taken: map[command.Kind]int{}}
	z.one = newOne(t)
	// A log of the level before may still be replayed, and is then continued at the present one.
	z.send("node", command.LevelPut{Version: command.Level - pick[uint16](r, 0, 0, 0, 1)})
	z.addAccounts()
	if seed%4 == 0 {
		z.setUpPost()
	} else {
		z.setUpHome()
	}
	for _, choice := range script[:min(len(script), 1000)] {
		z.step(choice)
	}
	z.checkReplica()
	return z.taken
}

func drawScript(seed uint64) []byte {
	script := make([]byte, 400)
	_, _ = rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8)}).Read(script)
	return script
}

// FuzzCommands: no command stops the state machine, or lets two replicas differ.
func FuzzCommands(f *testing.F) {
	samples := readSamples(f)
	for seed := range uint64(2) {
		f.Add(seed, drawScript(seed))
	}
	f.Fuzz(func(t *testing.T, seed uint64, script []byte) { runScript(t, samples, seed, script) })
}

// TestEveryKindIsFuzzed fails for a kind of command without a generator, or with one whose commands are always refused. A short run
// goes on past its seeds while a kind is missing, since any change to a generator draws other scripts.
func TestEveryKindIsFuzzed(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	testkit.SkipInShortRace(t)
	const shortSeeds, allSeeds = 24, 400
	samples := readSamples(t)
	// Each run begins with the only setup that can be taken, and a purge is due only after thousands of copies.
	missing := slices.DeleteFunc(listKinds(t), func(kind command.Kind) bool {
		return kind == command.KindOf(command.ClusterSetup{}) || kind == command.KindOf(command.ReceivedPurge{})
	})
	for seed := range uint64(allSeeds) {
		if !testkit.RunsSize(testkit.Large) && seed >= shortSeeds && len(missing) == 0 {
			break
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			taken := runScript(t, samples, seed, drawScript(seed))
			missing = slices.DeleteFunc(missing, func(kind command.Kind) bool { return taken[kind] > 0 })
		})
	}
	for _, kind := range missing {
		t.Errorf("no command of kind %d was taken: give %T a case in fitSample", kind, samples[kind][0])
	}
}

func TestArrestsWithoutVerdictsAreReplayed(t *testing.T) {
	for level := command.LifecycleLevel; level <= command.Level; level++ {
		o := newPost(t)
		o.want(command.OK, command.LevelPut{Version: level})
		o.want(command.OK, create(2))
		arrests := []watchlist.Finding{seen(1, "", ""), seen(2, "", "")}
		for i := range arrests {
			arrests[i].Encounter.Discreet = false
			arrests[i].Basis = &watchlist.Basis{InForce: true, Action: watchlist.ActionArrest}
			arrests[i].Measure = &watchlist.FollowUp{ID: fmt.Sprint(i), Measure: watchlist.MeasureArrested, By: "s1", At: start}
		}
		o.close()
		o.add(command.Adjudicate{Node: "n1", Findings: arrests})
		o.open()
		for _, item := range o.apply(o.logs...)[0].Items {
			if a, err := o.reg.Adjudication(item.Adjudication); err != nil || a.LastMeasure() != watchlist.MeasureArrested {
				t.Errorf("level %d: %+v, %v", level, a, err)
			}
		}
	}
}

func TestUnstorableCommandIsRefusedAlone(t *testing.T) {
	o := newOne(t)
	node := watchlist.NodeID(strings.Repeat("n", 33_000))
	huge := command.Checkpoint{Checkpoint: watchlist.AuditCheckpoint{Node: node, First: 1, Last: 1}}
	results := o.apply(o.add(create(1)), o.add(huge), o.add(create(2)))
	if results[0].Code != command.OK || results[1].Code != command.Invalid || o.reg.Count() != 2 {
		t.Errorf("%+v", results)
	}
}

func TestLoginStaysUniqueWhateverThePosting(t *testing.T) {
	twin := user("twin", "o1")
	twin.Posting.FromHome = true
	newPost(t).want(command.Exists, command.UserPut{User: twin, Create: true})
}
