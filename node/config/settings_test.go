package config

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/internal/testkit"
	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const withProvider = "sign_in: {provider: {issuer: 'https://id.example', client_id: vigie, name: x, roles: {a: officer}}}\n"

func parseFile(t *testing.T, lines string) *Config {
	t.Helper()
	c, err := Parse("v.yaml", []byte(minimal+lines))
	testkit.Must(t, err)
	return c
}

// store does to the settings what the state machine does.
func store(stored *watchlist.Settings, put command.SettingsPut) *watchlist.Settings {
	next := &watchlist.Settings{Revision: stored.Revision + 1, Values: map[string]watchlist.Setting{}}
	maps.Copy(next.Values, stored.Values)
	for key, setting := range put.Values {
		if put.FileOf == "" {
			setting.By = "awa"
		}
		next.Values[key] = setting
	}
	return next
}

func upgrade(files ...*Config) *watchlist.Settings {
	stored := new(watchlist.Settings)
	for _, file := range files {
		stored = store(stored, file.PlanUpgrade(stored, "node").Command)
	}
	return stored
}

func change(t *testing.T, file *Config, stored *watchlist.Settings, values map[string]string) *watchlist.Settings {
	t.Helper()
	plan, err := file.Apply(stored, nil).PlanChange(values)
	testkit.Must(t, err)
	return store(stored, plan.Command)
}

func TestEveryRowIsWhole(t *testing.T) {
	seen := map[string]bool{"": true}
	for _, r := range Rows {
		var s Settings
		if r.Kind() == "" {
			t.Fatalf("%s has a type that no setting may have", r.Key)
		}
		for _, text := range []string{r.Min, r.Max, r.Default} {
			if err := r.Parse(&s, text); text != "" && (err != nil || r.Format(&s) != text) {
				t.Errorf("%s: %q is written as %q: %v", r.Key, text, r.Format(&s), err)
			}
		}
		heading := texts.Find("settings", r.Section())
		if r.Label().IsZero() || r.Help().IsZero() || heading.IsZero() {
			t.Errorf("%s lacks its label, its help or its heading", r.Key)
		}
		if !seen[r.For] || seen[r.Key] || r.ForPosts && r.Default == "" || r.IsSecret() && (r.ForPosts || r.For == "") {
			t.Errorf("%s stands twice or before its server, or is a secret that could leave", r.Key)
		}
		seen[r.Key] = true
	}
}

func TestTheSaferValueWinsInEitherOrder(t *testing.T) {
	const domain = "sign_in: {domain: localhost, "
	for _, c := range []struct{ key, first, second, want string }{
		{"retention.ended", "", "retention: {ended: 0s}", "0s"},
		{"retention.ended", "retention: {ended: 2h}", "", "30d"},
		{"retention.traces", "retention: {traces: 1y}", "", "1y"},
		{"retention.audit", "retention: {audit: 87600h}", "retention: {audit: 1y}", "10y"},
		{"sign_in.idle", "sign_in: {idle: 0s}", "sign_in: {idle: 2h}", "2h"},
		{"sign_in.offline", "sign_in: {offline: 0s}", "", "0s"},
		{"sign_in.both", domain + "both: [keeper]}", domain + "both: [auditor]}", "auditor, keeper"},
		{"sign_in.domain", domain + "}", "", "localhost"},
		{"match.target_fpir", "match: {target_fpir: 0.0001}", "", "0.01"},
		{"match.target_fpir", "match: {target_fpir: 0.2}", "match: {target_fpir: 0.005}", "0.005"},
		{"match.target_ask_rate", "match: {target_ask_rate: 0}", "match: {target_ask_rate: 0.5}", "0.5"},
		{"match.unrecorded", "match: {unrecorded: true}", "", "false"},
		{"watch.stop_at", "watch: {stop_at: 0}", "watch: {stop_at: 9}", "9"},
		{"watch.entries_per_day", "watch: {entries_per_day: 10}", "", "10"},
		{"sign_in.provider.roles", withProvider, "", "a: officer"},
		{"sign_in.provider.roles", withProvider, strings.Replace(withProvider, "a:", "b: administrator, a:", 1), "a: officer"},
	} {
		first, second := parseFile(t, c.first), parseFile(t, c.second)
		for _, stored := range []*watchlist.Settings{upgrade(first, second), upgrade(second, first)} {
			if got := first.Apply(stored, nil).ListValues()[c.key]; got != c.want {
				t.Errorf("%q and %q give %s=%s, want %s", c.first, c.second, c.key, got, c.want)
			}
		}
	}
}

func TestTwoProvidersAreNotMixed(t *testing.T) {
	first := parseFile(t, withProvider)
	other := parseFile(t, "sign_in: {provider: {issuer: 'https://b.example', client_id: b, name: b, role_claim: g, roles: {g: keeper}}}")
	if d := cmp.Diff(first.ListValues(), first.Apply(upgrade(first, other), nil).ListValues()); d != "" {
		t.Error(d)
	}
}

func TestAFileThatDisagreesIsListed(t *testing.T) {
	lax, strict := parseFile(t, "watch: {stop_at: 3}"), parseFile(t, "watch: {stop_at: 2}")
	expect := func(file *Config, stored *watchlist.Settings, want string) {
		t.Helper()
		if got := fmt.Sprint(file.Apply(stored, nil).ListOverruled()); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	stored := upgrade(lax, strict)
	expect(strict, stored, "[]")
	expect(parseFile(t, ""), stored, "[]")
	expect(lax, stored, "[{watch.stop_at 3 2 false}]")
	stored = change(t, lax, stored, map[string]string{"watch.stop_at": "5"})
	expect(lax, stored, "[{watch.stop_at 3 5 true}]")
	expect(strict, stored, "[{watch.stop_at 2 5 true}]")
	expect(parseFile(t, "watch: {stop_at: 7}"), stored, "[{watch.stop_at 7 5 false}]")
}

func TestAPostKeepsItsSaferValueUntilItsHomeChooses(t *testing.T) {
	home, post := parseFile(t, "retention: {audit: 1y}\nsign_in: {idle: 5m, domain: localhost}"), parseFile(t, "retention: {audit: 10y}")
	atHome, atPost := upgrade(home), new(watchlist.Settings)
	link := &watchlist.Home{Settings: ListForPosts(atHome)}
	silent := parseFile(t, "")
	for stored, want := range map[*watchlist.Settings]string{atPost: "5y", {Revision: 1}: "1y"} {
		if got := silent.Apply(stored, link).ListValues()["retention.audit"]; got != want {
			t.Errorf("a post that states nothing, at revision %d: %s, want %s", stored.Revision, got, want)
		}
	}
	in := post.Apply(atPost, link)
	if got := in.ListValues(); got["retention.audit"] != "10y" || got["sign_in.idle"] != "5m" || got["sign_in.domain"] != "" {
		t.Errorf("after the upgrade: %v", got)
	}
	if _, err := in.PlanChange(map[string]string{"sign_in.idle": "0"}); err == nil ||
		!strings.Contains(fmt.Sprintf("%#v", err), "its home") {
		t.Errorf("a change at the post: %v", err)
	}
	sent := ListForPosts(change(t, home, atHome, map[string]string{"retention.audit": "1y"}))
	got := post.Apply(atPost, &watchlist.Home{Settings: sent}).ListValues()["retention.audit"]
	if got != "1y" || strings.Contains(fmt.Sprint(sent), "awa") {
		t.Errorf("the post has %s of %v", got, sent)
	}
}

func TestWrongValuesAreRefusedWithTheirRemedy(t *testing.T) {
	file := parseFile(t, "sign_in: {domain: localhost, both: [keeper]}\nadvertise: {hosts: [a.example]}")
	in := file.Apply(upgrade(file), nil)
	for pair, want := range map[string]string{
		"retention.ended=30":                          "retention.ended give a number and a unit",
		"retention.ended=30m":                         "retention.ended use 1h or more, or 0",
		"retention.audit=0":                           "retention.audit use 183d or more",
		"match.target_fpir=NaN":                       "match.target_fpir use 0.000001 to 0.5",
		"match.target_fpir=0,1":                       "match.target_fpir give a number",
		"watch.stop_at=":                              "watch.stop_at give a whole number",
		"watch.stop_at=-1":                            "watch.stop_at use 1 or more",
		"match.kernel=neon":                           "match.kernel this key is about one machine",
		"match=1":                                     "match no such setting",
		"sign_in.both=chief":                          "sign_in.both list officer",
		"sign_in.both=[a":                             "sign_in.both give a list",
		"sign_in.domain=":                             "sign_in.both passkeys need sign_in.domain",
		"sign_in.domain=b.example":                    "sign_in.domain no address of this node",
		"sign_in.domain=a.example":                    "sign_in.domain no passkey works in another domain",
		"sign_in.provider.name=a\nb":                  "sign_in.provider.name use plain text",
		"sign_in.provider.ca=x":                       "sign_in.provider.ca give a certificate",
		"sign_in.provider.issuer=https://id.example/": "sign_in.provider.name say in at most 60 bytes",
	} {
		key, value, _ := strings.Cut(pair, "=")
		var refusal watchlist.ValidationError
		_, err := in.PlanChange(map[string]string{key: value})
		if !errors.As(err, &refusal) || !strings.HasPrefix(refusal[0].Pointer+" "+refusal[0].Detail, "/values/"+want) {
			t.Errorf("%s: %#v", pair, err)
		}
	}
	if _, err := file.Apply(new(watchlist.Settings), nil).PlanChange(nil); !errors.Is(err, watchlist.ErrUpgrading) {
		t.Errorf("before the upgrade has ended: %v", err)
	}
}

func TestASecretIsNeverShownNorTakenToAnotherServer(t *testing.T) {
	const secret = "open sesame"
	file := parseFile(t, withProvider)
	file.SignIn.Provider.SecretFile = filepath.Join(t.TempDir(), "secret")
	testkit.Must(t, os.WriteFile(file.SignIn.Provider.SecretFile, []byte(secret+"\n"), 0o600))
	testkit.Must(t, file.ReadProviderFiles())
	stored := store(new(watchlist.Settings), PlanSetUp(file.ListStated()))
	joiner := parseFile(t, "").Apply(stored, nil)
	if got := string(joiner.SignIn.Provider.ClientSecret); got != secret || joiner.SignIn.Provider.Console == "" {
		t.Errorf("a joiner has %+v", joiner.SignIn.Provider)
	}
	plan, err := joiner.PlanChange(map[string]string{keySecret: secret + "!"})
	testkit.Must(t, err)
	asJSON, err := json.Marshal(joiner.Settings)
	testkit.Must(t, err)
	shown := fmt.Sprint(joiner.Settings, string(asJSON), plan.DescribeChanges(), ListForPosts(stored), stored.Values[keySecret].Original)
	if strings.Contains(shown, secret) || len(plan.Changes) != 1 {
		t.Error(shown)
	}
	if _, err := joiner.PlanChange(map[string]string{keyIssuer: "https://other.example"}); err == nil {
		t.Error("the secret would go to another provider")
	}
	moved := change(t, file, stored, map[string]string{keyIssuer: "https://other.example", keySecret: ""})
	if file.Apply(moved, nil).SignIn.Provider.ClientSecret != "" {
		t.Error("the machine's secret would go to another provider")
	}
	if _, err := Parse("v.yaml", []byte(minimal+"sign_in: {provider: {client_secret: x}}")); err == nil {
		t.Error("a secret was taken from the file")
	}
}
