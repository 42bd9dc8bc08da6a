package request

import (
	"context"
	"time"
)

// textPatience is how many times as long as other reads a search waits for a text index that makes no progress.
const textPatience = 10

// AwaitTexts waits until the text index has all of this node's list, because an entry that is missing from an answer would be taken
// for one that is not listed. The first search builds the index, and waits however long the list is.
func (e *Env) AwaitTexts(ctx context.Context) error {
	return e.Node.Texts.WaitWhileGrowing(ctx, e.Node.Consensus.Stamp().AppliedIndex, textPatience*e.ReadTimeout, func() {
		_ = CallOf(ctx).SetWriteDeadline(time.Now().Add(e.AnswerTimeout)) // It fails only where there is no deadline.
	})
}

// AwaitTextsWithin is AwaitTexts with a timeout.
func (e *Env) AwaitTextsWithin(ctx context.Context, timeout time.Duration) error {
	return e.Node.Texts.WaitWithin(ctx, e.Node.Consensus.Stamp().AppliedIndex, timeout)
}
