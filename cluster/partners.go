package cluster

import (
	"context"
	"errors"

	"vigie/cluster/feed"
	"vigie/cluster/feedpull"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// feeds is the node as the puller of partners' feeds sees it.
type feeds struct{ *Node }

// Clock implements feedpull.Cluster.
func (f feeds) Clock() (now int64, trusted bool) { return f.TrustedTime() }

// partnerLoop follows the feeds of partners while this node leads.
func (n *Node) partnerLoop(ctx context.Context) {
	n.puller.Run(ctx, func() bool { return n.leads() && n.barrier.Load() == n.rep.Raft.CurrentTerm() })
}

// ImportFeed takes over what a courier's file holds of a partner's feed, or a part of
// it; see feedpull.Import. What is refused is a *watchlist.FeedError.
func (n *Node) ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) error {
	err := feedpull.Import(ctx, feeds{n}, origin, actor, file)
	var r *feed.Rejection
	if errors.As(err, &r) {
		return &watchlist.FeedError{Reason: string(r.Reason), Detail: r.Detail}
	}
	return err
}

// partnerAges says how old the lists of partners are. It reads memory.
func (n *Node) partnerAges() (out []watchlist.PartnerAge) {
	for _, r := range n.rep.FSM.Received() {
		if r.Removed == nil {
			out = append(out, n.partnerAge(&r))
		}
	}
	return out
}

func (n *Node) partnerAge(r *registry.Received) watchlist.PartnerAge {
	now, known := n.listNow(r)
	return ageAt(r, now, known)
}

// ageAt says how old a list is at now, if that is known.
func ageAt(r *registry.Received, now int64, known bool) watchlist.PartnerAge {
	a := watchlist.PartnerAge{Origin: r.Origin, AgeMillis: unknownAge.Milliseconds(), Quarantine: r.Quarantine.Reason, Unusable: r.Aside}
	switch {
	case r.VerifiedAt == 0:
	case known:
		a.AgeMillis, a.Late = max(0, now-r.VerifiedAt), now > r.Due
	default:
		a.Late = true
	}
	return a
}

// PartnerLists is what is held of partners, by country. It reads memory.
func (n *Node) PartnerLists() (out []watchlist.PartnerList) {
	for _, r := range n.rep.FSM.Received() {
		l := watchlist.PartnerList{
			PartnerAge: n.partnerAge(&r), Feed: r.Feed, Entries: r.Entries, Reports: r.Reports, Bytes: r.Bytes,
			VerifiedAt: r.VerifiedAt, HeardAt: r.HeardAt,
			QuarantineDetail: r.Quarantine.Detail, QuarantinedAt: r.Quarantine.At, LastQuarantine: r.LastQuarantine.Reason,
		}
		if r.Aside > 0 {
			l.UnusableReason, l.UnusableRecord = r.AsideLast.Reason, r.AsideLast.Detail
		}
		if rat, err := feed.DecodeRatchet(r.Ratchet); err == nil {
			l.Epoch, l.Size, l.History = rat.Epoch, rat.Size, feed.History(rat.Feed, rat.Epoch, rat.Size, rat.Root)
			if h, ok := rat.HeadCheckpoint(); ok && h.Size > rat.Size {
				l.Behind = h.Size - rat.Size
			}
		}
		if h := r.Heads; h != nil {
			l.WitnessedAt = h.At
			for _, w := range h.With {
				l.SameAs = append(l.SameAs, w.Country)
			}
			if h.Split != nil {
				l.SplitView, l.SplitWith = h.Split.Reason, h.Split.With
			}
		}
		if r.Removed != nil {
			l.Deleting = r.Removed.Left
		}
		out = append(out, l)
	}
	return out
}
