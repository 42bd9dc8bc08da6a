package registry

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"strings"

	"vigie/watchlist"
)

// prefixEdgePost tells the edge posts in bucketEdge from EdgeBorder and Home.
var prefixEdgePost = []byte("post/")

func edgePostKey(name string) []byte { return append(bytes.Clone(prefixEdgePost), name...) }

// formerPostKey is that of a removed post whose name another one may have: no name has a
// slash.
func formerPostKey(p *watchlist.EdgePost) []byte { return edgePostKey(p.Name + "/" + p.Feed) }

// EdgePost gives the record of an edge post, or watchlist.ErrNotFound.
func (s *Store) EdgePost(name string) (watchlist.EdgePost, error) {
	return read(s, func(v *View) (watchlist.EdgePost, error) { return v.EdgePost(name) })
}

// EdgePost gives the record of an edge post, or watchlist.ErrNotFound.
func (v *View) EdgePost(name string) (watchlist.EdgePost, error) {
	return getAs[watchlist.EdgePost](v, bucketEdge, edgePostKey(name))
}

// EdgePosts lists the edge posts by name, those that were removed among them.
func (s *Store) EdgePosts() ([]watchlist.EdgePost, error) { return read(s, (*View).EdgePosts) }

// EdgePosts lists the edge posts by name, those that were removed among them.
func (v *View) EdgePosts() ([]watchlist.EdgePost, error) {
	out, err := allWithPrefix[watchlist.EdgePost](v, bucketEdge, prefixEdgePost)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(out, func(a, b watchlist.EdgePost) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), cmp.Compare(a.AddedAt, b.AddedAt), strings.Compare(a.Feed, b.Feed))
	})
	return out, nil
}

// PutEdgePost stores the record of an edge post under its name.
func (t *Tx) PutEdgePost(p watchlist.EdgePost) error {
	return t.putAs(bucketEdge, edgePostKey(p.Name), p)
}

// KeepFormerPost stores the record of a post that was removed apart from its name, which
// another post may have from then on.
func (t *Tx) KeepFormerPost(p watchlist.EdgePost) error {
	return t.putAs(bucketEdge, formerPostKey(&p), p)
}

// decodeEdge is inspector.decode for bucketEdge.
func decodeEdge(b bucket, r Record) (key []byte, err error) {
	switch {
	case bytes.Equal(r.Key, EdgeBorder.key):
		_, err = decodeAs[watchlist.Border](b, r)
		return r.Key, err
	case bytes.Equal(r.Key, Home.key):
		_, err = decodeAs[watchlist.Home](b, r)
		return r.Key, err
	case bytes.HasPrefix(r.Key, prefixEdgePost):
		x, err := decodeAs[watchlist.EdgePost](b, r)
		if err == nil && x.RemovedAt > 0 && bytes.Equal(r.Key, formerPostKey(&x)) {
			return r.Key, nil
		}
		return edgePostKey(x.Name), err
	}
	return nil, errors.New("unknown record")
}

// ListAccountOrders returns what a home has decided about a post's local accounts, by id, without what the post has said of them.
func ListAccountOrders(accounts []watchlist.PostAccount) (orders []watchlist.PostAccount) {
	for _, a := range accounts {
		if a.HasOrder() && !a.Staff {
			orders = append(orders, watchlist.PostAccount{ID: a.ID, Decides: a.Decides, Disabled: a.Disabled})
		}
	}
	slices.SortFunc(orders, func(a, b watchlist.PostAccount) int { return strings.Compare(a.ID, b.ID) })
	return orders
}
