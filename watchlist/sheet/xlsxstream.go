package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/xuri/excelize/v2"
)

// XLSXStream writes a workbook of one sheet row by row. Every cell is text, also one that begins like a formula.
//
// The stream writer of excelize is not used, because it moves a large sheet into a temporary file, where personal data
// would lie unencrypted. Instead excelize makes an empty workbook, and the rows are written into its sheet.
type XLSXStream struct {
	archive *zip.Writer
	sheet   io.Writer
	// end is the sheet's XML after the rows.
	end     []byte
	columns []string
	style   int
	rows    int
	buffer  bytes.Buffer
}

// NewXLSXStream begins a workbook with a row of headers, which stays in view.
func NewXLSXStream(w io.Writer, headers []string) (*XLSXStream, error) {
	s := &XLSXStream{archive: zip.NewWriter(w)}
	for i := range headers {
		name, err := excelize.ColumnNumberToName(i + 1)
		if err != nil {
			return nil, err
		}
		s.columns = append(s.columns, name)
	}
	empty, err := s.makeEmptyWorkbook()
	if err == nil {
		err = s.copyUpToRows(empty)
	}
	if err != nil {
		return nil, fmt.Errorf("begin a workbook: %w", err)
	}
	return s, s.WriteRow(headers)
}

func (s *XLSXStream) makeEmptyWorkbook() (_ *zip.Reader, err error) {
	f := excelize.NewFile()
	defer f.Close()
	name, last := f.GetSheetName(0), s.columns[len(s.columns)-1]
	s.style, err = f.NewStyle(&excelize.Style{NumFmt: textFormat, Alignment: &excelize.Alignment{WrapText: true, Vertical: "top"}})
	for _, err := range []error{
		err,
		f.SetColStyle(name, "A:"+last, s.style),
		f.SetColWidth(name, "A", last, 32),
		f.SetPanes(name, &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}),
		f.SetSheetDimension(name, ""), // the number of rows is not known yet, and some readers trust a wrong one
	} {
		if err != nil {
			return nil, err
		}
	}
	file, err := f.WriteToBuffer()
	if err != nil {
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

// WriteRow adds a row of at most as many cells as there are headers.
func (s *XLSXStream) WriteRow(cells []string) error {
	if s.rows++; s.rows > excelize.TotalRows {
		return TooLargeError{fmt.Sprintf("a sheet has room for %d rows: choose another format", excelize.TotalRows)}
	}
	s.buffer.Reset()
	fmt.Fprintf(&s.buffer, `<row r="%d">`, s.rows)
	for i, text := range cells {
		if text == "" {
			continue
		}
		fmt.Fprintf(&s.buffer, `<c r="%s%d" s="%d" t="inlineStr"><is><t>`, s.columns[i], s.rows, s.style)
		if err := xml.EscapeText(&s.buffer, []byte(text)); err != nil {
			return err
		}
		s.buffer.WriteString("</t></is></c>")
	}
	s.buffer.WriteString("</row>")
	_, err := s.sheet.Write(s.buffer.Bytes())
	return err
}

// Close ends the workbook. Without it, no program opens the file.
func (s *XLSXStream) Close() error {
	if _, err := s.sheet.Write(s.end); err != nil {
		return err
	}
	return s.archive.Close()
}
