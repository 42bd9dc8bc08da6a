package sheet

import (
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// xlsxFeatures is what a first pass over a workbook finds: all that excelize does not tell, or only with a whole sheet in memory.
type xlsxFeatures struct {
	limits     Limits
	filledRows int
	// rounded maps the numbers with more digits than a spreadsheet keeps to their form with an exponent, which tells the
	// reader of document numbers that digits are lost.
	rounded      map[string]string
	struckStyles []bool
	// richStrings has the shared strings with runs, as they read in a plain cell and in a struck one.
	richStrings map[int][2]cellValue
	sheets      map[string]*scannedSheet
}

// scannedSheet is a sheet as the first pass sees it.
type scannedSheet struct {
	part   string
	merges []merge
	page   pageTexts
	// marked has, by line, the cells that are struck or may hold a picture.
	marked map[int][]markedCell
	// heights has the heights of rows in points by line, and the default under 0.
	heights map[int]float64
}

// markedCell is a cell that is struck or may hold a picture. Its value has a text only if that replaces the one of excelize.
type markedCell struct {
	cellValue
	column int
	// picture is a key for the result of readCellPictures.
	picture string
}

// scannedCell is a cell as the first pass sees it.
type scannedCell struct {
	markedCell
	kind      string
	formula   bool
	value     string
	runs      richText
	runStruck bool
}

// scanWorkbook makes the first pass. An error is left in p.
func scanWorkbook(p *parts, limits Limits) *xlsxFeatures {
	found := &xlsxFeatures{
		limits: limits, rounded: map[string]string{}, richStrings: map[int][2]cellValue{}, sheets: map[string]*scannedSheet{},
	}
	styles := p.parse("xl/styles.xml")
	var struckFonts []bool
	for _, font := range styles.findChild("fonts").findAll("font") {
		struckFonts = append(struckFonts, font.findChild("strike").isOn())
	}
	for _, style := range styles.findChild("cellXfs").findAll("xf") {
		found.struckStyles = append(found.struckStyles, getItem(struckFonts, atoi(style.get("fontId"))))
	}
	index := 0
	p.visit("xl/sharedStrings.xml", func(item *node) error {
		if item.findChild("r") != nil {
			found.richStrings[index] = [2]cellValue{readRuns(item, false), readRuns(item, true)}
		}
		index++
		return nil
	}, "si")
	l := p.readLinks("xl/workbook.xml")
	for _, entry := range p.parse("xl/workbook.xml").findAll("sheet") {
		s := &scannedSheet{part: l.byID[entry.get("id")], marked: map[int][]markedCell{}, heights: map[int]float64{}}
		found.sheets[entry.get("name")] = s
		p.read(s.part, func(content io.Reader) error { return found.scan(content, s) })
	}
	return found
}

// readRuns reads a shared string. A run without properties of its own looks like the cell.
func readRuns(item *node, cellStruck bool) cellValue {
	var text richText
	text.add(item.findChild("t").readText(), cellStruck)
	for _, run := range item.findAll("r") {
		text.add(run.findChild("t").readText(), run.findChild("rPr", "strike").isOn() || cellStruck && run.findChild("rPr") == nil)
	}
	return text.toValue()
}

// scan checks a sheet before excelize reads it: excelize ends a sheet without an error where its XML
// breaks, and takes a formula without a stored result for an empty cell.
func (found *xlsxFeatures) scan(content io.Reader, s *scannedSheet) error {
	var c scannedCell
	filledCells := 0
	depth, line, column, counted, element, rowStyle := 0, 0, 0, 0, "", ""
	for tokens := newTokens(content, found.limits); found.filledRows <= found.limits.Rows+spareRows; {
		token, err := tokens.readRawToken()
		if errors.Is(err, io.EOF) && depth == 0 {
			return nil
		} else if err != nil {
			return explainEarlyEnd(err)
		}
		switch t := token.(type) {
		case xml.StartElement:
			switch depth, element = depth+1, t.Name.Local; element {
			case "sheetFormatPr":
				s.setHeight(0, attribute(t, "defaultRowHeight"))
			case "row":
				line, column, rowStyle = cmp.Or(atoi(attribute(t, "r")), line+1), 0, attribute(t, "s")
				s.setHeight(line, attribute(t, "ht"))
				if hidden := attribute(t, "hidden"); hidden == "1" || hidden == "true" {
					s.setHeight(line, "0.001") // 0 would stand for the default.
				}
			case "c":
				column = cmp.Or(parseColumn(attribute(t, "r")), column+1)
				c = scannedCell{kind: cmp.Or(attribute(t, "t"), "n")}
				c.column, c.picture = column-1, attribute(t, "vm")
				c.struck = getItem(found.struckStyles, atoi(cmp.Or(attribute(t, "s"), rowStyle, "0")))
			case "is", "r":
				c.runStruck = c.struck
			case "rPr", "strike":
				c.runStruck = element == "strike" && (&node{attributes: t.Attr}).isOn()
			case "mergeCell":
				s.addMerge(attribute(t, "ref"))
			case "f":
				c.formula = true
			}
		case xml.CharData:
			c.addText(element, string(t))
			if isHeader := strings.HasSuffix(element, "Header"); isHeader || strings.HasSuffix(element, "Footer") {
				s.page.addExcelText(string(t), isHeader)
			}
		case xml.EndElement:
			if depth, element = depth-1, ""; t.Name.Local != "c" {
				continue
			}
			if c.value != "" && counted != line {
				found.filledRows, counted, filledCells = found.filledRows+1, line, 0
			}
			if c.value != "" {
				filledCells++
			}
			if filledCells > maxWrittenColumns {
				return errTooWide
			}
			if !found.checkCell(c) && c.picture == "" {
				return Error{Line: line, Detail: noResult}
			}
			if mark := found.markCell(&c); mark.struck && c.value != "" || mark.picture != "" {
				if s.marked[line] = append(s.marked[line], mark); len(s.marked[line]) > MaxColumns {
					return errTooWide
				}
			}
		}
	}
	return found.limits.tooManyRows()
}

const noResult = "a formula was saved without its result: open the file in a spreadsheet and save it again"

func (c *scannedCell) addText(element, text string) {
	switch element {
	case "t":
		c.runs.add(text, c.runStruck)
		c.value = text
	case "v":
		c.value = text
	case "f":
		if _, arguments, ok := strings.Cut(text, `DISPIMG("`); ok {
			c.picture, _, _ = strings.Cut(arguments, `"`)
		}
	}
}

func (found *xlsxFeatures) markCell(c *scannedCell) markedCell {
	mark := c.markedCell
	if len(c.runs.all) > 0 {
		mark.cellValue = c.runs.toValue()
	} else if c.kind == "s" {
		if values, ok := found.richStrings[atoi(c.value)]; ok && c.struck {
			mark.cellValue = values[1]
		} else if ok {
			mark.cellValue = values[0]
		}
	}
	mark.struck = mark.struck || c.struck // Some programs show the cell's style over that of its runs.
	return mark
}

func (s *scannedSheet) setHeight(line int, points string) {
	if points != "" && line >= 0 && line <= excelize.TotalRows {
		s.heights[line], _ = strconv.ParseFloat(points, 64)
	}
}

func (s *scannedSheet) addMerge(area string) {
	from, to, _ := strings.Cut(area, ":")
	column, top, err := excelize.CellNameToCoordinates(from)
	if _, bottom, err2 := excelize.CellNameToCoordinates(to); err == nil && err2 == nil && bottom > top {
		s.merges = append(s.merges, merge{column - 1, top, bottom})
	}
}

// checkCell notes a rounded number. It returns false for a formula without a result; one that gives text may be empty.
func (found *xlsxFeatures) checkCell(c scannedCell) bool {
	if c.value == "" {
		return !c.formula || c.kind == "str"
	}
	if number, err := strconv.ParseFloat(c.value, 64); c.kind == "n" && err == nil && number >= 1e15 {
		exponent := strconv.FormatFloat(number, 'E', -1, 64)
		found.rounded[c.value], found.rounded[strconv.FormatFloat(number, 'f', -1, 64)] = exponent, exponent
	}
	return true
}

// parseColumn returns the column of a reference such as "B7", from 1, or 0 if it names none.
func parseColumn(reference string) int {
	if reference == "" {
		return 0
	}
	column, _ := excelize.ColumnNameToNumber(strings.TrimRight(reference, "0123456789"))
	return max(column, 0)
}

func attribute(element xml.StartElement, name string) string {
	for _, a := range element.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

func atoi(text string) int {
	if text == "" {
		return 0 // Most attributes are absent, and an error would be allocated for each.
	}
	n, _ := strconv.Atoi(text)
	return n
}
