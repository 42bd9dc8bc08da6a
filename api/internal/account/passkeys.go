package account

import (
	"context"
	"encoding/base64"
	"errors"
	"log/slog"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// CreatePasskeyChallenge begins a sign-in with a passkey.
func (h *Handler) CreatePasskeyChallenge(
	ctx context.Context, _ gen.CreatePasskeyChallengeRequestObject,
) (gen.CreatePasskeyChallengeResponseObject, error) {
	passkeys := h.readWays().passkeys
	if passkeys == nil {
		return nil, request.Fail("passkeys_off")
	}
	if ok, wait := h.addrLimit.Allow(request.CallOf(ctx).IP, h.Now()); !ok {
		return nil, &request.Error{Code: "too_many_attempts", Retry: wait}
	}
	ticket, challenge, err := passkeys.Challenge()
	return gen.CreatePasskeyChallenge200JSONResponse{Ticket: ticket, Challenge: challenge, Domain: passkeys.Domain()}, err
}

// CreatePasskeySession signs a person in by their passkey.
func (h *Handler) CreatePasskeySession(
	ctx context.Context, req gen.CreatePasskeySessionRequestObject,
) (gen.CreatePasskeySessionResponseObject, error) {
	if h.readWays().passkeys == nil {
		return nil, request.Fail("passkeys_off")
	}
	if err := h.countAttempt(ctx, ""); err != nil {
		return nil, err
	}
	out, err := h.signInByPasskey(ctx, req.Body)
	if err != nil {
		h.Metrics.Logins.WithLabelValues("refused").Inc()
		return nil, err
	}
	return gen.CreatePasskeySession201JSONResponse(out), nil
}

func (h *Handler) signInByPasskey(ctx context.Context, proof *client.PasskeyProof) (client.Session, error) {
	c := request.CallOf(ctx)
	in, err := decodeProof(proof)
	if err != nil {
		return client.Session{}, err
	}
	u, err := h.Node.Accounts.User(in.User())
	if errors.Is(err, watchlist.ErrNotFound) {
		return client.Session{}, request.Fail("invalid_credentials")
	} else if err != nil {
		return client.Session{}, err
	}
	c.Caller.Principal = watchlist.Principal{ID: string(u.ID), Name: u.Login, Role: u.Role, Post: u.Post, Authority: u.Authority}
	got, err := h.checkPasskey(ctx, &in)
	if err != nil {
		return client.Session{}, err
	}
	now, offline, err := h.recheckAccount(ctx, &u)
	if err != nil {
		return client.Session{}, err
	}
	if now.Provider != "" && h.Now().UnixMilli()-now.ProvedAt > h.Node.Settings().SignIn.Provider.Trust.Std().Milliseconds() {
		return client.Session{}, request.Fail("provider_due")
	}
	if now.Provider == "" && h.Node.Sessions.NeedsTwoFactors(now.Role) {
		return client.Session{}, request.Fail("password_required")
	}
	return h.startSession(ctx, &signedInUser{User: now, passkey: &got, offline: offline})
}

// checkPasskey checks a proof against the passkeys of the account that it names.
func (h *Handler) checkPasskey(ctx context.Context, in *account.PasskeyProof) (account.Proved, error) {
	list, err := h.Node.Registry.Passkeys(in.User())
	if err != nil {
		return account.Proved{}, err
	}
	passkeys := h.readWays().passkeys
	if passkeys == nil {
		return account.Proved{}, request.Fail("passkeys_off")
	}
	got, err := passkeys.Check(in, list)
	if errors.Is(err, account.ErrPasskey) {
		h.logRefusedPasskey(ctx)
		return got, request.Fail("invalid_credentials")
	}
	return got, err
}

// logRefusedPasskey logs a refusal without its cause, which would quote what was sent.
func (h *Handler) logRefusedPasskey(ctx context.Context) {
	h.Logger.InfoContext(ctx, "a passkey was refused; is this node's address among sign_in.origins?",
		slog.String("trace", request.CallOf(ctx).Trace))
}

// decodeProof decodes the fields of a passkey's proof.
func decodeProof(p *client.PasskeyProof) (out account.PasskeyProof, err error) {
	out.Ticket = p.Ticket
	return out, decodeFields([]base64Field{
		{"/id", p.Id, &out.ID},
		{"/client_data", p.ClientData, &out.ClientData},
		{"/authenticator_data", p.AuthenticatorData, &out.AuthenticatorData},
		{"/signature", p.Signature, &out.Signature},
		{"/user", p.User, &out.UserRef},
	})
}

// base64Field is a field that holds bytes as base64url.
type base64Field struct {
	pointer, text string
	into          *[]byte
}

func decodeFields(fields []base64Field) error {
	for _, f := range fields {
		b, err := base64.RawURLEncoding.Strict().DecodeString(f.text)
		if err != nil {
			return request.FailField("invalid_request", f.pointer, "malformed", "not base64url without padding")
		}
		*f.into = b
	}
	return nil
}

// ListMyPasskeys shows a person their own passkeys.
func (h *Handler) ListMyPasskeys(ctx context.Context, _ gen.ListMyPasskeysRequestObject) (gen.ListMyPasskeysResponseObject, error) {
	c := request.CallOf(ctx)
	if c.Caller.Machine {
		return nil, request.Fail("people_only")
	}
	list, err := h.Node.Registry.Passkeys(watchlist.UserID(c.Caller.ID))
	return gen.ListMyPasskeys200JSONResponse(passkeysOut(list)), err
}

// BeginMyPasskey offers a person who has just proved to be there one passkey more.
func (h *Handler) BeginMyPasskey(ctx context.Context, req gen.BeginMyPasskeyRequestObject) (gen.BeginMyPasskeyResponseObject, error) {
	c := request.CallOf(ctx)
	if c.Caller.Machine {
		return nil, request.Fail("people_only")
	}
	passkeys := h.readWays().passkeys
	if passkeys == nil {
		return nil, request.Fail("passkeys_off")
	}
	u, err := h.confirmByPassword(ctx, req.Body.Password)
	if err != nil {
		return nil, err
	}
	list, err := h.Node.Registry.Passkeys(u.ID)
	if err != nil {
		return nil, err
	}
	o, err := passkeys.Begin(&u, list)
	if err != nil {
		return nil, err
	}
	post := ""
	if home := h.Node.Cluster.Replica.FSM.Home(); home != nil {
		post = home.Post
	}
	handle := account.UserHandle(u.ID, post)
	return gen.BeginMyPasskey200JSONResponse{
		Ticket: o.Ticket, Challenge: o.Challenge, Domain: passkeys.Domain(), User: base64.RawURLEncoding.EncodeToString(handle),
		Login: u.Login, Post: post, Algorithms: o.Algorithms, Known: o.Known,
	}, nil
}

// AddMyPasskey stores what a person's authenticator has made.
func (h *Handler) AddMyPasskey(ctx context.Context, req gen.AddMyPasskeyRequestObject) (gen.AddMyPasskeyResponseObject, error) {
	c := request.CallOf(ctx)
	if c.Caller.Machine {
		return nil, request.Fail("people_only")
	}
	passkeys := h.readWays().passkeys
	if passkeys == nil {
		return nil, request.Fail("passkeys_off")
	}
	in := account.PasskeyAnswer{Ticket: req.Body.Ticket, Transports: req.Body.Transports}
	if err := decodeFields([]base64Field{
		{"/id", req.Body.Id, &in.ID},
		{"/client_data", req.Body.ClientData, &in.ClientData},
		{"/attestation", req.Body.Attestation, &in.Attestation},
	}); err != nil {
		return nil, err
	}
	k, err := passkeys.Finish(&in, watchlist.UserID(c.Caller.ID))
	if errors.Is(err, account.ErrPasskey) {
		h.logRefusedPasskey(ctx)
		return nil, request.FailField("invalid", "/attestation", "refused", "the answer does not fit the challenge; begin again")
	} else if err != nil {
		return nil, err
	}
	k.Name, k.CreatedAt = strings.TrimSpace(req.Body.Name), h.Now().UnixMilli()
	c.Event.Subject, c.Event.Changes = c.Caller.ID, []string{"passkey+" + passkeyHandle(k.ID)}
	_, err = h.Propose(ctx, request.Idempotency{}, command.PasskeyPut{User: watchlist.UserID(c.Caller.ID), Passkey: k})
	return gen.AddMyPasskey201JSONResponse(passkeyOut(&k)), err
}

// RemoveMyPasskey removes one of a person's own passkeys.
func (h *Handler) RemoveMyPasskey(ctx context.Context, req gen.RemoveMyPasskeyRequestObject) (gen.RemoveMyPasskeyResponseObject, error) {
	c := request.CallOf(ctx)
	if c.Caller.Machine {
		return nil, request.Fail("people_only")
	}
	return gen.RemoveMyPasskey204Response{}, h.dropPasskey(ctx, watchlist.UserID(c.Caller.ID), req.Passkey)
}

// ListUserPasskeys shows an administrator the passkeys of an account.
func (h *Handler) ListUserPasskeys(ctx context.Context, req gen.ListUserPasskeysRequestObject) (gen.ListUserPasskeysResponseObject, error) {
	request.CallOf(ctx).Event.Subject = req.User
	if err := h.PrepareRead(ctx, true, 0); err != nil {
		return nil, err
	}
	if _, err := h.Node.Accounts.User(watchlist.UserID(req.User)); err != nil {
		return nil, err
	}
	list, err := h.Node.Registry.Passkeys(watchlist.UserID(req.User))
	return gen.ListUserPasskeys200JSONResponse(passkeysOut(list)), err
}

// RemoveUserPasskey removes a passkey that was lost, with all that it may have opened.
func (h *Handler) RemoveUserPasskey(
	ctx context.Context, req gen.RemoveUserPasskeyRequestObject,
) (gen.RemoveUserPasskeyResponseObject, error) {
	dropped := h.dropPasskey(ctx, watchlist.UserID(req.User), req.Passkey)
	if dropped != nil && !request.HasCode(dropped, "not_found") {
		return nil, dropped
	}
	// Also when the passkey is gone: an earlier request may have come no further than that.
	if _, err := h.Propose(ctx, request.Idempotency{}, command.SessionDrop{User: watchlist.UserID(req.User)}); err != nil {
		return nil, err
	}
	return gen.RemoveUserPasskey204Response{}, dropped
}

func (h *Handler) dropPasskey(ctx context.Context, user watchlist.UserID, handle string) error {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Changes = string(user), []string{"passkey-" + handle}
	if err := h.CatchUp(ctx); err != nil {
		return err
	}
	list, err := h.Node.Registry.Passkeys(user)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(list, func(k watchlist.Passkey) bool { return passkeyHandle(k.ID) == handle })
	if i < 0 {
		return request.Fail("not_found")
	}
	_, err = h.Propose(ctx, request.Idempotency{}, command.PasskeyDrop{User: user, ID: list[i].ID})
	return err
}

// passkeyHandle returns a short name for a passkey, whose own id may have 1023 bytes.
func passkeyHandle(id []byte) string {
	return watchlist.Digest(id)[:16]
}

func passkeysOut(keys []watchlist.Passkey) client.PasskeyList {
	return client.PasskeyList{Items: wire.Map(keys, func(k watchlist.Passkey) client.Passkey { return passkeyOut(&k) })}
}

func passkeyOut(k *watchlist.Passkey) client.Passkey {
	return client.Passkey{
		Id: passkeyHandle(k.ID), Name: k.Name, Synced: k.Synced, CreatedAt: wire.TimeAt(k.CreatedAt), UsedAt: wire.OptionalTime(k.UsedAt),
	}
}
