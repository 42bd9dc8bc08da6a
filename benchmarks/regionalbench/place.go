package regionalbench

import (
	"cmp"
	"context"
	"errors"
	"net"
	"sync"
	"sync/atomic"

	"golang.org/x/time/rate"
)

// place is where a country's nodes live.
type place struct {
	// on runs a function there, nil for here.
	on func(func())
	// host is the address that partners reach the country at.
	host string
}

func (p place) do(f func()) {
	if p.on == nil {
		f()
		return
	}
	p.on(f)
}

// ground has places for countries and lays a link between two of them.
type ground interface {
	// place gives the n-th country's, from 1.
	place(n int) (place, error)
	// link leads from the partner at a to what the country at b serves at these addresses,
	// and gives the addresses to ask.
	link(a, b int, addresses []string) (link, []string, error)
	// String says in a few words what it is made of.
	String() string
	close() error
}

// link is the way between two countries.
type link interface {
	// slow limits both directions to so many kbit/s each; at first there is no limit.
	slow(kbit int) error
	// cut loses everything, until it is mended.
	cut(down bool) error
	// bytes counts what has passed, both directions together.
	bytes() (int64, error)
}

// errRights: there are no network namespaces for us.
var errRights = errors.New("network namespaces need Linux, root, and ip and tc")

// loopback is the ground where nothing better can be had: all live at one address, and
// links are relays.
type loopback struct {
	mu     sync.Mutex
	relays []*relay
}

func (l *loopback) place(int) (place, error) { return place{host: "127.0.0.1"}, nil }

func (l *loopback) String() string {
	return "relays on the loopback, which count the bytes of connections and not the packets' headers"
}

func (l *loopback) link(_, _ int, addresses []string) (link, []string, error) {
	r := &relay{}
	for i := range r.ways {
		r.ways[i].Store(rate.NewLimiter(rate.Inf, most))
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.relays = append(l.relays, r)
	var out []string
	for _, to := range addresses {
		here, err := r.listen(place{host: "127.0.0.1"}, to, r.throttle)
		if err != nil {
			return nil, nil, err
		}
		out = append(out, here)
	}
	return r, out, nil
}

func (l *loopback) close() error {
	var errs []error
	for _, r := range l.relays {
		errs = append(errs, r.close())
	}
	return errors.Join(errs...)
}

// relay passes connections on, at a rate, and breaks them when it is cut.
type relay struct {
	ways  [2]atomic.Pointer[rate.Limiter]
	count atomic.Int64

	proxy
}

// most is what is passed on at once.
const most = 4 << 10

func (r *relay) slow(kbit int) error {
	for i := range r.ways {
		r.ways[i].Store(rate.NewLimiter(rate.Limit(kbit*1000/8), most))
	}
	return nil
}

func (r *relay) bytes() (int64, error) { return r.count.Load(), nil }

// throttle counts and slows what is read from both ends of a connection.
func (r *relay) throttle(near, far net.Conn) (net.Conn, net.Conn) {
	return &throttled{near, r, 0}, &throttled{far, r, 1}
}

// throttled is a connection that is read at the rate of one of a relay's two ways.
type throttled struct {
	net.Conn
	relay *relay
	way   int
}

func (t *throttled) Read(b []byte) (int, error) {
	n, err := t.Conn.Read(b[:min(len(b), most)])
	t.relay.count.Add(int64(n))
	return n, cmp.Or(t.relay.ways[t.way].Load().WaitN(context.Background(), n), err)
}
