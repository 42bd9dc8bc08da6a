package fsm_test

import (
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestMemberKeys: a member's key is replaced only by one that was pinned beside it, and what
// else is said of the member does not undo that.
func TestMemberKeys(t *testing.T) {
	o := newOne(t)
	m := watchlist.Member{ID: "n1", Role: watchlist.NodeVoter, SPKI: "aa"}
	o.want(command.OK, command.MemberPut{Member: m})
	o.want(command.NotFound, command.MemberKeys{ID: "n9", SPKI: "aa"})
	o.want(command.Conflict, command.MemberKeys{ID: "n1", SPKI: "bb"})
	o.want(command.Conflict, command.MemberKeys{ID: "n1"})
	o.want(command.OK, command.MemberKeys{ID: "n1", SPKI: "aa", NextSPKI: "bb"})
	m.Name = "one"
	o.want(command.OK, command.MemberPut{Member: m})
	if got, err := o.reg.Member("n1"); err != nil || got.Name != "one" || !got.Pinned("aa") || !got.Pinned("bb") || got.Pinned("") {
		t.Errorf("%+v %v", got, err)
	}
	m.SPKI = "bb"
	o.want(command.Exists, command.MemberPut{Member: m})
	o.want(command.OK, command.MemberKeys{ID: "n1", SPKI: "bb"})
	o.want(command.Conflict, command.MemberKeys{ID: "n1", SPKI: "aa"})
	if got, err := o.reg.Member("n1"); err != nil || got.Pinned("aa") || !got.Pinned("bb") {
		t.Errorf("%+v %v", got, err)
	}
}

// TestAuthority: another authority takes over once every member that is waited for accepts
// it and has a certificate of it, and not before.
func TestAuthority(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, command.MemberPut{Member: watchlist.Member{ID: "n1", Role: watchlist.NodeVoter, SPKI: "aa"}})
	joinMember(t, o, watchlist.Member{ID: "n2", Role: watchlist.NodeVoter, SPKI: "bb"})
	old := setupBody()
	next := command.AuthorityPut{Cert: []byte("next"), Key: []byte("next key"), Beside: old.CAKey}
	late := next
	late.Beside = []byte("another cluster key")
	o.want(command.Conflict, late)
	o.want(command.Invalid, command.AuthorityPut{Beside: old.CAKey})
	o.want(command.Conflict, command.AuthorityDrop{Cert: old.CACert})
	o.want(command.OK, next)
	other := next
	other.Cert = []byte("another")
	o.want(command.Conflict, other)
	o.want(command.Conflict, command.KeySwitch{CAKey: []byte("sealed anew"), Holders: []watchlist.NodeID{"n1", "n2"}})

	name := command.AuthorityName(next.Cert)
	o.want(command.Conflict, command.AuthorityDrop{Cert: old.CACert})
	o.want(command.OK, command.MemberKeys{ID: "n1", SPKI: "aa", Trusts: name, Issuer: name})
	o.want(command.Conflict, command.AuthorityDrop{Cert: old.CACert})
	o.want(command.OK, command.MemberKeys{ID: "n2", SPKI: "bb", Trusts: name})
	o.want(command.Conflict, command.AuthorityDrop{Cert: old.CACert})
	next.Absent = []watchlist.NodeID{"n2"}
	o.want(command.OK, next)
	o.want(command.Conflict, command.AuthorityDrop{Cert: next.Cert})
	o.want(command.OK, command.AuthorityDrop{Cert: old.CACert})
	setup, err := registry.Cluster.Get(o.reg)
	if err != nil || string(setup.CACert) != "next" || string(setup.CAKey) != "next key" || setup.NextCert != nil || setup.Absent != nil || string(setup.FormerKey) != "key" || setup.ChangedAt == 0 {
		t.Errorf("%+v %v", setup, err)
	}
	o.want(command.Conflict, command.AuthorityDrop{Cert: old.CACert})
}
