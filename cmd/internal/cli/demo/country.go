package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli"
)

// The codes of the two countries. ICAO Doc 9303 reserves UTO for examples, and the console offers its examples only there.
const (
	homeCode      = "UTO"
	neighbourCode = "MLI"
)

// country is a running cluster.
type country struct {
	*clustertest.Cluster
	dir, authority string
	// admin has an administrator's client for each node.
	admin []*client.Client
}

// startCountries starts both clusters at the same time, as their operators would.
func (d *demo) startCountries(ctx context.Context) error {
	d.say("Starting three nodes for Utopia, and one that plays its neighbour Mali…")
	exe, err := os.Executable()
	if err != nil {
		return err
	}
	home := clustertest.Options{
		Binary: exe, Dir: d.dir, Nodes: 3, Faces: d.modelsDir != "", ModelsDir: d.modelsDir, Partners: true,
		Country: homeCode, Authority: "DEMO Utopia",
	}
	neighbour := home
	neighbour.Dir, neighbour.Nodes = filepath.Join(d.dir, "neighbour"), 1
	neighbour.Country, neighbour.Authority = neighbourCode, "DEMO Mali"

	var starting sync.WaitGroup
	var neighbourErr error
	startNeighbour := sync.OnceFunc(func() {
		starting.Go(func() { d.neighbour, neighbourErr = startCountry(ctx, neighbour) })
	})
	// The neighbour waits for the home's first step, so that nothing is written into a folder that the home refuses.
	home.Progress = func(string) { startNeighbour() }
	d.home, err = startCountry(ctx, home)
	starting.Wait()
	return cmp.Or(err, neighbourErr)
}

func startCountry(ctx context.Context, opt clustertest.Options) (*country, error) {
	cluster, err := clustertest.Start(ctx, opt)
	if err != nil {
		return nil, fmt.Errorf("start the nodes: %w", err)
	}
	c := &country{Cluster: cluster, dir: opt.Dir, authority: opt.Authority}
	if c.admin, err = c.connect(c.Admin.Key); err != nil {
		return nil, errors.Join(err, c.stop())
	}
	return c, nil
}

// connect returns a client for each node, with an API key or a session's token.
func (c *country) connect(credential string) ([]*client.Client, error) {
	pem, err := os.ReadFile(c.Admin.CAFile)
	if err != nil {
		return nil, err
	}
	clients := make([]*client.Client, c.Len())
	for i := range clients {
		if clients[i], err = cli.NewClient(cli.Link{Server: c.URL(i), CA: string(pem), Key: credential}, patience, 0); err != nil {
			return nil, err
		}
	}
	return clients, nil
}

// awaitAgreement waits until the running nodes hold the same state, at index or later.
func (c *country) awaitAgreement(ctx context.Context, index int64) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	_, err := c.Converge(ctx, uint64(index))
	return err
}

// stop ends the nodes. c is nil for a country that never started.
func (c *country) stop() error {
	if c == nil {
		return nil
	}
	if err := c.Close(); err != nil {
		return fmt.Errorf("the nodes did not stop cleanly: %w", err)
	}
	return nil
}
