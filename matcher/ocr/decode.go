package ocr

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"vigie/watchlist/mrz"
)

// All of these are costs in nats.
const (
	// doubtMargin: a reading that costs less than this above the best one is a doubt.
	doubtMargin = 4.0
	// faultCost is the price of a wrong check digit, an unknown country or an impossible date.
	faultCost = 6.0
	// maxOverride is the most evidence of the picture that a check digit may overrule. A forged
	// document has wrong check digits too, and must not be read as a right one.
	maxOverride = 9.0
	// quietOverride is the most evidence that a check digit may overrule without a doubt.
	quietOverride = 1.5
	// foreignMargin: a character that the format forbids, and that is cheaper by this much, makes a doubt.
	foreignMargin = 12.0
)

// change puts another character at one position, at an extra cost.
type change struct {
	line, position int
	character      byte
	cost           float64
	// floor is the cost without priorCost, if that is less. What is usual may choose between two
	// readings, but only the picture and the check digits may rule one out.
	floor float64
}

// reading is the cheapest character of each position, with some changes.
type reading struct {
	changes     []change
	cost, floor float64
	faults      int
}

// decoder finds the readings of a zone's cells in one format.
type decoder struct {
	format mrz.Format
	// plain has the cheapest character of each position, and plainCost is their sum.
	plain     [][]byte
	plainCost float64
	// nameChanges concern the name, which nothing checks; dataChanges concern the other positions.
	nameChanges, dataChanges []change
	// unclear lists the positions that are doubts whatever is read there.
	unclear []mrz.Doubt
}

// decoded is the result of a decoder.
type decoded struct {
	scan   mrz.Scan
	cost   float64
	faults int
}

// decode returns the cheapest reading of the cells in any format of their size.
func decode(cells [][]cell) decoded {
	best := decoded{cost: math.Inf(1)}
	for _, format := range mrz.FormatsOfSize(len(cells), len(cells[0])) {
		if d := newDecoder(format, cells); d.plainCost < best.cost {
			if result := d.decode(); result.cost < best.cost {
				best = result
			}
		}
	}
	return best
}

func newDecoder(format mrz.Format, cells [][]cell) *decoder {
	d := &decoder{format: format}
	for line, places := range mrz.Places(format) {
		var text []byte
		for position, place := range places {
			c := &cells[line][position]
			options := make([]change, len(place.Alphabet))
			for i, character := range []byte(place.Alphabet) {
				seen := c.costs[strings.IndexByte(mrz.Characters, character)]
				options[i] = change{line, position, character, seen + priorCost(place, character, text), seen}
			}
			slices.SortStableFunc(options, byCost)
			cheapest := options[0]
			text, d.plainCost = append(text, cheapest.character), d.plainCost+cheapest.cost
			if c.obscured || cheapest.floor > foreignMargin && cheapest.character != 'O' {
				d.unclear = append(d.unclear, mrz.Doubt{Line: line, Position: position})
			}
			for _, other := range options[1:] {
				other.cost -= cheapest.cost
				other.floor = min(other.cost, max(other.floor-cheapest.floor, 0))
				switch {
				case place.InName && other.cost < doubtMargin:
					d.nameChanges = append(d.nameChanges, other)
				case !place.InName && other.floor < maxOverride:
					d.dataChanges = append(d.dataChanges, other)
				}
			}
		}
		d.plain = append(d.plain, text)
	}
	slices.SortStableFunc(d.dataChanges, func(a, b change) int { return cmp.Compare(a.floor, b.floor) })
	return d
}

func byCost(a, b change) int { return cmp.Compare(a.cost, b.cost) }

// priorCost says how unusual a character is at a place, after the characters before it. The values are estimates.
func priorCost(place mrz.Place, character byte, before []byte) float64 {
	takesDigits, takesLetters := strings.Contains(place.Alphabet, "0"), strings.Contains(place.Alphabet, "Z")
	afterFillers := len(before) >= 3 && string(before[len(before)-3:]) == "<<<"
	switch {
	case place.InName && afterFillers && character != '<':
		return 5 // The name has ended.
	case takesDigits && !takesLetters && character == '<':
		return 2 // Unknown dates and absent check digits are rare.
	case takesDigits && takesLetters && character == 'O':
		return 2.5 // Many states leave this letter out of their numbers.
	case takesDigits && takesLetters && character >= 'A':
		return 1.5
	}
	return 0
}

func (d *decoder) lines(changes []change) []string {
	lines := make([]string, len(d.plain))
	for i, plain := range d.plain {
		text := slices.Clone(plain)
		for _, c := range changes {
			if c.line == i {
				text[c.position] = c.character
			}
		}
		lines[i] = string(text)
	}
	return lines
}

// searchData tries up to three changes outside the name. It returns the cheapest reading, followed
// by those within doubtMargin of it.
func (d *decoder) searchData() []reading {
	limits := []int{120, 40, 14} // how many of the cheapest changes are tried alone, in pairs and in threes
	var found []reading
	least := math.Inf(1)
	var try func(changes []change, cost, floor float64, below int)
	try = func(changes []change, cost, floor float64, below int) {
		faults := mrz.CountFaults(d.format, d.lines(changes))
		if penalty := faultCost * float64(faults); floor+penalty < least+doubtMargin {
			found, least = append(found, reading{slices.Clone(changes), cost + penalty, floor + penalty, faults}), min(least, cost+penalty)
		}
		if len(changes) == len(limits) || len(changes) > 0 && below >= limits[len(changes)] {
			return
		}
		for i, next := range d.dataChanges[:min(below, limits[len(changes)])] {
			if floor+next.floor >= least+doubtMargin {
				break
			}
			if !slices.ContainsFunc(changes, func(c change) bool { return c.line == next.line && c.position == next.position }) {
				try(append(changes, next), cost+next.cost, floor+next.floor, i)
			}
		}
	}
	try(nil, 0, 0, len(d.dataChanges))
	slices.SortStableFunc(found, func(a, b reading) int { return cmp.Compare(a.cost, b.cost) })
	return slices.DeleteFunc(found, func(r reading) bool { return r.floor >= least+doubtMargin })
}

func (d *decoder) decode() decoded {
	readings := d.searchData()
	best, others := readings[0], readings[1:]
	for _, c := range d.nameChanges {
		others = append(others, reading{changes: append(slices.Clone(best.changes), c), cost: best.cost + c.cost})
	}
	slices.SortStableFunc(others, func(a, b reading) int { return cmp.Compare(a.cost, b.cost) })
	if slices.ContainsFunc(best.changes, func(c change) bool { return c.floor > quietOverride }) {
		others = append(others, reading{}) // The picture alone says something else than the check digits.
	}
	scan := mrz.Scan{Lines: d.lines(best.changes), Doubts: d.unclear}
	for _, other := range others {
		lines := d.lines(other.changes)
		scan.Doubts = addDoubts(scan.Doubts, scan.Lines, lines)
		if len(scan.OtherReadings) < mrz.MaxOtherReadings && !slices.ContainsFunc(scan.OtherReadings, func(have []string) bool {
			return slices.Equal(have, lines)
		}) {
			scan.OtherReadings = append(scan.OtherReadings, lines)
		}
	}
	slices.SortFunc(scan.Doubts, func(a, b mrz.Doubt) int { return cmp.Or(a.Line-b.Line, a.Position-b.Position) })
	return decoded{scan: scan, cost: d.plainCost + best.cost, faults: best.faults}
}

// addDoubts records where another reading differs from the best one.
func addDoubts(doubts []mrz.Doubt, best, other []string) []mrz.Doubt {
	const maxOthers = 3
	for line := range best {
		for position := range len(best[line]) {
			character := other[line][position : position+1]
			if character[0] == best[line][position] {
				continue
			}
			at := slices.IndexFunc(doubts, func(d mrz.Doubt) bool { return d.Line == line && d.Position == position })
			if at < 0 {
				doubts = append(doubts, mrz.Doubt{Line: line, Position: position, Others: character})
			} else if d := &doubts[at]; len(d.Others) < maxOthers && !strings.Contains(d.Others, character) {
				d.Others += character
			}
		}
	}
	return doubts
}
