package server

import (
	"cmp"
	"context"
	"slices"
	"time"

	"vigie/internal/backend"
	"vigie/node/search"
	"vigie/node/stop/dossier"
	"vigie/watchlist"
)

// handoverPhotoTimeout is how long a handover page waits for the photos of one side: for a partner to send them, or for the engine.
const handoverPhotoTimeout = 10 * time.Second

// handoverAdapter implements backend.Handovers.
type handoverAdapter struct {
	evidence evidenceAdapter
	faces    search.FaceFinder
}

// Compare implements backend.Handovers.
func (a handoverAdapter) Compare(t *watchlist.Traveller, e *watchlist.Entry) []watchlist.FieldComparison {
	return dossier.Compare(a.evidence.spellings(), t, e)
}

// MakePage implements backend.Handovers.
func (a handoverAdapter) MakePage(ctx context.Context, q backend.Handover) ([]byte, error) {
	node := a.evidence.node
	setup, err := node.Cluster.Registry().Cluster()
	if err != nil {
		return nil, err
	}
	h := &dossier.Handover{
		Language: cmp.Or(q.Language, "fr"), Origin: setup.Origin, MadeAt: node.Cluster.Now(), MadeBy: q.By, Recipient: q.Recipient,
		Record: q.Record, Entry: q.Entry, Changed: q.Changed, Clock: node.Cluster.Clock.ClockDoubt(),
	}
	if h.Stop, err = a.evidence.describeStop(ctx, &h.Record, h.Entry); err != nil {
		return nil, err
	}
	if h.Overview, err = a.evidence.completeView(ctx, q.View, a.faces); err != nil {
		return nil, err
	}
	a.cutTravellerHeads(ctx, h)
	noteListAge(h, node.Cluster.Stamp())
	return h.Page(a.evidence.accountName)
}

// cutTravellerHeads gives the traveller's heads the size of the entry's. The record and its digest keep the whole photos.
func (a handoverAdapter) cutTravellerHeads(ctx context.Context, h *dossier.Handover) {
	ctx, cancel := context.WithTimeout(ctx, handoverPhotoTimeout)
	defer cancel()
	h.Stop.Photos = slices.Clone(h.Stop.Photos)
	for i, photo := range h.Stop.Photos {
		h.Stop.Photos[i].Image = search.CutHead(ctx, a.faces, photo.Image)
	}
}

// noteListAge marks a page whose entry comes from a list that is cut off from its owner.
func noteListAge(h *dossier.Handover, stamp watchlist.ListStamp) {
	age := stamp.AgeMillis
	h.Stale = !stamp.Connected || stamp.Diverged || h.Record.Local.Unsent
	for _, p := range stamp.Partners {
		if p.Origin == h.Record.Encounter.Entry.Origin() {
			age, h.Stale = max(age, p.AgeMillis), h.Stale || p.Late || p.Quarantine != ""
		}
	}
	if known := h.MadeAt.UnixMilli() - age; known > 0 { // An unknown age is given as a hundred years.
		h.KnownAt = time.UnixMilli(known)
	}
}
