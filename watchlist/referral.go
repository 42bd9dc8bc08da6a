package watchlist

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"
)

// MaxReferrals is the most referrals that an account is shown at once.
const MaxReferrals = 200

// Referral is what the account that searched may know of an adjudication. It leaves out who decided, grounds and notes.
// It also leaves out the record's place in the order of changes, because gaps between places would reveal discreet
// alerts.
type Referral struct {
	ID AdjudicationID `cbor:"1,keyasint"`
	// Entry is the id of the entry or, if Document is true, of the reported document.
	Entry    EntryID `cbor:"2,keyasint"`
	Document bool    `cbor:"3,keyasint,omitempty"`
	Status   Verdict `cbor:"4,keyasint"`
	// Awaits and Single are those of Adjudication.
	Awaits bool `cbor:"5,keyasint,omitempty"`
	Single bool `cbor:"6,keyasint,omitempty"`
	// Measure is the last one that followed a hit, or "".
	Measure Measure `cbor:"7,keyasint,omitempty"`
	// SearchedAt and ChangedAt are Unix milliseconds.
	SearchedAt int64 `cbor:"8,keyasint"`
	ChangedAt  int64 `cbor:"9,keyasint"`
}

// Referral returns what the account that searched may know of the record. ok is false for a discreet alert, of which
// that account may know nothing.
func (a *Adjudication) Referral() (r Referral, ok bool) {
	if a.Encounter.Discreet {
		return Referral{}, false
	}
	return Referral{
		ID: a.ID, Entry: a.Encounter.Entry, Document: a.Document, Status: a.Status, Awaits: a.Awaits, Single: a.Single(),
		Measure: a.LastMeasure(), SearchedAt: a.Encounter.At, ChangedAt: a.ChangedAt,
	}, true
}

// ReferralQuery asks for the referrals of one account, the last change first.
type ReferralQuery struct {
	// By is the account, as Encounter.By names it.
	By string `cbor:"1,keyasint"`
	// Within is how long ago a referral may have changed last.
	Within time.Duration `cbor:"2,keyasint"`
	// The answer is held back for up to Wait while the list's ReferralsVersion is Seen.
	Seen string        `cbor:"3,keyasint,omitempty"`
	Wait time.Duration `cbor:"4,keyasint,omitempty"`
}

// ReferralsVersion returns a digest of a list of referrals. It depends on nothing but the list.
func ReferralsVersion(list []Referral) string {
	sum := sha256.Sum256(fmt.Append(nil, list))
	return hex.EncodeToString(sum[:8])
}

// DocumentNextStep is NextStep for a reported document.
func DocumentNextStep(status Verdict, awaits bool) Advice {
	switch {
	case status == VerdictConfirmed:
		return Advice{
			"C'est bien le document signalé : retenez-le. Son porteur n'est pas recherché de ce fait et peut en être la victime.",
			"It is the reported document: keep it. Its bearer is not wanted for that and may be its victim.",
			"É mesmo o documento assinalado: retenha-o. O portador não é procurado por isso e pode ser a vítima.",
		}
	case status == VerdictNotSamePerson:
		return Advice{
			"Ce n'est pas le document signalé. S'il reste une piste, voyez-la d'abord. Sinon, rendez-le et poursuivez le contrôle normal.",
			"It is not the reported document. If there is a lead, see to it first. If not, give it back and go on with the normal check.",
			"Não é o documento assinalado. Se houver uma pista, trate-a primeiro. Senão, devolva-o e prossiga o controlo normal.",
		}
	}
	return NextStep(status, awaits, false)
}
