package member

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxTokenAddrs bounds the addresses in a token: about 550 characters in all.
const maxTokenAddrs = 8

// NewToken makes a join token: a word that lets one node join with the given
// role. ttl 0 means one hour; more than 24 hours is refused. The token names
// this node's address first, then the other members' (at most 8 in all), their
// keys, the hash of the cluster's authority and its owner. Treat it as a secret.
func (s *Service) NewToken(ctx context.Context, role watchlist.NodeRole, ttl time.Duration) (string, error) {
	if role != watchlist.NodeVoter && role != watchlist.NodeNonvoter {
		return "", fmt.Errorf("a node joins as voter or nonvoter, not as %q", string(role))
	}
	ttl = cmp.Or(ttl, pki.TokenDefaultLife)
	if ttl < 0 || ttl > pki.TokenMaxLife {
		return "", fmt.Errorf("a join token lasts at most %s", pki.TokenMaxLife)
	}
	// This node may not have heard yet that a member was removed.
	if err := s.Linearizable(ctx); err != nil {
		return "", fmt.Errorf("making a join token: %w", err)
	}
	// The end is compared with the cluster's stamped time, which this node's
	// clock may be behind.
	clock, err := s.Replica.Registry.Clock()
	if err != nil {
		return "", fmt.Errorf("reading the cluster's clock: %w", err)
	}
	ends := max(clock, s.Now().UnixMilli()) + ttl.Milliseconds()
	addrs, pins := []string{s.ClusterAddr}, []string{pki.SPKI(s.ID.Certificate().Leaf)}
	for _, m := range s.Directory.Others() {
		if m.ClusterAddr != "" && len(addrs) < maxTokenAddrs {
			addrs, pins = append(addrs, m.ClusterAddr), append(pins, m.SPKI)
		}
	}
	tok, err := pki.NewToken(s.ID.Authorities().Current, addrs, pins, role, ends)
	if err != nil {
		return "", err
	}
	tok.Origin, tok.Profile = new(s.ID.Setup.Origin), s.Profile
	put := command.TokenPut{Hash: pki.SecretHash(tok.Secret), Role: role, ExpiresAt: ends}
	res, err := s.Propose(ctx, command.New(replica.NodeActor, put))
	if err != nil {
		return "", fmt.Errorf("registering a join token: %w", err)
	}
	if res.Code != command.OK {
		return "", fmt.Errorf("registering a join token: %s", res.Code)
	}
	return tok.Text()
}

// PutCode has the cluster keep a token or an invitation under a code until its end, in Unix milliseconds. It reports whether the code
// works, which it does not while a member runs 1.5.0. The long form works in any case.
func (s *Service) PutCode(ctx context.Context, code pki.Code, longForm string, endsAt int64) bool {
	if level, err := s.Replica.Registry.Level(); err != nil || level < command.CountryLevel {
		return false
	}
	var res command.Result
	sealed, err := code.Seal(longForm)
	if err == nil {
		res, err = s.Propose(ctx, command.New(replica.NodeActor, command.TokenPut{Hash: code.Name(), ExpiresAt: endsAt, Sealed: sealed}))
	}
	if err != nil {
		s.Log.Warn("a join code could not be stored", "error", err)
	}
	return err == nil && res.Code == command.OK
}

// serveCode sends a new node the file that its code opens.
func (s *Service) serveCode(ctx context.Context, name []byte) ([]byte, error) {
	// Another member may have made the code a moment ago.
	if err := s.Linearizable(ctx); err != nil {
		return nil, watchlist.ErrNoLeader
	}
	code, _ := registry.Tokens.Get(s.Replica.Registry, name) // The node says of an empty file that its code is unknown.
	return code.Sealed, nil
}
