package demo

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/upkeep"
	"vigie/cmd/internal/server"
	"vigie/node"
	"vigie/node/config"
)

// pastClock starts in the past, and can jump forwards.
type pastClock struct {
	began time.Time
	// behind is how far the clock lags behind the machine's, as a time.Duration.
	behind atomic.Int64
}

func newPastClock(began time.Time) *pastClock {
	c := &pastClock{began: began}
	c.jumpTo(began)
	return c
}

func (c *pastClock) now() time.Time        { return time.Now().Add(-time.Duration(c.behind.Load())) }
func (c *pastClock) uptime() time.Duration { return c.now().Sub(c.began) }
func (c *pastClock) jumpTo(at time.Time)   { c.behind.Store(int64(max(0, time.Since(at)))) }

// foundCountry runs 'vigie init' a month ago, and then the first node through that month. Both run inside this process, because no
// setting gives 'vigie serve' another clock. The node is stopped afterwards, and starts again like any other.
func (d *demo) foundCountry(ctx context.Context, flags []string) (admin clustertest.Admin, err error) {
	clock := newPastClock(time.Now().AddDate(0, 0, -historyDays-1))
	var printed bytes.Buffer
	env := &cli.Env{Out: &printed, Err: io.Discard, Getenv: func(string) string { return "" }, Version: d.env.Version, Now: clock.now}
	initialise := upkeep.InitCmd(env)
	env.JSON, initialise.SilenceErrors, initialise.SilenceUsage = true, true, true
	initialise.SetArgs(flags)
	if err := initialise.ExecuteContext(ctx); err != nil {
		return admin, fmt.Errorf("vigie init: %w", err)
	}
	if err := json.Unmarshal(printed.Bytes(), &admin); err != nil {
		return admin, err
	}
	conf, err := config.Load(flags[slices.Index(flags, "--config")+1])
	if err != nil {
		return admin, err
	}
	// The month has no photos, and the models are slow to load.
	conf.Faces.Engine, conf.Faces.Second.Recipe = "off", ""

	running, stop := context.WithCancel(ctx)
	stopped := make(chan error, 1)
	go func() {
		defer stop()
		quiet := slog.New(slog.DiscardHandler)
		options := server.Options{Clock: node.Clock{Now: clock.now, Uptime: clock.uptime}}
		stopped <- server.RunWith(running, conf, env.Build().Version, quiet, options)
	}()
	err = d.fillCountry(running, admin, "https://"+conf.Advertise.API, clock)
	stop()
	return admin, errors.Join(err, <-stopped)
}

// fillCountry gives a new node its accounts, its list and its month of work.
func (d *demo) fillCountry(ctx context.Context, operator clustertest.Admin, url string, clock *pastClock) error {
	ca, err := os.ReadFile(operator.CAFile)
	if err != nil {
		return err
	}
	people := newStaff(ca, d.password, func() string { return url })
	admin, err := cli.NewClient(cli.Link{Server: url, CA: string(ca), Key: operator.Key}, patience, 0)
	if err != nil {
		return err
	}
	err = await(ctx, "the first node", func() (bool, error) {
		me, err := cli.Answer[client.Me](admin.GetMe(ctx))
		return err == nil && me.Stamp.Connected, nil
	})
	if err != nil {
		return err
	}
	h := history{clock: clock, staff: people, admin: admin, cast: d.cast}
	if err := h.open(ctx); err != nil {
		return err
	}
	d.officerKey = h.keys[0]
	d.addLaterAccounts = func(ctx context.Context) error { return people.addAccounts(ctx, admin, laterAccounts) }
	return h.work(ctx)
}
