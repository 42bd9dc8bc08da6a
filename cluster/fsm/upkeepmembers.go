package fsm

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func knownNodeRole(r watchlist.NodeRole) bool {
	return r == watchlist.NodeVoter || r == watchlist.NodeNonvoter
}

func checkMember(m watchlist.Member, at string) watchlist.ValidationError {
	var v watchlist.ValidationError
	if m.ID == "" || len(m.ID) > watchlist.MaxShort {
		v = append(v, watchlist.FieldError{Pointer: at + "/id", Code: "required", Detail: "a node has an id of at most 200 bytes"})
	}
	if !knownNodeRole(m.Role) {
		v = append(v, watchlist.FieldError{Pointer: at + "/role", Code: "unknown_value", Detail: "a node is a voter or a nonvoter"})
	}
	// Members are listed to one another in one message, so each must be small.
	for _, f := range [][2]string{{"/name", m.Name}, {"/cluster_addr", m.ClusterAddr}, {"/api_addr", m.APIAddr}, {"/spki", m.SPKI}} {
		if len(f[1]) > watchlist.MaxShort {
			v = append(v, watchlist.FieldError{Pointer: at + f[0], Code: "too_long", Detail: "at most 200 bytes"})
		}
	}
	return v
}

// memberPut renews the record of a node, which keeps its key, or makes the first
// one. Every other node comes in by a join token: a renewal that meets the
// removal of its node in the log must not bring it back.
func (s *step) memberPut(m watchlist.Member) (command.Result, error) {
	if v := checkMember(m, ""); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v}, nil
	}
	old, found, err := optional(registry.Members.Get(s.tx, m.ID))
	if err != nil {
		return command.Result{}, err
	}
	if found && old.SPKI != m.SPKI {
		return refused(command.Exists)
	}
	if !found && !registry.Members.IsEmpty(&s.tx.View) {
		return refused(command.NotFound)
	}
	return s.putMember(m, old, found)
}

// putMember stores a record. When the node joined is stamped once, and what it said of its
// keys stays.
func (s *step) putMember(m, old watchlist.Member, found bool) (command.Result, error) {
	m.JoinedAt, m.NextSPKI, m.Trusts, m.Issuer = s.now, "", "", ""
	if found {
		m.JoinedAt, m.NextSPKI, m.Trusts, m.Issuer = old.JoinedAt, old.NextSPKI, old.Trusts, old.Issuer
	}
	return command.Result{Code: command.OK}, registry.Members.Put(s.tx, m)
}

func (s *step) memberDrop(id watchlist.NodeID) (command.Result, error) {
	m, err := registry.Members.Get(s.tx, id)
	if err != nil {
		return refuseMissing(err)
	}
	if s.reader >= command.RecoveryLevel {
		if err := s.tx.AddFormerLogs(command.FormerLog{Node: id, Name: m.Name, Until: s.now}); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, registry.Members.Drop(s.tx, id)
}

// readerPut raises the feature level that commands may need.
func (s *step) readerPut(version uint16) (command.Result, error) {
	old, err := registry.Level.Get(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	if version <= old {
		return refused(command.Conflict)
	}
	if old < command.GuardsLevel && version >= command.GuardsLevel {
		if err := s.retire(); err != nil {
			return command.Result{}, err
		}
	}
	s.reader = version
	if old < command.CasesLevel && s.hasCases() {
		if err := s.addEarlierHolds(); err != nil {
			return command.Result{}, err
		}
	}
	if old < command.DismissalsLevel && s.hasDismissals() {
		if err := cmp.Or(s.endGrantsOfDismissed(), s.trackPostKeys()); err != nil {
			return command.Result{}, err
		}
	}
	if old < command.FactsLevel && s.hasFacts() {
		if err := s.addEarlierFacts(); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, registry.Level.Put(s.tx, version)
}

// tokenPut registers a join token.
func (s *step) tokenPut(t command.TokenPut) (command.Result, error) {
	switch {
	case len(t.Hash) != sha256.Size:
		return invalid("/hash", "malformed", "a token is named by its SHA-256")
	case len(t.Sealed) > 0 && t.Role != "":
		return invalid("/role", "not_allowed", "a code has no role")
	case len(t.Sealed) == 0 && !knownNodeRole(t.Role):
		return invalid("/role", "unknown_value", "a node is a voter or a nonvoter")
	case t.ExpiresAt <= s.now:
		return refused(command.Expired)
	}
	_, found, err := optional(registry.Tokens.Get(s.tx, t.Hash))
	if err != nil {
		return command.Result{}, err
	}
	if found {
		return refused(command.Exists)
	}
	if err := s.queue(t.ExpiresAt, registry.DueToken, t.Hash); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK}, registry.Tokens.Put(s.tx, t)
}

// tokenBurn uses a join token up and records the node, in one step. A token
// can't be used to take over the id of a member with another key.
func (s *step) tokenBurn(c command.TokenBurn) (command.Result, error) {
	t, err := registry.Tokens.Get(s.tx, c.Hash)
	switch {
	case err != nil:
		return refuseMissing(err)
	case s.now >= t.ExpiresAt:
		return refused(command.Expired)
	}
	if v := checkMember(c.Member, "/member"); len(v) > 0 {
		return command.Result{Code: command.Invalid, Fields: v}, nil
	}
	if c.Member.Role != t.Role {
		return invalid("/member/role", "not_allowed", "the token is for another role")
	}
	old, found, err := optional(registry.Members.Get(s.tx, c.Member.ID))
	if err != nil {
		return command.Result{}, err
	}
	if found && old.SPKI != c.Member.SPKI {
		return refused(command.Exists)
	}
	if err := registry.Tokens.Drop(s.tx, c.Hash); err != nil {
		return command.Result{}, err
	}
	return s.putMember(c.Member, old, found)
}

// clusterSetup is accepted once.
func (s *step) clusterSetup(c command.ClusterSetup) (command.Result, error) {
	switch {
	case s.setup.done:
		return refused(command.Exists)
	case c.ClusterID == "":
		return invalid("/cluster_id", "required", "a cluster has an id")
	case !c.Origin.Country.Valid():
		return invalid("/origin/country", "malformed", "a country is an ISO 3166-1 alpha-3 code")
	case c.Origin.Authority == "":
		return invalid("/origin/authority", "required", "this field is required")
	}
	s.setup = setup{origin: c.Origin, done: true}
	s.holders.country, s.written.country = c.Origin.Country, c.Origin.Country
	return command.Result{Code: command.OK}, registry.Cluster.Put(s.tx, c)
}

// keySwitch puts the cluster key in force that sealed the authority's key.
func (s *step) keySwitch(c *command.KeySwitch) (command.Result, error) {
	if len(c.CAKey) == 0 {
		return invalid("/ca_key", "required", "this field is required")
	}
	setup, err := registry.Cluster.Get(s.tx)
	if err != nil {
		return refuseMissing(err)
	}
	members, err := registry.Members.List(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	if slices.ContainsFunc(members, func(m watchlist.Member) bool { return !slices.Contains(c.Holders, m.ID) }) {
		return refused(command.Conflict)
	}
	if len(setup.NextCert) > 0 {
		return refused(command.Conflict) // its key would stay under the old one
	}
	if len(c.Replaces) > 0 && !bytes.Equal(setup.CAKey, c.Replaces) {
		return refused(command.Conflict) // c.CAKey is of an authority that has ended
	}
	setup.CAKey, setup.FormerKey = c.CAKey, nil
	return command.Result{Code: command.OK}, registry.Cluster.Put(s.tx, setup)
}

// faceSearchPut switches face search for the whole cluster.
func (s *step) faceSearchPut(c *command.FaceSearchPut) (command.Result, error) {
	if c.Reason == "" || s.exceedsShort(c.Reason) {
		return invalid("/reason", "required", "1 to 200 bytes")
	}
	return command.Result{Code: command.OK}, registry.FaceSearch.Put(s.tx,
		watchlist.FaceSearch{Off: c.Off, By: s.env.Actor, At: s.now, Reason: c.Reason})
}
