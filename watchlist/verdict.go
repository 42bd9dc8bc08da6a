package watchlist

import (
	"fmt"
	"slices"
)

// VerdictRefusal is why a verdict is refused, "" when it is not.
type VerdictRefusal string

// The refusals: the account has confirmed already, others have decided, or there are
// MaxVerdicts.
const (
	VerdictSamePerson VerdictRefusal = "same_person"
	VerdictDecided    VerdictRefusal = "decided"
	VerdictTooMany    VerdictRefusal = "too_many"
)

// SecondLine reports whether a role is that of the second line, or of the office that
// keeps the list.
func (r Role) SecondLine() bool { return r == RoleSupervisor || r == RoleAdministrator }

// NeedsTwo reports whether a hit on an entry with that action takes two people: where
// somebody is held, turned away or searched, or loses a document (L7). An unknown
// action does.
func (a Action) NeedsTwo() bool {
	return a != ActionLocate && a != ActionDiscreetCheck && a != ActionInquiryCheck
}

// Take adds a verdict that was given at a time. A refused one changes nothing, "" is
// none. Whoever is of the second line can open a decided record again by the verdict
// possible. What a cut-off post kept is never refused for what others decided
// meanwhile: it is noted as late.
func (a *Adjudication) Take(s VerdictStep, now int64) VerdictRefusal {
	if len(a.Steps) >= MaxVerdicts {
		return VerdictTooMany
	}
	if why := a.refuses(&s); why != "" {
		if !s.Kept {
			return why
		}
		s.Late = true
	}
	a.ChangedAt = now
	if s.Late {
		a.Steps = append(a.Steps, s)
		return ""
	}
	if a.DecidedAt != 0 {
		a.Status, a.DecidedAt, a.Round = VerdictPossible, 0, len(a.Steps)
	}
	a.Steps = append(a.Steps, s)
	switch {
	case s.Verdict == VerdictPossible:
	case s.Verdict == VerdictConfirmed && !a.confirmed():
		a.Awaits = true
	default:
		a.Status, a.DecidedAt, a.Awaits = s.Verdict, now, false
	}
	return ""
}

// Overtaken reports whether a verdict that was given at a time is of before the record was
// opened again: it knew nothing of what others had decided, and is no fresh look.
func (a *Adjudication) Overtaken(at int64) bool { return a.Round > 0 && at < a.Steps[a.Round].At }

func (a *Adjudication) refuses(s *VerdictStep) VerdictRefusal {
	switch {
	case a.DecidedAt != 0 && (s.Verdict != VerdictPossible || s.Kept || !s.Role.SecondLine()):
		return VerdictDecided
	case s.Verdict == VerdictConfirmed && a.DecidedAt == 0 &&
		slices.ContainsFunc(a.Confirmations(), func(x VerdictStep) bool { return a.isByOnePerson(x.By, s.By) }):
		return VerdictSamePerson
	}
	return ""
}

// isByOnePerson reports whether two verdicts come from one account. Records without a stop are of feature levels at which no account
// worked both at home and at an edge post.
func (a *Adjudication) isByOnePerson(first, second string) bool {
	return first == second || (a.Stop.ID != "" && SameAccount(first, second))
}

// Confirmations returns the confirmations that count: those since the record was last opened, unless late or void.
func (a *Adjudication) Confirmations() (out []VerdictStep) {
	return Filter(a.Steps[a.Round:], func(s VerdictStep) bool { return s.Verdict == VerdictConfirmed && !s.Late && !s.Void })
}

// confirmed reports whether the confirmations make a hit: one is enough unless the
// action needs two, of whom one is of the second line.
func (a *Adjudication) confirmed() bool {
	c := a.Confirmations()
	return !a.Action.NeedsTwo() || len(c) > 1 && slices.ContainsFunc(c, func(s VerdictStep) bool { return s.Role.SecondLine() })
}

// Single reports whether the record is a hit by the word of one person: what takes two must
// not be done on it.
func (a *Adjudication) Single() bool {
	return a.Status == VerdictConfirmed && !a.Action.NeedsTwo()
}

// Knows reports whether a verdict is in the record.
func (a *Adjudication) Knows(step string) bool {
	return slices.ContainsFunc(a.Steps, func(s VerdictStep) bool { return s.ID == step })
}

// KeepUntil is when the record is deleted, Unix milliseconds.
func (a *Adjudication) KeepUntil() int64 {
	isEvidence := a.Stop.ID != "" && a.HadCustody()
	if a.Status == VerdictConfirmed || isEvidence {
		return a.ChangedAt + KeepHit
	}
	return a.ChangedAt + KeepOpen
}

// Validate lists what is wrong with a finding, with pointers into the API's request.
func (f *Finding) Validate() ValidationError {
	k := &checker{}
	e := &f.Encounter
	k.text("/query", string(e.Query), MaxShort, true)
	if !e.Entry.Valid() {
		k.add("/entry_id", "malformed", "an entry id is ORIGIN-uuid")
	}
	oneOf(k, "/band", e.Band, BandWeak, BandPossible, BandStrong)
	k.count("/carried_by", len(e.CarriedBy), maxCarriedBy)
	for _, x := range e.CarriedBy {
		oneOf(k, "/carried_by", x,
			EvidenceFace, EvidenceName, EvidenceBirth, EvidenceSex, EvidenceNationality, EvidenceDocument, EvidenceObject)
	}
	if slices.Max(e.Results[:]) > ResultSame {
		k.add("/results", "unknown_value", "not one of the allowed values")
	}
	if e.Cleared != nil {
		checkGrounds(k, e.Cleared.Grounds)
	}
	k.text("/node", string(e.Node), MaxShort, true)
	k.text("/post", e.Post, MaxShort, false)
	k.text("/by", e.By, MaxShort, true)
	if s := f.Step; s != nil {
		s.check(k, e.Object == "")
	}
	if e.Object != "" {
		oneOf(k, "/object", e.Object, ObjectBoat, ObjectVehicle, ObjectPhone)
		if f.Measure != nil || f.SameAs != "" || (f.Step != nil && f.Step.Verdict != VerdictInconclusive) {
			k.add("/verdict", "not_allowed", "the sighting of an object identifies nobody, and takes no verdict or measure")
		}
	}
	if f.Search != nil && (f.Step != nil || f.Measure != nil) {
		k.add("/search", "malformed", "a search comes without a verdict or a measure")
	}
	if f.IsOtherLead && (f.Step == nil || f.Step.Verdict != VerdictPossible) {
		k.add("/verdict", "malformed", "another lead of the traveller comes with the verdict possible")
	}
	k.text("/same_as", string(f.SameAs), MaxShort, false)
	if m := f.Measure; m != nil {
		k.text("/id", m.ID, MaxShort, true)
		k.text("/by", m.By, MaxShort, true)
		k.errs = append(k.errs, m.ValidateDetails()...)
		if !m.Measure.Valid() || f.Step != nil || f.Basis == nil {
			k.add("/measure", "malformed", "one of the measures, with its basis and without a verdict")
		}
	}
	return k.errs
}

func checkGrounds(k *checker, grounds []Ground) {
	k.count("/grounds", len(grounds), 5)
	for i, g := range grounds {
		oneOf(k, fmt.Sprintf("/grounds/%d", i), g, GroundFace, GroundDocument, GroundInterview, GroundFingerprints, GroundOwner)
	}
}

func (s *VerdictStep) check(k *checker, isComparison bool) {
	k.text("/id", s.ID, MaxShort, true)
	oneOf(k, "/verdict", s.Verdict, VerdictPossible, VerdictConfirmed, VerdictNotSamePerson, VerdictInconclusive)
	checkGrounds(k, s.Grounds)
	if s.DidNotCome && s.Verdict != VerdictInconclusive {
		k.add("/did_not_come", "not_allowed", "nobody has compared a passenger who did not come: give the verdict inconclusive")
	}
	if len(s.Grounds) == 0 && s.Verdict != VerdictPossible && !s.DidNotCome && isComparison {
		k.add("/grounds", "required", "say what the verdict rests on")
	}
	if s.FreeAgain && (s.Verdict != VerdictPossible || s.Splits || s.Corrected) {
		k.add("/free_again", "not_allowed", "this decides nothing else: give the verdict possible")
	}
	k.text("/note", s.Note, MaxNote, false)
	k.text("/in_error", string(s.SetsAside), MaxShort, false)
	k.text("/by", s.By, MaxShort, true)
	k.text("/post", s.Post, MaxShort, false)
}
