package upkeep

import (
	"context"
	"strconv"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ConfirmRestore records that a post, the clearances, or everybody else whom a restore brought back, may stay.
func (h *Handler) ConfirmRestore(ctx context.Context, req gen.ConfirmRestoreRequestObject) (gen.ConfirmRestoreResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Subject, c.Event.Reason = "accounts", in.Reason
	if in.Post != "" {
		c.Event.Subject = "edge-post:" + in.Post
	}
	if in.Access {
		c.Event.Changes = []string{"access"}
	}
	confirm := command.RestoreConfirm{Post: in.Post, Clearances: in.Clearances, Access: in.Access}
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, "", in), confirm)
	if in.Clearances {
		c.Event.Subject, c.Event.Changes = "clearances", []string{"confirmed=" + strconv.FormatUint(r.Revision, 10)}
	}
	return gen.ConfirmRestore200JSONResponse(wire.WrittenOut(r)), err
}

// listRecoveryTasks returns, for an administrator, what a loss has left to do.
func (h *Handler) listRecoveryTasks(c *request.Call) ([]client.TheftTask, error) {
	if !account.Allowed(c.Caller.Principal, account.ClusterManage) {
		return nil, nil
	}
	tasks, err := h.Node.Partners.ListRecoveryTasks()
	return watchlist.Map(tasks, func(task watchlist.Task) client.TheftTask { return client.TheftTask(task) }), err
}
