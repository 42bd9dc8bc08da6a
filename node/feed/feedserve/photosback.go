package feedserve

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"sync"

	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

const (
	// photosAtOnce is how many photos one PhotosBack names.
	photosAtOnce = 256
	// maxLost is how many photos a recipient is asked for at once, as many as an array has.
	maxLost = 1024
)

// lostPhotos gives what to ask the recipient for: the photos of the entries in list that no
// node here has. Those that are here still are given back to their entries.
func (s *Server) lostPhotos(ctx context.Context, to string, list []command.TakeBack) ([]byte, error) {
	if s.cfg.Held == nil || s.cfg.Keep == nil {
		return nil, nil
	}
	lost := []feed.LostPhoto{}
	for _, c := range list {
		here := command.PhotosBack{Feed: c.Feed}
		for _, e := range c.Entries {
			lacks, err := s.lacking(e.Entry.ID)
			if err != nil {
				return nil, err
			}
			for _, l := range lacks {
				photo, err := s.cfg.Held(ctx, l.Photo)
				if err == nil {
					_, err = s.cfg.Keep(ctx, photo)
				}
				if err != nil {
					// Another recipient may have been shown more: this one learns of no photo.
					named := slices.ContainsFunc(e.Entry.Faces, func(f watchlist.Face) bool { return f.Photo == l.Photo })
					if named && len(lost) < maxLost {
						lost = append(lost, feed.LostPhoto{Record: e.Entry.ID, Photo: l.Photo})
					}
					continue
				}
				if here.Photos = append(here.Photos, command.PhotoBack{Entry: e.Entry.ID, Photo: l.Photo}); len(here.Photos) == photosAtOnce {
					if err := s.takeBack(ctx, to, here); err != nil {
						return nil, err
					}
					here.Photos = nil
				}
			}
		}
		if len(here.Photos) > 0 {
			if err := s.takeBack(ctx, to, here); err != nil {
				return nil, err
			}
		}
	}
	return feed.EncodeLostPhotos(lost)
}

// lacking lists the photos that an entry lost and that nobody has brought back.
func (s *Server) lacking(id watchlist.EntryID) (lacks []registry.LackedPhoto, err error) {
	v, err := s.cfg.Registry.View()
	if err != nil {
		return nil, err
	}
	r, err := registry.ReturnedItems.Get(v, id)
	err = wait.Ignore(err, watchlist.ErrNotFound)
	return r.Lacks, errors.Join(err, v.Close())
}

// incoming is a photo that a recipient hands in, piece after piece. It is safe for concurrent
// use.
type incoming struct {
	mu   sync.Mutex
	id   watchlist.BlobID
	data []byte
}

// add takes a piece that goes on where the last one ended, and gives how many bytes are here
// and, with the last piece, the whole.
func (p *incoming) add(id watchlist.BlobID, offset, size int, piece []byte) (have int, whole []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.id != id {
		p.id, p.data = id, nil
	}
	if offset == len(p.data) && len(piece) <= size-offset {
		p.data = append(p.data, piece...)
	}
	if have = len(p.data); have < size {
		return have, nil
	}
	whole, p.id, p.data = p.data, "", nil
	return have, whole
}

func (p *incoming) drop() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.id, p.data = "", nil
}

// servePhotoBack takes a piece of a photo that a record lost, and tells how many bytes are
// here (4 bytes, big-endian). With the last one the photo is kept like any other, and its
// entry has it again.
func (s *Server) servePhotoBack(w http.ResponseWriter, req *http.Request, g guest, h *held) error {
	h.rest.Reset(mirrorLife) // else what has come of a long one is dropped
	have, err := s.photoBack(req, g.to, h)
	if err != nil {
		return err
	}
	if _, err := w.Write(binary.BigEndian.AppendUint32(nil, uint32(have))); err != nil {
		s.cfg.Logger.Debug("a recipient got no answer", "partner", g.to, "error", err)
	}
	return nil
}

func (s *Server) photoBack(req *http.Request, to string, h *held) (have int, err error) {
	e, id := watchlist.EntryID(req.PathValue("entry")), watchlist.BlobID(req.PathValue("photo"))
	offset, err := strconv.Atoi(req.URL.Query().Get("offset"))
	size, serr := strconv.Atoi(req.URL.Query().Get("size"))
	if err != nil || serr != nil || offset < 0 || size <= offset || size > feed.MaxPhoto || !e.Valid() || !id.Valid() {
		return 0, errBadRequest
	}
	f, err := s.head(to)
	if err != nil {
		return 0, err
	}
	lacks, err := s.lacking(e)
	if err != nil {
		return 0, err
	}
	wanted := slices.ContainsFunc(lacks, func(l registry.LackedPhoto) bool { return l.Photo == id })
	named := !wanted && s.misses(to, e, id) // the entry was not lost, its photo was
	if !wanted && !named || s.cfg.Keep == nil {
		return 0, errNoFile // it was signed with no such photo, or has it again
	}
	piece, err := io.ReadAll(http.MaxBytesReader(nil, req.Body, feed.PhotoPiece))
	if err != nil {
		return 0, errBadRequest
	}
	have, whole := h.photo.add(id, offset, size, piece)
	if whole == nil {
		return have, nil
	}
	if watchlist.Digest(whole) != string(id) {
		return 0, errBadRequest
	}
	if _, err := s.cfg.Keep(req.Context(), whole); err != nil {
		return 0, errors.Join(errUnfinished, fmt.Errorf("keeping a photo that came back: %w", err))
	}
	if named {
		s.cfg.Logger.Info("a photo that the disks here had lost came back", "event", "photo_back", "partner", to)
		return have, nil
	}
	return have, s.takeBack(req.Context(), to, command.PhotosBack{Feed: string(f.ID), Photos: []command.PhotoBack{{Entry: e, Photo: id}}})
}
