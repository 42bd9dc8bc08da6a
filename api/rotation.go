package api

import (
	"bytes"
	"context"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"strings"

	"vigie/api/gen"
	"vigie/watchlist"
)

// KeyStatus says how the keys of a node and the cluster's authority stand.
type KeyStatus struct {
	// Resealing: the node key was replaced, and old data is being sealed anew; Done counts
	// what was looked at, Problem says why it does not go on.
	Resealing bool
	Done      int
	Problem   string
	// Retiring: the cluster key was replaced, and WaitsFor names the members that still need
	// the earlier one.
	Retiring bool
	WaitsFor []watchlist.NodeID
	// Renaming: the node's TLS key is being replaced, and Unaware names the members that
	// don't know the next one.
	Renaming bool
	Unaware  []watchlist.NodeID

	// Authorities are the certificate in force and the one that takes its place, if one does:
	// Issued tells that all accept it, Behind names who holds up the step, Absent who is not
	// waited for.
	Authorities    []*x509.Certificate
	Issued         bool
	Behind, Absent []watchlist.NodeID
}

// KeyChange is one step of replacing a key.
type KeyChange struct {
	// Key is "node", "cluster", "tls" or "authority".
	Key string
	// Finish ends the authority before, Absent are members not to wait for.
	Finish bool
	Absent []watchlist.NodeID
}

// GetDataKeys tells how the keys stand.
func (s *service) GetDataKeys(context.Context, gen.GetDataKeysRequestObject) (gen.GetDataKeysResponseObject, error) {
	out, err := s.describeKeys()
	return gen.GetDataKeys200JSONResponse(out), err
}

// RotateDataKey replaces a key.
func (s *service) RotateDataKey(ctx context.Context, req gen.RotateDataKeyRequestObject) (gen.RotateDataKeyResponseObject, error) {
	c := callOf(ctx)
	what := KeyChange{Key: string(req.Body.Key), Finish: req.Body.Finish}
	c.event.Reason, c.event.Changes = req.Body.Reason, []string{"key=" + what.Key}
	if what.Finish {
		c.event.Changes = append(c.event.Changes, "finish")
	}
	names := s.mapNodeNames()
	for _, id := range req.Body.Without {
		if _, ok := names[watchlist.NodeID(id)]; !ok {
			return nil, failField("invalid", "/without", "not_found", "not the id of a member")
		}
		what.Absent = append(what.Absent, watchlist.NodeID(id))
		c.event.Changes = append(c.event.Changes, "without="+id)
	}
	if what.Key != string(gen.KeyRotationKeyAuthority) && (what.Finish || len(what.Absent) > 0) || what.Finish && len(what.Absent) > 0 {
		return nil, failField("invalid", "/key", "not_allowed", "finish and without are for the authority, and one at a time")
	}
	wctx, cancel := s.writeContext(ctx)
	defer cancel()
	err := s.deps.Rotation.Rotate(wctx, what)
	if errors.Is(err, watchlist.ErrNotFound) {
		err = fail("not_rotating")
	}
	if err != nil {
		return nil, err
	}
	out, err := s.describeKeys()
	return gen.RotateDataKey202JSONResponse(out), err
}

func (s *service) mapNodeNames() map[watchlist.NodeID]string {
	names := map[watchlist.NodeID]string{}
	for _, m := range s.deps.Cluster.Status().Members {
		names[m.ID] = m.Name
	}
	return names
}

func (s *service) describeKeys() (out gen.DataKeys, err error) {
	st, err := s.deps.Rotation.Keys()
	if err != nil {
		return out, err
	}
	known := s.mapNodeNames()
	names := func(ids []watchlist.NodeID) []string {
		return mapAll(ids, func(id watchlist.NodeID) string { return known[id] })
	}
	out.Node.Resealing, out.Node.Done, out.Node.Problem = st.Resealing, st.Done, st.Problem
	out.Cluster.Retiring, out.Cluster.WaitsFor = st.Retiring, names(st.WaitsFor)
	out.Tls.Replacing, out.Tls.WaitsFor = st.Renaming, names(st.Unaware)
	a := &out.Authority
	a.Step, a.WaitsFor, a.Absent = authorityStepOut(&st), names(st.Behind), names(st.Absent)
	var text bytes.Buffer
	for _, cert := range st.Authorities {
		if err := pem.Encode(&text, &pem.Block{Type: "CERTIFICATE", Bytes: cert.Raw}); err != nil {
			return out, err
		}
	}
	a.Certificates = strings.TrimSpace(text.String())
	if len(st.Authorities) > 1 {
		out.NextAuthority = strings.TrimSpace(string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: st.Authorities[1].Raw})))
	}
	return out, nil
}

func authorityStepOut(st *KeyStatus) gen.DataKeysAuthorityStep {
	switch {
	case len(st.Authorities) < 2:
		return gen.DataKeysAuthorityStepSettled
	case !st.Issued:
		return gen.DataKeysAuthorityStepAccepting
	case len(st.Behind) > 0:
		return gen.DataKeysAuthorityStepCertifying
	}
	return gen.DataKeysAuthorityStepReady
}

// Rotation replaces keys and the certificate authority.
type Rotation interface {
	Keys() (KeyStatus, error)
	// Rotate fails with watchlist.ErrRotating while an earlier step is not done, and with
	// watchlist.ErrNotFound when there is nothing to finish.
	Rotate(ctx context.Context, what KeyChange) error
}
