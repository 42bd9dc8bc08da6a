package sheet

import (
	"archive/zip"
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// The limits of a file. Limits.Rows sets the others.
const (
	// MaxFileBytes is the size of the largest file, with its pictures.
	MaxFileBytes = 128 << 20
	// MaxColumns is the width of the widest table.
	MaxColumns = 256
	// maxWrittenColumns bounds a row together with the empty cells that a program has written behind it.
	maxWrittenColumns = 4 * MaxColumns
	// MaxPictures is how many pictures a sheet may hold.
	MaxPictures = 1000
	// A workbook may unpack to baseXMLBytes, xmlBytesPerRow for each allowed row, and its pictures.
	baseXMLBytes   = 16 << 20
	xmlBytesPerRow = 2 << 10
	// cellsPerRow bounds the cells of a workbook, counting the empty ones between filled ones.
	cellsPerRow = 64
	// spareRows is room for titles, headers and footers.
	spareRows = 100
)

// Limits bounds what Load reads.
type Limits struct {
	// Rows is the most rows of data in all sheets together.
	Rows int
	// Done, when it is closed, ends the reading with context.Canceled.
	Done <-chan struct{}
}

// TooLargeError is the refusal of a file beyond a limit.
type TooLargeError struct{ Detail string }

// Error implements error.
func (e TooLargeError) Error() string { return e.Detail }

func (l Limits) tooManyRows() error {
	return TooLargeError{fmt.Sprintf("the file has more than %d rows: split it into several files", l.Rows)}
}

var errTooWide = TooLargeError{fmt.Sprintf("the table has more than %d columns: delete those that are not needed", MaxColumns)}

// Book is a file of tables.
type Book struct {
	// Format is "xlsx", "xls", "xml", "ods", "docx", "html" or "csv". Only the last has an Encoding and a Separator.
	Format    string
	Encoding  string
	Separator rune
	Sheets    []Sheet
}

// Clone returns a copy whose sheets, rows and cells a reader may change. A nil book gives nil.
func (b *Book) Clone() *Book {
	if b == nil {
		return nil
	}
	c := *b
	c.Sheets = slices.Clone(b.Sheets)
	for i := range c.Sheets {
		rows := slices.Clone(c.Sheets[i].Rows)
		for n := range rows {
			rows[n].Cells = slices.Clone(rows[n].Cells)
		}
		c.Sheets[i].Rows = rows
	}
	return &c
}

// Sheet is one table with whatever stands above and below it.
type Sheet struct {
	// Name is "" for a text file.
	Name   string
	Hidden bool
	// Rows leaves out the empty ones.
	Rows []Row
	// LoosePictures counts the pictures that no row got: they lie beside the rows, or can't be read as they are shown.
	LoosePictures int
	pictures      int
	separator     rune
	page          pageTexts
}

// IsText reports whether the sheet comes from a text, whose rows keep the empty cells at their ends.
func (s *Sheet) IsText() bool { return s.separator != 0 }

// Row is a row that holds anything. Cells have no space around them; a workbook's dates are written like 1984-03-17.
type Row struct {
	// Line is the number of the row, or of the text's line where it begins, from 1.
	Line     int
	Cells    []string
	Pictures [][]byte
	Hidden   bool
	// Struck has the indexes of the cells that are struck through. A cell that is struck whole keeps its text, and one that is struck
	// in part has lost the struck words.
	Struck []int
	// Notes has the comments on the row's cells and the text boxes over it. A row may hold nothing else.
	Notes []string
	// Err is an Error when the cells may not stand in their columns.
	Err error
}

// IsWorkbook reports whether a file begins as a workbook does, and not as a text.
func IsWorkbook(file []byte) bool { return isPacked(file) || isMarkup(file) }

// Load reads a file. The error is an Error, a TooLargeError, or context.Canceled.
func Load(file []byte, limits Limits) (*Book, error) {
	book, err := loadByContent(file, limits)
	// A reader that was cut short takes the file for damaged.
	if ended := limits.checkCancelled(); ended != nil {
		return nil, ended
	}
	return book, err
}

func loadByContent(file []byte, limits Limits) (*Book, error) {
	switch {
	case len(file) > MaxFileBytes:
		return nil, TooLargeError{fmt.Sprintf("the file has more than %d MiB: split it, and keep photos in a folder", MaxFileBytes>>20)}
	case bytes.HasPrefix(file, packed[1]):
		return loadXLS(file, limits)
	case bytes.HasPrefix(file, []byte("%PDF")):
		return nil, Error{Line: 1, Detail: "this is a PDF, whose tables can't be read for certain: " +
			"ask for the spreadsheet it was made from"}
	case !bytes.HasPrefix(file, packed[0]):
		return loadText(file, limits)
	}
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, errDamaged
	}
	if err := checkUnpackedSize(archive, limits); err != nil {
		return nil, err
	}
	archive.RegisterDecompressor(zip.Deflate, limits.openDeflated)
	has := func(name string) bool {
		return slices.ContainsFunc(archive.File, func(f *zip.File) bool { return strings.EqualFold(f.Name, name) })
	}
	switch {
	case has("xl/workbook.xml"):
		return loadXLSX(file, newParts(archive, limits), limits)
	case has("word/document.xml") || has("word/document2.xml"):
		return loadDOCX(newParts(archive, limits), limits)
	case has("content.xml") && has("mimetype"):
		return loadODS(archive, limits)
	}
	return nil, Error{Line: 1, Detail: "this archive or document is no workbook: give the list as .xlsx, .ods, .docx or CSV"}
}

var errDamaged = Error{Line: 1, Detail: "the workbook is damaged or cut off: open it in a spreadsheet and save it again"}

// checkUnpackedSize goes by the sizes that the archive declares; archive/zip refuses a part that turns out larger.
func checkUnpackedSize(archive *zip.Reader, limits Limits) error {
	var xml, pictures uint64
	for _, f := range archive.File {
		size := min(f.UncompressedSize64, 1<<40)
		if strings.HasPrefix(f.Name, "xl/media/") || strings.HasPrefix(f.Name, "word/media/") || strings.HasPrefix(f.Name, "Pictures/") {
			pictures += size
		} else {
			xml += size
		}
	}
	if allowed := uint64(baseXMLBytes + limits.Rows*xmlBytesPerRow); xml > allowed || pictures > 2*MaxFileBytes {
		return TooLargeError{fmt.Sprintf(
			"the workbook unpacks to more than %d MiB, the room for %d rows: split it, or save the sheet as CSV", allowed>>20, limits.Rows)}
	}
	return nil
}

// budget counts the rows and cells of a workbook against the limits.
type budget struct {
	Limits
	rows, cells, merged int
	text                textCount
}

func (l Limits) maxCells() int { return (l.Rows+spareRows)*cellsPerRow + 1<<16 }

// addRow appends a row to a sheet unless it is empty.
func (b *budget) addRow(s *Sheet, row Row) error {
	if err := b.checkCancelled(); err != nil {
		return err
	}
	if err := cmp.Or(checkLengths(row.Line, row.Cells, row.Notes), b.addTexts(row.Cells...), b.addTexts(row.Notes...)); err != nil {
		return err
	}
	tidy(row.Cells)
	for len(row.Cells) > 0 && row.Cells[len(row.Cells)-1] == "" {
		row.Cells = row.Cells[:len(row.Cells)-1]
	}
	row.Struck = slices.DeleteFunc(row.Struck, func(column int) bool { return getItem(row.Cells, column) == "" })
	if len(row.Cells)+len(row.Pictures)+len(row.Notes) == 0 {
		return nil
	}
	b.rows, b.cells = b.rows+1, b.cells+len(row.Cells)
	switch {
	case len(row.Cells) > MaxColumns || b.cells > b.maxCells():
		return errTooWide
	case b.rows > b.Rows+spareRows:
		return b.tooManyRows()
	}
	s.Rows = append(s.Rows, row)
	return nil
}

// Fit returns rows as those of a table whose headers fill width cells. A workbook's rows are padded to that width. A
// text's row of another width gets an Err, since its cells may have shifted.
func (s *Sheet) Fit(rows []Row, width int) []Row {
	given := rows
	rows = slices.Clone(given)
	if s.separator == 0 {
		for i := range rows {
			rows[i].Cells = append(rows[i].Cells, make([]string, max(0, width-len(rows[i].Cells)))...)
		}
		return rows
	}
	t := &Table{Heads: make([]string, width), comma: s.separator, rest: rows}
	for i, row := range rows {
		// Separators after the last cell shift nothing, unless the row has more of them than its neighbours.
		if len(row.Cells) > width && len(row.Cells) == len(given[0].Cells) && len(row.Cells) == len(given[len(given)-1].Cells) &&
			len(rows) > 1 && strings.Join(row.Cells[width:], "") == "" {
			rows[i].Cells = row.Cells[:width]
		}
	}
	t.fill()
	for i, r := range t.rest {
		if r.Err == nil {
			rows[i].Err = t.misfit(r)
		}
	}
	return rows
}

// Open is the function Open for a sheet.
func (s *Sheet) Open(wanted ...string) (t *Table, lacks []string) {
	for i, row := range s.Rows[:min(titles, len(s.Rows))] {
		this := &Table{Heads: row.Cells, Line: row.Line, comma: s.separator, sheet: s, read: true, fitted: true}
		if without := this.findLacking(wanted); t == nil || len(without) < len(lacks) {
			t, lacks = this, without
		}
		if len(lacks) == 0 {
			onlyNotes := func(r Row) bool { return len(r.Notes) > 0 && len(r.Cells)+len(r.Pictures) == 0 }
			t.rest = s.Fit(slices.DeleteFunc(slices.Clone(s.Rows[i+1:]), onlyNotes), len(row.Cells))
			break
		}
	}
	return t, lacks
}

// findRow returns the row with a line number, or nil if it is empty.
func (s *Sheet) findRow(line int) *Row {
	if i, ok := slices.BinarySearchFunc(s.Rows, line, func(row Row, line int) int { return row.Line - line }); ok {
		return &s.Rows[i]
	}
	return nil
}
