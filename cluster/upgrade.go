package cluster

import (
	"context"
	"errors"
	"fmt"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// readable refuses a command that some member may not be able to read yet: it would
// stop that member.
func (n *Node) readable(env *command.Envelope) error {
	if env.MinReader <= 1 {
		return nil
	}
	inForce, err := n.rep.Registry.Reader()
	if err != nil {
		return fmt.Errorf("reading the reader version in force: %w", err)
	}
	if env.MinReader > inForce {
		return fmt.Errorf("the command needs reader %d, in force is %d: %w", env.MinReader, inForce, watchlist.ErrUpgrading)
	}
	return nil
}

// ensureReadable is readable, except that a sole member which was just upgraded raises the feature level at once. It has
// nobody to wait for.
func (n *Node) ensureReadable(ctx context.Context, env *command.Envelope) error {
	refusal := n.readable(env)
	if !errors.Is(refusal, watchlist.ErrUpgrading) || len(n.directory.Others()) > 0 {
		return refusal
	}
	if err := n.Linearizable(ctx); err != nil {
		return err
	}
	if !n.leads() {
		return refusal
	}
	if err := n.raiseReader(ctx); err != nil {
		return err
	}
	return n.readable(env)
}

// withoutReason leaves the reason out of a change of an entry while some member can't read
// it yet: the change itself, such as a suspension, must not wait for an upgrade.
func (n *Node) withoutReason(env *command.Envelope) error {
	p, ok := env.Body.(command.EntryPut)
	if !ok || p.Reason == "" {
		return nil
	}
	inForce, err := n.rep.Registry.Reader()
	if err != nil {
		return fmt.Errorf("reading the reader version in force: %w", err)
	}
	if inForce >= command.ChangesReader {
		return nil
	}
	p.Reason = ""
	bare := command.New(env.Actor, p)
	env.MinReader, env.Body = bare.MinReader, bare.Body
	return nil
}

// raiseReader allows newer commands once every member says now that it can read them.
// A member that is away holds it up until it answers or is removed. Only the leader
// calls it.
func (n *Node) raiseReader(ctx context.Context) error {
	inForce, err := n.rep.Registry.Reader()
	if err != nil {
		return fmt.Errorf("reading the reader version in force: %w", err)
	}
	roster, err := n.directory.Members()
	if err != nil {
		return err
	}
	all := command.Reader
	for _, m := range roster.Members {
		if m.ID == n.id.Node {
			continue
		}
		p := n.progress.get(m.ID)
		if !p.ok {
			return nil
		}
		all = min(all, max(1, p.Reader))
	}
	if all <= inForce {
		return nil
	}
	res, err := n.proposals.Apply(ctx, command.New(actorNode, command.ReaderPut{Version: all}), nil)
	if err != nil {
		return err
	}
	if res.Code == command.OK {
		n.log.Info("every node runs the new release: what it brings is allowed from now on", "event", "upgraded", "reader", all)
	}
	return nil
}
