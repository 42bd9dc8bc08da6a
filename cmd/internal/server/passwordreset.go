package server

import (
	"context"

	"vigie/node/account/passwordreset"
)

// openPasswordReset serves 'vigie user reset-password' on this machine. A failure is only logged, because the node must
// answer searches also from a full disk.
func (s *server) openPasswordReset(ctx context.Context) error {
	stop, err := passwordreset.Listen(ctx, s.node.Cluster, s.node.Audit, s.conf.Node.DataDir, s.key)
	if err != nil {
		s.log.Warn("until its next start, no password can be reset on this node's machine", "error", err)
		return nil
	}
	s.onStop(func() error { stop(); return nil })
	return nil
}
