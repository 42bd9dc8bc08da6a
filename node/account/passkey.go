package account

import (
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"

	"vigie/watchlist"
)

// ChallengeLife is how long an authenticator may take.
const ChallengeLife = 5 * time.Minute

const purposeSignIn, purposeEnrol = "passkey", "passkey/new"

// ErrPasskey: the answer of an authenticator does not hold. Its cause is for the log of a
// developer: it quotes what was sent.
var ErrPasskey = errors.New("the passkey was refused")

// Passkeys checks what authenticators answer (W3C Web Authentication, Level 3). They must
// verify their user, by a PIN or a finger, and keep the key with the account's name, so that
// nobody types a login. The challenge lies in the client's ticket. Safe for concurrent use.
type Passkeys struct {
	rp      *webauthn.WebAuthn
	tickets *Tickets
	now     func() time.Time
}

// NewPasskeys serves a domain, the relying party's id; origins are the addresses of the
// pages at which a passkey may be used, such as "https://vigie.example:8443".
func NewPasskeys(domain, name string, origins []string, tickets *Tickets, now func() time.Time) (*Passkeys, error) {
	rp, err := webauthn.New(&webauthn.Config{
		RPID: domain, RPDisplayName: name, RPOrigins: origins, AttestationPreference: protocol.PreferNoAttestation,
		AuthenticatorSelection: protocol.AuthenticatorSelection{
			RequireResidentKey: new(true), ResidentKey: protocol.ResidentKeyRequirementRequired, UserVerification: protocol.VerificationRequired,
		},
	})
	if err != nil {
		return nil, fmt.Errorf("set passkeys up for %s: %w", domain, err)
	}
	return &Passkeys{rp, tickets, now}, nil
}

// Domain is the relying party's id.
func (p *Passkeys) Domain() string { return p.rp.Config.RPID }

// Challenge begins a sign-in of anybody. Both results are base64url.
func (p *Passkeys) Challenge() (ticket, challenge string, err error) {
	_, s, err := p.rp.BeginDiscoverableLogin()
	if err != nil {
		return "", "", fmt.Errorf("begin a sign-in: %w", err)
	}
	ticket, err = p.tickets.Give(purposeSignIn, s, p.now().Add(ChallengeLife))
	return ticket, s.Challenge, err
}

// PasskeyProof is the answer of an authenticator to a Challenge; all but Ticket are bytes as
// WebAuthn defines them.
type PasskeyProof struct {
	Ticket                                                string
	ID, ClientData, AuthenticatorData, Signature, UserRef []byte
}

// User is the account that a proof claims to be of.
func (a *PasskeyProof) User() watchlist.UserID {
	id, _, _ := strings.Cut(string(a.UserRef), handleSeparator)
	return watchlist.UserID(id)
}

// handleSeparator ends the account's id in the user handle of an edge post.
const handleSeparator = "\x00"

// UserHandle returns the handle under which a device keeps an account's passkey for an edge post, or for the home if post is "".
// They differ, because a device keeps only one passkey for each domain and handle. A handle has at most 64 bytes.
func UserHandle(user watchlist.UserID, post string) []byte {
	if post == "" {
		return []byte(user)
	}
	sum := sha256.Sum256([]byte(post))
	return fmt.Appendf(nil, "%s%s%x", user, handleSeparator, sum[:8])
}

// Proved is what a good proof says.
type Proved struct {
	// Passkey is the one that was used, with its counter as it is now.
	Passkey watchlist.Passkey
	// Challenge was answered, and must not be again.
	Challenge string
}

// Check holds a proof against the passkeys of the account that it claims to be of. The error
// wraps ErrPasskey. Whether a counter has risen is for whoever stores it.
func (p *Passkeys) Check(a *PasskeyProof, list []watchlist.Passkey) (Proved, error) {
	refuse := func(err error) (Proved, error) { return Proved{}, fmt.Errorf("%w: %w", ErrPasskey, err) }
	var s webauthn.SessionData
	if err := p.tickets.Take(purposeSignIn, a.Ticket, &s, p.now()); err != nil {
		return refuse(err)
	}
	answer, err := protocol.CredentialAssertionResponse{
		PublicKeyCredential: credential(a.ID),
		AssertionResponse: protocol.AuthenticatorAssertionResponse{
			AuthenticatorResponse: protocol.AuthenticatorResponse{ClientDataJSON: a.ClientData},
			AuthenticatorData:     a.AuthenticatorData, Signature: a.Signature, UserHandle: a.UserRef,
		},
	}.Parse()
	if err != nil {
		return refuse(err)
	}
	owner := holder{id: watchlist.UserID(a.UserRef), list: list}
	_, got, err := p.rp.ValidatePasskeyLogin(func([]byte, []byte) (webauthn.User, error) { return owner, nil }, s, answer)
	if err != nil {
		return refuse(err)
	}
	for _, k := range list {
		if string(k.ID) == string(got.ID) {
			k.Counter = answer.Response.AuthenticatorData.Counter
			return Proved{Passkey: k, Challenge: s.Challenge}, nil
		}
	}
	return refuse(errors.New("no such passkey"))
}

// Offer is what a browser needs to make a passkey; Ticket, Challenge and Known are base64url.
type Offer struct {
	Ticket, Challenge string
	Known             []string
	// Algorithms are COSE numbers, the best first.
	Algorithms []int
}

// Begin offers an account one passkey more than it has.
func (p *Passkeys) Begin(u *watchlist.User, list []watchlist.Passkey) (Offer, error) {
	made, s, err := p.rp.BeginRegistration(holder{id: u.ID, login: u.Login, list: list})
	if err != nil {
		return Offer{}, fmt.Errorf("begin to add a passkey: %w", err)
	}
	o := Offer{Challenge: s.Challenge, Known: []string{}}
	o.Algorithms = watchlist.Map(made.Response.Parameters, func(a protocol.CredentialParameter) int { return int(a.Algorithm) })
	for _, k := range list {
		o.Known = append(o.Known, base64.RawURLEncoding.EncodeToString(k.ID))
	}
	o.Ticket, err = p.tickets.Give(purposeEnrol, s, p.now().Add(ChallengeLife))
	return o, err
}

// PasskeyAnswer is the answer of an authenticator to an Offer.
type PasskeyAnswer struct {
	Ticket                      string
	ID, ClientData, Attestation []byte
	Transports                  []string
}

// Finish gives the passkey that an authenticator has made for an account, without a name. The
// error wraps ErrPasskey.
func (p *Passkeys) Finish(a *PasskeyAnswer, user watchlist.UserID) (watchlist.Passkey, error) {
	refuse := func(err error) (watchlist.Passkey, error) {
		return watchlist.Passkey{}, fmt.Errorf("%w: %w", ErrPasskey, err)
	}
	var s webauthn.SessionData
	if err := p.tickets.Take(purposeEnrol, a.Ticket, &s, p.now()); err != nil {
		return refuse(err)
	}
	answer, err := protocol.CredentialCreationResponse{
		PublicKeyCredential: credential(a.ID),
		AttestationResponse: protocol.AuthenticatorAttestationResponse{
			AuthenticatorResponse: protocol.AuthenticatorResponse{ClientDataJSON: a.ClientData},
			AttestationObject:     a.Attestation, Transports: a.Transports,
		},
	}.Parse()
	if err != nil {
		return refuse(err)
	}
	got, err := p.rp.CreateCredential(holder{id: user}, s, answer)
	if err != nil {
		return refuse(err)
	}
	return watchlist.Passkey{
		ID: got.ID, PublicKey: got.PublicKey, Counter: got.Authenticator.SignCount,
		Synced: got.Flags.BackupEligible, Transports: a.Transports, Model: got.Authenticator.AAGUID,
	}, nil
}

func credential(id []byte) protocol.PublicKeyCredential {
	return protocol.PublicKeyCredential{
		Credential: protocol.Credential{ID: base64.RawURLEncoding.EncodeToString(id), Type: string(protocol.PublicKeyCredentialType)}, RawID: id,
	}
}

// holder is an account as the library wants it.
type holder struct {
	id    watchlist.UserID
	login string
	list  []watchlist.Passkey
}

func (h holder) WebAuthnID() []byte          { return []byte(h.id) }
func (h holder) WebAuthnName() string        { return h.login }
func (h holder) WebAuthnDisplayName() string { return h.login }

func (h holder) WebAuthnCredentials() []webauthn.Credential {
	out := make([]webauthn.Credential, len(h.list))
	for i, k := range h.list {
		out[i] = webauthn.Credential{
			ID: k.ID, PublicKey: k.PublicKey, Flags: webauthn.CredentialFlags{UserPresent: true, UserVerified: true, BackupEligible: k.Synced},
			Authenticator: webauthn.Authenticator{AAGUID: k.Model, SignCount: k.Counter},
		}
	}
	return out
}
