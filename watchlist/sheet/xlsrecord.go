package sheet

import (
	"bytes"
	"encoding/binary"
	"io"
	"strings"
	"unicode/utf16"

	"github.com/richardlehane/mscfb"
	"golang.org/x/text/encoding/charmap"
)

// maxDirectoryBytes bounds what is read to list the streams of an .xls file.
const maxDirectoryBytes = 256 << 10

var errOldOffice = Error{Line: 1, Detail: "this is an old Office file other than a workbook, such as .doc, or has a password: " +
	"save it as .xlsx or .docx without a password"}

// limitedFile fails after so many bytes, which ends any circle among the sectors of a container.
type limitedFile struct {
	file io.ReaderAt
	room int
}

// ReadAt implements io.ReaderAt.
func (f *limitedFile) ReadAt(into []byte, offset int64) (int, error) {
	if f.room -= len(into); f.room < 0 {
		return 0, errDamaged
	}
	return f.file.ReadAt(into, offset)
}

// readWorkbookStream takes the workbook out of the container of an .xls file.
func readWorkbookStream(file []byte) ([]byte, error) {
	if len(file) < 512 {
		return nil, Error{Line: 1, Detail: "this old Office file is cut off: open the original and save it as .xlsx"}
	}
	for _, at := range []int{40, 44, 64, 72} { // mscfb allocates by these counts of sectors.
		if int(binary.LittleEndian.Uint32(file[at:])) > len(file)/512 {
			return nil, errDamaged
		}
	}
	limited := &limitedFile{bytes.NewReader(file), maxDirectoryBytes}
	container, err := mscfb.New(limited)
	if err != nil {
		return nil, errDamaged
	}
	limited.room = 4 * len(file)
	for _, name := range []string{"Workbook", "Book"} {
		for _, entry := range container.File {
			if !strings.EqualFold(entry.Name, name) || len(entry.Path) > 0 {
				continue
			}
			stream := make([]byte, min(entry.Size, int64(len(file))))
			if _, err := io.ReadFull(entry, stream); err != nil {
				return nil, errDamaged
			}
			return stream, nil
		}
	}
	return nil, errOldOffice
}

// xlsRecord is a record of [MS-XLS] that is read from front to back. Reading past its end gives zeros and sets short.
type xlsRecord struct {
	kind int
	data []byte
	// more has the data of the records that continue this one.
	more  [][]byte
	short bool
}

// cutXLSRecord returns the first record of a stream and the rest. The record is nil if the stream is cut off.
func cutXLSRecord(stream []byte) (r *xlsRecord, rest []byte) {
	for len(stream) >= 4 {
		kind, end := int(binary.LittleEndian.Uint16(stream)), 4+int(binary.LittleEndian.Uint16(stream[2:]))
		switch {
		case r != nil && kind != xlsContinue:
			return r, stream
		case end > len(stream):
			return nil, nil
		case r == nil:
			r = &xlsRecord{kind: kind, data: stream[4:end]}
		case end > 4:
			r.more = append(r.more, stream[4:end])
		}
		stream = stream[end:]
	}
	return r, stream
}

// readInt reads a little-endian number of so many bytes.
func (r *xlsRecord) readInt(size int) (n int) {
	for i := range size {
		if len(r.data) == 0 {
			if r.short = len(r.more) == 0; r.short {
				return 0
			}
			r.data, r.more = r.more[0], r.more[1:]
		}
		n, r.data = n|int(r.data[0])<<(8*i), r.data[1:]
	}
	return n
}

func (r *xlsRecord) skip(size int) { r.readInt(size) }

// appendRest appends all that is not read yet.
func (r *xlsRecord) appendRest(to []byte) []byte {
	return append(append(to, r.data...), bytes.Join(r.more, nil)...)
}

// xlsString is a text in UTF-16, with the places where its font changes.
type xlsString struct {
	units []uint16
	runs  []xlsRun
}

type xlsRun struct{ from, font int }

func decodeUnits(units []uint16) string { return string(utf16.Decode(units)) }

// readString reads so many characters. Only Excel 5 and 95 have a code page; later versions write flags before the text.
func (r *xlsRecord) readString(length int, page *charmap.Charmap) (s xlsString) {
	const wide, phonetic, rich = 1, 4, 8
	flags, runs, extra := 0, 0, 0
	if page == nil && length+len(r.data)+len(r.more) > 0 {
		flags = r.readInt(1)
	}
	if flags&rich != 0 {
		runs = r.readInt(2)
	}
	if flags&phonetic != 0 {
		extra = r.readInt(4)
	}
	for len(s.units) < length && !r.short {
		if page != nil {
			s.units = append(s.units, uint16(page.DecodeByte(byte(r.readInt(1)))))
		} else if len(r.data) == 0 { // Each continuation says again how wide its characters are.
			flags = r.readInt(1)
		} else {
			s.units = append(s.units, uint16(r.readInt(1+flags&wide)))
		}
	}
	s.runs = r.readRuns(runs, 2)
	r.skip(extra)
	return s
}

func (r *xlsRecord) readRuns(count, size int) (runs []xlsRun) {
	for len(runs) < count && !r.short {
		runs = append(runs, xlsRun{r.readInt(size), r.readInt(size)})
	}
	return runs
}
