package feedserve

import (
	"errors"
	"io"
	"net/http"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

const (
	// maxQuestion is the most bytes of a WitnessRequest: two notes.
	maxQuestion = 64 << 10
	// cosignEvery is how often a cosignature is noted while the feed goes on.
	cosignEvery = 10 * time.Minute
)

// serveWitness tells a partner what this country shows to all, and takes its signature under
// what it has verified.
func (s *Server) serveWitness(w http.ResponseWriter, req *http.Request, g guest, _ *held) error {
	b, err := io.ReadAll(http.MaxBytesReader(w, req.Body, maxQuestion))
	if err != nil {
		return errBadRequest
	}
	q, err := feed.DecodeWitnessRequest(b)
	if err != nil {
		return errBadRequest
	}
	var out []byte
	var signed *command.FeedCosigned
	err = s.at(g.to, func(n *moment) error {
		a, err := n.witness(&q)
		if err != nil {
			return err
		}
		signed = n.cosigned(&q, cosignEvery)
		out, err = a.Encode()
		return err
	})
	if err == nil && signed != nil {
		if _, perr := s.cfg.Propose(req.Context(), command.New(g.to, *signed)); perr != nil {
			s.cfg.Logger.Debug("a partner's signature could not be noted", "partner", g.to, "error", perr) // it comes again
		}
	}
	if err != nil {
		return err
	}
	if _, err := w.Write(out); err != nil {
		s.cfg.Logger.Debug("a partner got no answer", "partner", g.to, "error", err)
	}
	return nil
}

// witness answers a partner. Until the log has this feed there is nothing to say.
func (n *moment) witness(q *feed.WitnessRequest) (w feed.Witness, err error) {
	l, err := n.v.HeadsLog()
	if errors.Is(err, watchlist.ErrNotFound) {
		return w, errUnfinished
	} else if err != nil {
		return w, err
	}
	i := slices.IndexFunc(l.Feeds, func(f registry.FeedHead) bool { return f.Feed == n.f.ID })
	if i < 0 || l.Epoch != n.f.Epoch || n.f.Former != nil {
		return w, errUnfinished
	}
	own := l.Feeds[i]
	w.Size, w.Root = own.Size, own.Root
	if w.Leaf, err = l.Leaf(); err != nil {
		return w, err
	}
	tree, err := n.v.HeadsTree(l.Epoch)
	if err != nil {
		return w, err
	}
	from := q.Heads
	if q.HeadsEpoch != l.Epoch {
		from = 0
	}
	if from > l.Size || q.HeadsEpoch > l.Epoch || q.Epoch == n.f.Epoch && q.Size > n.f.Size {
		return w, errBehind
	}
	if q.Epoch == n.f.Epoch && q.Size > 0 && min(own.Size, q.Size) < n.trim.Size {
		return w, errForgotten
	}
	if w.Proof, err = feed.Consistency(tree, from, l.Size); err != nil {
		return w, err
	}
	if w.Inclusion, err = feed.Inclusion(tree, l.Size-1, l.Size); err != nil {
		return w, err
	}
	w.FeedProof = [][]byte{}
	if q.Epoch == n.f.Epoch {
		if w.FeedProof, err = feed.Consistency(n.m.tree, min(own.Size, q.Size), max(own.Size, q.Size)); err != nil {
			return w, err
		}
	}
	signer, _, err := n.signer()
	if err != nil {
		return w, err
	}
	root, err := feed.FrontierRoot(l.Size, l.Frontier)
	if err != nil {
		return w, err
	}
	w.Note, err = feed.Heads{Origin: n.f.ID.Origin(), Epoch: l.Epoch, Size: l.Size, Root: root, Issued: l.At}.Sign(signer)
	if err != nil {
		return w, err
	}
	w.Others, err = n.others()
	return w, err
}

// others are the logs that third countries have shown here.
func (n *moment) others() ([][]byte, error) {
	out := [][]byte{}
	all, err := registry.ReceivedFeeds.List(n.v)
	for _, r := range all {
		if r.Removed == nil && r.Heads != nil && r.Origin != n.f.Country && len(r.Heads.Note) > 0 {
			out = append(out, r.Heads.Note)
		}
	}
	return out, err
}

// cosigned gives what is to be noted of a partner's signature, nil for nothing. One that does
// not hold is as good as none. every is how long a noted signature suffices.
func (n *moment) cosigned(q *feed.WitnessRequest, every time.Duration) *command.FeedCosigned {
	if len(q.Cosigned) == 0 {
		return nil
	}
	b, err := registry.Border.Get(n.v)
	if err != nil {
		return nil
	}
	p, err := registry.Partners.Get(n.v, n.f.Country)
	if err != nil {
		return nil
	}
	country := feed.Country{Threshold: p.Card.Threshold, Keys: p.Card.CountryKeys}
	if k, err := n.v.Received(n.f.Country); err == nil && k.Feed != "" {
		if r, err := feed.DecodeRatchet(k.Ratchet); err == nil {
			country = r.Country // it may have changed its offline keys since it was added
		}
	}
	keys := watchlist.Map(b.Signers, func(s watchlist.FeedSigner) string { return s.Verifier })
	c, err := feed.Cosigned(q.Cosigned, keys, q.Certificate, n.f.Country, country)
	if err != nil || c.Feed != n.f.ID || c.Epoch != n.f.Epoch || c.Size > n.f.Size {
		return nil
	}
	old := n.f.Cosigned
	if old != nil && (c.Size < old.Size || max(n.f.Issued-old.At, 0) < every.Milliseconds()) {
		return nil
	}
	return &command.FeedCosigned{Feed: string(n.f.ID), Size: c.Size, Note: q.Cosigned}
}

// headsProof shows that one size of the log continues another: partners that were shown
// different ones ask for it.
func headsProof(r *request, n *moment) (answer, error) {
	l, err := n.v.HeadsLog()
	if errors.Is(err, watchlist.ErrNotFound) {
		return answer{}, errBehind
	} else if err != nil {
		return answer{}, err
	}
	from, to := r.number("from"), r.number("to")
	if to > l.Size || l.Epoch != n.f.Epoch {
		return answer{}, errBehind
	}
	tree, err := n.v.HeadsTree(l.Epoch)
	if err != nil {
		return answer{}, err
	}
	p, err := feed.Consistency(tree, from, to)
	if err != nil {
		return answer{}, errBadRequest
	}
	return answer{body: feed.JoinHashes(p)}, nil
}
