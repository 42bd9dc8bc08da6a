package access

import (
	"context"

	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/node/search"
	"vigie/node/stop"
	"vigie/watchlist"
)

// RequireList refuses at an edge post that its home has removed. Its list is empty, so it would let everybody pass.
func RequireList(local *stop.LocalRecords) error {
	if local.IsRemoved() {
		return &request.Error{Code: "post_removed", Advice: wire.AdviceOut(texts.Get("access.removed"))}
	}
	return nil
}

// ListedMatcher is a matcher that searches only while RequireList allows.
type ListedMatcher struct {
	search.Matcher
	Records *stop.LocalRecords
}

// Match implements Matcher.
func (m ListedMatcher) Match(ctx context.Context, p watchlist.Probe) (*watchlist.Lead, error) {
	if err := RequireList(m.Records); err != nil {
		return nil, err
	}
	return m.Matcher.Match(ctx, p)
}
