package feedserve

import (
	"cmp"
	"context"
	"errors"
	"hash/maphash"
	"io"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// maxFilePhotos is how many bytes of photos one file carries.
const maxFilePhotos = 256 << 20

// enclosedPhoto is a photo that a partner may see. isNew tells that the partner has not confirmed its entry.
type enclosedPhoto struct {
	entry watchlist.EntryID
	id    watchlist.BlobID
	isNew bool
}

// enclosures are what a courier's file carries behind the list.
type enclosures struct {
	feed        registry.Feed
	disclosures []feed.Disclosures
	photos      []enclosedPhoto
	contents    watchlist.CourierContents
}

// errExportOutdated keeps a file from a program that would set entries aside without a word to its officers.
var errExportOutdated = watchlist.ValidationError{{
	Pointer: "/country", Code: "older_version",
	Detail: "the partner has not shown that it runs Vigie 1.5.0 or later, so it gets no file: call it, and ask it to upgrade. " +
		"Then import its next file, or run 'vigie partner body-version COUNTRY 8'",
}}

// WriteFile writes a courier's file with all that a partner would get over a link. announce is called before the first byte is
// written. Explain translates the errors.
func (s *Server) WriteFile(
	ctx context.Context, to watchlist.Country, order watchlist.CourierOrder, announce func(watchlist.CourierContents), w io.Writer,
) error {
	s.awaitWalk(ctx, string(to))
	var x enclosures
	var out *feed.ContainerWriter
	err := openExport(s.cfg.Registry, string(to), func(n *moment) (err error) {
		if n.f.BodyVersion() < feed.BodiesV8 && n.f.Former == nil { // A former partner gets only withdrawals, and can state no version.
			return errExportOutdated
		}
		x.feed = n.f
		if err := errors.Join(x.addRecords(n, order.From), x.addDisclosures(n)); err != nil {
			return err
		}
		x.choose(func(id watchlist.BlobID) (int, error) {
			_, size, err := s.cfg.File(id, 0)
			return size, err
		})
		announce(x.contents)
		out, err = n.exportList(order, w)
		return err
	})
	if err != nil {
		return err
	}
	if err := s.writeEnclosures(ctx, &x, out); err != nil {
		return err
	}
	return out.Close()
}

// awaitWalk waits a while for a feed to look at all records, as it does after a pairing or a change of policy or version.
func (s *Server) awaitWalk(ctx context.Context, to string) {
	ctx, cancel := context.WithTimeout(ctx, wholeWait)
	defer cancel()
	for {
		index, _, _ := s.cfg.Registry.Position()
		f, err := s.head(to)
		if err != nil || f.Walk == "" || s.cfg.Wait(ctx, index+1) != nil {
			return
		}
	}
}

// addRecords counts the records from a leaf on, and collects their photos.
func (x *enclosures) addRecords(n *moment, from uint64) error {
	confirmed := n.f.CountHeld(n.f.FindConfirmed())
	for k, err := range n.v.FeedLeaves(&n.f, max(from, confirmed)) {
		if err != nil {
			return err
		}
		if k.IsWithdrawal() {
			x.contents.Withdrawals++
		}
	}
	for bucket := range feed.Buckets {
		for _, id := range n.m.live.Records(bucket) {
			if err := x.addRecord(n, id, from, confirmed); err != nil {
				return err
			}
		}
	}
	return nil
}

func (x *enclosures) addRecord(n *moment, id string, from, confirmed uint64) error {
	at, _, err := n.v.FeedRecord(&n.f, id)
	if err != nil || at < from {
		return err
	}
	k, err := n.v.FeedLeaf(&n.f, at)
	switch {
	case err != nil:
		return err
	case k.Leaf.Kind == feed.KindReport:
		x.contents.Documents++
		return nil
	case k.Leaf.Kind == feed.KindHit:
		x.contents.HitReports++
		return nil
	}
	x.contents.Entries++
	if !k.Leaf.Groups.Has(sharing.Photo) {
		return nil
	}
	return x.addPhotos(n, watchlist.EntryID(id), at >= confirmed)
}

func (x *enclosures) addPhotos(n *moment, id watchlist.EntryID, isNew bool) error {
	e, err := n.v.Entry(id)
	if err != nil {
		return err
	}
	for _, f := range e.Faces {
		err := n.showsPhoto(id, f.Photo) // The same check guards the link.
		if err == nil && f.Photo != "" {
			x.photos = append(x.photos, enclosedPhoto{entry: id, id: f.Photo, isNew: isNew})
		} else if err != nil && !errors.Is(err, errNoFile) {
			return err
		}
	}
	return nil
}

func (x *enclosures) addDisclosures(n *moment) error {
	for from := uint64(0); ; {
		page, err := n.listDisclosures(from)
		if err != nil || len(page.List) == 0 {
			return err
		}
		x.disclosures = append(x.disclosures, page)
		x.contents.Disclosures += len(page.List)
		for _, d := range page.List {
			if d.Group != sharing.Photo {
				continue
			}
			if err := x.addPhotos(n, watchlist.EntryID(d.Leaf.Record), true); err != nil {
				return err
			}
		}
		from = page.UpTo
	}
}

// choose leaves out the photos that are not here or find no room. New photos go first. The
// others take turns by chance, so that later files bring what this one lacks.
func (x *enclosures) choose(measure func(watchlist.BlobID) (int, error)) {
	c := &x.contents
	c.BodyVersion = x.feed.BodyVersion()
	all := x.photos
	x.photos = nil
	seed := maphash.MakeSeed()
	slices.SortFunc(all, func(a, b enclosedPhoto) int {
		return cmp.Compare(maphash.Comparable(seed, a), maphash.Comparable(seed, b))
	})
	room := maxFilePhotos
	for _, isNew := range []bool{true, false} {
		for _, p := range all {
			if p.isNew != isNew || room < 0 {
				continue
			}
			size, err := measure(p.id)
			room -= size
			if err == nil && room >= 0 {
				x.photos = append(x.photos, p)
			}
		}
	}
	c.Photos, c.LeftOut = len(x.photos), len(all)-len(x.photos)
}

func (s *Server) writeEnclosures(ctx context.Context, x *enclosures, out *feed.ContainerWriter) error {
	add := func(t feed.PartType, plain []byte) error {
		box, err := s.codec.SealEnclosure(t, plain, x.feed.ID, x.feed.Epoch, x.feed.Keys.Generation, x.feed.Keys.Content)
		if err != nil {
			return err
		}
		return out.Add(t, box)
	}
	for _, page := range x.disclosures {
		plain, err := page.Encode()
		if err == nil {
			err = add(feed.PartDisclosures, plain)
		}
		if err != nil {
			return err
		}
	}
	for _, p := range x.photos {
		photo, err := s.cfg.Held(ctx, p.id)
		if err == nil {
			err = add(feed.PartPhoto, append([]byte(p.entry+"\n"), photo...))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
