package access

import (
	"errors"
	"slices"
	"strings"

	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// Offices collects the names from this node's state. It is safe for concurrent use.
type Offices struct {
	*request.Env
}

// Known holds the names that are in use at one moment.
type Known struct {
	// Posts and Services are sorted and have each name once, but the service that runs the cluster comes first.
	Posts, Services []string

	host string
	// guests are the services of the accounts and keys that don't work for the host.
	guests []string
	rules  *sharing.Policy
	// edges are the edge posts that were not removed. local has their people's own accounts, by the OfficeKey of the login.
	edges []region.EdgePostStatus
	local map[string][]localAccount
}

// Read returns the names in use. Disabled accounts and ended keys don't count, so a mistyped name leaves with its last user.
func (d *Offices) Read() (*Known, error) {
	host := d.Node.Cluster.Origin()
	users, errUsers := d.Node.Accounts.Users()
	keys, errKeys := registry.APIKeys.List(d.Node.Accounts)
	edges, errEdges := d.Node.Posts.EdgePosts()
	edges = slices.DeleteFunc(slices.Clone(edges), func(p region.EdgePostStatus) bool { return p.RemovedAt > 0 })
	posts, errPosts := d.listMachinesPosts(edges)
	if err := errors.Join(errUsers, errKeys, errEdges, errPosts); err != nil {
		return nil, err
	}
	var guests []string
	for _, u := range users {
		if !u.Disabled {
			posts, guests = append(posts, u.Post), append(guests, u.Authority)
		}
	}
	now := d.Now().UnixMilli()
	for _, key := range keys {
		if !key.Revoked && (key.ExpiresAt == 0 || key.ExpiresAt > now) {
			posts, guests = append(posts, key.Post), append(guests, key.Authority)
		}
	}
	k := &Known{Posts: sortNames(posts), host: host.Authority, guests: sortNames(guests), rules: d.Node.Cluster.Replica.FSM.Between()}
	k.edges, k.local = edges, indexLocalAccounts(edges)
	// The rules' spelling wins, so that a new rule that is chosen from the list is spelled like the others.
	services := watchlist.AddOffices(sortNames(k.rules.ListServices()), k.guests...)
	k.Services = watchlist.AddOffices([]string{k.host}, sortNames(services)...)
	return k, nil
}

// listMachinesPosts returns the posts of the nodes and of the edge posts.
func (d *Offices) listMachinesPosts(edges []region.EdgePostStatus) ([]string, error) {
	posts := []string{d.Post}
	for _, edge := range edges {
		posts = append(posts, edge.Name)
	}
	served, err := d.Node.Thefts.ListNodePosts()
	return append(posts, served...), err
}

// sortNames returns each name once, in alphabetical order. Of several spellings it prefers one with capitals.
func sortNames(names []string) []string {
	slices.Sort(names)
	names = watchlist.AddOffices([]string{}, slices.Compact(names)...)
	slices.SortFunc(names, func(a, b string) int { return strings.Compare(watchlist.OfficeKey(a), watchlist.OfficeKey(b)) })
	return names
}
