package account

import (
	"context"

	"vigie/api/gen"
	"vigie/api/internal/request"
)

// LockScreen locks a screen's session at this node, until its next proof.
func (h *Handler) LockScreen(ctx context.Context, _ gen.LockScreenRequestObject) (gen.LockScreenResponseObject, error) {
	who := &request.CallOf(ctx).Caller
	if who.Machine {
		return nil, request.Fail("people_only")
	}
	h.Node.Sessions.Activity.Lock(ctx, who)
	return gen.LockScreen204Response{}, nil
}
