package feed

import (
	"errors"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// KindHit: what became of an entry of the recipient's in the origin's country, or the
// acknowledgment of such a report. It goes to the entry's owner alone, whatever the
// sharing policy says.
const KindHit Kind = 3

// hitBody is the core of a KindHit.
type hitBody struct {
	Entry        watchlist.EntryID        `cbor:"1,keyasint"`
	Verdict      watchlist.Verdict        `cbor:"2,keyasint,omitempty"`
	Post         string                   `cbor:"3,keyasint,omitempty"`
	At           int64                    `cbor:"4,keyasint"`
	Officer      string                   `cbor:"5,keyasint"`
	Acknowledges watchlist.AdjudicationID `cbor:"6,keyasint,omitempty"`
	Measure      watchlist.Measure        `cbor:"7,keyasint,omitempty"`
	ClearedAt    int64                    `cbor:"8,keyasint,omitempty"`
	ClearedUntil int64                    `cbor:"9,keyasint,omitempty"`
	Stop         watchlist.ReportedStop   `cbor:"10,keyasint,omitzero"`
}

// HitBodies gives the bodies of a report: its core.
func HitBodies(h *watchlist.HitReport) (Bodies, error) {
	core := hitBody{h.Entry, h.Verdict, h.Post, h.At, h.Officer, h.Acknowledges, h.Measure, h.ClearedAt, h.ClearedUntil, h.Stop}
	return encodeBodies([6]any{core, nil, nil, nil, nil, nil})
}

// PublishHit makes the Put of a report.
func PublishHit(s *Salts, h *watchlist.HitReport, index uint64, time int64) (Published, error) {
	b, err := HitBodies(h)
	if err != nil {
		return Published{}, err
	}
	p, err := publish(s, Leaf{
		Type: Put, Kind: KindHit, Record: string(h.ID), Revision: h.Revision, Index: index, Time: time,
		Expires: h.KeepUntil, Groups: sharing.Core,
	}, b)
	p.extras = ExtrasOfHit(h)
	return p, err
}

// Hit is Publisher.Entry for a report to the owner of an entry.
func (p *Publisher) Hit(h *watchlist.HitReport, last *Last, ended bool, index uint64, time int64) (pub Published, ok bool, err error) {
	if ended || !p.extras.carriesHit(h) {
		return p.tombstone(KindHit, string(h.ID), h.Revision, last, index, time)
	}
	h = p.extras.LimitHit(h)
	if last != nil && *last == (Last{h.Revision, sharing.Core, ExtrasOfHit(h)}) {
		return Published{}, false, nil
	}
	pub, err = PublishHit(p.salts, h, index, time)
	return pub, err == nil, err
}

// HitItem is Item for the leaf of a report.
func (k Kept) HitItem(h *watchlist.HitReport) (Item, error) {
	if !k.Live() || k.Leaf.Kind != KindHit || string(h.ID) != k.Leaf.Record || h.Revision != k.Leaf.Revision {
		return Item{}, errors.New("feed: the report is not the one that was published")
	}
	b, err := HitBodies(k.Extras.LimitHit(h))
	if err != nil {
		return Item{}, err
	}
	return newItem(*k.Leaf, k.Seed, k.Withheld, b), nil
}

// Hit gives the report that a leaf and its bodies make up, checked.
func Hit(l Leaf, b Bodies) (*watchlist.HitReport, error) {
	var x hitBody
	if l.Kind != KindHit || l.Type != Put || exact(b[0], &x) != nil {
		return nil, errMalformed
	}
	h := &watchlist.HitReport{
		ID: watchlist.AdjudicationID(l.Record), Revision: l.Revision, Entry: x.Entry, Verdict: x.Verdict, Post: x.Post, At: x.At, Officer: x.Officer,
		Acknowledges: x.Acknowledges, CreatedAt: l.Time, KeepUntil: l.Expires,
		Measure: x.Measure, ClearedAt: x.ClearedAt, ClearedUntil: x.ClearedUntil, Stop: x.Stop,
	}
	if len(h.Validate()) > 0 {
		return nil, errors.New("a report that its origin could not have written")
	}
	return h, nil
}
