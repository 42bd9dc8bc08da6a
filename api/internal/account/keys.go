package account

import (
	"context"
	"strconv"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// IdempotencyLife is how long the state machine remembers an idempotency key.
const IdempotencyLife = 24 * time.Hour

// ListKeys lists the API keys, the newest first.
func (h *Handler) ListKeys(ctx context.Context, req gen.ListKeysRequestObject) (gen.ListKeysResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	makers, err := h.Node.Sessions.ReadKeyMakers()
	if err != nil {
		return nil, err
	}
	known, err := h.Offices.Read()
	if err != nil {
		return nil, err
	}
	keys := makers.Keys
	if req.Params.MadeBy != "" {
		keys = makers.ListMadeBy(req.Params.MadeBy)
	}
	return gen.ListKeys200JSONResponse{Items: wire.Map(keys, func(k watchlist.APIKey) client.APIKey {
		out := describeKey(makers, k)
		out.ServiceFlagged = !k.Revoked && known.IsFlagged(k.Authority)
		return out
	})}, nil
}

// CreateKey creates an API key and shows its secret, once.
func (h *Handler) CreateKey(ctx context.Context, req gen.CreateKeyRequestObject) (gen.CreateKeyResponseObject, error) {
	c := request.CallOf(ctx)
	idem := request.Idempotency{Key: req.Params.IdempotencyKey, Request: req.Body}
	id := h.deriveKeyID(c, idem)
	c.Event.Subject, c.Event.Changes = id, []string{"role=" + string(req.Body.Role)}
	if req.Body.Templates {
		c.Event.Changes = append(c.Event.Changes, "templates")
	}
	if old, err := h.Node.Accounts.APIKey(watchlist.KeyID(id)); err == nil &&
		h.Now().UnixMilli()-old.CreatedAt > IdempotencyLife.Milliseconds() {
		// The idempotency key is long forgotten: it must not replace that key.
		return nil, request.Fail("exists")
	}
	token := account.NewAPIKeyToken(watchlist.KeyID(id))
	service, err := h.normaliseService(req.Body.Authority)
	if err != nil {
		return nil, err
	}
	post, err := parsePost(req.Body.Post)
	if err != nil {
		return nil, err
	}
	now := h.Now()
	k := watchlist.APIKey{
		ID: token.ID, SecretHash: token.Hash(), Role: watchlist.Role(req.Body.Role), Label: req.Body.Label,
		Post: post, Authority: service, CreatedAt: now.UnixMilli(), Templates: req.Body.Templates,
	}
	if end := req.Body.ExpiresAt; !end.IsZero() {
		if !end.After(now) {
			return nil, request.FailField("invalid", "/expires_at", "out_of_range", "the end must lie ahead")
		}
		k.ExpiresAt = end.UnixMilli()
	}
	known, err := h.Offices.Read()
	if err != nil {
		return nil, err
	}
	r, err := h.Propose(ctx, idem, command.APIKeyPut{Key: k})
	if err != nil {
		return nil, err
	}
	out := gen.CreateKey201JSONResponse{Key: keyOut(&k), Index: int64(r.Index), Secret: token.String()}
	out.OfficeWarnings = wire.OptionalList(known.WarnOfAccount(k.Role, post, service))
	if r.Replayed {
		// The first answer's secret is gone: only its hash was kept.
		if err := h.WaitIndex(ctx, r.Index); err != nil {
			return nil, err
		}
		stored, err := h.Node.Accounts.APIKey(k.ID)
		if err != nil {
			return nil, err
		}
		out.Key, out.Secret = keyOut(&stored), ""
	}
	out.Key.OutlivesMaker = account.EndsLater(k.ExpiresAt, c.Caller.KeyExpiresAt)
	return out, nil
}

// RevokeKey revokes an API key.
func (h *Handler) RevokeKey(ctx context.Context, req gen.RevokeKeyRequestObject) (gen.RevokeKeyResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Changes = req.Key, []string{"revoked"}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	k, err := h.Node.Accounts.APIKey(watchlist.KeyID(req.Key))
	if err != nil {
		return nil, err
	}
	if !k.Revoked {
		k.Revoked = true
		if _, err := h.Propose(ctx, request.Idempotency{}, command.APIKeyPut{Key: k}); err != nil {
			return nil, err
		}
	}
	makers, err := h.Node.Sessions.ReadKeyMakers()
	if err != nil {
		return nil, err
	}
	c.Headers["X-Vigie-Keys-Left"] = strconv.Itoa(len(makers.ListMadeBy(req.Key)))
	return gen.RevokeKey204Response{}, nil
}

func keyOut(k *watchlist.APIKey) client.APIKey {
	return client.APIKey{
		Id: string(k.ID), Label: k.Label, Role: client.Role(k.Role), Post: k.Post, Authority: k.Authority,
		CreatedAt: wire.TimeAt(k.CreatedAt), Revoked: k.Revoked, MadeBy: k.By, Templates: k.Templates,
		ExpiresAt: wire.OptionalTime(k.ExpiresAt), Unconfirmed: k.Unconfirmed && !k.Revoked,
	}
}

// deriveKeyID returns the id of a new API key: 16 hexadecimal digits, which are the same for every try of a request.
func (h *Handler) deriveKeyID(c *request.Call, i request.Idempotency) string {
	return watchlist.Digest([]byte(h.DeriveID(c, i, "key")))[:16]
}

func describeKey(makers *account.KeyMakers, k watchlist.APIKey) client.APIKey {
	out, maker := keyOut(&k), makers.Describe(&k)
	out.MadeByName, out.MakerGone, out.OutlivesMaker = maker.Name, maker.IsGone, maker.EndsEarlier
	return out
}

// describeKeysLeft returns the keys that go on although their account does not administer any more, or nil.
func describeKeysLeft(makers *account.KeyMakers, u *watchlist.User) *[]client.APIKey {
	return wire.OptionalList(wire.Map(makers.ListKeysLeft(u), func(k watchlist.APIKey) client.APIKey { return describeKey(makers, k) }))
}

// revokeKeysOf revokes the keys that end with an administrator's account.
func (h *Handler) revokeKeysOf(ctx context.Context, id watchlist.UserID) error {
	makers, err := h.Node.Sessions.ReadKeyMakers()
	if err != nil {
		return err
	}
	for _, k := range makers.ListMadeBy(string(id)) {
		if !k.EndsWithMaker() {
			continue
		}
		k.Revoked = true
		if _, err := h.Propose(ctx, request.Idempotency{}, command.APIKeyPut{Key: k}); err != nil {
			return err
		}
	}
	return nil
}
