package api

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"log/slog"
	"slices"
	"strings"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// CreatePasskeyChallenge begins a sign-in with a passkey.
func (s *service) CreatePasskeyChallenge(ctx context.Context, _ gen.CreatePasskeyChallengeRequestObject) (gen.CreatePasskeyChallengeResponseObject, error) {
	if s.passkeys == nil {
		return nil, fail("passkeys_off")
	}
	if ok, wait := s.addrLimit.Allow(callOf(ctx).ip, s.opt.Now()); !ok {
		return nil, &apiError{code: "too_many_attempts", retry: wait}
	}
	ticket, challenge, err := s.passkeys.Challenge()
	if err != nil {
		return nil, err
	}
	return gen.CreatePasskeyChallenge200JSONResponse{Ticket: ticket, Challenge: challenge, Domain: s.passkeys.Domain()}, nil
}

// CreatePasskeySession signs a person in by their passkey.
func (s *service) CreatePasskeySession(ctx context.Context, req gen.CreatePasskeySessionRequestObject) (gen.CreatePasskeySessionResponseObject, error) {
	if s.passkeys == nil {
		return nil, fail("passkeys_off")
	}
	if err := s.countAttempt(ctx, ""); err != nil {
		return nil, err
	}
	out, err := s.signInByPasskey(ctx, req.Body)
	if err != nil {
		s.metrics.logins.WithLabelValues("refused").Inc()
		return nil, err
	}
	return gen.CreatePasskeySession201JSONResponse(out), nil
}

func (s *service) signInByPasskey(ctx context.Context, proof *gen.PasskeyProof) (gen.Session, error) {
	c := callOf(ctx)
	in, err := decodeProof(proof)
	if err != nil {
		return gen.Session{}, err
	}
	u, err := s.deps.Accounts.User(in.User())
	if errors.Is(err, watchlist.ErrNotFound) {
		return gen.Session{}, fail("invalid_credentials")
	} else if err != nil {
		return gen.Session{}, err
	}
	c.caller.Principal = watchlist.Principal{ID: string(u.ID), Name: u.Login, Role: u.Role, Post: u.Post, Authority: u.Authority}
	got, err := s.checkPasskey(ctx, &in)
	if err != nil {
		return gen.Session{}, err
	}
	now, offline, err := s.recheckAccount(ctx, &u)
	if err != nil {
		return gen.Session{}, err
	}
	if now.Provider != "" && s.opt.Now().UnixMilli()-now.ProvedAt > s.opt.SignIn.Trust.Milliseconds() {
		return gen.Session{}, fail("provider_due")
	}
	if now.Provider == "" && s.needsTwoFactors(now.Role) {
		return gen.Session{}, fail("password_required")
	}
	return s.startSession(ctx, &signedInUser{User: now, passkey: &got, offline: offline})
}

// checkPasskey checks a proof against the passkeys of the account that it names.
func (s *service) checkPasskey(ctx context.Context, in *auth.PasskeyProof) (auth.Proved, error) {
	list, err := s.deps.Passkeys.Passkeys(in.User())
	if err != nil {
		return auth.Proved{}, err
	}
	got, err := s.passkeys.Check(in, list)
	if errors.Is(err, auth.ErrPasskey) {
		s.logRefusedPasskey(ctx)
		return got, fail("invalid_credentials")
	}
	return got, err
}

// logRefusedPasskey logs a refusal without its cause, which would quote what was sent.
func (s *service) logRefusedPasskey(ctx context.Context) {
	s.opt.Logger.InfoContext(ctx, "a passkey was refused; is this node's address among sign_in.origins?", slog.String("trace", callOf(ctx).trace))
}

// decodeProof decodes the fields of a passkey's proof.
func decodeProof(p *gen.PasskeyProof) (out auth.PasskeyProof, err error) {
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
			return failField("invalid_request", f.pointer, "malformed", "not base64url without padding")
		}
		*f.into = b
	}
	return nil
}

// ListMyPasskeys shows a person their own passkeys.
func (s *service) ListMyPasskeys(ctx context.Context, _ gen.ListMyPasskeysRequestObject) (gen.ListMyPasskeysResponseObject, error) {
	c := callOf(ctx)
	if c.caller.Machine {
		return nil, fail("people_only")
	}
	list, err := s.deps.Passkeys.Passkeys(watchlist.UserID(c.caller.ID))
	if err != nil {
		return nil, err
	}
	return gen.ListMyPasskeys200JSONResponse(passkeysOut(list)), nil
}

// BeginMyPasskey offers a person who has just proved to be there one passkey more.
func (s *service) BeginMyPasskey(ctx context.Context, req gen.BeginMyPasskeyRequestObject) (gen.BeginMyPasskeyResponseObject, error) {
	c := callOf(ctx)
	if c.caller.Machine {
		return nil, fail("people_only")
	}
	if s.passkeys == nil {
		return nil, fail("passkeys_off")
	}
	u, err := s.confirmByPassword(ctx, req.Body.Password)
	if err != nil {
		return nil, err
	}
	list, err := s.deps.Passkeys.Passkeys(u.ID)
	if err != nil {
		return nil, err
	}
	o, err := s.passkeys.Begin(&u, list)
	if err != nil {
		return nil, err
	}
	return gen.BeginMyPasskey200JSONResponse{
		Ticket: o.Ticket, Challenge: o.Challenge, Domain: s.passkeys.Domain(), User: base64.RawURLEncoding.EncodeToString([]byte(u.ID)),
		Login: u.Login, Algorithms: o.Algorithms, Known: o.Known,
	}, nil
}

// AddMyPasskey stores what a person's authenticator has made.
func (s *service) AddMyPasskey(ctx context.Context, req gen.AddMyPasskeyRequestObject) (gen.AddMyPasskeyResponseObject, error) {
	c := callOf(ctx)
	if c.caller.Machine {
		return nil, fail("people_only")
	}
	if s.passkeys == nil {
		return nil, fail("passkeys_off")
	}
	in := auth.PasskeyAnswer{Ticket: req.Body.Ticket, Transports: req.Body.Transports}
	if err := decodeFields([]base64Field{{"/id", req.Body.Id, &in.ID}, {"/client_data", req.Body.ClientData, &in.ClientData}, {"/attestation", req.Body.Attestation, &in.Attestation}}); err != nil {
		return nil, err
	}
	k, err := s.passkeys.Finish(&in, watchlist.UserID(c.caller.ID))
	if errors.Is(err, auth.ErrPasskey) {
		s.logRefusedPasskey(ctx)
		return nil, failField("invalid", "/attestation", "refused", "the answer does not fit the challenge; begin again")
	} else if err != nil {
		return nil, err
	}
	k.Name, k.CreatedAt = strings.TrimSpace(req.Body.Name), s.opt.Now().UnixMilli()
	c.event.Subject, c.event.Changes = c.caller.ID, []string{"passkey+" + passkeyHandle(k.ID)}
	if _, err := s.propose(ctx, idempotency{}, command.PasskeyPut{User: watchlist.UserID(c.caller.ID), Passkey: k}); err != nil {
		return nil, err
	}
	return gen.AddMyPasskey201JSONResponse(passkeyOut(&k)), nil
}

// RemoveMyPasskey removes one of a person's own passkeys.
func (s *service) RemoveMyPasskey(ctx context.Context, req gen.RemoveMyPasskeyRequestObject) (gen.RemoveMyPasskeyResponseObject, error) {
	c := callOf(ctx)
	if c.caller.Machine {
		return nil, fail("people_only")
	}
	return gen.RemoveMyPasskey204Response{}, s.dropPasskey(ctx, watchlist.UserID(c.caller.ID), req.Passkey)
}

// ListUserPasskeys shows an administrator the passkeys of an account.
func (s *service) ListUserPasskeys(ctx context.Context, req gen.ListUserPasskeysRequestObject) (gen.ListUserPasskeysResponseObject, error) {
	callOf(ctx).event.Subject = req.User
	if err := s.prepareRead(ctx, true, 0); err != nil {
		return nil, err
	}
	if _, err := s.deps.Accounts.User(watchlist.UserID(req.User)); err != nil {
		return nil, err
	}
	list, err := s.deps.Passkeys.Passkeys(watchlist.UserID(req.User))
	if err != nil {
		return nil, err
	}
	return gen.ListUserPasskeys200JSONResponse(passkeysOut(list)), nil
}

// RemoveUserPasskey removes a passkey that was lost, with all that it may have opened.
func (s *service) RemoveUserPasskey(ctx context.Context, req gen.RemoveUserPasskeyRequestObject) (gen.RemoveUserPasskeyResponseObject, error) {
	dropped := s.dropPasskey(ctx, watchlist.UserID(req.User), req.Passkey)
	if dropped != nil && !hasCode(dropped, "not_found") {
		return nil, dropped
	}
	// Also when the passkey is gone: an earlier request may have come no further than that.
	if _, err := s.propose(ctx, idempotency{}, command.SessionDrop{User: watchlist.UserID(req.User)}); err != nil {
		return nil, err
	}
	if dropped != nil {
		return nil, dropped
	}
	return gen.RemoveUserPasskey204Response{}, nil
}

func (s *service) dropPasskey(ctx context.Context, user watchlist.UserID, handle string) error {
	c := callOf(ctx)
	c.event.Subject, c.event.Changes = string(user), []string{"passkey-" + handle}
	if err := s.catchUp(ctx); err != nil {
		return err
	}
	list, err := s.deps.Passkeys.Passkeys(user)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(list, func(k watchlist.Passkey) bool { return passkeyHandle(k.ID) == handle })
	if i < 0 {
		return fail("not_found")
	}
	_, err = s.propose(ctx, idempotency{}, command.PasskeyDrop{User: user, ID: list[i].ID})
	return err
}

// passkeyHandle returns a short name for a passkey, whose own id may have 1023 bytes.
func passkeyHandle(id []byte) string {
	h := sha256.Sum256(id)
	return hex.EncodeToString(h[:8])
}

func passkeysOut(keys []watchlist.Passkey) gen.PasskeyList {
	return gen.PasskeyList{Items: mapAll(keys, func(k watchlist.Passkey) gen.Passkey { return passkeyOut(&k) })}
}

func passkeyOut(k *watchlist.Passkey) gen.Passkey {
	return gen.Passkey{Id: passkeyHandle(k.ID), Name: k.Name, Synced: k.Synced, CreatedAt: timeAt(k.CreatedAt), UsedAt: optionalTime(k.UsedAt)}
}

// PasskeyReader reads this node's copy of the passkeys.
type PasskeyReader interface {
	// Passkeys lists those of an account, oldest first; there may be none.
	Passkeys(user watchlist.UserID) ([]watchlist.Passkey, error)
}
