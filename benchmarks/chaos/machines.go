package chaos

import (
	"context"
	"fmt"
	"net"
	"path/filepath"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
)

// feedPort is where a voter in a network namespace serves the edge post.
const feedPort = "8445"

// machine is a voter or the edge post. Its place in run.machines is also that of its disk and of its host in the network.
type machine struct {
	cluster       *clustertest.Cluster
	node          int
	name, dataDir string
}

func (m machine) kill()                             { m.cluster.Kill9(m.node) }
func (m machine) restart(ctx context.Context) error { return m.cluster.Restart(ctx, m.node) }
func (m machine) getPID() int                       { return m.cluster.PID(m.node) }
func (m machine) isRunning() bool                   { return m.cluster.Running(m.node) }

func (m machine) search(ctx context.Context) (status int, answer []byte, err error) {
	return benchmarks.Send(ctx, m.cluster, m.node, "POST", "/v1/match", []byte(probe), "")
}

// locateData returns the folder in which clustertest will put the data of a machine.
func (r *run) locateData(i int) string {
	if i == r.opt.Nodes {
		return filepath.Join(r.opt.Dir, PostName, "node1", "data")
	}
	return filepath.Join(r.opt.Dir, fmt.Sprintf("node%d", i+1), "data")
}

// makeOptions returns what voters and post share.
func (r *run) makeOptions(dir string, nodes int) clustertest.Options {
	settings := map[string]string{
		"watch.stop_at": "0",  // A few accounts do the work of many.
		"sign_in.idle":  "0s", // Some sessions are not used until the last check.
	}
	return clustertest.Options{Binary: r.opt.Binary, Dir: dir, Nodes: nodes, Network: r.net, Set: settings}
}

func (r *run) startVoters(ctx context.Context) (err error) {
	opt := r.makeOptions(r.opt.Dir, r.opt.Nodes)
	if r.net == nil {
		opt.Partners = true
	} else {
		opt.Set["listen.partners"] = "0.0.0.0:" + feedPort
	}
	if r.c, err = clustertest.Start(ctx, opt); err != nil {
		return err
	}
	for i := range r.opt.Nodes {
		r.machines = append(r.machines, machine{r.c, i, r.c.Name(i), r.locateData(i)})
	}
	return nil
}

// startPost joins an edge post that reaches the voters over the links that the faults break.
func (r *run) startPost(ctx context.Context) (err error) {
	var addresses []string
	for i := range r.opt.Nodes {
		address := r.c.PartnerAddr(i)
		if r.net != nil {
			host, _, _ := net.SplitHostPort(r.c.ClusterAddr(i)) // The node listens there.
			address = net.JoinHostPort(host, feedPort)
		}
		addresses = append(addresses, address)
	}
	opt := r.makeOptions(filepath.Join(r.opt.Dir, PostName), 1)
	opt.Host = r.opt.Nodes
	if opt.Feed, err = InvitePost(ctx, r.c, addresses); err != nil {
		return err
	}
	if r.post, err = clustertest.Start(ctx, opt); err != nil {
		return err
	}
	r.machines = append(r.machines, machine{r.post, 0, PostName, r.locateData(r.opt.Nodes)})
	return nil
}
