package account

import (
	"context"
	"errors"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/node/account"
)

var (
	// importSteps are the operations that a running import sends.
	importSteps = []string{"importEntries", "importReports", "readList", "rememberListSource"}
	// referralSteps are those by which a referral that waited for the link arrives. They need the receipt of an earlier search.
	referralSteps = []string{"giveVerdict", "attachTraveller"}
)

// AdmitRequest implements request.Guard.AdmitRequest.
func (h *Handler) AdmitRequest(ctx context.Context, c *request.Call, isActivity bool) error {
	op := c.Operation
	err := h.Node.Sessions.Activity.Admit(ctx, &c.Caller, account.Use{
		IsActivity: isActivity, IsBackground: c.IsBackground, ServesLockedScreen: op.ServesLockedScreen, NeedsProof: op.NeedsProof,
		IsImport: slices.Contains(importSteps, op.ID), IsReferral: slices.Contains(referralSteps, op.ID),
	})
	switch {
	case errors.Is(err, account.ErrScreenLocked):
		return &request.Error{Code: "screen_locked", Advice: wire.AdviceOut(texts.Get("access.screen_locked"))}
	case errors.Is(err, account.ErrProofRequired):
		return request.Fail("proof_required")
	}
	return err
}

// LockScreen locks a screen's session at this node, until its next proof.
func (h *Handler) LockScreen(ctx context.Context, _ gen.LockScreenRequestObject) (gen.LockScreenResponseObject, error) {
	who := &request.CallOf(ctx).Caller
	if who.Machine {
		return nil, request.Fail("people_only")
	}
	h.Node.Sessions.Activity.Lock(ctx, who)
	return gen.LockScreen204Response{}, nil
}
