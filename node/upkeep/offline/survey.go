package offline

import (
	"context"
	"crypto/x509"
	"errors"
	"net/http"
	"sync"
	"time"

	"vigie/cluster"
	"vigie/cluster/member"
	"vigie/cluster/member/transport"
	"vigie/cluster/store/datadir"
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// surveyPatience is what a member has to answer in, on top of ten heartbeats: one that is
// only busy must not be given up.
const surveyPatience = 15 * time.Second

// surveyed is what a member said to a node that does not run.
type surveyed struct {
	member watchlist.Member
	end    cluster.LogEnd
	err    error // no answer
}

// silent reports whether the member did not answer at all. One that answers and
// refuses lives.
func (s surveyed) silent() bool {
	var ce *transport.CallError
	return errors.As(s.err, &ce) && !s.refusedUs()
}

// refusedUs reports whether the member broke the handshake off: it does not count
// this node among the members any more.
func (s surveyed) refusedUs() bool { return s.err != nil && member.IsRefusal(s.err) }

// errDistrusted: a member is there, and can't be asked, since this node does not take its
// certificate.
var errDistrusted = errors.New("this node does not take its certificate: look at this machine's clock")

// survey asks all other members, at once, in the name of a node that does not run.
func survey(
	ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity, reg member.Registry,
) (out []surveyed, err error) {
	b, err := member.LoadDirectory(dir, reg, id.Node, cfg.Moved)
	if err != nil {
		return nil, err
	}
	// It only dials; the port is never served.
	t, err := transport.Listen(ctx, transport.Config{
		Listen: "127.0.0.1:0", Dial: cfg.Dial, Self: id.Node, Cluster: id.Cluster,
		Authorities: func() []*x509.Certificate { return id.Authorities().Certificates() }, Certificate: id.Certificate,
		Directory: b, Control: http.NotFoundHandler(), Join: http.NotFoundHandler(), Logger: cfg.Logger, Now: cfg.Now,
	})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, t.Close()) }()
	others := b.Others()
	out = make([]surveyed, len(others))
	var wg sync.WaitGroup
	for i, m := range others {
		wg.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, 10*cfg.Profile.Heartbeat()+surveyPatience)
			defer cancel()
			out[i].member = m
			body, err := transport.RoundTrip(ctx, t.Client(), http.MethodPost, m.ID, cluster.PathLogEnd, nil, transport.MaxReply)
			if err == nil {
				err = transport.Decode(body, &out[i].end)
			}
			out[i].err = err
			if out[i].silent() && proves(ctx, t, m.ID) {
				out[i].err = errDistrusted
			}
		})
	}
	wg.Wait()
	return out, nil
}

// proves reports whether a member is there and has its pinned key, whatever this node holds of its
// certificate: that has ended by a clock which is ahead, and may be of an authority that this node
// has not heard of.
func proves(ctx context.Context, t *transport.Transport, id watchlist.NodeID) bool {
	client, done := t.PinnedClient()
	defer done()
	_, err := transport.RoundTrip(ctx, client, http.MethodPost, id, upkeep.PathAuthority, nil, transport.MaxReply)
	return !errors.As(err, new(*transport.CallError))
}
