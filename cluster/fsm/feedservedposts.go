package fsm

import (
	"cmp"
	"slices"
	"strings"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// servedMonths is for how many months a node's searches are remembered by post.
	servedMonths = 2
	// A node serves a post if it has answered one in servedShare of the post's searches in a month. A node that stood in for an hour must
	// not cost another crossing its keys.
	servedShare = 10
)

// noteServedPosts remembers for which posts a node has searched.
func (s *step) noteServedPosts(c *command.Checkpoint) error {
	if !s.hasLifecycle() {
		return nil
	}
	node, err := registry.PostsOfNodes.GetOr(s.tx, c.Checkpoint.Node, registry.NodePosts{Node: c.Checkpoint.Node})
	if err != nil {
		return err
	}
	member, _, err := optional(registry.Members.Get(s.tx, node.Node))
	if err != nil {
		return err
	}
	node.Name = cmp.Or(member.Name, node.Name)
	node.Post = c.Post
	for _, t := range c.Tallies {
		if at := findTally(node.Searches, t); at >= 0 {
			node.Searches[at].Searches += t.Searches
		} else {
			node.Searches = append(node.Searches, watchlist.Tally{Month: t.Month, Post: t.Post, Searches: t.Searches})
		}
	}
	node.Searches = dropOldMonths(node.Searches)
	return registry.PostsOfNodes.Put(s.tx, node)
}

// findTally returns the index of the tally with t's month and post, or -1.
func findTally(tallies []watchlist.Tally, t watchlist.Tally) int {
	return slices.IndexFunc(tallies, func(x watchlist.Tally) bool { return x.Month == t.Month && watchlist.SameOffice(x.Post, t.Post) })
}

// dropOldMonths keeps the months that were added last. It does not go by their dates, which a wrong clock may have put far ahead.
func dropOldMonths(tallies []watchlist.Tally) []watchlist.Tally {
	var recent []string
	for _, t := range slices.Backward(tallies) {
		if len(recent) < servedMonths && !slices.Contains(recent, t.Month) {
			recent = append(recent, t.Month)
		}
	}
	return slices.DeleteFunc(tallies, func(t watchlist.Tally) bool { return !slices.Contains(recent, t.Month) })
}

// listServedPosts returns the posts of a stolen node: the one that it is named after, the configured one, and those that it searched for.
func (s *step) listServedPosts(t *watchlist.Theft, keys []watchlist.APIKey) (posts []string, _ error) {
	unnumbered := strings.TrimRight(t.Machine, "0123456789")
	for _, k := range keys {
		if watchlist.HasOffice([]string{t.Machine, unnumbered}, k.Post) {
			posts = watchlist.AddOffices(posts, k.Post)
		}
	}
	nodes, err := registry.PostsOfNodes.List(s.tx)
	if err != nil {
		return nil, err
	}
	for _, node := range nodes {
		isKnownByName := t.Node == "" && node.Name == t.Machine
		if node.Node != t.Node && !isKnownByName {
			continue
		}
		posts = watchlist.AddOffices(posts, node.Post)
		for _, own := range node.Searches {
			if own.Searches*servedShare >= sumSearches(nodes, own) {
				posts = watchlist.AddOffices(posts, own.Post)
			}
		}
	}
	return posts, nil
}

// sumSearches adds up the searches of all nodes in t's month and post.
func sumSearches(nodes []registry.NodePosts, t watchlist.Tally) (sum uint64) {
	for _, node := range nodes {
		if at := findTally(node.Searches, t); at >= 0 {
			sum += node.Searches[at].Searches
		}
	}
	return sum
}

// revokeNamedPosts revokes the keys of the posts that a report names. A post that the theft has already is skipped, so that repeating
// the report spares the keys that have replaced the stolen ones.
func (s *step) revokeNamedPosts(id watchlist.CaseID, posts []string) error {
	c, err := registry.Cases.Get(s.tx, id)
	if err != nil {
		return err
	}
	keys, err := registry.APIKeys.List(s.tx)
	if err != nil {
		return err
	}
	t := c.Theft
	for _, k := range keys {
		if k.Revoked || !watchlist.HasOffice(posts, k.Post) || watchlist.HasOffice(t.Posts, k.Post) {
			continue
		}
		k.Revoked, t.Keys = true, append(t.Keys, k.ID)
		if _, err := s.apiKeyPut(k); err != nil {
			return err
		}
	}
	t.Posts = watchlist.AddOffices(t.Posts, posts...)
	return registry.Cases.Put(s.tx, c)
}
