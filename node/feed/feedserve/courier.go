package feedserve

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"io"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// heldBytes is about how much of what is handed in one part of a file has, heldBuckets the
// most buckets: an array has at most 1,024 elements.
const (
	heldBytes   = 1 << 20
	heldBuckets = 512
)

// errNothingHeld: the partner's list is not here as the partner signed it last.
var errNothingHeld = watchlist.ValidationError{{Pointer: "/lost_after", Code: "not_allowed", Detail: "the partner's list is not here as a whole, as the partner has signed it: see 'vigie partner status'"}}

// exportBack adds what concerns the partner's own feed to this country, which a courier
// brings back: see Export.
func (n *moment) exportBack(out *feed.ContainerWriter, lost uint64) error {
	k, err := n.v.Received(n.f.Country)
	if errors.Is(err, watchlist.ErrNotFound) || err == nil && (k.Feed == "" || k.Removed != nil) {
		if lost > 0 {
			return errNothingHeld
		}
		return nil
	} else if err != nil {
		return err
	}
	r, err := feed.DecodeRatchet(k.Ratchet)
	if err != nil {
		return err
	}
	own, err := registry.Border.Get(n.v)
	if err != nil {
		return err
	}
	q, err := received.Verified(own, &k, r)
	if err != nil {
		return err
	}
	if !received.Agrees(&k, r) {
		q.Cosigned = []byte{} // An import that broke off confirms nothing.
	}
	b, err := q.Encode()
	if err != nil {
		return err
	}
	if err := out.Add(feed.PartVerified, b); err != nil || lost == 0 {
		return err
	}
	if !received.Agrees(&k, r) || len(k.Note) == 0 {
		return errNothingHeld
	}
	return n.exportHeld(out, &k, lost)
}

// exportHeld adds what is held here of the partner's own feed beyond lost leaves.
func (n *moment) exportHeld(out *feed.ContainerWriter, k *registry.Received, lost uint64) error {
	table, err := received.Table(n.v, k.Origin)
	if err != nil {
		return err
	}
	h, size := feed.HandIn{Checkpoint: k.Note, Buckets: []feed.HeldBucket{}}, 0
	add := func() error {
		b, err := n.codec.SealHandIn(h, n.f.ID, n.f.Epoch, n.f.Keys.Generation, n.f.Keys.Content)
		if err != nil {
			return err
		}
		h.Buckets, size = []feed.HeldBucket{}, 0
		return out.Add(feed.PartHeld, b)
	}
	prover := feed.NewTableProver(table)
	for i := range feed.Buckets {
		// Empty ones too: what was taken away from here must not come back.
		b, err := received.HeldBucket(n.v, k.Origin, prover, i, lost)
		if err != nil {
			return err
		}
		h.Buckets, size = append(h.Buckets, b), size+512
		for _, x := range b.Records {
			size += 128
			size += watchlist.Sum(x.Item.Bodies, func(body []byte) int { return len(body) })
		}
		if size > heldBytes || len(h.Buckets) == heldBuckets {
			if err := add(); err != nil {
				return err
			}
		}
	}
	h.Last = true
	return add()
}

// Courier takes from a partner's file what concerns this country's own feed to that partner:
// how far it was verified there, and what was lost here. What does not hold is a
// *feed.Rejection. The list in the file must have been taken over before.
func (s *Server) Courier(ctx context.Context, from watchlist.Country, file []byte) error {
	r, err := feed.NewContainerReader(bytes.NewReader(file))
	if err != nil {
		return err
	}
	var key []byte
	for {
		t, b, err := r.Next()
		if err != nil {
			return wait.Ignore(err, io.EOF)
		}
		switch t {
		case feed.PartKey:
			key, err = b, s.noteKeysCarried(ctx, from, b)
		case feed.PartConsistency:
			err = s.noteReader(ctx, from, b)
		case feed.PartVerified:
			err = s.verifiedBy(ctx, from, b)
		case feed.PartHeld:
			err = s.heldBy(ctx, from, key, b)
		}
		if err != nil {
			return err
		}
	}
}

// noteKeysCarried notes that a partner has this country's new keys if it wrapped its content key to them.
func (s *Server) noteKeysCarried(ctx context.Context, from watchlist.Country, key []byte) error {
	p, err := registry.Partners.Get(s.cfg.Registry, from)
	if err != nil || !p.LacksKeys || len(key) < 4 {
		return err
	}
	b, err := registry.Border.Get(s.cfg.Registry)
	if err != nil {
		return err
	}
	k, err := s.keptOf(from)
	if err != nil {
		return err
	}
	r, err := feed.DecodeRatchet(k.Ratchet)
	if err != nil {
		return err
	}
	head, _ := r.HeadCheckpoint()
	if _, closed := feed.UnwrapKey(b.Recipient, r.Feed, head.Epoch, binary.BigEndian.Uint32(key), key[4:]); closed == nil {
		_, err = s.apply(ctx, Actor, command.BorderTaken{Partner: from, TLSCert: b.TLSCert})
	}
	return err
}

// noteReader raises the version of the feed to a partner, if this part of its file says that it reads a newer one.
func (s *Server) noteReader(ctx context.Context, from watchlist.Country, part []byte) error {
	k, errKept := s.keptOf(from)
	f, errFeed := s.head(string(from))
	level, errLevel := s.cfg.Registry.Level()
	if err := errors.Join(errKept, errFeed, errLevel); err != nil {
		return err
	}
	r, err := feed.DecodeRatchet(k.Ratchet)
	if err != nil {
		return err
	}
	stated, ok := r.OpenReader(part)
	version := min(stated, received.BodyVersion(level))
	// What the partner gives back after a loss is read by the version that the feed had.
	if ok && version > f.BodyVersion() && !f.IsHeldBack() {
		_, err = s.apply(ctx, Actor, command.FeedBodies{Feed: string(f.ID), Version: version})
	}
	return err
}

// verifiedBy notes a partner's signature.
func (s *Server) verifiedBy(ctx context.Context, from watchlist.Country, b []byte) error {
	q, err := feed.DecodeWitnessRequest(b)
	if err != nil {
		return err
	}
	var signed *command.FeedCosigned
	if err := s.at(string(from), func(n *moment) error { signed = n.cosigned(&q, 0); return nil }); err != nil || signed == nil {
		return err
	}
	_, err = s.apply(ctx, string(from), *signed)
	return err
}

// heldBy takes back what a partner hands in. key is the content key of its feed to this
// country, behind its generation. Where nothing was lost, nothing is taken.
func (s *Server) heldBy(ctx context.Context, from watchlist.Country, key, b []byte) error {
	f, err := s.head(string(from))
	if err != nil || f.Lost == nil || f.Fork == nil {
		return err
	}
	k, err := s.keptOf(from)
	if err != nil {
		return err
	}
	border, err := registry.Border.Get(s.cfg.Registry)
	if err != nil {
		return err
	}
	if len(key) < 4 {
		return &feed.Rejection{Reason: feed.UnknownKey}
	}
	h, err := s.codec.OpenHandIn(b, feed.ID(k.Feed), key[4:], border.Recipient) // the box says of which generation
	if err == nil {
		_, err = s.handedIn(ctx, string(from), h)
	}
	return err
}

func (s *Server) keptOf(from watchlist.Country) (k registry.Received, err error) {
	v, err := s.cfg.Registry.View()
	if err != nil {
		return k, err
	}
	k, err = v.Received(from)
	return k, cmp.Or(err, v.Close())
}
