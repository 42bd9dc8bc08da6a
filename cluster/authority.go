package cluster

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"vigie/cluster/internal/datadir"
	"vigie/cluster/internal/rpc"
	"vigie/cluster/pki"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// AuthorityStatus says how far the cluster's authority has been replaced.
type AuthorityStatus struct {
	// Certificates are those of the authority in force and, while another one takes its
	// place, of that. Clients of the API should know all of them.
	Certificates []*x509.Certificate
	// Issued: all members accept the next authority, and take certificates of it. WaitsFor
	// are those that have not yet done what the present step asks.
	Issued   bool
	WaitsFor []watchlist.NodeID
	// Absent are the members that somebody has decided not to wait for.
	Absent []watchlist.NodeID
}

// Authority tells how the cluster's authority stands, as this node knows it.
func (n *Node) Authority() (AuthorityStatus, error) {
	known := n.id.Authorities()
	out := AuthorityStatus{Certificates: known.Certificates(), Absent: known.Setup.Absent}
	if known.Next == nil {
		return out, nil
	}
	setup, err := n.rep.Registry.Cluster()
	if err != nil {
		return out, fmt.Errorf("reading the cluster setup: %w", err)
	}
	members, err := n.rep.Registry.Members()
	if err != nil {
		return out, fmt.Errorf("reading the member list: %w", err)
	}
	out.WaitsFor, out.Issued = setup.Awaited(members)
	out.Absent = setup.Absent
	return out, nil
}

// Vouches reports whether a certificate is of the authority in force.
func (n *Node) Vouches(cert *x509.Certificate) bool {
	return bytes.Equal(n.id.Authorities().Current.SubjectKeyId, cert.AuthorityKeyId)
}

// RotateAuthority begins to replace the cluster's authority. Every member first says that it
// accepts the next one, then takes a certificate of it, by itself; DropAuthority ends it.
// absent are members that are not waited for; they can be named later too, by calling it
// again. It fails with watchlist.ErrRotating when that would change nothing, and while the
// cluster key is being replaced.
func (n *Node) RotateAuthority(ctx context.Context, absent []watchlist.NodeID) error {
	if err := n.Linearizable(ctx); err != nil {
		return err
	}
	setup, err := n.rep.Registry.Cluster()
	if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	if n.clockBad.Load() {
		return ErrClock
	}
	put := command.AuthorityPut{Cert: setup.NextCert, Key: setup.NextKey, Beside: setup.CAKey, Absent: append(slices.Clone(setup.Absent), absent...)}
	if len(setup.NextCert) == 0 {
		if !n.id.ClusterKey.Current(setup.CAKey) {
			return watchlist.ErrRotating
		}
		next, err := pki.NewAuthority(n.id.Cluster, n.Now())
		if err != nil {
			return err
		}
		der, err := next.MarshalKey()
		if err != nil {
			return err
		}
		if put.Key, err = n.id.ClusterKey.Seal(der, []byte(datadir.CAKeyContext)); err != nil {
			return fmt.Errorf("sealing the authority key: %w", err)
		}
		put.Cert = next.Certificate().Raw
	} else if len(absent) == 0 {
		return watchlist.ErrRotating
	}
	return n.decide(ctx, put)
}

// DropAuthority ends the replacement of the authority: certificates of the one before count
// no more, for members and for clients of the API. It fails with watchlist.ErrRotating while
// a member that is waited for has one, and with watchlist.ErrNotFound when no authority is
// being replaced.
func (n *Node) DropAuthority(ctx context.Context) error {
	if err := n.Linearizable(ctx); err != nil {
		return err
	}
	setup, err := n.rep.Registry.Cluster()
	if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	if len(setup.NextCert) == 0 {
		return fmt.Errorf("another authority: %w", watchlist.ErrNotFound)
	}
	return n.decide(ctx, command.AuthorityDrop{Cert: setup.CACert})
}

// decide proposes a step, which is refused while an earlier one is not done.
func (n *Node) decide(ctx context.Context, step command.Body) error {
	res, err := n.Propose(ctx, command.New(actorNode, step))
	if err == nil && res.Code == command.Conflict {
		err = watchlist.ErrRotating
	} else if err == nil && res.Code != command.OK {
		err = errors.New("replacing the authority: " + string(res.Code))
	}
	if err != nil {
		return err
	}
	if err := n.WaitIndex(ctx, res.Index); err != nil {
		return err
	}
	return n.learnAuthorities()
}

// learnAuthorities takes over what the cluster has decided on its authorities.
func (n *Node) learnAuthorities() error {
	n.id.Mu.Lock()
	defer n.id.Mu.Unlock()
	setup, err := n.rep.Registry.Cluster()
	if errors.Is(err, watchlist.ErrNotFound) || n.book.behind() {
		return nil // what this node was given by a member is newer
	} else if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	if n.id.Authorities().Matches(&setup) || !n.id.ClusterKey.Current(setup.CAKey) { // of another cluster key: see followClusterKey
		return nil
	}
	n.log.Info("the cluster's authorities have changed", "event", "authority", "certificate", command.AuthorityName(setup.CACert), "next", len(setup.NextCert) > 0)
	return n.id.SaveSetup(n.dir, setup)
}

// followAuthority does this node's part when the authority is replaced.
func (n *Node) followAuthority(ctx context.Context) error {
	if err := n.learnAuthorities(); err != nil {
		return err
	}
	known := n.id.Authorities()
	if known.Next == nil || n.book.behind() {
		return n.keepCertificate()
	}
	self, err := n.rep.Registry.Member(n.id.Node)
	if err != nil {
		return fmt.Errorf("reading this node's record: %w", err)
	}
	name := command.AuthorityName(known.Next.Raw)
	if self.Trusts != name {
		return n.say(ctx, func(k *command.MemberKeys) { k.Trusts = name })
	}
	st, err := n.Authority()
	if err != nil || !st.Issued {
		return err
	}
	if err := n.takeCertificate(known.Next); err != nil || self.Issuer == name {
		return err
	}
	return n.say(ctx, func(k *command.MemberKeys) { k.Issuer = name })
}

// keepCertificate has this node use a certificate of the authority in force, unless its own is
// of one that counts: the others may have ended the one in force already.
func (n *Node) keepCertificate() error {
	known := n.id.Authorities()
	n.id.Mu.RLock()
	counts := known.Issued(n.id.Cert)
	n.id.Mu.RUnlock()
	if counts {
		return nil
	}
	return n.takeCertificate(known.Current)
}

// takeCertificate has this node use a certificate of an authority.
func (n *Node) takeCertificate(by *x509.Certificate) error {
	n.id.Mu.Lock()
	if bytes.Equal(by.SubjectKeyId, n.id.Cert.AuthorityKeyId) {
		n.id.Mu.Unlock()
		return nil
	}
	err := n.id.Certify(n.dir, n.id.Key, by, n.Now())
	n.id.Mu.Unlock()
	if err == nil {
		n.tls.Renew()
	}
	return err
}

// lostRequest is of a member that was away while the authority was replaced. It proves that it
// has its pinned key by a certificate request (DER).
type lostRequest struct {
	Request []byte `cbor:"1,keyasint"`
}

// lostReply tells it the authorities, whose keys are sealed with the cluster key.
type lostReply struct {
	Setup  command.ClusterSetup `cbor:"1,keyasint"`
	Roster roster               `cbor:"2,keyasint"`
}

func (n *Node) serveAuthority(w http.ResponseWriter, r *http.Request) {
	var req lostRequest
	err := rpc.ReadRequest(r, &req)
	var out lostReply
	if err == nil {
		out, err = n.tellLost(req)
	}
	rpc.Reply(w, out, rpc.Redact(err))
}

func (n *Node) tellLost(req lostRequest) (out lostReply, err error) {
	csr, err := pki.ParseRequest(req.Request)
	if err != nil {
		return out, err
	}
	if out.Roster, err = n.book.members(); err != nil {
		return out, err
	}
	pin := pki.RequestSPKI(csr)
	if !slices.ContainsFunc(out.Roster.Members, func(m watchlist.Member) bool { return m.Pinned(pin) }) {
		return lostReply{}, rpc.ErrRefused
	}
	if err := n.learnAuthorities(); err != nil { // certificateLoop does it now and then
		return lostReply{}, err
	}
	out.Setup = n.id.Authorities().Setup
	return out, nil
}

// findAuthority asks the members, whom this node knows by their keys, which authority the
// cluster has now.
func (n *Node) findAuthority(ctx context.Context) error {
	n.id.Mu.RLock()
	key := n.id.Key
	n.id.Mu.RUnlock()
	csr, err := pki.NewRequest(key)
	if err != nil {
		return err
	}
	body, err := command.Marshal(lostRequest{csr})
	if err != nil {
		return fmt.Errorf("encoding a request: %w", err)
	}
	client, done := n.tls.PinnedClient()
	defer done()
	var errs []error
	for _, m := range n.book.others() {
		var got lostReply
		b, err := rpc.RoundTrip(ctx, client, http.MethodPost, m.ID, pathAuthority, body, rpc.MaxReply)
		if err == nil {
			err = rpc.Decode(b, &got)
		}
		if err == nil {
			err = n.takeFound(got)
		}
		if err == nil {
			n.log.Warn("the cluster's authority was replaced while this node was away; it has the new one now", "event", "authority_found", "from", string(m.ID))
			return nil
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// takeFound takes over what a member told, if its keys are of this cluster and it knows more
// than this node: another one may have been away, and tell of an authority that has ended.
func (n *Node) takeFound(got lostReply) error {
	if applied, _, _ := n.rep.Registry.Position(); got.Roster.Index <= applied || n.id.Authorities().Matches(&got.Setup) {
		return errors.New("that member knows of no other authority than this node")
	}
	found := &datadir.Identity{NodeRecord: n.id.NodeRecord, ClusterKey: n.id.ClusterKey}
	if err := found.SetAuthorities(got.Setup); err != nil {
		return err
	}
	if _, err := found.Authority(); err != nil || got.Setup.ClusterID != n.id.Cluster {
		return errors.Join(errors.New("the authority that a member told is not of this cluster"), err)
	}
	// The list first: while it is newer than this node's state, that does not count.
	n.book.adopt(got.Roster)
	n.id.Mu.Lock()
	err := n.id.SaveSetup(n.dir, got.Setup)
	n.id.Mu.Unlock()
	if err != nil {
		return err
	}
	return n.keepCertificate()
}
