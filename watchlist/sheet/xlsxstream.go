package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"time"

	"github.com/xuri/excelize/v2"
)

// XLSXStream writes a workbook of one sheet row by row. A text stays text, also one that looks like a formula or a number.
//
// The stream writer of excelize is not used, because it moves a large sheet into a temporary file, where personal data
// would lie unencrypted. Instead excelize makes an empty workbook, and the rows are written into its sheet.
type XLSXStream struct {
	archive *zip.Writer
	sheet   io.Writer
	// end is the sheet's XML after the rows.
	end     []byte
	columns []string
	styles  struct{ header, text, day, number int }
	rows    int
	buffer  bytes.Buffer
}

// Column describes a column of a workbook that is written.
type Column struct {
	Header string
	// Width is the length of its longest value, in characters.
	Width int
	// HoldsDays makes a date of what somebody types into it. Any other column keeps that as text.
	HoldsDays bool
}

// FirstYear is the first year whose days are safe as dates: a spreadsheet counts none before 1900, and a day of 1905 may be a bare year.
const FirstYear = 1906

// NewXLSXStream begins a workbook with a row of headers, which stays in view.
func NewXLSXStream(w io.Writer, columns []Column) (*XLSXStream, error) {
	s := &XLSXStream{archive: zip.NewWriter(w)}
	headers := make([]any, len(columns))
	for i, c := range columns {
		name, err := excelize.ColumnNumberToName(i + 1)
		if err != nil {
			return nil, err
		}
		s.columns, headers[i] = append(s.columns, name), c.Header
	}
	empty, err := s.makeEmptyWorkbook(columns)
	if err == nil {
		err = s.copyUpToRows(empty)
	}
	if err != nil {
		return nil, fmt.Errorf("begin a workbook: %w", err)
	}
	return s, s.WriteRow(headers)
}

func (s *XLSXStream) makeEmptyWorkbook(columns []Column) (*zip.Reader, error) {
	f := excelize.NewFile()
	defer f.Close()
	name := f.GetSheetName(0)
	errs := []error{
		f.SetPanes(name, &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}),
		f.SetSheetDimension(name, ""), // the number of rows is not known yet, and some readers trust a wrong one
	}
	addStyle := func(style excelize.Style) int {
		style.Alignment = &excelize.Alignment{WrapText: true, Vertical: "top"}
		id, err := f.NewStyle(&style)
		errs = append(errs, err)
		return id
	}
	s.styles.header = addStyle(excelize.Style{NumFmt: textFormat, Font: &excelize.Font{Bold: true}})
	s.styles.text = addStyle(excelize.Style{NumFmt: textFormat})
	s.styles.day = addStyle(excelize.Style{CustomNumFmt: new(`dd\/mm\/yyyy`)})
	s.styles.number = addStyle(excelize.Style{})
	for i, c := range columns {
		style, at := s.styles.text, s.columns[i]
		if c.HoldsDays {
			style = s.styles.day
		}
		const narrowest, widest, margin = 16, 42, 2
		width := min(max(c.Width, narrowest), widest) + margin
		errs = append(errs, f.SetColStyle(name, at, style), f.SetColWidth(name, at, at, float64(width)))
	}
	file, err := f.WriteToBuffer()
	if err := errors.Join(append(errs, err)...); err != nil {
		return nil, err
	}
	return zip.NewReader(bytes.NewReader(file.Bytes()), int64(file.Len()))
}

// copyUpToRows copies an empty workbook, with its sheet last and only as far as the place of the rows.
func (s *XLSXStream) copyUpToRows(empty *zip.Reader) error {
	const sheetPath = "xl/worksheets/sheet1.xml"
	for _, part := range empty.File {
		if part.Name == sheetPath {
			continue
		}
		if err := s.archive.Copy(part); err != nil {
			return err
		}
	}
	content, err := fs.ReadFile(empty, sheetPath)
	if err != nil {
		return err
	}
	at := bytes.Index(content, []byte("</sheetData>"))
	if at < 0 {
		return errors.New("the empty sheet has no place for rows")
	}
	s.end = content[at:]
	if s.sheet, err = s.archive.Create(sheetPath); err == nil {
		_, err = s.sheet.Write(content[:at])
	}
	return err
}

// WriteRow adds a row of at most as many cells as there are columns. A cell is nil, a string, an int64, or a day as a time.Time in UTC.
func (s *XLSXStream) WriteRow(cells []any) error {
	if s.rows++; s.rows > excelize.TotalRows {
		return TooLargeError{fmt.Sprintf("a sheet has room for %d rows: choose another format", excelize.TotalRows)}
	}
	s.buffer.Reset()
	fmt.Fprintf(&s.buffer, `<row r="%d">`, s.rows)
	for i, value := range cells {
		if value != nil && value != "" {
			fmt.Fprintf(&s.buffer, `<c r="%s%d" `, s.columns[i], s.rows)
			s.writeValue(value)
		}
	}
	s.buffer.WriteString("</row>")
	_, err := s.sheet.Write(s.buffer.Bytes())
	return err
}

// writeValue writes the rest of a cell that was begun.
func (s *XLSXStream) writeValue(value any) {
	switch value := value.(type) {
	case time.Time:
		const daysBefore1970, secondsADay = 25569, 86400
		fmt.Fprintf(&s.buffer, `s="%d"><v>%d</v></c>`, s.styles.day, daysBefore1970+value.Unix()/secondsADay)
	case int64:
		fmt.Fprintf(&s.buffer, `s="%d"><v>%d</v></c>`, s.styles.number, value)
	default:
		style := s.styles.text
		if s.rows == 1 {
			style = s.styles.header
		}
		fmt.Fprintf(&s.buffer, `s="%d" t="inlineStr"><is><t>`, style)
		_ = xml.EscapeText(&s.buffer, fmt.Append(nil, value)) // A buffer takes everything.
		s.buffer.WriteString("</t></is></c>")
	}
}

// Close ends the workbook. Without it, no program opens the file.
func (s *XLSXStream) Close() error {
	if _, err := s.sheet.Write(s.end); err != nil {
		return err
	}
	return s.archive.Close()
}
