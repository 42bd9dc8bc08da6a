package feedserve

import (
	"encoding/binary"
	"errors"
	"net/http"
	"slices"
	"strconv"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// servePhoto gives a partner a piece of a photo behind the size of the whole, if the entry
// that it names is shown to it with its photos now. Of any other photo not a byte is read.
func (s *Server) servePhoto(w http.ResponseWriter, req *http.Request, g guest, in *held) error {
	if !in.told.Allow() {
		return errUnfinished
	}
	e, id := watchlist.EntryID(req.PathValue("entry")), watchlist.BlobID(req.PathValue("photo"))
	offset, err := strconv.Atoi(req.URL.Query().Get("offset"))
	if err != nil || offset < 0 || !e.Valid() || !id.Valid() {
		return errBadRequest
	}
	if err := s.at(g.to, func(n *moment) error { return n.showsPhoto(e, id) }); err != nil {
		return err
	}
	piece, size, err := s.cfg.File(id, offset)
	if err != nil {
		return errNoFile // another node may have it
	}
	if s.cfg.Disclosed != nil {
		if err := s.cfg.Disclosed(req.Context(), watchlist.Country(g.to), "photos/"+string(e)); err != nil {
			return err
		}
	}
	s.send(w, req, answer{body: append(binary.BigEndian.AppendUint32(nil, uint32(size)), piece[:min(len(piece), feed.PhotoPiece)]...)})
	return nil
}

// showsPhoto fails with errNoFile unless the recipient may see that photo of an entry: its
// leaf shows photos, or they are disclosed, the policy in force still shows the entry so, and
// it has that one.
func (n *moment) showsPhoto(id watchlist.EntryID, photo watchlist.BlobID) error {
	at, known, err := n.v.FeedRecord(&n.f, string(id))
	if err != nil || !known {
		return errors.Join(err, errNoFile)
	}
	k, err := n.v.FeedLeaf(&n.f, at)
	if err != nil {
		return err
	}
	if !k.Live() || k.Leaf.Kind != feed.KindEntry {
		return errNoFile
	}
	if !k.Leaf.Groups.Has(sharing.Photo) {
		d, err := registry.Disclosures.Get(n.v, registry.DisclosureKey(n.f.Country, id))
		if errors.Is(err, watchlist.ErrNotFound) || err == nil && !d.Groups.Has(sharing.Photo) {
			return errNoFile
		} else if err != nil {
			return err
		}
	}
	e, err := n.v.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return errNoFile
	} else if err != nil {
		return err
	}
	ours := func(p *sharing.Policy, to sharing.Recipient) sharing.View { return sharing.Decide(p, to, e) }
	if e.Ended(n.f.Issued) || !n.shows(k, ours) || !slices.ContainsFunc(e.Faces, func(f watchlist.Face) bool { return f.Photo == photo }) {
		return errNoFile
	}
	return nil
}
