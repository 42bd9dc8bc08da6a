package watchlist

import (
	"fmt"
	"slices"
	"time"

	"vigie/internal/texts"
)

// MaxReferrals is the most referrals that an account is shown at once.
const MaxReferrals = 200

// Referral is what the account that searched may know of an adjudication. It leaves out who decided, grounds and notes.
// It also leaves out the record's place in the order of changes, because gaps between places would reveal discreet
// alerts.
type Referral struct {
	ID AdjudicationID
	// Entry is the id of the entry or, if Document is true, of the reported document.
	Entry    EntryID
	Document bool
	Status   Verdict
	// Awaits and Single are those of Adjudication.
	Awaits bool
	Single bool
	// Measure is the last one that followed a hit, or "".
	Measure Measure
	// SearchedAt and ChangedAt are Unix milliseconds.
	SearchedAt int64
	ChangedAt  int64
	Details    ReferralDetails
	State      ReferralState
}

// ReferralDetails says how a referral came about, and what the account may do.
type ReferralDetails struct {
	Ended Ending
	// Node, Query, Revision and Band are those of the Encounter.
	Node     NodeID
	Query    QueryID
	Revision uint64
	Band     Band
	// Confirmable tells that the record awaits a confirmation, and that the account that searched has given none.
	Confirmable bool
	// Colleague tells that another account of the same post searched.
	Colleague bool
}

// ReferralState says where a referral stands in the life cycle of its alert.
type ReferralState struct {
	// Name is one of the states of the package lifecycle.
	Name    string
	EndKind EndKind
	// Action is what the entry asked for last.
	Action Action
	// MergedFrom is the entry that the lead showed, if that was merged into the referral's entry.
	MergedFrom EntryID
	// Compared holds the name and the owner of the alert, because the entry may be gone.
	Compared *Entry
	// OtherLead, Conflict and Unsent are those of the record.
	OtherLead bool
	Conflict  Conflict
	Unsent    bool
	// Namesake is Encounter.IsUnsettled, and Concealed is Adjudication.IsConcealed.
	Namesake, Concealed bool
	// Ticket is that of the stop.
	Ticket string
}

// Referral returns what the account that searched may know of the record. ok is false for a discreet alert, of which
// that account may know nothing, and for a lead that it skipped.
func (a *Adjudication) Referral() (r Referral, ok bool) {
	e := &a.Encounter
	if e.Discreet || a.Skipped() {
		return Referral{}, false
	}
	r = Referral{
		ID: a.ID, Entry: e.Entry, Document: a.Document, Status: a.Status, Awaits: a.Awaits, Single: a.Single(),
		Measure: a.LastMeasure(), SearchedAt: e.At, ChangedAt: a.ChangedAt,
		Details: ReferralDetails{Node: e.Node, Query: e.Query, Revision: e.Revision, Band: e.Band},
	}
	r.Details.Confirmable = a.Awaits && !slices.ContainsFunc(a.Confirmations(), func(s VerdictStep) bool { return s.By == e.By })
	r.End(a.Ended)
	return r, true
}

// End notes that the referral's entry has ended. Even a hit then reads as inconclusive, so that a program that knows only the
// status orders no measure.
func (r *Referral) End(why Ending) {
	if why != "" && r.Status != VerdictNotSamePerson {
		r.Status, r.Awaits, r.Single = VerdictInconclusive, false, false
		r.Details.Ended, r.Details.Confirmable = why, false
	}
}

// ReferralQuery asks for the referrals of one account, the last change first.
type ReferralQuery struct {
	// By is the account, as Encounter.By names it.
	By string
	// Within is how long ago a referral may have changed last.
	Within time.Duration
	// The answer is held back for up to Wait while the list's ReferralsVersion is Seen.
	Seen string
	Wait time.Duration
	// Post names the account's post. The list then also has the colleagues' referrals, since the
	// officer who searched may have gone home.
	Post string
	// IsPerson tells that the account is no API key.
	IsPerson bool
	// Open asks instead for the undecided referrals of the account and its colleagues.
	Open bool
	// Entries narrows an Open query to those entries, unless it is nil.
	Entries *[]EntryID
	// Filter leaves out what the account's service may not read. It may be nil.
	Filter RecordFilter
}

// RecordFilter knows which records one reader must not learn of.
type RecordFilter interface {
	Hides(a *Adjudication) bool
}

// ReferralsVersion returns a digest of a list of referrals. Every node must get the same digest whatever its release, so
// its text is fixed.
func ReferralsVersion(list []Referral) string {
	items := make([]string, len(list))
	for i, r := range list {
		items[i] = fmt.Sprintf("{%s %s %t %s %t %t %s %d %d}",
			r.ID, r.Entry, r.Document, r.Status, r.Awaits, r.Single, r.Measure, r.SearchedAt, r.ChangedAt)
	}
	return Digest(fmt.Append(nil, items))[:16]
}

// DocumentNextStep is NextStep for a reported document.
func DocumentNextStep(status Verdict, awaits bool) Advice {
	switch {
	case status == VerdictConfirmed:
		return texts.Get("verdict.same_document")
	case status == VerdictNotSamePerson:
		return texts.Get("verdict.other_document")
	}
	return NextStep(status, awaits, false)
}
