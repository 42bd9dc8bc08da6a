package cluster

import (
	"context"
	"slices"

	"vigie/cluster/clock"
	"vigie/cluster/member"
	"vigie/cluster/replica"
	"vigie/cluster/replica/repair"
	"vigie/watchlist"
)

// This file wires the node's parts. Each part gets what it uses, never the Node.

func (n *Node) wireClock() error {
	n.Clock = &clock.Service{
		Self:        n.Identity.Node,
		Log:         n.Log,
		Dir:         n.Dir,
		Machine:     n.Config.DescribeMachine(),
		Founded:     n.Identity.Authorities().Current.NotBefore,
		LastCommand: n.Replica.Registry.Clock,
		LastStamp:   n.services.LastStamp,
		Home:        n.Replica.FSM.Home,
		Voters:      n.Replica.Voters,
		PollNow:     n.pollNow,
		PollEvery:   n.timing.poll,
		AskTimeout:  n.timing.askTimeout(),
		Renew:       n.renew,
		Stopping:    n.stopping,
		Peer: func(id watchlist.NodeID) clock.Peer {
			p := n.progress.get(id)
			return clock.Peer{Clock: p.Clock, ClockDistrusted: p.ClockDistrusted, Doubt: p.Doubt, HeardAt: p.up}
		},
		HandOver: func(ctx context.Context, fit func(clock int64) bool) error {
			if !n.Leads() {
				return nil
			}
			ctx, cancel := context.WithTimeout(ctx, n.ElectionWait())
			defer cancel()
			return n.handOver(ctx, "", func(p progressReply) bool { return fit(p.Clock) })
		},
	}
	return n.Clock.Open()
}

func (n *Node) wireMembership() {
	n.Members = &member.Service{
		Log:           n.Log,
		ID:            n.Identity,
		Replica:       n.Replica,
		Directory:     n.Directory,
		Net:           n.Net,
		ClusterAddr:   n.Config.ClusterAdvertise,
		APIAddr:       n.Config.APIAdvertise,
		Profile:       string(n.Config.Profile),
		Heartbeat:     n.timing.heartbeat,
		Election:      n.timing.election,
		ElectionWait:  n.ElectionWait(),
		AskTimeout:    n.timing.askTimeout(),
		Now:           n.Config.Now,
		LatestTime:    n.latestTime,
		Propose:       n.Propose,
		ApplyAsLeader: n.applyAsLeader,
		Linearizable:  n.Linearizable,
		SettleTerm:    n.settleTerm,
		HandOver:      func(ctx context.Context, to watchlist.NodeID) error { return n.handOver(ctx, to, nil) },
		Connected:     n.IsConnected,
		Stopping:      n.stopping,
		AskProgress: func(ctx context.Context, id watchlist.NodeID) (member.Progress, error) {
			p, err := n.askProgress(ctx, id)
			return member.Progress{Received: p.Received, ClusterAddr: p.ClusterAddr}, err
		},
	}
	if n.TLS != nil {
		n.Members.FindAuthority = n.services.FindAuthority
	}
	n.Members.Register(n.MemberRoutes, n.JoinRoutes)
}

func (n *Node) wireProposer() {
	n.Proposer = replica.NewProposer(n.Replica, n.Identity.ClusterKey, n.stamp)
	n.Proposer.OnNewTerm = n.Clock.LearnClocks
	n.Proposer.Writable = n.writable
	n.Proposer.Observe = n.tel.proposed
}

func (n *Node) wireTransfers() error {
	n.transfers = &repair.Transfers{
		Log:          n.Log,
		Dir:          n.Dir,
		ID:           n.Identity,
		Replica:      n.Replica,
		Transport:    n.trans,
		Disk:         n.Disk,
		Quarantine:   n.quarantine,
		Net:          n.Net,
		Heartbeat:    n.timing.heartbeat,
		ElectionWait: n.ElectionWait(),
		AskTimeout:   n.timing.askTimeout(),
		TrailingLogs: n.Config.TrailingLogs,
		Fast:         n.Config.Profile == ProfileLAN || n.Config.Profile == "",
		Others:       n.Directory.Others,
		Sources:      func() []watchlist.NodeID { return slices.DeleteFunc(blobPeers{n}.Sources(), n.knownWrong) },
		Forward:      n.forward,
		CheckState: func() error {
			if n.diverged() {
				return errDiverged
			}
			return nil
		},
	}
	n.transfers.Register(n.MemberRoutes)
	return n.transfers.Open()
}

func (n *Node) wireScrubber() {
	n.scrubber = &repair.Scrubber{
		Log:          n.Log,
		Dir:          n.Dir,
		Replica:      n.Replica,
		Blobs:        n.Blobs,
		Disk:         n.Disk,
		Quarantine:   n.quarantine,
		ScrubEvery:   n.Config.ScrubEvery,
		Heartbeat:    n.timing.heartbeat,
		Propose:      n.Propose,
		Linearizable: n.Linearizable,
		CompactLog:   n.services.CompactLog,
	}
	n.scrubber.Init()
}
