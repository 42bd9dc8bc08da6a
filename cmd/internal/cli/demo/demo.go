package demo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/terminal"
)

// demoFlags are the flags of vigie demo.
type demoFlags struct {
	once        bool
	faces, data string
}

// DemoCmd returns the command 'vigie demo'.
func DemoCmd(env *cli.Env) *cobra.Command {
	f := demoFlags{}
	cmd := &cobra.Command{
		Use: "demo", Short: "Run a demonstration with three nodes and a sample list on this machine", Args: cli.NoArgs,
		Long: `Starts three real nodes and a neighbouring country on 127.0.0.1, with a made-up list. An
innocent traveller passes. Wanted persons are found by a face, a misspelt name and a
passport. The leader node is killed. A man on the neighbour's list is found, and the
neighbour is told. Then the demo prints the console's address and accounts, and waits for
Ctrl-C.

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
	_ = cmd.MarkFlagDirname("faces")
	_ = cmd.MarkFlagDirname("data")
	return cmd
}

// demo is one run of the demonstration. run fills its fields in order.
type demo struct {
	*narrator
	env   *cli.Env
	flags demoFlags

	// modelsDir is empty in a program without the face engine.
	modelsDir       string
	cast            *cast
	dir             string
	home, neighbour *country
	// password opens all the accounts that the demonstration makes.
	password string
	// officer and supervisor are signed in, with a client for each node at home.
	officer, supervisor []*client.Client
	// officerKey is the API key of the curl example.
	officerKey string
}

func (d *demo) run(ctx context.Context) (err error) {
	d.highlight(terminal.Caution, "DEMO: made-up people, throw-away keys, this machine only. All of it really runs.")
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
	defer func() { err = errors.Join(err, d.home.stop(), d.neighbour.stop()) }()
	steps := []func(context.Context) error{
		d.startCountries, d.loadList, d.backUpList, d.openAccounts,
		d.passInnocent, d.findFace, d.findName, d.findPassport, d.killLeader, d.findNeighboursMan, d.showAccess,
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return d.finish(ctx, time.Since(start))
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
		select {
		case <-ctx.Done():
			return fmt.Errorf("wait for %s: %w", what, ctx.Err())
		case <-time.After(100 * time.Millisecond):
		}
	}
}
