package upstream

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// handInBytes is about how much one request hands in: half a minute of a very slow link.
const handInBytes = 64 << 10

// bucketBytes is what a bucket takes without its records: the proof, above all. It keeps a
// part within the 1,024 buckets that an array may have.
const bucketBytes = 420

// maxAgain is how often a photo is begun again at most before the whole waits for the next round.
const maxAgain = 10

// errInsatiable: an origin that has lost something has it back after the first time.
var errInsatiable = errors.New("the partner asks again and again for what it has lost, and was given it each time")

// offers says in a question for news that this cluster can hand in what it holds.
func (f *follower) offers(k *kept) string {
	verified := *k
	verified.Quarantine = registry.ReceivedMark{} // What was verified before a quarantine can still be given back.
	if !verified.agrees() || len(k.Note) == 0 || f.keeps == k.r.Epoch {
		return ""
	}
	head, _ := k.r.HeadCheckpoint()
	return fmt.Sprintf("&held=1&index=%d", head.Index)
}

// handIn gives the origin what it has lost of its own feed. An origin that refuses it is
// followed as any other.
func (f *follower) handIn(ctx context.Context, k *kept) error {
	if f.beforeHandIn != nil {
		f.beforeHandIn(ctx)
	}
	a, err := f.get(ctx, maxSmall, "remains")
	if err != nil {
		return err
	}
	if len(a.body) != 8+feed.Buckets*sha256.Size {
		return &feed.Rejection{Reason: feed.Malformed, Detail: "what is left of the feed"}
	}
	photos := 0
	n, err := f.handOver(ctx, k, binary.BigEndian.Uint64(a.body), a.body[8:], &photos)
	refused := saidWord(err, "bad_request")
	if err != nil && !refused {
		return err
	}
	f.handed++
	if refused {
		f.keeps = k.r.Epoch
	}
	switch {
	case f.handed > 1:
	case refused:
		f.log.Warn("the origin refuses what this cluster holds of its feed", "event", "feed_hand_in_refused")
	default:
		f.log.Info("the origin has lost the end of its feed, and has it back from here", "event", "feed_handed_in", "records", n, "photos", photos)
	}
	return nil
}

// handOver sends the buckets that are others at the origin, which has size leaves left. It
// counts the records that the origin has not, and the photos that it got with them.
func (f *follower) handOver(ctx context.Context, k *kept, size uint64, theirs []byte, photos *int) (records int, err error) {
	ours, err := f.in.table()
	if err != nil {
		return 0, err
	}
	h := feed.HandIn{Checkpoint: k.Note, Buckets: []feed.HeldBucket{}}
	room, prover := handInBytes, feed.NewTableProver(ours)
	for n := range feed.Buckets {
		if bytes.Equal(ours[n*sha256.Size:(n+1)*sha256.Size], theirs[n*sha256.Size:(n+1)*sha256.Size]) {
			continue
		}
		var b feed.HeldBucket
		err := f.in.view(func(v *registry.View) (err error) {
			b, err = received.HeldBucket(v, f.in.origin, prover, n, size)
			return err
		})
		if err != nil {
			return records, err
		}
		room -= bucketBytes
		for _, r := range b.Records {
			room -= 80
			if r.Item.Leaf != nil {
				records++
				room -= sizeOf(r.Item)
			}
		}
		if h.Buckets = append(h.Buckets, b); room > 0 {
			continue
		}
		if err := f.handInPart(ctx, h, photos); err != nil {
			return records, err
		}
		h.Buckets, room = []feed.HeldBucket{}, handInBytes
	}
	if len(h.Buckets) > 0 {
		if err := f.handInPart(ctx, h, photos); err != nil {
			return records, err
		}
		h.Buckets = []feed.HeldBucket{}
	}
	// Not before the photos are there: what follows is the next epoch.
	h.Last = true
	return records, f.handInPart(ctx, h, photos)
}

func sizeOf(it feed.Item) (n int) {
	return watchlist.Sum(it.Bodies, func(b []byte) int { return len(b) }) + 128
}

// handInPart sends a part, and the photos of its records that the origin then asks for.
func (f *follower) handInPart(ctx context.Context, h feed.HandIn, photos *int) error {
	b, err := h.Encode()
	if err != nil {
		return errors.Join(errors.New("a record here does not encode"), err)
	}
	if b, err = f.c.ask(ctx, http.MethodPost, "held", b, feed.MaxHandIn); err != nil {
		return err
	}
	lost, err := feed.DecodeLostPhotos(b)
	if err != nil {
		return err
	}
	return f.give(ctx, lost, photos)
}

// photoBack sends the origin a photo of its own, if it was looked at here.
func (f *follower) photoBack(ctx context.Context, l feed.LostPhoto) (sent bool, err error) {
	if f.photo == nil || l.Record.Origin() != f.in.origin {
		return false, nil
	}
	e, err := f.in.c.Registry().Entry(l.Record)
	if errors.Is(err, watchlist.ErrNotFound) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	if !slices.ContainsFunc(e.Faces, func(x watchlist.Face) bool { return x.Photo == l.Photo }) {
		return false, nil // no photo leaves that the origin has not signed for this entry
	}
	b, err := f.photo(ctx, l.Photo)
	if err != nil {
		return false, nil // nobody has looked at it here
	}
	for at, again := 0, 0; at < len(b); {
		piece := b[at:min(at+handInBytes, len(b))]
		have, err := f.c.ask(ctx, http.MethodPost, fmt.Sprintf("photos/%s/%s?offset=%d&size=%d", l.Record, l.Photo, at, len(b)), piece, 4)
		if saidWord(err, "no_file") || saidWord(err, "bad_request") {
			return false, nil // somebody else was faster, or it is not wanted
		}
		if err != nil {
			return false, err
		}
		if len(have) != 4 || int(binary.BigEndian.Uint32(have)) > len(b) {
			return false, &feed.Rejection{Reason: feed.Malformed, Detail: "pieces of a photo"}
		}
		// A node that was restarted, or another one at the same address, has less.
		next := int(binary.BigEndian.Uint32(have))
		if next <= at {
			if again++; again > maxAgain {
				return false, errors.New("the origin does not keep the pieces of a photo that it asked for")
			}
		}
		at = next
	}
	return true, nil
}
