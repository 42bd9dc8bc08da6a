package feedserve

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"math"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// A sole voter that was put back to a snapshot learns of it from a recipient, which holds a checkpoint that the node has forgotten.
// The recipient's claim only makes the node ask for that checkpoint. Nothing changes before the node has verified its own signature.

// catchUpTimeout bounds the wait of a node that may merely be behind.
const catchUpTimeout = 5 * time.Second

// checkHistory returns errHandIn if a recipient that can hand in claims to hold a checkpoint which this cluster has lost.
func (s *Server) checkHistory(ctx context.Context, r *request) error {
	owesProof := &s.held(r.to).owesProof
	owesProof.Store(false)
	root, err := hex.DecodeString(r.q.Get("root"))
	if err != nil {
		return errBadRequest
	}
	if r.q.Get("held") == "" || s.cfg.CatchUp == nil {
		return nil
	}
	claim := feed.Checkpoint{Epoch: r.number("epoch"), Size: r.number("from"), Index: r.number("index"), Root: root}
	if _, isLost := s.compareHistory(r.to, &claim); !isLost || !s.mayHaveRolledBack() {
		return nil
	}
	if s.catchUp(ctx) != nil {
		return errBehind
	}
	if _, isLost := s.compareHistory(r.to, &claim); !isLost {
		return nil
	}
	owesProof.Store(true)
	return errHandIn
}

func (s *Server) catchUp(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	return s.cfg.CatchUp(ctx)
}

// compareHistory returns the epoch of the feed to a recipient, and whether a checkpoint is ahead of that feed or contradicts it.
func (s *Server) compareHistory(to string, c *feed.Checkpoint) (epoch uint64, isLost bool) {
	err := s.at(to, func(n *moment) error {
		epoch = n.f.Epoch
		switch {
		case c.Epoch != epoch:
			isLost = c.Epoch > epoch
		case c.Size > n.f.Size || c.Index > n.f.Index:
			isLost = true
		case c.Size >= n.trim.Size && len(c.Root) > 0:
			own, err := feed.Root(n.m.tree, c.Size)
			isLost = !bytes.Equal(own, c.Root)
			return err
		}
		return nil
	})
	return epoch, isLost && err == nil
}

// mayHaveRolledBack reports whether a snapshot is what explains a lost checkpoint. Several voters mend each other, so there a thief is
// the likelier author. So is a thief while the keys are being replaced.
func (s *Server) mayHaveRolledBack() bool {
	members, errMembers := s.cfg.Registry.Members()
	cases, errCases := registry.Cases.List(s.cfg.Registry)
	border, errBorder := registry.Border.Get(s.cfg.Registry)
	if errors.Is(errBorder, watchlist.ErrNotFound) {
		errBorder = nil
	}
	if errors.Join(errMembers, errCases, errBorder) != nil {
		return false
	}
	voters := slices.DeleteFunc(members, func(m watchlist.Member) bool { return m.Role != watchlist.NodeVoter })
	hasStolenKeys := slices.ContainsFunc(cases, func(c watchlist.Case) bool {
		return c.Theft != nil && !c.Theft.IsPost && c.Theft.Done[watchlist.TheftCountryKeys] == 0
	})
	return len(voters) == 1 && !hasStolenKeys && border.Next == nil
}

// takeProof begins the way of a restore if the checkpoint of h is one that this cluster has signed and lost.
func (s *Server) takeProof(ctx context.Context, to string, h feed.HandIn) error {
	var c feed.Checkpoint
	err := s.at(to, func(n *moment) error {
		keys, err := n.listOwnKeys()
		if err == nil {
			c, err = h.OpenCheckpoint(n.f.ID, keys)
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := s.catchUp(ctx); err != nil {
		return errors.Join(errUnfinished, err)
	}
	epoch, isLost := s.compareHistory(to, &c)
	if !isLost || !s.mayHaveRolledBack() {
		return nil
	}
	forks, err := s.findForks(&c)
	if err != nil {
		return err
	}
	restored := command.StateRestored{Rollback: &command.Rollback{Feed: string(c.Feed), IfEpoch: epoch, Epoch: c.Epoch, Forks: forks}}
	if err := s.takeBack(context.WithoutCancel(ctx), to, restored); err != nil {
		return errors.Join(errUnfinished, err) // A refusal would keep the recipient from offering its copies again.
	}
	s.cfg.Logger.Error("this node has gone back in time, as to a snapshot of its disk: 'vigie status' says what to do",
		"event", "state_rolled_back", "proved_by", to)
	return nil
}

// findForks returns, for each feed, the leaves that the snapshot had. They are those that are older than the lost checkpoint,
// which was signed between the snapshot and the rollback.
func (s *Server) findForks(lost *feed.Checkpoint) (forks []command.FeedFork, _ error) {
	feeds, err := registry.Feeds.List(s.cfg.Registry)
	if err != nil {
		return nil, err
	}
	lastIndex := uint64(math.MaxUint64)
	if contact, _ := s.Seen(lost.Feed.To()); contact.Held == 0 && s.firstTime.UnixMilli() <= lost.Issued {
		// The node started with a clock that was behind, so what it has written since looks older than it is.
		lastIndex = s.firstIndex
	}
	for _, f := range feeds {
		if f.Ended {
			continue
		}
		err := s.at(f.ID.To(), func(n *moment) error {
			size, err := n.countLeavesBefore(lost.Issued, lastIndex)
			if err != nil {
				return err
			}
			root, err := feed.Root(n.m.tree, size)
			forks = append(forks, command.FeedFork{Feed: string(n.f.ID), Size: size, Root: root})
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return forks, nil
}

// countLeavesBefore counts the leaves up to a stamped time and a raft index.
// Elided leaves at the end have no time and are left out. That only makes a recipient send more.
func (n *moment) countLeavesBefore(lastTime int64, lastIndex uint64) (uint64, error) {
	size := n.f.Size
	for ; size > n.trim.Size; size-- {
		k, err := n.v.FeedLeaf(&n.f, size-1)
		if err != nil {
			return 0, err
		}
		if k.Leaf != nil && k.Leaf.Time <= lastTime && k.Leaf.Index <= lastIndex {
			break
		}
	}
	return size, nil
}
