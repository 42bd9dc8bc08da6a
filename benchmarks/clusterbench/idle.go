package clusterbench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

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
	CPUPerHour float64 `json:"cpu_seconds_per_hour"`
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
	heard, err := measureTraffic(b.c, func() error { return eval.Sleep(ctx, b.Idle) })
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

// measureTraffic returns what each running node uses while work runs. Bytes are counted only on the hosts of a clustertest.Network.
func measureTraffic(c *clustertest.Cluster, work func() error) (heard []IdleTraffic, _ error) {
	before, err := readCounters(c)
	if err != nil {
		return nil, err
	}
	begin := time.Now()
	if err := work(); err != nil {
		return nil, err
	}
	took := time.Since(begin)
	after, err := readCounters(c)
	for i := range after {
		heard = append(heard, IdleTraffic{
			Seconds: took.Seconds(), PerHour: (after[i].bytes - before[i].bytes) / took.Hours(),
			CPUPerHour: (after[i].cpu - before[i].cpu).Seconds() / took.Hours(),
		})
	}
	return heard, err
}

// counters are what a node has used so far.
type counters struct {
	// bytes have passed its link to the other hosts, in both directions and without Ethernet's headers.
	bytes float64
	cpu   time.Duration
}

// readCounters returns the counters of the running nodes.
func readCounters(c *clustertest.Cluster) (all []counters, _ error) {
	const ethernetHeader = 14
	for i := range c.Len() {
		if !c.Running(i) {
			continue
		}
		process, err := procfs.NewProc(c.PID(i))
		if err != nil {
			return nil, fmt.Errorf("find a node: %w", err)
		}
		cards, cardsErr := process.NetDev()
		user, system, err := eval.ProcessTime(process.PID)
		if err := errors.Join(cardsErr, err); err != nil {
			return nil, fmt.Errorf("read a node's counters: %w", err)
		}
		link := cards["node0"]
		all = append(all, counters{float64(link.RxBytes + link.TxBytes - ethernetHeader*(link.RxPackets+link.TxPackets)), user + system})
	}
	return all, nil
}
