package server

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica/repair"

	"github.com/prometheus/client_golang/prometheus/collectors"

	"vigie/api"
	"vigie/cmd/internal/gctune"
	"vigie/node"
	"vigie/node/config"
	"vigie/node/feed/feedserve"
	"vigie/node/upkeep"
)

// The limits on client connections, in total and per address. Many screens may share one address.
const (
	maxClients        = 8192
	maxClientsPerHost = 1024
)

// server serves the API and the metrics of a node.
type server struct {
	conf    *config.Config
	version string
	log     *slog.Logger
	ownCert *upkeep.OwnCertificate
	node    *node.Node

	contract *api.Contract
	api      *api.Server
	listener net.Listener
	metrics  *http.Server // metrics is nil without listen.metrics.
}

// errRebuild ends a run of a node that rebuilds its registry in the next run.
var errRebuild = errors.New("the registry is made anew")

// Run runs a node until ctx ends. When the node repairs its registry, Run starts all components again, because the
// indexes must keep nothing of the damaged state.
func Run(ctx context.Context, conf *config.Config, version string, log *slog.Logger) error {
	return RunWith(ctx, conf, version, log, Options{})
}

// Options are for the demo and for tests. The zero value changes nothing.
type Options struct {
	// Clock replaces the machine's.
	Clock node.Clock
	// Observe is given each node before it starts.
	Observe func(*node.Node)
}

// RunWith is Run with options.
func RunWith(ctx context.Context, conf *config.Config, version string, log *slog.Logger, options Options) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	defer signal.Stop(hangups)
	own := &upkeep.OwnCertificate{Config: conf}
	if err := own.Load(time.Now()); err != nil {
		log.Error("the node shows the cluster's certificate until its own is mended and reloaded", "error", err)
	}
	go own.ReloadOn(ctx, hangups, log)
	for {
		s := &server{conf: conf, version: version, log: log, ownCert: own, node: node.New(conf, version, log, options.Clock, own)}
		if options.Observe != nil {
			options.Observe(s.node)
		}
		err := s.run(ctx)
		if !errors.Is(err, repair.ErrSetAside) && err != errRebuild { // A failed stop ends the node.
			return err
		}
		if ctx.Err() != nil {
			return nil
		}
	}
}

// run starts the node, serves until ctx ends, and stops the node. The API serves last, so that no request arrives before it can be
// answered, and it finishes its requests while everything that they need still runs.
func (s *server) run(ctx context.Context) (err error) {
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	defer func() {
		if s.metrics != nil {
			err = errors.Join(err, s.metrics.Close())
		}
		err = errors.Join(err, s.node.Stop())
		if err == nil {
			s.log.Info("stopped")
			if errors.Is(context.Cause(ctx), errRebuild) {
				err = errRebuild
			}
		}
	}()
	s.node.Metrics.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	gctune.TuneForNode()
	s.contract = api.ReadContract()
	for _, open := range []func(context.Context) error{s.node.Start, s.openAPI, s.openMetrics} {
		if err := open(ctx); err != nil {
			return err
		}
	}
	listener := transport.WithLoopback(s.listener)
	s.log.Info("ready", "api", s.listener.Addr().String(), "cluster", s.node.Cluster.Addr(), "node", string(s.node.Cluster.ID()),
		"version", s.version, "console", "https://"+s.conf.Advertise.API+"/")
	// Status takes every lock that the node's loops hold, so a stuck node stops feeding the watchdog.
	notifyStopping := notifyReady(ctx, func() bool { return s.node.Cluster.Status().State != "" }, s.log)
	go func() {
		select {
		case <-s.node.Cluster.RebuildRequested():
			end(errRebuild)
		case <-ctx.Done():
			notifyStopping()
		}
	}()
	return s.api.Serve(ctx, feedserve.Cap(listener, maxClients, maxClientsPerHost))
}
