package sheet

import (
	"cmp"
	"encoding/base64"
	"encoding/xml"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
)

var (
	blockElements = strings.Fields("p div br hr li dt dd h1 h2 h3 h4 h5 h6 title caption figcaption legend center section table tr td th")
	lineBreaks    = strings.NewReplacer("\n", " ", "\r", " ")
)

// htmlReader reads a web page as one sheet, in which each heading, caption or paragraph is a row of one cell.
type htmlReader struct {
	budget budget
	// rules has how the page's style sheets show a tag, a .class, an #id or an [attribute.
	rules map[string]look
	sheet Sheet
	// paragraph is the text outside tables that is no row yet.
	paragraph richText
	line      int
	merges    []merge
	// covered has for each column the last line that a cell from above reaches.
	covered [MaxColumns]int
}

// look is how an element is shown.
type look struct{ struck, hidden bool }

func (l look) add(other look) look { return look{l.struck || other.struck, l.hidden || other.hidden} }

func parseLook(css string) look {
	css = strings.ToLower(strings.Join(strings.Fields(css), ""))
	isInvisible := strings.Contains(css, "visibility:hidden") || strings.Contains(css, "visibility:collapse")
	isHidden := isInvisible || strings.Contains(css, "display:none")
	return look{strings.Count(css, "line-through") > strings.Count(css, "line-through:none"), isHidden}
}

func loadHTML(text []byte, limits Limits) (*Book, error) {
	root, err := parseHTML(text, limits)
	if err != nil || root.find("tr") == nil {
		return nil, cmp.Or(err, error(errNoTable))
	}
	struck := look{struck: true}
	r := htmlReader{budget: budget{Limits: limits}, rules: map[string]look{"s": struck, "strike": struck, "del": struck}}
	for _, style := range root.findAll("style") {
		r.readRules(style.readText())
	}
	if err := r.readBlock(root, look{}); err != nil {
		return nil, err
	}
	return &Book{Format: "html", Sheets: []Sheet{r.sheet}}, nil
}

var (
	cssComment = lazyregexp.New(`(?s)/\*.*?\*/|<!--|-->`)
	// cssCondition matches the parts of a selector that are not evaluated: pseudo-classes, and the values of attributes.
	cssCondition = lazyregexp.New(`:+[\w-]+(?:\([^)]*\))?|[~|^$*]?=[^\]]*`)
	cssName      = lazyregexp.New(`[.#\[]?[\pL\d_-]+`)
	// cssDetail matches a selector whose subject is no row and holds none: a column, generated text, or a small element.
	cssDetail = lazyregexp.New(`::|:(?:before|after|empty)|\btd:\S+$|(?:^|[\s>+~])(?:thead|th|caption|span|a|img|br|input|button)$`)
)

// readRules notes each rule that strikes through or hides under the last class, id or attribute of its selector, or else under its
// last tag. That may reach more than in a browser, which holds a row and lists nobody wrongly.
func (r *htmlReader) readRules(css string) {
	for rule := range strings.SplitSeq(cssComment.ReplaceAllString(strings.ToLower(css), " "), "}") {
		at := strings.LastIndex(rule, "{")
		if at < 0 {
			continue
		}
		declared := parseLook(rule[at:])
		if declared == (look{}) {
			continue
		}
		for selector := range strings.SplitSeq(rule[strings.LastIndexAny(rule[:at], "{;")+1:at], ",") {
			key := findRuleKey(selector)
			hidesRows := declared.hidden && !cssDetail.MatchString(strings.TrimSpace(selector))
			r.rules[key] = r.rules[key].add(look{declared.struck, hidesRows})
		}
	}
}

func findRuleKey(selector string) string {
	names := cssName.FindAllString(cssCondition.ReplaceAllString(selector, ""), -1)
	for _, name := range slices.Backward(names) {
		if strings.ContainsAny(name, ".#[") {
			return name
		}
	}
	return getItem(names, len(names)-1)
}

func (r *htmlReader) findLook(n *node, around look) look {
	if n.name == "" {
		return around
	}
	l := around.add(r.rules[n.name])
	for _, a := range n.attributes {
		l = l.add(r.rules["["+a.Name.Local])
		switch a.Name.Local {
		case "style":
			l = l.add(parseLook(a.Value))
		case "hidden":
			l.hidden = true
		case "id":
			l = l.add(r.rules["#"+strings.ToLower(a.Value)])
		case "class":
			for class := range strings.FieldsSeq(strings.ToLower(a.Value)) {
				l = l.add(r.rules["."+class]).add(parseLook(class))
			}
		}
	}
	return l
}

func isCode(n *node) bool {
	return slices.Contains([]string{"script", "style", "xml", "template", "noscript"}, n.name)
}

// readBlock reads what stands outside the cells.
func (r *htmlReader) readBlock(n *node, l look) error {
	switch l = r.findLook(n, l); {
	case isCode(n):
		return nil
	case n.name == "img":
		r.sheet.LoosePictures++
	case n.name == "tr" && !isLayout(n.findAll("td", "th")):
		return cmp.Or(r.endParagraph(n), r.readRow(n, l))
	}
	r.paragraph.add(lineBreaks.Replace(n.text), l.struck)
	if err := r.endParagraph(n); err != nil {
		return err
	}
	for _, child := range n.children {
		if err := r.readBlock(child, l); err != nil {
			return err
		}
	}
	if tableRanks[n.name] > tableRanks["tr"] { // No cell reaches beyond its group of rows.
		if err := r.budget.fillMerges(&r.sheet, r.merges); err != nil {
			return err
		}
		r.merges, r.covered = nil, [MaxColumns]int{}
	}
	return r.endParagraph(n)
}

// endParagraph makes a row of the text so far, if n stands on lines of its own.
func (r *htmlReader) endParagraph(n *node) error {
	if !slices.Contains(blockElements, n.name) {
		return nil
	}
	v := r.paragraph.toValue()
	if r.paragraph, v.text = (richText{}), collapseSpaces(v.text); v.text == "" {
		return nil
	}
	r.line++
	row := Row{Line: r.line}
	if err := row.setCell(0, v); err != nil {
		return err
	}
	return r.budget.addRow(&r.sheet, row)
}

func (r *htmlReader) readRow(n *node, l look) error {
	r.line++
	cells := n.findAll("td", "th")
	isShown := slices.ContainsFunc(cells, func(c *node) bool { return !r.findLook(c, l).hidden })
	row, column := Row{Line: r.line, Hidden: !isShown}, 0
	row.addNote(n.get("title"))
	for _, c := range cells {
		for getItem(r.covered[:], column) >= r.line {
			column++
		}
		var text richText
		r.readRuns(c, &row, &text, l)
		v := text.toValue()
		if err := row.setCell(column, cellValue{collapseSpaces(v.text), v.struck}); err != nil {
			return err
		}
		bottom := r.line + parseCount(c.get("rowspan")) - 1
		if c.get("rowspan") == "0" { // The cell reaches to the end of the table.
			bottom = r.line + maxNodes
		}
		if bottom > r.line {
			r.merges = append(r.merges, merge{column, r.line, bottom})
		}
		for end := min(column+max(1, parseCount(c.get("colspan"))), MaxColumns); column < end; column++ {
			r.covered[column] = bottom
		}
	}
	for _, img := range n.findAll("img") { // Only a picture within the page is read: nothing is fetched.
		_, encoded, _ := strings.Cut(img.get("src"), ";base64,")
		picture, err := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(encoded), ""))
		if err != nil {
			picture = nil
		}
		if err := r.sheet.addPicture(&row, picture); err != nil {
			return err
		}
	}
	return r.budget.addRow(&r.sheet, row)
}

func (r *htmlReader) readRuns(n *node, row *Row, text *richText, l look) {
	if n.name == "comment" { // LibreOffice writes the comment of a cell so.
		row.addNote(n.readText())
	}
	if n.name == "comment" || isCode(n) {
		return
	}
	l = r.findLook(n, l)
	row.addNote(n.get("title"))
	text.add(lineBreaks.Replace(n.text), l.struck)
	// An empty box adds nothing, since many pages have one in each row to select it.
	if n.name == "input" && slices.ContainsFunc(n.attributes, func(a xml.Attr) bool { return a.Name.Local == "checked" }) {
		text.add(formatCheckBox(true), l.struck)
	}
	if slices.Contains(blockElements, n.name) {
		text.add("\n", false)
		defer text.add("\n", false)
	}
	for _, child := range n.children {
		r.readRuns(child, row, text, l)
	}
}
