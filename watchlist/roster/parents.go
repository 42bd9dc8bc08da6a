package roster

import (
	"cmp"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

var (
	// parentage matches "fils de Modou et de Awa DIOP".
	parentage = lazyregexp.New(`(?is)^(?:(?:fils|fille|son|daughter|filh[oa]|hij[oa]) |[sd]/o\.? )?(?:des? |d['’]|of )?(.+?)` +
		`(?:\s(?:et|and|e|y|&)\s|\s/\s?|\s?[;\n]\s?|/\s?)(?:de |d['’]|of )?(.+)$`)
	// ould matches the O/ and M/ of Mauritanian names, whose slash parts no parents.
	ould = lazyregexp.New(`(?i)(^|\s)o/\s*`)
	mint = lazyregexp.New(`(?i)(^|\s)m/\s*`)
	// parentLabel matches the word before a parent's name. Its group is set for the father.
	parentLabel = lazyregexp.New(`(?i)(?:^|[\s,;/])(?:((?:p[èe]re|father|pai|padre|[fp])\s?:|[fp]/)|` +
		`(?:m[èe]re|mother|m[ãa]e|madre|m)\s?:|m/)`)
	secondParent = lazyregexp.New(`\s(?:et|y|and|e de)\s`)
	lateParent   = lazyregexp.New(`(?i)^(?:feue?s?|(?:the )?late|falecid[oa]|difunt[oa])\s+|†|` +
		`\((?:feue?|late|d[ée]c[ée]d[ée]e?|dcd|deceased|falecid[oa])\)`)
)

// tidyParent returns a parent's name without the word that says that the parent has died.
func tidyParent(text string) string {
	if cell.Empty(text) {
		return ""
	}
	return strings.Trim(tidySpaces(lateParent.ReplaceAllString(strings.TrimSpace(text), "")), ", ")
}

func (r *Row) readParents() {
	join := func(field Field) string {
		var parts []string
		for _, text := range r.Texts(field) {
			if field == Father && !text.Mapped && secondParent.MatchString(text.Value) {
				r.readParentage(text)
			} else {
				parts = append(parts, tidyParent(text.Value))
			}
		}
		return strings.Join(parts, " ")
	}
	father, mother := join(Father), join(Mother)
	r.Parents.Father, r.Parents.Mother = cmp.Or(father, r.Parents.Father), cmp.Or(mother, r.Parents.Mother)
	for _, text := range r.Texts(Parents) {
		r.readParentage(text)
	}
}

// readLabelledParents reads a cell like "Père : Modou / Mère : Awa DIOP", and reports whether the cell is one.
func (r *Row) readLabelledParents(text Text) bool {
	labels := parentLabel.FindAllStringSubmatchIndex(text.Value, 3)
	if len(labels) == 0 || labels[0][0] > 0 || len(labels) > 2 || len(labels) == 1 && text.Value[1] == '/' {
		return false // A lone M/ is Mint.
	}
	for i, at := range labels {
		end, parent := len(text.Value), &r.Parents.Mother
		if i+1 < len(labels) {
			end = labels[i+1][0]
		}
		if at[2] >= 0 {
			parent = &r.Parents.Father
		}
		*parent = cmp.Or(*parent, tidyParent(strings.TrimRight(text.Value[at[1]:end], " ,;/\n-")))
	}
	return true
}

// readParentage reads both parents, or the father alone behind "fils de" or s/o.
func (r *Row) readParentage(text Text) {
	if r.readLabelledParents(text) {
		return
	}
	value := childPrefix.ReplaceAllString(mint.ReplaceAllString(ould.ReplaceAllString(text.Value, "${1}Ould "), "${1}Mint "), "")
	// A bracket at the end may as well be about the person.
	if at := strings.LastIndex(value, "("); at > 0 && strings.HasSuffix(value, ")") {
		r.addRemark(text, strings.Trim(value[at:], "()"))
		value = value[:at]
	}
	value, rest := cutSentence(value)
	if len(rest) > 0 && motherClause.MatchString(rest[0]) {
		value, rest = value+" "+rest[0], rest[1:]
	}
	r.addRemark(text, strings.Join(rest, ", "))
	switch m := parentage.FindStringSubmatch(strings.ReplaceAll(value, "\net ", " et ")); {
	case m != nil:
		r.Parents.Father, r.Parents.Mother = cmp.Or(r.Parents.Father, tidyParent(m[1])), cmp.Or(r.Parents.Mother, tidyParent(m[2]))
	case childPrefix.MatchString(text.Value):
		r.Parents.Father = cmp.Or(r.Parents.Father, tidyParent(value))
	default:
		r.addWarning(text.Column, errParents)
		r.addRemark(text, value)
	}
}
