package chaos

import (
	"context"
	"errors"
	"time"

	"vigie/matcher/eval"
)

// The faults of links. Nobody is marked as down: a node that is cut off must answer
// every search.

// cutOff takes a node off the others.
func cutOff(ctx context.Context, r *run, node int) error {
	err := r.net.Cut(node)
	if err == nil {
		err = eval.Sleep(ctx, time.Second+time.Duration(r.rnd.IntN(3000))*time.Millisecond)
	}
	return errors.Join(err, r.net.Mend(node))
}

// cutOffPowerCut takes the power from a node whose outbox has filled without a link. The node starts again before the link returns.
func cutOffPowerCut(ctx context.Context, r *run, node int) (err error) {
	defer func() { err = errors.Join(err, r.net.Mend(node)) }()
	if err := r.net.Cut(node); err != nil {
		return err
	}
	if err := eval.Sleep(ctx, 2*time.Second); err != nil {
		return err
	}
	if err := powerCut(ctx, r, node); err != nil {
		return err
	}
	return eval.Sleep(ctx, time.Second)
}

// halfLink lets the leader and another node not reach each other, while both reach the
// rest: the other node must not unseat leader after leader.
func halfLink(ctx context.Context, r *run, node int) error {
	leader, err := r.leader(ctx)
	if err != nil {
		return err
	}
	if node == leader {
		node = (node + 1) % r.opt.Nodes
	}
	err = r.net.Part(leader, node)
	if err == nil {
		err = eval.Sleep(ctx, time.Second+time.Duration(r.rnd.IntN(3000))*time.Millisecond)
	}
	return errors.Join(err, r.net.Join(leader, node))
}

// slowLink gives a node 512 kbit/s to the others.
func slowLink(ctx context.Context, r *run, node int) error {
	err := r.net.Limit(node, 512)
	if err == nil {
		err = eval.Sleep(ctx, 3*time.Second)
	}
	return errors.Join(err, r.net.Limit(node, 0))
}
