package sheet

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// docxReader reads a Word document as one sheet, in which each paragraph outside the tables is a row of one cell.
type docxReader struct {
	parts  *parts
	links  links
	budget budget
	styles styleTree
	// notes has the comments, footnotes and endnotes by the name and id of the element that refers to them.
	notes    map[string]string
	sheet    Sheet
	merges   []merge
	hasTable bool
	// font is that of the run which is being read.
	font string
}

var errNoTable = Error{Line: 1, Detail: "this document, web page or XML holds no table: put the list into a table, or save it as .xlsx"}

func loadDOCX(p *parts, limits Limits) (*Book, error) {
	document := cmp.Or(getItem(p.readLinks("").byType["officeDocument"], 0), "word/document.xml")
	r := docxReader{parts: p, links: p.readLinks(document), budget: budget{Limits: limits}, styles: styleTree{}, notes: map[string]string{}}
	for _, style := range p.parse("word/styles.xml").findAll("style") {
		r.styles[style.get("styleId")] = namedStyle{parent: style.findChild("basedOn").get("val"), strike: findWordStrike(style)}
	}
	for _, kind := range []string{"comment", "footnote", "endnote"} {
		for _, note := range p.parse("word/" + kind + "s.xml").findAll(kind) {
			r.notes[kind+"Reference"+note.get("id")] = note.readText()
		}
	}
	for _, header := range r.links.byType["header"] { // The title of a list may stand at the top of each page.
		p.visit(header, r.readBlock, "p")
	}
	for _, footer := range r.links.byType["footer"] {
		r.sheet.page.footers = appendPageText(r.sheet.page.footers, p.parse(footer).readText())
	}
	p.visit(document, r.readBlock, "p", "tr")
	if err := cmp.Or(p.err, r.budget.fillMerges(&r.sheet, r.merges)); err != nil || !r.hasTable {
		return nil, cmp.Or(err, error(errNoTable))
	}
	return &Book{Format: "docx", Sheets: []Sheet{r.sheet}}, nil
}

// findWordStrike returns "true" or "false" if a run or a style says whether it is struck through, and "" otherwise.
func findWordStrike(n *node) string {
	single, double := n.findChild("rPr", "strike"), n.findChild("rPr", "dstrike")
	if single == nil && double == nil {
		return ""
	}
	return strconv.FormatBool(single.isOn() || double.isOn())
}

// isLayout reports whether the cells of a row only frame another table. Among several values, a table is part of its cell.
func isLayout(cells []*node) bool {
	holdsTable := func(c *node) bool { return c.find("tr") != nil }
	return slices.ContainsFunc(cells, holdsTable) && len(slices.DeleteFunc(slices.Clone(cells), func(c *node) bool {
		return holdsTable(c) || strings.TrimSpace(c.readText()) == ""
	})) < 2
}

// readBlock reads a paragraph or the row of a table.
func (r *docxReader) readBlock(n *node) error {
	cells := n.findAll("tc")
	if n.name == "p" && len(cells) > 0 || isLayout(cells) {
		for _, inner := range n.findAll("p", "tr") {
			if err := r.readBlock(inner); err != nil {
				return err
			}
		}
		return nil
	}
	if r.hasTable = r.hasTable || n.name == "tr"; n.name == "p" {
		cells = []*node{n}
	}
	row := Row{Line: len(r.sheet.Rows) + 1, Hidden: n.findChild("trPr", "hidden").isOn()}
	column, deleted := parseCount(n.findChild("trPr", "gridBefore").get("val")), n.findChild("trPr", "del") != nil
	var merges []merge
	for _, c := range cells {
		var text richText
		r.readRuns(c, &row, &text, deleted || c.findChild("tcPr", "cellDel") != nil, false)
		if err := row.setCell(column, text.toValue()); err != nil {
			return err
		}
		if m := c.findChild("tcPr", "vMerge"); m != nil && m.get("val") != "restart" {
			merges = append(merges, merge{column, row.Line - 1, row.Line})
		}
		column += max(1, parseCount(c.findChild("tcPr", "gridSpan").get("val")))
	}
	if len(row.Cells) > 0 {
		r.merges = append(r.merges, merges...)
	}
	if err := r.readPictures(n, &row, n.name == "tr"); err != nil {
		return err
	}
	return r.budget.addRow(&r.sheet, row)
}

// readRuns collects text and notes. A style can undo the strike of another, but not a tracked deletion.
func (r *docxReader) readRuns(n *node, row *Row, text *richText, deleted, struck bool) {
	switch n.name {
	case "pPr", "rPr":
		return
	case "p":
		text.add("\n", false)
		struck = r.styles.isStruck(n.findChild("pPr", "pStyle").get("val"), false)
	case "r":
		r.font = n.findChild("rPr", "rFonts").get("ascii")
		own := findWordStrike(n)
		struck = own == "true" || own == "" && r.styles.isStruck(n.findChild("rPr", "rStyle").get("val"), struck)
	case "del", "moveFrom":
		deleted = true
	case "t", "delText":
		text.add(decodeSymbols(r.font, n.readText()), struck || deleted)
		return
	case "sym", "symEx":
		code, _ := strconv.ParseUint(n.get("char"), 16, 21)
		text.add(decodeSymbols(n.get("font"), string(rune(code))), struck || deleted)
	case "checkBox":
		text.add(formatCheckBox(cmp.Or(n.findChild("checked"), n.findChild("default")).isOn()), struck || deleted)
	case "br", "cr":
		text.add("\n", false)
	case "tab":
		text.add(" ", false)
	case "noBreakHyphen":
		text.add("-", struck || deleted)
	case "commentReference", "footnoteReference", "endnoteReference":
		row.addNote(r.notes[n.name+n.get("id")])
		return
	case "sdt":
		if box := n.findChild("sdtPr", "checkbox"); box != nil {
			text.add(formatCheckBox(box.findChild("checked").isOn()), struck || deleted)
			return
		}
		if n.findChild("sdtPr", "showingPlcHdr").isOn() { // An empty field of a form shows a prompt.
			return
		}
	}
	for _, child := range n.children {
		r.readRuns(child, row, text, deleted, struck)
	}
}

// readPictures gives a row its pictures. One that is deleted, or floats away from its paragraph, is counted as loose.
func (r *docxReader) readPictures(n *node, row *Row, belongs bool) (err error) {
	const maxDrift = 20 * unitsPerPoint
	for _, child := range n.findAll("blipFill", "imagedata", "anchor", "del", "moveFrom") {
		switch position := child.findChild("positionV"); {
		case child.name != "blipFill" && child.name != "imagedata":
			from, drift := position.get("relativeFrom"), atoi(position.findChild("posOffset").readText())
			err = r.readPictures(child, row, belongs && (from == "paragraph" || from == "line") && max(drift, -drift) <= maxDrift &&
				len(child.findAll("blipFill")) == 1)
		case belongs:
			err = r.sheet.addPicture(row, r.parts.readPicture(findView(child, r.links)))
		default:
			r.sheet.LoosePictures++
		}
		if err != nil {
			return err
		}
	}
	return nil
}
