package wire

import (
	"cmp"
	"maps"
	"math"
	"strconv"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
	"vigie/watchlist/stop/stopview"
)

// LeadNotice stands in every lead, as the law demands (L6 in PRIVACY.md).
const LeadNotice = "A lead is not an identification. A person decides."

// maxFinite replaces an infinite log ratio, because JSON has no infinity.
const maxFinite = 1e9

// Finite makes a number fit for JSON.
func Finite(x float64) float64 {
	if math.IsNaN(x) {
		return 0
	}
	return min(max(x, -maxFinite), maxFinite)
}

// LeadOut converts a lead. With explain, the evidence on names includes the compared words.
func LeadOut(l *watchlist.Lead, explain bool, now time.Time) client.Lead {
	return client.Lead{
		QueryId: string(l.Query), Notice: LeadNotice,
		Outcome: client.LeadOutcome(cmp.Or(l.Outcome, watchlist.OutcomeNone)), Decision: LeadDecisionOut(l.Decision),
		AskFor: watchlist.Map(l.AskFor, SettleOut), Cleared: clearedLineOut(l.Cleared),
		Candidates:     Map(l.Candidates, func(c watchlist.Candidate) client.Candidate { return CandidateOut(c, explain, now) }),
		Cues:           Map(l.Cues, cueOut),
		Documents:      watchlist.Map(l.Documents, findingOut),
		OperatingPoint: PointOut(l.OperatingPoint), SecondOperatingPoint: SecondPointOut(l.SecondPoint),
		Stamp: StampOut(l.Stamp), Models: ModelsOut(l.Models),
		Stages: Map(l.Stages, StageOut), Faces: Map(l.Faces, ProbeFaceOut),
		Truncated: l.Truncated, RuledOutByFace: l.RuledOutByFace,
	}
}

// LeadDecisionOut converts the thresholds by which a lead was decided.
func LeadDecisionOut(d watchlist.LeadDecision) client.LeadDecision {
	return client.LeadDecision{
		TargetFpir: Finite(d.TargetFPIR), Threshold: Finite(d.Threshold), FaceThreshold: Finite(d.FaceThreshold), RuledOut: d.RuledOut,
	}
}

func cueOut(c watchlist.Cue) client.Cue {
	advice, _ := watchlist.CueAdvice(c.Code)
	return client.Cue{
		Code: c.Code, Reason: c.Reason, Advice: AdviceOut(advice), Score: Finite(c.Score), EntryId: client.EntryId(c.Entry),
		DocumentOnly: c.DocumentOnly,
	}
}

// PointOut converts an operating point.
func PointOut(p watchlist.OperatingPoint) client.OperatingPoint {
	return client.OperatingPoint{
		TargetFpir: Finite(p.TargetFPIR), GallerySize: p.GallerySize,
		Fmr: Finite(p.FMR), Threshold: Finite(p.Threshold),
		LowQualityThreshold: Finite(p.LowQualityThreshold), Calibration: p.Calibration, Cohort: p.Cohort,
	}
}

// SecondPointOut converts the second encoder's operating point. It returns the zero value, which answers leave out, for nil.
func SecondPointOut(p *watchlist.OperatingPoint) client.SecondPoint {
	if p == nil {
		return client.SecondPoint{}
	}
	return PointOut(*p)
}

// ModelsOut converts the versions of the models that a search used.
func ModelsOut(m map[string]string) client.StringMap {
	out := client.StringMap{}
	maps.Copy(out, m)
	return out
}

// StageOut converts the time of one stage of a search.
func StageOut(s watchlist.StageTime) client.Stage { return client.Stage{Stage: s.Stage, Us: s.Micros} }

// ProbeFaceOut converts a face that was found in a probe.
func ProbeFaceOut(f watchlist.FaceSample) client.ProbeFace {
	return client.ProbeFace{Box: BoxOut(f.Box), Model: f.Model, Quality: QualityOut(f.Quality)}
}

// CandidateOut converts a candidate with its evidence.
func CandidateOut(c watchlist.Candidate, explain bool, now time.Time) client.Candidate {
	e := c.Entry
	return watchlist.WithDetails(client.Candidate{
		Rank: c.Rank, EntryId: string(e.ID), Provisional: c.Provisional, Origin: OriginOut(e.Origin), Revision: int64(e.Revision),
		Status: client.EntryStatus(e.EffectiveStatus(now.UnixMilli())), Category: client.Category(e.Category),
		Action: client.Action(e.Action), Caveats: e.Caveats, Specimen: e.Specimen,
		Parents: ParentsOut(e.Parents), Warnings: CastAll[client.SafetyWarning](e.Warnings),
		Names: Map(e.Names, nameOut), Births: Map(e.Births, BirthOut),
		Faces:    Map(OrderFaces(e), func(f watchlist.Face) string { return f.ID }),
		Evidence: Map(c.Evidence, func(v watchlist.Evidence) client.Evidence { return evidenceOut(v, explain) }),
		Prior:    Finite(c.Prior), LogOdds: Finite(c.LogOdds), Band: client.CandidateBand(c.Band), Threshold: thresholdOut(c),
		Adjustments: Map(c.Adjustments, adjustmentOut), Unsettled: c.Unsettled, Rule: ruleOut(c.Rule),
		CarriedBy: Map(c.CarriedBy, kindOut), ContradictedBy: Map(c.ContradictedBy, kindOut),
		WouldSettle: Map(c.Settles, SettleOut), Cleared: candidateClearedOut(&c), Links: linksOut(c.Links),
	}, e)
}

func ruleOut(rule watchlist.ReferralRule) client.ReferralRule {
	return client.ReferralRule{Code: string(rule), Text: AdviceOut(rule.Describe())}
}

func thresholdOut(c watchlist.Candidate) client.CandidateThreshold {
	if c.AboveThreshold {
		return client.CandidateThresholdAbove
	}
	return client.CandidateThresholdBelow
}

// linksOut returns the zero value, which answers leave out, for nil.
func linksOut(l *watchlist.Links) client.Links {
	if l == nil {
		return client.Links{}
	}
	return client.Links{
		Entries: CastAll[string](l.Entries), First: string(l.First), Action: client.Action(l.Action), Notice: AdviceOut(l.Notice()),
	}
}

func adjustmentOut(a watchlist.Adjustment) client.Adjustment {
	return client.Adjustment{Code: a.Code, Llr: Finite(a.LLR), Reason: a.Reason}
}

func kindOut(k watchlist.EvidenceKind) client.EvidenceKind { return client.EvidenceKind(k) }

// SettleOut converts a question that would settle a lead.
func SettleOut(s watchlist.Settle) client.Settle {
	return client.Settle{Code: client.SettleCode(s.Code), Advice: AdviceOut(s.Advice)}
}

// undecided is the log10 likelihood ratio up to which evidence speaks neither for nor against.
const undecided = 0.3

func sideOut(llr float64) client.EvidenceSide {
	switch {
	case llr > undecided:
		return client.EvidenceSideFor
	case llr < -undecided:
		return client.EvidenceSideAgainst
	}
	return client.EvidenceSideUndecided
}

func evidenceOut(v watchlist.Evidence, explain bool) client.Evidence {
	out := client.Evidence{
		Kind: client.EvidenceKind(v.Kind), Side: sideOut(v.LLR), Score: Finite(v.Score), Llr: Finite(v.LLR), Code: v.Code, Reason: v.Reason,
	}
	if len(v.Params) > 0 {
		out.Params = client.StringMap(v.Params)
	}
	if explain {
		out.Pairs = watchlist.Map(v.Pairs, func(p watchlist.TokenPair) client.TokenPair {
			return client.TokenPair{
				Probe: p.Probe, Entry: p.Entry, Rule: p.Rule, Score: Finite(p.Score), Frequency: Finite(p.Frequency), Llr: Finite(p.LLR),
			}
		})
	}
	return out
}

// findingOut converts what a lead says of a reported document.
func findingOut(f watchlist.DocumentFinding) client.DocumentFinding {
	r := f.Report
	return client.DocumentFinding{
		Document: f.Document, Kind: client.DocumentFindingKind(f.Kind), ReportId: string(r.ID),
		Origin: OriginOut(r.Origin), Status: client.ReportStatus(r.Status),
		Type: client.DocumentType(r.Type), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer), Reported: r.Reported.String(),
		Reference: r.Reference, OtherType: f.OtherType, IssuerUnknown: f.IssuerUnknown, Specimen: r.Specimen, Notice: AdviceOut(f.Notice()),
	}
}

// PlaceOut writes a position in the order in which adjudications changed.
func PlaceOut(index uint64, place uint32) string {
	return strconv.FormatUint(index, 10) + "." + strconv.FormatUint(uint64(place), 10)
}

// PlaceIn reads a position that PlaceOut wrote.
func PlaceIn(text string) (p watchlist.AdjudicationPlace, ok bool) {
	index, place, found := strings.Cut(text, ".")
	i, ierr := strconv.ParseUint(index, 10, 64)
	n, nerr := strconv.ParseUint(place, 10, 32)
	return watchlist.AdjudicationPlace{Index: i, Place: uint32(n)}, found && ierr == nil && nerr == nil
}

// AdjudicationOut converts the record of a lead's verdicts, without names.
func AdjudicationOut(a watchlist.Adjudication) client.Adjudication {
	e := &a.Encounter
	out := client.Adjudication{
		Id: string(a.ID), EntryId: string(a.EntryID()), Revision: int64(e.Revision),
		Action: client.Action(a.Action), Status: client.Verdict(a.Status), Awaits: a.Awaits,
		Discreet: e.Discreet, QueryId: string(e.Query), Band: client.CandidateBand(e.Band), CarriedBy: Map(e.Kinds(), kindOut),
		SearchedAt: TimeAt(e.At), SearchedBy: e.By, Node: string(e.Node), Unsettled: e.IsUnsettled(),
		Post: e.Post, OpenedAt: TimeAt(a.OpenedAt), ChangedAt: TimeAt(a.ChangedAt),
		KeepUntil: TimeAt(a.KeepUntil()), Steps: Map(stopview.ListVerdicts(&a), stepOut), Place: PlaceOut(a.Index, a.Place),
		DecidedAt: OptionalTime(a.DecidedAt), Conflict: client.RecordConflict(a.Conflict), Unsent: a.Local.Unsent,
		Overruled: a.OverruledBy != "", Rule: ruleOut(e.Rule),
	}
	out.Object, out.StolenMachine = client.ObjectKind(e.Object), a.FindMark(watchlist.MarkStolenMachine).Machine
	if a.MergedInto != "" {
		out.MergedFrom = string(e.Entry)
	}
	if a.Compared != nil {
		out.ComparedRevision = int64(a.Compared.Revision)
	}
	return out
}

// InstructionOut converts an instruction.
func InstructionOut(next lifecycle.Instruction) *client.Instruction {
	return &client.Instruction{
		State: client.InstructionState(next.State), Order: client.Order(next.Order), Action: client.Action(next.Action),
		Title: AdviceOut(next.Title), Advice: AdviceOut(next.Advice), Notice: AdviceOut(next.Notice), HasDissent: next.HasDissent,
		Measures: CastAll[client.Measure](next.Measures), NeedsOwner: next.NeedsOwner, Verdicts: CastAll[client.Verdict](next.Verdicts),
		CanPrint: next.CanPrint, CanClear: next.CanClear, TakesEscape: next.TakesEscape, TakesWord: next.TakesWord, CanSplit: next.CanSplit,
		CanSayFreeAgain: next.CanSayFreeAgain, AsksCall: next.AsksCall,
	}
}

func stepOut(v watchlist.VerdictStep) client.VerdictStep {
	return client.VerdictStep{
		Verdict: client.Verdict(v.Verdict), Grounds: CastAll[client.Ground](v.Grounds),
		Note: v.Note, By: v.By, Role: client.Role(v.Role), Post: v.Post,
		At: TimeAt(v.At), Kept: v.Kept, Late: v.Late, Revision: int64(v.Revision), Void: v.Void, GivenOn: string(v.GivenOn),
		Splits: v.Splits, Dissents: v.Dissents, DidNotCome: v.DidNotCome, FreeAgain: v.FreeAgain,
	}
}

func clearedOut(c *watchlist.Clearance) client.Cleared {
	if c == nil {
		return client.Cleared{}
	}
	return client.Cleared{
		At: TimeAt(c.At), Until: TimeAt(c.Until), MisusedIdentity: c.Misused, Unconfirmed: c.Unconfirmed, Advice: AdviceOut(c.Notice()),
	}
}

// candidateClearedOut is clearedOut for a candidate, who may have the listed face all the same.
func candidateClearedOut(c *watchlist.Candidate) client.Cleared {
	out := clearedOut(c.Cleared)
	if c.IsClearanceInDoubt {
		earlier := watchlist.EarlierClearance{At: c.Cleared.At, Grounds: c.Cleared.Grounds}
		out.InDoubt, out.Advice = true, AdviceOut(lifecycle.DescribeDoubtedClearance(&earlier))
	}
	return out
}

// clearedLineOut is like clearedOut, for a lead that does not show the entry.
func clearedLineOut(c *watchlist.Clearance) client.Cleared {
	out := clearedOut(c)
	if c != nil {
		out.Advice = AdviceOut(c.Line())
	}
	return out
}
