package feedserve

import (
	"context"
	"crypto/x509"
	"errors"
	"slices"

	"vigie/cluster/member/pki"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// VoucherQuery asks a home to vouch for an edge post's authority, whose certificate is in DER, under the post's host names and addresses.
type VoucherQuery struct {
	Authority []byte   `cbor:"1,keyasint"`
	Hosts     []string `cbor:"2,keyasint"`
}

// vouchFor gives a post one voucher of each authority of this cluster that can vouch.
func (s *Server) vouchFor(ctx context.Context, g guest, q VoucherQuery) (vouchers [][]byte, _ error) {
	ofPost, err := x509.ParseCertificate(q.Authority)
	if err != nil || len(q.Hosts) == 0 || !watchlist.ValidPostHosts(q.Hosts) {
		return nil, errBadRequest
	}
	level, errLevel := s.cfg.Registry.Level()
	authorities, errKeys := s.cfg.Authorities()
	authorities = slices.DeleteFunc(authorities, func(a *pki.Authority) bool { return !pki.CanVouch(a.Certificate()) })
	if err := errors.Join(errLevel, errKeys); err != nil || level < command.CountryLevel || len(authorities) == 0 {
		return nil, err
	}
	// After a restore, nobody knows yet whether the post was stolen since the backup.
	if f, err := s.head(g.to); err != nil || f.UnconfirmedAt != 0 {
		return nil, err
	}
	hosts, err := s.grantHosts(ctx, g, q.Hosts)
	if err != nil {
		return nil, err
	}
	return watchlist.TryMap(authorities, func(a *pki.Authority) ([]byte, error) { return a.Vouch(ofPost, hosts, s.cfg.LatestTime()) })
}

// grantHosts notes which hosts a post wants, and returns those that it has. One that a node has taken since is no longer the post's.
func (s *Server) grantHosts(ctx context.Context, g guest, wanted []string) ([]string, error) {
	if !slices.Equal(wanted, g.post.WantedHosts) {
		if err := s.recordReport(ctx, g, command.EdgePostUpdate{Name: g.post.Name, Hosts: wanted, WantedBy: g.post.Feed}); err != nil {
			return nil, err
		}
	}
	// A node that is cut off must not vouch for a post whose theft it has not heard of.
	if err := s.cfg.CatchUp(ctx); err != nil {
		return nil, errUnfinished
	}
	post, errPost := s.cfg.Registry.EdgePost(g.post.Name)
	members, errMembers := s.cfg.Registry.Members()
	if post.Feed != g.post.Feed || post.RemovedAt > 0 {
		return nil, errors.Join(errPost, errUnfinished)
	}
	isNodes := func(host string) bool { return post.FindHostOwner(host, members, nil) != "" }
	return slices.DeleteFunc(post.Hosts, isNodes), errMembers
}
