package feedserve

import (
	"net/http"
	"slices"

	"vigie/watchlist"
)

// serveSmallPhoto gives an edge post a small copy of a photo of an entry that has not ended.
func (s *Server) serveSmallPhoto(w http.ResponseWriter, req *http.Request) {
	s.toPost(w, req, func() ([]byte, error) {
		entry, photo := watchlist.EntryID(req.PathValue("entry")), watchlist.BlobID(req.PathValue("photo"))
		if !entry.Valid() || !photo.Valid() {
			return nil, errBadRequest
		}
		e, err := s.cfg.Registry.Entry(entry)
		if now, _ := s.Clock(); err != nil || e.Ended(now.UnixMilli()) {
			return nil, errNoFile
		}
		i := slices.IndexFunc(e.Faces, func(f watchlist.Face) bool { return f.Photo == photo })
		if i < 0 || s.cfg.SmallPhoto == nil {
			return nil, errNoFile
		}
		small, err := s.cfg.SmallPhoto(req.Context(), entry, e.Faces[i])
		if err != nil {
			s.cfg.Logger.Debug("the small copy of a photo can't be made now", "entry", string(entry), "error", err)
			return nil, errNoFile
		}
		return small, nil
	})
}
