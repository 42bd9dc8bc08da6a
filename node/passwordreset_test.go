package node_test

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/internal/testkit"
	"vigie/node"
	"vigie/node/account"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const oldHash, newHash = "$argon2id$old", "$argon2id$new"

var must = testkit.Must

func newKey(t *testing.T) *seal.Key {
	key, err := seal.NewKey()
	must(t, err)
	return key
}

// machine is a node that takes resets. Its first administrator is awa.
type machine struct {
	t    *testing.T
	node *node.Node
	dir  string
	key  *seal.Key
}

func startMachine(t *testing.T, others ...watchlist.User) *machine {
	m := &machine{t: t, dir: filepath.Join(t.TempDir(), "node"), key: newKey(t)}
	first := offline.InitConfig{DataDir: m.dir, Origin: watchlist.Origin{Country: "SEN", Authority: "DPAF"}}
	for _, u := range append([]watchlist.User{{Login: "awa", Role: watchlist.RoleAdministrator}}, others...) {
		u.ID, u.PasswordHash = watchlist.UserID(u.Login), oldHash
		first.Commands = append(first.Commands, command.New("local", command.UserPut{User: u, Create: true}))
	}
	_, err := offline.Init(t.Context(), first)
	must(t, err)
	m.node, err = node.Open(t.Context(), cluster.Config{DataDir: m.dir, ClusterListen: "127.0.0.1:0"}, node.Options{}, nil)
	must(t, err)
	t.Cleanup(func() { _ = m.node.Cluster.Shutdown(context.Background()) }) // One test closes the audit log early.
	stop, err := account.ListenForResets(t.Context(), m.node.Cluster, m.node.Audit, m.dir, m.key)
	must(t, err)
	t.Cleanup(stop)
	return m
}

func (m *machine) send(req account.ResetRequest) (account.ResetResult, error) {
	req.PasswordHash, req.Reason = newHash, "forgotten on leave"
	return account.SendReset(m.t.Context(), m.dir, m.key, req)
}

// checkRefused sends a request that must fail with a text and change no password.
func (m *machine) checkRefused(login, want string) {
	m.t.Helper()
	if _, err := m.send(account.ResetRequest{Login: login}); err == nil || !strings.Contains(err.Error(), want) {
		m.t.Errorf("%s: %v, want %q", login, err, want)
	}
	users, err := m.node.Cluster.Registry().Users()
	must(m.t, err)
	if slices.ContainsFunc(users, func(u watchlist.User) bool { return u.PasswordHash != oldHash }) {
		m.t.Errorf("%s: a password has changed", login)
	}
}

func TestResetIsLoggedAndOpensAnIncident(t *testing.T) {
	t.Parallel()
	m := startMachine(t, watchlist.User{Login: "omar", Role: watchlist.RoleOfficer})
	// The account after the colon can't close the incident. Only a sole administrator is spared that.
	for login, watch := range map[string]string{"awa": "password_reset", "omar": "password_reset:omar"} {
		result, err := m.send(account.ResetRequest{Login: login})
		must(t, err)
		user, err := m.node.Cluster.Registry().User(watchlist.UserID(login))
		must(t, err)
		if user.PasswordHash != newHash || !user.MustChange {
			t.Errorf("no one-time password: %+v", user)
		}
		incident, err := registry.Cases.Get(m.node.Cluster.Registry(), result.Incident)
		must(t, err)
		if incident.Watch != watch || result.Alone != (login == "awa") {
			t.Errorf("%+v: the incident watches %q, want %q", result, incident.Watch, watch)
		}
		events, err := m.node.Audit.Read(1, 100)
		must(t, err)
		var outcomes []string
		for _, e := range events {
			if e.Operation == "resetPassword" && e.Subject == login && e.Reason == "forgotten on leave" {
				outcomes = append(outcomes, e.Outcome)
			}
		}
		if !slices.Equal(outcomes, []string{"begun", "ok"}) {
			t.Errorf("%s: the audit log has %q", login, outcomes)
		}
	}
}

func TestOneOfTwoAdministratorsIsNotAlone(t *testing.T) {
	t.Parallel()
	m := startMachine(t, watchlist.User{Login: "binta", Role: watchlist.RoleAdministrator})
	if result, err := m.send(account.ResetRequest{Login: "awa"}); err != nil || result.Alone {
		t.Errorf("%+v, %v", result, err)
	}
}

func TestRefusalsNameTheRemedy(t *testing.T) {
	t.Parallel()
	m := startMachine(t, watchlist.User{Login: "omar", Role: watchlist.RoleAdministrator, Disabled: true})
	m.checkRefused("nobody", "the administrators are: awa")
	m.checkRefused("omar", "vigie user enable")
	m.key = newKey(t)
	m.checkRefused("awa", "node.node_key_file")
}

func TestNoPasswordChangesWithoutTheAuditLog(t *testing.T) {
	t.Parallel()
	m := startMachine(t)
	must(t, m.node.Audit.Close())
	m.checkRefused("awa", "write the audit log")
}

func TestSendWithoutANode(t *testing.T) {
	if _, err := account.SendReset(
		t.Context(), t.TempDir(), newKey(t), account.ResetRequest{Login: "awa"},
	); !errors.Is(err, account.ErrNoNode) {
		t.Error(err)
	}
}
