package evidence

import (
	"context"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
)

// announceInterval is how often a node tries to tell the cluster its post.
const announceInterval = 3 * time.Second

// announcePost writes an early checkpoint if the cluster does not know this node's configured post, which it needs once the node is
// stolen. It returns when the cluster knows the post, or ctx ends.
func (s *Service) announcePost(ctx context.Context) {
	for transport.Pause(ctx, announceInterval) {
		known, err := registry.PostsOfNodes.GetOr(s.Cluster.Registry(), s.Cluster.ID(), registry.NodePosts{Node: s.Cluster.ID()})
		if err == nil && known.Post == s.Post {
			return
		}
		// A node that is cut off must not read its log again and again.
		if s.Cluster.Linearizable(ctx) != nil {
			continue
		}
		if _, err := s.Checkpoint(ctx, true); err != nil {
			s.Log.Debug("the cluster does not know this node's post yet", "error", err)
		}
	}
}
