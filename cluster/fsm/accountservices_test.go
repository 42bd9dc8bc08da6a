package fsm_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// TestServicesWriteTheirOwn: in one list, each service of the country changes its own
// records, whoever sends the command to whichever node.
func TestServicesWriteTheirOwn(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, command.LevelPut{Version: command.ServicesLevel})
	user := func(id, authority string) {
		t.Helper()
		o.want(command.OK, command.UserPut{Create: true, User: watchlist.User{ID: watchlist.UserID(id), Login: id, Role: watchlist.RoleAdministrator, PasswordHash: "x", Authority: authority}})
	}
	user("police", "")
	user("customs", "Douanes")
	o.want(command.OK, command.APIKeyPut{Key: watchlist.APIKey{ID: "gate", SecretHash: "x", Role: watchlist.RoleAdministrator, Authority: "Douanes"}})
	as := func(actor string, want command.Code, body command.Body) command.Result {
		t.Helper()
		r := o.apply(o.addAs(actor, "", nil, body))[0]
		if r.Code != want {
			t.Errorf("%s: %T gives %s, want %s", actor, body, r.Code, want)
		}
		return r
	}
	theirs := create(0)
	theirs.Entry.Origin.Authority = "Douanes"
	as("police", command.ForeignOrigin, theirs)
	as("customs", command.OK, theirs)
	as("customs", command.ForeignOrigin, create(1))
	as("police", command.OK, create(1))
	o.want(command.OK, create(2)) // a node speaks for the cluster

	change := theirs
	change.Op, change.IfRevision, change.Entry.Facts = command.OpReplace, 1, "seen again"
	as("police", command.ForeignOrigin, change)
	taken := change
	taken.Entry.Origin.Authority = create(1).Entry.Origin.Authority
	as("police", command.ForeignOrigin, taken) // nobody takes an entry over
	as("gate", command.OK, change)

	// What a key may write changes between two commands of one transaction.
	moved := command.APIKeyPut{Key: watchlist.APIKey{ID: "gate", SecretHash: "x", Role: watchlist.RoleAdministrator}}
	change.IfRevision, change.Entry.Facts = 2, "seen twice"
	again := change
	again.IfRevision = 3
	r := o.apply(o.addAs("gate", "", nil, change), o.add(moved), o.addAs("gate", "", nil, again))
	if len(r) != 3 || r[0].Code != command.OK || r[1].Code != command.OK || r[2].Code != command.ForeignOrigin {
		t.Errorf("beside a change of its key: %v", r)
	}

	batch := command.EntryBatch{Batch: "b1", Label: "import", Items: []command.EntryPut{create(3)}}
	as("police", command.OK, batch)
	batch.Items = []command.EntryPut{create(4)}
	as("customs", command.ForeignOrigin, batch)
	as("customs", command.ForeignOrigin, command.BatchUndo{Batch: "b1", Reason: "not mine"})
	as("police", command.OK, command.BatchUndo{Batch: "b1", Reason: "wrong file"})
	as("customs", command.ForeignOrigin, command.Erase{Entries: []watchlist.EntryID{create(3).Entry.ID}, Reason: "not mine"})
}

// TestBetween: the rules between services are at hand as soon as they are applied, after a
// restart too, and at an edge post those of its home hold.
func TestBetween(t *testing.T) {
	o := newOne(t)
	if o.fsm.Between() != nil {
		t.Error("rules without a policy")
	}
	partner := sharing.Grant{To: sharing.Recipient{Kind: sharing.Partner, Country: "MLI"}, Groups: sharing.All}
	o.want(command.OK, command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{partner}}})
	if o.fsm.Between() != nil {
		t.Error("a grant to a partner stands between services")
	}
	rule := sharing.Grant{To: sharing.Recipient{Kind: sharing.Authority, Authority: "Douanes"}, Groups: sharing.Core}
	o.want(command.OK, command.SharingPut{IfVersion: 1, Policy: sharing.Policy{Grants: []sharing.Grant{partner, rule}}})
	if p := o.fsm.Between(); p == nil || len(p.Grants) != 1 || p.Owner != "SEN" {
		t.Errorf("%+v", p)
	}
	o.want(command.OK, command.SharingPut{IfVersion: 2, Policy: sharing.Policy{}})
	if o.fsm.Between() != nil {
		t.Error("a rule that was taken back holds on")
	}

	post := newOne(t)
	p := &sharing.Policy{Format: sharing.Format, Owner: "SEN", Grants: []sharing.Grant{rule}}
	b, err := p.Encode()
	must(t, err)
	home := watchlist.Home{Feed: string(toKidira), Post: "kidira", Addresses: []string{"sn.example:8445"}}
	post.want(command.OK, command.HomePut{Home: home})
	home.Between = []byte("anything")
	post.want(command.Invalid, command.HomePut{Home: home})
	home.Between = b
	post.want(command.OK, command.HomePut{Home: home})
	if p := post.fsm.Between(); p == nil || len(p.Grants) != 1 {
		t.Errorf("%+v", p)
	}
}
