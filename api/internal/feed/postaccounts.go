package feed

import (
	"context"
	"strconv"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// SetPostAccount says whether an account of an edge post decides as the second line, and whether it works at all.
func (h *Handler) SetPostAccount(ctx context.Context, req gen.SetPostAccountRequestObject) (gen.SetPostAccountResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Subject = "edge-post:" + req.Post + "/" + req.Account
	c.Event.Changes = []string{"decides=" + strconv.FormatBool(in.Decides), "disabled=" + strconv.FormatBool(in.Disabled)}
	put := command.PostAccountPut{Post: req.Post, Account: req.Account, Decides: in.Decides, Disabled: in.Disabled}
	_, err := h.Propose(ctx, request.Idempotency{}, put)
	return gen.SetPostAccount204Response{}, err
}

// postAccountsOut returns a post's accounts without the staff who have left it, or nil if there are none.
func postAccountsOut(p *watchlist.EdgePost) *[]client.PostAccount {
	var out []client.PostAccount
	for _, a := range p.Accounts {
		if a.Left && a.Closed {
			continue
		}
		out = append(out, client.PostAccount{
			Id: a.ID, Login: a.Login, Role: client.Role(a.Role), Key: a.Key, Closed: a.Closed, Decides: a.Decides,
			Disabled: a.Disabled || a.Left, Staff: a.Staff, NotHeard: p.HasNotHeard(a), Renewed: a.Renewed,
		})
	}
	return wire.OptionalList(out)
}
