package upstream

import (
	"context"

	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// AskCorrection asks an edge post's home for its correction of a record's traveller.
func (p *Puller) AskCorrection(
	ctx context.Context, h *watchlist.Home, record watchlist.AdjudicationID,
) (answer feedserve.HomeCorrection, err error) {
	return p.askAttachment(ctx, h, "correction", record)
}

// AskTraveller asks an edge post's home for the attachment of a record that the post's former machine made.
func (p *Puller) AskTraveller(ctx context.Context, h *watchlist.Home, record watchlist.AdjudicationID) (feedserve.HomeCorrection, error) {
	return p.askAttachment(ctx, h, "correction?inherited", record)
}

func (p *Puller) askAttachment(
	ctx context.Context, h *watchlist.Home, path string, record watchlist.AdjudicationID,
) (feedserve.HomeCorrection, error) {
	return askHome[feedserve.HomeCorrection](ctx, p.preferLinked(*h), path, "the home's correction", record, p.opt)
}

// SendClearance has an edge post's home apply a clearance or its revocation.
func (p *Puller) SendClearance(ctx context.Context, h *watchlist.Home, c feedserve.PostClearance) (command.Result, error) {
	b, err := postHome(ctx, p.preferLinked(*h), "clearance", c, p.opt)
	if err != nil {
		return command.Result{}, err
	}
	return command.DecodeResult(b)
}
