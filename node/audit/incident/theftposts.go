package incident

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// ListNodePosts returns the posts that the members' configurations name.
func (r *TheftResponder) ListNodePosts() (posts []string, _ error) {
	members, err := r.Node.Registry().Members()
	if err != nil {
		return nil, err
	}
	for _, m := range members {
		node, err := registry.PostsOfNodes.GetOr(r.Node.Registry(), m.ID, registry.NodePosts{Node: m.ID})
		if err != nil {
			return nil, err
		}
		posts = watchlist.AddOffices(posts, node.Post)
	}
	return posts, nil
}

// addPostsTask asks about the posts whose keys have outlived a node's theft. The cluster can't know that the thief lacks them, because
// the node's last searches are counted only on the node.
func (r *TheftResponder) addPostsTask(tasks *taskList, t *watchlist.Theft) error {
	keys, err := registry.APIKeys.List(r.Node.Registry())
	if err != nil {
		return err
	}
	var posts []string
	now := r.Node.Now().UnixMilli()
	for _, k := range keys {
		hasExpired := k.ExpiresAt > 0 && k.ExpiresAt <= now
		if !k.Revoked && !hasExpired && k.CreatedAt <= t.Done[watchlist.TheftCredentials] {
			posts = watchlist.AddOffices(posts, k.Post)
		}
	}
	slices.Sort(posts)
	tasks.add("other_posts", posts...)
	return nil
}

// addStaffTask names the accounts whose passwords the theft of an edge post has ended, until they are renewed.
func (r *TheftResponder) addStaffTask(tasks *taskList, t *watchlist.Theft) error {
	if !t.IsPost {
		return nil
	}
	users, err := r.Node.Registry().Users()
	logins := pick(users, func(u watchlist.User) (string, bool) {
		return u.Login, u.PasswordExposed && u.NeedsPassword() && !u.Disabled
	})
	slices.Sort(logins)
	tasks.add("staff_reset", logins...)
	return err
}
