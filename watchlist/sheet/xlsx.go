package sheet

import (
	"bytes"
	"cmp"
	"math"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"vigie/internal/lazyregexp"
)

// loadXLSX reads an Office Open XML workbook.
func loadXLSX(file []byte, p *parts, limits Limits) (book *Book, err error) {
	found, inCells := scanWorkbook(p, limits), readCellPictures(p)
	if p.err != nil {
		return nil, p.err
	}
	defer func() {
		if recover() != nil { // excelize indexes by what the file says
			book, err = nil, errDamaged
		}
	}()
	// With equal limits excelize unpacks nothing into temporary files. checkUnpackedSize has applied the real limit.
	f, err := excelize.OpenReader(bytes.NewReader(file), excelize.Options{UnzipSizeLimit: 1 << 34, UnzipXMLSizeLimit: 1 << 34})
	if err != nil {
		return nil, errDamaged
	}
	defer f.Close()
	markDateStyles(f)
	properties, _ := f.GetWorkbookProps()
	r := xlsxReader{file: f, budget: budget{Limits: limits}, rounded: found.rounded, parts: p, inCells: inCells}
	r.from1904 = properties.Date1904 != nil && *properties.Date1904
	book = &Book{Format: "xlsx"}
	for _, name := range f.GetSheetList() {
		visible, _ := f.GetSheetVisible(name)
		s := Sheet{Name: name, Hidden: !visible}
		if err := r.readSheet(&s, cmp.Or(found.sheets[name], &scannedSheet{})); err != nil {
			return nil, err
		}
		book.Sheets = append(book.Sheets, s)
	}
	return book, nil
}

// dateMark stands between a date cell's number and a key of dateLayouts, after markDateStyles.
const dateMark = "\ue000"

var dateLayouts = map[string]string{"day": "2006-01-02", "month": "2006-01", "year": "2006"}

var (
	// literals matches the parts of a number format that are no codes.
	literals = lazyregexp.New(`"[^"]*"|\[[^\]]*\]|\\.|[_*].|(?i:general|standard)`)
	// zeroPadded matches the formats that give numbers their leading zeros back.
	zeroPadded = lazyregexp.New(`^0[0 \\-]+0$`)
)

// markDateStyles replaces the workbook's number formats, so that cells are read by their values and not as one locale
// shows them. Dates get dateMark; other numbers lose their format, unless it adds leading zeros.
func markDateStyles(f *excelize.File) {
	styles := f.Styles
	if styles == nil || styles.CellXfs == nil {
		return
	}
	codes := listDateFormats()
	if styles.NumFmts != nil {
		for _, custom := range styles.NumFmts.NumFmt {
			codes[custom.NumFmtID] = custom.FormatCode
		}
	}
	// excelize leaves a number as it is stored when it does not know its format.
	unknown := math.MaxInt32
	marked := map[string]*int{"": &unknown}
	for precision := range dateLayouts {
		code := `0.0000000"` + dateMark + precision + `"`
		if style, err := f.NewStyle(&excelize.Style{CustomNumFmt: &code}); err == nil {
			marked[precision] = styles.CellXfs.Xf[style].NumFmtID
		}
	}
	for i := range styles.CellXfs.Xf {
		if id := &styles.CellXfs.Xf[i].NumFmtID; *id == nil {
			*id = &unknown
		} else if !zeroPadded.MatchString(codes[**id]) {
			*id = marked[findDatePrecision(codes[**id])]
		}
	}
}

// listDateFormats returns codes for the built-in formats of dates, by their numbers.
func listDateFormats() map[int]string {
	codes := map[int]string{17: "my"}
	for id := 14; id <= 81; id++ {
		if id <= 16 || id == 22 || id >= 27 && id <= 31 || id == 36 || id >= 50 && id <= 58 || id >= 71 && id <= 74 || id == 81 {
			codes[id] = "dmy"
		}
	}
	return codes
}

// findDatePrecision returns the smallest part of a date that a number format shows, or "" if it shows no date.
func findDatePrecision(code string) string {
	code = strings.ToLower(literals.ReplaceAllString(code, ""))
	switch {
	case strings.Contains(code, "d"):
		return "day"
	case strings.Contains(code, "y") && strings.Contains(code, "m"):
		return "month"
	case strings.Contains(code, "y"):
		return "year"
	}
	return ""
}

// xlsxReader reads the sheets of an open workbook.
type xlsxReader struct {
	file     *excelize.File
	budget   budget
	from1904 bool
	rounded  map[string]string
	parts    *parts
	inCells  map[string]pictureView
}

func (r *xlsxReader) readSheet(s *Sheet, scanned *scannedSheet) error {
	s.page = scanned.page
	o := readOverlay(r.parts, scanned)
	if err := r.readRows(s, scanned, o.notes); err != nil {
		return err
	}
	if err := cmp.Or(r.budget.addRows(s, o.notes), r.budget.fillMerges(s, scanned.merges)); err != nil {
		return err
	}
	for i := range s.Rows {
		if err := s.Rows[i].addTicks(o.ticks[s.Rows[i].Line]); err != nil {
			return err
		}
	}
	for _, p := range o.pictures {
		if row := s.findRow(p.line); row == nil || len(row.Cells) == 0 {
			s.LoosePictures++
		} else if err := s.addPicture(row, r.parts.readPicture(p.pictureView)); err != nil {
			return err
		}
	}
	return r.parts.err
}

// applyMarks strikes cells through, and puts the pictures in cells in the place of the errors that stand for them.
func (r *xlsxReader) applyMarks(s *Sheet, row *Row, marks []markedCell) (err error) {
	for _, m := range marks {
		text := getItem(row.Cells, m.column)
		if view, ok := r.inCells[m.picture]; m.picture != "" && (ok || atoi(m.picture) == 0) {
			if text != "" {
				row.Cells[m.column] = ""
			}
			err = s.addPicture(row, r.parts.readPicture(view))
		} else if m.struck {
			err = row.setCell(m.column, cellValue{cmp.Or(strings.ReplaceAll(m.text, "_x000D_", ""), text), true})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// readRows leaves in notes those below the last row.
func (r *xlsxReader) readRows(s *Sheet, scanned *scannedSheet, notes rowsByLine) error {
	rows, err := r.file.Rows(s.Name)
	if err != nil {
		return nil // a sheet that holds a chart has no rows
	}
	defer rows.Close()
	for line := 1; rows.Next(); line++ {
		hidden := rows.GetRowOpts().Hidden
		cells, err := rows.Columns()
		if err != nil {
			return errDamaged
		}
		for i, text := range cells {
			cells[i] = cmp.Or(r.rounded[text], r.formatDate(text))
		}
		row := Row{Line: line, Cells: cells, Hidden: hidden}
		if noted := notes[line]; noted != nil {
			row.Notes = noted.Notes
			delete(notes, line)
		}
		if err := r.applyMarks(s, &row, scanned.marked[line]); err != nil {
			return err
		}
		if err := r.budget.addRow(s, row); err != nil {
			return err
		}
	}
	if rows.Error() != nil {
		return errDamaged
	}
	return nil
}

// formatDate writes a marked date with the year first, and returns any other text as it is.
func (r *xlsxReader) formatDate(text string) string {
	number, precision, isDate := strings.Cut(text, dateMark)
	if !isDate {
		return text
	}
	days, _ := strconv.ParseFloat(number, 64)
	return formatDays(days, precision, r.from1904)
}
