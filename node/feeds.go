package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"

	"vigie/cluster/member/transport"
	"vigie/watchlist"

	"vigie/internal/hint"
	"vigie/node/config"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/region"
	"vigie/node/feed/upstream"
	"vigie/node/search"
)

// openFeeds creates the server of the feeds to partner countries and edge posts. openPartners makes it listen.
func (n *Node) openFeeds(context.Context) (err error) {
	blobs, auditor := n.Cluster.Blobs, region.Auditor{Log: n.Audit, Stamp: n.Cluster.Stamp}
	small := &search.SmallPhotoMaker{Photo: n.Upstream.PhotoOrCopy, Examiner: &n.Examiner}
	n.Feeds, err = feedserve.New(feedserve.Config{
		Registry:   n.Registry,
		Wait:       n.Cluster.WaitIndex,
		CatchUp:    n.Cluster.Linearizable,
		Propose:    n.Cluster.Propose,
		Clock:      n.Cluster.Clock.TrustedTime,
		Fetch:      n.Upstream.Fetch,
		Held:       n.Upstream.HeldPhoto,
		File:       blobs.Piece,
		Keep:       blobs.Put,
		Lost:       blobs.Lost,
		SmallPhoto: small.Make,
		Attach:     n.Referrals.Attach,
		Attachment: n.Referrals.Attachment,
		Disclosed:  auditor.RecordFetch,
		TakenBack:  auditor.RecordBackfill,
		Refused:    auditor.RecordRefusal,
		Trails:     n.Trails,
		Logger:     n.Log,

		Authorities: n.Cluster.Identity.OpenAuthorities,
		LatestTime:  n.Cluster.Members.LatestTime,
	})
	if err != nil {
		return err
	}
	n.Upstream.WatchPosts(upstream.PostWatch{Describe: n.describePost, ListContacts: n.Feeds.ListContacts})
	n.Partners = region.Partners{Registry: n.Registry, Listing: &n.Listing, Server: n.Feeds, Upstream: n.Upstream}
	n.Partners.RegisterMetrics(n.Metrics, n.Cluster.Now)
	n.Posts = &region.Posts{Registry: n.Registry, Server: n.Feeds, DescribeHome: n.describeChecks}
	n.Posts.RegisterMetrics(n.Metrics, n.Log)
	return nil
}

// openPartners renews the feeds while this node leads, and serves them if listen.partners is set.
func (n *Node) openPartners(ctx context.Context) error {
	renewer := &feedserve.Keeper{
		Registry: n.Registry, Leads: n.Cluster.Leads, Propose: n.Cluster.Propose, Logger: n.Log,
		Clock:    n.Cluster.Clock.TrustedTime,
		Contacts: n.Upstream.GatherContacts,
	}
	var wg sync.WaitGroup
	life, cancel := context.WithCancel(context.WithoutCancel(ctx))
	wg.Go(func() { renewer.Run(life) })
	wg.Go(func() { n.Feeds.RecordContacts(life) })
	n.onStop(func() error {
		cancel()
		defer wg.Wait()
		return n.Feeds.Close()
	})
	if n.Config.Listen.Partners == "" {
		return nil
	}
	l, err := transport.ListenOnAddress(ctx, n.Config.Listen.Partners)
	if err != nil {
		return hint.Wrap(fmt.Errorf("listen for partners: %w", err), "Is the port of listen.partners free?")
	}
	n.Log.Info("partners are served", "address", l.Addr().String())
	wg.Go(func() {
		if err := n.Feeds.Serve(l); err != nil && !errors.Is(err, net.ErrClosed) {
			n.Log.Error("partners are not served any more", "error", err)
		}
	})
	return nil
}

// listOwnHosts returns the host names and addresses at which tablets reach this node. One name of the machine itself stands for all.
func listOwnHosts(advertise config.Advertise) []string {
	first, _, _ := net.SplitHostPort(advertise.API)
	hosts := append([]string{first}, advertise.Hosts...)
	if slices.Contains(watchlist.LoopbackHosts, first) {
		hosts = append(hosts, watchlist.LoopbackHosts...)
	}
	hosts = watchlist.NormaliseHosts(hosts)
	return hosts[:min(len(hosts), watchlist.MaxPostHosts)]
}
