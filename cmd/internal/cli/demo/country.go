package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli"
	"vigie/internal/wrap"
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
	staff *staff
	// dead is the node that was killed, plus one, or 0 while all run.
	dead atomic.Int32
	// firstRules are those that the tour restores. The tour's lock guards them.
	firstRules *rules
}

// startCountries starts both clusters at the same time, as their operators would.
func (d *demo) startCountries(ctx context.Context) error {
	d.say("Starting Utopia (three nodes, a post, a month of work) and its neighbour Mali…")
	exe, err := os.Executable()
	if err != nil {
		return err
	}
	d.machine = clustertest.Options{
		Binary: exe, Nodes: 1, Faces: d.modelsDir != "", ModelsDir: d.modelsDir, Country: homeCode, Authority: "DEMO Utopia",
	}
	home, neighbour := d.machine, d.machine
	home.Dir, home.Nodes, home.Partners, home.Init = d.dir, 3, true, d.foundCountry
	home.Set = map[string]string{"setup.skip": "alarm, backup"} // Nothing of the demo leaves its machine.
	// The neighbour lists a man without a photo, so it needs no face engine.
	neighbour.Dir, neighbour.Partners, neighbour.Faces = filepath.Join(d.dir, "neighbour"), true, false
	neighbour.Country, neighbour.Authority = neighbourCode, "DEMO Mali"

	var beside errgroup.Group
	// The neighbour waits for the home's first step, so that nothing is written into a folder that the home refuses.
	startNeighbour := sync.OnceFunc(func() {
		beside.Go(func() (err error) {
			d.neighbour, err = startNeighbourCountry(ctx, neighbour, d.password)
			return err
		})
	})
	addAccounts := sync.OnceFunc(func() { beside.Go(func() error { return d.addLaterAccounts(ctx) }) })
	home.Progress = func(line string) {
		startNeighbour()
		if strings.HasPrefix(line, "node2:") {
			addAccounts()
		}
	}
	d.home, err = startCountry(ctx, home, d.password)
	return cmp.Or(err, beside.Wait())
}

// signSecondLineIn uses a moment in which the story waits for the edge post.
func (d *demo) signSecondLineIn(ctx context.Context) error {
	return d.home.staff.signInAll(ctx, "chief", "supervisor")
}

func startNeighbourCountry(ctx context.Context, opt clustertest.Options, password string) (*country, error) {
	c, err := startCountry(ctx, opt, password)
	if err != nil {
		return nil, err
	}
	if err := c.staff.addAccount(ctx, c.admin[0], neighbourAccount); err != nil {
		return c, err
	}
	// One search gives Today its first figures.
	_, err = cli.SendMatch(ctx, c.admin[0], newNameSearch(passers[0], "1996"), nil)
	return c, err
}

func startCountry(ctx context.Context, opt clustertest.Options, password string) (*country, error) {
	cluster, err := clustertest.Start(ctx, opt)
	if err != nil {
		return nil, fmt.Errorf("start the nodes: %w", err)
	}
	c := &country{Cluster: cluster, dir: opt.Dir, authority: opt.Authority}
	ca, err := os.ReadFile(c.Admin.CAFile)
	if err != nil {
		return nil, errors.Join(err, c.stop())
	}
	c.staff = newStaff(ca, password, func() string { return c.URL(c.findRunning()) })
	if c.admin, err = c.connect(c.Admin.Key); err != nil {
		return nil, errors.Join(err, c.stop())
	}
	return c, nil
}

// connect returns a client for each node, with an API key or a session's token.
func (c *country) connect(credential string) ([]*client.Client, error) {
	var err error
	clients := make([]*client.Client, c.Len())
	for i := range clients {
		if clients[i], err = cli.NewClient(cli.Link{Server: c.URL(i), CA: c.staff.ca, Key: credential}, patience, 0); err != nil {
			return nil, err
		}
	}
	return clients, nil
}

// findRunning returns the first node that runs. It does not ask the cluster, which would wait for a node that is starting.
func (c *country) findRunning() int {
	if c.dead.Load() == 1 {
		return 1
	}
	return 0
}

// connectAdmin returns the administrator's client of a running node.
func (c *country) connectAdmin() (*client.Client, error) { return c.staff.connect(c.Admin.Key) }

// killLeader kills the leader and waits for the next one. It kills no second node, so that the cluster keeps its majority.
func (c *country) killLeader(ctx context.Context) error {
	if c.dead.Load() != 0 {
		return nil
	}
	leader, err := c.Leader(ctx)
	if err != nil {
		return err
	}
	c.dead.Store(int32(leader + 1))
	c.Kill9(leader)
	_, err = c.Leader(ctx)
	return err
}

// revive starts the killed node again, if there is one.
func (c *country) revive(ctx context.Context) error {
	node := int(c.dead.Load()) - 1
	if node < 0 {
		return nil
	}
	if err := c.Restart(ctx, node); err != nil {
		return fmt.Errorf("restart %s: %w", c.Name(node), err)
	}
	defer c.dead.Store(0)
	return c.awaitAgreement(ctx, 0)
}

// awaitArrest waits until the country's case of a person shows an arrest.
func (c *country) awaitArrest(ctx context.Context, p *person) error {
	return await(ctx, "the news of the arrest", func() (bool, error) {
		admin, err := c.connectAdmin()
		if err != nil {
			return false, err
		}
		known, err := cli.Answer[client.PersonCase](admin.GetCase(ctx, p.id, &client.GetCaseParams{}))
		isArrested := func(stop client.CaseStop) bool { return stop.Outcome == "held" || stop.Outcome == "handed_over" }
		return err == nil && slices.ContainsFunc(known.Stops, isArrested), err
	})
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
	return wrap.Error(c.Close(), "the nodes did not stop cleanly")
}
