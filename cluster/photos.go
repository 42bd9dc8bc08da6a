package cluster

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"vigie/cluster/blob"
	"vigie/cluster/feedpull"
	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
)

// ownerOf stands for the partner that owns an entry among the sources of photos.
func ownerOf(e watchlist.EntryID) watchlist.NodeID { return partnerSource + watchlist.NodeID(e) }

const partnerSource = "partner/"

// Photo gives a photo of an entry: from this disk, from another node or, of a partner's
// entry, from the partner, and keeps it here. The error wraps watchlist.ErrNotFound when
// nobody who answers has it, or shows it to this country.
func (n *Node) Photo(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error) {
	n.lacks.look(id)
	if e.Origin() == n.id.Setup.Origin.Country {
		photo, err := n.blobs.Get(ctx, id)
		if errors.Is(err, watchlist.ErrNotFound) {
			n.blobs.Want(id) // a partner or a post may have it
		}
		return photo, err
	}
	return n.blobs.GetFrom(ctx, id, ownerOf(e))
}

// HeldPhoto gives a photo that this node or another one that answers has; nobody outside of
// the cluster is asked. The error wraps watchlist.ErrNotFound when none has it.
func (n *Node) HeldPhoto(ctx context.Context, id watchlist.BlobID) ([]byte, error) {
	photo, err := n.blobs.Local(id)
	if err == nil {
		return photo, nil
	}
	for _, m := range n.book.others() {
		if !n.progress.get(m.ID).ok {
			continue // it would hold up a long list of photos
		}
		if _, _, perr := n.askPiece(ctx, m.ID, id, 0, ""); perr == nil {
			return n.blobs.Get(ctx, id)
		}
	}
	return nil, err
}

// ownerPiece fetches a piece of a photo from the partner that owns an entry. The leader has
// the link to partners: another node asks it first, and then the partner; an edge post asks
// its home.
func (n *Node) ownerPiece(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID, offset int) ([]byte, int, error) {
	if n.Home() != nil {
		return n.homeFile(ctx, id, e, offset)
	}
	var failures []error
	if leader := n.leader(); leader != "" && leader != n.id.Node {
		piece, total, err := n.askPiece(ctx, leader, id, offset, "&entry="+string(e))
		if err == nil {
			return piece, total, nil
		}
		failures = append(failures, err)
	}
	p, err := n.rep.Registry.Partner(e.Origin())
	if err != nil {
		return nil, 0, errors.Join(append(failures, err)...)
	}
	b, err := n.rep.Registry.Border()
	if err != nil {
		return nil, 0, errors.Join(append(failures, err)...)
	}
	piece, total, err := feedpull.Photo(ctx, p.Card, b, e, id, offset, feedpull.Options{Logger: n.log})
	if err != nil {
		return nil, 0, errors.Join(append(failures, err)...)
	}
	return piece, total, nil
}

// Fetch brings a photo of a partner's entry here that another node or an edge post asks for,
// if it can. It does nothing for other entries.
func (n *Node) Fetch(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) {
	if !e.Valid() || e.Origin() == n.id.Setup.Origin.Country || n.blobs.Has(id) {
		return
	}
	if _, err := n.Photo(ctx, e, id); err != nil {
		n.log.Debug("a photo of a partner's entry can't be fetched", "error", err)
	}
}

// askPiece asks a member for a piece of a blob.
func (n *Node) askPiece(ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, offset int, more string) ([]byte, int, error) {
	b, err := rpc.RoundTrip(ctx, n.net.BulkClient(), http.MethodGet, peer, pathBlob+string(id)+"?offset="+strconv.Itoa(offset)+more, nil, blob.PieceSize+pieceHeader)
	if err != nil {
		return nil, 0, err
	}
	return splitPiece(b)
}

// ofPartner reports whether a source of photos is a partner, and names the entry.
func ofPartner(peer watchlist.NodeID) (watchlist.EntryID, bool) {
	e, ok := strings.CutPrefix(string(peer), partnerSource)
	return watchlist.EntryID(e), ok
}
