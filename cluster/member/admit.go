package member

import (
	"context"
	"fmt"
	"net/http"

	"github.com/google/uuid"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// JoinRequest is what a new node sends, after the far side proved to be a member
// that the token names.
type JoinRequest struct {
	Secret      []byte             `cbor:"1,keyasint"`
	Request     []byte             `cbor:"2,keyasint"` // certificate request, DER
	Role        watchlist.NodeRole `cbor:"3,keyasint"`
	Name        string             `cbor:"4,keyasint"`
	ClusterAddr string             `cbor:"5,keyasint"`
	APIAddr     string             `cbor:"6,keyasint"`
	Level       uint16             `cbor:"7,keyasint,omitempty"` // command.Level, 0 for 1
}

// JoinReply makes the new node a member.
type JoinReply struct {
	Node        watchlist.NodeID     `cbor:"1,keyasint"`
	Certificate []byte               `cbor:"2,keyasint"` // DER
	Setup       command.ClusterSetup `cbor:"3,keyasint"`
	ClusterKey  []byte               `cbor:"4,keyasint"` // bare keyset: TLS only
	Roster      datadir.Roster       `cbor:"5,keyasint"`
}

// serveJoin takes a join request from outside and admits the node, or passes it
// on to the leader.
func (s *Service) serveJoin(w http.ResponseWriter, r *http.Request) {
	var req JoinRequest
	if err := transport.ReadRequest(r, &req); err != nil {
		transport.Reply(w, nil, err)
		return
	}
	var out JoinReply
	var err error
	if s.Replica.Leads() {
		out, err = s.admit(r.Context(), req)
	} else if leader := s.Replica.Leader(); leader != "" && leader != s.ID.Node {
		err = transport.Post(r.Context(), s.Net.Client(), leader, pathAdmit, req, &out)
	} else {
		err = watchlist.ErrNoLeader
	}
	if err != nil {
		s.Log.Warn("a join request was refused", "remote", r.RemoteAddr, "error", err)
	}
	transport.Reply(w, out, transport.Redact(err))
}

// serveAdmit is the leader's half of a join that another member took.
func (s *Service) serveAdmit(ctx context.Context, req JoinRequest) (JoinReply, error) {
	if !s.Replica.Leads() {
		return JoinReply{}, transport.ErrNotLeader
	}
	return s.admit(ctx, req)
}

// admit makes a member of the sender of a join request. Everything that can fail
// happens before the token is burned. Who asks again with the same request, since the answer
// was lost on its way, is the member that it has become.
func (s *Service) admit(ctx context.Context, req JoinRequest) (JoinReply, error) {
	// The new node finds this one by its record, which a leader that has just
	// started may not have written yet.
	if _, err := s.admitAnnounced(ctx, s.ownAnnouncement()); err != nil {
		return JoinReply{}, err
	}
	if inForce, err := s.Replica.Registry.Level(); err != nil {
		return JoinReply{}, fmt.Errorf("reading the feature level in force: %w", err)
	} else if inForce > max(1, req.Level) {
		return JoinReply{}, transport.ErrOlderRelease
	}
	authority, err := s.ID.Authority()
	if err != nil {
		return JoinReply{}, err
	}
	node := watchlist.NodeID(uuid.NewString())
	cert, err := authority.IssueNode(req.Request, s.ID.Cluster, node, s.LatestTime())
	if err != nil {
		return JoinReply{}, err
	}
	burn := command.TokenBurn{Hash: pki.SecretHash(req.Secret), Member: watchlist.Member{
		ID: node, Name: req.Name, Role: req.Role, ClusterAddr: req.ClusterAddr, APIAddr: req.APIAddr, SPKI: pki.SPKI(cert),
	}}
	members, err := s.Directory.Members()
	if err != nil {
		return JoinReply{}, err
	}
	if err := CheckDoubleJoin(members.Members, burn.Member); err != nil {
		return JoinReply{}, err
	}
	env := command.New(replica.NodeActor, burn)
	if env.IdemKey, err = req.name(); err != nil {
		return JoinReply{}, err
	}
	res, err := s.ApplyAsLeader(ctx, env)
	if err != nil {
		return JoinReply{}, err
	}
	if res.Code == command.OK && res.Replayed {
		if node, err = s.pinned(pki.SPKI(cert)); err == nil {
			cert, err = authority.IssueNode(req.Request, s.ID.Cluster, node, s.LatestTime())
		}
		if err != nil {
			return JoinReply{}, err
		}
	}
	if res.Code != command.OK {
		return JoinReply{}, fmt.Errorf("%w (%s)", transport.ErrTokenRefused, res.Code)
	}
	s.Log.Info("a node was admitted", "admitted", string(node), "role", string(req.Role))
	// The keys as they are now: whoever replaces them counts this member from here on.
	key, err := s.ID.ClusterKey.Marshal()
	if err != nil {
		return JoinReply{}, err
	}
	// After the keys, which open it.
	setup, err := registry.Cluster.Get(s.Replica.Registry)
	if err != nil {
		return JoinReply{}, fmt.Errorf("reading the cluster setup: %w", err)
	}
	list, err := s.Directory.Members()
	if err != nil {
		return JoinReply{}, err
	}
	return JoinReply{Node: node, Certificate: cert.Raw, Setup: setup, ClusterKey: key, Roster: list}, nil
}

// name tells a join request from any other, without telling its secret.
func (r JoinRequest) name() (string, error) {
	b, err := command.Marshal(r)
	if err != nil {
		return "", fmt.Errorf("encoding a join request: %w", err)
	}
	return watchlist.Digest(b), nil
}

// pinned finds a member by its key.
func (s *Service) pinned(key string) (watchlist.NodeID, error) {
	members, err := s.Replica.Registry.Members()
	if err != nil {
		return "", fmt.Errorf("reading the member list: %w", err)
	}
	for _, m := range members {
		if m.Pinned(key) {
			return m.ID, nil
		}
	}
	return "", fmt.Errorf("%w (removed since)", transport.ErrTokenRefused)
}
