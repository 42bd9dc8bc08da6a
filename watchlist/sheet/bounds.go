package sheet

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"unicode/utf8"
)

// This file bounds the texts of a file. A few kilobytes may unpack to a cell of gigabytes, or show one long text in every cell, and
// whoever reads the cells runs patterns over each.

const (
	// MaxCellLength is the most characters of a cell or a comment. It is Excel's own limit.
	MaxCellLength = 32_767
	maxCellBytes  = utf8.UTFMax * MaxCellLength
	// maxCellSource is the most bytes in which a file may write one cell or tag, or a text one line.
	maxCellSource = 2 << 20
	// A workbook's cells may hold baseTextBytes, and textBytesPerCell for each of them.
	baseTextBytes    = 4 << 20
	textBytesPerCell = 4 << 10
)

var (
	// ErrLongCell refuses a file with a text of more than MaxCellLength characters.
	ErrLongCell = TooLargeError{"a cell or a value has more than 32,767 characters: shorten it"}
	errMuchText = TooLargeError{"the cells hold far more text than a list does: delete the columns with long texts, or split the file"}
)

// IsTooLong reports whether a text has more than MaxCellLength characters.
func IsTooLong[T string | []byte](text T) bool {
	return len(text) > maxCellBytes || len(text) > MaxCellLength && utf8.RuneCountInString(string(text)) > MaxCellLength
}

// checkLengths refuses the row of a line if one of its texts is too long.
func checkLengths(line int, texts ...[]string) error {
	for _, some := range texts {
		if slices.ContainsFunc(some, IsTooLong) {
			return TooLargeError{fmt.Sprintf("line %d: %s", line, ErrLongCell.Detail)}
		}
	}
	return nil
}

// textCount is the amount of text in the cells that were read so far.
type textCount struct{ cells, bytes int }

// check refuses more text than so many cells explain, or than the allowed rows do.
func (c textCount) check(limits Limits) error {
	if c.bytes > baseTextBytes+min(c.cells*textBytesPerCell, limits.Rows*xmlBytesPerRow, MaxFileBytes) {
		return errMuchText
	}
	return nil
}

// addTexts counts the texts of cells and comments.
func (b *budget) addTexts(texts ...string) error {
	for _, text := range texts {
		if text != "" {
			b.text.cells++
			b.text.bytes += len(text)
		}
	}
	return b.text.check(b.Limits)
}

// boundedTokens reads XML, and ends at a cell that is too long before it has read that cell whole.
type boundedTokens struct {
	decoder *xml.Decoder
	source  *meteredReader
	limits  Limits
	// openParagraphs counts the paragraphs outside any cell, which a document's reader takes for cells.
	openParagraphs int
	// openCells counts the cells that have begun and not ended; a cell may hold a table. cellBytes is the text since the last began.
	openCells, cellBytes int
	text                 textCount
}

// newTokens reads XML that is in UTF-8, whatever its declaration says.
func newTokens(content io.Reader, limits Limits) *boundedTokens {
	source := &meteredReader{Reader: content, room: maxCellSource}
	decoder := xml.NewDecoder(source)
	decoder.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	return &boundedTokens{decoder: decoder, source: source, limits: limits}
}

// readToken is xml.Decoder.Token. Its error is io.EOF, errDamaged, a TooLargeError or context.Canceled.
func (t *boundedTokens) readToken() (xml.Token, error) { return t.check(t.decoder.Token()) }

// readRawToken is readToken for xml.Decoder.RawToken.
func (t *boundedTokens) readRawToken() (xml.Token, error) { return t.check(t.decoder.RawToken()) }

func (t *boundedTokens) check(token xml.Token, err error) (xml.Token, error) {
	if errors.Is(err, io.EOF) || errors.Is(err, ErrLongCell) {
		return nil, err
	} else if err != nil {
		return nil, errDamaged
	}
	isNewCell := false
	switch token := token.(type) {
	case xml.StartElement:
		if isNewCell = t.countOpen(token.Name.Local, 1); isNewCell {
			t.text.cells++
			err = cmp.Or(t.text.check(t.limits), t.limits.checkCancelled())
		}
	case xml.EndElement:
		t.countOpen(token.Name.Local, -1)
	case xml.CharData:
		t.cellBytes += len(token)
		t.text.bytes += len(token)
		if t.isInCell() && t.cellBytes > 2*maxCellBytes { // A cell may have a comment too.
			err = ErrLongCell
		} else if !t.isInCell() && t.text.bytes > baseTextBytes {
			err = t.text.check(t.limits)
		}
	}
	if isNewCell || !t.isInCell() {
		t.cellBytes, t.source.room = 0, maxCellSource
	}
	return token, err
}

// countOpen notes that an element begins or ends, and reports whether it holds a cell, a shared text or a comment in one of the formats.
func (t *boundedTokens) countOpen(name string, change int) bool {
	switch name {
	case "c", "si", "table-cell", "covered-table-cell", "tc", "Cell", "comment":
		t.openCells += change
		return true
	case "p":
		if t.openCells <= 0 {
			t.openParagraphs += change
			return true
		}
	}
	return false
}

func (t *boundedTokens) isInCell() bool { return t.openCells > 0 || t.openParagraphs > 0 }

// explainEarlyEnd returns the error of a token that must be there.
func explainEarlyEnd(err error) error {
	if errors.Is(err, io.EOF) {
		return errDamaged
	}
	return err
}

// meteredReader fails with ErrLongCell once it has given room bytes.
type meteredReader struct {
	io.Reader
	room int
}

// Read implements io.Reader.
func (r *meteredReader) Read(p []byte) (int, error) {
	if r.room <= 0 {
		return 0, ErrLongCell
	}
	n, err := r.Reader.Read(p)
	r.room -= n
	return n, err
}
