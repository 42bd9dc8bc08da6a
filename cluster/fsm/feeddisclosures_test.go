package fsm_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// TestDiscloseRules: only what a partner is shown already can be disclosed to it, by the
// entry's owner, and it ends with the partner.
func TestDiscloseRules(t *testing.T) {
	p := newOne(t)
	p.want(command.OK, command.LevelPut{Version: command.ServicesLevel})
	p.want(command.OK, border(t))
	p.want(command.OK, pair(t, "MLI", 1))
	p.want(command.OK, command.SharingPut{Policy: policy(sharing.Identity, "MLI")})
	for p.do(command.FeedTick{}).More {
	}
	seen, unseen := create(0), create(1)
	seen.Entry.ReleasableTo = []watchlist.Country{"MLI"}
	p.want(command.OK, seen)
	p.want(command.OK, unseen)
	d := command.Disclose{To: "MLI", Entry: seen.Entry.ID, Groups: sharing.Case, Reason: "hit"}
	change := func(f func(*command.Disclose)) command.Disclose { x := d; f(&x); return x }
	p.want(command.NotFound, change(func(d *command.Disclose) { d.To = "GMB" }))
	p.want(command.NotFound, change(func(d *command.Disclose) { d.Entry = create(9).Entry.ID }))
	p.want(command.Invalid, change(func(d *command.Disclose) { d.Entry = unseen.Entry.ID }))
	p.want(command.Invalid, change(func(d *command.Disclose) { d.Groups = 0 }))
	p.want(command.Invalid, change(func(d *command.Disclose) { d.Groups = sharing.Core }))
	p.want(command.Invalid, change(func(d *command.Disclose) { d.Reason = "" }))
	p.want(command.NotFound, change(func(d *command.Disclose) { d.End = true }))
	p.want(command.OK, command.UserPut{Create: true, User: watchlist.User{ID: "customs", Login: "customs", Role: watchlist.RoleAdministrator, PasswordHash: "x", Authority: "Douanes"}})
	if r := p.node.apply(p.addAs("customs", "", nil, d))[0]; r.Code != command.ForeignOrigin {
		t.Errorf("another service discloses: %s", r.Code)
	}
	p.want(command.OK, d)
	p.want(command.OK, change(func(d *command.Disclose) { d.Groups = sharing.Documents }))
	p.want(command.OK, change(func(d *command.Disclose) { d.End = true }))
	list, err := p.reg.Disclosures()
	if err != nil || len(list) != 1 || list[0].Groups != sharing.Documents || list[0].By != "admin" {
		t.Errorf("%+v %v", list, err)
	}
	p.want(command.OK, command.PartnerDrop{Country: "MLI"})
	if list, err := p.reg.Disclosures(); err != nil || len(list) != 0 {
		t.Errorf("after the partner: %+v %v", list, err)
	}
}
