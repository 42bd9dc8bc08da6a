package upstream

import (
	"context"
	"errors"
	"os"
	"slices"
	"strconv"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/internal/durable"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// FaceSearch returns the switch for face search that applies here. At an edge post, face search is off if either the
// post or its home has turned it off.
func (s *Service) FaceSearch() (watchlist.FaceSearch, error) {
	own, err := s.Cluster.Registry().FaceSearch()
	if h := s.home(); err == nil && !own.Off && h != nil && h.FaceSearch.Off {
		return h.FaceSearch, nil
	}
	return own, err
}

// TellHome sends findings to this edge post's home and returns the home's result for each. The error wraps
// watchlist.ErrNotFound if the home removed this post long ago and no longer takes its findings.
func (s *Service) TellHome(ctx context.Context, a command.Adjudicate) (command.Result, error) {
	h := s.home()
	if h == nil {
		return command.Result{}, watchlist.ErrNotFound
	}
	if !h.Removed && !s.puller.Linked() { // a removed post no longer pulls, so it is never linked
		return command.Result{}, watchlist.ErrNoLeader // do not spend traffic on a link that is down
	}
	r, err := Tell(ctx, h, a, PullOptions{Logger: s.Log})
	return r, errors.Join(err, s.puller.NoteRemoval(ctx, err))
}

// SendAttachment hands the attachment of a referral to this edge post's home. The error is watchlist.ErrNoLeader while
// the link is down.
func (s *Service) SendAttachment(ctx context.Context, a *watchlist.Attachment) error {
	h := s.home()
	if h == nil || h.Removed || !s.puller.Linked() {
		return watchlist.ErrNoLeader
	}
	return SendAttachment(ctx, h, a, PullOptions{Logger: s.Log})
}

// AskRecords asks this edge post's home for the post's records. The error is watchlist.ErrNoLeader while the link is down.
func (s *Service) AskRecords(ctx context.Context, q feedserve.RecordsQuery) (feedserve.RecordsPage, error) {
	h := s.home()
	if h == nil || h.Removed || !s.puller.Linked() {
		return feedserve.RecordsPage{}, watchlist.ErrNoLeader
	}
	return AskRecords(ctx, h, q, PullOptions{Logger: s.Log})
}

// ReturnCopies hands one part of this edge post's copies to its restored home.
func (s *Service) ReturnCopies(ctx context.Context, part command.PostReturn) error {
	h := s.home()
	if h == nil || h.Removed {
		return watchlist.ErrNoLeader
	}
	return s.puller.ReturnCopies(ctx, h, part)
}

// AskCorrection asks this edge post's home for its correction of a traveller. The error is watchlist.ErrNoLeader while the link is down.
func (s *Service) AskCorrection(ctx context.Context, record watchlist.AdjudicationID) (feedserve.HomeCorrection, error) {
	h := s.home()
	if h == nil || h.Removed || !s.puller.Linked() {
		return feedserve.HomeCorrection{}, watchlist.ErrNoLeader
	}
	return s.puller.AskCorrection(ctx, h, record)
}

// AskTraveller is like AskCorrection, for the attachment of a record that this post's former machine made.
func (s *Service) AskTraveller(ctx context.Context, record watchlist.AdjudicationID) (feedserve.HomeCorrection, error) {
	h := s.home()
	if h == nil || h.Removed || !s.puller.Linked() {
		return feedserve.HomeCorrection{}, watchlist.ErrNoLeader
	}
	return s.puller.AskTraveller(ctx, h, record)
}

// HomeEpoch returns the epoch of the feed from this edge post's home, or 0. The epoch rises when the home is restored
// from a backup or loses the end of its log, and may thereby have lost findings.
func (s *Service) HomeEpoch() uint64 {
	for _, r := range s.Cluster.Replica.FSM.Received() {
		if r.Origin != s.Country {
			continue
		}
		if t, err := feed.DecodeRatchet(r.Ratchet); err == nil {
			return t.Epoch
		}
	}
	return 0
}

// ToldHome returns the epoch last given to NoteToldHome. The default is 1, the epoch in which a home has lost nothing.
func (s *Service) ToldHome() uint64 {
	b, err := os.ReadFile(s.Dir.IdentityFile(datadir.ToldHomeFile))
	if err != nil {
		return 1
	}
	epoch, err := strconv.ParseUint(string(b), 10, 64)
	if err != nil {
		return 1 // sending a finding twice is harmless
	}
	return epoch
}

// NoteToldHome durably records that the home, in this epoch of its feed, has all earlier findings of this post.
func (s *Service) NoteToldHome(epoch uint64) error {
	return durable.WriteFile(s.Dir.IdentityFile(datadir.ToldHomeFile), strconv.AppendUint(nil, epoch, 10), 0o600)
}

// relayedAges returns the ages of the partners' lists that this edge post receives through its home.
func (s *Service) relayedAges() []watchlist.PartnerAge {
	h := s.home()
	if h.Removed {
		return nil
	}
	now, known := s.Wall().UnixMilli(), true
	for _, r := range s.Cluster.Replica.FSM.Received() {
		if r.Origin == s.Country {
			now, known = s.listNow(&r) // the home's report is at least as old as the home's own list
		}
	}
	out := make([]watchlist.PartnerAge, len(h.Lists))
	for i, l := range h.Lists {
		mark := registry.ReceivedMark{Reason: l.Quarantine}
		out[i] = ageAt(&registry.Received{Origin: l.Origin, VerifiedAt: l.VerifiedAt, Due: l.Due, Quarantine: mark}, now, known)
		// The home reports a newer list only now and then.
		out[i].Late = out[i].Late && out[i].AgeMillis > relayDelay.Milliseconds()
	}
	return out
}

// relayDelay is how old a relayed list may be before it counts as late.
const relayDelay = 30 * time.Minute

// homePiece fetches a piece of a photo or calibration file from the home. of is the photo's entry, if known.
func (s *Service) homePiece(ctx context.Context, id watchlist.BlobID, of watchlist.EntryID, offset int) ([]byte, int, error) {
	h := s.home()
	if h == nil || h.Removed || !s.puller.Linked() {
		return nil, 0, watchlist.ErrNoLeader
	}
	return File(ctx, h, id, of, offset, PullOptions{Logger: s.Log})
}

// AdjustStamp makes an edge post's stamp describe the home's list: its age, and whether the home answers. The post's
// own log says nothing about either. Other nodes' stamps stay unchanged.
func (s *Service) AdjustStamp(st *watchlist.ListStamp) {
	if s.home() == nil {
		return
	}
	own, age := s.Country, clock.UnknownAge.Milliseconds()
	st.Partners = slices.DeleteFunc(st.Partners, func(p watchlist.PartnerAge) bool {
		if p.Origin != own {
			return false
		}
		age = p.AgeMillis
		isInDoubt := p.Late && age == clock.UnknownAge.Milliseconds()
		return p.Quarantine == "" && p.Unusable == 0 && !isInDoubt // a list with a problem keeps its own item
	})
	st.Partners = append(st.Partners, s.relayedAges()...)
	st.AgeMillis = max(st.AgeMillis, age)
	if since := s.home().UnconfirmedAt; since != 0 {
		st.AgeMillis = max(st.AgeMillis, s.Now().UnixMilli()-since) // Nobody who was listed since then is found here.
	}
	st.Connected = st.Connected && s.puller.Linked() && heardLately(s.Cluster.Replica.FSM.Received(), own, s.Now())
	st.Incomplete = s.lacksHomeList()
}

// listJudgement is received.IsIncomplete for one state of the home's feed. The state machine replaces a state and never changes one.
type listJudgement struct {
	of           *registry.Received
	isIncomplete bool
}

// lacksHomeList reports whether this edge post has not yet got its home's whole list. Every request asks, so the feed's ratchet
// is decoded once for each state.
func (s *Service) lacksHomeList() bool {
	lists := s.Cluster.Replica.FSM.Received()
	at := slices.IndexFunc(lists, func(r registry.Received) bool { return r.Origin == s.Country })
	if at < 0 {
		return true
	}
	judged := s.homeList.Load()
	if judged == nil || judged.of != &lists[at] {
		ratchet, err := feed.DecodeRatchet(lists[at].Ratchet)
		judged = &listJudgement{of: &lists[at], isIncomplete: err != nil || received.IsIncomplete(&lists[at], ratchet)}
		s.homeList.Store(judged)
	}
	return judged.isIncomplete
}

// LastStamp returns the time of the last command, in Unix milliseconds. At an edge post whose clock is behind, it
// returns when the home signed its newest list, because no other clock is available.
func (s *Service) LastStamp() (int64, error) {
	last, err := s.Cluster.Registry().Clock()
	if err == nil && s.followsHome() {
		last = stampOfHome(last, s.Wall().UnixMilli(), s.Cluster.Replica.FSM.Received(), s.Country)
	}
	return last, err
}

// stampOfHome raises last to the time at which the home signed its list, if wall contradicts that time.
func stampOfHome(last, wall int64, all []registry.Received, own watchlist.Country) int64 {
	for _, r := range all {
		if r.Origin == own && clock.Contradicts(wall, r.VerifiedAt) {
			last = max(last, r.VerifiedAt)
		}
	}
	return last
}

// CommandTime returns the time with which to stamp a command, given the machine's time wall, in Unix milliseconds.
func (s *Service) CommandTime(wall int64) int64 {
	if !s.followsHome() {
		return wall
	}
	return stampAtPost(wall, s.Cluster.Replica.FSM.Received(), s.Country, s.Now)
}

// stampAtPost returns wall, or now if the home's list contradicts wall. What begins at the post then expires on time,
// and correcting the clock does not look like a jump.
func stampAtPost(wall int64, all []registry.Received, own watchlist.Country, now func() time.Time) int64 {
	if stampOfHome(0, wall, all, own) == 0 {
		return wall
	}
	return max(wall, now().UnixMilli())
}

// maxSilence is how long a home may sign nothing new. A home with a leader signs every minute, but a post on a slow
// link may need several minutes for a long list.
const maxSilence = 10 * time.Minute

// heardLately reports whether the home has signed anything within maxSilence. A home that has not is itself cut off,
// and cannot pass alerts to the second line.
func heardLately(list []registry.Received, own watchlist.Country, now time.Time) bool {
	return slices.ContainsFunc(list, func(r registry.Received) bool {
		return r.Origin == own && now.Sub(time.UnixMilli(r.HeardAt)) < maxSilence
	})
}
