package roster

import (
	"cmp"
	"slices"
	"strings"

	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// readHeaders reads the first row as headers, or the first two where the second divides columns of the first
// ("Naissance" above "Date" and "Lieu"). It returns how many rows it took.
func readHeaders(rows []sheet.Row, opt *Options) (columns, int) {
	single := newColumns(rows[0].Cells, opt)
	if len(rows) < 2 || rows[1].Line != rows[0].Line+1 || countFilled(rows[0].Cells) < 2 && !headsLaterBlock(rows[0], rows[1], opt) ||
		countFilled(rows[1].Cells) < 3 && single.score() > 0 && slices.ContainsFunc(rows[1].Cells, isHeading) {
		return single, 1
	}
	if isSplitTitle(rows[0], rows[1], opt) {
		return single, 1
	}
	joined := make([]string, max(len(rows[0].Cells), len(rows[1].Cells)))
	groups := make([]string, len(joined))
	above, understood := "", 0
	for i := range joined {
		upper, lower := cellAt(rows[0], i), cellAt(rows[1], i)
		above = cmp.Or(upper, above)
		group := readRoleHeader(above, opt.Kind)
		if lower != "" && lower != upper && (group.role != "" || group.field == Unused) {
			groups[i] = above
		}
		switch {
		case lower == "" || lower == upper:
			joined[i] = upper
		case upper != "" && group.field != Unused && group.field == readHeader(lower, opt.Kind).field && findPart(lower) == wholeBirth:
			joined[i], understood = lower, understood+1 // This is the same header in another language.
		case findPart(lower) != wholeBirth && len(cell.Words(lower)) == 1 && (len(lower) > 1 || group.field == Birth):
			joined[i], understood = above+" "+lower, understood+1
		case (group.field == Father || group.field == Mother) && (upper != "" || isMainName(readHeader(lower, opt.Kind).field)) &&
			readHeader(lower, opt.Kind).field != Unused:
			joined[i], understood = above+" "+lower, understood+1
		case group.field == Alias && isMainName(readHeader(lower, opt.Kind).field):
			joined[i], understood = lower, understood+1
			groups[i] = above
		case group.role != "" && (readHeader(lower, opt.Kind).field != Unused || headerKey(lower) == "no"):
			joined[i], understood = lower, understood+1
		case readHeader(above+" "+lower, opt.Kind).field != Unused && headerKey(lower) != "" &&
			readHeader(above, opt.Kind).field != FullName && !isHeading(lower) && !isIgnoredBehind(above, lower, opt.Kind):
			joined[i], understood = above+" "+lower, understood+1
		case readHeader(lower, opt.Kind).field != Unused:
			joined[i], understood = lower, understood+1
		case strings.ContainsAny(lower, "0123456789") || slices.Contains(nameFields, readHeader(upper, opt.Kind).field):
			return single, 1
		default:
			joined[i] = strings.TrimSpace(upper + " " + lower)
		}
	}
	if double := newColumns(joined, opt); understood > 1 && (double.score() >= single.score() || double.areSure() ||
		slices.ContainsFunc(joined, func(header string) bool { return findPart(header) == birthMonth })) {
		for i := range double {
			double[i].group = groups[i]
		}
		if !double.hasTitleAbove(rows[1], opt) {
			return double, 2
		}
	}
	return single, 1
}

// isSplitTitle reports whether a row is a title in several cells, such as "Objet :" and "Liste des victimes", above the headers of
// one person. No header of a group ends with a colon, or parts a surname from its given names.
func isSplitTitle(upper, lower sheet.Row, opt *Options) bool {
	alone := newColumns(lower.Cells, &Options{Kind: opt.Kind})
	blocks, _ := alone.findBlocks()
	if len(blocks) != 1 || !blocks[0].hasName() || !alone.areSure() || newColumns(upper.Cells, &Options{Kind: opt.Kind}).areSure() {
		return false
	}
	hasPart := false
	for i, c := range alone {
		text := cellAt(upper, i)
		isPart := c.Field == Surname || c.Field == Given
		partsName := isPart && hasPart && text != "" && text != cellAt(upper, i-1)
		if partsName || strings.HasSuffix(text, ":") {
			return true
		}
		hasPart = hasPart || isPart
	}
	return false
}

// isIgnoredBehind reports whether a text adds nothing known to a header with an explanation, such as "Nom (en majuscules)". That
// header keeps its meaning whatever follows, so the text may be the first person's.
func isIgnoredBehind(header, text string, kind Kind) bool {
	first := headerParts.Split(header, 2)[0]
	return readHeader(first+" "+joinWords(text), kind).field == Unused
}

// headsLaterBlock reports whether the only cell of a row is a role above the name of a second person.
func headsLaterBlock(upper, lower sheet.Row, opt *Options) bool {
	at := slices.IndexFunc(upper.Cells, isHeading)
	if at <= 0 || len(cell.Words(upper.Cells[at])) > 1 || strings.HasSuffix(joinWords(upper.Cells[at]), "s") {
		return false // A title for all blocks may stand in the middle.
	}
	blocks, _ := newColumns(lower.Cells, opt).findBlocks()
	return len(blocks) == 2 && blocks[1].columns[0].Index == at+1
}

// hasTitleAbove reports whether the upper of two rows of headers is a title in several cells: it neither changes a field nor
// tells persons apart.
func (all columns) hasTitleAbove(lower sheet.Row, opt *Options) bool {
	alone := newColumns(lower.Cells, opt)
	if blocks, _ := alone.findBlocks(); len(blocks) > 1 || alone.score() == 0 {
		return false
	}
	var named []string
	for i, c := range all {
		if i >= len(alone) && c.Field == Unused && headingWord.MatchString(joinWords(c.Header)) {
			continue
		}
		if i >= len(alone) || c.Field != alone[i].Field || c.Header != "" && alone[i].Header == "" {
			return false
		}
		if isMainName(c.Field) {
			named = append(named, c.group)
		}
	}
	hasGroups := slices.ContainsFunc(all, func(c Column) bool { return c.group != "" && !identityHeader.MatchString(joinWords(c.group)) })
	return hasGroups && !slices.ContainsFunc(named, func(group string) bool {
		return isHeading(group) || identityHeader.MatchString(joinWords(group))
	}) && (len(slices.Compact(named)) < 2 || !all.has(FullName))
}
