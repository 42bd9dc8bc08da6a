package cluster

import (
	"context"
	"os"
	"slices"
	"strconv"
	"time"

	"vigie/cluster/feed"
	"vigie/cluster/feedpull"
	"vigie/cluster/internal/datadir"
	"vigie/cluster/registry"
	"vigie/internal/durable"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// Home is the cluster that this one is an edge post of, nil for none. The caller changes
// nothing in it.
func (n *Node) Home() *watchlist.Home { return n.rep.FSM.Home() }

// Between gives the rules that stand between the services of this country, nil for none. It
// reads memory; the caller changes nothing in it.
func (n *Node) Between() *sharing.Policy { return n.rep.FSM.Between() }

// FaceSearch is the switch for face search that holds here: at an edge post it is off when
// either its home or somebody at the post says so.
func (n *Node) FaceSearch() (watchlist.FaceSearch, error) {
	own, err := n.rep.Registry.FaceSearch()
	if h := n.Home(); err == nil && !own.Off && h != nil && h.FaceSearch.Off {
		return h.FaceSearch, nil
	}
	return own, err
}

// Linked reports whether this edge post's home answered the last time that it was asked.
func (n *Node) Linked() bool { return n.puller.Linked() }

// MoveHome has this edge post ask its home at other addresses, HOST:PORT, from here on. The
// result says what is wrong with them; the error wraps watchlist.ErrNotFound where this cluster is
// no edge post any more.
func (n *Node) MoveHome(ctx context.Context, actor string, addresses []string) (command.Result, error) {
	return n.puller.MoveHome(ctx, actor, addresses)
}

// TellHome sends findings to this post's home and gives its result for each. The error wraps
// watchlist.ErrNotFound when the home removed this post long ago and takes none any more.
func (n *Node) TellHome(ctx context.Context, a command.Adjudicate) (command.Result, error) {
	h := n.Home()
	if h == nil {
		return command.Result{}, watchlist.ErrNotFound
	}
	if !h.Removed && !n.puller.Linked() { // one that was removed asks for nothing more
		return command.Result{}, watchlist.ErrNoLeader // a packet costs the link something
	}
	return feedpull.Tell(ctx, h, a, feedpull.Options{Logger: n.log})
}

// HomeEpoch is the epoch of the feed that this edge post has from its home, 0 for none. It rises
// when the home was restored from a backup or has lost the end of its log, and with that findings
// that it had taken.
func (n *Node) HomeEpoch() uint64 {
	for _, r := range n.rep.FSM.Received() {
		if r.Origin != n.id.Setup.Origin.Country {
			continue
		}
		if t, err := feed.DecodeRatchet(r.Ratchet); err == nil {
			return t.Epoch
		}
	}
	return 0
}

// ToldHome is the HomeEpoch that was last given to NoteToldHome. Without any it is the first one, in
// which a home has lost nothing.
func (n *Node) ToldHome() uint64 {
	b, err := os.ReadFile(n.dir.IdentityFile(datadir.ToldHomeFile))
	if err != nil {
		return 1
	}
	epoch, err := strconv.ParseUint(string(b), 10, 64)
	if err != nil {
		return 1 // what is sent twice counts once
	}
	return epoch
}

// NoteToldHome notes durably that the home has, in an epoch of its feed, all that was found here
// before that.
func (n *Node) NoteToldHome(epoch uint64) error {
	return durable.WriteFile(n.dir.IdentityFile(datadir.ToldHomeFile), strconv.AppendUint(nil, epoch, 10), 0o600)
}

// listsAtHome says how old the partners' lists are that this post has from its home.
func (n *Node) listsAtHome() []watchlist.PartnerAge {
	h := n.Home()
	if h.Removed {
		return nil
	}
	now, known := n.cfg.Now().UnixMilli(), true
	for _, r := range n.rep.FSM.Received() {
		if r.Origin == n.id.Setup.Origin.Country {
			now, known = n.listNow(&r) // what the home says is as old as its own list, or older
		}
	}
	out := make([]watchlist.PartnerAge, len(h.Lists))
	for i, l := range h.Lists {
		out[i] = ageAt(&registry.Received{Origin: l.Origin, VerifiedAt: l.VerifiedAt, Due: l.Due, Quarantine: registry.ReceivedMark{Reason: l.Quarantine}}, now, known)
		// The post hears of a newer one only every now and then.
		out[i].Late = out[i].Late && out[i].AgeMillis > unheard.Milliseconds()
	}
	return out
}

// unheard is how old a partner's list may be at a post that hears of it in time.
const unheard = 30 * time.Minute

// homeFile fetches a piece of a photo, of an entry if it is known which, or of a calibration
// file from this post's home.
func (n *Node) homeFile(ctx context.Context, id watchlist.BlobID, of watchlist.EntryID, offset int) ([]byte, int, error) {
	h := n.Home()
	if h == nil || h.Removed || !n.puller.Linked() {
		return nil, 0, watchlist.ErrNoLeader
	}
	return feedpull.File(ctx, h, id, of, offset, feedpull.Options{Logger: n.log})
}

// fromHome makes the stamp of an edge post tell of its home's list, which the post's own
// log says nothing of: how old it is, and whether the home answers.
func (n *Node) fromHome(s *watchlist.ListStamp) {
	if n.Home() == nil {
		return
	}
	own, age := n.id.Setup.Origin.Country, unknownAge.Milliseconds()
	s.Partners = slices.DeleteFunc(s.Partners, func(p watchlist.PartnerAge) bool {
		if p.Origin != own {
			return false
		}
		age = p.AgeMillis
		return p.Quarantine == "" && p.Unusable == 0 // else it needs a word of its own
	})
	s.Partners = append(s.Partners, n.listsAtHome()...)
	s.AgeMillis, s.Connected = max(s.AgeMillis, age), s.Connected && n.puller.Linked() && heard(n.rep.FSM.Received(), own, n.Now())
}

// lastStamp is the time of the last command. At an edge post whose clock is behind it is that of
// the newest list that its home has signed: no other clock is at hand.
func (n *Node) lastStamp() (int64, error) {
	last, err := n.rep.Registry.Clock()
	if err == nil && n.Home() != nil {
		last = stampOfHome(last, n.cfg.Now().UnixMilli(), n.rep.FSM.Received(), n.id.Setup.Origin.Country)
	}
	return last, err
}

// stampOfHome is last, or when the home signed the list in all, if wall contradicts that.
func stampOfHome(last, wall int64, all []registry.Received, own watchlist.Country) int64 {
	for _, r := range all {
		if r.Origin == own && wrongClock(wall, r.VerifiedAt) {
			last = max(last, r.VerifiedAt)
		}
	}
	return last
}

// stampAtPost is the time to stamp a command of an edge post with: wall, or now where the home's
// list contradicts wall. What begins there then ends in time, and a clock that is set right is no
// jump ahead of the last command.
func stampAtPost(wall int64, all []registry.Received, own watchlist.Country, now func() time.Time) int64 {
	if stampOfHome(0, wall, all, own) == 0 {
		return wall
	}
	return max(wall, now().UnixMilli())
}

// silence is how long a home that answers may have signed nothing new: it does each minute
// while it has a leader. A post on a slow link asks again after some minutes of a long list.
const silence = 10 * time.Minute

// heard reports whether the home has signed something new lately. One that has not is cut off
// itself, and passes no alert on to the second line.
func heard(list []registry.Received, own watchlist.Country, now time.Time) bool {
	return slices.ContainsFunc(list, func(r registry.Received) bool {
		return r.Origin == own && now.Sub(time.UnixMilli(r.HeardAt)) < silence
	})
}
