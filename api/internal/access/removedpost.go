package access

import (
	"context"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/node/search"
	"vigie/node/stop"
	"vigie/watchlist"
)

var removedAdvice = client.Advice{
	Fr: "Le centre a retiré ce poste, qui n'a plus la liste. Aucune recherche n'a été faite : appelez le centre.",
	En: "The centre has removed this post, which no longer has the list. Nothing was searched: call the centre.",
	Pt: "O centro retirou este posto, que já não tem a lista. Nada foi pesquisado: ligue ao centro.",
}

// RequireList refuses at an edge post that its home has removed. Its list is empty, so it would let everybody pass.
func RequireList(local *stop.LocalRecords) error {
	if local.IsRemoved() {
		return &request.Error{Code: "post_removed", Advice: removedAdvice}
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
