package upstream

import (
	"context"
	"errors"
	"net/http"
	mutex "sync" // a type of this package is called sync
	"time"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// witnessEvery is how often a partner is asked what it shows to all of its partners.
const witnessEvery = 10 * time.Minute

// witnessAgain is when it is asked again if it can't say yet.
const witnessAgain = 15 * time.Second

// rumours are the logs of heads that partners say they were shown, by whose log it is and who
// says so. They are compared when that country is asked next. It is safe for concurrent use.
type rumours struct {
	mu   mutex.Mutex
	said map[watchlist.Country]map[watchlist.Country][]byte
}

func (r *rumours) add(about, by watchlist.Country, heads []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.said == nil {
		r.said = map[watchlist.Country]map[watchlist.Country][]byte{}
	}
	if r.said[about] == nil {
		r.said[about] = map[watchlist.Country][]byte{}
	}
	r.said[about][by] = heads
}

func (r *rumours) take(about watchlist.Country) map[watchlist.Country][]byte {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := r.said[about]
	delete(r.said, about)
	return out
}

// witness compares what the partner shows here with what it shows to all. A node that can't
// say is asked again later: how long ago it was is in the status.
func (f *follower) witness(ctx context.Context) error {
	k, err := f.in.kept()
	if err != nil || f.home || !k.agrees() || time.Since(f.witnessed) < f.every {
		return err
	}
	f.witnessed = time.Now()
	last := feed.Heads{}
	if h := k.Heads; h != nil {
		last = feed.Heads{Epoch: h.Epoch, Size: h.Size, Root: h.Root}
	}
	own, err := registry.Border.Get(f.in.c.Registry())
	if err != nil {
		return err
	}
	q, err := received.Verified(own, &k.Received, k.r)
	if err != nil {
		return err
	}
	b, err := q.Encode()
	if err != nil {
		return err
	}
	if b, err = f.c.ask(ctx, http.MethodPost, "witness", b, maxSmall); err != nil {
		f.log.Debug("the partner does not say what it shows to all", "error", err)
		f.witnessed = f.witnessed.Add(min(f.every, witnessAgain) - f.every)
		return nil
	}
	w, err := feed.DecodeWitness(b)
	if err != nil {
		return err
	}
	h, err := w.Check(k.r, last)
	switch feed.ReasonOf(err) {
	case "":
	case feed.BadSignature, feed.KeyNotValid, feed.OldEpoch:
		// No contradiction that the country has signed: an epoch has just begun, or a node is behind.
		f.log.Debug("what the partner shows to all is of another epoch", "error", err)
		f.witnessed, f.certAt = f.witnessed.Add(min(f.every, witnessAgain)-f.every), time.Time{}
		return nil
	default:
		return f.split(ctx, err, "", w.Note)
	}
	if err != nil {
		return err
	}
	seen := command.HeadsSeen{Origin: f.in.origin, Note: w.Note, Proof: feed.JoinHashes(w.Proof)}
	for by, heads := range f.heard.take(f.in.origin) {
		same, err := f.same(ctx, &k, h, heads)
		if err != nil {
			if err := f.split(ctx, err, by, heads); err != nil {
				return err
			}
		} else if same {
			seen.With = append(seen.With, by)
		}
	}
	// A refusal: another node of this cluster was faster.
	if _, err := f.in.propose(ctx, seen); err != nil && feed.ReasonOf(err) == "" {
		return err
	}
	return f.listen(w.Others)
}

// same compares the log that another partner was shown. It is false when that can't be told
// now, and an error is a contradiction that the country has signed.
func (f *follower) same(ctx context.Context, k *kept, here feed.Heads, heads []byte) (bool, error) {
	there, err := k.r.OpenHeads(heads)
	if err != nil || there.Epoch != here.Epoch {
		return false, nil // whoever says so proves nothing
	}
	small, large := there, here
	if there.Size > here.Size {
		small, large = here, there
	}
	var proof [][]byte
	if small.Size < large.Size {
		a, err := f.get(ctx, maxSmall, "witness/proof?epoch=%d&from=%d&to=%d", here.Epoch, small.Size, large.Size)
		if err != nil {
			return false, nil // a node that is behind; it is asked again
		}
		if proof, err = feed.SplitHashes(a.body); err != nil {
			return false, err
		}
	}
	return true, large.Continues(small, proof)
}

// split records a contradiction, once.
func (f *follower) split(ctx context.Context, err error, by watchlist.Country, other []byte) error {
	var r *feed.Rejection
	if !errors.As(err, &r) {
		return err
	}
	f.log.Error("a country shows different histories to its partners, or takes back what it has shown: compare 'vigie partner show' with the others by voice",
		"event", "feed_split_view", "reason", string(r.Reason), "detail", r.Detail, "other", string(by))
	_, perr := f.in.propose(ctx, command.HeadsSeen{Origin: f.in.origin, Reason: string(r.Reason), Detail: r.Detail, By: by, Other: other})
	return perr
}

// listen keeps what the partner was shown by countries that this cluster follows too.
func (f *follower) listen(others [][]byte) error {
	var all []registry.Received
	err := f.in.view(func(v *registry.View) (err error) {
		all, err = registry.ReceivedFeeds.List(v)
		return err
	})
	for _, k := range all {
		r, rerr := feed.DecodeRatchet(k.Ratchet)
		if k.Removed != nil || k.Feed == "" || rerr != nil || k.Origin == f.in.origin {
			continue
		}
		for _, heads := range others {
			if _, err := r.OpenHeads(heads); err == nil {
				f.heard.add(k.Origin, f.in.origin, heads)
			}
		}
	}
	return err
}
