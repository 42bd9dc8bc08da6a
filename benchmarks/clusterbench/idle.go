package clusterbench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

// ErrRights: listening to the wire needs Linux and the right to read packets.
var ErrRights = errors.New("listening to the loopback needs Linux and CAP_NET_RAW")

// IdleTraffic is what one idle node exchanges with all others, measured on the
// loopback as IP packets: payload, TLS, TCP and IP headers. A link adds its own
// framing.
type IdleTraffic struct {
	Profile string `json:"link_profile"`
	// Node is "leader", "voter" or "nonvoter".
	Node    string  `json:"node"`
	Seconds float64 `json:"seconds"`
	Packets int     `json:"packets"`
	Sent    int     `json:"bytes_sent"`
	Got     int     `json:"bytes_received"`
	// PerHour and GBPerMonth are extrapolated from Seconds, a month of 30 days.
	PerHour    float64 `json:"bytes_per_hour"`
	GBPerMonth float64 `json:"gb_per_30_days"`
	// CPUPerHour is the node's own processor time, in seconds, extrapolated.
	CPUPerHour CPU `json:"cpu_seconds_per_hour"`
}

// profiles are the link profiles whose idle clusters are listened to.
var profiles = []string{"lan", "regional", "satellite"}

// idle listens to one idle cluster per profile, all at once. Each has three voters and a nonvoter.
func (b *bench) idle(ctx context.Context) (err error) {
	var clusters []*clustertest.Cluster
	var nodes []owner
	for _, profile := range profiles {
		b.Progress("idle nodes, link profile " + profile)
		c, startErr := benchmarks.StartCluster(ctx, clustertest.Options{Binary: b.Binary, Set: map[string]string{"link.profile": profile}})
		if startErr != nil {
			return startErr
		}
		defer func() { err = errors.Join(err, benchmarks.RemoveCluster(c)) }()
		clusters = append(clusters, c)
		i, err := c.Admit(ctx, "nonvoter")
		if err != nil {
			return err
		}
		if err := c.Restart(ctx, i); err != nil {
			return err
		}
		if _, err := c.Converge(ctx, 1); err != nil {
			return err
		}
		for i := range c.Len() {
			nodes = append(nodes, newOwner(c.PID(i), c.ClusterAddr(i)))
		}
	}
	if err := eval.Sleep(ctx, b.Idle/10); err != nil { // what a new node has to do is over
		return err
	}
	return b.reportIdle(ctx, clusters, nodes)
}

// reportIdle listens for a while and reports every node.
func (b *bench) reportIdle(ctx context.Context, clusters []*clustertest.Cluster, nodes []owner) (err error) {
	leaders := make([]int, len(clusters))
	for k, c := range clusters {
		if leaders[k], err = c.Leader(ctx); err != nil {
			return err
		}
	}
	b.Progress(fmt.Sprintf("listening to idle nodes for %v", b.Idle))
	heard, err := measureTraffic(nodes, func() error { return eval.Sleep(ctx, b.Idle) })
	if err != nil {
		return err
	}
	for k, c := range clusters {
		if now, err := c.Leader(ctx); err != nil || now != leaders[k] {
			return errors.Join(fmt.Errorf("the leader of the idle cluster %s changed: it wasn't idle", profiles[k]), err)
		}
		roles := map[int]string{leaders[k]: "leader", c.Len() - 1: "nonvoter"}
		for i := range c.Len() {
			t := heard[c.PID(i)]
			t.Profile, t.Node = profiles[k], cmp.Or(roles[i], "voter")
			b.report.Idle = append(b.report.Idle, t)
		}
	}
	return nil
}

// newOwner pairs a process with the port of an address that clustertest has made.
func newOwner(pid int, addr string) owner { return owner{pid, netip.MustParseAddrPort(addr).Port()} }

// measureTraffic returns, by process id, what the nodes exchange while work runs.
func measureTraffic(nodes []owner, work func() error) (map[int]IdleTraffic, error) {
	w, err := listen(nodes)
	if err != nil {
		return nil, err
	}
	var pids []int
	for _, o := range nodes {
		pids = append(pids, o.pid)
	}
	seconds, used, err := measureCPU(pids, work)
	counts, countErr := w.counts()
	if err := errors.Join(err, countErr, w.close()); err != nil {
		return nil, fmt.Errorf("listen to the wire: %w", err)
	}
	heard, hours := map[int]IdleTraffic{}, seconds/3600
	for i, pid := range pids {
		n := counts[pid]
		t := IdleTraffic{Seconds: seconds, Packets: n.packets, Sent: n.sent, Got: n.got, PerHour: float64(n.sent+n.got) / hours}
		t.GBPerMonth, t.CPUPerHour = t.PerHour*24*30/1e9, used[i].divide(hours)
		heard[pid] = t
	}
	return heard, nil
}
