package fsm_test

import (
	"bytes"
	"slices"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestATheftReplacesCredentialsOnce(t *testing.T) {
	o := newBureau(t)
	o.want(command.OK, command.LevelPut{Version: command.TheftsLevel})
	apply := func(b command.Body) command.Result {
		t.Helper()
		r := o.node.apply(o.addAs("b1", "", nil, b))[0]
		if r.Code != command.OK {
			t.Fatalf("%T: %+v", b, r)
		}
		return r
	}
	putKey := func(id watchlist.KeyID, role watchlist.Role, post string) {
		apply(command.APIKeyPut{Key: watchlist.APIKey{ID: id, SecretHash: "hash", Role: role, Post: post}})
	}
	stolen := make([]byte, watchlist.WebhookSecretSize)
	apply(command.WebhookPut{Webhook: watchlist.Webhook{Name: "room", URL: "https://alerts.example", Secret: stolen}})
	putKey("admin", watchlist.RoleAdministrator, "")
	putKey("diama", watchlist.RoleOfficer, "Diama")
	putKey("rosso", watchlist.RoleOfficer, "Rosso")

	id := apply(command.TheftReport{Machine: "rosso"}).Case
	step := command.TheftAdvance{Case: id, Step: watchlist.TheftCredentials, Seed: bytes.Repeat([]byte{7}, 32)}
	apply(step)
	putKey("later", watchlist.RoleAdministrator, "")
	if apply(step); apply(command.TheftReport{Machine: "rosso", Since: 1}).Case != id {
		t.Error("a second report opens a second incident")
	}
	keys, _ := registry.APIKeys.List(o.reg)
	if keys = slices.DeleteFunc(keys, func(k watchlist.APIKey) bool { return k.Revoked }); len(keys) != 2 ||
		keys[0].ID+keys[1].ID != "diamalater" {
		t.Errorf("these keys work: %+v", keys)
	}
	if hooks, err := o.reg.Webhooks(); err != nil || bytes.Equal(hooks[0].Secret, stolen) || len(hooks[0].FormerSecrets) != 1 {
		t.Errorf("the webhook's secret was not replaced once: %v", err)
	}
}
