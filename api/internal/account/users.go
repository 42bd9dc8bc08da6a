package account

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/plaintext"
)

// ListUsers lists the accounts by login.
func (h *Handler) ListUsers(ctx context.Context, req gen.ListUsersRequestObject) (gen.ListUsersResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	users, err := h.Node.Accounts.Users()
	if err != nil {
		return nil, err
	}
	known, err := h.Offices.Read()
	if err != nil {
		return nil, err
	}
	slices.SortFunc(users, func(a, b watchlist.User) int { return strings.Compare(a.Login, b.Login) })
	out := gen.ListUsers200JSONResponse{Items: make([]client.User, len(users))}
	for i := range users {
		out.Items[i] = describeUser(known, &users[i])
		out.Items[i].ServiceFlagged = !users[i].Disabled && known.IsFlagged(users[i].Authority)
		out.Items[i].Stopped = h.Budget.IsStopped(string(users[i].ID), users[i].Role)
	}
	return out, nil
}

// CreateUser creates the account of a person.
func (h *Handler) CreateUser(ctx context.Context, req gen.CreateUserRequestObject) (gen.CreateUserResponseObject, error) {
	c := request.CallOf(ctx)
	in := *req.Body
	var err error
	if in.Login, err = parseLogin(in.Login); err != nil {
		return nil, err
	}
	if in.Post, err = parsePost(in.Post); err != nil {
		return nil, err
	}
	if in.FullName, err = parseFullName(in.FullName); err != nil {
		return nil, err
	}
	hash, err := h.hashNewPassword(ctx, in.Password, in.Login, "/password")
	if err != nil {
		return nil, err
	}
	// The request is remembered without the password: a fast hash of one must not lie in the replicated state.
	in.Password = ""
	idem := request.Idempotency{Key: req.Params.IdempotencyKey, Request: in}
	id := h.DeriveID(c, idem, "user")
	c.Event.Subject, c.Event.Changes = id, []string{"role=" + string(in.Role)}
	service, err := h.normaliseService(in.Authority)
	if err != nil {
		return nil, err
	}
	if service != "" {
		c.Event.Changes = append(c.Event.Changes, "authority="+service)
	}
	u := watchlist.User{
		ID: watchlist.UserID(id), Login: in.Login, Role: watchlist.Role(in.Role), PasswordHash: hash, Post: in.Post, Authority: service,
		CreatedAt: h.Now().UnixMilli(), MustChange: in.MustChange == nil || *in.MustChange, FullName: in.FullName,
	}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	if err := h.refuseLookAlike(&u); err != nil {
		return nil, err
	}
	known, err := h.Offices.Read()
	if err != nil {
		return nil, err
	}
	r, err := h.Propose(ctx, idem, command.UserPut{User: u, Create: true})
	if err != nil {
		return nil, err
	}
	if err := h.loadReplayedUser(ctx, r, &u); err != nil {
		return nil, err
	}
	c.Headers["Location"] = "/v1/users/" + string(u.ID)
	warnings := wire.OptionalList(known.WarnOfAccount(u.Role, u.Post, u.Authority))
	written := h.describeWrittenUser(ctx, &u, r.Index)
	return gen.CreateUser201JSONResponse{User: written, Index: int64(r.Index), OfficeWarnings: warnings}, nil
}

// loadReplayedUser replaces u by the stored account if the write was a replay.
func (h *Handler) loadReplayedUser(ctx context.Context, r command.Result, u *watchlist.User) error {
	if !r.Replayed {
		return nil
	}
	if err := h.WaitIndex(ctx, r.Index); err != nil {
		return err
	}
	stored, err := h.Node.Accounts.User(u.ID)
	if err != nil {
		return err
	}
	*u = stored
	return nil
}

// UpdateUser changes an account.
func (h *Handler) UpdateUser(ctx context.Context, req gen.UpdateUserRequestObject) (gen.UpdateUserResponseObject, error) {
	c := request.CallOf(ctx)
	in := *req.Body
	c.Event.Subject, c.Event.Changes = req.User, describeUserPatch(&in)
	if in.Password != "" && req.User == c.Caller.ID {
		// A session left open would otherwise be enough to take the account over.
		e := request.FailField("self_change", "/password", "self_change", "PUT /v1/me/password asks for the old one too")
		e.Detail = "Change your own password with PUT /v1/me/password."
		return nil, e
	}
	service, err := h.normaliseService(decodePatchText(in.Authority))
	if err != nil {
		return nil, err
	}
	fullName, err := parseFullName(decodePatchText(in.FullName))
	if err != nil {
		return nil, err
	}
	hash, err := h.resetPassword(ctx, watchlist.UserID(req.User), &in)
	if err != nil {
		return nil, err
	}
	idem := request.Idempotency{Key: req.Params.IdempotencyKey, Request: struct {
		User  string
		Patch client.UserPatch
	}{req.User, in}}
	known, err := h.Offices.Read()
	if err != nil {
		return nil, err
	}
	u, r, err := h.changeUser(ctx, idem, watchlist.UserID(req.User), func(u *watchlist.User) error {
		if u.Provider != "" && (hash != "" || in.Role != "" || in.Post != nil || in.Authority != nil || in.MustChange != nil) {
			return request.Fail("of_provider")
		}
		before := *u
		patchUser(u, &in, hash)
		var err error
		if in.Post != nil {
			if u.Post, err = parsePost(u.Post); err != nil {
				return err
			}
			u.Posting.Add(u.Post)
		}
		if in.Authority != nil {
			u.Authority = service
		}
		if in.FullName != nil {
			u.FullName = fullName
		}
		return h.checkUpdate(c, &before, u)
	})
	if err != nil || c.IsPreview {
		return nil, err
	}
	warnings := wire.OptionalList(known.WarnOfAccount(watchlist.Role(in.Role), decodePatchText(in.Post), service))
	written := h.describeWrittenUser(ctx, &u, r.Index)
	makers, err := h.Node.Sessions.ReadKeyMakers()
	if err != nil {
		return nil, err
	}
	left := describeKeysLeft(makers, &u)
	return gen.UpdateUser200JSONResponse{User: written, Index: int64(r.Index), OfficeWarnings: warnings, KeysLeft: left}, nil
}

// maxChangeTries bounds how often a change of an account starts again because another one was faster.
const maxChangeTries = 5

// changeUser changes an account, starting from the leader's version. If another node changes the account at the same time, the
// cluster refuses the later change, which then starts again.
func (h *Handler) changeUser(
	ctx context.Context, idem request.Idempotency, id watchlist.UserID, change func(*watchlist.User) error,
) (watchlist.User, command.Result, error) {
	none := watchlist.User{}
	unlock, err := h.lockAccounts(ctx)
	if err != nil {
		return none, command.Result{}, err
	}
	defer unlock()
	for try := 0; ; try++ {
		if err := h.CatchUp(ctx); err != nil {
			return none, command.Result{}, err
		}
		u, err := h.Node.Accounts.User(id)
		if err != nil {
			return none, command.Result{}, err
		}
		before := u
		if err := change(&u); err != nil {
			return none, command.Result{}, err
		}
		r, err := h.Propose(ctx, idem.ForPart(try), command.UserPut{User: u})
		switch {
		case request.HasCode(err, "revision_conflict") && try < maxChangeTries:
			continue
		case err != nil:
			return none, r, err
		}
		if before.Administers() && !u.Administers() && h.Node.Cluster.Status().Level < command.DismissalsLevel {
			// The keys do not end by themselves while the upgrade lasts.
			if err := h.revokeKeysOf(ctx, id); err != nil {
				return none, r, err
			}
		}
		u.Revision = r.Revision
		return u, r, h.loadReplayedUser(ctx, r, &u)
	}
}

// resetPassword hashes the new password of a patch, if there is one, and takes it out of the patch. It comes before the account is
// read for the change, since it takes long.
func (h *Handler) resetPassword(ctx context.Context, id watchlist.UserID, in *client.UserPatch) (hash string, err error) {
	if in.Password == "" {
		return "", nil
	}
	if err := h.CatchUp(ctx); err != nil {
		return "", err
	}
	u, err := h.Node.Accounts.User(id)
	if err != nil {
		return "", err
	}
	hash, err = h.hashNewPassword(ctx, in.Password, u.Login, "/password")
	in.Password = "changed"
	return hash, err
}

// checkUpdate refuses to change the caller's own role or service, to disable the caller, and to remove the last administrator who
// can sign in.
func (h *Handler) checkUpdate(c *request.Call, before, after *watchlist.User) error {
	if string(after.ID) == c.Caller.ID && (after.Disabled || after.Role != before.Role || after.Authority != before.Authority) {
		return request.Fail("self_change")
	}
	if !before.Administers() || after.Administers() {
		return nil
	}
	users, err := h.Node.Accounts.Users()
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(users, func(u watchlist.User) bool { return u.ID != after.ID && u.Administers() }) {
		return request.Fail("last_administrator")
	}
	return nil
}

// lockAccounts serialises the changes of accounts that start from a read on this node.
func (h *Handler) lockAccounts(ctx context.Context) (unlock func(), err error) {
	wctx, cancel := context.WithTimeout(ctx, h.WriteTimeout)
	defer cancel()
	if err := h.changing.Acquire(wctx, 1); err != nil {
		return nil, watchlist.ErrOverloaded
	}
	return func() { h.changing.Release(1) }, nil
}

// describeUserPatch describes a patch for the audit log.
func describeUserPatch(in *client.UserPatch) []string {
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
	if in.FullName != nil {
		out = append(out, "full_name")
	}
	if in.Authority != nil {
		out = append(out, "authority="+decodePatchText(in.Authority))
	}
	if in.MustChange != nil {
		out = append(out, "must_change="+strconv.FormatBool(*in.MustChange))
	}
	return out
}

// patchUser changes u; hash is that of the new password, "" for none. Unless the patch says otherwise, the password works once.
func patchUser(u *watchlist.User, in *client.UserPatch, hash string) {
	if hash != "" {
		u.PasswordHash, u.MustChange = hash, true
	}
	u.Role = cmp.Or(watchlist.Role(in.Role), u.Role)
	if in.Post != nil {
		u.Post = decodePatchText(in.Post)
	}
	if in.Disabled != nil {
		u.Disabled = *in.Disabled
		u.Unconfirmed = u.Unconfirmed && u.Disabled // Whoever enables an account vouches for it.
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

func userOut(u *watchlist.User) client.User {
	return client.User{
		Id: string(u.ID), Login: u.Login, Role: client.Role(u.Role), Post: u.Post, Authority: u.Authority,
		Disabled: u.Disabled, MustChange: u.MustChange, Provider: u.Provider, CreatedAt: wire.TimeAt(u.CreatedAt),
		StopLiftedAt: wire.OptionalTime(u.StopLiftedAt), FullName: u.FullName, FromHome: u.Posting.FromHome,
		LastSignInAt: wire.OptionalTime(u.LastSignInAt), Unconfirmed: u.Unconfirmed && !u.Disabled,
	}
}

// parseLogin returns a request's login as it is stored.
func parseLogin(text string) (string, error) {
	login, err := account.ParseLogin(text)
	if err != nil {
		return "", request.FailField("invalid_request", "/login", "malformed", err.Error())
	}
	return login, nil
}

// parsePost returns a request's post as it is stored.
func parsePost(text string) (string, error) {
	post, err := account.ParsePost(text)
	if err != nil {
		return "", request.FailField("invalid_request", "/post", "malformed", err.Error())
	}
	return post, nil
}

// parseFullName returns a full name on one line. Pages print the login after it in brackets, so the name has none.
func parseFullName(text string) (string, error) {
	name := strings.Join(strings.Fields(text), " ")
	if strings.ContainsFunc(name, plaintext.IsControl) || strings.ContainsAny(name, "()") {
		return "", request.FailField("invalid_request", "/full_name", "malformed", "write the name without brackets or control characters")
	}
	return name, nil
}

// refuseLookAlike refuses a login that a reader of the audit log could take for another account's. The state machine
// refuses the very same login.
func (h *Handler) refuseLookAlike(u *watchlist.User) error {
	users, err := h.Node.Accounts.Users()
	if err != nil {
		return err
	}
	if slices.ContainsFunc(users, func(x watchlist.User) bool {
		return x.ID != u.ID && x.Login != u.Login && account.LookAlike(x.Login, u.Login)
	}) {
		return request.FailField("exists", "/login", "look_alike",
			"another account has this login but for accents: add an initial or a digit")
	}
	return nil
}

// LiftStop lets a stopped account go on, at every node.
func (h *Handler) LiftStop(ctx context.Context, req gen.LiftStopRequestObject) (gen.LiftStopResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Reason, c.Event.Changes = req.User, req.Body.Reason, []string{"stop_lifted"}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.User, req.Body)
	r, err := h.Propose(ctx, idem, command.StopLift{User: watchlist.UserID(req.User)})
	if request.HasCode(err, "same_person") {
		const detail = "Nobody lifts their own browsing ban, nor does a key that they made: ask another administrator."
		return nil, request.FailDetail("self_change", detail)
	}
	return gen.LiftStop200JSONResponse(wire.WrittenOut(r)), err
}
