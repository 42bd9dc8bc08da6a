package api

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ListUsers lists the accounts by login.
func (s *service) ListUsers(ctx context.Context, req gen.ListUsersRequestObject) (gen.ListUsersResponseObject, error) {
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.ListUsersParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	users, err := s.deps.AccountList.Users()
	if err != nil {
		return nil, err
	}
	users = slices.Clone(users)
	slices.SortFunc(users, func(a, b watchlist.User) int { return strings.Compare(a.Login, b.Login) })
	out := gen.ListUsers200JSONResponse{Items: make([]gen.User, len(users))}
	for i := range users {
		out.Items[i] = userOut(&users[i])
		out.Items[i].Stopped = s.isStopped(string(users[i].ID), users[i].Role)
	}
	return out, nil
}

// CreateUser creates the account of a person.
func (s *service) CreateUser(ctx context.Context, req gen.CreateUserRequestObject) (gen.CreateUserResponseObject, error) {
	c := callOf(ctx)
	in := *req.Body
	var err error
	if in.Login, err = parseLogin(in.Login); err != nil {
		return nil, err
	}
	if in.Post, err = parsePost(in.Post); err != nil {
		return nil, err
	}
	hash, err := s.hashNewPassword(ctx, in.Password, in.Login, "/password")
	if err != nil {
		return nil, err
	}
	// The request is remembered without the password: a fast hash of one must
	// not lie in the replicated state.
	in.Password = ""
	idem := idempotency{key: req.Params.IdempotencyKey, request: in}
	id, err := s.deriveID(c, idem, "user")
	if err != nil {
		return nil, err
	}
	c.event.Subject, c.event.Changes = id, []string{"role=" + string(in.Role)}
	service, err := s.normaliseService(in.Authority)
	if err != nil {
		return nil, err
	}
	if service != "" {
		c.event.Changes = append(c.event.Changes, "authority="+service)
	}
	u := watchlist.User{
		ID: watchlist.UserID(id), Login: in.Login, Role: watchlist.Role(in.Role), PasswordHash: hash, Post: in.Post, Authority: service,
		CreatedAt: s.opt.Now().UnixMilli(), MustChange: in.MustChange == nil || *in.MustChange,
	}
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	if err := s.refuseLookAlike(&u); err != nil {
		return nil, err
	}
	r, err := s.propose(ctx, idem, command.UserPut{User: u, Create: true})
	if err != nil {
		return nil, err
	}
	if err := s.loadReplayedUser(ctx, r, &u); err != nil {
		return nil, err
	}
	c.headers["Location"] = "/v1/users/" + string(u.ID)
	return gen.CreateUser201JSONResponse{User: userOut(&u), Index: int64(r.Index)}, nil
}

// loadReplayedUser replaces u by the stored account if the write was a replay.
func (s *service) loadReplayedUser(ctx context.Context, r command.Result, u *watchlist.User) error {
	if !r.Replayed {
		return nil
	}
	if err := s.waitIndex(ctx, r.Index); err != nil {
		return err
	}
	stored, err := s.deps.Accounts.User(u.ID)
	if err != nil {
		return err
	}
	*u = stored
	return nil
}

// UpdateUser changes an account.
func (s *service) UpdateUser(ctx context.Context, req gen.UpdateUserRequestObject) (gen.UpdateUserResponseObject, error) {
	c := callOf(ctx)
	in := *req.Body
	c.event.Subject, c.event.Changes = req.User, describeUserPatch(&in)
	if in.Password != "" && req.User == c.caller.ID {
		// A session left open would otherwise be enough to take the account over.
		e := failField("self_change", "/password", "self_change", "PUT /v1/me/password asks for the old one too")
		e.detail = "Change your own password with PUT /v1/me/password."
		return nil, e
	}
	hash, err := s.resetPassword(ctx, watchlist.UserID(req.User), &in)
	if err != nil {
		return nil, err
	}
	idem := idempotency{key: req.Params.IdempotencyKey, request: struct {
		User  string
		Patch gen.UserPatch
	}{req.User, in}}
	u, r, err := s.changeUser(ctx, idem, watchlist.UserID(req.User), func(u *watchlist.User) error {
		if u.Provider != "" && (hash != "" || in.Role != "" || in.Post != nil || in.Authority != nil || in.MustChange != nil) {
			return fail("of_provider")
		}
		before := *u
		patchUser(u, &in, hash)
		var err error
		if in.Post != nil {
			if u.Post, err = parsePost(u.Post); err != nil {
				return err
			}
		}
		if u.Authority, err = s.normaliseService(u.Authority); err != nil {
			return err
		}
		return s.checkUpdate(c, &before, u)
	})
	if err != nil {
		return nil, err
	}
	return gen.UpdateUser200JSONResponse{User: userOut(&u), Index: int64(r.Index)}, nil
}

// maxChangeTries bounds how often a change of an account starts again because another
// one was faster.
const maxChangeTries = 5

// changeUser changes an account, starting from the leader's version. If another node changes the account at the same time, the
// cluster refuses the later change, which then starts again.
func (s *service) changeUser(ctx context.Context, idem idempotency, id watchlist.UserID, change func(*watchlist.User) error) (watchlist.User, command.Result, error) {
	none := watchlist.User{}
	unlock, err := s.lockAccounts(ctx)
	if err != nil {
		return none, command.Result{}, err
	}
	defer unlock()
	for try := 0; ; try++ {
		if err := s.catchUp(ctx); err != nil {
			return none, command.Result{}, err
		}
		u, err := s.deps.Accounts.User(id)
		if err != nil {
			return none, command.Result{}, err
		}
		before := u
		if err := change(&u); err != nil {
			return none, command.Result{}, err
		}
		r, err := s.propose(ctx, idem.forPart(try), command.UserPut{User: u})
		switch {
		case hasCode(err, "revision_conflict") && try < maxChangeTries:
			continue
		case err != nil:
			return none, r, err
		}
		if r.Revision == 0 && (u.Disabled || u.PasswordHash != before.PasswordHash) {
			// A node of an earlier release is still there: the sessions don't end by themselves.
			if _, err := s.propose(ctx, idem.forPart(maxChangeTries+1), command.SessionDrop{User: id}); err != nil {
				return none, r, err
			}
		}
		u.Revision = r.Revision
		return u, r, s.loadReplayedUser(ctx, r, &u)
	}
}

// resetPassword hashes the new password of a patch, if there is one, and takes
// it out of the patch. It comes before the account is read for the change, since
// it takes long.
func (s *service) resetPassword(ctx context.Context, id watchlist.UserID, in *gen.UserPatch) (hash string, err error) {
	if in.Password == "" {
		return "", nil
	}
	if err := s.catchUp(ctx); err != nil {
		return "", err
	}
	u, err := s.deps.Accounts.User(id)
	if err != nil {
		return "", err
	}
	hash, err = s.hashNewPassword(ctx, in.Password, u.Login, "/password")
	in.Password = "changed"
	return hash, err
}

// checkUpdate refuses to change the caller's own role or service, to disable the caller, and to remove the last administrator who
// can sign in.
func (s *service) checkUpdate(c *call, before, after *watchlist.User) error {
	if string(after.ID) == c.caller.ID && (after.Disabled || after.Role != before.Role || after.Authority != before.Authority) {
		return fail("self_change")
	}
	if !before.Administers() || after.Administers() {
		return nil
	}
	users, err := s.deps.AccountList.Users()
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(users, func(u watchlist.User) bool { return u.ID != after.ID && u.Administers() }) {
		return fail("last_administrator")
	}
	return nil
}

// lockAccounts serialises the changes of accounts that start from a read on this node.
func (s *service) lockAccounts(ctx context.Context) (unlock func(), err error) {
	wctx, cancel := context.WithTimeout(ctx, s.opt.WritePatience)
	defer cancel()
	if err := s.changing.Acquire(wctx, 1); err != nil {
		return nil, watchlist.ErrOverloaded
	}
	return func() { s.changing.Release(1) }, nil
}

// describeUserPatch describes a patch for the audit log.
func describeUserPatch(in *gen.UserPatch) []string {
	var out []string
	if in.Role != "" {
		out = append(out, "role="+string(in.Role))
	}
	if in.Disabled != nil {
		out = append(out, "disabled="+strconv.FormatBool(*in.Disabled))
	}
	if in.Password != "" {
		out = append(out, "password")
	}
	if in.Post != nil {
		out = append(out, "post")
	}
	if in.Authority != nil {
		out = append(out, "authority="+decodePatchText(in.Authority))
	}
	if in.MustChange != nil {
		out = append(out, "must_change="+strconv.FormatBool(*in.MustChange))
	}
	return out
}

// patchUser changes u; hash is that of the new password, "" for none. Unless the
// patch says otherwise, the password works once.
func patchUser(u *watchlist.User, in *gen.UserPatch, hash string) {
	if hash != "" {
		u.PasswordHash, u.MustChange = hash, true
	}
	if in.Role != "" {
		u.Role = watchlist.Role(in.Role)
	}
	if in.Post != nil {
		u.Post = decodePatchText(in.Post)
	}
	if in.Authority != nil {
		u.Authority = decodePatchText(in.Authority)
	}
	if in.Disabled != nil {
		u.Disabled = *in.Disabled
	}
	if in.MustChange != nil {
		u.MustChange = *in.MustChange
	}
}

// decodePatchText returns the text that a merge patch gives a field, which is "" for null (RFC 7396).
func decodePatchText(value json.RawMessage) (text string) {
	_ = json.Unmarshal(value, &text) // the contract has been checked: a string or null
	return text
}

func userOut(u *watchlist.User) gen.User {
	return gen.User{
		Id: string(u.ID), Login: u.Login, Role: gen.Role(u.Role), Post: u.Post, Authority: u.Authority,
		Disabled: u.Disabled, MustChange: u.MustChange, Provider: u.Provider, CreatedAt: timeAt(u.CreatedAt),
		StopLiftedAt: optionalTime(u.StopLiftedAt),
	}
}

// AccountLister lists this node's copy of the accounts.
type AccountLister interface {
	Users() ([]watchlist.User, error)
	APIKeys() ([]watchlist.APIKey, error)
}
