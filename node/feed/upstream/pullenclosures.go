package upstream

import (
	"bytes"
	"context"
	"errors"
	"slices"
	mutex "sync"

	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

var enclosureCodec = mutex.OnceValues(feed.NewCodec)

// takeEnclosure takes disclosures or a photo from a courier's file. The file's list has been taken before.
func (im *importing) takeEnclosure(ctx context.Context, t feed.PartType, box []byte) error {
	k, errKept := im.in.kept()
	codec, errCodec := enclosureCodec()
	if err := errors.Join(errKept, errCodec); err != nil {
		return err
	}
	keys := feed.ContentKeys{}
	for _, key := range k.Keys {
		keys[key.Generation] = key.Key // The newest come last.
	}
	plain, err := codec.OpenEnclosure(t, box, feed.ID(k.Feed), keys)
	if err != nil {
		return err
	}
	if t == feed.PartPhoto {
		return im.takePhoto(plain)
	}
	if _, err := feed.ParseDisclosures(plain); err != nil {
		return err
	}
	_, err = im.in.propose(ctx, command.ReceivedDisclosures{Origin: k.Origin, Feed: k.Feed, List: plain})
	if errors.Is(err, errRaced) {
		return &feed.Rejection{Reason: feed.BadDigest, Detail: "the list is imported, but a disclosure does not fit it: ask for a new file"}
	}
	return err
}

// takePhoto keeps a photo that its entry's copy, or a disclosure, names. Any other is passed over: its entry may have expired on the road.
func (im *importing) takePhoto(plain []byte) error {
	name, photo, _ := bytes.Cut(plain, []byte("\n"))
	id := watchlist.EntryID(name)
	if !id.Valid() || id.Origin() != im.in.origin || len(photo) > feed.MaxPhoto {
		return &feed.Rejection{Reason: feed.Malformed, Detail: "photo"}
	}
	reg := im.in.c.Registry()
	e, err := reg.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) || im.keepPhoto == nil {
		return nil
	} else if err != nil {
		return err
	}
	disclosed, err := registry.DisclosedEntries.Get(reg, id)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return err
	}
	sum := blob.Name(photo)
	isListed := slices.ContainsFunc(e.Faces, func(f watchlist.Face) bool { return f.Photo == sum })
	if !isListed && !slices.Contains(disclosed.ListPhotos(), sum) {
		return nil
	}
	return im.keepPhoto(photo)
}
