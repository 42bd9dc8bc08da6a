package feedserve

import (
	"cmp"
	"errors"
	"slices"
	"unique"

	"vigie/cluster/feed"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// maxMerges bounds the chain of merges that isMergedIntoLive follows.
const maxMerges = 32

// revocations signs the records that were taken away from a leaf on, as of a size: the
// first of them, and from where to ask for the others, 0 when there are none. bodies is the version that the recipient reads.
func (n *moment) revocations(from, size uint64, bodies uint8) (set []byte, next uint64, err error) {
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
	s.Records, err = n.applyEnds(s.Records, bodies)
	if err != nil {
		return nil, 0, err
	}
	set, err = s.Sign(n.codec, n.f.Keys.Generation, n.f.Keys.Content, signer)
	return set, next, err
}

// applyEnds adds the endings to the records of a set. For an older reader it leaves merged duplicates out instead: that reader
// would drop them at once, before the merged entry has come. Their tombstones follow that entry in the leaves.
func (n *moment) applyEnds(records []feed.Revocation, bodies uint8) ([]feed.Revocation, error) {
	out := records[:0]
	for _, r := range records {
		end, err := n.findEnd(r.Record)
		if err != nil {
			return nil, err
		}
		if bodies >= feed.BodiesV6 {
			r.End = limitEnd(end, bodies)
			if r.Grounds, err = n.findGrounds(r); err != nil {
				return nil, err
			}
		} else if bodies >= feed.BodiesV4 {
			r.End = watchlist.AlertEnd{Kind: end.Kind, Into: end.Into}
		} else if waits, err := n.isMergedIntoLive(end); err != nil {
			return nil, err
		} else if waits {
			continue
		}
		out = append(out, r)
	}
	return out, nil
}

// limitEnd returns what a reader of version 6 or later of the bodies knows of an ending.
func limitEnd(end watchlist.AlertEnd, bodies uint8) watchlist.AlertEnd {
	switch {
	case bodies >= feed.BodiesV8:
		return end
	case bodies == feed.BodiesV7:
		end.Arrest = ""
		return end
	case end.Kind == watchlist.EndExecuted:
		return watchlist.AlertEnd{Kind: end.Kind, Corrected: end.Corrected}
	}
	return watchlist.AlertEnd{Kind: end.Kind, Into: end.Into}
}

// findGrounds returns the grounds of an executed alert whose case is disclosed to the partner, or the zero value. They are read
// from the entry each time, so that its erasure leaves nothing behind.
func (n *moment) findGrounds(r feed.Revocation) (feed.Grounds, error) {
	if r.End.Kind != watchlist.EndExecuted || n.f.Disclosed == 0 {
		return feed.Grounds{}, nil
	}
	d, err := n.v.Disclosure(n.f.Country, watchlist.EntryID(r.Record))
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

// isMergedIntoLive reports whether an alert goes on in an entry that the feed shows.
func (n *moment) isMergedIntoLive(end watchlist.AlertEnd) (isLive bool, err error) {
	for merges := 0; err == nil && end.Into != "" && merges < maxMerges; merges++ {
		if len(n.m.live.Hash(string(end.Into))) > 0 {
			return true, nil
		}
		end, err = n.findEnd(string(end.Into))
	}
	return false, err
}
