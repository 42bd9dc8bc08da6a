package fsm

import (
	"bytes"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// memberKeys takes over what a member says of its keys. The pinned key is replaced by one
// alone that was pinned beside it before.
func (s *step) memberKeys(c *command.MemberKeys) (command.Result, error) {
	m, err := registry.Members.Get(s.tx, c.ID)
	if err != nil {
		return refuseMissing(err)
	}
	if !m.Pinned(c.SPKI) {
		return refused(command.Conflict)
	}
	for _, text := range []string{c.NextSPKI, c.Trusts, c.Issuer} {
		if len(text) > watchlist.MaxShort {
			return invalid("", "too_long", "at most 200 bytes")
		}
	}
	m.SPKI, m.NextSPKI, m.Trusts, m.Issuer = c.SPKI, c.NextSPKI, c.Trusts, c.Issuer
	return command.Result{Code: command.OK}, registry.Members.Put(s.tx, m)
}

// authorityPut puts a second authority beside the present one, or changes who is not
// waited for.
func (s *step) authorityPut(c *command.AuthorityPut) (command.Result, error) {
	if len(c.Cert) == 0 || len(c.Key) == 0 {
		return invalid("/cert", "required", "an authority has a certificate and a key")
	}
	setup, err := registry.Cluster.Get(s.tx)
	if err != nil {
		return refuseMissing(err)
	}
	begins := len(setup.NextCert) == 0
	if begins && !bytes.Equal(setup.CAKey, c.Beside) || !begins && !bytes.Equal(setup.NextCert, c.Cert) || bytes.Equal(setup.CACert, c.Cert) {
		return refused(command.Conflict)
	}
	if begins {
		setup.NextCert, setup.NextKey = c.Cert, c.Key
	}
	setup.Absent = slices.Compact(slices.Sorted(slices.Values(c.Absent)))
	return command.Result{Code: command.OK}, registry.Cluster.Put(s.tx, setup)
}

// authorityDrop has the second authority take the place of the first.
func (s *step) authorityDrop(c *command.AuthorityDrop) (command.Result, error) {
	setup, err := registry.Cluster.Get(s.tx)
	if err != nil {
		return refuseMissing(err)
	}
	members, err := registry.Members.List(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	if len(setup.NextCert) == 0 || !bytes.Equal(setup.CACert, c.Cert) {
		return refused(command.Conflict)
	}
	if waits, issued := setup.Awaited(members); len(waits) > 0 || !issued {
		return refused(command.Conflict)
	}
	setup.FormerKey, setup.ChangedAt = setup.CAKey, s.now
	setup.CACert, setup.CAKey = setup.NextCert, setup.NextKey
	setup.NextCert, setup.NextKey, setup.Absent = nil, nil, nil
	return command.Result{Code: command.OK}, registry.Cluster.Put(s.tx, setup)
}
