package received

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// The bounds of what one partner can make this cluster keep. They are part of the
// replicated behaviour.
const (
	// maxBucket is the most records of one bucket: four times the mean of a million.
	// A bucket is written whole with each change.
	maxBucket = 1024
	// maxKeys is how many content keys are kept.
	maxKeys = 8
	// maxRevoked is how many copies one call takes back; see Taking.More.
	maxRevoked = 4096
)

// Store reads what the cluster keeps of feeds. *registry.View is one.
type Store interface {
	Received(origin watchlist.Country) (registry.Received, error)
	ReceivedBucket(origin watchlist.Country, bucket int) ([]registry.ReceivedRecord, error)
	ReceivedChunk(origin watchlist.Country, chunk int) ([]byte, error)
	ReceivedStaged(origin watchlist.Country) ([]byte, error)
}

// Pins are what pairing has confirmed, and what this cluster opens boxes with.
type Pins struct {
	// Origin is the partner, Own this cluster's country.
	Origin, Own watchlist.Country
	// Feed is the id of the feed to an edge post, "" where the first part pins one.
	Feed string
	// Country are the partner's offline keys as on its card.
	Country feed.Country
	// Recipient is the private key that content keys are wrapped to.
	Recipient []byte
	// Quota is the most bytes that the bodies of the partner's records take here.
	Quota uint64
	// Proofs: what proves the copies is kept, so that the origin can have them back.
	Proofs bool
	// Photos: copies name the photos that the partner shows, to be fetched when somebody
	// wants to see one.
	Photos bool
	// Bodies is the newest version of the bodies that every member reads, 0 for the first.
	Bodies uint8
	// setBack is feed.Limits.SetBack, once every member knows that rule.
	setBack bool
	// beginsAgain lets an edge post give up its first list for any new epoch of its home.
	beginsAgain bool
	// digest is that of the keys that the partner announced last, and formerRecipient the key that Recipient replaced.
	digest          string
	formerRecipient []byte
}

// NoRoom says of a record that it is set aside since the partner's quota is full.
const NoRoom feed.Unfit = "no_room"

// Copy is a record's copy to write, or to delete where all are nil.
type Copy struct {
	ID     string
	Kind   feed.Kind
	Entry  *watchlist.Entry
	Report *watchlist.ReportedDocument
	Hit    *watchlist.HitReport
	// Ended is the end date of the copy that is there until now, 0 for none.
	Ended int64
	// End says how the alert of a deleted entry ended, as far as that is known.
	End watchlist.AlertEnd
	// Proof is what feed.Change.Proof gave, nil where none is kept.
	Proof *feed.Item
}

// place is where a copy lies: an id may have been an entry's and be a report's now.
type place struct {
	id   string
	kind feed.Kind
}

// Taking is one call: parts that are being taken over. It is for one goroutine and for
// one use.
type Taking struct {
	store Store
	pins  Pins
	clock feed.Clock

	// State is what is to be kept of the feed afterwards.
	State registry.Received
	// More: not all of a revocation set or of a table was taken over; the same part has
	// to be sent again.
	More bool
	// HasTombstone tells that a frame had the tombstone of an entry. Only a revocation set says how that entry ended.
	HasTombstone bool
	// LateEnds are the endings of entries that had no copy here when the set came.
	LateEnds []feed.Revocation
	// Grounds are those that came with the endings of entries.
	Grounds map[watchlist.EntryID]feed.Grounds

	r       feed.Ratchet
	buckets map[int][]registry.ReceivedRecord
	dirty   map[int]bool
	chunks  map[int][]byte
	copies  map[place]Copy
	// used: a staged part was taken over.
	used bool
	// broken is an error of the store.
	broken error
}

// codec packs and opens boxes for the whole process.
var codec = sync.OnceValues(feed.NewCodec)

// Begin reads what is kept of a feed. id is its id, to pin when nothing is kept yet.
func Begin(s Store, pins Pins, id string, clock feed.Clock) (*Taking, error) {
	t := &Taking{
		store: s, pins: pins, clock: clock, buckets: map[int][]registry.ReceivedRecord{}, dirty: map[int]bool{},
		chunks: map[int][]byte{}, copies: map[place]Copy{}, Grounds: map[watchlist.EntryID]feed.Grounds{},
	}
	kept, err := s.Received(pins.Origin)
	switch {
	case errors.Is(err, watchlist.ErrNotFound), err == nil && kept.Feed == "" && kept.Removed == nil:
		f := feed.ID(id)
		ours := f.Origin() == pins.Origin && f.Partner() == pins.Own && pins.Origin != pins.Own
		if pins.Feed != "" {
			ours = id == pins.Feed
		}
		if !ours {
			return nil, refuse(feed.WrongFeed, "not a feed of this partner to here")
		}
		if t.r, err = feed.Pair(f, pins.Country); err != nil {
			return nil, refuse(feed.Malformed, "the partner's card")
		}
		t.State = kept
		t.State.Origin, t.State.Feed = pins.Origin, id
		return t, nil
	case err != nil:
		return nil, fmt.Errorf("received: %w", err)
	case kept.Feed != id:
		return nil, refuse(feed.WrongFeed, "the partner has paired anew: 'vigie partner add CARD --fingerprint F --anew'")
	case kept.Removed != nil:
		return nil, refuse(feed.WrongFeed, "the partner was removed")
	}
	if t.r, err = feed.DecodeRatchet(kept.Ratchet); err != nil {
		return nil, fmt.Errorf("received: the kept ratchet is damaged: %w", err)
	}
	t.State = kept
	return t, nil
}

func refuse(r feed.Reason, detail string) error { return &feed.Rejection{Reason: r, Detail: detail} }

// Ratchet is what was accepted so far.
func (t *Taking) Ratchet() feed.Ratchet { return t.r }

// Take takes parts over. After an error the Taking is of no use. A panic below becomes
// a refusal: nothing was written, and the same bytes must not stop every node.
func (t *Taking) Take(parts []command.ReceivedPart) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = refuse(feed.Malformed, "the part breaks its reader")
		}
	}()
	for _, p := range parts {
		if err = t.part(p); err != nil {
			break
		}
	}
	if err == nil {
		err = t.settle()
	}
	switch {
	case t.broken != nil:
		return fmt.Errorf("received: %w", t.broken)
	case err == nil || feed.ReasonOf(err) != "":
		return err
	}
	// The library words some refusals without a reason.
	return refuse(feed.Malformed, "")
}

func (t *Taking) part(p command.ReceivedPart) error {
	data := p.Data
	if len(p.Staged) > 0 {
		var err error
		if data, err = t.staged(p.Staged); err != nil {
			return err
		}
		t.used = true
	}
	proof, err := feed.SplitHashes(p.Proof)
	if err != nil {
		return err
	}
	switch feed.PartType(p.Type) {
	case feed.PartCertificate:
		t.r, err = t.r.AcceptCertificate(data)
		if err == nil && !Vouches(t.r.Keys, t.pins.digest) {
			err = refuse(feed.OldCertificate, "it certifies keys that the partner has replaced")
		}
	case feed.PartCheckpoint:
		err = t.checkpoint(data, proof)
	case feed.PartKey:
		err = t.key(data)
	case feed.PartRevocations:
		err = t.revocations(data)
	case feed.PartFrame:
		err = t.frame(data, proof)
	case feed.PartFrontier:
		var f [][]byte
		if f, err = feed.SplitHashes(data); err == nil {
			t.r, err = t.r.SkipTo(f)
		}
	case feed.PartTable:
		err = t.table(data)
	case feed.PartBucket:
		err = t.bucket(data, proof)
	default:
		err = refuse(feed.Malformed, "a part of an unknown type")
	}
	return err
}

// Written is about how many bytes Write stores, beside the copies: a bucket is written
// whole, however little of it changed.
func (t *Taking) Written() (n int) {
	const record = 128 // id, hash and numbers
	for b := range t.dirty {
		n += record * len(t.buckets[b])
	}
	return n + registry.ReceivedChunk*len(t.chunks)
}

// Copies lists the copies to write and to delete, by id. Merged duplicates come last, so that a home passes the
// merged entry on to its posts first.
func (t *Taking) Copies() []Copy {
	out := slices.Collect(maps.Values(t.copies))
	slices.SortFunc(out, func(a, b Copy) int {
		return cmp.Or(cmp.Compare(a.End.Into, b.End.Into), strings.Compare(a.ID, b.ID), cmp.Compare(a.Kind, b.Kind))
	})
	return out
}

// Writer stores what a Taking has changed. *registry.Tx is one.
type Writer interface {
	PutReceived(r registry.Received) error
	PutReceivedBucket(origin watchlist.Country, bucket int, records []registry.ReceivedRecord) error
	PutReceivedChunk(origin watchlist.Country, chunk int, b []byte) error
	DropReceivedPieces(origin watchlist.Country) error
}

// Write stores all but the copies.
func (t *Taking) Write(w Writer) error {
	for _, b := range slices.Sorted(maps.Keys(t.dirty)) {
		if err := w.PutReceivedBucket(t.pins.Origin, b, t.buckets[b]); err != nil {
			return err
		}
	}
	for _, c := range slices.Sorted(maps.Keys(t.chunks)) {
		if err := w.PutReceivedChunk(t.pins.Origin, c, t.chunks[c]); err != nil {
			return err
		}
	}
	if t.used && !t.More {
		t.State.Staged = registry.ReceivedStaged{}
		if err := w.DropReceivedPieces(t.pins.Origin); err != nil {
			return err
		}
	}
	return w.PutReceived(t.State)
}
