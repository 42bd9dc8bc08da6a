package feedserve

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/cluster/fsm"
	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ReplaceKeys draws the secrets of all feeds anew, and the keys by which partners and edge posts know this cluster. It asks none of
// them. It returns the raft index of the change, or 0 if there are no such keys.
func (s *Server) ReplaceKeys(ctx context.Context, actor string) (uint64, error) {
	c, err := s.drawReplacement()
	if err != nil || c.Partners == nil && c.Posts == nil {
		return 0, err
	}
	feeds, err := registry.Feeds.List(s.cfg.Registry)
	if err != nil {
		return 0, err
	}
	keeper := Keeper{Registry: s.cfg.Registry, Propose: s.cfg.Propose}
	for _, f := range feeds {
		if f.Ended {
			continue
		}
		if f.Lost != nil && f.Lost.At == 0 && fsm.FindDraftProposer(ctx) == nil {
			s.cfg.Logger.Warn("a recipient has given nothing back since the restore, and cannot under the new keys: "+
				"check for entries and withdrawals made after the backup", "event", "take_back_ends", "recipient", f.ID.To())
		}
		if err := keeper.Rekey(ctx, actor, f); err != nil {
			return 0, err
		}
	}
	r, err := s.apply(ctx, actor, c)
	if err == nil && r.Code != command.OK {
		err = watchlist.ValidationError{{Code: "not_allowed", Detail: "somebody else changed the keys at the same time: try again"}}
	}
	return r.Index, err
}

// apply proposes a command and waits until this node has applied it.
func (s *Server) apply(ctx context.Context, actor string, body command.Body) (command.Result, error) {
	r, err := s.cfg.Propose(ctx, command.New(actor, body))
	if err != nil {
		return r, err
	}
	return r, s.cfg.Wait(ctx, r.Index)
}

func (s *Server) drawReplacement() (c command.BorderReplace, err error) {
	setup, err := registry.Cluster.Get(s.cfg.Registry)
	if err != nil {
		return c, err
	}
	now, _ := s.Clock()
	old, err := registry.Border.Get(s.cfg.Registry)
	if err == nil {
		c.IfPartners = old.TLSCert
		c.Partners, err = drawPartnerKeys(setup.Origin.Country, old, now)
	}
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return c, err
	}
	if old, err = registry.EdgeBorder.Get(s.cfg.Registry); errors.Is(err, watchlist.ErrNotFound) {
		return c, nil
	} else if err != nil {
		return c, err
	}
	next, err := NewEdgeBorder(setup.Origin.Country, now)
	if err == nil {
		next.TLSCert, err = received.EndorseKeys(old, next)
	}
	c.Posts, c.IfPosts = &next, old.TLSCert
	return c, err
}

func drawPartnerKeys(c watchlist.Country, old watchlist.Border, now time.Time) (*watchlist.Border, error) {
	next, err := NewBorder(c, now)
	if err != nil {
		return nil, err
	}
	oldCard, oldErr := Card(c, old)
	card, err := Card(c, next)
	if err := errors.Join(oldErr, err); err != nil {
		return nil, err
	}
	if next.Announcement, err = received.AnnounceKeys(oldCard, card, old.Announcement); err != nil {
		return nil, err
	}
	next.CountryKeys = old.CountryKeys
	next.Signers[0], err = NewSignerFor(c, next)
	return &next, err
}

// PrepareRekey returns the command that takes the new keys that a partner's certificate proves, or nil if it proves none.
func PrepareRekey(reg *registry.Store, certificate []byte) (_ *command.PartnerRekey, err error) {
	if len(certificate) == 0 {
		return nil, nil
	}
	v, err := reg.View()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	p, err := received.VerifySuccession(v, certificate)
	if err != nil {
		return nil, wait.Ignore(err, received.ErrNoNews)
	}
	f, err := feedTo(v, string(p.Card.Country))
	if err != nil {
		return nil, fmt.Errorf("take a partner's new keys: %w", err)
	}
	keys, err := NewKeys(f.ID, f.Epoch, f.Keys.Generation+1, p.Card.Recipient)
	return &command.PartnerRekey{Certificate: certificate, Keys: keys}, err
}
