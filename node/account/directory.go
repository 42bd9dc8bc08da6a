package account

import (
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// Directory is the registry as an edge post shows it under its home's orders. On other nodes it changes nothing.
type Directory struct {
	*registry.Store
	// FindHome returns the home of an edge post, or nil.
	FindHome func() *watchlist.Home
}

// IsShutOut implements Accounts.
func (a Directory) IsShutOut(id string) bool {
	h := a.FindHome()
	return h != nil && watchlist.FindPostAccount(h.Accounts, id).Disabled
}

func (a Directory) applyOrders(u watchlist.User) watchlist.User {
	u.Disabled = u.Disabled || a.IsShutOut(string(u.ID))
	return u
}

// User implements Accounts.
func (a Directory) User(id watchlist.UserID) (watchlist.User, error) {
	u, err := a.Store.User(id)
	return a.applyOrders(u), err
}

// UserByLogin implements Accounts. A local account comes before the home's account of the same login.
func (a Directory) UserByLogin(login string) (watchlist.User, error) {
	u, err := a.Store.UserByLogin(login)
	if errors.Is(err, watchlist.ErrNotFound) {
		u, err = a.Store.UserByLogin(watchlist.StaffLogin(login))
	}
	return a.applyOrders(u), err
}

// Users lists the accounts.
func (a Directory) Users() ([]watchlist.User, error) {
	users, err := a.Store.Users()
	for i := range users {
		users[i] = a.applyOrders(users[i])
	}
	return users, err
}

// Canaries lists the decoys without those of the home, which watch the post's administrators too.
func (a Directory) Canaries() ([]watchlist.Canary, error) {
	all, err := registry.Canaries.List(a.Store)
	return slices.DeleteFunc(all, func(c watchlist.Canary) bool { return c.By == watchlist.ByHome }), err
}

// ListTwoFactorRoles returns the roles of which the cluster demands two factors, or those of which an edge post's home does.
func (a Directory) ListTwoFactorRoles() (ofMembers, ofHome []watchlist.Role, err error) {
	if h := a.FindHome(); h != nil {
		return nil, h.TwoFactors, nil
	}
	ofMembers, err = a.TwoFactorRoles()
	return ofMembers, nil, err
}
