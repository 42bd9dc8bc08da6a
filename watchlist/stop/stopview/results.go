package stopview

import (
	"slices"
	"strings"

	"vigie/watchlist"
)

// Judge reduces a comparator's result on a field of the papers to an agreement.
func Judge(ev watchlist.Evidence, isCompared bool) watchlist.Agreement {
	isOtherBirth := ev.Kind == watchlist.EvidenceBirth && ev.LLR < 0
	switch {
	case !isCompared:
		return watchlist.AgreementUnknown
	case ev.Code == "name_exact", ev.Code == "birth_same_default", strings.HasSuffix(ev.Code, "_same"):
		return watchlist.AgreementSame
	case isOtherBirth, ev.Code == "parents_one_differs", ev.Code == "name_of_twin", ev.Code == "name_other_given",
		strings.HasSuffix(ev.Code, "_different"):
		return watchlist.AgreementDifferent
	}
	return watchlist.AgreementSimilar
}

// Summarise returns what a record keeps of a candidate's evidence.
func Summarise(evidence []watchlist.Evidence) (results watchlist.ComparisonResults) {
	for _, ev := range evidence {
		i := slices.Index(watchlist.ComparedKinds(), ev.Kind)
		if ev.Kind == watchlist.EvidenceFace {
			results[i] = judgeFace(ev)
		} else if i >= 0 {
			results[i] = convertAgreement(Judge(ev, true), ev.Params["stated"] != "")
		}
	}
	return results
}

func judgeFace(ev watchlist.Evidence) watchlist.ComparisonResult {
	switch ev.Code {
	case "face_threshold_reached", "face_low_quality_threshold_reached":
		return watchlist.ResultSame
	case "face_alike", "face_lenient_threshold_reached", "face_low_quality_threshold_missed":
		return watchlist.ResultSimilar
	case "face_unlike":
		return watchlist.ResultDifferent
	}
	if ev.Params["quality"] == "poor" {
		return watchlist.ResultPoorPhoto
	}
	return watchlist.ResultUndecided
}

func convertAgreement(agreement watchlist.Agreement, isStated bool) watchlist.ComparisonResult {
	switch {
	case agreement == watchlist.AgreementSame:
		return watchlist.ResultSame
	case agreement == watchlist.AgreementSimilar:
		return watchlist.ResultSimilar
	case agreement != watchlist.AgreementDifferent:
		return watchlist.ResultNotCompared
	case isStated:
		return watchlist.ResultStatedOtherwise
	}
	return watchlist.ResultDifferent
}

func isDifference(r watchlist.ComparisonResult) bool {
	return r == watchlist.ResultDifferent || r == watchlist.ResultStatedOtherwise
}

// summariseFields is Summarise for attached papers. One parent that differs makes the parents differ.
func summariseFields(fields []watchlist.FieldComparison) (results watchlist.ComparisonResults) {
	for _, f := range fields {
		i := slices.Index(watchlist.ComparedKinds(), findKind(f))
		if i >= 0 && f.Agreement != watchlist.AgreementUnknown && !isDifference(results[i]) {
			results[i] = convertAgreement(f.Agreement, f.Stated)
		}
	}
	return results
}

// updateResults lets the attached papers complete the results of a search. They remove a difference only if one side has changed since.
func updateResults(searched, attached watchlist.ComparisonResults, hasChanged bool) watchlist.ComparisonResults {
	for i, r := range attached {
		if r != watchlist.ResultNotCompared && (hasChanged || !isDifference(searched[i])) {
			searched[i] = r
		}
	}
	return searched
}
