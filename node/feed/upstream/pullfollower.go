package upstream

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"slices"
	"sync/atomic"
	"time"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/node/audit/evidence"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

const (
	// longPoll is how long a partner may wait for news before it answers, in seconds.
	longPoll = 25
	// refresh is how old the last taken checkpoint gets before one without news is put
	// into the log: the age of the list that every node states is no more exact.
	refresh = 45 * time.Second
	// certEvery is how often the certificate is looked at without need.
	certEvery = time.Hour
)

// follower follows one partner's feed. It is for one goroutine.
type follower struct {
	in  *intake
	c   *client
	log *slog.Logger
	// shown is the Border.TLSCert of the key that the partner is shown.
	shown []byte
	// home: it is this post's home that is followed. poll is longPoll, or homePoll.
	home bool
	poll int
	// linked is set when the home answers, nil of a partner. ages is what it last said of the
	// lists of partners, record what this post has noted of it.
	linked *atomic.Bool
	ages   ages
	record *homeRecord
	// homeTime is Options.HomeTime.
	homeTime func(time.Time)
	// state is Options.State, and sentState the mark of the state that was last sent.
	state     func() (watchlist.PostState, bool)
	sentState uint32
	// trail is Options.Trail, and nil for a partner.
	trail *evidence.Uplink
	// records holds the mark that the home last gave to this edge post's records.
	records *atomic.Pointer[feedserve.RecordsMark]
	// beforeHandIn is Options.BeforeHandIn for a home, and otherwise nil.
	beforeHandIn func(context.Context)
	// news is where the rest of this edge post learns what the home has announced.
	news *homeNews
	// obeyAt is when orders of the home are looked at again that could not be followed.
	obeyAt time.Time
	// clockBad: this post's clock is behind its home's, and the operator was told.
	clockBad bool
	// certAt is when the certificate was last fetched.
	certAt time.Time
	// newest is the most leaves that a node of the partner said to have.
	newest uint64
	// offered is the size that the last fetched checkpoint names.
	offered uint64
	// disclosed is the index of the partner's newest disclosure, as it last said.
	disclosed uint64
	// raced counts the rounds in a row that came to nothing for no fault that is
	// known.
	raced    int
	troubles troubles
	// filled is the epoch in which missing copies were fetched again, and full how many bytes
	// there were then; after a failure they are not before fillAt, so that news don't wait for
	// them.
	filled, full uint64
	fillAt       time.Time
	dropped      *droppedRecords
	// spared tells that the last round took withdrawals over and refused the rest. Until
	// later, nothing but withdrawals is asked for. told are the checkpoints whose
	// withdrawals are here, by epoch and size.
	spared bool
	later  time.Time
	told   [2]uint64
	// keeps is the epoch whose origin did not want back what is held here, handed how often it
	// got it since it last had news.
	keeps  uint64
	handed int
	// photo gives a photo that this cluster has, see Options.
	photo func(context.Context, watchlist.BlobID) ([]byte, error)
	// lost: the origin lacks photos of its own entries; gave is when it was last asked which.
	lost bool
	gave time.Time
	// witnessed is when the partner was last asked what it shows to all, every how long that
	// is good; heard is what others say that they were shown.
	witnessed time.Time
	every     time.Duration
	heard     *rumours
	// heardAddresses is the home's last announcement that was dealt with.
	heardAddresses string
}

// errHeld: withdrawals are taken over, the rest waits.
var errHeld = errors.New("only withdrawals are taken over")

// lacks reports whether copies are missing that should be fetched again: once in each epoch, and
// whenever what had no room may have some. For that a 32nd of the list must have gone, since all
// of it may have to be fetched. What was dropped by a wrong time is fetched as soon as the time allows.
func (f *follower) lacks(k kept) bool {
	room := k.AsideLast.Reason == string(received.NoRoom) && k.Bytes < f.full-f.full/32
	return (k.Revoked+k.Aside > 0 && (f.filled != k.r.Epoch || room) || f.hasDropped()) && time.Now().After(f.fillAt)
}

// hasDropped reports whether copies were deleted for an end that has not come.
func (f *follower) hasDropped() bool { return f.dropped.count(f.in.origin, f.in.now()) > 0 }

func (f *follower) get(ctx context.Context, limit int, format string, args ...any) (answer, error) {
	a, err := f.c.get(ctx, fmt.Sprintf(format, args...), 0, limit)
	f.newest = max(f.newest, a.size)
	return a, err
}

// round brings the feed up to date, or waits until there is news.
func (f *follower) round(ctx context.Context) error {
	f.ages = ages{}
	if err := f.catchUp(ctx); err != nil {
		return err
	}
	if err := f.photosBack(ctx); err != nil {
		return err
	}
	if f.home {
		return f.noteLists(ctx)
	}
	if err := f.disclosures(ctx); err != nil {
		return err
	}
	return f.witness(ctx)
}

func (f *follower) catchUp(ctx context.Context) error {
	k, err := f.in.kept()
	if err != nil || k.Removed != nil {
		return err
	}
	agrees := k.agrees() && !f.lacks(k)
	hold, patience := time.Until(f.later), 0
	if f.spared = false; hold > 0 {
		patience = min(f.poll, 1+int(hold/time.Second))
	} else if agrees && (!f.home || f.linked.Load()) {
		patience = f.poll // a post whose link is back must know: it may have alerts to send
	}
	parts, id, err := f.head(ctx, k, patience)
	switch {
	case saidWord(err, "hand_in"):
		if err = f.handIn(ctx, &k); err == nil && f.handed > maxRaced {
			err = errInsatiable // it is given all of it, ever more rarely
		}
		return err
	case saidWord(err, "not_certified"):
		f.certAt = time.Time{} // the next one is with the people who sign
	}
	if err != nil || len(parts) == 0 {
		return err
	}
	f.handed = 0
	t, err := f.in.try(id, parts)
	if err != nil {
		return err
	}
	r := t.Ratchet()
	h, _ := r.HeadCheckpoint()
	f.watchClock(h.Issued)
	bodies, err := f.in.readBodyVersion()
	if err != nil {
		return err
	}
	s := &catchUp{follower: f, id: id, r: r, h: h, live: k.Entries + k.Reports, bodies: bodies}
	switch {
	case hold > 0:
		return cmp.Or(s.withdrawals(ctx, parts), errHeld)
	case agrees && r.Size == h.Size && h.Epoch == k.r.Epoch && r.Serial == k.r.Serial &&
		time.UnixMilli(h.Issued).Sub(time.UnixMilli(k.VerifiedAt)).Abs() < refresh:
		if now, _ := f.in.c.Clock(); now > h.Due {
			f.c.next() // this node may be cut off from its own cluster, and another one not
		}
		return nil // nothing that the log needs to know
	case s.byState():
		err = s.state(ctx, parts)
	default:
		err = s.leaves(ctx, parts)
	}
	if err != nil {
		return err
	}
	return s.compare(ctx)
}

// head fetches the newest checkpoint, with the certificate and the content key where
// they are needed. The partner's node may wait so many seconds for something newer.
func (f *follower) head(ctx context.Context, k kept, patience int) (parts []command.ReceivedPart, id feed.ID, err error) {
	if k.r.Serial == 0 || !f.home && time.Since(f.certAt) > certEvery {
		a, err := f.get(ctx, maxSmall, "certificate")
		if err == nil {
			err = f.settleKeys(ctx, a.body)
		}
		if err != nil {
			return nil, "", err
		}
		parts, f.certAt = append(parts, part(feed.PartCertificate, a.body, nil)), time.Now()
	}
	epoch, from, root := k.r.Epoch, k.r.Size, k.r.Root
	if h, ok := k.r.HeadCheckpoint(); ok {
		epoch, from, root = h.Epoch, h.Size, h.Root
	}
	verified := "" // the partner compares, and finds out if somebody else speaks for it
	if from > 0 {
		verified = fmt.Sprintf("&root=%x", root)
	}
	seconds := patience
	if len(parts) > 0 {
		seconds = 0
	}
	bodies, err := f.in.readBodyVersion()
	if err != nil {
		return nil, "", err
	}
	path := fmt.Sprintf("checkpoint?epoch=%d&from=%d&wait=%d&bodies=%d", epoch, from, seconds, bodies)
	if f.home {
		path += "&records=" + f.records.Load().String() + "&notes=" + url.QueryEscape(f.news.read().Notes) + f.describeState()
		path += "&homes=" + feedserve.DigestAddress(f.heardAddresses) + f.describeAddresses()
	}
	a, err := f.askNews(ctx, path+verified+f.offers(&k)+f.orders()+f.describePost(&k), time.Duration(seconds)*time.Second)
	if err != nil || a.wantsState {
		f.sentState = 0
	}
	f.lost = err == nil && a.lost
	if err == nil && f.home && feedserve.ParseRecordsMark(a.records).Level < command.OldestLevel {
		f.news.note(HomeNews{isOutdated: true})
		return nil, "", errHomeOutdated
	}
	if err == nil && f.home {
		f.linked.Store(true) // what is missing may take hours
		if a.time > 0 && f.homeTime != nil {
			f.homeTime(time.UnixMilli(a.time))
		}
		f.records.Store(new(feedserve.ParseRecordsMark(a.records)))
		f.news.note(HomeNews{Notes: a.notes, Epoch: a.epoch, Size: a.size, address: f.c.at})
		f.ages = ages{a.lists, a.epoch, a.size}
		f.learnAddresses(ctx, a.addresses)
		err = f.obey(ctx, a.orders)
	}
	if err != nil {
		return nil, "", err
	}
	named, size := feed.CheckpointHead(a.body)
	f.newest, f.offered, f.disclosed = a.size, size, a.disclosed
	if a.epoch != epoch && len(parts) == 0 && !f.home {
		// The offline keys have certified it since.
		c, err := f.get(ctx, maxSmall, "certificate")
		if err != nil {
			return nil, "", err
		}
		parts, f.certAt = append(parts, part(feed.PartCertificate, c.body, nil)), time.Now()
	}
	if id = feed.ID(k.Feed); id == "" {
		id = named
	}
	proof := a.proof
	if a.epoch != epoch {
		if proof, err = f.fetchEpochProof(ctx, &a, k.r.Size, size); err != nil {
			return nil, "", err
		}
	}
	parts = append(parts, part(feed.PartCheckpoint, a.body, proof))
	if !k.hasKey(a.epoch) {
		parts, err = f.withKey(ctx, parts)
	}
	return parts, id, err
}

// fetchEpochProof returns the proof that the first checkpoint of a new epoch, of size to, begins with the leaves that were taken over.
// The proof that came with the checkpoint does not do, because it starts at the leaves that were announced.
func (f *follower) fetchEpochProof(ctx context.Context, checkpoint *answer, taken, to uint64) ([]byte, error) {
	if taken == 0 || taken > checkpoint.size {
		return nil, nil // There is nothing to prove, or the origin has lost leaves.
	}
	p, err := f.get(ctx, maxSmall, "proof?epoch=%d&from=%d&to=%d", checkpoint.epoch, taken, to)
	return p.body, err
}

// withKey adds the partner's newest content key behind the checkpoint.
func (f *follower) withKey(ctx context.Context, parts []command.ReceivedPart) ([]command.ReceivedPart, error) {
	a, err := f.get(ctx, maxSmall, "key")
	if err != nil {
		return nil, err
	}
	return append(parts, part(feed.PartKey, a.body, nil)), nil
}

// agrees reports whether the copies here are those of the last checkpoint.
func (k *kept) agrees() bool { return received.Agrees(&k.Received, k.r) }

func (k *kept) hasKey(epoch uint64) bool {
	return slices.ContainsFunc(k.Keys, func(x registry.ReceivedKey) bool { return x.Epoch == epoch })
}

// take is intake.take, and fetches the content key if it is another by now.
func (f *follower) take(ctx context.Context, id feed.ID, parts []command.ReceivedPart) error {
	err := f.in.take(ctx, id, parts)
	if feed.ReasonOf(err) != feed.UnknownKey {
		return err
	}
	a, kerr := f.get(ctx, maxSmall, "key")
	if kerr != nil {
		return errors.Join(err, kerr)
	}
	// The key belongs behind the checkpoint, which may be among the parts.
	at := 0
	for i, p := range parts {
		if feed.PartType(p.Type) == feed.PartCheckpoint {
			at = i + 1
		}
	}
	return f.in.take(ctx, id, slices.Insert(slices.Clone(parts), at, part(feed.PartKey, a.body, nil)))
}
