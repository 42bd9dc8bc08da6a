package upkeep

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// AuthorityStatus describes the cluster's certificate authorities and the progress of their rotation.
type AuthorityStatus struct {
	// Certificates holds the authority in force and, during a rotation, the next one. API clients should trust both.
	Certificates []*x509.Certificate
	// Issued is true once all members trust the next authority and begin to take its certificates. WaitsFor lists the
	// members that have not completed the current step.
	Issued   bool
	WaitsFor []watchlist.NodeID
	// Absent lists the members that an operator has decided not to wait for.
	Absent []watchlist.NodeID
}

// Authority reports the cluster's authorities as this node knows them.
func (s *Rotation) Authority() (AuthorityStatus, error) {
	known := s.ID.Authorities()
	out := AuthorityStatus{Certificates: known.Certificates(), Absent: known.Setup.Absent}
	if known.Next == nil {
		return out, nil
	}
	setup, err := registry.Cluster.Get(s.Cluster.Registry())
	if err != nil {
		return out, fmt.Errorf("reading the cluster setup: %w", err)
	}
	members, err := s.Cluster.Registry().Members()
	if err != nil {
		return out, fmt.Errorf("reading the member list: %w", err)
	}
	out.WaitsFor, out.Issued = setup.Awaited(members)
	out.Absent = setup.Absent
	return out, nil
}

// Vouches reports whether the authority in force issued cert.
func (s *Rotation) Vouches(cert *x509.Certificate) bool {
	return bytes.Equal(s.ID.Authorities().Current.SubjectKeyId, cert.AuthorityKeyId)
}

// RotateAuthority begins to replace the cluster's authority. Every member first declares that it trusts the next
// authority and then takes a certificate from it; DropAuthority ends the rotation. absent lists members not to wait
// for, and a later call can add more. It fails with watchlist.ErrRotating if the call would change nothing or the
// cluster key is being rotated.
func (s *Rotation) RotateAuthority(ctx context.Context, absent []watchlist.NodeID) error {
	if err := s.Cluster.Linearizable(ctx); err != nil {
		return err
	}
	setup, err := registry.Cluster.Get(s.Cluster.Registry())
	if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	if s.Cluster.Clock.IsWrong() {
		return transport.ErrClock
	}
	put := command.AuthorityPut{Cert: setup.NextCert, Key: setup.NextKey, Beside: setup.CAKey}
	put.Absent = append(slices.Clone(setup.Absent), absent...)
	if len(setup.NextCert) == 0 {
		if !s.ID.ClusterKey.Current(setup.CAKey) {
			return watchlist.ErrRotating
		}
		next, err := pki.NewAuthority(s.ID.Cluster, s.Cluster.Now())
		if err != nil {
			return err
		}
		der, err := next.MarshalKey()
		if err != nil {
			return err
		}
		if put.Key, err = s.ID.ClusterKey.Seal(der, []byte(datadir.CAKeyContext)); err != nil {
			return fmt.Errorf("sealing the authority key: %w", err)
		}
		put.Cert = next.Certificate().Raw
	} else if len(absent) == 0 {
		return watchlist.ErrRotating
	}
	return s.proposeRotationStep(ctx, put)
}

// DropAuthority ends the rotation: members and API clients no longer trust the old authority. It fails with
// watchlist.ErrRotating while an awaited member still has an old certificate, and with watchlist.ErrNotFound if no
// rotation is under way.
func (s *Rotation) DropAuthority(ctx context.Context) error {
	if err := s.Cluster.Linearizable(ctx); err != nil {
		return err
	}
	setup, err := registry.Cluster.Get(s.Cluster.Registry())
	if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	if len(setup.NextCert) == 0 {
		return fmt.Errorf("another authority: %w", watchlist.ErrNotFound)
	}
	return s.proposeRotationStep(ctx, command.AuthorityDrop{Cert: setup.CACert})
}

// proposeRotationStep proposes a step and waits until it is applied. A step is refused while an earlier step is
// incomplete.
func (s *Rotation) proposeRotationStep(ctx context.Context, step command.Body) error {
	res, err := s.Cluster.Propose(ctx, command.New(replica.NodeActor, step))
	if err == nil && res.Code == command.Conflict {
		err = watchlist.ErrRotating
	} else if err == nil && res.Code != command.OK {
		err = errors.New("replacing the authority: " + string(res.Code))
	}
	if err != nil {
		return err
	}
	if err := s.Cluster.WaitIndex(ctx, res.Index); err != nil {
		return err
	}
	return s.learnAuthorities()
}

// learnAuthorities adopts the authorities in the registry.
func (s *Rotation) learnAuthorities() error {
	s.ID.Mu.Lock()
	defer s.ID.Mu.Unlock()
	setup, err := registry.Cluster.Get(s.Cluster.Registry())
	if errors.Is(err, watchlist.ErrNotFound) || s.Cluster.Directory.IsBehind() {
		return nil // the setup that a member sent is newer than the registry
	} else if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	// A setup that is sealed with another cluster key is left to followClusterKey.
	if s.ID.Authorities().Matches(&setup) || !s.ID.ClusterKey.Current(setup.CAKey) {
		return nil
	}
	s.Log.Info("the cluster's authorities have changed",
		"event", "authority", "certificate", command.AuthorityName(setup.CACert), "next", len(setup.NextCert) > 0)
	return s.ID.SaveSetup(s.Cluster.Dir, setup)
}

// FollowAuthority takes this node's next step in a rotation of the authority.
func (s *Rotation) FollowAuthority(ctx context.Context) error {
	if err := s.learnAuthorities(); err != nil {
		return err
	}
	known := s.ID.Authorities()
	if known.Next == nil || s.Cluster.Directory.IsBehind() {
		return s.ensureCertificate()
	}
	self, err := s.Cluster.Registry().Member(s.ID.Node)
	if err != nil {
		return fmt.Errorf("reading this node's record: %w", err)
	}
	name := command.AuthorityName(known.Next.Raw)
	if self.Trusts != name {
		return s.publishKeys(ctx, func(k *command.MemberKeys) { k.Trusts = name })
	}
	st, err := s.Authority()
	if err != nil || !st.Issued {
		return err
	}
	if err := s.switchCertificate(known.Next); err != nil || self.Issuer == name {
		return err
	}
	return s.publishKeys(ctx, func(k *command.MemberKeys) { k.Issuer = name })
}

// ensureCertificate takes a certificate from the authority in force, unless the present certificate is trusted. A
// certificate of the next authority must stay, because the other members may already have dropped the old authority.
func (s *Rotation) ensureCertificate() error {
	known := s.ID.Authorities()
	s.ID.Mu.RLock()
	counts := known.Issued(s.ID.Cert)
	s.ID.Mu.RUnlock()
	if counts {
		return nil
	}
	return s.switchCertificate(known.Current)
}

// switchCertificate makes this node use a certificate issued by the given authority.
func (s *Rotation) switchCertificate(by *x509.Certificate) error {
	s.ID.Mu.Lock()
	if bytes.Equal(by.SubjectKeyId, s.ID.Cert.AuthorityKeyId) {
		s.ID.Mu.Unlock()
		return nil
	}
	err := s.ID.Certify(s.Cluster.Dir, s.ID.Key, by, s.Cluster.Now())
	s.ID.Mu.Unlock()
	if err == nil {
		s.Cluster.TLS.Renew()
	}
	return err
}

// authorityRequest comes from a member that missed a rotation of the authority. The certificate request (DER) proves
// that the member holds its pinned key.
type authorityRequest struct {
	Request []byte `cbor:"1,keyasint"`
}

// AuthorityReply tells such a member the authorities, whose keys are sealed with the cluster key, and the members.
type AuthorityReply struct {
	Setup  command.ClusterSetup `cbor:"1,keyasint"`
	Roster datadir.Roster       `cbor:"2,keyasint"`
}

func (s *Rotation) serveAuthority(w http.ResponseWriter, r *http.Request) {
	var req authorityRequest
	err := transport.ReadRequest(r, &req)
	var out AuthorityReply
	if err == nil {
		out, err = s.answerAuthority(req)
	}
	transport.Reply(w, out, transport.Redact(err))
}

func (s *Rotation) answerAuthority(req authorityRequest) (out AuthorityReply, err error) {
	csr, err := pki.ParseRequest(req.Request)
	if err != nil {
		return out, err
	}
	if out.Roster, err = s.Cluster.Directory.Members(); err != nil {
		return out, err
	}
	pin := pki.RequestSPKI(csr)
	if !slices.ContainsFunc(out.Roster.Members, func(m watchlist.Member) bool { return m.Pinned(pin) }) {
		return AuthorityReply{}, transport.ErrRefused
	}
	if err := s.learnAuthorities(); err != nil { // RunCertificate may not have seen the latest change yet
		return AuthorityReply{}, err
	}
	out.Setup = s.ID.Authorities().Setup
	return out, nil
}

// FindAuthority asks the members, authenticated by their pinned keys alone, for the current authority, and adopts it.
func (s *Rotation) FindAuthority(ctx context.Context) error {
	s.ID.Mu.RLock()
	key := s.ID.Key
	s.ID.Mu.RUnlock()
	csr, err := pki.NewRequest(key)
	if err != nil {
		return err
	}
	client, done := s.Cluster.TLS.PinnedClient()
	defer done()
	var errs []error
	for _, m := range s.Cluster.Directory.Others() {
		var got AuthorityReply
		err := transport.Post(ctx, client, m.ID, PathAuthority, authorityRequest{csr}, &got)
		if err == nil {
			err = s.AdoptAuthority(got)
		}
		if err == nil {
			s.Log.Warn("the cluster's authority was replaced while this node was away; it has the new one now",
				"event", "authority_found", "from", string(m.ID))
			return nil
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// AdoptAuthority adopts a member's answer if it is of this cluster and newer than this node's registry. A member that
// was away itself may report an authority that has been dropped.
func (s *Rotation) AdoptAuthority(got AuthorityReply) error {
	if applied, _, _ := s.Cluster.Registry().Position(); got.Roster.Index <= applied || s.ID.Authorities().Matches(&got.Setup) {
		return errors.New("that member knows of no other authority than this node")
	}
	found := &datadir.Identity{NodeRecord: s.ID.NodeRecord, ClusterKey: s.ID.ClusterKey}
	if err := found.SetAuthorities(got.Setup); err != nil {
		return err
	}
	if _, err := found.Authority(); err != nil || got.Setup.ClusterID != s.ID.Cluster {
		return errors.Join(errors.New("the authority that a member told is not of this cluster"), err)
	}
	// The roster comes first. While the roster is newer than the registry, learnAuthorities does not go back to the
	// registry's setup.
	s.Cluster.Directory.Adopt(got.Roster)
	s.ID.Mu.Lock()
	err := s.ID.SaveSetup(s.Cluster.Dir, got.Setup)
	s.ID.Mu.Unlock()
	if err != nil {
		return err
	}
	return s.ensureCertificate()
}
