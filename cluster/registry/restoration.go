package registry

import (
	"errors"
	"slices"
)

// Restoration is the last time that the cluster went back to an earlier state.
type Restoration struct {
	// At is stamped time, and 0 if the cluster never went back.
	At int64 `cbor:"1,keyasint"`
	// ProvedBy names the recipient that showed that the node was put back to a snapshot. It is "" for a backup.
	ProvedBy string `cbor:"2,keyasint,omitempty"`
	// Confirmed means that a person has checked the accounts, API keys and partners.
	Confirmed bool `cbor:"3,keyasint,omitempty"`
	// StopsBrowsing means that the supervisors whom a snapshot has brought back work without having been confirmed, and must not browse
	// the list yet. It is set from feature level 15 on.
	StopsBrowsing bool `cbor:"4,keyasint,omitempty"`
}

// Admitted names who has access to the list: posts by name, partners by country, accounts by login and API keys by id.
// An edge post's local accounts and keys are among the accounts, as POST/LOGIN.
type Admitted struct {
	Posts    []string `json:"posts,omitempty"`
	Partners []string `json:"partners,omitempty"`
	Accounts []string `json:"accounts,omitempty"`
	Keys     []string `json:"keys,omitempty"`
}

// ListUnconfirmed returns the logins of the accounts and the labels of the API keys that wait since a restore.
func (s *Store) ListUnconfirmed() (names []string, _ error) {
	users, errUsers := s.Users()
	keys, errKeys := APIKeys.List(s)
	for _, u := range users {
		if u.Unconfirmed && !u.Disabled {
			names = append(names, u.Login)
		}
	}
	slices.Sort(names)
	for _, k := range keys {
		if k.Unconfirmed && !k.Revoked {
			names = append(names, "“"+k.Label+"”")
		}
	}
	return names, errors.Join(errUsers, errKeys)
}

// ListAdmitted returns those who were let in up to a time, in Unix milliseconds, and who are neither shut out nor wait.
func (s *Store) ListAdmitted(until int64) (*Admitted, error) {
	feeds, errFeeds := Feeds.List(s)
	users, errUsers := s.Users()
	keys, errKeys := APIKeys.List(s)
	posts, errPosts := s.EdgePosts()
	out := &Admitted{}
	for _, p := range posts {
		for _, a := range p.Accounts {
			if p.RemovedAt == 0 && p.AddedAt <= until && !a.Staff && !a.Disabled && !a.Closed {
				out.Accounts = append(out.Accounts, p.Name+"/"+a.Login)
			}
		}
	}
	for _, f := range feeds {
		switch {
		case f.Ended || f.Began > until:
		case f.ID.Post() != "":
			out.Posts = append(out.Posts, f.ID.Post())
		default:
			out.Partners = append(out.Partners, f.ID.To())
		}
	}
	for _, u := range users {
		if !u.Disabled && !u.Unconfirmed && u.CreatedAt <= until {
			out.Accounts = append(out.Accounts, u.Login)
		}
	}
	for _, k := range keys {
		if !k.Revoked && !k.Unconfirmed && k.CreatedAt <= until {
			out.Keys = append(out.Keys, string(k.ID))
		}
	}
	for _, names := range [][]string{out.Posts, out.Partners, out.Accounts} {
		slices.Sort(names)
	}
	return out, errors.Join(errFeeds, errUsers, errKeys, errPosts)
}
