package api

import (
	"cmp"
	"maps"
	"math"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
)

// leadNotice stands in every lead, as the law demands (L6 in PRIVACY.md).
const leadNotice = "A lead is not an identification. A person decides."

// maxFinite replaces an infinite log ratio, because JSON has no infinity.
const maxFinite = 1e9

// finite makes a number fit for JSON.
func finite(x float64) float64 {
	if math.IsNaN(x) {
		return 0
	}
	return min(max(x, -maxFinite), maxFinite)
}

// leadOut converts a lead. With explain, the evidence on names includes the compared words.
func leadOut(l *watchlist.Lead, explain bool, now time.Time) gen.Lead {
	return gen.Lead{
		QueryId: string(l.Query), Notice: leadNotice,
		Outcome: gen.LeadOutcome(cmp.Or(l.Outcome, watchlist.OutcomeNone)), Decision: leadDecisionOut(l.Decision),
		AskFor: mapOrNil(l.AskFor, settleOut), Cleared: clearedLineOut(l.Cleared),
		Candidates:     mapAll(l.Candidates, func(c watchlist.Candidate) gen.Candidate { return candidateOut(c, explain, now) }),
		Cues:           mapAll(l.Cues, cueOut),
		Documents:      mapOrNil(l.Documents, findingOut),
		OperatingPoint: pointOut(l.OperatingPoint), SecondOperatingPoint: secondPointOut(l.SecondPoint),
		Stamp: stampOut(l.Stamp), Models: modelsOut(l.Models),
		Stages: mapAll(l.Stages, stageOut), Faces: mapAll(l.Faces, probeFaceOut),
		Truncated: l.Truncated,
	}
}

// leadDecisionOut converts the thresholds by which a lead was decided.
func leadDecisionOut(d watchlist.LeadDecision) gen.LeadDecision {
	return gen.LeadDecision{
		TargetFpir: finite(d.TargetFPIR), Threshold: finite(d.Threshold), FaceThreshold: finite(d.FaceThreshold), RuledOut: d.RuledOut,
	}
}

func cueOut(c watchlist.Cue) gen.Cue {
	return gen.Cue{Code: c.Code, Reason: c.Reason, Score: finite(c.Score), EntryId: gen.EntryId(c.Entry)}
}

// pointOut converts an operating point.
func pointOut(p watchlist.OperatingPoint) gen.OperatingPoint {
	return gen.OperatingPoint{
		TargetFpir: finite(p.TargetFPIR), GallerySize: p.GallerySize,
		Fmr: finite(p.FMR), Threshold: finite(p.Threshold), LowQualityThreshold: finite(p.LowQualityThreshold), Calibration: p.Calibration, Cohort: p.Cohort,
	}
}

// secondPointOut converts the second encoder's operating point. It returns the zero value, which answers leave out, for nil.
func secondPointOut(p *watchlist.OperatingPoint) gen.SecondPoint {
	if p == nil {
		return gen.SecondPoint{}
	}
	return pointOut(*p)
}

// modelsOut converts the versions of the models that a search used.
func modelsOut(m map[string]string) gen.StringMap {
	out := gen.StringMap{}
	maps.Copy(out, m)
	return out
}

// stageOut converts the time of one stage of a search.
func stageOut(s watchlist.StageTime) gen.Stage { return gen.Stage{Stage: s.Stage, Us: s.Micros} }

// probeFaceOut converts a face that was found in a probe.
func probeFaceOut(f watchlist.FaceSample) gen.ProbeFace {
	return gen.ProbeFace{Box: boxOut(f.Box), Model: f.Model, Quality: qualityOut(f.Quality)}
}

// candidateOut converts a candidate with its evidence.
func candidateOut(c watchlist.Candidate, explain bool, now time.Time) gen.Candidate {
	e := c.Entry
	return gen.Candidate{
		Rank: c.Rank, EntryId: string(e.ID), Provisional: c.Provisional, Origin: originOut(e.Origin), Revision: int64(e.Revision),
		Status: gen.EntryStatus(e.EffectiveStatus(now.UnixMilli())), Category: gen.Category(e.Category),
		Action: gen.Action(e.Action), Caveats: e.Caveats, Specimen: e.Specimen,
		Parents: parentsOut(e.Parents), Warnings: castAll[gen.SafetyWarning](e.Warnings), Contact: e.Contact,
		Names: mapAll(e.Names, nameOut), Births: mapAll(e.Births, birthOut),
		Faces:    mapAll(e.Faces, func(f watchlist.Face) string { return f.ID }),
		Evidence: mapAll(c.Evidence, func(v watchlist.Evidence) gen.Evidence { return evidenceOut(v, explain) }),
		Prior:    finite(c.Prior), LogOdds: finite(c.LogOdds), Band: gen.CandidateBand(c.Band), Threshold: thresholdOut(c),
		Adjustments: mapAll(c.Adjustments, adjustmentOut),
		CarriedBy:   mapAll(c.CarriedBy, kindOut), ContradictedBy: mapAll(c.ContradictedBy, kindOut),
		WouldSettle: mapAll(c.Settles, settleOut), Cleared: clearedOut(c.Cleared), Links: linksOut(c.Links),
	}
}

func thresholdOut(c watchlist.Candidate) gen.CandidateThreshold {
	if c.AboveThreshold {
		return gen.CandidateThresholdAbove
	}
	return gen.CandidateThresholdBelow
}

// linksOut returns the zero value, which answers leave out, for nil.
func linksOut(l *watchlist.Links) gen.Links {
	if l == nil {
		return gen.Links{}
	}
	return gen.Links{Entries: castAll[string](l.Entries), First: string(l.First), Action: gen.Action(l.Action), Notice: adviceOut(l.Notice())}
}

func adjustmentOut(a watchlist.Adjustment) gen.Adjustment {
	return gen.Adjustment{Code: a.Code, Llr: finite(a.LLR), Reason: a.Reason}
}

func kindOut(k watchlist.EvidenceKind) gen.EvidenceKind { return gen.EvidenceKind(k) }

// settleOut converts a question that would settle a lead.
func settleOut(s watchlist.Settle) gen.Settle {
	return gen.Settle{Code: gen.SettleCode(s.Code), Advice: adviceOut(s.Advice)}
}

// undecided is the log10 likelihood ratio up to which evidence speaks neither for nor against.
const undecided = 0.3

func sideOut(llr float64) gen.EvidenceSide {
	switch {
	case llr > undecided:
		return gen.EvidenceSideFor
	case llr < -undecided:
		return gen.EvidenceSideAgainst
	}
	return gen.EvidenceSideUndecided
}

func evidenceOut(v watchlist.Evidence, explain bool) gen.Evidence {
	out := gen.Evidence{Kind: gen.EvidenceKind(v.Kind), Side: sideOut(v.LLR), Score: finite(v.Score), Llr: finite(v.LLR), Code: v.Code, Reason: v.Reason}
	if len(v.Params) > 0 {
		out.Params = gen.StringMap(v.Params)
	}
	if explain {
		out.Pairs = mapOrNil(v.Pairs, func(p watchlist.TokenPair) gen.TokenPair {
			return gen.TokenPair{Probe: p.Probe, Entry: p.Entry, Rule: p.Rule, Score: finite(p.Score), Frequency: finite(p.Frequency), Llr: finite(p.LLR)}
		})
	}
	return out
}
