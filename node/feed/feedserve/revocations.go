package feedserve

import (
	"cmp"
	"errors"
	"slices"
	"unique"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// revocations signs the records that were taken away from a leaf on, as of a size: the
// first of them, and from where to ask for the others, 0 when there are none.
func (n *moment) revocations(from, size uint64) (set []byte, next uint64, err error) {
	signer, _, err := n.signer()
	if err != nil {
		return nil, 0, err
	}
	if from > size || size > n.f.Size {
		return nil, 0, errBehind
	}
	s := feed.RevocationSet{Feed: n.f.ID, Epoch: n.f.Epoch, From: from, Size: size}
	for id, at := range n.m.gone {
		if at >= from && at < size {
			s.Records = append(s.Records, feed.Revocation{Record: id.Value(), Seq: at})
		}
	}
	slices.SortFunc(s.Records, func(a, b feed.Revocation) int { return cmp.Compare(a.Seq, b.Seq) })
	if len(s.Records) > maxRevocations {
		s.Records = s.Records[:maxRevocations]
		next = s.Records[maxRevocations-1].Seq + 1
	}
	for i := range s.Records {
		r := &s.Records[i]
		if r.End, err = n.findEnd(r.Record); err != nil {
			return nil, 0, err
		}
		if r.Grounds, err = n.findGrounds(*r); err != nil {
			return nil, 0, err
		}
	}
	set, err = s.Sign(n.codec, n.f.Keys.Generation, n.f.Keys.Content, signer)
	return set, next, err
}

// findGrounds returns the grounds of an executed alert whose case is disclosed to the partner, or the zero value. They are read
// from the entry each time, so that its erasure leaves nothing behind.
func (n *moment) findGrounds(r feed.Revocation) (feed.Grounds, error) {
	if r.End.Kind != watchlist.EndExecuted || n.f.Disclosed == 0 {
		return feed.Grounds{}, nil
	}
	d, err := registry.Disclosures.Get(n.v, registry.DisclosureKey(n.f.Country, watchlist.EntryID(r.Record)))
	if errors.Is(err, watchlist.ErrNotFound) {
		return feed.Grounds{}, nil
	}
	e, errEntry := n.v.Entry(d.Entry)
	policy, errPolicy := policyOf(n.v)
	err = errors.Join(err, errEntry, errPolicy)
	if err != nil || !d.Groups.Has(sharing.Case) || !sharing.DecideEnded(policy, n.f.Country, e).Shared() {
		return feed.Grounds{}, err
	}
	return feed.GroundsOf(e), nil
}

// findEnd returns the ending that is kept with a record's tombstone, or the zero value.
func (n *moment) findEnd(record string) (watchlist.AlertEnd, error) {
	at, isGone := n.m.gone[unique.Make(record)]
	if !isGone {
		return watchlist.AlertEnd{}, nil
	}
	k, err := n.v.FeedLeaf(&n.f, at)
	if errors.Is(err, watchlist.ErrNotFound) {
		return watchlist.AlertEnd{}, nil // The leaf is forgotten.
	}
	if err != nil || k.End == nil {
		return watchlist.AlertEnd{}, err
	}
	return *k.End, nil
}
