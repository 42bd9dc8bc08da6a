package feedserve

import (
	"errors"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// lostPage is after how many photos a list of lost ones ends.
const lostPage = 256

func (s *Server) lostHere() []watchlist.BlobID {
	if s.cfg.Lost == nil || s.cfg.Keep == nil {
		return nil
	}
	return s.cfg.Lost()
}

// lost lists the photos that entries of this country name, that no node here has, and that the
// recipient is shown: of the entries behind the one that it names, in the order of their ids.
func (s *Server) lost(r *request, n *moment) (answer, error) {
	gone := watchlist.NewSet(s.lostHere())
	list, after := []feed.LostPhoto{}, watchlist.EntryID(r.q.Get("after"))
	if len(gone) > 0 {
		for e, err := range s.cfg.Registry.EachOutline() {
			if err != nil {
				return answer{}, err
			}
			if len(list) >= lostPage {
				break
			}
			if e.ID <= after || e.ID.Origin() != n.f.ID.Origin() {
				continue
			}
			for _, f := range e.Faces {
				if !gone[f.Photo] {
					continue
				}
				switch err := n.showsPhoto(e.ID, f.Photo); {
				case err == nil:
					list = append(list, feed.LostPhoto{Record: e.ID, Photo: f.Photo})
				case !errors.Is(err, errNoFile):
					return answer{}, err
				}
			}
		}
	}
	b, err := feed.EncodeLostPhotos(list)
	return answer{body: b}, err
}

// misses reports whether a recipient may give a photo back that an entry still names.
func (s *Server) misses(to string, e watchlist.EntryID, id watchlist.BlobID) bool {
	return slices.Contains(s.lostHere(), id) && s.at(to, func(n *moment) error { return n.showsPhoto(e, id) }) == nil
}
