package fsm

import (
	"errors"
	"fmt"
	"hash/maphash"
	"iter"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// diskFullWait is how long a node waits before it tries again to apply commands
// on a full disk. Answers go on meanwhile, from the state before them.
const diskFullWait = 500 * time.Millisecond

// ErrClosed: the state machine was closed before it applied the command. The
// command stays in the log and is applied at the next start.
var ErrClosed = errors.New("state machine is closed")

// ErrDiverged: the registry holds a command that the raft log does not. The
// node's data can't be used; remove the node and let it join again.
var ErrDiverged = errors.New("the raft log and the registry hold different histories; remove this node and join it again")

// ErrOlder: a snapshot lies before what is applied. Going back would undo writes
// that were acknowledged.
var ErrOlder = errors.New("the snapshot is older than the present state")

// Index is a derived index that follows the registry. Its calls come one after the
// other, in the order of raft indexes, each after the registry made the change durable.
type Index interface {
	// Apply takes over the changes up to raft index; there may be none. An error
	// stops the node.
	Apply(changes []watchlist.Change, index uint64) error
	// Rebuild takes the whole content over in place of its own.
	Rebuild(entries iter.Seq2[*watchlist.Entry, error], index uint64) error
	// Applied is the raft index of the last Apply or Rebuild.
	Applied() uint64
}

// Keeper is an Index that keeps files of its own, so that a start need not build
// it anew.
type Keeper interface {
	// Recall names the registry file that all later calls speak of. An index that
	// is still empty takes over what it kept of that file; Applied then tells how
	// far it reaches, 0 for nothing. What does not fit is no error.
	Recall(registry string)
	// CatchUp takes over the entries that were written between Applied and index,
	// in their newest version only. They come in one call or more, all but the
	// last with Applied as the index.
	CatchUp(changes []watchlist.Change, index uint64) error
}

// Outlined is an Index whose Rebuild reads no more of an entry than its outline (see
// registry.Store.EachOutline), if Outlined says so. When all that are built at a start
// are such, reading the registry takes a part of the time.
type Outlined interface{ Outlined() bool }

// Restored is an Index that reads the registry itself, too. Rebuild may come before that
// holds the entries (see BuildAhead), Restored follows once it does.
type Restored interface{ Restored() error }

// FSM implements raft.BatchingFSM over a registry. Apply, ApplyBatch, Snapshot
// and Restore are for raft's one goroutine; the rest is safe for concurrent use.
type FSM struct {
	reg     *registry.Store
	sealer  registry.Sealer // has the cluster key, for the commands in the log and the snapshots
	indexes []Index
	// holders is the first of them.
	holders *holders
	log     *slog.Logger

	// origin is the cluster's origin once it is set up; owned by raft's goroutine.
	about setup
	// partners is what the feeds need; owned by raft's goroutine.
	partners publishing
	// replaying: raft hands over again what lies before the registry's position;
	// owned by raft's goroutine.
	replaying bool

	progress progress
	history  history
	// waiting counts those who wait for a snapshot to be written.
	waiting atomic.Int32
	// expected is what Expect told of.
	expected atomic.Pointer[registry.Successor]
	// turn is held by whoever changes the indexes: raft's goroutine, or BuildAhead at its
	// beginning. ahead are those that are being built since, nil for none.
	turn  sync.Mutex
	ahead atomic.Pointer[ahead]
	// lists is what is kept of the partners' feeds, as of the last change of it; home the
	// cluster that this one is an edge post of, nil for none.
	lists atomic.Pointer[[]registry.Received]
	home  atomic.Pointer[watchlist.Home]
	terms atomic.Pointer[watchlist.PostTerms]
	// settings is never nil once the state machine has started.
	settings atomic.Pointer[watchlist.Settings]
	// between are the rules between the services of the country, nil for none.
	between atomic.Pointer[sharing.Policy]

	closeOnce sync.Once
	closed    chan struct{}
}

var _ raft.BatchingFSM = (*FSM)(nil)

// New makes the state machine and brings every index to the registry's state: a
// Keeper by what it kept, if that fits, all others by Rebuild. It returns when
// they are ready to answer.
func New(reg *registry.Store, sealer registry.Sealer, indexes []Index, log *slog.Logger) (*FSM, error) {
	f := &FSM{reg: reg, sealer: sealer, holders: newHolders(maphash.MakeSeed(), ""), log: log, closed: make(chan struct{})}
	f.indexes = append([]Index{f.holders}, indexes...)
	f.history.reset()
	if err := f.adopt(f.startIndexes); err != nil {
		return nil, fmt.Errorf("start state machine: %w", err)
	}
	return f, nil
}

// Close frees a goroutine that waits in ApplyBatch for disk space; nothing is
// applied afterwards. Call it before raft's shutdown. It does not close the
// registry.
func (f *FSM) Close() {
	f.closeOnce.Do(func() { close(f.closed) })
	if a := f.ahead.Load(); a != nil {
		a.Drop()
		<-a.done
	}
}

// Apply applies one log entry and gives its command.Result, or nil for an entry
// that is no command or is applied already. See ApplyBatch.
func (f *FSM) Apply(l *raft.Log) any { return f.ApplyBatch([]*raft.Log{l})[0] }

// ApplyBatch applies log entries in one transaction of the registry, then tells
// the indexes, then publishes the new position. Each answer is a command.Result,
// nil for an entry that is no command or that the registry holds already, or
// ErrClosed. It panics on what would let replicas drift apart. Entries on both sides
// of a checkpoint are applied in two transactions (see history).
func (f *FSM) ApplyBatch(logs []*raft.Log) []any {
	f.turn.Lock()
	defer f.turn.Unlock()
	answers := make([]any, 0, len(logs))
	for len(logs) > 0 {
		n := upToCheck(logs)
		f.history.passed((logs[0].Index-1)/checkEvery*checkEvery, f.progress.get())
		part := f.applyPart(logs[:n])
		answers = append(answers, part...)
		if logs = logs[n:]; part[0] == ErrClosed {
			return append(answers, closedAnswers(len(logs))...)
		}
	}
	return answers
}

// applyPart is ApplyBatch for what is applied in one transaction.
func (f *FSM) applyPart(logs []*raft.Log) []any {
	for stalled := false; ; stalled = true {
		answers, err := f.applyBatch(logs)
		switch {
		case err == nil:
			if stalled {
				f.log.Info("there is room on the disk again, changes go on", "index", logs[0].Index)
			}
			return answers
		case errors.Is(err, ErrClosed):
			return closedAnswers(len(logs))
		case errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT):
			if !stalled {
				f.log.Error("disk full: the watchlist can't take changes until there is room", "index", logs[0].Index)
			}
			f.wait(diskFullWait)
		default:
			f.log.Error("cannot apply commands, stopping", "first_index", logs[0].Index, "last_index", logs[len(logs)-1].Index, "error", err)
			panic(fmt.Errorf("state machine: applying raft index %d to %d: %w", logs[0].Index, logs[len(logs)-1].Index, err))
		}
	}
}

// wait pauses for d or until Close.
func (f *FSM) wait(d time.Duration) {
	select {
	case <-time.After(d):
	case <-f.closed:
	}
}

func closedAnswers(n int) []any {
	return slices.Repeat([]any{ErrClosed}, n)
}

func (f *FSM) isClosed() bool {
	select {
	case <-f.closed:
		return true
	default:
		return false
	}
}

func (f *FSM) applyBatch(logs []*raft.Log) ([]any, error) {
	if f.isClosed() {
		return nil, ErrClosed
	}
	if err := f.settle(); err != nil {
		return nil, err
	}
	answers := make([]any, len(logs))
	applied, term, _ := f.reg.Position()
	if err := f.sameHistory(logs, applied, term); err != nil {
		return nil, err
	}
	last := logs[len(logs)-1]
	if last.Index <= applied {
		return answers, nil
	}
	envs, err := f.decode(logs, applied)
	if err != nil {
		return nil, err
	}
	var changes []watchlist.Change
	var reports []watchlist.ReportChange
	setup, partners, decided, families, lists := f.about, f.partners, false, false, false
	if planted.Alive(planted.EarlyCursor) {
		f.progress.set(position{index: last.Index})
	}
	err = f.runBatch(last, func(b *batch) error {
		for i, l := range logs {
			if envs[i] == nil {
				continue
			}
			r, err := b.apply(l.Index, envs[i])
			if err != nil {
				return fmt.Errorf("raft index %d: %w", l.Index, err)
			}
			answers[i] = r
		}
		changes, reports, setup, decided, families, lists = b.changes, b.reports, b.setup, b.decided, b.families, b.received
		partners = b.publishing
		return b.finish()
	})
	if err != nil {
		return nil, err
	}
	ruled := f.partners.policy != partners.policy
	f.about, f.partners = setup, partners
	if decided {
		if err := f.tellCalibrations(); err != nil {
			return nil, err
		}
	}
	if families {
		if err := f.tellFamilies(); err != nil {
			return nil, err
		}
	}
	if err := f.tellIndexes(changes, reports, last.Index); err != nil {
		return nil, err
	}
	if lists {
		if err := f.readReceived(); err != nil {
			return nil, err
		}
	}
	if lists || ruled {
		if err := f.readBetween(); err != nil {
			return nil, err
		}
	}
	f.publish()
	return answers, nil
}

// runBatch calls apply in one transaction, and again for each command that turns out to be unstorable.
func (f *FSM) runBatch(last *raft.Log, apply func(*batch) error) error {
	unstorable := map[*command.Envelope]bool{}
	for {
		err := f.reg.Update(last.Index, last.Term, func(tx *registry.Tx) error {
			b, err := newBatch(tx, f.about, f.partners, f.holders)
			if err != nil {
				return err
			}
			b.unstorable = unstorable
			return apply(b)
		})
		if !errors.Is(err, errUnstorable) {
			return err
		}
	}
}

// sameHistory checks that the registry's last command is the one that the log
// has at its index: logs that agree on index and term agree on all before it. A
// log that lost entries which the registry holds would otherwise go on silently
// with other ones in their place. Raft hands every entry over that a registry
// can stand at, so one that is passed over was replaced too.
func (f *FSM) sameHistory(logs []*raft.Log, applied, term uint64) error {
	for _, l := range logs {
		switch {
		case l.Index < applied:
			f.replaying = true
		case l.Index == applied && l.Term == term:
			f.replaying = false
		case l.Index == applied || f.replaying:
			return fmt.Errorf("raft index %d of term %d follows, the registry is at %d of term %d: %w", l.Index, l.Term, applied, term, ErrDiverged)
		}
	}
	return nil
}

// decode opens the commands past the applied index; the others stay nil.
func (f *FSM) decode(logs []*raft.Log, applied uint64) ([]*command.Envelope, error) {
	envs := make([]*command.Envelope, len(logs))
	var mine []int // the commands past it
	for i, l := range logs {
		if l.Index <= applied {
			continue
		}
		applied = l.Index
		if l.Type == raft.LogCommand {
			mine = append(mine, i)
		}
	}
	errs := make([]error, len(mine))
	sideBySide(len(mine), func(n int) {
		l := logs[mine[n]]
		e, err := OpenCommand(f.sealer, l.Data)
		if err != nil {
			errs[n] = fmt.Errorf("raft index %d: %w", l.Index, err)
			return
		}
		envs[mine[n]] = &e
	})
	if err := errors.Join(errs...); err != nil {
		return nil, err
	}
	return envs, nil
}

// adopt takes over the registry's present state: origin, calibration, indexes by
// means of fill, position.
func (f *FSM) adopt(fill func(index uint64) error) error {
	switch c, err := registry.Cluster.Get(f.reg); {
	case err == nil:
		f.about = setup{origin: c.Origin, done: true}
	case errors.Is(err, watchlist.ErrNotFound):
		f.about = setup{}
	default:
		return err
	}
	f.holders.country = f.about.origin.Country
	if err := errors.Join(f.tellCalibrations(), f.tellFamilies(), f.readReceived()); err != nil {
		return err
	}
	f.about.home = f.Home() != nil
	var err error
	if f.partners, err = loadPublishing(f.reg); err != nil {
		return err
	}
	if planted.Alive(planted.ForgottenFeeds) {
		f.partners.feeds = nil
	}
	if err := f.readBetween(); err != nil {
		return err
	}
	index, _, _ := f.reg.Position()
	if err := f.fillReports(index); err != nil {
		return fmt.Errorf("derived index of reported documents: %w", err)
	}
	if err := fill(index); err != nil {
		return fmt.Errorf("derived indexes: %w", err)
	}
	f.publish()
	return nil
}

func (f *FSM) publish() {
	index, _, hash := f.reg.Position()
	f.progress.set(position{index: index, hash: hash})
	f.history.published(position{index: index, hash: hash})
}
