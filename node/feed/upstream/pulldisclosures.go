package upstream

import (
	"context"
	"errors"

	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// disclosures takes over what the partner has disclosed of single entries since it was last
// asked, once the leaves are here that it belongs to.
func (f *follower) disclosures(ctx context.Context) error {
	k, err := f.in.kept()
	if err != nil || f.disclosed == k.Disclosed || !k.agrees() {
		return err
	}
	from := k.Disclosed
	if f.disclosed < from {
		from = 0 // the partner was restored: its indexes begin anew
	}
	a, err := f.get(ctx, feed.MaxDisclosures, "disclosures?epoch=%d&from=%d", k.r.Epoch, from)
	if err != nil {
		return err
	}
	_, err = f.in.propose(ctx, command.ReceivedDisclosures{Origin: f.in.origin, Feed: k.Feed, List: a.body})
	if errors.Is(err, errRaced) {
		f.log.Debug("disclosures can't be taken over now; they are asked for again", "error", err)
		return nil
	}
	return err
}
