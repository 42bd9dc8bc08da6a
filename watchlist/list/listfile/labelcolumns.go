package listfile

import (
	"strings"

	"vigie/watchlist/cell"
	"vigie/watchlist/list/wanted"
)

// maxLabelWords is the most words of a role or status. A column with longer texts holds remarks.
const maxLabelWords = 5

// labelCounts says what the cells of a column hold.
type labelCounts struct {
	filled, labels            int
	hasProtected, hasSentence bool
	// hasVictimCode tells of a lone V, which stands for "victim" in all four languages that are written in Latin letters.
	hasVictimCode bool
}

// areLabels reports whether enough cells are roles or statuses for the others to be so too. One odd cell decides nothing.
func (n labelCounts) areLabels() bool {
	areSeveral := n.labels > 1 && n.labels*10 >= n.filled
	return areSeveral || n.labels*2 >= n.filled || n.hasVictimCode
}

// findLabelColumns tells the columns of roles and statuses by their cells, whatever their headers say.
func (v *reviewer) findLabelColumns() {
	counts := map[string]labelCounts{}
	for i := range v.list.rows {
		for _, text := range v.listCells(&v.list.rows[i]) {
			kind := v.kinds[text.Column]
			if isTicked, _ := wanted.ReadTick(text.Value); kind == wanted.Searches && isTicked {
				v.mixed[text.Column] = true
			}
			mayHoldLabels := kind == wanted.Labels || kind == wanted.Other || kind == wanted.Details
			if mayHoldLabels && !cell.Empty(text.Value) {
				counts[text.Column] = v.countLabel(counts[text.Column], kind, text.Value)
			}
		}
	}
	for name, n := range counts {
		switch {
		case v.kinds[name] != wanted.Labels && !n.areLabels() && !v.sortsPersons(name):
		case n.hasProtected:
			v.kinds[name], v.mixed[name] = wanted.Labels, true
		case v.kinds[name] == wanted.Other && n.hasSentence:
			v.kinds[name] = wanted.Remarks
		default:
			v.kinds[name] = wanted.Labels
		}
	}
}

func (v *reviewer) countLabel(n labelCounts, kind wanted.Column, text string) labelCounts {
	meaning := v.readLabel(text)
	isRole := meaning == wanted.Offender || meaning == wanted.Sought
	n.filled++
	if meaning == wanted.Protected || isRole && kind == wanted.Other {
		n.labels++
	}
	n.hasVictimCode = n.hasVictimCode || text == "V" && kind == wanted.Other
	n.hasProtected = n.hasProtected || meaning == wanted.Protected
	n.hasSentence = n.hasSentence || strings.Count(text, " ") >= maxLabelWords
	return n
}

// maxKinds is the most values of a column that sorts the rows into kinds.
const maxKinds = 12

// listKinds returns the different values of a column, or nil if they are too many for kinds.
func (l *List) listKinds(column string) []string {
	kinds, isKnown := l.kindsOf[column]
	if isKnown {
		return kinds
	}
	seen := map[string]bool{}
	for text := range l.listUnreadCells(column) {
		if text = cell.DropLinks(text); !cell.Empty(text) && !seen[cell.Fold(text)] {
			seen[cell.Fold(text)] = true
			kinds = append(kinds, text)
		}
		if len(kinds) > maxKinds {
			kinds = nil
			break
		}
	}
	if l.kindsOf == nil {
		l.kindsOf = map[string][]string{}
	}
	l.kindsOf[column] = kinds
	return kinds
}

// sortsPersons reports whether a column that fits no field sorts the persons into a few kinds.
func (v *reviewer) sortsPersons(column string) bool {
	return v.kinds[column] == wanted.Other && wanted.AreKinds(column, v.list.listKinds(column))
}
