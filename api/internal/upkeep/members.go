package upkeep

import (
	"bytes"
	"cmp"
	"context"
	"encoding/pem"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/cluster"
	"vigie/cluster/member/pki"
	"vigie/node/upkeep"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// GetDataKeys returns the state of the keys and their rotation.
func (h *Handler) GetDataKeys(context.Context, gen.GetDataKeysRequestObject) (gen.GetDataKeysResponseObject, error) {
	out, err := h.describeKeys()
	return gen.GetDataKeys200JSONResponse(out), err
}

// RotateDataKey replaces a key.
func (h *Handler) RotateDataKey(ctx context.Context, req gen.RotateDataKeyRequestObject) (gen.RotateDataKeyResponseObject, error) {
	c := request.CallOf(ctx)
	what := upkeep.KeyChange{Key: string(req.Body.Key), Finish: req.Body.Finish}
	c.Event.Reason, c.Event.Changes = req.Body.Reason, []string{"key=" + what.Key}
	if what.Finish {
		c.Event.Changes = append(c.Event.Changes, "finish")
	}
	names := h.mapNodeNames()
	for _, id := range req.Body.Without {
		if _, ok := names[watchlist.NodeID(id)]; !ok {
			return nil, request.FailField("invalid", "/without", "not_found", "not the id of a member")
		}
		what.Absent = append(what.Absent, watchlist.NodeID(id))
		c.Event.Changes = append(c.Event.Changes, "without="+id)
	}
	if what.Key != string(client.KeyRotationKeyAuthority) && (what.Finish || len(what.Absent) > 0) || what.Finish && len(what.Absent) > 0 {
		return nil, request.FailField("invalid", "/key", "not_allowed", "finish and without are for the authority, and one at a time")
	}
	wctx, cancel := h.WriteContext(ctx)
	defer cancel()
	err := h.Node.Rotation.Rotate(wctx, what)
	if errors.Is(err, watchlist.ErrNotFound) {
		err = request.Fail("not_rotating")
	}
	if err != nil {
		return nil, err
	}
	out, err := h.describeKeys()
	return gen.RotateDataKey202JSONResponse(out), err
}

func (h *Handler) mapNodeNames() map[watchlist.NodeID]string {
	names := h.Node.Cluster.Status().MapNames()
	return names
}

func (h *Handler) describeKeys() (out client.DataKeys, err error) {
	st := h.Node.Rotation.Keys()
	ca, err := h.Node.Rotation.Authority()
	if err != nil {
		return out, err
	}
	known := h.mapNodeNames()
	names := func(ids []watchlist.NodeID) []string {
		return wire.Map(ids, func(id watchlist.NodeID) string { return known[id] })
	}
	out.Node.Resealing, out.Node.Done, out.Node.Problem = st.Resealing, st.Done, st.Problem
	out.Cluster.Retiring, out.Cluster.WaitsFor = st.Retiring, names(st.WaitsFor)
	out.Tls.Replacing, out.Tls.WaitsFor = st.Renaming, names(st.Unaware)
	a := &out.Authority
	a.Step, a.WaitsFor, a.Absent = authorityStepOut(&ca), names(ca.WaitsFor), names(ca.Absent)
	var text bytes.Buffer
	for _, cert := range ca.Certificates {
		if err := pem.Encode(&text, &pem.Block{Type: "CERTIFICATE", Bytes: cert.Raw}); err != nil {
			return out, err
		}
	}
	a.Certificates = strings.TrimSpace(text.String())
	if len(ca.Certificates) > 1 {
		out.NextAuthority = strings.TrimSpace(string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: ca.Certificates[1].Raw})))
	}
	return out, nil
}

func authorityStepOut(ca *upkeep.AuthorityStatus) client.DataKeysAuthorityStep {
	switch {
	case len(ca.Certificates) < 2:
		return client.DataKeysAuthorityStepSettled
	case !ca.Issued:
		return client.DataKeysAuthorityStepAccepting
	case len(ca.WaitsFor) > 0:
		return client.DataKeysAuthorityStepCertifying
	}
	return client.DataKeysAuthorityStepReady
}

const defaultTokenLife = time.Hour

// CreateJoinToken makes a token that admits one node.
func (h *Handler) CreateJoinToken(ctx context.Context, req gen.CreateJoinTokenRequestObject) (gen.CreateJoinTokenResponseObject, error) {
	request.CallOf(ctx).Event.Changes = []string{"role=" + string(req.Body.Role)}
	ttl := cmp.Or(time.Duration(req.Body.TtlSeconds)*time.Second, defaultTokenLife)
	wctx, cancel := h.WriteContext(ctx)
	defer cancel()
	token, err := h.Node.Cluster.Members.NewToken(wctx, watchlist.NodeRole(req.Body.Role), ttl)
	if err != nil {
		return nil, err
	}
	members, endsAt := h.Node.Cluster.Members, h.Now().Add(ttl).UnixMilli()
	out := gen.CreateJoinToken201JSONResponse{Token: token, Role: req.Body.Role, ExpiresAt: wire.TimeAt(endsAt)}
	if code := pki.NewCode(); members.PutCode(wctx, code, token, endsAt) {
		out.Code = code.Format(members.ClusterAddr, pki.ClusterPort)
	}
	return out, nil
}

// RemoveMember takes a node out of the cluster, and says whether it has erased its copies of travellers.
func (h *Handler) RemoveMember(ctx context.Context, req gen.RemoveMemberRequestObject) (gen.RemoveMemberResponseObject, error) {
	request.CallOf(ctx).Event.Subject = req.Member
	if !h.hasOtherVoter(watchlist.NodeID(req.Member)) {
		return nil, request.Fail("no_other_voter")
	}
	if request.CallOf(ctx).IsPreview {
		return gen.RemoveMember204Response{}, h.Node.Cluster.Members.Remove(ctx, watchlist.NodeID(req.Member))
	}
	awaitErasure, err := h.Node.Removals.Prepare(ctx, watchlist.NodeID(req.Member))
	if err != nil {
		return nil, err
	}
	wctx, cancel := h.WriteContext(ctx)
	defer cancel()
	erasure, err := confirmRemoval(ctx, h.Node.Cluster.Members.Remove(wctx, watchlist.NodeID(req.Member)), awaitErasure)
	if err != nil {
		return nil, err
	}
	c := request.CallOf(ctx)
	c.Event.Changes = []string{"travellers=" + string(erasure)}
	c.Headers["X-Vigie-Travellers"] = string(erasure)
	return gen.RemoveMember204Response{}, nil
}

// confirmRemoval waits for a removed node's report on its travellers. A node reports only once a member has told it of its removal,
// so the report also settles an unknown outcome. A node that removes itself needs that: the leader may close its connections before
// it answers, and refuses every further try.
func confirmRemoval(
	ctx context.Context, removeErr error, awaitErasure func(context.Context) watchlist.TravellerErasure,
) (watchlist.TravellerErasure, error) {
	if removeErr != nil && !errors.Is(removeErr, watchlist.ErrOutcomeUnknown) {
		return "", removeErr
	}
	erasure := awaitErasure(ctx)
	if erasure == watchlist.TravellersUnconfirmed {
		return erasure, removeErr
	}
	return erasure, nil
}

// PromoteMember makes a nonvoter a voter.
func (h *Handler) PromoteMember(ctx context.Context, req gen.PromoteMemberRequestObject) (gen.PromoteMemberResponseObject, error) {
	request.CallOf(ctx).Event.Subject = req.Member
	wctx, cancel := h.WriteContext(ctx)
	defer cancel()
	return gen.PromoteMember204Response{}, h.Node.Cluster.Members.Promote(wctx, watchlist.NodeID(req.Member))
}

// TransferLeadership hands leadership to another node.
func (h *Handler) TransferLeadership(
	ctx context.Context, req gen.TransferLeadershipRequestObject,
) (gen.TransferLeadershipResponseObject, error) {
	request.CallOf(ctx).Event.Subject = req.Params.To
	if leader := h.Node.Cluster.Status().Leader; leader != "" && !h.hasOtherVoter(leader) {
		return nil, request.Fail("no_other_voter")
	}
	wctx, cancel := h.WriteContext(ctx)
	defer cancel()
	err := h.Node.Cluster.Members.TransferLeadership(wctx, watchlist.NodeID(req.Params.To))
	if request.HasCode(err, "no_leader") && h.Node.Cluster.Status().Leader != "" {
		return nil, &request.Error{Code: "leader_stays", Cause: err}
	} else if err != nil {
		return nil, err
	}
	return gen.TransferLeadership204Response{}, nil
}

// hasOtherVoter reports whether the cluster has a voter other than id.
func (h *Handler) hasOtherVoter(id watchlist.NodeID) bool {
	return slices.ContainsFunc(h.Node.Cluster.Status().Members, func(m cluster.MemberStatus) bool {
		return m.Role == watchlist.NodeVoter && m.ID != id
	})
}

// SwitchFaceSearch stops or allows face search on all nodes.
func (h *Handler) SwitchFaceSearch(ctx context.Context, req gen.SwitchFaceSearchRequestObject) (gen.SwitchFaceSearchResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Reason, c.Event.Changes = req.Body.Reason, []string{"face_search=" + strconv.FormatBool(req.Body.On)}
	_, err := h.Propose(ctx, request.Idempotency{}, command.FaceSearchPut{Off: !req.Body.On, Reason: req.Body.Reason})
	return gen.SwitchFaceSearch204Response{}, err
}
