package dossier

import (
	"context"

	"vigie/node/search"
	"vigie/watchlist/stop/lifecycle"
	"vigie/watchlist/stop/stopview"
)

// completeView adds to the view of a stop what both papers need: each warrant's digests, and the listed photo. With faces, which may
// be nil, a portrait is cut to its head.
func (a Writer) completeView(ctx context.Context, view stopview.View, faces search.FaceFinder) (Overview, error) {
	o := Overview{Custody: view.Custody}
	if view.Check != nil && lifecycle.IsFoundByNode(view.Records[0]) {
		o.Check = &Check{At: view.Check.At, By: view.Check.By}
	}
	attachment, _, err := a.fetchTraveller(ctx, view.Records[0])
	if err != nil {
		return o, err
	}
	o.Warnings = view.ListWarningsWith(attachment)
	o.Evidence = view.Weigh(stopview.Papers{Attachment: attachment, Compare: a.Compare})
	for _, w := range view.Warrants[1:] {
		stop, err := a.describeStop(ctx, &w.Record, w.Entry)
		if err != nil {
			return o, err
		}
		warrant := Warrant{Record: w.Record, RecordDigest: stop.RecordDigest, TravellerDigest: stop.TravellerDigest}
		if w.Entry != nil {
			warrant.Entry = lifecycle.Extract(w.Entry)
			warrant.Entry.Person = "" // It may name an entry that is no part of the stop.
		}
		o.Warrants = append(o.Warrants, warrant)
	}
	ctx, cancel := context.WithTimeout(ctx, handoverPhotoTimeout)
	defer cancel()
	for _, p := range view.Photos {
		photo, err := a.Upstream.PhotoOrCopy(ctx, p.Entry, p.Face.Photo)
		if o.PhotoMissing = err != nil; o.PhotoMissing {
			continue
		}
		if faces != nil && !p.Face.IsPictureOnly() {
			photo = search.CutHead(ctx, faces, photo)
		}
		o.EntryPhoto, o.PhotoFrom = photo, p.Entry
		break
	}
	return o, nil
}
