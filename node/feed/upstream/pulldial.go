package upstream

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"
)

const (
	// dialTimeout is how long one try to connect may take: many times the round trip of a
	// satellite link. dialAgain is when the next try begins beside it.
	dialTimeout = 15 * time.Second
	dialAgain   = 2 * time.Second
	// dialTries bounds the tries of one call.
	dialTries = 4
)

// keepAlive gives a connection up that has been dead for 20 seconds. What a partner sent
// into a cut link comes again ever more rarely, up to minutes after it is mended: a new
// connection is quicker.
var keepAlive = net.KeepAliveConfig{Enable: true, Idle: 10 * time.Second, Interval: 3 * time.Second, Count: 3}

type dialFunc = func(ctx context.Context, network, addr string) (net.Conn, error)

// eager begins another try to connect while the ones before still wait, and takes the
// first that succeeds. A kernel repeats a try after 1, 3, 7 and 15 seconds: a link that
// comes back in between would go unnoticed for as long, and withdrawals with it.
func eager(dial dialFunc) dialFunc {
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel() // ends what is left; a connection that is there stays
		type result struct {
			conn net.Conn
			err  error
		}
		results := make(chan result, dialTries)
		begin := func() {
			c, err := dial(ctx, network, addr)
			results <- result{c, err}
		}
		again := time.NewTicker(dialAgain)
		defer again.Stop()
		go begin()
		var errs []error
		for begun := 1; len(errs) < begun; {
			select {
			case r := <-results:
				if r.err != nil {
					errs = append(errs, r.err)
					continue
				}
				go func() {
					for range begun - len(errs) - 1 {
						if late := <-results; late.err == nil {
							_ = late.conn.Close() // nothing was said on it
						}
					}
				}()
				return r.conn, nil
			case <-again.C:
				if begun < dialTries {
					begun++
					go begin()
				}
			}
		}
		return nil, errors.Join(errs[:1]...)
	}
}

// errStranger: the other side ends the handshake, since it knows nobody with this key.
var errStranger = errors.New("the other side does not know the key that this cluster shows: it has removed this country or post, or went back to a state from before. Ask there; if it is so, what is held here gets no withdrawals any more: remove the partner and pair anew, or set the post up anew")

// explain adds to an error of the network what it means, where more is known.
func explain(err error) error {
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "remote error" { // a TLS alert
		return fmt.Errorf("%w (%w)", errStranger, err)
	}
	return err
}

// unreachable reports whether no connection came about at all.
func unreachable(err error) bool {
	var op *net.OpError
	return errors.As(err, &op) && op.Op == "dial"
}
