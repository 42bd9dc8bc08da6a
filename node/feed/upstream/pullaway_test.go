package upstream_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/feed/feedtest"
)

// TestAwayPartnerIsToldOnce: a partner that is away for weeks fills no disk, although each of
// its addresses fails with other words, and each try from another port.
func TestAwayPartnerIsToldOnce(t *testing.T) {
	l := newLone(t)
	private, _ := feedtest.Recipient(t)
	cert, key := makeIdentity(t)
	must(t, l.reg.Update(l.index+1, 1, func(tx *registry.Tx) error {
		card := watchlist.PartnerCard{Country: "MLI", Addresses: []string{"a.example:1", "b.example:1"}}
		return errors.Join(registry.Partners.Put(tx, watchlist.Partner{Card: card, Follow: true}),
			registry.Border.Put(tx, watchlist.Border{Recipient: private, TLSCert: cert, TLSKey: key}))
	}))
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		tries := 0
		p := upstream.New(l, upstream.PullOptions{Logger: slog.New(slog.NewTextHandler(&out, nil)), Dial: func(_ context.Context, _, addr string) (net.Conn, error) {
			tries++
			return nil, &net.OpError{Op: "dial", Net: "tcp", Err: fmt.Errorf("%s from port %d: no route", addr, 1024+tries)}
		}})
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Hour)
		defer cancel()
		p.Run(ctx, func() bool { return true })
		if lines := strings.Count(out.String(), "\n"); tries < 1000 || lines != 1 {
			t.Errorf("%d tries gave %d lines: %.400s", tries, lines, out.String())
		}
	})
}

// TestFollowedOnceReadable: a partner whose keys could not be read when this node began to lead is
// followed as soon as they can.
func TestFollowedOnceReadable(t *testing.T) {
	l := newLone(t)
	private, _ := feedtest.Recipient(t)
	cert, key := makeIdentity(t)
	put := func(fn func(*registry.Tx) error) {
		l.index++
		must(t, l.reg.Update(l.index, 1, fn))
	}
	put(func(tx *registry.Tx) error {
		return registry.Partners.Put(tx,
			watchlist.Partner{Card: watchlist.PartnerCard{Country: "MLI", Addresses: []string{"a.example:1"}}, Follow: true})
	})
	synctest.Test(t, func(t *testing.T) {
		tries := 0
		p := upstream.New(l, upstream.PullOptions{Logger: slog.New(slog.DiscardHandler), Dial: func(context.Context, string, string) (net.Conn, error) {
			tries++
			return nil, errors.New("no route")
		}})
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		time.AfterFunc(time.Minute/2, func() {
			put(func(tx *registry.Tx) error {
				return registry.Border.Put(tx, watchlist.Border{Recipient: private, TLSCert: cert, TLSKey: key})
			})
		})
		p.Run(ctx, func() bool { return true })
		if tries == 0 {
			t.Error("it is not followed for an hour")
		}
	})
}
