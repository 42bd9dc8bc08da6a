package sheet

import (
	"archive/zip"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"time"
)

// odsReader reads content.xml of an OpenDocument spreadsheet token by token.
type odsReader struct {
	archive  *zip.Reader
	tokens   *xml.Decoder
	budget   budget
	pictures map[string][]byte
}

// loadODS reads an OpenDocument spreadsheet.
func loadODS(archive *zip.Reader, limits Limits) (*Book, error) {
	if kind, _ := fs.ReadFile(archive, "mimetype"); !strings.Contains(string(kind), "spreadsheet") {
		return nil, Error{Line: 1, Detail: "this document is no spreadsheet: copy its table into one, and save it as .ods or .xlsx"}
	}
	content, err := archive.Open("content.xml")
	if err != nil {
		return nil, errDamaged
	}
	defer content.Close()
	r := odsReader{archive: archive, tokens: xml.NewDecoder(content), budget: budget{Limits: limits}, pictures: map[string][]byte{}}
	book := &Book{Format: "ods"}
	err = r.visitChildren(func(e xml.StartElement) (bool, error) {
		if e.Name.Local != "table" {
			return false, nil
		}
		s, err := r.readSheet(e)
		book.Sheets = append(book.Sheets, s)
		return true, err
	})
	if !errors.Is(err, io.EOF) {
		return nil, cmp.Or(err, error(errDamaged))
	}
	return book, nil
}

// visitChildren calls visit for each element within the current one, at any depth, until the current one ends. visit
// returns true when it has read the element to its end. The error at the end of the document is io.EOF.
func (r *odsReader) visitChildren(visit func(xml.StartElement) (bool, error)) error {
	for depth := 0; depth >= 0; {
		token, err := r.tokens.Token()
		if errors.Is(err, io.EOF) {
			return err
		} else if err != nil {
			return errDamaged
		}
		switch t := token.(type) {
		case xml.EndElement:
			depth--
		case xml.StartElement:
			if done, err := visit(t); err != nil {
				return err
			} else if !done {
				depth++
			}
		}
	}
	return nil
}

// repeats returns the value of an attribute that counts, which is at least 1.
func repeats(e xml.StartElement, name string) int {
	return min(max(1, atoi(attribute(e, name))), 1<<24)
}

func (r *odsReader) readSheet(table xml.StartElement) (Sheet, error) {
	s := Sheet{Name: attribute(table, "name")}
	line := 1
	var merged [][3]int // column, first line, last line
	err := r.visitChildren(func(e xml.StartElement) (bool, error) {
		if e.Name.Local == "image" {
			s.LoosePictures++
		}
		if e.Name.Local != "table-row" {
			return false, nil
		}
		row := Row{Hidden: cmp.Or(attribute(e, "visibility"), "visible") != "visible"}
		column := 0
		err := r.visitChildren(func(c xml.StartElement) (bool, error) {
			text, err := r.readCell(c, &row)
			from := column
			if column += repeats(c, "number-columns-repeated"); text == "" || err != nil {
				return true, err
			}
			if column > MaxColumns {
				return true, errTooWide
			}
			row.Cells = append(append(row.Cells, make([]string, from-len(row.Cells))...), slices.Repeat([]string{text}, column-from)...)
			if n := repeats(c, "number-rows-spanned"); n > 1 {
				merged = append(merged, [3]int{from, line, line + n - 1})
			}
			return true, nil
		})
		next := line + repeats(e, "number-rows-repeated")
		if tidy(row.Cells) && len(row.Pictures) == 0 {
			line = next
		}
		for ; err == nil && line < next; line++ {
			row.Line, row.Cells = line, slices.Clone(row.Cells)
			err = r.budget.addRow(&s, row)
		}
		return true, err
	})
	for _, m := range merged[:min(len(merged), 1<<14)] {
		s.fillDown(m[0], m[1], m[2])
	}
	return s, err
}

// readCell returns the text of a cell, and adds its pictures to the row.
func (r *odsReader) readCell(cell xml.StartElement, row *Row) (string, error) {
	var text strings.Builder
	// Comments and drawings have paragraphs of their own. aside is the depth at which one of them began.
	for depth, aside := 1, 0; depth > 0; {
		token, err := r.tokens.Token()
		if err != nil {
			return "", errDamaged
		}
		switch t := token.(type) {
		case xml.EndElement:
			if depth--; depth < aside {
				aside = 0
			}
		case xml.CharData:
			if aside == 0 && depth > 1 {
				text.Write(t)
			}
		case xml.StartElement:
			switch depth++; {
			case t.Name.Local == "image":
				if err := r.addPicture(row, attribute(t, "href")); err != nil {
					return "", err
				}
			case aside > 0:
			case t.Name.Local == "p" || t.Name.Local == "line-break":
				text.WriteByte('\n')
			case t.Name.Local == "s" || t.Name.Local == "tab":
				text.WriteByte(' ')
			case depth == 2:
				aside = depth
			}
		}
	}
	return odsValue(cell, strings.TrimSpace(text.String())), nil
}

// odsValue returns a date with the year first, a number in full, and anything else as the cell shows it.
func odsValue(cell xml.StartElement, shown string) string {
	if value := attribute(cell, "date-value"); len(value) >= len(time.DateOnly) {
		t, err := time.Parse(time.DateOnly, value[:len(time.DateOnly)])
		days := int(t.Sub(time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)).Hours() / 24)
		switch {
		case err != nil || shown == value[:4]:
			return shown
		case days == 0: // a formula that refers to an empty cell
			return ""
		case days >= 1900 && days <= 2100: // a bare year, typed into a column of dates
			return strconv.Itoa(days)
		}
		return t.Format(time.DateOnly)
	}
	number, err := strconv.ParseFloat(attribute(cell, "value"), 64)
	switch {
	case err != nil || strings.HasPrefix(shown, "#") && !strings.HasPrefix(shown, "##") || strings.HasPrefix(shown, "Err:"):
		return shown
	case strings.HasPrefix(shown, "0") && strings.Trim(shown, "0123456789 ") == "":
		return shown
	case number >= 1e15: // a spreadsheet keeps 15 digits, and the exponent says so to the reader of numbers
		return strconv.FormatFloat(number, 'E', -1, 64)
	}
	return strconv.FormatFloat(number, 'f', -1, 64)
}

func (r *odsReader) addPicture(row *Row, name string) error {
	if !strings.HasPrefix(name, "Pictures/") {
		return nil
	}
	if r.pictures[name] == nil {
		if len(r.pictures) == MaxPictures {
			return TooLargeError{fmt.Sprintf("the workbook holds more than %d pictures: split it, "+
				"or keep the photos in a folder", MaxPictures)}
		}
		picture, err := fs.ReadFile(r.archive, name)
		if err != nil {
			return errDamaged
		}
		r.pictures[name] = picture
	}
	row.Pictures = append(row.Pictures, r.pictures[name])
	return nil
}
