package upkeep

import (
	"vigie/api/client"
	"vigie/api/internal/wire"
)

// describeAddress says what to do about a missing address. Every role gets it, since a post may have no administrator.
func (h *Handler) describeAddress() client.Advice {
	return wire.AdviceOut(h.Node.DescribeMissingAddress())
}
