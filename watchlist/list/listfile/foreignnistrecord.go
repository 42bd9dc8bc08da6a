package listfile

import (
	"bytes"
	"encoding/binary"
	"strconv"
	"strings"

	"vigie/watchlist/sheet"
)

// The separators of ANSI/NIST-ITL, between records, fields, subfields and items.
const (
	recordEnd         = "\x1c"
	fieldSeparator    = "\x1d"
	subfieldSeparator = "\x1e"
	itemSeparator     = "\x1f"
	// imageField is the last field of a record, and may hold any byte.
	imageField = 999
)

var errRecord = sheet.Error{Line: 1, Detail: "the ANSI/NIST-ITL file is damaged or cut off: get it again from its source"}

// nistRecord is one record of a transaction. One of the binary types 3 to 8 has no fields.
type nistRecord struct {
	kind   int
	fields map[int][]byte
}

// splitTransaction returns the records of the first transaction, and the bytes after it. It steps by the records'
// lengths, since images contain the separators.
func splitTransaction(file []byte) (records []nistRecord, rest []byte, _ error) {
	header, rest, err := cutRecord(file, 1)
	if err != nil {
		return nil, nil, err
	}
	records = []nistRecord{header}
	// Field 1.003 lists this record first, then the type of each of the others.
	for _, subfield := range strings.Split(string(header.fields[3]), subfieldSeparator)[1:] {
		first, _, _ := strings.Cut(subfield, itemSeparator)
		kind, err := strconv.Atoi(first)
		if err != nil {
			return nil, nil, errRecord
		}
		var r nistRecord
		if r, rest, err = cutRecord(rest, kind); err != nil {
			return nil, nil, err
		}
		records = append(records, r)
	}
	return records, rest, nil
}

func cutRecord(file []byte, kind int) (r nistRecord, rest []byte, _ error) {
	r.kind = kind
	if kind >= 3 && kind <= 8 {
		if len(file) < 4 || binary.BigEndian.Uint32(file) < 4 || int64(binary.BigEndian.Uint32(file)) > int64(len(file)) {
			return r, nil, errRecord
		}
		return r, file[binary.BigEndian.Uint32(file):], nil
	}
	_, digits, _ := bytes.Cut(file[:min(len(file), 32)], []byte(":"))
	length, err := strconv.Atoi(string(digits[:max(0, bytes.IndexAny(digits, fieldSeparator+recordEnd))]))
	if err != nil || length < 1 || length > len(file) || file[length-1] != recordEnd[0] {
		return r, nil, errRecord
	}
	r.fields = map[int][]byte{}
	for body := file[:length-1]; len(body) > 0; {
		tag, value, _ := bytes.Cut(body, []byte(":"))
		ofKind, number, _ := strings.Cut(string(tag), ".")
		field, err := strconv.Atoi(number)
		if stated, _ := strconv.Atoi(ofKind); err != nil || stated != kind {
			return r, nil, errRecord
		}
		if body = nil; field != imageField {
			value, body, _ = bytes.Cut(value, []byte(fieldSeparator))
		}
		if isDescription := kind <= 2; isDescription && sheet.IsTooLong(value) {
			return r, nil, sheet.ErrLongCell
		}
		r.fields[field] = value
	}
	return r, file[length:], nil
}
