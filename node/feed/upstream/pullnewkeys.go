package upstream

import (
	"context"
	"crypto/x509"
	"errors"
	"slices"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist/command"
)

// otherKeyError is errWrongKey with the certificate that was shown, which may prove that its key follows the pinned one.
type otherKeyError struct{ leaf *x509.Certificate }

func (*otherKeyError) Error() string { return errWrongKey.Error() }
func (*otherKeyError) Unwrap() error { return errWrongKey }

// takeNewKeys takes the keys that a partner's certificate announces, and reports whether there were any.
func (in *intake) takeNewKeys(ctx context.Context, certificate []byte) (bool, error) {
	rekey, err := feedserve.PrepareRekey(in.c.Registry(), certificate)
	if err != nil || rekey == nil {
		return false, err
	}
	r, err := in.propose(ctx, *rekey)
	if r.Code == command.Exists { // They have just come another way.
		err = in.c.WaitIndex(ctx, r.Index)
	}
	return err == nil, err
}

// examineKey looks at an unexpected key that made a round fail. If it takes that key, it reports true, and Run starts a new follower.
func (f *follower) examineKey(ctx context.Context, failure error) (bool, error) {
	other, ok := errors.AsType[*otherKeyError](failure)
	if !ok {
		return false, nil
	}
	if f.home {
		move, ok := received.FollowKeyChain(f.c.spki, other.leaf)
		if !ok {
			return false, nil
		}
		_, err := f.in.propose(ctx, move)
		return err == nil, err
	}
	p, err := registry.Partners.Get(f.in.c.Registry(), f.in.origin)
	if err != nil {
		return false, err
	}
	if !slices.Contains(p.Keys.Retired, pki.SPKI(other.leaf)) {
		return f.in.takeNewKeys(ctx, received.ReadSuccession(other.leaf))
	}
	if f.in.now()-p.Keys.UsedAt > time.Minute.Milliseconds() {
		address := f.c.addrs[f.c.at%len(f.c.addrs)]
		f.log.Error("an address of the partner shows a key that it has replaced", "event", "retired_key_used", "address", address)
		_, err = f.in.propose(ctx, command.RetiredKeyUse{Partner: f.in.origin, Address: address})
	}
	return false, err
}

// settleKeys follows a partner's answer with its certificate. The answer proves that it accepts the key that was shown to it, and the
// certificate may vouch for keys that came here on a card.
func (f *follower) settleKeys(ctx context.Context, certificate []byte) error {
	if f.home {
		return nil
	}
	p, err := registry.Partners.Get(f.in.c.Registry(), f.in.origin)
	if err == nil && p.LacksKeys {
		_, err = f.in.propose(ctx, command.BorderTaken{Partner: f.in.origin, TLSCert: f.shown})
	}
	if err == nil {
		_, err = f.in.takeNewKeys(ctx, certificate)
	}
	return err
}
