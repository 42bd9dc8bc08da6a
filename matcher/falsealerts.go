package matcher

import (
	"math"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// The false-alert model predicts the share of unlisted travellers whose fused evidence against
// some entry reaches a threshold. For each entry it takes the ways in which a stranger's name
// can agree, by the words' frequencies, and combines them with the ways in which date of birth,
// nationality, sex and face compare by chance. DESIGN.md, "The decision", says how well it predicts.

const (
	// llrStep is the width of a histogram's bins, and so the resolution of the threshold.
	llrStep = 0.02
	// lowestLLR and highestLLR bound a histogram; values beyond go into its first or last bin.
	lowestLLR, highestLLR = -6.0, 14.0
	llrBins               = int((highestLLR-lowestLLR)/llrStep) + 1
	// shareUnit is the unit in which shares of strangers are added up. Integer sums do not depend
	// on the order of the entries, which differs between nodes.
	shareUnit = 1e-13
)

// histogram holds the expected number of entries per stranger at each LLR.
type histogram [llrBins]float64

func binOf(llr float64) int {
	return min(max(int(math.Round((llr-lowestLLR)/llrStep)), 0), llrBins-1)
}

// combine gives the histogram of the sum with one more comparison, which is independent of the others.
func (h *histogram) combine(chances []score.Chance) *histogram {
	out := new(histogram)
	for _, c := range chances {
		shift := int(math.Round(c.LLR / llrStep))
		for bin, share := range h {
			out[min(max(bin+shift, 0), llrBins-1)] += float64(share * c.Share)
		}
	}
	return out
}

// probeShape is what the threshold depends on of a probe that has a name: which other things it holds.
type probeShape struct {
	birth       watchlist.BirthPrecision
	nationality bool
	sex         bool
	// calibration is the version of the face calibration, "" for a probe without a face.
	calibration string
}

// entryClass groups the entries whose dates of birth and faces compare alike with a stranger's.
type entryClass struct {
	birth   watchlist.BirthPrecision
	hasFace bool
}

// predictFalseAlerts gives the histogram of the fused evidence between a stranger and the entries
// whose names speak for that stranger. faces are the chances of a face comparison.
func predictFalseAlerts(list *watchlist.ListMakeup, shape probeShape, faces []score.Chance) *histogram {
	cal := score.Shipped()
	names := map[entryClass]*[llrBins]int64{}
	var sameYear, dated int64
	for _, e := range list.Sample {
		class := entryClass{min(e.Birth, shape.birth), e.HasFace && shape.calibration != ""}
		if names[class] == nil {
			names[class] = new([llrBins]int64)
		}
		addNameChances(names[class], e, shape, list)
		if e.Birth != watchlist.BirthUnknown {
			sameYear += int64(score.Smooth(e.SameYear, cal.SameYear()) / shareUnit)
			dated++
		}
	}
	scale := shareUnit * float64(list.Entries) / float64(max(1, len(list.Sample)))
	total := new(histogram)
	for birth := watchlist.BirthUnknown; birth <= watchlist.BirthByDay; birth++ {
		for _, hasFace := range []bool{false, true} {
			counts := names[entryClass{birth, hasFace}]
			if counts == nil {
				continue
			}
			h := new(histogram)
			for bin, n := range counts {
				h[bin] = float64(n) * scale
			}
			h = h.combine(cal.BirthChances(birth, float64(sameYear/max(1, dated))*shareUnit))
			if hasFace {
				h = h.combine(faces)
			}
			for bin, share := range h {
				total[bin] += share
			}
		}
	}
	return total
}

// addNameChances adds how strangers' names, nationalities and sexes compare with one entry.
func addNameChances(counts *[llrBins]int64, e watchlist.EntryProfile, shape probeShape, list *watchlist.ListMakeup) {
	nationalities := []score.Chance{{Share: 1}}
	if shape.nationality && e.HasNationality {
		same, differs := score.Shipped().NationalityChances(list.SameNationality)
		nationalities = []score.Chance{same, differs}
	}
	sex := 0.0
	if shape.sex {
		sex = score.SexChance().LLR
	}
	for _, words := range e.Names {
		for _, name := range score.Shipped().NameChances(words, list.ShortNames) {
			for _, nationality := range nationalities {
				counts[binOf(name.LLR+nationality.LLR+sex)] += int64(name.Share * nationality.Share / shareUnit)
			}
		}
	}
}

// faceChances lists how a stranger's face compares with a listed one, in steps of the score.
func faceChances(c Calibration) (out []score.Chance) {
	const steps = 50
	above := 1.0
	for i := 1; i <= steps; i++ {
		upper := float64(i) / steps
		beyond := min(above, c.FMR(upper))
		out = append(out, score.Chance{Share: above - beyond, LLR: c.LLR(upper - 0.5/steps)})
		above = beyond
	}
	return out
}

// thresholdFor gives the lowest LLR, and not less than floor, that at most a share budget of
// strangers reach, and the share who reach that LLR.
func (h *histogram) thresholdFor(budget, floor float64) (llr, spent float64) {
	bin := llrBins
	for bin > binOf(floor) && spent+h[bin-1] <= budget {
		bin--
		spent += h[bin]
	}
	return math.Round((lowestLLR+float64(float64(bin)*llrStep))*100) / 100, spent
}
