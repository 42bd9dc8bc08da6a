package cluster

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"

	"github.com/google/uuid"

	"vigie/cluster/internal/doubles"
	"vigie/cluster/internal/rpc"
	"vigie/cluster/pki"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// serveJoin takes a join request from outside and admits the node, or passes it
// on to the leader.
func (n *Node) serveJoin(w http.ResponseWriter, r *http.Request) {
	var req joinRequest
	if err := rpc.ReadRequest(r, &req); err != nil {
		rpc.Reply(w, nil, err)
		return
	}
	var out joinReply
	var err error
	if n.leads() {
		out, err = n.admit(r.Context(), req)
	} else if leader := n.leader(); leader != "" && leader != n.id.Node {
		err = n.post(r.Context(), leader, pathAdmit, req, &out)
	} else {
		err = watchlist.ErrNoLeader
	}
	if err != nil {
		n.log.Warn("a join request was refused", "remote", r.RemoteAddr, "error", err)
	}
	rpc.Reply(w, out, rpc.Redact(err))
}

// serveAdmit is the leader's half of a join that another member took.
func (n *Node) serveAdmit(ctx context.Context, req joinRequest) (joinReply, error) {
	if !n.leads() {
		return joinReply{}, rpc.ErrNotLeader
	}
	return n.admit(ctx, req)
}

// admit makes a member of the sender of a join request. Everything that can fail
// happens before the token is burned. Who asks again with the same request, since the answer
// was lost on its way, is the member that it has become.
func (n *Node) admit(ctx context.Context, req joinRequest) (joinReply, error) {
	// The new node finds this one by its record, which a leader that has just
	// started may not have written yet.
	if _, err := n.admitAnnounced(ctx, n.ownAnnouncement()); err != nil {
		return joinReply{}, err
	}
	if inForce, err := n.rep.Registry.Reader(); err != nil {
		return joinReply{}, fmt.Errorf("reading the reader version in force: %w", err)
	} else if inForce > max(1, req.Reader) {
		return joinReply{}, ErrOlderRelease
	}
	authority, err := n.id.Authority()
	if err != nil {
		return joinReply{}, err
	}
	draw, err := uuid.NewRandom()
	if err != nil {
		return joinReply{}, fmt.Errorf("drawing a node id: %w", err)
	}
	node := watchlist.NodeID(draw.String())
	cert, err := authority.IssueNode(req.Request, n.id.Cluster, node, n.latestTime())
	if err != nil {
		return joinReply{}, err
	}
	burn := command.TokenBurn{Hash: pki.SecretHash(req.Secret), Member: watchlist.Member{
		ID: node, Name: req.Name, Role: req.Role, ClusterAddr: req.ClusterAddr, APIAddr: req.APIAddr, SPKI: pki.SPKI(cert),
	}}
	members, err := n.book.members()
	if err != nil {
		return joinReply{}, err
	}
	if err := doubles.CheckJoin(members.Members, burn.Member); err != nil {
		return joinReply{}, err
	}
	env := command.New(actorNode, burn)
	if env.IdemKey, err = req.name(); err != nil {
		return joinReply{}, err
	}
	res, err := n.proposals.Apply(ctx, env, nil)
	if err != nil {
		return joinReply{}, err
	}
	if res.Code == command.OK && res.Replayed {
		if node, err = n.pinned(pki.SPKI(cert)); err == nil {
			cert, err = authority.IssueNode(req.Request, n.id.Cluster, node, n.latestTime())
		}
		if err != nil {
			return joinReply{}, err
		}
	}
	if res.Code != command.OK {
		return joinReply{}, fmt.Errorf("%w (%s)", ErrTokenRefused, res.Code)
	}
	n.log.Info("a node was admitted", "admitted", string(node), "role", string(req.Role))
	// The keys as they are now: whoever replaces them counts this member from here on.
	key, err := n.id.ClusterKey.Marshal()
	if err != nil {
		return joinReply{}, err
	}
	// After the keys, which open it.
	setup, err := n.rep.Registry.Cluster()
	if err != nil {
		return joinReply{}, fmt.Errorf("reading the cluster setup: %w", err)
	}
	list, err := n.book.members()
	if err != nil {
		return joinReply{}, err
	}
	return joinReply{Node: node, Certificate: cert.Raw, Setup: setup, ClusterKey: key, Roster: list}, nil
}

// name tells a join request from any other, without telling its secret.
func (r joinRequest) name() (string, error) {
	b, err := command.Marshal(r)
	if err != nil {
		return "", fmt.Errorf("encoding a join request: %w", err)
	}
	hash := sha256.Sum256(b)
	return hex.EncodeToString(hash[:]), nil
}

// pinned finds a member by its key.
func (n *Node) pinned(key string) (watchlist.NodeID, error) {
	members, err := n.rep.Registry.Members()
	if err != nil {
		return "", fmt.Errorf("reading the member list: %w", err)
	}
	for _, m := range members {
		if m.Pinned(key) {
			return m.ID, nil
		}
	}
	return "", fmt.Errorf("%w (removed since)", ErrTokenRefused)
}
