package sheet

import (
	"archive/zip"
	"bytes"
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// maxParsedBytes is the size of the largest sheet of which merged cells are looked for, which takes the whole sheet into memory.
const maxParsedBytes = 16 << 20

// loadXLSX reads an Office Open XML workbook.
func loadXLSX(file []byte, archive *zip.Reader, limits Limits) (book *Book, err error) {
	found := xlsxFeatures{rounded: map[string]string{}}
	for _, part := range archive.File {
		if err := found.scan(part, limits); err != nil {
			return nil, err
		}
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
	r := xlsxReader{file: f, budget: budget{Limits: limits}, rounded: found.rounded}
	r.from1904 = properties.Date1904 != nil && *properties.Date1904
	book = &Book{Format: "xlsx"}
	for _, name := range f.GetSheetList() {
		visible, _ := f.GetSheetVisible(name)
		s := Sheet{Name: name, Hidden: !visible}
		err := r.readRows(&s)
		if err == nil && found.merges && len(s.Rows) > 0 {
			err = r.fillMergedCells(&s)
		}
		if err == nil && found.pictures && len(s.Rows) > 0 {
			err = r.readPictures(&s)
		}
		if err != nil {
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
	literals = regexp.MustCompile(`"[^"]*"|\[[^\]]*\]|\\.|[_*].|(?i:general|standard)`)
	// zeroPadded matches the formats that give numbers their leading zeros back.
	zeroPadded = regexp.MustCompile(`^0[0 \\-]+0$`)
)

// markDateStyles replaces the workbook's number formats, so that cells are read by their values and not as one locale
// shows them. Dates get dateMark; other numbers lose their format, unless it adds leading zeros.
func markDateStyles(f *excelize.File) {
	styles := f.Styles
	if styles == nil || styles.CellXfs == nil {
		return
	}
	codes := map[int]string{17: "my"}
	for id := 14; id <= 81; id++ {
		if id <= 16 || id == 22 || id >= 27 && id <= 31 || id == 36 || id >= 50 && id <= 58 || id >= 71 && id <= 74 || id == 81 {
			codes[id] = "dmy" // the built-in formats of dates
		}
	}
	if styles.NumFmts != nil {
		for _, custom := range styles.NumFmts.NumFmt {
			codes[custom.NumFmtID] = custom.FormatCode
		}
	}
	// excelize leaves a number as it is stored when it does not know its format.
	unknown := math.MaxInt32
	marked := map[string]*int{"": &unknown}
	for precision := range dateLayouts {
		code := `0.00000"` + dateMark + precision + `"`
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
}

func (r *xlsxReader) readRows(s *Sheet) error {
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
		if err := r.budget.addRow(s, Row{Line: line, Cells: cells, Hidden: hidden}); err != nil {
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
	t, err := excelize.ExcelDateToTime(days, r.from1904)
	switch {
	case days == 0: // a formula that refers to an empty cell
		return ""
	case err != nil || t.Year() > 9999 || days >= 1900 && days <= 2100: // a bare year, or digits, typed into a column of dates
		return strconv.FormatFloat(days, 'f', -1, 64)
	}
	return t.Format(dateLayouts[precision])
}

func (r *xlsxReader) fillMergedCells(s *Sheet) error {
	merged, err := r.file.GetMergeCells(s.Name, true)
	if err != nil {
		return errDamaged
	}
	for _, m := range merged {
		column, top, err := excelize.CellNameToCoordinates(m.GetStartAxis())
		if _, bottom, err2 := excelize.CellNameToCoordinates(m.GetEndAxis()); err == nil && err2 == nil {
			s.fillDown(column-1, top, bottom)
		}
	}
	return nil
}

// readPictures gives each picture to the row that it begins in. One that begins in the lower half of a row has only
// slipped over the border, and belongs to the next row.
func (r *xlsxReader) readPictures(s *Sheet) error {
	cells, err := r.file.GetPictureCells(s.Name)
	if err != nil {
		return errDamaged
	}
	if len(cells) > MaxPictures {
		return TooLargeError{fmt.Sprintf("a sheet holds more than %d pictures: split it, or keep the photos in a folder", MaxPictures)}
	}
	slices.Sort(cells)
	for _, name := range slices.Compact(cells) {
		pictures, err := r.file.GetPictures(s.Name, name)
		_, line, _ := excelize.CellNameToCoordinates(name)
		points, err2 := r.file.GetRowHeight(s.Name, line)
		if err != nil || err2 != nil {
			return errDamaged
		}
		for _, p := range pictures {
			row := s.findRow(line)
			if pixels := points * 96 / 72; p.Format != nil && float64(p.Format.OffsetY) > pixels/2 {
				row = s.findRow(line + 1)
			}
			if row == nil {
				s.LoosePictures++
			} else {
				row.Pictures = append(row.Pictures, p.File)
			}
		}
	}
	return nil
}
