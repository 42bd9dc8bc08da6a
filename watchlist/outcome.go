package watchlist

// LeadOutcome tells the officer what to do with a traveller.
type LeadOutcome string

// The outcomes of a search.
const (
	// OutcomeNone: no candidate passes the threshold and no document is reported.
	OutcomeNone LeadOutcome = "none"
	// OutcomeRefer: a candidate passes the threshold or is unsettled, or a document is reported.
	OutcomeRefer LeadOutcome = "refer"
	// OutcomeNeedMore: namesakes are listed, and the probe lacks what would tell them apart.
	OutcomeNeedMore LeadOutcome = "need_more"
	// OutcomeNotChecked: namesakes are listed, and the traveller has no papers that would tell them apart. That is no
	// ground for a referral. It also stands for OutcomeNone while the node's list is incomplete.
	OutcomeNotChecked LeadOutcome = "not_checked"
)

// The codes of the cues that explain an outcome for which the lead has no candidate.
const (
	// CueFetchSupervisor: the traveller is referred for a minor's entry, which only the second line is shown.
	CueFetchSupervisor = "fetch_supervisor"
	// CueListIncomplete: the node has not yet got its whole list.
	CueListIncomplete = "list_incomplete"
)

// LeadDecision is the threshold that a search held its candidates to.
type LeadDecision struct {
	// TargetFPIR is the share of unlisted travellers who may be shown anybody, by all
	// evidence together.
	TargetFPIR float64 `json:"target_fpir" cbor:"1,keyasint"`
	// Threshold is the least fused evidence that passes, as a log10 likelihood ratio: a candidate's
	// LogOdds less its Prior, before the adjustment for borrowed papers.
	Threshold float64 `json:"threshold" cbor:"2,keyasint"`
	// FaceThreshold is the face score that passes whatever the papers say, 0 without a face
	// search. With a second encoder it is on the scale of Lead.OperatingPoint.
	FaceThreshold float64 `json:"face_threshold,omitempty" cbor:"3,keyasint,omitempty"`
	// RuledOut counts the entries that were retrieved and did not pass, without those that are
	// withheld from whoever asks.
	RuledOut int `json:"ruled_out" cbor:"4,keyasint"`
}

// WideList reports whether a search for this purpose lists every retrieved entry, and not
// only those that pass the threshold.
func (p Purpose) WideList() bool { return p == PurposeSecondLine || p == PurposeInvestigation }
