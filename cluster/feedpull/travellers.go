package feedpull

import (
	"context"
	"fmt"

	"vigie/cluster/feedserve"
	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// AskCorrection asks an edge post's home for its correction of a record's traveller.
func (p *Puller) AskCorrection(
	ctx context.Context, h *watchlist.Home, record watchlist.AdjudicationID,
) (answer feedserve.HomeCorrection, err error) {
	b, err := postHome(ctx, p.preferLinked(*h), "correction", record, p.opt)
	if err != nil {
		return answer, err
	}
	if err := rpc.Decode(b, &answer); err != nil {
		return answer, fmt.Errorf("read the home's correction: %w", err)
	}
	return answer, nil
}

// SendClearance has an edge post's home apply a clearance or its revocation.
func (p *Puller) SendClearance(ctx context.Context, h *watchlist.Home, c feedserve.PostClearance) (command.Result, error) {
	b, err := postHome(ctx, p.preferLinked(*h), "clearance", c, p.opt)
	if err != nil {
		return command.Result{}, err
	}
	return command.DecodeResult(b)
}
