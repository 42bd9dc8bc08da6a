package sheet

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/xuri/excelize/v2"

	"vigie/watchlist"
)

// unitsPerPoint converts the lengths of a drawing.
const unitsPerPoint = 12700

// readCellPictures finds the pictures that are placed in cells. Those of Excel have the number of the cell's metadata as
// their key, and those of WPS Office the name that the formula DISPIMG gives.
func readCellPictures(p *parts) map[string]pictureView {
	views := map[string]pictureView{}
	l := p.readLinks("xl/cellimages.xml")
	for _, picture := range p.parse("xl/cellimages.xml").findAll("pic") {
		views[picture.find("cNvPr").get("name")] = findView(picture, l)
	}
	// Excel's chain leads from the metadata to a block, a rich value, a relation and the part. Here it is followed backwards.
	l = p.readLinks("xl/richData/richValueRel.xml")
	relations := p.parse("xl/richData/richValueRel.xml").findAll("rel")
	var positions []int
	for _, structure := range p.parse("xl/richData/rdrichvaluestructure.xml").findAll("s") {
		isPicture := func(key *node) bool { return key.get("n") == "_rvRel:LocalImageIdentifier" }
		positions = append(positions, slices.IndexFunc(structure.findAll("k"), isPicture))
	}
	var values, blocks []string
	for _, value := range p.parse("xl/richData/rdrichvalue.xml").findAll("rv") {
		relation := getItem(value.findAll("v"), getItem(positions, atoi(value.get("s")))).readText()
		values = append(values, l.byID[getItem(relations, parseIndex(relation)).get("id")])
	}
	metadata := p.parse("xl/metadata.xml")
	blocks = watchlist.Map(metadata.findAll("rvb"), func(block *node) string { return getItem(values, parseIndex(block.get("i"))) })
	for i, block := range metadata.findChild("valueMetadata").findAll("bk") {
		if part := getItem(blocks, parseIndex(block.find("rc").get("v"))); part != "" {
			views[strconv.Itoa(i+1)] = pictureView{part: part}
		}
	}
	return views
}

// parseIndex returns -1 for a text that is no number.
func parseIndex(text string) int {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	return -1
}

// overlay is what lies over the cells of a sheet.
type overlay struct {
	heights  map[int]float64
	notes    rowsByLine
	pictures []placedPicture
	// ticks is the result of readCheckBoxes.
	ticks map[int][]int
}

// placedPicture has the line 0 if its row is not known.
type placedPicture struct {
	pictureView
	line int
}

// readOverlay reads the comments, text boxes and floating pictures of a sheet.
func readOverlay(p *parts, s *scannedSheet) *overlay {
	o := &overlay{heights: s.heights, notes: rowsByLine{}}
	linked := p.readLinks(s.part).byType
	threaded := map[string]bool{} // Excel repeats a thread as a plain comment, after a text of its own.
	for _, part := range slices.Concat(linked["threadedComment"], linked["comments"]) {
		p.visit(part, func(comment *node) error {
			if cell := comment.get("ref"); comment.name != "comment" || !threaded[cell] {
				threaded[cell] = comment.name != "comment"
				_, line, _ := excelize.CellNameToCoordinates(cell)
				o.notes.getRow(max(line, 1)).addNote(comment.findChild("text").readText())
			}
			return nil
		}, "comment", "threadedComment")
	}
	for _, part := range linked["drawing"] {
		l := p.readLinks(part)
		for _, anchor := range p.parse(part).findAll("twoCellAnchor", "oneCellAnchor", "absoluteAnchor") {
			line := parseIndex(anchor.findChild("from", "row").readText()) + 1
			o.addShapes(anchor, l, line, float64(atoi(anchor.findChild("from", "rowOff").readText())), 0)
		}
	}
	for _, part := range linked["vmlDrawing"] { // A photo may be the background of a comment.
		o.pictures = append(o.pictures, make([]placedPicture, len(p.readLinks(part).byType["image"]))...)
	}
	o.ticks = readCheckBoxes(p, linked["vmlDrawing"], s.heights)
	return o
}

// addShapes adds the shapes of an anchor or a group that begins at top, below the upper edge of a line. scale converts the
// group's own lengths, and is 0 for an anchor, whose shape has no other position.
func (o *overlay) addShapes(group *node, l links, line int, top, scale float64) {
	origin := atoi(group.findChild("grpSpPr", "xfrm", "chOff").get("y"))
	shapes := group.findAll("pic", "sp", "grpSp")
	for _, shape := range shapes {
		frame := cmp.Or(shape.findChild("spPr", "xfrm"), shape.findChild("grpSpPr", "xfrm"))
		offset := top + scale*float64(atoi(frame.findChild("off").get("y"))-origin)
		if shape.name == "grpSp" {
			ratio := float64(max(1, atoi(frame.findChild("ext").get("cy")))) / float64(max(1, atoi(frame.findChild("chExt").get("cy"))))
			o.addShapes(shape, l, line, offset, cmp.Or(scale, 1)*ratio)
			continue
		}
		at := o.findLine(line, offset/unitsPerPoint)
		if isHidden := o.heights[line] > 0 && o.heights[line] < 1; scale == 0 && isHidden {
			at = line
		} else if scale == 0 {
			at = min(at, line+1)
		} else if frame == nil && len(shapes) > 1 {
			at = 0
		}
		o.notes.getRow(max(at, 1)).addNote(shape.findChild("txBody").readText())
		if shape.find("blip") != nil {
			o.pictures = append(o.pictures, placedPicture{findView(shape, l), at})
		}
	}
}

// findLine returns the row of a shape that begins some points below the upper edge of a line. One that begins in the
// lower half of a row has only slipped over the border, and belongs to the next row.
func (o *overlay) findLine(line int, points float64) int {
	for first := line; line > 0 && line < first+MaxPictures; line++ {
		height := cmp.Or(o.heights[line], o.heights[0], 15)
		if isShown := height >= 1; points <= height/2 && (isShown || line == first) {
			return line
		}
		points -= height
	}
	return 0
}
