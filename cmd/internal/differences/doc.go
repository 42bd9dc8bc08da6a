// Package differences finds what people may have decided otherwise than a restored or recovered cluster has it. It reads the gaps of
// records, the unconfirmed clearances and the decisions that edge posts have returned, and says for each what to do.
package differences
