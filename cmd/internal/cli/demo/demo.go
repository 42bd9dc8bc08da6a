package demo

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli"
	"vigie/internal/wait"
)

// demoFlags are the flags of vigie demo.
type demoFlags struct {
	once                bool
	faces, data, listen string
}

// DemoCmd returns the command 'vigie demo'.
func DemoCmd(env *cli.Env) *cobra.Command {
	f := demoFlags{}
	cmd := &cobra.Command{
		Use: "demo", Short: "Run a made-up country on this machine, with a tour in the browser", Args: cli.NoArgs,
		Long: `Starts three real nodes, an edge post and a neighbouring country on 127.0.0.1, with a
made-up list and a month of work. A short story checks them: wanted persons are found by
a face, a misspelt name and a passport, the leader is killed, and the neighbour is told of
an arrest. Then the demo prints the address of its start page, and waits for Ctrl-C.

The start page enters each role without a password, and has a tour in which you cut the
post's link and kill a server. It answers on this machine only, unless --listen names
another address. Every visitor needs the secret that the printed address holds.

NOT FOR REAL DATA: the credentials are on the screen and everything is thrown away at
the end, unless --data keeps it. With --json the story goes to standard error, and the
outcome to standard output. Portraits are installed with the program, or come
from --faces: a folder per person, of which the first photo is enrolled and the
second, if there is one, is the probe.`,
		Example: "  vigie demo\n  vigie demo --once\n  vigie demo --faces ~/portraits --data /tmp/vigie-demo",
		RunE: func(cmd *cobra.Command, _ []string) error {
			d := &demo{narrator: newNarrator(env), env: env, flags: f}
			return d.run(cmd.Context())
		},
	}
	cmd.Flags().BoolVar(&f.once, "once", false, "exit after the demonstration, with code 0 if every step worked and 1 otherwise")
	cmd.Flags().StringVar(&f.faces, "faces", "", "portraits to enrol: one folder per person")
	cmd.Flags().StringVar(&f.data, "data", "", "keep the nodes' data in this folder, which must not contain a cluster yet")
	cmd.Flags().StringVar(&f.listen, "listen", "127.0.0.1:0", "address of the start page, which speaks plain HTTP; port 0 takes a free one")
	_ = cmd.MarkFlagDirname("faces")
	_ = cmd.MarkFlagDirname("data")
	return cmd
}

// demo is one run of the demonstration. run fills its fields in order.
type demo struct {
	*narrator
	env   *cli.Env
	flags demoFlags

	listener net.Listener
	// modelsDir is empty without the face engine or its models.
	modelsDir string
	cast      *cast
	dir       string
	// machine describes a node of Utopia.
	machine               clustertest.Options
	home, neighbour, edge *country
	// link leads to the centre, and relays are its addresses.
	link   link
	relays []string
	// password opens all the accounts that the demonstration makes.
	password string
	// officerKey is the API key of the story and of the curl example, and officer has its client of each node at home.
	officerKey string
	officer    []*client.Client
	startURL   string
	// addLaterAccounts needs the first node, and no other.
	addLaterAccounts step
	closePage        func()
}

func (d *demo) run(ctx context.Context) (err error) {
	d.highlight(cli.Caution, "DEMO: made-up people, throw-away keys, this machine only. All of it really runs.")
	if d.listener, err = net.Listen("tcp", d.flags.listen); err != nil {
		return cli.Usagef("--listen: %v; give a free address, such as 127.0.0.1:8080", err)
	}
	defer d.listener.Close()
	if d.password, err = cli.OneTimePassword(); err != nil {
		return err
	}
	d.cast = newCast(time.Now())
	if err := d.findPortraits(); err != nil {
		return err
	}
	d.dir = d.flags.data
	if d.dir == "" {
		if d.dir, err = os.MkdirTemp("", "vigie-demo-"); err != nil {
			return err
		}
		defer os.RemoveAll(d.dir)
	}
	start := time.Now()
	defer func() { err = errors.Join(err, d.stop()) }()
	err = runInTurn(
		d.startCountries,
		runTogether(runInTurn(d.loadList, d.openDesks, d.passInnocent, d.findFace, d.findName, d.findPassport, d.backUpList, d.signSecondLineIn),
			runInTurn(d.pairCountries, d.startEdgePost)),
		runTogether(runInTurn(d.killLeader, d.findNeighboursMan), d.signEdgeChiefIn),
		d.openStartPage, d.showAccess,
	)(ctx)
	if err != nil {
		return err
	}
	return d.finish(ctx, time.Since(start))
}

// step is a part of the demonstration.
type step func(context.Context) error

func runInTurn(steps ...step) step {
	return func(ctx context.Context) error {
		for _, next := range steps {
			if err := next(ctx); err != nil {
				return err
			}
		}
		return nil
	}
}

func runTogether(steps ...step) step {
	return func(ctx context.Context) error {
		running, ctx := errgroup.WithContext(ctx)
		for _, one := range steps {
			running.Go(func() error { return one(ctx) })
		}
		return running.Wait()
	}
}

// stop ends whatever has started.
func (d *demo) stop() error {
	if d.closePage != nil {
		d.closePage()
	}
	defer d.link.close()
	return errors.Join(d.edge.stop(), d.home.stop(), d.neighbour.stop())
}

// finish waits for Ctrl-C, or ends at once with --once.
func (d *demo) finish(ctx context.Context, took time.Duration) error {
	if err := d.printSummary(took); err != nil {
		return err
	}
	outcome := fmt.Sprintf("All went as it should, in %.0f s.", took.Seconds())
	if len(d.failures) > 0 {
		outcome = "Something went wrong: see the lines marked !!."
	}
	d.say("")
	if !d.flags.once {
		d.say("%s The nodes run until you press Ctrl-C.", outcome)
		<-ctx.Done()
		return nil
	}
	d.say("%s The nodes stop now (--once).", outcome)
	if len(d.failures) > 0 {
		return errors.New("the demonstration did not go as it should")
	}
	return nil
}

// patience bounds each wait for the nodes, on a machine that may have much else to do.
const patience = 2 * time.Minute

// await repeats a check until it reports true or fails. what names the event in the error.
func await(ctx context.Context, what string, check func() (bool, error)) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		done, err := check()
		if err != nil {
			return fmt.Errorf("wait for %s: %w", what, err)
		}
		if done {
			return nil
		}
		if err := wait.Sleep(ctx, 100*time.Millisecond); err != nil {
			return fmt.Errorf("wait for %s: %w", what, err)
		}
	}
}
