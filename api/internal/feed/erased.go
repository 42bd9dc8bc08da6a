package feed

import (
	"errors"
	"math"

	"vigie/api/client"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// maxRemainingHits bounds the hits that the note of an erasure names.
const maxRemainingHits = 100

func (h *Handler) isErased(id watchlist.EntryID) bool {
	isErased, err := registry.Erasures.Has(h.Node.Registry, string(id))
	return err == nil && isErased
}

// AddRemains adds to the note of an erasure the posts and partners that have not confirmed it, and the hits that outlive it.
func (h *Handler) AddRemains(note *client.Erasure) error {
	id := watchlist.EntryID(note.Record)
	posts, errPosts := h.listPostsLacking(id)
	for _, post := range posts {
		note.Posts = append(note.Posts, post.Name)
	}
	holders, errHolders := h.Node.Partners.Holders(id)
	for _, holder := range holders {
		if !holder.Gone || !holder.Confirmed {
			note.Partners = append(note.Partners, string(holder.Partner))
		}
	}
	records, errRecords := h.Node.Registry.Adjudications(watchlist.AdjudicationQuery{Entry: id, Limit: math.MaxInt32})
	for _, a := range records {
		isKept := a.HasExtract() || (a.Status == watchlist.VerdictConfirmed && !a.Document)
		if isKept && len(note.Hits) < maxRemainingHits {
			note.Hits = append(note.Hits, string(a.ID))
		}
	}
	for r, err := range h.Node.Registry.ReportsOn(id) {
		if err != nil {
			return err
		}
		isKept := r.Verdict == watchlist.VerdictConfirmed || r.Verdict == watchlist.VerdictPossible || r.Stop.HadCustody
		if isKept && r.ID.Origin() != id.Origin() && len(note.HitsAbroad) < maxRemainingHits {
			note.HitsAbroad = append(note.HitsAbroad, string(r.ID))
		}
	}
	note.Shared = len(holders) > 0 || len(note.HitsAbroad) > 0
	return errors.Join(errPosts, errHolders, errRecords)
}
