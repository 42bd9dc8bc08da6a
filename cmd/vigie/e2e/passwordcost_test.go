//go:build e2e

package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
)

// TestJourneyPasswordsHaveFullCosts reads the hashes that the shipped program stores: the one of init, and a chosen password's.
func TestJourneyPasswordsHaveFullCosts(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	newAccount(t, c, "first.line", "officer", 0)
	must(t, c.Stop(0))
	key, err := seal.Load(filepath.Join(c.Dir(0), "data", "keys", "node.key"))
	must(t, err)
	store, err := registry.OpenReadOnly(filepath.Join(c.Dir(0), "data", "registry.db"), key)
	must(t, err)
	defer store.Close()
	for _, login := range []string{c.Admin.Login, "first.line"} {
		user, err := store.UserByLogin(login)
		must(t, err)
		if !strings.HasPrefix(user.PasswordHash, "$argon2id$v=19$m=65536,t=3,p=1$") {
			t.Errorf("%s has the hash %.32s", login, user.PasswordHash)
		}
	}
}
