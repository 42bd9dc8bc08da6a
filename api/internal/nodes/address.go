package nodes

import (
	"vigie/api/gen"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

// addressChecker is a backend.ClusterInfo that knows whether the machine has the addresses that the node listens at.
type addressChecker interface {
	DescribeMissingAddress() watchlist.Advice
}

// describeAddress says what to do about a missing address. Every role gets it, since a post may have no administrator.
func (h *Handler) describeAddress() gen.Advice {
	if checker, ok := h.Cluster.(addressChecker); ok {
		return wire.AdviceOut(checker.DescribeMissingAddress())
	}
	return gen.Advice{}
}
