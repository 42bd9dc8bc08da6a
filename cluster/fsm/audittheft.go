package fsm

import (
	"cmp"
	"crypto/hkdf"
	"crypto/sha256"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/frozen"
)

// reportTheft records a theft, and revokes the keys of the posts that the report names.
func (s *step) reportTheft(r command.TheftReport) (command.Result, error) {
	result, err := s.openTheft(r)
	if err == nil && result.Code == command.OK && r.IsPost && s.reader >= command.CountryLevel {
		err = s.revokeNamedPosts(result.Case, []string{r.Machine}) // The thief has seen the keys that its gates showed.
	}
	if err == nil && result.Code == command.OK && r.Posts != nil {
		err = s.revokeNamedPosts(result.Case, *r.Posts)
	}
	if err != nil || result.Code != command.OK {
		return result, err
	}
	return result, s.markTheft(result.Case)
}

// openTheft opens the incident of a stolen machine, or corrects the time of one that is still followed up.
func (s *step) openTheft(r command.TheftReport) (command.Result, error) {
	if r.Since < 0 || r.Since > s.now {
		return invalid("/since", "out_of_range", "when the machine was last in the right hands, which is not later than now")
	}
	cases, err := registry.Cases.List(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	t := &watchlist.Theft{Machine: r.Machine, Node: r.Node, IsPost: r.IsPost, Since: r.Since, By: s.env.Actor}
	if r.IsPost {
		if _, err := s.tx.EdgePost(r.Machine); err != nil {
			return refuseMissing(err)
		}
		t.Done = map[watchlist.TheftStep]int64{watchlist.TheftRemoval: s.now}
	}
	for _, c := range slices.Backward(cases) {
		if old := c.Theft; old != nil && old.Done[watchlist.TheftFinished] == 0 &&
			old.Machine == t.Machine && old.Node == t.Node && old.IsPost == t.IsPost {
			old.Since = cmp.Or(t.Since, old.Since)
			if t.Since > 0 && old.Done[watchlist.TheftCredentials] > 0 && s.hasLifecycle() {
				if err := s.shutOutNewcomers(old); err != nil {
					return command.Result{}, err
				}
			}
			return command.Result{Code: command.OK, Case: c.ID}, registry.Cases.Put(s.tx, c)
		}
	}
	result, err := s.caseOpen(&watchlist.Case{
		Kind: watchlist.CaseIncident, Title: "Stolen machine: " + r.Machine, KnownAt: s.now,
		Theft: t,
	})
	if err != nil || result.Code != command.OK || !r.IsPost {
		return result, err
	}
	if _, err := s.edgePostDrop(r.Machine); err != nil {
		return result, err
	}
	if err := s.resetStaff(r.Machine); err != nil {
		return result, err
	}
	post, err := s.tx.EdgePost(r.Machine)
	if post.Stolen = true; err != nil {
		return result, err
	}
	return result, s.tx.PutEdgePost(post)
}

// advanceTheft notes a step of the follow-up.
func (s *step) advanceTheft(a command.TheftAdvance) (command.Result, error) {
	c, err := registry.Cases.Get(s.tx, a.Case)
	if err != nil {
		return refuseMissing(err)
	}
	t := c.Theft
	switch {
	case t == nil || a.Step != watchlist.TheftFinished && !slices.Contains(t.Steps(), a.Step):
		return refused(command.NotFound)
	case t.Done[a.Step] > 0:
		return command.Result{Code: command.OK, Case: c.ID}, nil
	case a.Step == watchlist.TheftCredentials && len(a.Seed) < watchlist.WebhookSecretSize:
		return invalid("/seed", "required", "new secrets need random bytes")
	case a.Step == watchlist.TheftCredentials:
		err = cmp.Or(s.exposeAccounts(t), s.revokeKeys(t), s.endInvitations(), s.replaceWebhookSecrets(a.Seed))
	case a.Step == watchlist.TheftClusterKey:
		// No authority is being replaced while the cluster key changes, so this is the last one whose key the thief may have.
		var setup command.ClusterSetup
		setup, err = registry.Cluster.Get(s.tx)
		t.Authority = command.AuthorityName(setup.CACert)
	}
	if err != nil {
		return command.Result{}, err
	}
	if t.Done == nil {
		t.Done = map[watchlist.TheftStep]int64{}
	}
	t.Done[a.Step] = s.now
	if err = registry.Cases.Put(s.tx, c); err == nil && (a.Step == watchlist.TheftRemoval || a.Step == watchlist.TheftCredentials) {
		err = s.markTheft(c.ID) // The thief could act until now.
	}
	return command.Result{Code: command.OK, Case: c.ID}, err
}

// exposeAccounts marks every password as one to change, ends the sessions that the machine may know, and disables the
// administrators who were made while the thief had it. The oldest administrator and the one who reports stay, so nobody is locked out.
func (s *step) exposeAccounts(t *watchlist.Theft) error {
	users, oldest, err := s.listUsersByAge()
	if err != nil {
		return err
	}
	for i, u := range users {
		u.PasswordExposed = u.Provider == ""
		if err := cmp.Or(s.tx.PutUser(u), s.endExposedSessions(t, &u)); err != nil {
			return err
		}
		if i == oldest {
			continue
		}
		if err := s.disableIfSuspect(t, u); err != nil {
			return err
		}
	}
	return nil
}

// listUsersByAge returns the accounts, the oldest first, and the place of the oldest administrator.
func (s *step) listUsersByAge() (users []watchlist.User, oldest int, err error) {
	users, err = registry.Users.List(s.tx)
	slices.SortStableFunc(users, func(a, b watchlist.User) int { return cmp.Compare(a.CreatedAt, b.CreatedAt) })
	return users, slices.IndexFunc(users, func(u watchlist.User) bool { return u.Administers() }), err
}

// disableIfSuspect disables an administrator whom the thief may have made.
func (s *step) disableIfSuspect(t *watchlist.Theft, u watchlist.User) error {
	if u.Role != watchlist.RoleAdministrator || u.Disabled || t.Since == 0 || u.CreatedAt < t.Since || string(u.ID) == t.By {
		return nil
	}
	u.Disabled, t.Accounts = true, append(t.Accounts, u.ID)
	if s.hasDismissals() { // The dismissal would revoke his keys, but not name them in the theft.
		if err := s.revokeKeysMadeBy(t, string(u.ID)); err != nil {
			return err
		}
	}
	_, err := s.userPut(u, false)
	return err
}

// shutOutNewcomers applies a time that was given after the credentials had been ended. It disables the administrators who were made in
// between, and ends the keys and invitations that they may have made since. An account that somebody has enabled again stays.
func (s *step) shutOutNewcomers(t *watchlist.Theft) error {
	users, oldest, err := s.listUsersByAge()
	if err != nil {
		return err
	}
	before := len(t.Accounts)
	for i, u := range users {
		isSpared := i == oldest || string(u.ID) == s.env.Actor || slices.Contains(t.Accounts, u.ID)
		if isSpared || u.CreatedAt > t.Done[watchlist.TheftCredentials] {
			continue
		}
		if err := s.disableIfSuspect(t, u); err != nil {
			return err
		}
	}
	if len(t.Accounts) == before {
		return nil
	}
	for _, id := range t.Accounts[before:] {
		if err := s.revokeKeysMadeBy(t, string(id)); err != nil {
			return err
		}
	}
	return s.endInvitations()
}

// revokeKeysMadeBy revokes the keys that an account or a key has made, and those that were made with them.
func (s *step) revokeKeysMadeBy(t *watchlist.Theft, maker string) error {
	keys, err := registry.APIKeys.List(s.tx)
	if err != nil {
		return err
	}
	for makers := []string{maker}; len(makers) > 0; makers = makers[1:] {
		for i, k := range keys {
			if k.By != makers[0] {
				continue
			}
			keys[i].By = "" // Each key is visited once.
			makers = append(makers, string(k.ID))
			if k.Revoked {
				continue
			}
			k.Revoked, t.Keys = true, append(t.Keys, k.ID)
			if _, err := s.apiKeyPut(k); err != nil {
				return err
			}
		}
	}
	return nil
}

// endExposedSessions ends a person's sessions, except those that the desks and the reporter have opened at other nodes. A command line
// on the stolen machine may have signed in anywhere.
func (s *step) endExposedSessions(t *watchlist.Theft, u *watchlist.User) error {
	hashes, err := s.tx.SessionsOf(u.ID)
	if err != nil {
		return err
	}
	mayStay := u.Role == watchlist.RoleOfficer || u.Role == watchlist.RoleSupervisor || string(u.ID) == t.By
	for _, hash := range hashes {
		session, err := registry.Sessions.Get(s.tx, hash)
		if err != nil {
			return err
		}
		isElsewhere := false
		if session.Node != "" {
			_, isElsewhere, err = optional(registry.Members.Get(s.tx, session.Node))
		}
		if err == nil && !(mayStay && isElsewhere) {
			err = registry.Sessions.Drop(s.tx, hash)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// revokeKeys revokes every API key but those by which other posts search. A node stores only their hashes.
func (s *step) revokeKeys(t *watchlist.Theft) error {
	keys, err := registry.APIKeys.List(s.tx)
	if err != nil {
		return err
	}
	if s.hasLifecycle() {
		served, err := s.listServedPosts(t, keys)
		if err != nil {
			return err
		}
		t.Posts = watchlist.AddOffices(t.Posts, served...)
	}
	for _, k := range keys {
		isExposed := k.Role != watchlist.RoleOfficer || frozen.ToLower(k.Post) == frozen.ToLower(t.Machine) ||
			watchlist.HasOffice(t.Posts, k.Post) || slices.Contains(t.Accounts, watchlist.UserID(k.By))
		if k.Revoked || !isExposed {
			continue
		}
		k.Revoked, t.Keys = true, append(t.Keys, k.ID)
		if _, err := s.apiKeyPut(k); err != nil {
			return err
		}
	}
	return nil
}

// replaceWebhookSecrets gives each webhook a secret that nobody has seen. The stolen one signs beside it for the usual overlap: the
// thief gains nothing by that, and the receiver keeps getting alerts.
func (s *step) replaceWebhookSecrets(seed []byte) error {
	hooks, err := registry.Webhooks.List(s.tx)
	if err != nil {
		return err
	}
	for _, w := range hooks {
		w.FormerSecrets = s.retireSecret(&w)
		if w.Secret, err = hkdf.Key(sha256.New, seed, nil, w.Name, watchlist.WebhookSecretSize); err != nil {
			return err
		}
		if err := registry.Webhooks.Put(s.tx, w); err != nil {
			return err
		}
	}
	return nil
}
