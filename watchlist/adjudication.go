package watchlist

import (
	"cmp"
	"crypto/sha256"
	"fmt"
)

// Verdict is what became of a candidate of a lead.
type Verdict string

// The verdicts. All but the first are decisions; a confirmed candidate is a hit.
const (
	VerdictPossible      Verdict = "possible"
	VerdictConfirmed     Verdict = "confirmed"
	VerdictNotSamePerson Verdict = "not_same_person"
	VerdictInconclusive  Verdict = "inconclusive"
)

// Ground is what a verdict rests on.
type Ground string

// The grounds of a verdict.
const (
	GroundFace         Ground = "face_compared" // by a person, not by the machine
	GroundDocument     Ground = "document_examined"
	GroundInterview    Ground = "interview"
	GroundFingerprints Ground = "fingerprints"
	GroundOwner        Ground = "owner_consulted"
)

// The bounds of an adjudication. They are part of the replicated behaviour.
const (
	// MaxVerdicts is how many verdicts one candidate of a lead can have, MaxNote the
	// most characters of what is noted with one.
	MaxVerdicts = 50
	MaxNote     = 300
	// MaxFindings is the most findings of one command.
	MaxFindings = 66
	// KeepOpen is how long an adjudication is kept after its last verdict, KeepHit that
	// of a hit, in milliseconds.
	KeepOpen int64 = 365 * 24 * 3600 * 1000
	KeepHit  int64 = 5 * KeepOpen
)

// AdjudicationID names the adjudication of one candidate of one lead: the country that
// made it, and a UUID that follows from lead and entry, so that everybody who reports
// on the candidate means the same record.
type AdjudicationID string

// NewAdjudicationID derives the id.
func NewAdjudicationID(origin Country, query QueryID, entry EntryID) AdjudicationID {
	b := sha256.Sum256([]byte("vigie/adjudication/1\n" + string(query) + "\n" + string(entry)))
	b[6], b[8] = b[6]&0x0f|0x80, b[8]&0x3f|0x80 // version 8, RFC 9562
	return AdjudicationID(fmt.Sprintf("%s-%x-%x-%x-%x-%x", origin, b[:4], b[4:6], b[6:8], b[8:10], b[10:16]))
}

// Encounter says that an entry came up as a candidate: when, where and by whose search.
// It holds nothing of the probe. At is the answering node's clock in Unix milliseconds.
type Encounter struct {
	Query QueryID `json:"query" cbor:"1,keyasint"`
	// Entry is the id of the entry or, for a document that is reported, the id of the report.
	Entry    EntryID `json:"entry" cbor:"2,keyasint"`
	Revision uint64  `json:"revision" cbor:"3,keyasint"`
	Band     Band    `json:"band" cbor:"4,keyasint"`
	// CarriedBy are the kinds of evidence that supported the candidate. Read them with Kinds; see MarkUnsettled.
	CarriedBy []EvidenceKind `json:"carried_by,omitempty" cbor:"5,keyasint,omitempty"`
	At        int64          `json:"at" cbor:"6,keyasint"`
	Node      NodeID         `json:"node" cbor:"7,keyasint"`
	Post      string         `json:"post,omitempty" cbor:"8,keyasint,omitempty"`
	// By is the principal who searched.
	By string `json:"by" cbor:"9,keyasint"`
	// Discreet tells that the first line was not shown the candidate.
	Discreet bool `json:"discreet,omitempty" cbor:"10,keyasint,omitempty"`
	// Restricted tells that the second line found the candidate in an investigation, or that it is a minor. No officer is shown the record.
	Restricted bool `json:"restricted,omitempty" cbor:"11,keyasint,omitempty"`
	// ForDesk marks every other candidate that the second line has found. A search from before feature level 11 has neither mark.
	ForDesk bool `json:"for_desk,omitempty" cbor:"12,keyasint,omitempty"`
	// Results says how each kind of evidence came out. It is zero before feature level 13, and if the traveller was not compared.
	Results ComparisonResults `json:"-" cbor:"13,keyasint,omitzero"`
	// Cleared is set if the traveller showed a cleared document, and had the listed face all the same. Only the second line decides then.
	Cleared *EarlierClearance `json:"-" cbor:"14,keyasint,omitempty"`
	// Rule says why the candidate was referred. It is "" before feature level 14, and for the namesakes of a skipped question.
	Rule ReferralRule `json:"-" cbor:"15,keyasint,omitempty"`
	// Object is set if the entry's boat, vehicle or phone was seen, and nobody was compared. It needs feature level 15.
	Object ObjectKind `json:"object,omitempty" cbor:"16,keyasint,omitempty"`
}

// VerdictStep is one verdict of one person.
type VerdictStep struct {
	// ID is drawn once, so that a verdict that is sent again counts once.
	ID      string   `json:"id" cbor:"1,keyasint"`
	Verdict Verdict  `json:"verdict" cbor:"2,keyasint"`
	Grounds []Ground `json:"grounds,omitempty" cbor:"3,keyasint,omitempty"`
	// Note says more. It must not say who the traveller is.
	Note string `json:"note,omitempty" cbor:"4,keyasint,omitempty"`
	// By is the account.
	By   string `json:"by" cbor:"5,keyasint"`
	Role Role   `json:"role" cbor:"6,keyasint"`
	Post string `json:"post,omitempty" cbor:"7,keyasint,omitempty"`
	// At is stamped by the cluster; of a verdict that a cut-off post kept, it is that
	// post's clock. Unix milliseconds.
	At int64 `json:"at" cbor:"8,keyasint"`
	// Kept tells that the post was cut off and sent the verdict on later; Late, that
	// others had decided or the entry had ended by then, so that it changed nothing.
	Kept bool `json:"kept,omitempty" cbor:"9,keyasint,omitempty"`
	Late bool `json:"late,omitempty" cbor:"10,keyasint,omitempty"`
	// Revision is the revision of the entry that the person compared, or 0 before feature level 10. Void tells that the verdict does
	// not count, because the entry describes another identity by now or an opposite decision met it.
	Revision uint64 `json:"revision,omitempty" cbor:"11,keyasint,omitempty"`
	Void     bool   `json:"void,omitempty" cbor:"12,keyasint,omitempty"`
	// GivenOn is set if the verdict was given on another record of the stop, and counts here because both are about one listed person.
	GivenOn AdjudicationID `json:"given_on,omitempty" cbor:"13,keyasint,omitempty"`
	// Corrected marks the verdict possible by which the second line has given the traveller another identity.
	Corrected bool `json:"corrected,omitempty" cbor:"14,keyasint,omitempty"`
	// Splits marks the verdict possible by which the second line says that this search met another traveller than the rest of its stop.
	Splits bool `json:"splits,omitempty" cbor:"15,keyasint,omitempty"`
	// Dissents marks an officer's dismissal against another person's confirmation. It is Late too, since it decides nothing.
	Dissents bool `json:"dissents,omitempty" cbor:"16,keyasint,omitempty"`
	// Sequence is set if the verdict went through an outbox.
	Sequence Sequence `json:"-" cbor:"17,keyasint,omitzero"`
	// SetsAside goes with Corrected, and is that of the traveller's Correction.
	SetsAside QueryID `json:"-" cbor:"19,keyasint,omitempty"`
	// DidNotCome marks the verdict inconclusive on a passenger who was referred in advance, and whom nobody has seen. It needs no ground.
	DidNotCome bool `json:"did_not_come,omitempty" cbor:"18,keyasint,omitempty"`
	// FreeAgain marks the verdict possible by which the second line says that its traveller is the one who was handed over as this
	// person before. It is Late too, and needs feature level 15.
	FreeAgain bool `json:"free_again,omitempty" cbor:"20,keyasint,omitempty"`
}

// Finding is what is added to the adjudication of a candidate: the encounter, which
// opens it, and what a person found out. Step is nil for a discreet alert or a skipped lead.
type Finding struct {
	Encounter Encounter    `json:"encounter" cbor:"1,keyasint"`
	Step      *VerdictStep `json:"step,omitempty" cbor:"2,keyasint,omitempty"`
	// Measure is a measure that was recorded without the cluster. Such a finding has no Step.
	Measure *FollowUp `json:"measure,omitempty" cbor:"3,keyasint,omitempty"`
	// Basis is set if the verdict or measure took effect on its node before the cluster got it.
	Basis *Basis `json:"basis,omitempty" cbor:"4,keyasint,omitempty"`
	// SameAs names a record of the same traveller, whose stop this record joins.
	SameAs AdjudicationID `json:"same_as,omitempty" cbor:"5,keyasint,omitempty"`
	// IsOtherLead marks a lead that goes to the second line because its traveller does. Its Step counts only as the record's first.
	IsOtherLead bool `json:"other_lead,omitempty" cbor:"6,keyasint,omitempty"`
	// Search is set on a finding without Step and Measure.
	Search *ReleaseSearch `json:"search,omitempty" cbor:"7,keyasint,omitempty"`
}

// NeedsStops reports whether the finding has a field that nodes before feature level 11 refuse.
func (f *Finding) NeedsStops() bool {
	hasNewStep := f.Step != nil && (f.Step.Corrected || f.Step.GivenOn != "")
	hasNewMeasure := f.Measure != nil && f.Measure.ByFirstLine
	hasNewMark := f.Encounter.Restricted || f.Encounter.ForDesk
	return hasNewStep || hasNewMeasure || hasNewMark || f.SameAs != "" || f.IsOtherLead || f.Search != nil
}

// NeedsFacts reports whether the finding has a field that nodes before feature level 15 refuse.
func (f *Finding) NeedsFacts() bool {
	return f.Encounter.Object != "" || (f.Step != nil && f.Step.FreeAgain) || (f.Measure != nil && f.Measure.Call != "")
}

// Adjudication is what people made of one candidate of one lead.
type Adjudication struct {
	ID        AdjudicationID `json:"id" cbor:"1,keyasint"`
	Encounter Encounter      `json:"encounter" cbor:"2,keyasint"`
	// Action is what the entry asked for when the record was opened, "" when the entry
	// was gone by then; or later, if it asked to hold somebody before the record was decided.
	Action Action  `json:"action,omitempty" cbor:"3,keyasint,omitempty"`
	Status Verdict `json:"status" cbor:"4,keyasint"`
	// Awaits tells that somebody has confirmed, and that the action needs another
	// person who does.
	Awaits bool          `json:"awaits,omitempty" cbor:"5,keyasint,omitempty"`
	Steps  []VerdictStep `json:"steps,omitempty" cbor:"6,keyasint,omitempty"`
	// Round is the place of the first step since the record was opened again.
	Round int `json:"round,omitempty" cbor:"7,keyasint,omitempty"`
	// OpenedAt, ChangedAt and DecidedAt are stamped by the cluster, Unix milliseconds;
	// DecidedAt is 0 while nothing is decided.
	OpenedAt  int64 `json:"opened_at" cbor:"8,keyasint"`
	ChangedAt int64 `json:"changed_at" cbor:"9,keyasint"`
	DecidedAt int64 `json:"decided_at,omitempty" cbor:"10,keyasint,omitempty"`
	// Index is the raft index of the last change, Place counts the changes there.
	Index uint64 `json:"index" cbor:"11,keyasint"`
	Place uint32 `json:"place" cbor:"12,keyasint"`
	// Document tells that the record is about a reported document and no person. VerdictConfirmed then means that the
	// traveller showed that document, and VerdictNotSamePerson that it was another one.
	Document bool `json:"document,omitempty" cbor:"13,keyasint,omitempty"`
	// FollowUps are what was done after the hit, oldest first. They stay when the record is opened again.
	FollowUps []FollowUp `json:"follow_ups,omitempty" cbor:"14,keyasint,omitempty"`
	// Ended says why the entry stopped supporting a measure, and EndedAt when the record learned it. Both are cleared if the
	// entry is in force again.
	Ended   Ending `json:"ended,omitempty" cbor:"15,keyasint,omitempty"`
	EndedAt int64  `json:"ended_at,omitempty" cbor:"16,keyasint,omitempty"`
	// EndKind says how the alert ended.
	EndKind EndKind `json:"end_kind,omitempty" cbor:"17,keyasint,omitempty"`
	// MergedInto is the entry that the record follows since its own entry was merged.
	MergedInto EntryID `json:"merged_into,omitempty" cbor:"18,keyasint,omitempty"`
	// ActionNow is what the entry asked for last, if that has changed since the record was opened.
	ActionNow Action `json:"action_now,omitempty" cbor:"19,keyasint,omitempty"`
	// Compared is an extract of the revision that was last confirmed, or else referred. A hit keeps it when the entry is gone.
	// ComparedSince is the earliest revision that is known to describe the same identity.
	Compared      *Entry `json:"-" cbor:"20,keyasint,omitempty"`
	ComparedSince uint64 `json:"-" cbor:"21,keyasint,omitempty"`
	// VoidedAt is when a change of the entry's identity last called for a new comparison, in Unix milliseconds.
	VoidedAt int64 `json:"voided_at,omitempty" cbor:"22,keyasint,omitempty"`
	// Siblings are the other records of the same stop, and so of the same traveller. OtherLead tells that one of them keeps the
	// traveller at the post.
	Siblings  []AdjudicationID `json:"-" cbor:"23,keyasint,omitempty"`
	OtherLead bool             `json:"other_lead,omitempty" cbor:"24,keyasint,omitempty"`
	// Conflict is the last thing that a post did not know when it decided alone. Disputes counts how often two opposite decisions
	// have opened the record again.
	Conflict Conflict `json:"conflict,omitempty" cbor:"25,keyasint,omitempty"`
	Disputes int      `json:"disputes,omitempty" cbor:"26,keyasint,omitempty"`
	// ConflictAt is when the cluster last noted a conflict, or 0 before feature level 11.
	ConflictAt int64     `json:"-" cbor:"27,keyasint,omitempty"`
	Stop       StopFacts `json:"-" cbor:"28,keyasint,omitzero"`
	// EndUnclear tells that the alert was closed as executed, and that the owner may have meant another arrest than this stop's.
	EndUnclear bool `json:"-" cbor:"29,keyasint,omitempty"`
	// CorrectedAt is the time of the last correction that the home has made of an edge post's traveller, or 0.
	CorrectedAt int64 `json:"-" cbor:"40,keyasint,omitempty"`
	// Service is the one for which the account that searched worked then. It is "" before feature level 11, or if that was not known.
	Service string `json:"-" cbor:"41,keyasint,omitempty"`
	// Reviews are those of the measures, oldest first. A measure that was recorded in error is here, and no longer among FollowUps.
	Reviews []ReviewedMeasure `json:"reviews,omitempty" cbor:"42,keyasint,omitempty"`
	// Specimen tells that the entry was made up for an exercise. It is false before feature level 12.
	Specimen bool `json:"specimen,omitempty" cbor:"43,keyasint,omitempty"`
	// BorrowsPhotos tells that whoever compares is also shown the photos of the person's other warrants, as from feature level 12 on.
	BorrowsPhotos bool `json:"-" cbor:"44,keyasint,omitempty"`
	// Reversible tells that the rules of feature level 13 hold, by which people take their mistakes back.
	Reversible bool `json:"-" cbor:"45,keyasint,omitempty"`
	// ComparedDocument is to a reported document what Compared is to an entry.
	ComparedDocument ComparedDocument `json:"-" cbor:"46,keyasint,omitzero"`
	// OverruledBy is the account that has dismissed the traveller against a confirmation, or cleared him after a revocation. It is ""
	// once another person has reviewed that.
	OverruledBy string `json:"-" cbor:"47,keyasint,omitempty"`
	// Revoked tells that somebody else has revoked a clearance that was given on this record.
	Revoked bool `json:"-" cbor:"48,keyasint,omitempty"`
	// Splits counts how often the record's stop was split.
	Splits int `json:"-" cbor:"49,keyasint,omitempty"`
	// Block is that of the alert's ending.
	Block Block `json:"block,omitempty" cbor:"50,keyasint,omitempty"`
	// AttachedSteps is the number of Steps that the record had when a node last vouched that it holds its traveller, or 0.
	AttachedSteps int `json:"-" cbor:"51,keyasint,omitempty"`
	// Gap is set if the cluster has gone back to a state in which the record may have lacked decisions.
	Gap HistoryGap `json:"-" cbor:"52,keyasint,omitzero"`
	// FollowsCase tells that the rules of feature level 14 hold, by which an order goes by all that is known of the listed person.
	FollowsCase bool `json:"-" cbor:"53,keyasint,omitempty"`
	// ActionAt is when the entry came to ask for ActionNow, as far as that is known here.
	ActionAt int64 `json:"-" cbor:"54,keyasint,omitempty"`
	// OthersHeld are the other travellers who are held as the listed person, or were while this one was.
	OthersHeld []Hold `json:"others_held,omitempty" cbor:"55,keyasint,omitempty"`
	// ActionThen is what the entry asked for when the traveller left, if that has changed since.
	ActionThen Action `json:"-" cbor:"56,keyasint,omitempty"`
	// HeldAbroadSince is when another traveller was stopped whom the owner of a foreign alert knows to be held as its person, or 0.
	HeldAbroadSince int64 `json:"-" cbor:"57,keyasint,omitempty"`
	// IsPhotoGone tells that the entry has lost a photo since the search, so that the result for the face says nothing any more.
	IsPhotoGone bool `json:"-" cbor:"58,keyasint,omitempty"`
	// IsSearchAside tells that the search was made with somebody else's photo or papers, so that none of its results says anything.
	IsSearchAside bool `json:"-" cbor:"59,keyasint,omitempty"`
	// Marks are those of the stop.
	Marks []Mark `json:"-" cbor:"60,keyasint,omitempty"`
	// HandedOverAbroadAt is when the traveller of HeldAbroadSince was handed over, or 0.
	HandedOverAbroadAt int64 `json:"-" cbor:"61,keyasint,omitempty"`
	// NoticeAt is when the listed identity or the traveller's was corrected after the handover, or 0. The authority must be told.
	NoticeAt int64      `json:"notice_at,omitempty" cbor:"30,keyasint,omitempty"`
	Local    LocalState `json:"-" cbor:"-"`
}

// EntryID returns the entry that the record is about now: that of the lead, or the one into which it was merged.
func (a *Adjudication) EntryID() EntryID { return cmp.Or(a.MergedInto, a.Encounter.Entry) }

// AdjudicationPlace is a place in the order of changes: the raft index of a change, and
// which one it is there.
type AdjudicationPlace struct {
	Index uint64
	Place uint32
}

// Compare returns -1, 0 or 1 as p lies before, at or after another place.
func (p AdjudicationPlace) Compare(other AdjudicationPlace) int {
	return cmp.Or(cmp.Compare(p.Index, other.Index), cmp.Compare(p.Place, other.Place))
}

// AdjudicationQuery asks for records in the order of their last change: from behind
// From on, or, with Newest, backwards from before it.
type AdjudicationQuery struct {
	From   AdjudicationPlace
	Newest bool
	// Status lists only records that stand so, "" all.
	Status Verdict
	Limit  int
	// Entry lists only the records on that entry, and By only those of that account's searches; "" lists all.
	Entry EntryID
	By    string
	// ChangedSince ends a list with Newest at the first record that changed earlier, in Unix milliseconds.
	ChangedSince int64
	// AttentionAt lists only the records that call for attention at that time, in Unix milliseconds; 0 lists all.
	AttentionAt int64
	// Limits adds to those the records that are overdue. Admits ignores it.
	Limits CustodyLimits
	// Post lists only the records of that post; "" lists all.
	Post string
	// Ticket lists only the records of that stop; "" lists all.
	Ticket string
	// Desk lists only the records of that desk; the zero value lists all.
	Desk Desk
	// Unfinished lets a store leave out the records that were dismissed, or whose traveller has left. Admits ignores it.
	Unfinished bool
}

// Desk names the searches of an account, those at a post and those at an edge post, together. An empty field names none.
type Desk struct {
	Account, Post, EdgePost string
}

func (d Desk) hasMade(e *Encounter) bool {
	edgePost, _ := SplitAccount(e.By)
	isAtPost := d.Post != "" && SameOffice(d.Post, e.Post)
	return isAtPost || (d.Account != "" && d.Account == e.By) || (d.EdgePost != "" && d.EdgePost == edgePost)
}

// Admits reports whether a record is one that the query asks for.
func (q *AdjudicationQuery) Admits(a *Adjudication) bool {
	e := &a.Encounter
	if q.Ticket != "" && q.Ticket != a.Ticket() {
		return false
	}
	if q.Desk != (Desk{}) && !q.Desk.hasMade(e) {
		return false
	}
	isOnEntry := q.Entry == "" || q.Entry == e.Entry || q.Entry == a.MergedInto
	return (q.Status == "" || q.Status == a.Status) && isOnEntry && (q.By == "" || q.By == e.By) &&
		(q.Post == "" || SameOffice(q.Post, e.Post)) && (q.AttentionAt == 0 || a.Attention(q.AttentionAt) != "")
}
