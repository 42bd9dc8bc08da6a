package sheet

import (
	"cmp"
	"io"
	"strings"
)

// readCheckBoxes returns, by line, the columns over which a ticked check box begins.
func readCheckBoxes(p *parts, drawings []string, heights map[int]float64) map[int][]int {
	const pointsPerPixel, usualHeight = 0.75, 15
	ticked := map[int][]int{}
	addBox := func(control *node) error {
		var anchor []int // The column, its offset, the row and its offset, for the upper left and the lower right corner.
		for number := range strings.SplitSeq(control.findChild("Anchor").readText(), ",") {
			anchor = append(anchor, parseCount(strings.TrimSpace(number)))
		}
		isTicked := strings.TrimSpace(control.findChild("Checked").readText()) == "1"
		if !isTicked || len(anchor) != 8 {
			return nil
		}
		top, bottom := anchor[2]+1, anchor[6]+1
		line := (top + bottom) / 2
		if bottom == top+1 && float64(anchor[3]+anchor[7])*pointsPerPixel > cmp.Or(heights[top], heights[0], usualHeight) {
			line = bottom // Most of the box lies in the lower row.
		}
		ticked[line] = append(ticked[line], anchor[0])
		return nil
	}
	for _, part := range drawings {
		p.read(part, func(content io.Reader) error {
			tokens := newTokens(content, p.limits)
			tokens.decoder.Strict, tokens.decoder.AutoClose = false, []string{"br"}
			_ = visitNodes(tokens, addBox, "ClientData") // Excel opens a workbook whose VML is no proper XML.
			return nil
		})
	}
	return ticked
}

// addTicks writes check boxes into their cells. A box that begins over a filled cell belongs to the next one.
func (r *Row) addTicks(columns []int) error {
	for _, column := range columns {
		text := getItem(r.Cells, column)
		if isLinked, _ := Yes(text); text != "" && !isLinked {
			column++
		}
		if err := r.setCell(column, cellValue{text: cmp.Or(getItem(r.Cells, column), formatCheckBox(true))}); err != nil {
			return err
		}
	}
	return nil
}
