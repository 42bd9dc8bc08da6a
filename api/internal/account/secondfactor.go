package account

import (
	"context"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
)

// hasTwoFactors reports whether the sign-in does for every role. A provider's account has no password, so there the PIN or the
// fingerprint that unlocks a passkey is the second factor.
func (u *signedInUser) hasTwoFactors() bool {
	hasOtherFactor := u.password || u.Provider != ""
	hasTwoHere := u.passkey != nil && hasOtherFactor
	return u.hasTwoAtProvider || hasTwoHere
}

// checkSecondFactor demands a passkey beside the password if the account's role needs both. An account without a passkey gets in,
// to add one.
func (h *Handler) checkSecondFactor(ctx context.Context, u *signedInUser, proof *client.PasskeyProof) error {
	if !h.Node.Sessions.NeedsTwoFactors(u.Role) {
		return nil
	}
	if h.readWays().passkeys == nil {
		const detail = "This role needs a passkey, and no address of this node lies in sign_in.domain. Sign in at another node."
		return &request.Error{Code: "passkey_due", Detail: detail, Advice: wire.AdviceOut(texts.Get("access.second_factor_elsewhere"))}
	}
	if proof.Ticket == "" {
		list, err := h.Node.Registry.Passkeys(u.ID)
		if err == nil && len(list) > 0 {
			err = request.Fail("passkey_required")
		}
		return err
	}
	in, err := decodeProof(proof)
	if err != nil {
		return err
	}
	if in.User() != u.ID {
		return request.Fail("invalid_credentials")
	}
	got, err := h.checkPasskey(ctx, &in)
	u.passkey = &got
	return err
}
