package watchlist

import (
	"slices"
	"strings"
)

// AnswerWithin is how long the owner of an entry has to acknowledge a report of a
// partner, in milliseconds: 12 hours.
const AnswerWithin int64 = 12 * 3600 * 1000

// maxReportedTime is the end of the year 9999 in Unix milliseconds. The API can't write a later time.
const maxReportedTime int64 = 253402300799999

// HitReport tells the owner of an entry what became of it in another country, or
// acknowledges such a report. It holds nothing of the traveller. Times are Unix
// milliseconds.
type HitReport struct {
	// ID begins with the country that wrote it. That of a report is its adjudication's,
	// that of an acknowledgment has the same UUID behind the owner's country.
	ID AdjudicationID `json:"id" cbor:"1,keyasint"`
	// To is the country that it is for.
	To Country `json:"to" cbor:"2,keyasint"`
	// Revision rises when the owner is told something new; an acknowledgment has that of the report.
	Revision uint64  `json:"revision" cbor:"3,keyasint"`
	Entry    EntryID `json:"entry" cbor:"4,keyasint"`
	Verdict  Verdict `json:"verdict,omitempty" cbor:"5,keyasint,omitempty"`
	Post     string  `json:"post,omitempty" cbor:"6,keyasint,omitempty"`
	At       int64   `json:"at" cbor:"7,keyasint"`
	// Officer stands for the account, see Pseudonym.
	Officer string `json:"officer" cbor:"8,keyasint"`
	// Acknowledges is the report that was read, "" in a report.
	Acknowledges AdjudicationID `json:"acknowledges,omitempty" cbor:"9,keyasint,omitempty"`

	// The rest stays where it is. CreatedAt is when the report was written here, or
	// arrived; AnsweredAt when the owner acknowledged it, by AnsweredBy.
	CreatedAt  int64  `json:"created_at" cbor:"10,keyasint"`
	KeepUntil  int64  `json:"keep_until" cbor:"11,keyasint"`
	AnsweredAt int64  `json:"answered_at,omitempty" cbor:"12,keyasint,omitempty"`
	AnsweredBy string `json:"answered_by,omitempty" cbor:"13,keyasint,omitempty"`
	// Index and Place put the arrival of a partner's report among the changes of adjudications, which webhooks follow.
	// Both are 0 in other reports, and in those that arrived before feature level 9.
	Index uint64 `json:"index,omitempty" cbor:"14,keyasint,omitempty"`
	Place uint32 `json:"place,omitempty" cbor:"15,keyasint,omitempty"`

	// Measure is the last measure after a hit. ClearedUntil is when the traveller's clearance ends, or 0 if there is none.
	Measure      Measure `json:"measure,omitempty" cbor:"16,keyasint,omitempty"`
	ClearedUntil int64   `json:"cleared_until,omitempty" cbor:"17,keyasint,omitempty"`
	// ClearedAt is when the clearance was given, which tells it from a later one. An acknowledgment that repeats ClearedAt and
	// ClearedUntil revokes that clearance.
	ClearedAt int64 `json:"cleared_at,omitempty" cbor:"18,keyasint,omitempty"`
	// Stop is zero in the report of a partner before feature level 11.
	Stop ReportedStop `json:"stop,omitzero" cbor:"19,keyasint,omitzero"`
	// HeldAs is the Person of the Hold that a partner's report has made here, or "". It stays where it is.
	HeldAs EntryID `json:"-" cbor:"20,keyasint,omitempty"`
	// Freed is what the owner himself knows of the person since the reported handover. It stays where it is.
	Freed Freedom `json:"-" cbor:"21,keyasint,omitzero"`
}

// ReportedStop is what the owner of an entry learns of a stop in another country.
type ReportedStop struct {
	Ticket string `json:"ticket" cbor:"1,keyasint"`
	// Since is when the traveller was stopped, in Unix milliseconds.
	Since int64 `json:"since" cbor:"2,keyasint"`
	// CallsOwner tells that the post waits for the owner's word, and HadCustody that an arrest was made at some time.
	CallsOwner bool `json:"calls_owner,omitempty" cbor:"3,keyasint,omitempty"`
	HadCustody bool `json:"had_custody,omitempty" cbor:"4,keyasint,omitempty"`
	// Escaped turns the report's release into an escape.
	Escaped bool `json:"escaped,omitempty" cbor:"5,keyasint,omitempty"`

	// The other fields are zero before feature level 14.

	// Action is the one for which the traveller was confirmed or waits.
	Action Action `json:"action,omitempty" cbor:"6,keyasint,omitempty"`
	// Results says how he compared with the entry. It is zero once he is ruled out.
	Results ComparisonResults `json:"-" cbor:"7,keyasint,omitzero"`
	// DidNotCome tells that nobody has seen him, and OnDocument that the report's Entry is a reported document.
	DidNotCome bool `json:"did_not_come,omitempty" cbor:"8,keyasint,omitempty"`
	OnDocument bool `json:"on_document,omitempty" cbor:"9,keyasint,omitempty"`
	// IsNotice turns an acknowledgment into the owner's word on a report: another traveller, who was stopped at Since, is held as the
	// same person. With Since 0 it takes that word back. No person has read the report by then.
	IsNotice bool `json:"is_notice,omitempty" cbor:"10,keyasint,omitempty"`

	// The remaining fields are zero before feature level 15.

	// HandedOverAt is as in Hold. In a notice it is that of the other traveller.
	HandedOverAt int64 `json:"-" cbor:"11,keyasint,omitempty"`
	// FreedAt is when the writer learned that the person who was handed over is free again, or 0.
	FreedAt int64 `json:"-" cbor:"12,keyasint,omitempty"`
	// IsMetAgain tells that the post takes its traveller for the one who was handed over as this person before.
	IsMetAgain bool `json:"-" cbor:"13,keyasint,omitempty"`
	// Theft has the kind and the time of the stop's mark of a stolen machine.
	Theft Mark `json:"-" cbor:"14,keyasint,omitzero"`
	// Object is as in Encounter.
	Object ObjectKind `json:"object,omitempty" cbor:"15,keyasint,omitempty"`
}

// WithoutFacts returns the stop without the fields of feature level 15.
func (s ReportedStop) WithoutFacts() ReportedStop {
	s.HandedOverAt, s.FreedAt, s.IsMetAgain, s.Theft, s.Object = 0, 0, false, Mark{}, ""
	return s
}

// WithoutCase returns the stop without the fields of feature levels 14 and 15.
func (s ReportedStop) WithoutCase() ReportedStop {
	return ReportedStop{Ticket: s.Ticket, Since: s.Since, CallsOwner: s.CallsOwner, HadCustody: s.HadCustody, Escaped: s.Escaped}
}

// HasSameClearance reports whether two reports name the same clearance, or both name none.
func (h *HitReport) HasSameClearance(other *HitReport) bool {
	return h.ClearedAt == other.ClearedAt && h.ClearedUntil == other.ClearedUntil
}

// HasSameOutcome reports whether two reports name the same measure and the same clearance.
func (h *HitReport) HasSameOutcome(other *HitReport) bool {
	return h.Measure == other.Measure && h.HasSameClearance(other)
}

// Due is when the owner should have acknowledged the report.
func (h *HitReport) Due() int64 { return h.CreatedAt + AnswerWithin }

// Origin is the country that wrote it.
func (id AdjudicationID) Origin() Country { return EntryID(id).Origin() }

// In gives the id with the same UUID of another country.
func (id AdjudicationID) In(c Country) AdjudicationID {
	_, uuid, _ := strings.Cut(string(id), "-")
	return AdjudicationID(string(c) + "-" + uuid)
}

// Pseudonym stands for an account towards one partner: the same each time, so that the
// partner can ask back, and another for each partner. Accounts have random ids.
func Pseudonym(account string, partner Country) string {
	return Digest([]byte("vigie/pseudonym/1\n" + string(partner) + "\n" + account))[:12]
}

// Validate lists what is wrong with what travels of a report.
func (h *HitReport) Validate() ValidationError {
	k := &checker{}
	if !h.Entry.Valid() {
		k.add("/entry", "malformed", "an entry id is ORIGIN-uuid")
	}
	if h.Acknowledges == "" {
		oneOf(k, "/verdict", h.Verdict, VerdictPossible, VerdictConfirmed, VerdictNotSamePerson, VerdictInconclusive)
	} else if !EntryID(h.Acknowledges).Valid() || h.Verdict != "" {
		k.add("/acknowledges", "malformed", "an acknowledgment names a report and says nothing else")
	}
	if h.Measure != "" && !h.Measure.Valid() {
		k.add("/measure", "unknown_value", "one of arrested, refused, handed_over and released")
	}
	if min(h.ClearedAt, h.ClearedUntil) < 0 || max(h.ClearedAt, h.ClearedUntil) > maxReportedTime {
		k.add("/cleared_until", "out_of_range", "a time between the years 1970 and 9999")
	}
	times := []int64{h.Stop.Since, h.Stop.HandedOverAt, h.Stop.FreedAt, h.Stop.Theft.At}
	if slices.Min(times) < 0 || slices.Max(times) > maxReportedTime {
		k.add("/stop/since", "out_of_range", "a time between the years 1970 and 9999")
	}
	if theft := h.Stop.Theft; theft != (Mark{}) && (!theft.IsOfMachine() || theft != Mark{Kind: theft.Kind, At: theft.At}) {
		k.add("/stop/theft", "malformed", "the mark of a stolen machine has its kind and its time")
	}
	if h.Stop.Object != "" {
		oneOf(k, "/stop/object", h.Stop.Object, ObjectBoat, ObjectVehicle, ObjectPhone)
	}
	k.text("/stop/action", string(h.Stop.Action), MaxShort, false)
	if slices.Max(h.Stop.Results[:]) > ResultSame {
		k.add("/stop/results", "unknown_value", "not one of the allowed values")
	}
	if h.Stop.IsNotice && h.Acknowledges == "" {
		k.add("/acknowledges", "required", "a notice names the report that it answers")
	}
	k.text("/stop/ticket", h.Stop.Ticket, MaxShort, false)
	k.text("/post", h.Post, MaxShort, false)
	k.text("/officer", h.Officer, MaxShort, true)
	if h.At <= 0 {
		k.add("/at", "required", "when the verdict was given")
	}
	return k.errs
}
