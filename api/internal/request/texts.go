package request

import (
	"context"
	"time"

	"vigie/watchlist"
)

// FirstBuildPatience is how many times as long as other reads a search waits for the text index, which the first search builds.
const FirstBuildPatience = 10

// AwaitTexts waits until the text index has all of this node's list, because an entry that is missing from an answer would be taken
// for one that is not listed.
func (e *Env) AwaitTexts(ctx context.Context, timeout time.Duration) error {
	waiting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := e.Node.Texts.Wait(waiting, e.Node.Consensus.Stamp().AppliedIndex)
	if err != nil && waiting.Err() != nil && ctx.Err() == nil {
		return watchlist.ErrTextBuilding // The node has the list, and only its text index is behind.
	}
	return err
}
