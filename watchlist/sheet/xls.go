package sheet

import (
	"cmp"

	"golang.org/x/text/encoding/charmap"
)

// The kinds of records that are read.
const (
	xlsFormula       = 0x006
	xlsEnd           = 0x00a
	xlsPageHeader    = 0x014
	xlsPageFooter    = 0x015
	xlsNote          = 0x01c
	xlsDate1904      = 0x022
	xlsPassword      = 0x02f
	xlsFont          = 0x031
	xlsContinue      = 0x03c
	xlsCodePage      = 0x042
	xlsObject        = 0x05d
	xlsSheetName     = 0x085
	xlsShortNumbers  = 0x0bd
	xlsRichLabel     = 0x0d6
	xlsCellStyle     = 0x0e0
	xlsMerges        = 0x0e5
	xlsPictures      = 0x0eb
	xlsShapes        = 0x0ec
	xlsSharedStrings = 0x0fc
	xlsSharedLabel   = 0x0fd
	xlsObjectText    = 0x1b6
	xlsNumber        = 0x203
	xlsLabel         = 0x204
	xlsBoolOrError   = 0x205
	xlsFormulaText   = 0x207
	xlsRow           = 0x208
	xlsShortNumber   = 0x27e
	xlsFormat        = 0x41e
	xlsBegin         = 0x809
)

var xlsCodePages = map[int]*charmap.Charmap{
	367: charmap.Windows1252, 437: charmap.CodePage437, 850: charmap.CodePage850, 1252: charmap.Windows1252, 1256: charmap.Windows1256,
	10000: charmap.Macintosh, 32768: charmap.Macintosh, 32769: charmap.Windows1252,
}

// xlsBook has what the sheets of a binary workbook share.
type xlsBook struct {
	budget budget
	stream []byte
	// room is how many more bytes of records may be read. It stops sheets that overlap.
	room int
	// page is nil from Excel 97 on.
	page        *charmap.Charmap
	from1904    bool
	struckFonts []bool
	formats     map[int]numberFormat
	styles      []xlsStyle
	// shared has the shared strings as they read in a plain cell and in a struck one.
	shared  [][2]cellValue
	sheets  []Sheet
	offsets []int
	// drawing has the records from which pictures is read.
	drawing  []byte
	pictures [][]byte
	cropper  parts
}

type xlsStyle struct{ font, format int }

// loadXLS reads a workbook of Excel 5 to 2003.
func loadXLS(file []byte, limits Limits) (book *Book, err error) {
	defer func() {
		if recover() != nil { // mscfb indexes by what the file says.
			book, err = nil, errDamaged
		}
	}()
	stream, err := readWorkbookStream(file)
	if err != nil {
		return nil, err
	}
	return readXLSStream(stream, limits)
}

func readXLSStream(stream []byte, limits Limits) (*Book, error) {
	b := &xlsBook{budget: budget{Limits: limits}, stream: stream, room: len(stream), formats: map[int]numberFormat{}}
	for id, code := range listDateFormats() {
		b.formats[id] = parseNumberFormat(code)
	}
	if err := b.visitRecords(0, b.readRecord); err != nil {
		return nil, err
	}
	b.pictures = readStoredPictures(b.drawing)
	for i, offset := range b.offsets {
		if err := b.readSheet(&b.sheets[i], offset); err != nil {
			return nil, err
		}
	}
	return &Book{Format: "xls", Sheets: b.sheets}, nil
}

// visitRecords visits the records of the section that begins at an offset, without those of the charts within it.
func (b *xlsBook) visitRecords(offset int, visit func(*xlsRecord) error) error {
	stream := b.stream[min(offset, len(b.stream)):]
	for depth := 0; ; {
		r, rest := cutXLSRecord(stream)
		if b.room, stream = b.room-len(stream)+len(rest), rest; r == nil || b.room < 0 || depth == 0 && r.kind != xlsBegin {
			return errDamaged
		}
		if err := b.budget.checkCancelled(); err != nil {
			return err
		}
		if r.kind == xlsBegin {
			depth++
		}
		if depth == 1 {
			if err := visit(r); err != nil || r.short {
				return cmp.Or(err, error(errDamaged))
			}
		}
		if r.kind == xlsEnd {
			if depth--; depth == 0 {
				return nil
			}
		}
	}
}

func (b *xlsBook) readRecord(r *xlsRecord) error {
	switch r.kind {
	case xlsBegin:
		if version := r.readInt(2); version < 0x600 {
			b.page = charmap.Windows1252
		}
	case xlsPassword:
		return Error{Line: 1, Detail: "the workbook has a password or is protected: save it as .xlsx without a password"}
	case xlsCodePage:
		if b.page != nil {
			if b.page = xlsCodePages[r.readInt(2)]; b.page == nil {
				return Error{Line: 1, Detail: "this workbook of Excel 95 has an unusual encoding: save it as .xlsx"}
			}
		}
	case xlsPictures:
		b.drawing = r.appendRest(b.drawing)
	case xlsDate1904:
		b.from1904 = r.readInt(2) == 1
	case xlsFont:
		if r.skip(2); len(b.struckFonts) == 4 { // No font has the number 4.
			b.struckFonts = append(b.struckFonts, false)
		}
		b.struckFonts = append(b.struckFonts, r.readInt(2)&8 != 0)
	case xlsFormat:
		id := r.readInt(2)
		b.formats[id] = parseNumberFormat(b.readText(r, b.countSize()))
	case xlsCellStyle:
		b.styles = append(b.styles, xlsStyle{r.readInt(2), r.readInt(2)})
	case xlsSheetName:
		if offset, state, kind := r.readInt(4), r.readInt(1), r.readInt(1); kind == 0 { // Other kinds are charts and macros.
			b.offsets, b.sheets = append(b.offsets, offset), append(b.sheets, Sheet{Name: b.readText(r, 1), Hidden: state&3 != 0})
		}
		if len(b.sheets) > 1<<16 {
			return errDamaged
		}
	case xlsSharedStrings:
		r.skip(4)
		for count := r.readInt(4); count > 0 && len(r.data)+len(r.more) > 0; count-- {
			s := r.readString(r.readInt(2), nil)
			if b.shared = append(b.shared, [2]cellValue{b.toValue(s, false), b.toValue(s, true)}); len(b.shared) > maxNodes {
				return errTooComplex
			}
		}
	}
	return nil
}

// countSize is the size of the counts that grew from one byte to two with Excel 97.
func (b *xlsBook) countSize() int {
	if b.page != nil {
		return 1
	}
	return 2
}

func (b *xlsBook) readText(r *xlsRecord, lengthSize int) string {
	return decodeUnits(r.readString(r.readInt(lengthSize), b.page).units)
}

func (b *xlsBook) isStruck(style int) bool {
	return getItem(b.struckFonts, getItem(b.styles, style).font)
}

// toValue reads a text whose start has the font of its cell.
func (b *xlsBook) toValue(s xlsString, struck bool) cellValue {
	var text richText
	from := 0
	for _, run := range append(s.runs, xlsRun{from: len(s.units)}) {
		to := min(max(from, run.from), len(s.units))
		text.add(decodeUnits(s.units[from:to]), struck)
		from, struck = to, getItem(b.struckFonts, run.font)
	}
	return text.toValue()
}
