package request

import (
	"context"
	"errors"
	"time"

	"vigie/watchlist"
)

// textPatience is how many times as long as other reads a search waits for a text index that makes no progress.
const textPatience = 10

// AwaitTexts waits until the text index has all of this node's list, because an entry that is missing from an answer would be taken
// for one that is not listed. The first search builds the index, and waits however long the list is.
func (e *Env) AwaitTexts(ctx context.Context) error {
	for {
		done := e.Node.Texts.Status().Done
		err := e.AwaitTextsWithin(ctx, textPatience*e.ReadTimeout)
		if !errors.Is(err, watchlist.ErrTextBuilding) || e.Node.Texts.Status().Done <= done {
			return err
		}
		_ = CallOf(ctx).SetWriteDeadline(time.Now().Add(e.AnswerTimeout)) // It fails only where there is no deadline.
	}
}

// AwaitTextsWithin is AwaitTexts with a timeout.
func (e *Env) AwaitTextsWithin(ctx context.Context, timeout time.Duration) error {
	waiting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := e.Node.Texts.Wait(waiting, e.Node.Consensus.Stamp().AppliedIndex)
	if err != nil && waiting.Err() != nil && ctx.Err() == nil {
		return watchlist.ErrTextBuilding // The node has the list, and only its text index is behind.
	}
	return err
}
