package clusterbench

import (
	"context"
	"errors"
	"fmt"
	"net/rpc"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"vigie/matcher/eval"
)

// size is how many nodes a Cluster has.
const size = 3

// BareRaft is three nodes, each a process of its own. A process ends when this one
// does: its standard input ends then.
type BareRaft struct {
	nodes []*process
}

type process struct {
	*rpc.Client
	cmd  *exec.Cmd
	addr string
}

// StartBareRaft runs the nodes with folders under dir. command gives the program and
// arguments that call ServeBareRaft for a folder and an id.
func StartBareRaft(dir string, command func(dir, id string) []string) (_ *BareRaft, err error) {
	c := &BareRaft{}
	defer func() {
		if err != nil {
			err = errors.Join(err, c.Close())
		}
	}()
	peers := map[string]string{}
	for i := range size {
		id := fmt.Sprintf("bare%d", i+1)
		home := filepath.Join(dir, id)
		if err := os.MkdirAll(home, 0o700); err != nil {
			return nil, fmt.Errorf("make a folder: %w", err)
		}
		p, err := start(command(home, id))
		if err != nil {
			return nil, err
		}
		c.nodes = append(c.nodes, p)
		peers[id] = p.addr
	}
	for _, p := range c.nodes {
		if err := p.Call("Node.Start", peers, nil); err != nil {
			return nil, err
		}
	}
	return c, nil
}

func start(args []string) (*process, error) {
	p := &process{cmd: exec.Command(args[0], args[1:]...)}
	p.cmd.Stderr = os.Stderr
	to, err := p.cmd.StdinPipe()
	if err != nil {
		return nil, fmt.Errorf("make a pipe: %w", err)
	}
	from, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, fmt.Errorf("make a pipe: %w", err)
	}
	if err := p.cmd.Start(); err != nil {
		return nil, fmt.Errorf("start a bare node: %w", err)
	}
	p.Client = rpc.NewClient(pipes{from, to})
	if err := p.Call("Node.GetAddress", struct{}{}, &p.addr); err != nil {
		return nil, errors.Join(fmt.Errorf("hear a bare node's address: %w", err), p.close())
	}
	return p, nil
}

func (p *process) close() error {
	_ = p.Close() // it ends by that
	if err := p.cmd.Wait(); err != nil {
		return fmt.Errorf("a bare node ended: %w", err)
	}
	return nil
}

// Write waits for a node that leads, and runs a load on it.
func (c *BareRaft) Write(ctx context.Context, l BareLoad) (rate Rate, err error) {
	err = eval.Poll(ctx, 20*time.Millisecond, func() (leads bool, _ error) {
		for _, p := range c.nodes {
			if err := p.Call("Node.IsLeader", struct{}{}, &leads); err != nil {
				return false, err
			}
			if leads {
				return true, p.Call("Node.Write", l, &rate)
			}
		}
		return false, nil
	})
	return rate, err
}

// Close ends the processes and waits.
func (c *BareRaft) Close() error {
	var errs []error
	for _, p := range c.nodes {
		errs = append(errs, p.close())
	}
	c.nodes = nil
	return errors.Join(errs...)
}
