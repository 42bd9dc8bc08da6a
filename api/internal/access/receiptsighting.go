package access

import (
	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

const sightingKeyLabel = "vigie/sighting-key/1"

// sightingReceipt lets the reader of a lead note that one of its objects was seen.
type sightingReceipt struct {
	Encounter watchlist.Encounter `cbor:"1,keyasint"`
	Search    watchlist.QueryID   `cbor:"2,keyasint"`
}

// IssueSightings gives each object of a lead its receipt. shown are the lead's objects as the caller gets them.
func (rc *Receipts) IssueSightings(c *request.Call, l *watchlist.Lead, shown []client.ObjectFinding) (err error) {
	for i := 0; i < len(shown) && err == nil; i++ {
		f := l.Objects[i]
		e := rc.newReceipt(c, l).makeEncounter(receiptItem{
			Entry: f.Entry.ID, Revision: f.Entry.Revision, Band: watchlist.BandWeak,
			CarriedBy: []watchlist.EvidenceKind{watchlist.EvidenceObject},
		})
		// Whoever was searched with the object may be a lead of his own, so the sighting is no part of that search's stop.
		own := watchlist.NewAdjudicationID("", l.Query, watchlist.EntryID(string(f.Listed.Kind)+"/"+string(f.Entry.ID)))
		e.Query, e.Object = watchlist.QueryID(own[len("-"):]), f.Listed.Kind
		shown[i].Receipt, err = rc.encrypt(sightingKeyLabel, sightingReceipt{e, l.Query})
	}
	return err
}

// OpenSighting checks the caller's receipt of an object, and returns its encounter and the search that found it.
func (rc *Receipts) OpenSighting(c *request.Call, text string) (watchlist.Encounter, watchlist.QueryID, error) {
	var r sightingReceipt
	isGenuine, err := rc.decrypt(sightingKeyLabel, text, &r)
	if err == nil && (!isGenuine || r.Encounter.By != c.Caller.ID) {
		err = request.FailField("invalid", "/receipt", "not_genuine", "this is no receipt of an object that you searched: search again")
	}
	return r.Encounter, r.Search, err
}
