package feedserve

import (
	"cmp"
	"encoding/binary"
	"errors"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"

	"golang.org/x/mod/sumdb/note"
)

// dueAfter is how long after one checkpoint the next is promised, in milliseconds: five
// heartbeats.
const dueAfter = 5 * int64(heartbeat/time.Millisecond)

// problem is a refusal that the partner is told: a status and a word.
type problem struct {
	status int
	word   string
}

func (p *problem) Error() string { return p.word }

// The refusals, as docs/feed-format.md lists them.
var (
	errNoFeed       = &problem{404, "no_feed"}
	errBehind       = &problem{409, "behind"}
	errOtherEpoch   = &problem{409, "other_epoch"}
	errMovedOn      = &problem{410, "moved_on"}
	errBadRequest   = &problem{400, "bad_request"}
	errRemoved      = &problem{410, "removed"}
	errStolen       = &problem{410, "removed_stolen"}
	errRetiredKey   = &problem{403, "retired_key"}
	errNoFile       = &problem{404, "no_file"}
	errNotCertified = &problem{503, "not_certified"}
	errUnfinished   = &problem{503, "busy"}
	errReturnDue    = &problem{409, "return_due"}
	errHandIn       = &problem{409, "hand_in"}
	errClockAhead   = &problem{409, "clock_ahead"}
	errForgotten    = &problem{410, "forgotten"}
)

// Explain gives what an error of Export means to the caller's own users.
func Explain(err error) error {
	switch {
	case errors.Is(err, errNoFeed):
		return watchlist.ErrNotFound
	case errors.Is(err, errHeldBack):
		return errExportHeldBack
	case errors.Is(err, errBehind):
		return watchlist.ValidationError{{Pointer: "/from", Code: "out_of_range", Detail: "the feed has fewer steps than that"}}
	case errors.Is(err, errForgotten):
		return watchlist.ValidationError{{Pointer: "/from", Code: "out_of_range", Detail: "steps that the partner has had for a quarter of a year are forgotten here: write the whole list, for a pairing that begins anew"}}
	case errors.Is(err, errNotCertified):
		return watchlist.ValidationError{{Pointer: "", Code: "required", Detail: "no certificate of the country's offline keys is good for this feed: see 'vigie country show'"}}
	case errors.Is(err, errUnfinished):
		return watchlist.ValidationError{{Pointer: "", Code: "not_allowed", Detail: "not every record was looked at since the partner was added, or since the sharing policy changed: try once more in some seconds"}}
	}
	return err
}

// maxRevocations is how many records one revocation set names: some seconds of a slow
// link. Who is told of more asks again. Only a test changes it.
var maxRevocations = 1 << 14

// moment is a feed at one moment: all that is made of one belongs together. It must be
// closed.
type moment struct {
	v     *registry.View
	f     registry.Feed
	m     *mirror
	codec *feed.Codec
	// trim says which of the first leaves are forgotten.
	trim registry.FeedTrim
	// policy is the one in force while the feed still has to look at records again since
	// it changed, else nil: what was published goes by it already.
	policy *sharing.Policy
	// held tells that something was left out by it: leaves will say so.
	held bool
}

// newMoment brings a mirror to the present state of a feed.
func newMoment(reg *registry.Store, codec *feed.Codec, id feed.ID, m *mirror) (*moment, error) {
	v, err := reg.View()
	if err != nil {
		return nil, err
	}
	f, err := v.Feed(id)
	switch {
	case f.Ended || errors.Is(err, watchlist.ErrNotFound):
		err = errNoFeed
	case err != nil:
	case f.LogID() != m.log:
		err = errUnfinished // The feed has just moved to another log.
	default:
		err = m.follow(v, &f)
	}
	n := &moment{v: v, f: f, m: m, codec: codec}
	if err == nil {
		n.trim, err = v.FeedTrim(&f)
	}
	if err != nil {
		return nil, errors.Join(err, v.Close())
	}
	if f.Walk != "" && f.Former != nil {
		n.policy = &sharing.Policy{}
	} else if f.Walk != "" && f.ID.Post() == "" {
		if n.policy, err = policyOf(v); err != nil {
			return nil, errors.Join(err, v.Close())
		}
	}
	return n, nil
}

// policyOf is the sharing policy in force; without one nothing is shared.
func policyOf(v *registry.View) (*sharing.Policy, error) {
	list, err := registry.SharingDecisions.List(v)
	if err != nil || len(list) == 0 {
		return &sharing.Policy{}, err
	}
	return &list[len(list)-1].Policy, nil
}

func (n *moment) close() error { return n.v.Close() }

// feedTo finds the feed to a recipient, named as by feed.ID.To.
func feedTo(v *registry.View, to string) (registry.Feed, error) {
	list, err := registry.Feeds.List(v)
	if err != nil {
		return registry.Feed{}, err
	}
	return findFeedTo(list, to)
}

func findFeedTo(list []registry.Feed, to string) (registry.Feed, error) {
	i := slices.IndexFunc(list, func(f registry.Feed) bool { return f.ID.To() == to && !f.Ended })
	if i < 0 {
		return registry.Feed{}, errNoFeed
	}
	return list[i], nil
}

// signer gives the online key that the certificate in force allows to sign this feed.
func (n *moment) signer() (note.Signer, []byte, error) {
	b, err := n.border()
	if errors.Is(err, watchlist.ErrNotFound) || err == nil && b.Serial == 0 || n.f.Keys.Epoch != n.f.Epoch {
		return nil, nil, errNotCertified
	} else if err != nil {
		return nil, nil, err
	}
	cert, err := feed.ParseRequest(b.Certificate)
	if err != nil {
		return nil, nil, err
	}
	for _, key := range cert.Covering(n.f.Epoch, n.f.Size, n.f.Issued) {
		for _, s := range b.Signers {
			if s.Verifier == key {
				signer, err := note.NewSigner(s.Secret)
				return signer, b.Certificate, err
			}
		}
	}
	return nil, nil, errNotCertified
}

// border is what the recipient knows this cluster by.
func (n *moment) border() (watchlist.Border, error) {
	if n.f.ID.Post() != "" {
		return registry.EdgeBorder.Get(n.v)
	}
	return registry.Border.Get(n.v)
}

// certificate is the one in force, whatever it is still good for: partners learn from it
// which keys are revoked.
func (n *moment) certificate() ([]byte, error) {
	b, err := n.border()
	if err == nil && b.Serial == 0 {
		err = errNotCertified
	}
	return b.Certificate, err
}

// checkpoint signs the feed as it stands. Its times are stamped ones.
func (n *moment) checkpoint() ([]byte, error) {
	if n.f.Opening {
		return nil, errUnfinished
	}
	signer, _, err := n.signer()
	if err != nil {
		return nil, err
	}
	if err := n.checkSettled(); err != nil {
		return nil, err
	}
	root, err := n.m.tree.Root()
	if err != nil {
		return nil, err
	}
	n.m.noteTable()
	return feed.Checkpoint{
		Feed: n.f.ID, Size: n.f.Size, Root: root, Epoch: n.f.Epoch, Fork: n.f.Fork, State: n.m.live.Root(), Live: n.f.Live,
		Policy: n.f.Policy, Oldest: n.trim.Size, Index: n.f.Index, Issued: n.f.Issued, Due: n.f.Issued + dueAfter,
	}.Sign(signer)
}

// key gives the wrapped content key behind its generation.
func (n *moment) key() ([]byte, error) {
	if n.f.Keys.Epoch != n.f.Epoch {
		return nil, errNotCertified
	}
	if err := n.checkSettled(); err != nil {
		return nil, err
	}
	k, err := n.v.FeedLeaf(&n.f, n.f.KeyAt)
	if err != nil {
		return nil, err
	}
	return append(binary.BigEndian.AppendUint32(nil, n.f.Keys.Generation), k.Wrapped...), nil
}

// proof is that of the first to leaves beginning with the first from.
func (n *moment) proof(from, to uint64) ([][]byte, error) {
	if from > to || to > n.f.Size {
		return nil, errBehind
	}
	if from > 0 && from < n.trim.Size {
		if registry.HasMoved(n.f.ID, n.f.Fork) && from < n.f.Entered {
			return nil, nil // The post counts the leaves of its former log, from which there is no proof in any case.
		}
		return nil, errForgotten
	}
	return feed.Consistency(n.m.tree, from, to)
}

// frame gives the frame of the leaves from one on, up to the next multiple of 256 or to
// size, and where it ends.
func (n *moment) frame(from, size uint64) (b []byte, end uint64, err error) {
	if size > n.f.Size {
		return nil, 0, errBehind
	}
	if from >= size {
		return nil, 0, errBadRequest
	}
	if from < n.trim.Size {
		return nil, 0, errForgotten
	}
	end = min((from/feed.FrameLeaves+1)*feed.FrameLeaves, size)
	items := make([]feed.Item, 0, end-from)
	for k, err := range n.v.FeedLeaves(&n.f, from) {
		if err != nil {
			return nil, 0, err
		}
		it, err := n.item(k)
		if err != nil {
			return nil, 0, err
		}
		if items = append(items, it); uint64(len(items)) == end-from {
			break
		}
	}
	b, err = n.codec.Frame(n.f.ID, n.f.Epoch, from, items, n.f.Keys.Generation, n.f.Keys.Content)
	return b, end, err
}

// item puts a leaf together with the record that it shows.
func (n *moment) item(k feed.Kept) (feed.Item, error) {
	if !k.Live() {
		return k.Item(nil, nil)
	}
	if k.Leaf.Kind == feed.KindHit {
		h, err := registry.HitReports.Get(n.v, watchlist.AdjudicationID(k.Leaf.Record))
		if err != nil {
			return feed.Item{}, err
		}
		return k.HitItem(&h)
	}
	if k.Leaf.Kind == feed.KindReport {
		r, err := n.v.Report(watchlist.ReportID(k.Leaf.Record))
		if err != nil {
			return feed.Item{}, err
		}
		if !n.shows(k, func(p *sharing.Policy, to sharing.Recipient) sharing.View { return sharing.DecideReport(p, to, r) }) {
			return feed.Elide(k.Hash), nil
		}
		return k.Item(nil, r)
	}
	e, err := n.v.Entry(watchlist.EntryID(k.Leaf.Record))
	if err != nil {
		return feed.Item{}, err
	}
	if !n.shows(k, func(p *sharing.Policy, to sharing.Recipient) sharing.View { return sharing.Decide(p, to, e) }) {
		return feed.Elide(k.Hash), nil
	}
	return k.Item(e, nil)
}

// shows reports whether the partner may still see what a leaf shows. A stricter policy
// holds from its first moment, also for records that the feed has not looked at again.
func (n *moment) shows(k feed.Kept, decide func(*sharing.Policy, sharing.Recipient) sharing.View) bool {
	shown := k.Leaf.Groups
	if k.Extras.Has(feed.ExtraObjects) {
		shown |= sharing.Objects
	}
	if n.policy == nil || decide(n.policy, sharing.Recipient{Kind: sharing.Partner, Country: n.f.Country}).Groups.Has(shown) {
		return true
	}
	n.held = true
	return false
}

// size is how many leaves there are, and one more when some are known to follow.
func (n *moment) size() uint64 {
	if n.held {
		return n.f.Size + 1
	}
	return n.f.Size
}

// bucket gives one bucket as of a size; ok is false when it has changed since, or is
// about to.
func (n *moment) bucket(b int, size uint64) (box []byte, ok bool, err error) {
	if n.m.touched[b] > size {
		return nil, false, nil
	}
	ids := n.m.live.Records(b)
	items := make([]feed.Item, 0, len(ids))
	for _, id := range ids {
		at, known, err := n.v.FeedRecord(&n.f, id)
		if err != nil || !known {
			return nil, false, cmp.Or(err, errMirror)
		}
		k, err := n.v.FeedLeaf(&n.f, at)
		if err != nil {
			return nil, false, err
		}
		it, err := n.item(k)
		if err != nil || it.Leaf == nil {
			return nil, false, err
		}
		items = append(items, it)
	}
	box, err = n.codec.Bucket(n.f.ID, n.f.Epoch, size, b, items, n.f.Keys.Generation, n.f.Keys.Content)
	return box, err == nil, err
}
