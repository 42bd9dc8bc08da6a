package evalfaces

import (
	"cmp"
	"context"
	"math"
	"math/rand/v2"
	"slices"

	"vigie/matcher/eval"
	"vigie/watchlist"
)

const (
	// Thresholds let falseLeadShare of the searches raise a false lead. In a small folder they let more through, up to minFalseLeads or
	// maxFalseLeadShare: a threshold that rests on a few pairs of look-alikes moves the misses more than an encoder does.
	falseLeadShare, maxFalseLeadShare = 0.01, 0.1
	minFalseLeads                     = 30
	resamplings                       = 1000
	// minDecisive is the least number of persons on whom a difference must rest. Five coins all fall alike once in sixteen times.
	minDecisive = 6
	// Models are alike if they are known to differ by no more than alikeWithin, which takes minAlike persons with two photos.
	alikeWithin, minAlike = 0.03, 100
)

// The verdicts on a candidate.
const (
	VerdictBetter = "better"
	VerdictWorse  = "worse"
	VerdictMixed  = "mixed"
	VerdictAlike  = "alike"
	VerdictTooFew = "too_few"
)

// Estimate is a share with its 95 % interval, from resampling the persons.
type Estimate struct {
	Value float64 `json:"value"`
	Low   float64 `json:"low"`
	High  float64 `json:"high"`
}

// ContestErrors are one side's errors in some searches. A refused photo is a miss.
type ContestErrors struct {
	Missed     Estimate `json:"missed"`
	FalseLeads float64  `json:"false_leads"`
}

// ContestRow compares the sides on some of the searches.
type ContestRow struct {
	Name string `json:"name"`
	// Mated counts the persons whose own entry could be found.
	Mated int `json:"mated"`
	// Refitted are the models in force, fitted as the candidate is. AsCalibrated are the same with their present calibration, which may
	// have been fitted on these persons.
	Candidate    ContestErrors `json:"candidate"`
	Refitted     ContestErrors `json:"in_force_refitted"`
	AsCalibrated ContestErrors `json:"in_force_as_calibrated"`
	// MoreMissed is the candidate's share of misses minus that of Refitted, and MoreThanToday minus that of AsCalibrated.
	MoreMissed    Estimate `json:"more_missed"`
	MoreThanToday Estimate `json:"more_missed_than_as_calibrated"`
}

// ContestReport says whether a candidate misses fewer persons than the models in force, at equal false leads.
type ContestReport struct {
	Verdict string `json:"verdict"`
	// LosesToCalibration tells that the candidate clearly misses more than the models in force do with their present calibration.
	LosesToCalibration bool   `json:"loses_to_calibration_in_force"`
	Persons            int    `json:"persons"`
	Groups             int    `json:"groups"`
	Ignored            string `json:"ignored_files,omitempty"`
	// Rows begins with the photos as they are and all poor conditions together. Each condition and each group follows.
	Rows []ContestRow `json:"rows"`
}

// selection picks the searches of a group, or of all for "", in a range of triedConditions.
type selection struct {
	name, group string
	from, to    int
}

// Compare makes the searches, and judges the candidate.
func (c *Contest) Compare(ctx context.Context) (*ContestReport, error) {
	var sides [3]crossings
	err := inParallel(ctx, len(sides), len(sides), func(ctx context.Context, i int) (err error) {
		switch i {
		case 0:
			sides[i], err = newSearcher(c.candidate).searchUnseen(ctx)
		case 1:
			sides[i], err = newSearcher(c.inForce).searchUnseen(ctx)
		default:
			sides[i], err = newSearcher(c.inForce).searchAsCalibrated(c.calibration)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	set := c.candidate.set
	selections := []selection{{name: "as they are", to: 1}, {name: "poor conditions", from: 1, to: len(triedConditions)}}
	for k := 1; k < len(triedConditions); k++ {
		selections = append(selections, selection{name: string(triedConditions[k]), from: k, to: k + 1})
	}
	for _, g := range set.Groups {
		if len(set.Groups) > 1 {
			selections = append(selections, selection{name: "group " + g.Name, group: g.Name, to: 1})
		}
	}
	members := listMembers(set.files)
	r := &ContestReport{Persons: len(members), Groups: len(set.Groups), Ignored: set.Ignored}
	r.Rows = watchlist.Map(selections, func(s selection) ContestRow { return s.measure(members, sides) })
	r.judge()
	return r, nil
}

// findThreshold returns the score above which the drawn persons' photos, as they are, raise the allowed number of false leads.
func (a crossings) findThreshold(drawn []int) float64 {
	scores := watchlist.Map(drawn, func(i int) float64 { return a[i][0].stranger })
	slices.Sort(scores)
	searches := float64(len(scores))
	allowed := int(min(max(falseLeadShare*searches, minFalseLeads), maxFalseLeadShare*searches))
	return scores[len(scores)-1-allowed]
}

// count returns the shares of misses and of false leads among the drawn persons, and how many of them have two photos.
func (s selection) count(members []member, side crossings, drawn []int) (missed, falseLeads float64, mated int) {
	threshold, searched := side.findThreshold(drawn), 0
	for _, i := range drawn {
		if s.group != "" && members[i].group != s.group || !side[i][s.from].wasMade {
			continue
		}
		searched++
		if members[i].isMated() {
			mated++
		}
		for _, a := range side[i][s.from:s.to] {
			if a.stranger > threshold {
				falseLeads++
			}
			if members[i].isMated() && a.own <= threshold {
				missed++
			}
		}
	}
	each := s.to - s.from
	return missed / float64(max(mated*each, 1)), falseLeads / float64(max(searched*each, 1)), mated
}

// measure counts all persons, and then resamples them. All sides get the same draws, and a new threshold in each.
func (s selection) measure(members []member, sides [3]crossings) ContestRow {
	row := ContestRow{Name: s.name}
	errs := [...]*ContestErrors{&row.Candidate, &row.Refitted, &row.AsCalibrated}
	drawn := make([]int, len(members))
	for i := range drawn {
		drawn[i] = i
	}
	var misses [len(sides)][]float64
	random := rand.New(rand.NewPCG(1, 1))
	for round := range 1 + resamplings {
		for k, side := range sides {
			missed, falseLeads, mated := s.count(members, side, drawn)
			misses[k] = append(misses[k], missed)
			if round == 0 {
				errs[k].FalseLeads, row.Mated = falseLeads, mated
			}
		}
		for i := range drawn {
			drawn[i] = random.IntN(len(members))
		}
	}
	for k, e := range errs {
		e.Missed = summariseDraws(misses[k])
		// Resampling sees no spread where nobody or everybody was missed.
		low, high := eval.WilsonInterval(e.Missed.Value, row.Mated)
		e.Missed.Low, e.Missed.High = min(e.Missed.Low, low), max(e.Missed.High, high)
	}
	row.MoreMissed = summariseDraws(subtractEach(misses[0], misses[1]))
	row.MoreThanToday = summariseDraws(subtractEach(misses[0], misses[2]))
	return row
}

func subtractEach(from, values []float64) (differences []float64) {
	for i, v := range values {
		differences = append(differences, from[i]-v)
	}
	return differences
}

// summariseDraws takes the measured value, followed by those of the resamplings.
func summariseDraws(values []float64) Estimate {
	draws := slices.Sorted(slices.Values(values[1:]))
	return Estimate{Value: values[0], Low: draws[len(draws)/40], High: draws[len(draws)-1-len(draws)/40]}
}

// findSign returns the sign of a difference among so many persons, or 0 if it may be chance.
func (e Estimate) findSign(persons int) int {
	if e.Low <= 0 && e.High >= 0 || math.Round(math.Abs(e.Value)*float64(persons)) < minDecisive {
		return 0
	}
	return cmp.Compare(e.Value, 0)
}

// judge goes by the photos as they are and by the poor conditions together. With more rows, one would often differ by chance.
func (r *ContestReport) judge() {
	isBetter, isWorse, isAlike := false, false, true
	for _, row := range r.Rows[:2] {
		sign := row.MoreMissed.findSign(row.Mated)
		isBetter = isBetter || sign < 0
		isWorse = isWorse || sign > 0
		isAlike = isAlike && row.Mated >= minAlike && max(-row.MoreMissed.Low, row.MoreMissed.High) <= alikeWithin
		r.LosesToCalibration = r.LosesToCalibration || row.MoreThanToday.findSign(row.Mated) > 0
	}
	switch {
	case isBetter && isWorse:
		r.Verdict = VerdictMixed
	case isBetter:
		r.Verdict = VerdictBetter
	case isWorse:
		r.Verdict = VerdictWorse
	case isAlike:
		r.Verdict = VerdictAlike
	default:
		r.Verdict = VerdictTooFew
	}
}
