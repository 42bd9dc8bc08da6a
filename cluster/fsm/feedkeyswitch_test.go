package fsm_test

import (
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestKeySwitch: no cluster key comes into force that some member lacks.
func TestKeySwitch(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, command.MemberPut{Member: watchlist.Member{ID: "n1", Role: watchlist.NodeVoter, SPKI: "aa"}})
	key := func(holders ...watchlist.NodeID) command.Body {
		return command.KeySwitch{CAKey: []byte("sealed anew"), Holders: holders}
	}
	o.want(command.Invalid, command.KeySwitch{Holders: []watchlist.NodeID{"n1"}})
	o.want(command.Conflict, key("n2"))
	if setup, err := registry.Cluster.Get(o.reg); err != nil || string(setup.CAKey) == "sealed anew" {
		t.Errorf("%+v %v", setup, err)
	}
	o.want(command.OK, key("n2", "n1"))
	if setup, err := registry.Cluster.Get(o.reg); err != nil || string(setup.CAKey) != "sealed anew" || setup.ClusterID == "" {
		t.Errorf("%+v %v", setup, err)
	}
}

// TestKeySwitchOfAnEndedAuthority: the authority was replaced after its key had been read to be
// sealed anew, so that key takes no place beside the other's certificate. Logs of before, which
// don't say what is replaced, still give the state that they gave.
func TestKeySwitchOfAnEndedAuthority(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, command.MemberPut{Member: watchlist.Member{ID: "n1", Role: watchlist.NodeVoter, SPKI: "aa"}})
	old := setupBody()
	next := command.AuthorityPut{Cert: []byte("next"), Key: []byte("next key"), Beside: old.CAKey}
	o.want(command.OK, next)
	name := command.AuthorityName(next.Cert)
	o.want(command.OK, command.MemberKeys{ID: "n1", SPKI: "aa", Trusts: name, Issuer: name})
	o.want(command.OK, command.AuthorityDrop{Cert: old.CACert})
	key := func(sealed string, replaces []byte) command.Body {
		return command.KeySwitch{CAKey: []byte(sealed), Holders: []watchlist.NodeID{"n1"}, Replaces: replaces}
	}
	has := func(want string) {
		t.Helper()
		if setup, err := registry.Cluster.Get(o.reg); err != nil || string(setup.CACert) != "next" || string(setup.CAKey) != want {
			t.Errorf("%+v %v", setup, err)
		}
	}
	o.want(command.Conflict, key("old key, sealed anew", old.CAKey))
	has("next key")
	o.want(command.OK, key("next key, sealed anew", next.Key))
	has("next key, sealed anew")
	o.want(command.OK, key("by an older node", nil))
	has("by an older node")
}
