package upstream

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// voucherEvery is how often a post asks for its vouchers although nothing has changed that it can know of, such as the home's authority.
const voucherEvery = time.Hour

// voucherKeeper keeps the vouchers by which tablets trust this post with the home's ca.pem.
type voucherKeeper struct {
	s *Service
	// asked describes what the last answer depended on, and askedAt is this machine's uptime at that moment.
	asked   string
	askedAt time.Duration
}

func (k *voucherKeeper) update(ctx context.Context, h *watchlist.Home) error {
	s, epoch := k.s, k.s.puller.RecordsMark().Epoch
	own := s.Cluster.Identity.Authorities().Current
	state := fmt.Sprint(own.SubjectKeyId, epoch, h.AccountsVersion, h.UnconfirmedAt)
	isDue := state != k.asked || s.Uptime()-k.askedAt > voucherEvery
	if !isDue || epoch == 0 || h.Removed || !s.puller.Linked() || len(s.Hosts) == 0 || !s.hasLevel(command.CountryLevel) {
		return nil
	}
	fresh, err := s.puller.askVouchers(ctx, h, feedserve.VoucherQuery{Authority: own.Raw, Hosts: s.Hosts})
	if err != nil {
		return err
	}
	if kept := pki.RenewVouchers(h.Vouchers, fresh, own, s.Now()); !slices.EqualFunc(kept, h.Vouchers, bytes.Equal) {
		if err := k.store(ctx, kept); err != nil {
			return err
		}
	}
	k.asked, k.askedAt = state, s.Uptime()
	return nil
}

func (k *voucherKeeper) store(ctx context.Context, vouchers [][]byte) error {
	k.s.puller.record.mu.Lock()
	defer k.s.puller.record.mu.Unlock()
	h, err := registry.Home.Get(k.s.Cluster.Registry())
	if err != nil {
		return err
	}
	h.Vouchers = vouchers
	return k.s.applyAtPost(ctx, command.HomePut{Home: h})
}

// askVouchers returns none if the home runs a release that has none.
func (p *Puller) askVouchers(ctx context.Context, h *watchlist.Home, q feedserve.VoucherQuery) (vouchers [][]byte, _ error) {
	b, err := postHome(ctx, p.preferLinked(*h), "vouchers", q, p.opt)
	if refusal, ok := errors.AsType[*statusError](err); ok && refusal.status == http.StatusNotFound {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return vouchers, transport.Decode(b, &vouchers)
}
