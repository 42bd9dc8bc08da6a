package api

import (
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

func changeSettings(values client.SettingValues) ask {
	return ask{method: "PATCH", path: "/v1/settings", role: admin, body: client.SettingsInput{Values: values, Reason: "order 14"}}
}

func TestAShorterRetentionSaysWhatItErases(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for _, days := range []int{2, 10, 20} {
		r.alter(r.enrolled(), func(e *watchlist.Entry) {
			e.ExpiresAt = testNow.AddDate(0, 0, -days).UnixMilli()
			e.UpdatedAt = e.ExpiresAt
		})
	}
	values := client.SettingValues{"retention.ended": "168h"}
	preview := ask{method: "POST", path: "/v1/previews", role: admin, body: map[string]any{"settings": values}}
	cost := decode[client.Cost](t, r.want(200, preview))
	want := []client.CostEffect{{Kind: "erased", Count: 2}, {Kind: "less_safe", Count: 1, Recipient: "retention.ended"}}
	if !slices.Equal(cost.Effects, want) || !cost.Irreversible || r.node.ExplainSettings().Sources["retention.ended"].Value != "30d" {
		t.Errorf("the preview: %+v", cost)
	}
	r.want(200, changeSettings(values))
	if e := r.lastEvent(); e.Reason != "order 14" || !slices.Equal(e.Changes, []string{"retention.ended=7d", "was:retention.ended=30d"}) {
		t.Errorf("the audit event: %+v", e)
	}
	erase := ask{method: "POST", path: "/v1/erasures", role: admin, body: client.ErasureInput{Reason: "looked at", Ended: true}}
	if out := decode[client.ErasureReport](t, r.want(200, erase)); out.Erased != 2 {
		t.Errorf("then erased: %+v", out)
	}
}

func TestSignInFollowsTheSettingsAtOnce(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.person("awa", watchlist.RoleSupervisor)
	refused := r.problem("invalid", changeSettings(client.SettingValues{"sign_in.idle": "5m", "sign_in.both": "supervisor"}))
	if f := refused.Errors[0]; f.Pointer != "/values/sign_in.both" || !strings.Contains(f.Advice.Fr, "domaine") {
		t.Errorf("%+v", refused)
	}
	if session := decode[client.Session](t, r.want(201, login("awa", goodPassword))); session.IdleS != 0 {
		t.Error("a part of a refused change was made")
	}
	r.problem("passkeys_off", ask{method: "POST", path: "/v1/passkeys/challenge"})
	r.want(200, changeSettings(client.SettingValues{"sign_in.idle": "5m", "sign_in.domain": testDomain}))
	if session := decode[client.Session](t, r.want(201, login("awa", goodPassword))); session.IdleS != 300 {
		t.Errorf("a session may be idle for %d s", session.IdleS)
	}
	r.want(200, ask{method: "POST", path: "/v1/passkeys/challenge"})
}
