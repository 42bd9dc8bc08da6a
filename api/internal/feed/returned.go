package feed

import (
	"context"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func (h *Handler) listUnsettled() ([]client.UnsettledRecipient, error) {
	all, err := h.Node.Partners.Unsettled()
	return watchlist.Map(all, func(f registry.Feed) client.UnsettledRecipient {
		return client.UnsettledRecipient{
			Recipient: f.ID.To(), Cause: f.Unsettled(), HeldBack: f.IsHeldBack(), LostAfter: int64(f.Fork.Size),
			Unread: wire.CastAll[string](region.ListUnread(&f)),
		}
	}), err
}

// ResumeFeed records the decision to serve a recipient the list as it is after a loss.
func (h *Handler) ResumeFeed(ctx context.Context, req gen.ResumeFeedRequestObject) (gen.ResumeFeedResponseObject, error) {
	c, to := request.CallOf(ctx), req.Body.Recipient
	c.Event.Subject, c.Event.Reason = "partner:"+to, req.Body.Reason
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, to, nil), command.FeedResume{To: to})
	return gen.ResumeFeed200JSONResponse(wire.WrittenOut(r)), err
}
