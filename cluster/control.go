package cluster

import (
	"context"
	"fmt"
	"net/http"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
)

// The node's own paths; each service defines its own. The version goes up when a message changes in a
// way that an older node would misread; a new optional field is none.
const (
	pathPropose  = "/v1/propose"
	pathIndex    = "/v1/read-index"
	pathTerm     = "/v1/term"
	pathProgress = "/v1/progress"
)

// controlPlane is what members may ask of this node. The transport has checked
// who they are.
func (n *Node) controlPlane() *http.ServeMux {
	mux := http.NewServeMux()
	mux.HandleFunc("POST "+pathPropose, n.servePropose)
	transport.Handle(mux, pathIndex, n.serveIndex)
	mux.HandleFunc("POST "+pathTerm, n.serveTerm)
	mux.HandleFunc("POST "+pathProgress, n.serveProgress)
	mux.HandleFunc("POST "+PathLogEnd, n.serveLogEnd)
	return mux
}

// blobPeers implements blob.Peers over the control plane.
type blobPeers struct{ n *Node }

// Replicas implements blob.Peers: the other voters, and how many of them make a
// majority together with this node.
func (p blobPeers) Replicas() (peers []watchlist.NodeID, need int) {
	voters := p.n.Replica.Voters()
	peers = withoutNode(voters, p.n.Identity.Node)
	self := len(voters) - len(peers)
	return peers, len(voters)/2 + 1 - self
}

// Sources implements blob.Peers: nodes that answer first, the leader last, since
// it has the most to do.
func (p blobPeers) Sources() []watchlist.NodeID {
	leader := p.n.Replica.Leader()
	var up, down, last []watchlist.NodeID
	for _, m := range p.n.Directory.Others() {
		switch {
		case m.ID == leader:
			last = append(last, m.ID)
		case p.n.progress.get(m.ID).ok:
			up = append(up, m.ID)
		default:
			down = append(down, m.ID)
		}
	}
	if p.n.Replica.FSM.Home() != nil {
		down = append(down, HomeSource)
	}
	return append(append(up, last...), down...)
}

// post sends a request to a member and decodes the answer into out, which may be nil.
func (n *Node) post(ctx context.Context, peer watchlist.NodeID, path string, in, out any) error {
	return transport.Post(ctx, n.Net.Client(), peer, path, in, out)
}

// Push implements blob.Peers.
func (p blobPeers) Push(ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, plain []byte) error {
	return p.n.services.PushBlob(ctx, peer, id, plain)
}

// Piece implements blob.Peers.
func (p blobPeers) Piece(ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, offset int) ([]byte, int, error) {
	return p.n.services.FetchPiece(ctx, peer, id, offset)
}

// PathLogEnd is the route on which a running node answers with its LogEnd.
const PathLogEnd = "/v1/log-end"

// LogEnd is where a node's raft log ends, and whom the node takes for the leader.
type LogEnd struct {
	Index  uint64           `cbor:"1,keyasint"`
	Term   uint64           `cbor:"2,keyasint"`
	Leader watchlist.NodeID `cbor:"3,keyasint,omitempty"`
	// Repairing: the node has no log and no vote; Index and Term are those of its registry.
	Repairing bool `cbor:"4,keyasint,omitempty"`
}

// serveLogEnd answers a member that is being recovered.
func (n *Node) serveLogEnd(w http.ResponseWriter, _ *http.Request) {
	if n.quarantine.IsRepairing() {
		index, term, _ := n.Replica.Registry.Position()
		transport.Reply(w, LogEnd{Index: index, Term: term, Repairing: true}, nil)
		return
	}
	var last raft.Log
	index := n.Replica.Raft.LastIndex()
	if index > 0 {
		if err := n.Replica.Store.GetLog(index, &last); err != nil {
			transport.Reply(w, nil, fmt.Errorf("%w: reading the end of the log: %w", transport.ErrRefused, err))
			return
		}
	}
	transport.Reply(w, LogEnd{Index: index, Term: last.Term, Leader: n.Replica.Leader()}, nil)
}
