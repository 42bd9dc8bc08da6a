package listfile

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/field"
	"vigie/watchlist/list/wanted"
	"vigie/watchlist/roster"
)

// remarkFields are the fields whose free text may say anything of a person.
var remarkFields = append([]roster.Field{roster.Facts, roster.Assessments, roster.Caveats}, roster.ListDescriptionFields()...)

// listRemarks returns a row's texts in remarkFields.
func listRemarks(row *roster.Row) (texts []roster.Text) {
	for _, f := range remarkFields {
		texts = append(texts, row.Texts(f)...)
	}
	return texts
}

// dangerFields are the fields whose free text may say that the person is a danger.
var dangerFields = slices.Concat(remarkFields, []roster.Field{
	roster.Warnings, roster.Action, roster.Offence, roster.LegalBasis, roster.Alias,
})

// listDangerTexts returns all that a row, and what stands above it, says in free text about its person.
func (v *reviewer) listDangerTexts(row *roster.Row) (texts []string) {
	for _, text := range v.listCells(row) {
		kind := v.kinds[text.Column]
		// Outside the remarks, the French for an armed woman is more likely the army, as her employer.
		isArmy := kind != wanted.Remarks && cell.Fold(text.Value) == "armee"
		if kind != wanted.Victims && kind != wanted.Sensitive && !isArmy {
			texts = append(texts, readUnderHeader(text))
		}
	}
	for _, field := range dangerFields {
		texts = append(texts, watchlist.Map(row.Texts(field), readUnderHeader)...)
	}
	for _, text := range row.Remarks {
		texts = append(texts, text.Value)
	}
	for _, h := range row.Headings {
		if h.Kind != "footer" { // A legend explains a word, and says it of nobody.
			texts = append(texts, h.Text)
		}
	}
	return texts
}

// readUnderHeader returns a cell's text, or its header if the cell only says yes, as under "Armé".
func readUnderHeader(text roster.Text) string {
	if yes, _ := wanted.ReadTick(text.Value); yes {
		return text.Column
	}
	return text.Value
}

// applyDangers adds the dangers of a step's texts to its person. They add to those of a stored entry too, unless a column replaces these.
func (l *List) applyDangers(s *Step) {
	e, texts := s.Person, s.dangerTexts
	switch {
	case l.isExport:
		texts = s.keptTexts // An export's own columns come back exactly.
	case l.rows == nil:
		texts = []string{e.Facts, e.Assessments}
	}
	warnings, caveats := len(e.Warnings), len(e.Caveats)
	addDangers(e, texts, l.isPublished() || l.foreign != nil)
	for key, hasGrown := range map[string]bool{"warnings": len(e.Warnings) > warnings, "caveats": len(e.Caveats) > caveats} {
		if part := field.ByKey[key]; hasGrown && s.stated.Stated&part == 0 {
			s.stated.Stated |= part
			s.stated.Added |= part
		}
	}
	s.dangerTexts = nil
}

// addDangers gives an entry the safety warnings that some texts state. Words that say more, or less surely, become a caveat, which the
// officer reads beside the warnings. A published list tells of whole wars, so there only "armed and dangerous" and the like count.
func addDangers(e *watchlist.Entry, texts []string, isPublished bool) {
	for _, text := range texts {
		for _, d := range wanted.ReadDangers(text) {
			if isPublished && (!d.SaysDangerous || len(d.Warnings) == 0) {
				continue
			}
			e.Warnings = watchlist.AppendMissing(e.Warnings, d.Warnings...)
			words := shorten(strings.Map(dropControl, d.Words), watchlist.MaxShort-1)
			isKnown := slices.ContainsFunc(e.Caveats, func(caveat string) bool { return repeatsCaveat(caveat, words) })
			if words != "" && !isKnown && len(e.Caveats) < watchlist.MaxCaveats {
				e.Caveats = append(e.Caveats, words)
			}
		}
	}
}

// repeatsCaveat reports whether some words say what a caveat does, or its end, which a column of dangers has made of them.
func repeatsCaveat(caveat, words string) bool {
	_, behindHeader, hasHeader := strings.Cut(caveat, ": ")
	return strings.Contains(caveat, words) || hasHeader && strings.HasSuffix(words, behindHeader)
}
