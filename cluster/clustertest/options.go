package clustertest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// ErrNoNamespaces: a Network needs Linux, root, and the programs ip, tc and nsenter.
var ErrNoNamespaces = errors.New("no network namespaces can be made here")

// Options says which cluster to start. Binary and Dir are required.
type Options struct {
	// Binary is the vigie executable.
	Binary string
	// Dir receives everything: DIR/context.json (the operator's credentials) and
	// DIR/node1, DIR/node2, … with configuration, data and logs. It is created;
	// a cluster that is already in it is refused.
	Dir string
	// Nodes is the number of voters, 1 to 9; default 3.
	Nodes int
	// Faces turns the face engine on; ModelsDir says where its models are
	// (default: where vigie finds them), Workers how many photos each node
	// encodes at once (default 1: the nodes share one machine).
	Faces     bool
	ModelsDir string
	Workers   int
	// Network, when set, gives each node a host of its own instead of ports of
	// loopback; it has Nodes hosts or more, and outlives the cluster.
	Network *Network
	// Partners has each node serve partners on a port of loopback, which PartnerAddr returns. It cannot go with Network.
	Partners bool
	// Set gives further configuration values by dotted path, such as
	// "link.profile": "regional".
	Set map[string]string
	// Country and Authority are the origin; default SEN and "Clustertest".
	Country, Authority string
	// Feed, when set, is the invitation of an edge post: the one node of the cluster joins
	// with it. It counts as ready without a link to its home.
	Feed string
	// Host is the host of the first node in Network, where others have those before it.
	Host int
	// Env is the environment of the processes, default os.Environ. Variables
	// that begin with VIGIE_ are removed, so that the user's own don't leak in.
	Env []string
	// ReadyTimeout bounds the start of each node, and each command before it, default 3 min:
	// the machine may have much else to do.
	ReadyTimeout time.Duration
	// On, when set, runs a function where the nodes are to live, such as on a thread that
	// stays in a network namespace: there the processes are started, and the Client opens
	// its connections. The thread must last as long as the Cluster.
	On func(func())
	// Init, when set, stands in for 'vigie init'. It gets that command's flags, and returns what the command prints.
	Init func(ctx context.Context, flags []string) (Admin, error)
	// Progress, when set, is told each step in one line.
	Progress func(string)
}

func (o *Options) fill() error {
	if o.Binary == "" || o.Dir == "" {
		return errors.New("clustertest: Binary and Dir are required")
	}
	o.Nodes = cmp.Or(o.Nodes, 3)
	if o.Nodes < 1 || o.Nodes > 9 {
		return fmt.Errorf("clustertest: %d nodes; 1 to 9 are possible", o.Nodes)
	}
	if o.Partners && o.Network != nil {
		return errors.New("clustertest: Partners needs loopback; with Network, give listen.partners in Set")
	}
	o.Workers = cmp.Or(o.Workers, 1)
	o.Country = cmp.Or(o.Country, "SEN")
	o.Authority = cmp.Or(o.Authority, "Clustertest")
	if o.Env == nil {
		o.Env = os.Environ()
	}
	o.ReadyTimeout = cmp.Or(o.ReadyTimeout, 3*time.Minute)
	if o.Progress == nil {
		o.Progress = func(string) {}
	}
	abs, err := filepath.Abs(o.Dir)
	if err != nil {
		return err
	}
	o.Dir = abs
	if _, err := os.Stat(filepath.Join(abs, contextName)); err == nil {
		return fmt.Errorf("clustertest: %s holds a cluster already; remove it or choose another folder", abs)
	}
	return os.MkdirAll(abs, 0o700)
}
