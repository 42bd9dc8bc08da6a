package nodes

import (
	"vigie/api/gen"
	"vigie/api/internal/backend"
	"vigie/api/internal/wire"
)

// describeAddress says what to do about a missing address. Every role gets it, since a post may have no administrator.
func (h *Handler) describeAddress() gen.Advice {
	if checker, ok := h.Cluster.(backend.AddressChecker); ok {
		return wire.AdviceOut(checker.DescribeMissingAddress())
	}
	return gen.Advice{}
}
