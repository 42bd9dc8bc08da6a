package received

import (
	"errors"
	"fmt"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// homeQuota is the most bytes that the bodies of the list of a post's home take.
const homeQuota = 16 << 30

// PinsOf reads what the feed of a partner, or of an edge post's home, is checked with. It
// fails with watchlist.ErrNotFound for a country that is neither, and before this cluster
// has keys for its partners.
func PinsOf(v *registry.View, origin watchlist.Country) (Pins, error) {
	reader, err := registry.Level.Get(v)
	if err != nil {
		return Pins{}, err
	}
	proofs, setBack := reader >= command.FeedsLevel, reader >= command.ListsLevel
	h, err := registry.Home.Get(v)
	if err == nil && !h.Removed && feed.ID(h.Feed).Origin() == origin {
		return Pins{
			Proofs: proofs, Bodies: BodyVersion(reader), Origin: origin, Own: origin, Feed: h.Feed, Recipient: h.Recipient, Quota: homeQuota,
			Country: feed.Country{Threshold: 1, Keys: []string{h.Key}}, setBack: setBack, beginsAgain: reader >= command.RestoresLevel,
		}, nil
	} else if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return Pins{}, err
	}
	p, err := registry.Partners.Get(v, origin)
	if err != nil {
		return Pins{}, err
	}
	border, err := registry.Border.Get(v)
	if err != nil {
		return Pins{}, err
	}
	own, err := registry.Cluster.Get(v)
	if err != nil {
		return Pins{}, err
	}
	return Pins{
		Photos: reader >= command.ServicesLevel, // every member makes the same copies
		Proofs: proofs, Bodies: BodyVersion(reader), Origin: origin, Own: own.Origin.Country, Recipient: border.Recipient, Quota: p.Quota(),
		Country: feed.Country{Threshold: p.Card.Threshold, Keys: p.Card.CountryKeys}, setBack: setBack,
		digest: p.Keys.Digest, formerRecipient: border.FormerRecipient,
	}, nil
}

// BodyVersion is the newest version of the bodies that a cluster reads at a feature level.
func BodyVersion(reader uint16) uint8 {
	if reader >= command.FactsLevel {
		return feed.BodiesV9
	}
	if reader >= command.CasesLevel {
		return feed.BodiesV8
	}
	if reader >= command.ReversalsLevel {
		return feed.BodiesV7
	}
	if reader >= command.RoutesLevel {
		return feed.BodiesV6
	}
	if reader >= command.StopsLevel {
		return feed.BodiesV5
	}
	if reader >= command.LifecycleLevel {
		return feed.BodiesV4
	}
	if reader >= command.ListsLevel {
		return feed.BodiesV3
	}
	if reader >= command.DetailsLevel {
		return feed.BodiesV2
	}
	return feed.BodiesV1
}

// Held says what is held of a partner, for the record of its removal. The state root
// is computed of what is there, not copied from what was signed.
func Held(s Store, kept registry.Received, now int64) (*command.ReceivedHeld, error) {
	t, err := Begin(s, Pins{Origin: kept.Origin}, kept.Feed, feed.Clock{Now: now})
	if err != nil {
		return nil, err
	}
	state, err := t.Root()
	if err != nil {
		return nil, fmt.Errorf("received: %w", err)
	}
	return &command.ReceivedHeld{
		Feed: kept.Feed, Epoch: t.r.Epoch, Size: t.r.Size, Root: t.r.Root, State: state,
		Entries: kept.Entries, Reports: kept.Reports, Left: kept.Live, VerifiedAt: kept.VerifiedAt, At: now,
	}, nil
}
