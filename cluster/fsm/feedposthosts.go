package fsm

import (
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// updateEdgePost stores the phone numbers or the hosts of an edge post.
func (s *step) updateEdgePost(c *command.EdgePostUpdate) (command.Result, error) {
	if !watchlist.ValidPostPhone(c.Phone) {
		return refusePhone()
	}
	post, err := s.tx.EdgePost(c.Name)
	if err != nil || post.RemovedAt > 0 || (c.WantedBy != "" && c.WantedBy != post.Feed) {
		return refuseMissing(err)
	}
	if len(c.Hosts) > 0 {
		return s.putPostHosts(post, c)
	}
	post.Phone = c.Phone
	return command.Result{Code: command.OK}, s.tx.PutEdgePost(post)
}

func refusePhone() (command.Result, error) {
	return invalid("/phone", "malformed", "write up to 64 digits and signs, such as +221 33 000 00 00")
}

// putPostHosts gives a post the hosts that an administrator names, or notes those that the post wants. Only its first wish is granted
// without an administrator, because a later one may be a thief's.
func (s *step) putPostHosts(post watchlist.EdgePost, c *command.EdgePostUpdate) (command.Result, error) {
	if !watchlist.ValidPostHosts(c.Hosts) {
		return invalid("/hosts", "malformed", "give up to 16 host names or IP addresses, without a port")
	}
	members, errMembers := registry.Members.List(s.tx)
	posts, errPosts := s.tx.EdgePosts()
	if err := errors.Join(errMembers, errPosts); err != nil {
		return command.Result{}, err
	}
	isTaken := func(host string) bool { return post.FindHostOwner(host, members, posts) != "" }
	if c.WantedBy == "" {
		if i := slices.IndexFunc(c.Hosts, isTaken); i >= 0 {
			return invalid("/hosts", "not_allowed", c.Hosts[i]+" belongs to "+post.FindHostOwner(c.Hosts[i], members, posts)+
				", or did when that was stolen: give the post's machine another address")
		}
		post.Hosts = c.Hosts
		post.AccountsVersion = max(s.now, post.AccountsVersion+1) // That makes the post ask at once.
		return command.Result{Code: command.OK}, s.tx.PutEdgePost(post)
	}
	if len(post.WantedHosts) == 0 && len(post.Hosts) == 0 {
		post.Hosts = slices.DeleteFunc(slices.Clone(c.Hosts), isTaken)
	}
	post.WantedHosts = c.Hosts
	return command.Result{Code: command.OK}, s.tx.PutEdgePost(post)
}
