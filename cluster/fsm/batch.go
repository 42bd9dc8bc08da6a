package fsm

import (
	"bytes"
	"errors"
	"fmt"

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
	// received tells that what is kept of a partner's feed changed.
	received bool
	// reader is the reader version in force.
	reader uint16
	// holders are as of the transaction before, written is what this one adds.
	holders, written *holders
	senders          senders
}

func newBatch(tx *registry.Tx, s setup, p publishing, h *holders) (*batch, error) {
	clock, err := tx.Clock()
	if err != nil {
		return nil, err
	}
	reader, err := tx.Reader()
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
	r, err := s.dispatch()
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

func (s *step) dispatch() (command.Result, error) {
	if s.setup.home && atHome(s.env.Body) {
		return refused(command.AtHome)
	}
	switch body := s.env.Body.(type) {
	case command.EntryPut:
		return s.entryPut(&body, nil)
	case command.EntryBatch:
		return s.entryBatch(&body)
	case command.BatchUndo:
		return s.batchUndo(&body)
	case command.UserPut:
		return s.userPut(body.User, body.Create)
	case command.SessionPut:
		return s.signIn(&body)
	case command.SessionDrop:
		return s.sessionDrop(body)
	case command.APIKeyPut:
		return s.apiKeyPut(body.Key)
	case command.MemberPut:
		return s.memberPut(body.Member)
	case command.MemberDrop:
		return s.memberDrop(body.ID)
	case command.TokenPut:
		return s.tokenPut(body)
	case command.TokenBurn:
		return s.tokenBurn(body)
	case command.ClusterSetup:
		return s.clusterSetup(body)
	case command.CalibrationPut:
		return s.calibrationPut(body)
	case command.ReportPut:
		return s.reportPut(&body)
	case command.ReportUndo:
		return s.reportUndo(&body)
	case command.FamilyPropose:
		return s.familyPropose(&body)
	case command.FamilyReview:
		return s.familyReview(&body)
	case command.BorderPut:
		return s.borderPut(&body)
	case command.BorderCertify:
		return s.borderCertify(&body)
	case command.BorderEpoch:
		return s.borderEpoch(body)
	case command.SharingPut:
		return s.sharingPut(&body)
	case command.PartnerPut:
		return s.partnerPut(&body)
	case command.PartnerDrop:
		return s.partnerDrop(body.Country)
	case command.FeedRekey:
		return s.feedRekey(&body.Keys)
	case command.FeedTick:
		return s.feedTick()
	case command.ReceivedParts:
		return s.receivedParts(&body)
	case command.ReceivedPiece:
		return s.receivedPiece(&body)
	case command.ReceivedMark:
		return s.receivedMark(&body)
	case command.ReceivedPurge:
		return s.receivedPurge(&body)
	case command.Erase:
		return s.erase(&body)
	case command.FaceSearchPut:
		return s.faceSearchPut(&body)
	case command.Adjudicate:
		return s.adjudicate(&body)
	case command.Clear:
		return s.clear(body.Clearance)
	case command.Acknowledge:
		return s.acknowledge(body.Report)
	case command.Checkpoint:
		return s.checkpoint(&body)
	case command.CaseOpen:
		return s.caseOpen(&body.Case)
	case command.CaseAdd:
		return s.caseAdd(&body)
	case command.CanaryPut:
		return s.canaryPut(&body)
	case command.RulesPropose:
		return s.rulesPropose(&body)
	case command.RulesReview:
		return s.rulesReview(&body)
	case command.ReaderPut:
		return s.readerPut(body.Version)
	}
	return s.dispatchEdge()
}

// dispatchEdge is dispatch for edge posts and their homes, what feeds bring back,
// alert overrides, disclosures, webhooks, passkeys, and stops of accounts.
func (s *step) dispatchEdge() (command.Result, error) {
	switch body := s.env.Body.(type) {
	case command.EdgePostPut:
		return s.edgePostPut(&body)
	case command.EdgePostJoin:
		return s.edgePostJoin(&body)
	case command.EdgePostDrop:
		return s.edgePostDrop(body.Name)
	case command.HomePut:
		return s.homePut(&body)
	case command.FeedsLost:
		return s.feedsLost()
	case command.TakeBack:
		return s.takeBack(&body)
	case command.PhotosBack:
		return s.photosBack(&body)
	case command.FeedTrim:
		return s.feedTrim(&body)
	case command.FeedBodies:
		return s.feedBodies(body)
	case command.HeadsSeen:
		return s.headsSeen(&body)
	case command.FeedCosigned:
		return s.feedCosigned(&body)
	case command.WebhookPut:
		return s.webhookPut(body.Webhook)
	case command.WebhookDrop:
		return s.webhookDrop(body.Name)
	case command.WebhooksTaken:
		return s.webhooksTaken(body.Webhooks)
	case command.PasskeyPut:
		return s.passkeyPut(&body)
	case command.PasskeyDrop:
		return s.passkeyDrop(&body)
	case command.PasskeyUse:
		return s.passkeyUse(&body)
	case command.StopLift:
		return s.stopLift(body.User)
	case command.KeySwitch:
		return s.keySwitch(&body)
	case command.MemberKeys:
		return s.memberKeys(&body)
	case command.AuthorityPut:
		return s.authorityPut(&body)
	case command.AuthorityDrop:
		return s.authorityDrop(&body)
	case command.AlertOverridePut:
		return s.alertOverridePut(&body)
	case command.Disclose:
		return s.disclose(&body)
	case command.ReceivedDisclosures:
		return s.receivedDisclosures(&body)
	}
	return command.Result{}, fmt.Errorf("kind %d: %w", s.env.Kind, command.ErrUnknown)
}

// replay answers from an idempotency key that is still remembered.
func (s *step) replay() (command.Result, bool, error) {
	old, err := s.tx.Idem(s.env.Actor, s.env.IdemKey)
	if errors.Is(err, watchlist.ErrNotFound) {
		return command.Result{}, false, nil
	}
	if err != nil {
		return command.Result{}, false, err
	}
	if s.now >= old.At+IdemWindow {
		return command.Result{}, false, nil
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
