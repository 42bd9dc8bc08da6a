package upstream

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"vigie/cluster"
	"vigie/cluster/member/transport"
	"vigie/cluster/store/blob"
	"vigie/watchlist"
)

// pathBlob, followed by a blob's id, is the route on the control plane by which members exchange blobs.
const pathBlob = "/v1/blobs/"

// Register adds the routes on which other members fetch and store blobs.
func (s *Service) Register(control *http.ServeMux) {
	control.HandleFunc("GET "+pathBlob+"{id}", s.serveBlobPiece)
	control.HandleFunc("PUT "+pathBlob+"{id}", s.serveBlobPut)
	transport.Handle(control, pathContacts, s.listOwnContacts)
}

// Push stores a blob on a member.
func (s *Service) Push(ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, plain []byte) error {
	_, err := transport.RoundTrip(ctx, s.Cluster.Net.BulkClient(), http.MethodPut, peer, pathBlob+string(id), plain, transport.MaxReply)
	return err
}

// pieceHeader is the length of the prefix of each piece, which holds the size of the whole blob.
const pieceHeader = 4

// Piece fetches a piece of a blob from a member, the home or a partner, and returns the size of the whole blob too.
func (s *Service) Piece(ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, offset int) ([]byte, int, error) {
	if peer == cluster.HomeSource {
		return s.missing.fetch(id, time.Now(), func() ([]byte, int, error) { return s.homePiece(ctx, id, "", offset) })
	}
	if e, ok := strings.CutPrefix(string(peer), prefetchSource); ok {
		return s.ownerPiece(ctx, watchlist.EntryID(e), id, offset)
	}
	if e, ok := parsePartnerSource(peer); ok {
		if err := s.checkMayAsk(e); err != nil {
			return nil, 0, err
		}
		return s.ownerPiece(ctx, e, id, offset)
	}
	return s.memberPiece(ctx, peer, id, offset, "")
}

func splitPiece(b []byte) ([]byte, int, error) {
	if len(b) < pieceHeader {
		return nil, 0, errors.New("short piece")
	}
	return b[pieceHeader:], int(binary.LittleEndian.Uint32(b)), nil
}

func (s *Service) serveBlobPiece(w http.ResponseWriter, r *http.Request) {
	offset, err := strconv.Atoi(r.URL.Query().Get("offset"))
	if err != nil {
		transport.Reply(w, nil, fmt.Errorf("%w: no offset", transport.ErrRefused))
		return
	}
	s.Fetch(r.Context(), watchlist.EntryID(r.URL.Query().Get("entry")), blobID(r))
	piece, total, err := s.Cluster.Blobs.Piece(blobID(r), offset)
	if err != nil {
		transport.Reply(w, nil, err)
		return
	}
	transport.WriteBody(w, http.StatusOK, append(binary.LittleEndian.AppendUint32(nil, uint32(total)), piece...))
}

func (s *Service) serveBlobPut(w http.ResponseWriter, r *http.Request) {
	b, err := transport.ReadBody(r)
	if err == nil {
		err = s.Cluster.Blobs.Accept(blobID(r), b)
	}
	transport.Reply(w, struct{}{}, err)
}

func blobID(r *http.Request) watchlist.BlobID {
	return watchlist.BlobID(strings.ToLower(r.PathValue("id")))
}

// memberPiece asks a member for a piece of a blob. more is appended to the query.
func (s *Service) memberPiece(
	ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, offset int, more string,
) ([]byte, int, error) {
	path := pathBlob + string(id) + "?offset=" + strconv.Itoa(offset) + more
	b, err := transport.RoundTrip(ctx, s.Cluster.Net.BulkClient(), http.MethodGet, peer, path, nil, blob.PieceSize+pieceHeader)
	if err != nil {
		return nil, 0, err
	}
	return splitPiece(b)
}
