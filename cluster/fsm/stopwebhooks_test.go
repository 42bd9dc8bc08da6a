package fsm_test

import (
	"bytes"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestWebhooksGoOnWhereTheyWere: a new receiver hears of what comes, one that is changed
// misses nothing, and nobody goes back.
func TestWebhooksGoOnWhereTheyWere(t *testing.T) {
	o := newBureau(t)
	hook := watchlist.Webhook{Name: "room", URL: "https://alerts.example", Secret: make([]byte, watchlist.WebhookSecretSize)}
	as := func(by string, b command.Body) command.Code { return o.node.apply(o.addAs(by, "", nil, b))[0].Code }
	if got := as("nobody", command.WebhookPut{Webhook: hook}); got != command.PeopleOnly {
		t.Fatalf("%s", got)
	}
	if got := as("b1", command.WebhookPut{Webhook: hook}); got != command.OK {
		t.Fatalf("%s", got)
	}
	one := func() watchlist.Webhook {
		t.Helper()
		all, err := o.reg.Webhooks()
		if err != nil || len(all) != 1 {
			t.Fatalf("%+v %v", all, err)
		}
		return all[0]
	}
	begun := one()
	if begun.Index == 0 || begun.By != "b1" {
		t.Errorf("%+v", begun)
	}
	taken := func(index uint64, place uint32) command.WebhooksTaken {
		return command.WebhooksTaken{Webhooks: []command.WebhookTaken{{Name: "gone", Index: 9e9}, {Name: "room", Index: index, Place: place, Fault: "status_500"}}}
	}
	o.want(command.OK, taken(begun.Index+5, 2))
	o.want(command.OK, taken(begun.Index+5, 1))
	as("b2", command.WebhookPut{Webhook: hook})
	if w := one(); w.Index != begun.Index+5 || w.Place != 2 || w.By != "b2" || w.Fault != "" {
		t.Errorf("%+v", w)
	}
	if got := as("b1", command.WebhookDrop{Name: "other"}); got != command.NotFound {
		t.Errorf("%s", got)
	}
	for i := range watchlist.MaxWebhooks {
		hook.Name = string(rune('a' + i))
		if got := as("b1", command.WebhookPut{Webhook: hook}); (got == command.OK) != (i < watchlist.MaxWebhooks-1) {
			t.Errorf("receiver %d: %s", i+2, got)
		}
	}
}

// TestWebhookKeepsFormerSecretsAndRefusedMessages: both are bounded, and no secret is kept while a member runs an older release.
func TestWebhookKeepsFormerSecretsAndRefusedMessages(t *testing.T) {
	o := newBureau(t)
	as := func(by string, b command.Body) command.Code { return o.node.apply(o.addAs(by, "", nil, b))[0].Code }
	stored := func() watchlist.Webhook {
		t.Helper()
		all, err := o.reg.Webhooks()
		if err != nil || len(all) != 1 {
			t.Fatalf("%+v %v", all, err)
		}
		return all[0]
	}
	set := func(fill byte) {
		secret := bytes.Repeat([]byte{fill}, watchlist.WebhookSecretSize)
		hook := watchlist.Webhook{Name: "room", URL: "https://alerts.example", Secret: secret}
		as("b1", command.WebhookPut{Webhook: hook})
	}
	set(1)
	set(2)
	if w := stored(); len(w.FormerSecrets) != 0 {
		t.Errorf("an older member would store another webhook than %+v", w)
	}
	o.want(command.OK, command.LevelPut{Version: command.WebhooksLevel})

	report := &command.WebhookRefusals{}
	for i := range uint64(watchlist.MaxSetAside + 2) {
		report.SetAside = append(report.SetAside, watchlist.WebhookMessage{Record: "SEN-x", Index: 100 + i, Fault: "status_400"})
	}
	taken := func() {
		o.want(command.OK, command.WebhooksTaken{Webhooks: []command.WebhookTaken{{Name: "room", Index: 1000, Refusals: report}}})
	}
	taken()
	report.Settled = report.SetAside[2:3]
	taken() // The leader has not learnt that its first report arrived.
	for secret := range byte(4) {
		set(3 + secret)
	}
	w := stored()
	if len(w.SetAside) != watchlist.MaxSetAside-1 || w.SetAside[0].Index != 103 || w.GivenUp != 2 {
		t.Errorf("%d set aside, %d given up: %+v", len(w.SetAside), w.GivenUp, w.SetAside)
	}
	if f := w.FormerSecrets; len(f) != watchlist.MaxFormerSecrets || f[0].Secret[0] != 3 || f[2].Until != w.At+watchlist.SecretOverlap {
		t.Errorf("former secrets: %+v", f)
	}
	if as("nobody", command.WebhookClear{Name: "room"}) != command.PeopleOnly ||
		as("b1", command.WebhookClear{Name: "x"}) != command.NotFound {
		t.Error("a clearing was not refused")
	}
	as("b1", command.WebhookClear{Name: "room"})
	taken()
	if w := stored(); len(w.SetAside)+w.GivenUp != 0 {
		t.Errorf("after the clearing: %+v", w)
	}
}
