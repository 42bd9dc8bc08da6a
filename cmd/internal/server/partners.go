package server

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"

	"vigie/cluster/member/address"

	"vigie/internal/hint"
	"vigie/node"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/node/search"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// openFeeds creates the server of the feeds to partner countries and edge posts. openPartners makes it listen.
func (s *server) openFeeds(context.Context) (err error) {
	blobs, audit := s.node.Cluster.Blobs, feedAuditor{s.node}
	small := &search.SmallPhotoMaker{Photo: s.node.Upstream.PhotoOrCopy, Examiner: &s.examiner}
	s.partners, err = feedserve.New(feedserve.Config{
		Registry:   s.node.Cluster.Registry(),
		Wait:       s.node.Cluster.WaitIndex,
		CatchUp:    s.node.Cluster.Linearizable,
		Propose:    s.node.Cluster.Propose,
		Clock:      s.node.Cluster.Clock.TrustedTime,
		Fetch:      s.node.Upstream.Fetch,
		Held:       s.node.Upstream.HeldPhoto,
		File:       blobs.Piece,
		Keep:       blobs.Put,
		Lost:       blobs.Lost,
		SmallPhoto: small.Make,
		Attach:     s.node.Referrals.Attach,
		Attachment: s.node.Referrals.Attachment,
		Disclosed:  audit.recordFetch,
		TakenBack:  audit.recordBackfill,
		Refused:    audit.recordRefusal,
		Trails:     s.node.Trails,
		Logger:     s.log,
	})
	if err != nil {
		return err
	}
	s.node.Upstream.WatchPosts(upstream.PostWatch{Describe: s.describePost, ListContacts: s.partners.ListContacts})
	s.registerPostMetrics()
	return nil
}

// openPartners renews the feeds while this node leads, and serves them if listen.partners is set.
func (s *server) openPartners(ctx context.Context) error {
	renewer := &feedserve.Keeper{
		Registry: s.node.Cluster.Registry(), Leads: s.node.Cluster.Leads, Propose: s.node.Cluster.Propose, Logger: s.log,
		Clock:    s.node.Cluster.Clock.TrustedTime,
		Contacts: s.node.Upstream.GatherContacts,
	}
	var wg sync.WaitGroup
	life, cancel := context.WithCancel(context.WithoutCancel(ctx))
	wg.Go(func() { renewer.Run(life) })
	wg.Go(func() { s.partners.RecordContacts(life) })
	s.onStop(func() error {
		cancel()
		defer wg.Wait()
		return s.partners.Close()
	})
	if s.conf.Listen.Partners == "" {
		return nil
	}
	l, err := address.Listen(ctx, s.conf.Listen.Partners)
	if err != nil {
		return hint.Wrap(fmt.Errorf("listen for partners: %w", err), "Is the port of listen.partners free?")
	}
	s.log.Info("partners are served", "address", l.Addr().String())
	wg.Go(func() {
		if err := s.partners.Serve(l); err != nil && !errors.Is(err, net.ErrClosed) {
			s.log.Error("partners are not served any more", "error", err)
		}
	})
	return nil
}

// feedAuditor writes the audit events of the feed server.
type feedAuditor struct{ node *node.Node }

// recordRefusal records what was not accepted from a partner or a post.
func (a feedAuditor) recordRefusal(ctx context.Context, to string, e watchlist.AuditEvent) error {
	e.Kind, e.Operation, e.Principal, e.Role = watchlist.AuditCluster, "refuseSender", "partner:"+to, watchlist.RolePartner
	_, err := a.node.Audit.Append(ctx, e)
	return err
}

// recordFetch records that a partner fetches a part of its feed.
func (a feedAuditor) recordFetch(ctx context.Context, to watchlist.Country, part string) error {
	_, err := a.node.Audit.Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditExport, Operation: "feed", Principal: "partner:" + string(to), Role: watchlist.RolePartner, Outcome: "ok",
		Subject: part, Recipient: string(to), Index: a.node.Cluster.Stamp().AppliedIndex,
	})
	return err
}

// recordBackfill records the entries and reports that a partner or a post gave back after this cluster lost the end of its
// log. It writes one event for each combination of outcome and missing field groups.
func (a feedAuditor) recordBackfill(ctx context.Context, to string, body command.Body, r command.Result) error {
	if p, ok := body.(command.PhotosBack); ok {
		return a.recordPhotos(ctx, to, &p, r)
	}
	if _, ok := body.(command.StateRestored); ok {
		return a.recordRollback(ctx, to, r)
	}
	c, ok := body.(command.TakeBack)
	if !ok {
		return nil
	}
	type fate struct {
		outcome string
		groups  sharing.Groups
	}
	events, order := map[fate]*watchlist.AuditEvent{}, []fate{}
	for i, it := range r.Items {
		f := fate{outcome: string(it.Code)}
		switch n := len(c.Entries); {
		case it.Code == command.Exists:
			continue
		case i < n:
			f.groups = c.Entries[i].Groups
		case i < n+len(c.Reports):
			f.groups = sharing.All
		}
		e := events[f]
		if e == nil {
			e = &watchlist.AuditEvent{
				Kind: watchlist.AuditWrite, Operation: "takeBack", Principal: "partner:" + to, Role: watchlist.RolePartner, Outcome: f.outcome,
				Index: r.Index, Subject: c.Feed,
				Reason: "as signed before the end of the log was lost", Changes: []string{"missing=" + (sharing.All &^ f.groups).String()},
			}
			if f.groups == 0 {
				e.Reason, e.Changes = "no longer shown to the recipient when the end of the log was lost", []string{"off_list"}
			}
			events[f], order = e, append(order, f)
		}
		if it.Entry != "" {
			e.Entries = append(e.Entries, it.Entry)
		} else {
			e.Reports = append(e.Reports, it.Report)
		}
	}
	for _, f := range order {
		if _, err := a.node.Audit.Append(ctx, *events[f]); err != nil {
			return fmt.Errorf("recording what came back: %w", err)
		}
	}
	return nil
}

// recordRollback records that a recipient has proved that this node went back in time.
func (a feedAuditor) recordRollback(ctx context.Context, to string, r command.Result) error {
	_, err := a.node.Audit.Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "restoreBackup", Principal: string(watchlist.RoleNode), Outcome: "ok", Index: r.Index,
		Reason: "the node was put back to a snapshot: what this log held after that snapshot is lost", Changes: []string{"proved_by=" + to},
	})
	return err
}

// recordPhotos records the entries whose photos came back.
func (a feedAuditor) recordPhotos(ctx context.Context, to string, c *command.PhotosBack, r command.Result) error {
	e := watchlist.AuditEvent{
		Kind: watchlist.AuditWrite, Operation: "takeBack", Principal: "partner:" + to, Role: watchlist.RolePartner, Outcome: string(command.OK),
		Index: r.Index, Subject: c.Feed,
		Reason: "as signed before the end of the log was lost", Changes: []string{"photo"},
	}
	for _, it := range r.Items {
		if it.Code == command.OK {
			e.Entries = append(e.Entries, it.Entry)
		}
	}
	if len(e.Entries) == 0 {
		return nil
	}
	if _, err := a.node.Audit.Append(ctx, e); err != nil {
		return fmt.Errorf("recording photos that came back: %w", err)
	}
	return nil
}
