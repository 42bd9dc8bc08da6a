package account

import (
	"context"
	"errors"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

// describeUser returns an account with its state at the edge posts.
func describeUser(known *access.Known, u *watchlist.User) client.User {
	out := userOut(u)
	out.EdgePost = known.FindEdgePost(u)
	out.PostWarnings = wire.OptionalList(known.WarnOfPosts(u))
	return out
}

// describeWrittenUser is describeUser for an account as the cluster has stored it at an index. The write has succeeded, so a node that
// lags answers with what it knows.
func (h *Handler) describeWrittenUser(ctx context.Context, written *watchlist.User, index uint64) client.User {
	errWait := h.WaitIndex(ctx, index)
	u, errUser := h.Node.Accounts.User(written.ID)
	known, errKnown := h.Offices.Read()
	if errors.Join(errWait, errUser, errKnown) != nil {
		return userOut(written)
	}
	return describeUser(known, &u)
}

// checkPasswordOfNamesakes is checkPassword where an edge post may have two accounts of one login, its own and its home's.
func (h *Handler) checkPasswordOfNamesakes(ctx context.Context, login, password string) (watchlist.User, error) {
	u, err := h.checkPassword(ctx, login, password)
	isRefused := u.Disabled || request.HasCode(err, "invalid_credentials")
	if !isRefused || u.Posting.FromHome {
		return u, err
	}
	if _, missing := h.Node.Accounts.UserByLogin(watchlist.StaffLogin(login)); missing != nil {
		return u, err
	}
	return h.checkPassword(ctx, watchlist.StaffLogin(login), password)
}
