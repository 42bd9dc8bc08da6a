package feed

import (
	"bufio"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

// ExportPartnerFeed returns a partner's feed as a file, while it is written.
func (h *Handler) ExportPartnerFeed(
	ctx context.Context, req gen.ExportPartnerFeedRequestObject,
) (gen.ExportPartnerFeedResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Recipient = "partner:"+req.Country, req.Country
	if h.Node.Consensus.Stamp().Connected {
		// The file is on the road for days, and must not lack a withdrawal that another node has just taken.
		if err := h.CatchUp(ctx); err != nil {
			return nil, err
		}
	}
	var contents *watchlist.CourierContents
	r, w := io.Pipe()
	stop := context.AfterFunc(ctx, func() { _ = r.CloseWithError(ctx.Err()) }) // always nil
	go func() {
		defer stop()
		order := watchlist.CourierOrder{From: uint64(req.Params.From), LostAfter: uint64(req.Params.LostAfter), IsFirst: req.Params.First}
		err := h.Node.Partners.WriteFile(ctx, watchlist.Country(req.Country), order, func(x watchlist.CourierContents) { contents = &x }, w)
		_ = w.CloseWithError(err) // always nil
	}()
	b := bufio.NewReader(r)
	_, err := b.Peek(1)
	if errors.Is(err, io.EOF) {
		err = errors.New("the file of a feed is empty")
	}
	if err == nil && contents != nil {
		err = announceContents(c, contents)
	}
	return gen.ExportPartnerFeed200ApplicationoctetStreamResponse{Body: b}, err
}

// announceContents tells the caller and the audit log what a courier's file holds.
func announceContents(c *request.Call, x *watchlist.CourierContents) error {
	text, err := json.Marshal(client.CourierContents{
		Entries: x.Entries, Documents: x.Documents, HitReports: x.HitReports, Withdrawals: x.Withdrawals,
		Disclosures: x.Disclosures, Photos: x.Photos, LeftOut: x.LeftOut, BodyVersion: int(x.BodyVersion),
	})
	c.Headers["X-Vigie-Contents"] = string(text)
	c.Event.Changes = []string{fmt.Sprint("entries=", x.Entries), fmt.Sprint("photos=", x.Photos), fmt.Sprint("disclosures=", x.Disclosures)}
	return err
}

// ImportPartnerFile imports a file of a partner's feed that a courier brought.
func (h *Handler) ImportPartnerFile(
	ctx context.Context, req gen.ImportPartnerFileRequestObject,
) (gen.ImportPartnerFileResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject = "partner:" + req.Country
	origin := watchlist.Country(req.Country)
	if h.Node.Cluster.Origin().Country == origin {
		return nil, request.FailDetail("not_found",
			"That file is this country's own: send it to the partner, and import the one that came back.")
	}
	wanted, err := h.Node.Partners.ImportFeed(ctx, origin, c.Caller.ID, req.Body.File)
	if err != nil {
		return nil, err
	}
	if wanted != nil {
		c.Headers["X-Vigie-Buckets"] = base64.StdEncoding.EncodeToString(wanted)
	}
	l, ok := h.findReceivedList(origin)
	if !ok {
		return nil, request.Fail("not_found")
	}
	return gen.ImportPartnerFile200JSONResponse(wire.PartnerListOut(l)), nil
}
