package matcher

import (
	"math"
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// The false-alert model predicts the share of one nationality's unlisted travellers whose fused evidence against
// some entry reaches a threshold. For each entry it takes the ways in which a stranger's name
// can agree, by the words' frequencies, and combines them with the ways in which date of birth,
// nationality, sex, document, face, parents and place of birth compare by chance. The last three count
// only where they speak for the entry, so one prediction holds whether or not the traveller gives them.
// DESIGN.md, "The decision", says how well it predicts.

const (
	// llrStep is the width of a histogram's bins, and so the resolution of the threshold.
	llrStep = 0.02
	// lowestLLR and highestLLR bound a histogram; values beyond go into its first or last bin.
	lowestLLR, highestLLR = -6.0, 14.0
	llrBins               = int((highestLLR-lowestLLR)/llrStep) + 1
	// shareUnit is the unit in which shares of strangers are added up. Integer sums do not depend
	// on the order of the entries, which differs between nodes.
	shareUnit = 1e-13
	// floorBin holds the strangers whom the floor refers, since they are above every threshold.
	floorBin = llrBins - 1
	// leastBesideFloor is the share of a budget that is left for other evidence however much the floor takes. Without it,
	// one slip would hide the rarest name.
	leastBesideFloor = 0.1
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
			if share != 0 {
				out[min(max(bin+shift, 0), llrBins-1)] += float64(share * c.Share)
			}
		}
	}
	return out
}

// add adds the bins of another histogram from one LLR up to another, which is left out.
func (h *histogram) add(other *histogram, from, upTo float64) {
	end := llrBins
	if upTo <= highestLLR {
		end = binOf(upTo)
	}
	for bin := binOf(from); bin < end; bin++ {
		h[bin] += other[bin]
	}
}

// withNamesakes returns the histogram with only the exact namesakes below leastThreshold, since nobody else is referred there.
func (h *histogram) withNamesakes(exact *histogram) *histogram {
	out := new(histogram)
	out.add(exact, lowestLLR, leastThreshold)
	out.add(h, leastThreshold, math.Inf(1))
	return out
}

// payForNamesakes counts the exact namesakes from an LLR on as if they reached leastThreshold.
func (h *histogram) payForNamesakes(exact *histogram, from float64) {
	for bin := binOf(from); bin < binOf(leastThreshold); bin++ {
		h[binOf(leastThreshold)] += exact[bin]
	}
}

// probeShape is what the thresholds depend on of a probe that has a name: which other things its papers say.
type probeShape struct {
	birth       watchlist.BirthPrecision
	nationality watchlist.Country
	document    bool
}

// answers says which of a traveller's answers an entry can be compared with, as bits.
type answers uint8

const (
	answerPhoto answers = 1 << iota
	answerParents
	answerBirthPlace
	// answerSets is the number of values of answers.
	answerSets
)

func answersOf(e watchlist.EntryProfile, faces bool) (a answers) {
	if e.HasFace && faces {
		a |= answerPhoto
	}
	if e.HasParents {
		a |= answerParents
	}
	if e.HasBirthPlace {
		a |= answerBirthPlace
	}
	return a
}

// prediction holds the histograms of what strangers' papers are worth against some entries, by the answers that these can use.
type prediction [answerSets]*histogram

// nameCounts holds two histograms of names in units of shareUnit: of all strangers, and of those whose nationality does not disagree.
type nameCounts struct{ all, agreeing [llrBins]int64 }

// add counts one way in which names agree; agrees tells that the nationality does not disagree.
func (n *nameCounts) add(bin int, share int64, agrees bool) {
	n.all[bin] += share
	if agrees {
		n.agreeing[bin] += share
	}
}

// classCounts holds the names of one class of entries. exact is the part with the whole name, and whole the part
// of that which the floor refers if the date is the same too. surnames are those beside another given name.
type classCounts struct{ names, exact, whole, surnames nameCounts }

// raiseToFloor moves the strangers with a whole name and the same date from the LLR of their papers to floorBin.
func (h *histogram) raiseToFloor(whole *[llrBins]int64, sameDate score.Chance) {
	for bin, share := range histogramOf(whole).combine([]score.Chance{sameDate}) {
		h[bin] = max(0, h[bin]-share)
		h[floorBin] += share
	}
}

func histogramOf(counts *[llrBins]int64) *histogram {
	h := new(histogram)
	for bin, n := range counts {
		h[bin] = float64(n) * shareUnit
	}
	return h
}

// predictPapers predicts the evidence between a stranger's papers and those entries of the list that keep accepts.
// faces tells that faces are compared. The second result counts only the papers whose nationality and date of birth do not disagree,
// and the third only those of exact namesakes who are asked for no photo.
func predictPapers(
	list *watchlist.ListMakeup, shape probeShape, faces bool, keep func(watchlist.EntryProfile) bool,
) (p, agreeing prediction, exact *histogram) {
	exact = new(histogram)
	cal := score.Shipped()
	var names [answerSets][watchlist.BirthByDay + 1]*classCounts
	ofYear := estimateSameYear(list)
	for _, e := range list.Sample {
		if !keep(e) {
			continue
		}
		counts := &names[answersOf(e, faces)][min(e.Birth, shape.birth)]
		if *counts == nil {
			*counts = new(classCounts)
		}
		addNameChances(*counts, e, shape, list.ShortNames)
	}
	for a := range names {
		for birth, counts := range names[a] {
			if counts == nil {
				continue
			}
			if p[a] == nil {
				p[a], agreeing[a] = new(histogram), new(histogram)
			}
			// Beside a date that is far off, it takes a photo to ask about a name or to refer it.
			birthChances := cal.CloseBirthChances
			if answers(a)&answerPhoto != 0 {
				birthChances = cal.BirthChances
			}
			births := birthChances(watchlist.BirthPrecision(birth), ofYear)
			p[a].add(histogramOf(&counts.names.all).combine(births), lowestLLR, math.Inf(1))
			births = slices.DeleteFunc(slices.Clone(births), func(c score.Chance) bool { return c.LLR <= -undecided })
			agreeing[a].add(histogramOf(&counts.names.agreeing).combine(births), lowestLLR, math.Inf(1))
			if answers(a)&answerPhoto == 0 {
				births = slices.DeleteFunc(births, func(c score.Chance) bool { return c.LLR != 0 && c.LLR < corroborates })
				exact.add(histogramOf(&counts.exact.agreeing).combine(births), lowestLLR, math.Inf(1))
			}
			sameDate := cal.SameDateChance(watchlist.BirthPrecision(birth), ofYear)
			p[a].add(histogramOf(&counts.surnames.all).combine([]score.Chance{sameDate}), lowestLLR, math.Inf(1))
			p[a].raiseToFloor(&counts.whole.all, sameDate)
			agreeing[a].raiseToFloor(&counts.whole.agreeing, sameDate)
		}
	}
	return p, agreeing, exact
}

// estimateSameYear returns the share of travellers who were born in an entry's year, by the entries of their own area.
func estimateSameYear(list *watchlist.ListMakeup) float64 {
	expected := score.Shipped().SameYear()
	var sum, dated int64
	for _, e := range list.Sample {
		if e.Birth != watchlist.BirthUnknown && !e.IsOfOtherArea {
			sum += int64(score.Smooth(e.SameYear, expected) / shareUnit)
			dated++
		}
	}
	if dated == 0 {
		return expected
	}
	return float64(sum/dated) * shareUnit
}

// addNameChances adds how strangers' names, nationalities, sexes and passports compare with one entry.
func addNameChances(counts *classCounts, e watchlist.EntryProfile, shape probeShape, short watchlist.Proportion) {
	cal := score.Shipped()
	if e.Borne == nil {
		e.Borne, e.IsCompatriot = e.Names, true
	}
	isCompared := shape.nationality != "" && e.HasNationality
	agrees := !isCompared || e.IsCompatriot
	var llr float64
	if isCompared && e.IsCompatriot {
		same, _ := cal.NationalityChances(e.Nationality)
		llr = same.LLR
		if shape.document && e.HasDocument {
			llr += score.OtherDocumentLLR
		}
	}
	if e.HasSex {
		llr += score.SexChance().LLR
	}
	// Strangers are taken to spell as the list does. Beside a photo they are asked instead. Beside parents they are asked first,
	// and the spelling counts only for the exact namesakes whom the answer leaves unsettled.
	var spelling float64
	if min(e.Birth, shape.birth) == watchlist.BirthUnknown && !e.HasFace && !(isCompared && e.IsOfOtherArea) {
		spelling = cal.Listed().SameSpelling.LLR
	}
	exactLLR := llr + spelling
	if !e.HasParents {
		llr = exactLLR
	}
	locate := func(c score.Chance) (bin int, share int64) {
		return binOf(c.LLR + llr), int64(c.Share * max(1, e.Weight) / shareUnit)
	}
	for place, words := range e.Names {
		if shape.nationality == "" {
			words = withoutNationality(words, e.Nationality)
		}
		if last := len(words) - 1; min(e.Birth, shape.birth) == watchlist.BirthByDay {
			bin, share := locate(cal.OtherGivenChance(words[last], e.Borne[place][last]))
			counts.surnames.add(bin, share, agrees)
		}
		for i, c := range cal.NameChancesAmong(words, e.Borne[place], short) {
			bin, share := locate(c)
			counts.names.add(bin, share, agrees)
			// The first chance is that of the whole name.
			if i == 0 {
				counts.exact.add(binOf(c.LLR+exactLLR), share, agrees)
			}
			if i == 0 && e.HasFullDate && shape.birth == watchlist.BirthByDay {
				counts.whole.add(bin, share, agrees)
			}
		}
	}
}

// alerts gives the histogram of the fused evidence when strangers give every answer. faces are the chances of a face comparison.
func (p prediction) alerts(faces []score.Chance) *histogram {
	total := new(histogram)
	for a, h := range p {
		if h == nil {
			continue
		}
		if answers(a)&answerPhoto != 0 {
			h = h.combine(faces)
		}
		if answers(a)&answerParents != 0 {
			h = h.combine(score.ParentChances()).combine(score.ParentChances())
		}
		if answers(a)&answerBirthPlace != 0 {
			h = h.combine(score.BirthPlaceChances())
		}
		total.add(h, lowestLLR, math.Inf(1))
	}
	return total
}

// questions gives the histogram of the papers that fall short of a threshold by no more than an answer can add.
func (p prediction) questions(threshold float64) *histogram {
	total := new(histogram)
	for a, h := range p {
		switch {
		case h == nil, a == 0:
		case answers(a) == answerBirthPlace:
			total.add(h, threshold-score.BirthPlaceChances()[0].LLR, threshold)
		default:
			total.add(h, lowestLLR, threshold)
		}
	}
	return total
}

// faceChances lists how a stranger's face compares with a listed one, in steps of the score. What speaks
// against the entry counts for nothing, since the stranger may as well show no face.
func faceChances(c Calibration) (out []score.Chance) {
	const steps = 50
	above := 1.0
	for i := 1; i <= steps; i++ {
		upper := float64(i) / steps
		beyond := min(above, c.FMR(upper))
		out = append(out, score.Chance{Share: above - beyond, LLR: max(0, c.LLR(upper-0.5/steps))})
		above = beyond
	}
	return out
}

// thresholdFor gives the lowest LLR, and not less than least, that at most a share budget of
// strangers reach, and how much of the budget they take. The floor is paid first.
func (h *histogram) thresholdFor(budget, least float64) (llr, spent float64) {
	bin := floorBin
	spent = min(h[floorBin], (1-leastBesideFloor)*budget)
	for bin > binOf(least) && spent+h[bin-1] <= budget {
		bin--
		spent += h[bin]
	}
	return math.Round((lowestLLR+float64(float64(bin)*llrStep))*100) / 100, spent
}
