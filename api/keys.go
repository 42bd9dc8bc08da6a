package api

import (
	"cmp"
	"context"
	"slices"
	"time"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// idempotencyLife is how long the state machine remembers an idempotency key.
const idempotencyLife = 24 * time.Hour

// ListKeys lists the API keys, the newest first.
func (s *service) ListKeys(ctx context.Context, req gen.ListKeysRequestObject) (gen.ListKeysResponseObject, error) {
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.ListKeysParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	keys, err := s.deps.AccountList.APIKeys()
	if err != nil {
		return nil, err
	}
	keys = slices.Clone(keys)
	slices.SortStableFunc(keys, func(a, b watchlist.APIKey) int { return cmp.Compare(b.CreatedAt, a.CreatedAt) })
	return gen.ListKeys200JSONResponse{Items: mapAll(keys, func(k watchlist.APIKey) gen.APIKey { return keyOut(&k) })}, nil
}

// CreateKey creates an API key and shows its secret, once.
func (s *service) CreateKey(ctx context.Context, req gen.CreateKeyRequestObject) (gen.CreateKeyResponseObject, error) {
	c := callOf(ctx)
	idem := idempotency{key: req.Params.IdempotencyKey, request: req.Body}
	id, err := s.deriveKeyID(c, idem)
	if err != nil {
		return nil, err
	}
	c.event.Subject, c.event.Changes = id, []string{"role=" + string(req.Body.Role)}
	if req.Body.Templates {
		c.event.Changes = append(c.event.Changes, "templates")
	}
	if old, err := s.deps.Accounts.APIKey(watchlist.KeyID(id)); err == nil && s.opt.Now().UnixMilli()-old.CreatedAt > idempotencyLife.Milliseconds() {
		// The idempotency key is long forgotten: it must not replace that key.
		return nil, fail("exists")
	}
	token, err := auth.NewAPIKeyToken(watchlist.KeyID(id))
	if err != nil {
		return nil, err
	}
	service, err := s.normaliseService(req.Body.Authority)
	if err != nil {
		return nil, err
	}
	post, err := parsePost(req.Body.Post)
	if err != nil {
		return nil, err
	}
	now := s.opt.Now()
	k := watchlist.APIKey{
		ID: token.ID, SecretHash: token.Hash(), Role: watchlist.Role(req.Body.Role), Label: req.Body.Label,
		Post: post, Authority: service, CreatedAt: now.UnixMilli(), Templates: req.Body.Templates,
	}
	if end := req.Body.ExpiresAt; !end.IsZero() {
		if !end.After(now) {
			return nil, failField("invalid", "/expires_at", "out_of_range", "the end must lie ahead")
		}
		k.ExpiresAt = end.UnixMilli()
	}
	r, err := s.propose(ctx, idem, command.APIKeyPut{Key: k})
	if err != nil {
		return nil, err
	}
	out := gen.CreateKey201JSONResponse{Key: keyOut(&k), Index: int64(r.Index), Secret: token.String()}
	if r.Replayed {
		// The first answer's secret is gone: only its hash was kept.
		if err := s.waitIndex(ctx, r.Index); err != nil {
			return nil, err
		}
		stored, err := s.deps.Accounts.APIKey(k.ID)
		if err != nil {
			return nil, err
		}
		out.Key, out.Secret = keyOut(&stored), ""
	}
	return out, nil
}

// RevokeKey revokes an API key.
func (s *service) RevokeKey(ctx context.Context, req gen.RevokeKeyRequestObject) (gen.RevokeKeyResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject, c.event.Changes = req.Key, []string{"revoked"}
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	k, err := s.deps.Accounts.APIKey(watchlist.KeyID(req.Key))
	if err != nil {
		return nil, err
	}
	if !k.Revoked {
		k.Revoked = true
		if _, err := s.propose(ctx, idempotency{}, command.APIKeyPut{Key: k}); err != nil {
			return nil, err
		}
	}
	return gen.RevokeKey204Response{}, nil
}

func keyOut(k *watchlist.APIKey) gen.APIKey {
	return gen.APIKey{
		Id: string(k.ID), Label: k.Label, Role: gen.Role(k.Role), Post: k.Post, Authority: k.Authority,
		CreatedAt: timeAt(k.CreatedAt), Revoked: k.Revoked, MadeBy: k.By, Templates: k.Templates,
		ExpiresAt: optionalTime(k.ExpiresAt),
	}
}
