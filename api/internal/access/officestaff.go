package access

import (
	"slices"

	"vigie/api/client"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/node/feed/region"
	"vigie/watchlist"
)

// FindEdgePost returns the name of the edge post at which an account signs in, or "".
func (k *Known) FindEdgePost(u *watchlist.User) string {
	for i := range k.edges {
		if u.IsStaffOf(k.edges[i].Name) {
			return k.edges[i].Name
		}
	}
	return ""
}

// WarnOfPosts says where an account does not work as its record at home suggests.
func (k *Known) WarnOfPosts(u *watchlist.User) (out []client.OfficeWarning) {
	lacksPassword := u.NeedsPassword() || k.hasPasswordOfRemovedPost(u)
	if lacksPassword && !u.Disabled {
		out = append(out, wordPostWarning("needs_password", u.Post, u.Login))
	}
	for i := range k.edges {
		p := &k.edges[i]
		if code, ok := findDoubt(p, u); ok {
			out = append(out, wordPostWarning(code, p.Name, u.Login))
		}
	}
	// Most posts have an account "admin", so namesakes matter only for somebody who is disabled or has a post.
	if !u.Disabled && u.Posting.Offices == "" {
		return out
	}
	for _, a := range k.local[watchlist.OfficeKey(u.Login)] {
		if !a.Disabled {
			out = append(out, wordPostWarning("namesake", a.post.Name, a.Login))
		} else if a.post.HasNotHeard(a.PostAccount) {
			out = append(out, wordPostWarning("still_open", a.post.Name, a.Login))
		}
	}
	return out
}

// hasPasswordOfRemovedPost reports whether an account's password was chosen at a post that is gone, and so opens nothing.
func (k *Known) hasPasswordOfRemovedPost(u *watchlist.User) bool {
	post := u.Posting.ChosenAt
	return post != "" && !slices.ContainsFunc(k.edges, func(p region.EdgePostStatus) bool { return p.Name == post })
}

// localAccount is a person's account that an edge post has made itself.
type localAccount struct {
	watchlist.PostAccount
	post *region.EdgePostStatus
}

func indexLocalAccounts(edges []region.EdgePostStatus) map[string][]localAccount {
	index := map[string][]localAccount{}
	for i := range edges {
		for _, a := range edges[i].Accounts {
			if !a.Staff && !a.Key && !a.Closed {
				key := watchlist.OfficeKey(a.Login)
				index[key] = append(index[key], localAccount{a, &edges[i]})
			}
		}
	}
	return index
}

// findDoubt returns the code of what keeps a post from holding an account as the home wants it.
func findDoubt(p *region.EdgePostStatus, u *watchlist.User) (code string, ok bool) {
	account := watchlist.FindPostAccount(p.Accounts, string(u.ID))
	switch {
	case account.Left && p.HasNotHeard(account):
		return "still_open", true
	case u.Disabled:
		hasReported := slices.ContainsFunc(p.Accounts, func(a watchlist.PostAccount) bool { return !a.Staff })
		return "accounts_unknown", p.JoinedAt > 0 && p.AccountsHeard == 0 && !hasReported
	case !watchlist.SameOffice(u.Post, p.Name) || u.NeedsPassword():
		return "", false
	case !u.CanBeStaff():
		return "home_only", true
	case !u.IsStaffOf(p.Name):
		return "not_assigned", true
	case p.AccountsHeard == 0:
		return "takes_no_staff", true
	case p.Unconfirmed:
		return "post_unconfirmed", u.Posting.ChosenHash == ""
	}
	return "not_heard", p.HasNotHeard(account)
}

func wordPostWarning(code, post, login string) client.OfficeWarning {
	return client.OfficeWarning{Code: code, Name: post, Advice: wire.AdviceOut(texts.Find("post_warning", code).Fill(post, login))}
}
