package server

import (
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// postAdapter is the registry as an edge post shows it under its home's orders. On other nodes it changes nothing.
type postAdapter struct {
	*registry.Store
	home func() *watchlist.Home
}

// IsShutOut implements auth.HomeOrders.
func (a postAdapter) IsShutOut(id string) bool {
	h := a.home()
	return h != nil && watchlist.FindPostAccount(h.Accounts, id).Disabled
}

func (a postAdapter) applyOrders(u watchlist.User) watchlist.User {
	u.Disabled = u.Disabled || a.IsShutOut(string(u.ID))
	return u
}

// User implements auth.Accounts.
func (a postAdapter) User(id watchlist.UserID) (watchlist.User, error) {
	u, err := a.Store.User(id)
	return a.applyOrders(u), err
}

// UserByLogin implements auth.Accounts. A local account comes before the home's account of the same login.
func (a postAdapter) UserByLogin(login string) (watchlist.User, error) {
	u, err := a.Store.UserByLogin(login)
	if errors.Is(err, watchlist.ErrNotFound) {
		u, err = a.Store.UserByLogin(watchlist.StaffLogin(login))
	}
	return a.applyOrders(u), err
}

// Users lists the accounts.
func (a postAdapter) Users() ([]watchlist.User, error) {
	users, err := a.Store.Users()
	for i := range users {
		users[i] = a.applyOrders(users[i])
	}
	return users, err
}

// Canaries lists the decoys without those of the home, which watch the post's administrators too.
func (a postAdapter) Canaries() ([]watchlist.Canary, error) {
	all, err := a.Store.Canaries()
	return slices.DeleteFunc(all, func(c watchlist.Canary) bool { return c.By == watchlist.ByHome }), err
}

// countSupervisors counts the accounts that an edge post's home has appointed and that can decide now.
func countSupervisors(reg *registry.Store, h *watchlist.Home) (count int) {
	for _, a := range h.Accounts {
		u, err := reg.User(watchlist.UserID(a.ID))
		if err == nil && a.MayDecide() && !u.Disabled && u.Role.SecondLine() {
			count++
		}
	}
	return count
}
