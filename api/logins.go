package api

import (
	"slices"

	"vigie/api/auth"
	"vigie/watchlist"
)

// parseLogin returns a request's login as it is stored.
func parseLogin(text string) (string, error) {
	login, err := auth.ParseLogin(text)
	if err != nil {
		return "", failField("invalid_request", "/login", "malformed", err.Error())
	}
	return login, nil
}

// parsePost returns a request's post as it is stored.
func parsePost(text string) (string, error) {
	post, err := auth.ParsePost(text)
	if err != nil {
		return "", failField("invalid_request", "/post", "malformed", err.Error())
	}
	return post, nil
}

// refuseLookAlike refuses a login that a reader of the audit log could take for another account's. The state machine
// refuses the very same login.
func (s *service) refuseLookAlike(u *watchlist.User) error {
	users, err := s.deps.AccountList.Users()
	if err != nil {
		return err
	}
	if slices.ContainsFunc(users, func(x watchlist.User) bool {
		return x.ID != u.ID && x.Login != u.Login && auth.LookAlike(x.Login, u.Login)
	}) {
		return failField("exists", "/login", "look_alike", "another account has this login but for accents: add an initial or a digit")
	}
	return nil
}
