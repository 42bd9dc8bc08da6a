package member

import (
	"fmt"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
)

// CheckDoubleJoin refuses a new member at the address of another. The old one could never answer again, and would still count
// towards the majority. A request that is repeated has the same key, and passes.
func CheckDoubleJoin(members []watchlist.Member, joining watchlist.Member) error {
	for _, m := range members {
		if joining.ClusterAddr != "" && m.ClusterAddr == joining.ClusterAddr && !m.Pinned(joining.SPKI) {
			return fmt.Errorf("member %s: %w", m.ID, transport.ErrAddressTaken)
		}
	}
	return nil
}
