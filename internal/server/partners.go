package server

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster/feedserve"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// makePartners makes what serves and renews the feeds to partner countries. It listens
// to nobody yet.
func (s *server) makePartners() (err error) {
	s.keeper = &feedserve.Keeper{Registry: s.node.Registry(), Leads: s.node.Leads, Propose: s.node.Propose, Logger: s.log}
	s.partners, err = feedserve.New(feedserve.Config{
		Registry: s.node.Registry(), Wait: s.node.WaitIndex, Propose: s.node.Propose, File: s.node.Blobs().Piece, Fetch: s.node.Fetch, Logger: s.log, Clock: s.node.TrustedTime,
		Disclosed: s.disclosed, TakenBack: s.takenBack, Held: s.node.HeldPhoto, Keep: s.node.Blobs().Put, Lost: s.node.Blobs().Lost, UpgradeWait: 10 * time.Minute,
	})
	if err != nil {
		return err
	}
	s.metrics.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "vigie_feed_mirror_bytes", Help: "Memory that this node holds for the feeds to partners and edge posts that it serves, about."}, func() float64 { return float64(s.partners.Memory()) }))
	return nil
}

// openPartners renews the feeds while this node leads, and serves them when an address
// is configured.
func (s *server) openPartners(ctx context.Context) (func() error, error) {
	var wg sync.WaitGroup
	life, cancel := context.WithCancel(context.WithoutCancel(ctx))
	wg.Go(func() { s.keeper.Run(life) })
	stop := func() error {
		cancel()
		err := s.partners.Close()
		wg.Wait()
		return err
	}
	if s.conf.Listen.Partners == "" {
		return stop, nil
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.conf.Listen.Partners)
	if err != nil {
		return stop, hint.Wrap(fmt.Errorf("listen for partners: %w", err), "Is listen.partners an address of this machine, and free?")
	}
	s.log.Info("partners are served", "address", l.Addr().String())
	wg.Go(func() {
		if err := s.partners.Serve(l); err != nil && !errors.Is(err, net.ErrClosed) {
			s.log.Error("partners are not served any more", "error", err)
		}
	})
	return stop, nil
}

// disclosed records that a partner fetches a part of its feed.
func (s *server) disclosed(ctx context.Context, to watchlist.Country, part string) error {
	_, err := s.node.Audit().Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditExport, Operation: "feed", Principal: "partner:" + string(to), Role: watchlist.RolePartner, Outcome: "ok",
		Subject: part, Recipient: string(to), Index: s.node.Stamp().AppliedIndex,
	})
	return err
}

// takenBack records the records that a partner or a post gave back after a loss, by what
// became of them and by what is missing.
func (s *server) takenBack(ctx context.Context, to string, body command.Body, r command.Result) error {
	if p, ok := body.(command.PhotosBack); ok {
		return s.photosBack(ctx, to, &p, r)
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
				Kind: watchlist.AuditWrite, Operation: "takeBack", Principal: "partner:" + to, Role: watchlist.RolePartner, Outcome: f.outcome, Index: r.Index, Subject: c.Feed,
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
		if _, err := s.node.Audit().Append(ctx, *events[f]); err != nil {
			return fmt.Errorf("recording what came back: %w", err)
		}
	}
	return nil
}

// photosBack records the photos that entries have again.
func (s *server) photosBack(ctx context.Context, to string, c *command.PhotosBack, r command.Result) error {
	e := watchlist.AuditEvent{
		Kind: watchlist.AuditWrite, Operation: "takeBack", Principal: "partner:" + to, Role: watchlist.RolePartner, Outcome: string(command.OK), Index: r.Index, Subject: c.Feed,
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
	if _, err := s.node.Audit().Append(ctx, e); err != nil {
		return fmt.Errorf("recording photos that came back: %w", err)
	}
	return nil
}
