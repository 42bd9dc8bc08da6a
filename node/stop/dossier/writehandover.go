package dossier

import (
	"cmp"
	"context"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/node/search"
	"vigie/watchlist"
)

// handoverPhotoTimeout is how long a handover page waits for the photos of one side: for a partner to send them, or for the engine.
const handoverPhotoTimeout = 10 * time.Second

// Compare sets a traveller beside an entry, field by field.
func (a Writer) Compare(t *watchlist.Traveller, e *watchlist.Entry) []watchlist.FieldComparison {
	return Compare(a.Spellings(), t, e)
}

// MakePage returns the handover page as HTML.
func (a Writer) MakePage(ctx context.Context, q HandoverRequest) ([]byte, error) {
	setup, err := registry.Cluster.Get(a.Cluster.Registry())
	if err != nil {
		return nil, err
	}
	h := &Handover{
		Language: cmp.Or(q.Language, "fr"), Origin: setup.Origin, MadeAt: a.Cluster.Now(), MadeBy: q.By, Recipient: q.Recipient,
		Record: q.Record, Entry: q.Entry, Changed: q.Changed, Clock: a.Cluster.Clock.ClockDoubt(),
	}
	if h.Stop, err = a.describeStop(ctx, &h.Record, h.Entry); err != nil {
		return nil, err
	}
	if h.Overview, err = a.completeView(ctx, q.View, a.Faces); err != nil {
		return nil, err
	}
	a.cutTravellerHeads(ctx, h)
	noteListAge(h, a.Cluster.Stamp())
	return h.Page(a.accountName)
}

// cutTravellerHeads gives the traveller's heads the size of the entry's. The record and its digest keep the whole photos.
func (a Writer) cutTravellerHeads(ctx context.Context, h *Handover) {
	ctx, cancel := context.WithTimeout(ctx, handoverPhotoTimeout)
	defer cancel()
	h.Stop.Photos = slices.Clone(h.Stop.Photos)
	for i, photo := range h.Stop.Photos {
		h.Stop.Photos[i].Image = search.CutHead(ctx, a.Faces, photo.Image)
	}
}

// noteListAge marks a page whose entry comes from a list that is cut off from its owner.
func noteListAge(h *Handover, stamp watchlist.ListStamp) {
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
