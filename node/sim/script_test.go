package sim

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"sync"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// scriptSteps is about how many commands a script sends while the faults last.
const scriptSteps = 24

const (
	// admin is the actor of commands that need no account.
	admin = "admin"
	// never is a time that no run reaches, in Unix milliseconds.
	never = 1 << 52
)

// script is a client that sends a series of commands, each until it is answered. Nobody else writes its records, so it knows every
// answer and every stored value beforehand, whatever the faults are.
type script struct {
	*client
	// route picks the nodes. It is apart from the client's rng, so that retries do not change what a seed sends.
	route *rand.Rand
	// ctx ends when the script has failed or its time is over. The remaining steps then do nothing.
	ctx    context.Context
	cancel context.CancelFunc
	// hurry is closed when the faults are over.
	hurry <-chan struct{}
	// index is the raft index of the last answer.
	index uint64
	// facts has the newest fact of each name. It is nil after a failure.
	facts map[string]fact
}

// fact is a value that each node must hold once it has applied a command, until a fact of the same name replaces it.
type fact struct {
	name string
	want any
	read func(*registry.View) (any, error)
}

// absent is the value of a record that does not exist.
const absent = "absent"

// newFact returns a fact about the part that pick takes from the record under a key.
func newFact[S registry.Reader, K, R any](part string, get func(S, K) (R, error), key K, want any, pick func(R) any) fact {
	return fact{fmt.Sprint(part, " of ", key), want, func(v *registry.View) (any, error) {
		record, err := get(registry.Reader(v).(S), key)
		if err != nil {
			return nil, err
		}
		return pick(record), nil
	}}
}

// check compares the values as they are printed.
func (f fact) check(v *registry.View) error {
	got, err := f.read(v)
	if errors.Is(err, watchlist.ErrNotFound) {
		got, err = absent, nil
	}
	if err != nil {
		return fmt.Errorf("%s: %w", f.name, err)
	}
	if fmt.Sprint(got) != fmt.Sprint(f.want) {
		return fmt.Errorf("%s: %v, want %v", f.name, got, f.want)
	}
	return nil
}

func checkFacts(v *registry.View, facts []fact) (err error) {
	for _, f := range facts {
		err = errors.Join(err, f.check(v))
	}
	return err
}

// view reads one state of a node.
func (r *run) view(read func(*registry.View) error) error {
	v, err := r.node.Cluster.Registry().View()
	if err != nil {
		return err
	}
	defer v.Close()
	return read(v)
}

// startScripts starts the scripts of a home or of an edge post. The function that it returns waits for their end, at most for limit.
func (c *simulation) startScripts(hurry <-chan struct{}) (finish func(limit time.Duration)) {
	ctx, cancel := context.WithCancel(context.Background())
	// A restore has every traveller at a post compared again, so it waits for the scripts of stops.
	var stops sync.WaitGroup
	asStop := func(play func(*script)) func(*script) {
		stops.Add(1)
		return func(s *script) {
			defer stops.Done()
			play(s)
		}
	}
	posts := func(s *script) { playPosts(s, stops.Wait) }
	plays := []func(*script){asStop(playArrest), asStop(playDismissal), playAccount, playImports, posts}
	if c.plan.IsPost {
		plays = []func(*script){playAccount, playStaffCopies}
	}
	var running sync.WaitGroup
	for _, play := range plays {
		s := c.addScript(ctx, hurry)
		running.Go(func() { play(s) })
	}
	return func(limit time.Duration) {
		defer cancel()
		defer time.AfterFunc(limit, cancel).Stop()
		running.Wait()
	}
}

func (c *simulation) addScript(ctx context.Context, hurry <-chan struct{}) *script {
	s := &script{client: c.client(500 + len(c.scripts)), hurry: hurry, facts: map[string]fact{}}
	s.route = rand.New(rand.NewPCG(s.rng.Uint64(), 1))
	s.ctx, s.cancel = context.WithCancel(ctx)
	c.scripts = append(c.scripts, s)
	return s
}

// fail reports a script's first failure and ends it.
func (s *script) fail(format string, args ...any) {
	if s.facts != nil {
		s.c.history.violated(format, args...)
	}
	s.facts = nil
	s.cancel()
}

func nameKind(body command.Body) string { return reflect.TypeOf(body).Name() }

// send sends a command that must be accepted, and must make the facts true.
func (s *script) send(actor string, body command.Body, facts ...fact) {
	s.sendFor(command.OK, actor, body, facts...)
}

// sendFor sends a command that must be answered with a code, and checks the facts on some node.
func (s *script) sendFor(want command.Code, actor string, body command.Body, facts ...fact) {
	s.pause()
	isNews := s.check(facts...) != nil
	res := s.deliver(actor, body)
	if res.Code != want {
		s.fail("%s of %s was answered %q, want %q %v", nameKind(body), actor, res.Code, want, res.Fields)
	}
	s.expect(body, facts...)
	if s.ctx.Err() == nil && res.Code == command.OK && isNews {
		s.c.history.countEffect(nameKind(body))
	}
}

// expect checks what a command has made true, and keeps that for the end of the run.
func (s *script) expect(after command.Body, facts ...fact) {
	if err := s.check(facts...); err != nil {
		s.fail("after %s: %v", nameKind(after), err)
		return
	}
	for _, f := range facts {
		s.facts[f.name] = f
	}
}

// await waits for a fact that the cluster must bring about by itself.
func (s *script) await(f fact) {
	for s.check(f) != nil {
		if s.ctx.Err() != nil {
			s.fail("%s never became %v", f.name, f.want)
			return
		}
		time.Sleep(unit(s.c.plan.Profile))
	}
	s.facts[f.name] = f
}

func (s *script) pause() {
	mean := float64(s.c.plan.Length / scriptSteps)
	select {
	case <-time.After(time.Duration(s.rng.ExpFloat64() * mean)):
	case <-s.hurry:
	}
}

// deliver proposes a command at any node until it is answered. A third of the first answers are dropped, as on a tablet's bad link.
func (s *script) deliver(actor string, body command.Body) command.Result {
	s.n++
	env := command.New(actor, body)
	if command.KindOf(body) != command.KindOf(command.Adjudicate{}) { // A finding must count once by its own id.
		env.IdemKey = fmt.Sprint(s.i, "-", s.n)
		hash := sha256.Sum256([]byte(env.IdemKey))
		env.IdemHash = hash[:]
	}
	dropsAnswer := s.rng.IntN(3) == 0
	for s.ctx.Err() == nil {
		res, out, isRefused := s.propose(s.c.someone(s.route), env)
		switch {
		case isRefused || out.Unknown:
			time.Sleep(unit(s.c.plan.Profile))
		case dropsAnswer:
			dropsAnswer = false
		default:
			s.index = max(s.index, res.Index)
			return res
		}
	}
	s.fail("%s of %s was never answered", nameKind(body), actor)
	return command.Result{}
}

func (s *script) check(facts ...fact) error {
	return s.view(func(v *registry.View) error { return checkFacts(v, facts) })
}

// view reads on some node that has applied all that the script was answered.
func (s *script) view(read func(*registry.View) error) error {
	for ; s.ctx.Err() == nil; time.Sleep(unit(s.c.plan.Profile)) {
		m := s.c.someone(s.route)
		r, ctx, cancel := s.alive(m, 2*unit(s.c.plan.Profile))
		isCurrent := r != nil && r.node.Cluster.WaitIndex(ctx, s.index) == nil
		cancel()
		if !isCurrent {
			continue
		}
		if err := r.view(read); m.current() == r {
			return err
		}
	}
	return fmt.Errorf("no node has reached raft index %d", s.index)
}

// fetch returns a record on which the next command builds.
func fetch[T any](s *script, read func(*registry.View) (T, error)) (record T) {
	err := s.view(func(v *registry.View) (err error) {
		record, err = read(v)
		return err
	})
	if err != nil {
		s.fail("reading a %T: %v", record, err)
	}
	return record
}

// verify checks all facts on a node at the end of the run.
func (s *script) verify(node int, r *run) {
	h := s.c.history
	for _, name := range slices.Sorted(maps.Keys(s.facts)) {
		if err := r.view(s.facts[name].check); err != nil {
			h.count(&h.res.AckedLost)
			h.violated("node %d in the end: %v", node, err)
		}
	}
}

// now is the true time in Unix milliseconds.
func (s *script) now() int64 { return time.Now().Add(s.c.base).UnixMilli() }
