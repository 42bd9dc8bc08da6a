package clusterbench

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/prometheus/procfs"

	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

// IdleTraffic is what one idle node exchanges with all others, measured on its link to them as packets: payload, TLS, TCP and IP
// headers. A link adds its own framing.
type IdleTraffic struct {
	Profile string `json:"link_profile"`
	// Node is "leader", "voter" or "nonvoter", or describes an edge post.
	Node    string  `json:"node"`
	Seconds float64 `json:"seconds"`
	// PerHour is the bytes of both directions, and CPUPerHour the node's processor time in seconds. Both are extrapolated from Seconds.
	PerHour    float64 `json:"bytes_per_hour"`
	CPUPerHour CPU     `json:"cpu_seconds_per_hour"`
}

// idle listens to an idle cluster of three voters and a nonvoter, for each link profile.
func (b *bench) idle(ctx context.Context) error {
	for _, profile := range []string{"lan", "regional", "satellite"} {
		b.Progress("idle nodes, link profile " + profile)
		listen := func(ctx context.Context) error { return b.listenToIdle(ctx, profile) }
		if err := b.onNetwork(ctx, clustertest.Options{Set: map[string]string{"link.profile": profile}}, listen); err != nil {
			return err
		}
	}
	return nil
}

// listenToIdle adds the nonvoter, listens for a while, and reports every node.
func (b *bench) listenToIdle(ctx context.Context, profile string) error {
	nonvoter, err := b.c.Admit(ctx, "nonvoter")
	if err != nil {
		return err
	}
	if err := b.c.Restart(ctx, nonvoter); err != nil {
		return err
	}
	if _, err := b.c.Converge(ctx, 1); err != nil {
		return err
	}
	if err := eval.Sleep(ctx, b.Idle/10); err != nil { // what a new node has to do is over
		return err
	}
	leader, err := b.c.Leader(ctx)
	if err != nil {
		return err
	}
	heard, err := measureTraffic(otherPIDs(b.c, -1), func() error { return eval.Sleep(ctx, b.Idle) })
	if err != nil {
		return err
	}
	if now, err := b.c.Leader(ctx); err != nil || now != leader {
		return errors.Join(fmt.Errorf("the leader of the idle cluster %s changed: it wasn't idle", profile), err)
	}
	roles := map[int]string{leader: "leader", nonvoter: "nonvoter"}
	for i, t := range heard {
		t.Profile, t.Node = profile, cmp.Or(roles[i], "voter")
		b.report.Idle = append(b.report.Idle, t)
	}
	return nil
}

// measureTraffic returns what each of some nodes exchanges while work runs. Each has a host of its own in a clustertest.Network.
func measureTraffic(pids []int, work func() error) (heard []IdleTraffic, err error) {
	before, err := countLinkBytes(pids)
	if err != nil {
		return nil, err
	}
	seconds, used, err := measureCPU(pids, work)
	if err != nil {
		return nil, err
	}
	after, err := countLinkBytes(pids)
	for i := range after {
		hours := seconds / 3600
		heard = append(heard, IdleTraffic{Seconds: seconds, PerHour: (after[i] - before[i]) / hours, CPUPerHour: used[i].divide(hours)})
	}
	return heard, err
}

// countLinkBytes returns what has passed each node's link to the other hosts, in both directions and without Ethernet's headers.
func countLinkBytes(pids []int) (counts []float64, _ error) {
	const ethernetHeader = 14
	for _, pid := range pids {
		process, err := procfs.NewProc(pid)
		if err != nil {
			return nil, fmt.Errorf("find a node: %w", err)
		}
		cards, err := process.NetDev()
		if err != nil {
			return nil, fmt.Errorf("count a node's packets: %w", err)
		}
		link := cards["node0"]
		counts = append(counts, float64(link.RxBytes+link.TxBytes-ethernetHeader*(link.RxPackets+link.TxPackets)))
	}
	return counts, nil
}
