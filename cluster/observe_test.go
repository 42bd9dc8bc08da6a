package cluster

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/replica"
)

// TestAwayMemberIsToldOnce: a member that is away for weeks fills no disk with what raft says
// of it at each heartbeat.
func TestAwayMemberIsToldOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		n := &Node{Log: slog.New(slog.NewTextHandler(&out, nil)), tel: &telemetry{}}
		l, silent := replica.NewLogger(n.Log).Named("replication"), map[raft.ServerID]bool{}
		lines := func(what string) int {
			defer out.Reset()
			return strings.Count(out.String(), what)
		}
		for range 601 { // ten minutes
			for _, peer := range []raft.ServerID{"a", "b"} {
				l.Error("failed to heartbeat to", "peer", raft.Server{ID: peer}, "error", "refused")
				n.observe(raft.FailedHeartbeatObservation{PeerID: peer}, silent)
			}
			time.Sleep(time.Second)
		}
		if s := out.String(); strings.Count(s, "failed to heartbeat") != 22 || strings.Count(s, "repeated=59") != 20 || strings.Count(s, "heartbeat_failed") != 2 {
			t.Errorf("two members away for ten minutes: %s", s)
		}
		out.Reset()
		n.observe(raft.ResumedHeartbeatObservation{PeerID: "a"}, silent)
		n.observe(raft.FailedHeartbeatObservation{PeerID: "a"}, silent)
		if lines("heartbeat_failed") != 1 {
			t.Error("a member that went away again was not told")
		}
		for range 2 {
			l.Warn("a message about nobody")
		}
		if lines("about nobody") != 2 {
			t.Error("a message about no member was left out")
		}
		if n.tel.heartbeats.Load() != 1203 {
			t.Errorf("%d heartbeats counted", n.tel.heartbeats.Load())
		}
	})
}
