package account

import (
	"context"
	"fmt"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/node/account"
	"vigie/watchlist"
)

var secondFactorElsewhere = client.Advice{
	Fr: "Votre rôle exige une clé d'accès, que ce nœud ne sait pas vérifier. Utilisez un autre nœud et prévenez l'administrateur.",
	En: "Your role needs a passkey, which this node is not set up to check. Use another node, and tell the administrator.",
	Pt: "A sua função exige uma chave de acesso, que este nó não consegue verificar. Use outro nó e avise o administrador.",
}

// needsTwoFactors reports whether a role signs in with two factors, and says yes if the rule can't be read. An edge post without
// passkeys does not follow its home, because its staff have no other node to turn to.
func (h *Handler) needsTwoFactors(role watchlist.Role) bool {
	ofMembers, ofHome, err := h.Node.Accounts.ListTwoFactorRoles()
	if err != nil || slices.Contains(ofMembers, role) {
		return true
	}
	return h.passkeys != nil && (slices.Contains(h.Node.SignIn.Both, role) || slices.Contains(ofHome, role))
}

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
	if !h.needsTwoFactors(u.Role) {
		return nil
	}
	if h.passkeys == nil {
		const detail = "This role needs a passkey, and this node has no sign_in.domain. Set it, or sign in at another node."
		return &request.Error{Code: "passkey_due", Detail: detail, Advice: secondFactorElsewhere}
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

// NeedsPasskey reports whether an account must add a passkey before anything else.
func (h *Handler) NeedsPasskey(who *account.Identity) (bool, error) {
	if who.Machine || !h.needsTwoFactors(who.Role) {
		return false, nil
	}
	passkeys, isOfProvider, err := h.readFactors(who)
	return len(passkeys) == 0 && !isOfProvider, err
}

// CheckSession implements request.Guard.CheckSession. A session of one factor ends when a promotion or a new rule calls for two,
// unless its account had no passkey to show at the sign-in.
func (h *Handler) CheckSession(c *request.Call, who *account.Identity) error {
	if who.Machine {
		return h.checkKeyMaker(who)
	}
	isLockedScreen := who.Terms.IsScreen && c.IsBackground && c.Operation.ServesLockedScreen
	if !isLockedScreen && h.Activity.IsIdle(who) {
		return account.ErrIdle
	}
	if !who.Terms.HasOneFactor || !h.needsTwoFactors(who.Role) {
		return nil
	}
	passkeys, isOfProvider, err := h.readFactors(who)
	if isOfProvider || slices.ContainsFunc(passkeys, func(k watchlist.Passkey) bool { return k.CreatedAt < who.SignedInAt }) {
		return fmt.Errorf("the role needs two factors: %w", account.ErrUnauthenticated)
	}
	return err
}

func (h *Handler) readFactors(who *account.Identity) (passkeys []watchlist.Passkey, isOfProvider bool, err error) {
	u, err := h.Node.Accounts.User(watchlist.UserID(who.ID))
	if err != nil {
		return nil, false, err
	}
	if passkeys, err = h.Node.Registry.Passkeys(u.ID); err != nil {
		return nil, false, fmt.Errorf("read the passkeys: %w", err)
	}
	return passkeys, u.Provider != "", nil
}
