package fsm

import (
	"bytes"
	"errors"

	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// How long things are remembered, in milliseconds of stamped time.
const (
	// IdemWindow is how long an idempotency key answers.
	IdemWindow int64 = 24 * 3600 * 1000
	// UndoWindow is how long after its last item a batch can be undone.
	UndoWindow int64 = 30 * 24 * 3600 * 1000
)

// The most work that one command does beside its own, so that no command holds
// up the others for long. These bounds are part of the replicated behaviour:
// changing one needs a new command format.
const (
	maxCollect = 64
	maxUndo    = 4096
	// maxFields is how many wrong fields a result names per entry, and
	// maxBatchFields per batch: a peer reads results up to 1 MiB, and those under
	// an idempotency key are stored.
	maxFields      = 32
	maxBatchFields = 1024
)

// errUnstorable ends a transaction, which takes back all that a command has written. The next try refuses that command.
var errUnstorable = errors.New("a command can't be stored")

// setup is what the rules need of the ClusterSetup.
type setup struct {
	origin watchlist.Origin
	done   bool
	// home: this cluster is an edge post, and its list is its home's.
	home bool
}

// batch applies the commands of one transaction.
type batch struct {
	tx      *registry.Tx
	setup   setup
	changes []watchlist.Change
	// stored is the clock as the registry has it, clock as the commands moved it.
	stored, clock int64
	// reports lists the reported documents that were written.
	reports []watchlist.ReportChange
	// decided tells that a calibration was put in force, families that the table of
	// spelling families changed.
	decided, families bool
	// The feeds to partners follow what is written.
	publishing
	// received tells that something changed that readReceived keeps at hand.
	received bool
	// reader is the feature level in force.
	reader uint16
	// holders are as of the transaction before, written is what this one adds.
	holders, written *holders
	senders          senders
	// unstorable holds the commands that an earlier try of this transaction could not store.
	unstorable map[*command.Envelope]bool
}

func newBatch(tx *registry.Tx, s setup, p publishing, h *holders) (*batch, error) {
	clock, err := tx.Clock()
	if err != nil {
		return nil, err
	}
	reader, err := registry.Level.Get(tx)
	if err != nil {
		return nil, err
	}
	return &batch{
		tx: tx, setup: s, stored: clock, clock: clock, publishing: p.clone(),
		reader: reader, holders: h, written: newHolders(h.seed, s.origin.Country),
	}, nil
}

// finish writes what is written once per transaction; at the same raft index it
// is the same however the log was cut into transactions.
func (b *batch) finish() error {
	if err := b.store(b.tx); err != nil {
		return err
	}
	if b.clock == b.stored {
		return nil
	}
	return b.tx.PutClock(b.clock)
}

// step is one command being applied.
type step struct {
	*batch
	index uint64
	now   int64
	env   *command.Envelope
	// queued counts the lines that the log entry added to the expiry queue, placed the
	// adjudications that the command changed: it is in no group.
	queued, placed uint32
	// refused caches the refusals of one partner, refusedOf, by their digests.
	refused   map[uint64][]*watchlist.PartnerDecision
	refusedOf watchlist.Country
}

// apply runs one command, or those of a group one after the other. An error means that
// the node must stop; a refusal is a Result.
func (b *batch) apply(index uint64, env *command.Envelope) (command.Result, error) {
	// Leaders stamp times that never fall; an older one counts as the latest.
	b.clock = max(b.clock, env.Time)
	g, ok := env.Body.(command.Group)
	if !ok {
		r, _, err := b.one(index, 0, env)
		return r, err
	}
	out := command.Result{Index: index, Code: command.OK, Items: make([]command.Result, len(g.Decoded))}
	var queued uint32
	for i := range g.Decoded {
		var err error
		if out.Items[i], queued, err = b.one(index, queued, &g.Decoded[i]); err != nil {
			return command.Result{}, err
		}
	}
	return out, nil
}

// one runs a command that is no group. queued counts the lines that this log entry has
// added to the expiry queue, before and after.
func (b *batch) one(index uint64, queued uint32, env *command.Envelope) (command.Result, uint32, error) {
	s := &step{batch: b, index: index, now: planted.Clock(b.clock), env: env, queued: queued}
	r, err := s.run()
	return r, s.queued, err
}

func (s *step) run() (command.Result, error) {
	if err := s.collect(); err != nil {
		return command.Result{}, err
	}
	if s.env.IdemKey != "" && !planted.Alive(planted.NoDedup) {
		r, found, err := s.replay()
		if err != nil || found {
			return r, err
		}
	}
	if s.unstorable[s.env] {
		r, _ := invalid("", "malformed", "an id or a name is empty or far too long")
		r.Index = s.index
		return r, nil
	}
	r, err := s.dispatch()
	if errors.Is(err, registry.ErrBadKey) {
		s.unstorable[s.env] = true
		return command.Result{}, errUnstorable
	}
	if err != nil {
		return command.Result{}, err
	}
	r.Index = s.index
	if s.env.IdemKey != "" {
		if err := s.remember(r); err != nil {
			return command.Result{}, err
		}
	}
	return r, nil
}

// replay answers from an idempotency key that is still remembered.
func (s *step) replay() (command.Result, bool, error) {
	old, found, err := optional(s.tx.Idem(s.env.Actor, s.env.IdemKey))
	if !found || s.now >= old.At+IdemWindow {
		return command.Result{}, false, err
	}
	if !bytes.Equal(old.Hash, s.env.IdemHash) {
		return command.Result{Index: s.index, Code: command.IdemMismatch}, true, nil
	}
	r := old.Result
	r.Replayed = true
	return r, true, nil
}

// remember stores the result under the idempotency key.
func (s *step) remember(r command.Result) error {
	key, err := s.tx.PutIdem(s.env.Actor, s.env.IdemKey, registry.Idem{Hash: s.env.IdemHash, At: s.now, Result: r})
	if err != nil {
		return err
	}
	return s.queue(s.now+IdemWindow, registry.DueIdem, key)
}

// queue asks to look at a record again once stamped time reaches at.
func (s *step) queue(at int64, bucket string, key []byte) error {
	d := registry.Due{At: at, Index: s.index, Seq: s.queued, Bucket: bucket, Key: key}
	s.queued++
	return s.tx.Enqueue(d)
}

// refused is a Result without other content.
func refused(c command.Code) (command.Result, error) { return command.Result{Code: c}, nil }

// invalid is the Result of one wrong field.
func invalid(pointer, code, detail string) (command.Result, error) {
	return command.Result{Code: command.Invalid, Fields: watchlist.ValidationError{{Pointer: pointer, Code: code, Detail: detail}}}, nil
}

// exists turns the error of a lookup into an answer.
func exists(err error) (bool, error) {
	if errors.Is(err, watchlist.ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}

// optional takes the results of a lookup whose record may be absent.
func optional[T any](record T, err error) (T, bool, error) {
	found, err := exists(err)
	return record, found, err
}

// refuseMissing answers NotFound for a record that is absent or no longer counts. err is that of its lookup;
// any other failure than watchlist.ErrNotFound stays an error.
func refuseMissing(err error) (command.Result, error) {
	if _, err := exists(err); err != nil {
		return command.Result{}, err
	}
	return refused(command.NotFound)
}
