package node

import (
	"context"

	"vigie/node/account"
)

// openPasswordReset serves 'vigie user reset-password' on this machine. A failure is only logged, because the node must
// answer searches also from a full disk.
func (n *Node) openPasswordReset(ctx context.Context) error {
	stop, err := account.ListenForResets(ctx, n.Cluster, n.Audit, n.Config.Node.DataDir, n.key)
	if err != nil {
		n.Log.Warn("until its next start, no password can be reset on this node's machine", "error", err)
		return nil
	}
	n.onStop(func() error { stop(); return nil })
	return nil
}
