package listfile

import (
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/wanted"
	"vigie/watchlist/roster"
)

// readEnding returns the kind of ending of a closed row, or "". Facts may speak of the past, so they can only take a kind away.
func (v *reviewer) readEnding(row *roster.Row) watchlist.EndKind {
	var texts []string
	for _, text := range v.listCells(row) {
		texts = append(texts, v.pickEndingTexts(text)...)
	}
	for _, text := range row.Remarks {
		if !v.ofDocuments[text.Column] && v.isTellingRemark(text.Value) {
			texts = append(texts, text.Value)
		}
	}
	for _, h := range row.Headings {
		if h.Kind != "footer" && v.readTitle(h.Text) >= wanted.Doubtful {
			texts = append(texts, h.Text)
		}
	}
	if wanted.ReadEnding(texts...) == "" {
		return ""
	}
	for _, text := range listRemarks(row) {
		if wanted.BearsOnEnding(text.Value) {
			texts = append(texts, text.Value)
		}
	}
	return wanted.ReadEnding(texts...)
}

func (v *reviewer) isTellingRemark(text string) bool {
	return v.readRemark(text) != wanted.Neutral || wanted.BearsOnEnding(text)
}

// pickEndingTexts returns what a cell of listCells says for or against an ending.
func (v *reviewer) pickEndingTexts(text roster.Text) []string {
	kind := v.kinds[text.Column]
	yes, isTick := wanted.ReadTick(text.Value)
	switch {
	case yes && (kind == wanted.Endings || kind == wanted.Searches):
		return []string{text.Column}
	case isTick || cell.Empty(text.Value):
		return nil
	case kind == wanted.Endings:
		return []string{text.Column, text.Value}
	case kind == wanted.Labels && v.readLabel(text.Value) > wanted.Offender,
		kind == wanted.Remarks && v.isTellingRemark(text.Value),
		wanted.BearsOnEnding(text.Value):
		return []string{text.Value}
	}
	return nil
}
