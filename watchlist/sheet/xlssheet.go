package sheet

import (
	"cmp"
	"math"
)

// xlsSheet reads the records of one sheet of a binary workbook.
type xlsSheet struct {
	*xlsBook
	sheet  *Sheet
	rows   rowsByLine
	cells  int
	merges []merge
	// formula is the cell whose text follows in a record of its own.
	formula xlsCell
	// object is the number of the last drawn object, and texts has the texts of the objects that no comment has claimed.
	object int
	texts  map[int]string
	// noteLine is the line of the last comment.
	noteLine   int
	struckRows map[int]bool
	// shapes has the records of the drawing.
	shapes         []byte
	pictureObjects int
}

type xlsCell struct{ line, column, style int }

func (b *xlsBook) readSheet(into *Sheet, offset int) error {
	s := &xlsSheet{xlsBook: b, sheet: into, rows: rowsByLine{}, texts: map[int]string{}, struckRows: map[int]bool{}}
	if err := b.visitRecords(offset, s.readSheetRecord); err != nil {
		return err
	}
	s.addTextBoxes()
	return cmp.Or(b.budget.addRows(into, s.rows), b.budget.fillMerges(into, s.merges), s.addPictures())
}

func (s *xlsSheet) readSheetRecord(r *xlsRecord) error {
	const hiddenRow, styledRow, pictureObject = 0x20, 0x80, 8
	switch r.kind {
	case xlsSharedLabel, xlsLabel, xlsRichLabel, xlsNumber, xlsShortNumber, xlsShortNumbers, xlsBoolOrError, xlsFormula:
		return s.readCell(r, xlsCell{r.readInt(2) + 1, r.readInt(2), r.readInt(2)})
	case xlsFormulaText:
		if s.formula.line > 0 {
			return s.setValue(s.formula, cellValue{text: s.readText(r, 2)})
		}
	case xlsPageHeader, xlsPageFooter:
		if len(r.data) > s.countSize() {
			s.sheet.page.addExcelText(s.readText(r, s.countSize()), r.kind == xlsPageHeader)
		}
	case xlsRow:
		line := r.readInt(2) + 1
		r.skip(10)
		flags, style := r.readInt(2), r.readInt(2)&0xfff
		s.rows.getRow(line).Hidden, s.struckRows[line] = flags&hiddenRow != 0, flags&styledRow != 0 && s.isStruck(style)
	case xlsMerges:
		for count := r.readInt(2); count > 0 && !r.short; count-- {
			s.merges = append(s.merges, merge{top: r.readInt(2) + 1, bottom: r.readInt(2) + 1, column: r.readInt(2)})
			r.skip(2)
		}
	case xlsShapes:
		s.shapes = r.appendRest(s.shapes)
	case xlsObject:
		if r.skip(4); r.readInt(2) == pictureObject {
			s.pictureObjects++
		}
		s.object, r.data = r.readInt(2), nil
		s.shapes = r.appendRest(s.shapes) // Excel goes on with a long drawing in the continuations of its objects.
	case xlsObjectText:
		r.skip(10)
		length, runBytes := r.readInt(2), r.readInt(2)
		if r.data = nil; length > 0 { // The text begins with the first continuation.
			s.texts[s.object] = decodeUnits(r.readString(length, nil).units)
		}
		rest := r.appendRest(nil)
		s.shapes = append(s.shapes, rest[min(runBytes, len(rest)):]...)
	case xlsNote:
		if row := r.readInt(2); row != 0xffff || s.noteLine == 0 { // Excel 95 continues a long comment under this number.
			s.noteLine = row + 1
		}
		if r.skip(4); s.page != nil {
			s.rows.getRow(s.noteLine).addNote(decodeUnits(r.readString(len(r.data), s.page).units))
			break
		}
		object := r.readInt(2)
		s.rows.getRow(s.noteLine).addNote(s.texts[object])
		delete(s.texts, object)
	}
	return nil
}

func (s *xlsSheet) readCell(r *xlsRecord, c xlsCell) error {
	switch r.kind {
	case xlsSharedLabel:
		index := r.readInt(4)
		if index >= len(s.shared) {
			return errDamaged
		} else if s.isStruck(c.style) {
			return s.setValue(c, s.shared[index][1])
		}
		return s.setValue(c, s.shared[index][0])
	case xlsLabel, xlsRichLabel:
		text := r.readString(r.readInt(2), s.page)
		if r.kind == xlsRichLabel {
			text.runs = r.readRuns(r.readInt(s.countSize()), s.countSize())
		}
		return s.setValue(c, s.toValue(text, s.isStruck(c.style)))
	case xlsBoolOrError:
		return s.setValue(c, describeBoolOrError(r.readInt(1), r.readInt(1) == 1))
	case xlsShortNumber, xlsShortNumbers:
		for {
			if err := s.setNumber(c, decodeShortNumber(uint32(r.readInt(4)))); err != nil || len(r.data) < 6 {
				return err
			}
			c.column, c.style = c.column+1, r.readInt(2)
		}
	}
	// The result of a formula is a number, unless its last two bytes are all ones. Then its first byte tells the kind.
	const text, boolean, failure = 0, 1, 2
	switch bits := uint64(r.readInt(8)); {
	case r.kind == xlsNumber || bits>>48 != 0xffff:
		return s.setNumber(c, math.Float64frombits(bits))
	case byte(bits) == text:
		s.formula = c
	case byte(bits) == boolean || byte(bits) == failure:
		return s.setValue(c, describeBoolOrError(int(byte(bits>>16)), byte(bits) == failure))
	}
	return nil
}

func (s *xlsSheet) setNumber(c xlsCell, number float64) error {
	return s.setValue(c, cellValue{text: formatNumber(number, s.formats[getItem(s.styles, c.style).format], s.from1904)})
}

func (s *xlsSheet) setValue(c xlsCell, v cellValue) error {
	v.struck = v.struck || s.isStruck(c.style) || s.struckRows[c.line]
	row := s.rows.getRow(c.line)
	if v.text != "" {
		if s.cells += max(0, c.column+1-len(row.Cells)); s.cells > s.budget.maxCells() {
			return errTooWide
		}
	}
	return row.setCell(c.column, v)
}

// decodeShortNumber reads an RK number: 30 bits of a float or an integer, which may count hundredths.
func decodeShortNumber(bits uint32) float64 {
	number := math.Float64frombits(uint64(bits&^3) << 32)
	if bits&2 != 0 {
		number = float64(int32(bits) >> 2)
	}
	if bits&1 != 0 {
		return number / 100
	}
	return number
}

func describeBoolOrError(value int, isError bool) cellValue {
	switch {
	case isError && value == 0x2a:
		return cellValue{text: "#N/A"}
	case isError:
		return cellValue{text: "#VALUE!"}
	case value == 0:
		return cellValue{text: "FALSE"}
	}
	return cellValue{text: "TRUE"}
}
