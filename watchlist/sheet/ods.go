package sheet

import (
	"archive/zip"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/internal/lazyregexp"
)

// odsReader reads content.xml of an OpenDocument spreadsheet token by token.
type odsReader struct {
	parts  *parts
	tokens *boundedTokens
	budget budget
	styles *odsStyles
	// ticked has the state of each check box by its id.
	ticked map[string]bool
}

// loadODS reads an OpenDocument spreadsheet.
func loadODS(archive *zip.Reader, limits Limits) (*Book, error) {
	p := newParts(archive, limits)
	var kind []byte
	p.read("mimetype", func(content io.Reader) (err error) {
		kind, err = io.ReadAll(io.LimitReader(content, 256))
		return err
	})
	if !strings.Contains(string(kind), "spreadsheet") {
		return nil, Error{Line: 1, Detail: "this document is no spreadsheet: copy its table into one, and save it as .ods or .xlsx"}
	}
	content, err := archive.Open("content.xml")
	if err != nil {
		return nil, errDamaged
	}
	defer content.Close()
	r := odsReader{parts: p, budget: budget{Limits: limits}, styles: newODSStyles(), ticked: map[string]bool{}}
	r.parts.read("styles.xml", func(styles io.Reader) error {
		r.tokens = newTokens(styles, limits)
		if !errors.Is(r.visitChildren(func(e xml.StartElement) (bool, error) { r.styles.readElement(e); return false, nil }), io.EOF) {
			return errDamaged
		}
		return nil
	})
	r.parts.visit("styles.xml", func(master *node) error {
		r.styles.pages[master.get("name")] = readMasterPage(master)
		return nil
	}, "master-page")
	r.tokens = newTokens(content, limits)
	book := &Book{Format: "ods"}
	err = r.visitChildren(func(e xml.StartElement) (bool, error) {
		if e.Name.Local != "table" {
			r.styles.readElement(e)
			return false, nil
		}
		s, err := r.readSheet(e)
		book.Sheets = append(book.Sheets, s)
		return true, err
	})
	if err = cmp.Or(r.parts.err, err); !errors.Is(err, io.EOF) {
		return nil, cmp.Or(err, error(errDamaged))
	}
	return book, nil
}

// visitChildren calls visit for each element within the current one, at any depth, until the current one ends. visit
// returns true when it has read the element to its end. The error at the end of the document is io.EOF.
func (r *odsReader) visitChildren(visit func(xml.StartElement) (bool, error)) error {
	for depth := 0; depth >= 0; {
		token, err := r.tokens.readToken()
		if err != nil {
			return err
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
	s := Sheet{Name: attribute(table, "name"), Hidden: r.styles.hidden[attribute(table, "style-name")]}
	s.page = r.styles.pages[cmp.Or(r.styles.masters[attribute(table, "style-name")], "Default")]
	line := 1
	var merged []merge
	var columnStyles []string
	err := r.visitChildren(func(e xml.StartElement) (bool, error) {
		if e.Name.Local == "image" {
			s.LoosePictures++
		}
		if e.Name.Local == "checkbox" {
			r.ticked[attribute(e, "id")] = attribute(e, "current-state") == "checked"
		}
		if e.Name.Local == "table-column" {
			for range min(repeats(e, "number-columns-repeated"), MaxColumns-len(columnStyles)) {
				columnStyles = append(columnStyles, attribute(e, "default-cell-style-name"))
			}
		}
		if e.Name.Local != "table-row" {
			return false, nil
		}
		row := Row{Hidden: cmp.Or(attribute(e, "visibility"), "visible") != "visible"}
		column := 0
		err := r.visitChildren(func(c xml.StartElement) (bool, error) {
			style := cmp.Or(attribute(c, "style-name"), attribute(e, "default-cell-style-name"), getItem(columnStyles, column))
			value, err := r.readCell(c, style, &s, &row)
			from := column
			if column += repeats(c, "number-columns-repeated"); value.text == "" || err != nil {
				return true, err
			}
			for i := from; i < column; i++ {
				if err := row.setCell(i, value); err != nil {
					return true, err
				}
			}
			if n := repeats(c, "number-rows-spanned"); n > 1 {
				merged = append(merged, merge{from, line, line + n - 1})
			}
			return true, nil
		})
		next := line + repeats(e, "number-rows-repeated")
		if tidy(row.Cells) && len(row.Pictures)+len(row.Notes) == 0 {
			line = next
		}
		for ; err == nil && line < next; line++ {
			row.Line, row.Cells, row.Struck = line, slices.Clone(row.Cells), slices.Clone(row.Struck)
			err = r.budget.addRow(&s, row)
		}
		return true, err
	})
	err = cmp.Or(err, r.budget.fillMerges(&s, merged))
	return s, err
}

// odsScope is what holds for the text within an element of a cell.
type odsScope struct {
	// text is that of the cell, or that of its comments and drawings, which have paragraphs of their own.
	text                *richText
	inParagraph, struck bool
	style               string
}

// readCell returns the value of a cell, and adds its pictures and comments to the row.
func (r *odsReader) readCell(cell xml.StartElement, style string, s *Sheet, row *Row) (cellValue, error) {
	var text, note richText
	struck := r.styles.isStruck(style, false)
	inGroup := false
	for open := []odsScope{{text: &text, struck: struck}}; len(open) > 0; {
		token, err := r.tokens.readToken()
		if err != nil {
			return cellValue{}, explainEarlyEnd(err)
		} else if len(open) > maxDepth {
			return cellValue{}, errDamaged
		}
		switch scope := open[len(open)-1]; t := token.(type) {
		case xml.EndElement:
			open = open[:len(open)-1]
		case xml.CharData:
			if scope.inParagraph {
				scope.text.add(string(t), scope.struck)
			}
		case xml.StartElement:
			switch name := t.Name.Local; {
			case name == "image":
				view := pictureView{part: attribute(t, "href")}
				view.cut = r.styles.findMargins(scope.style, r.parts.readPicture(view))
				if err := s.addPicture(row, r.parts.readPicture(view)); err != nil {
					return cellValue{}, err
				}
			case name == "control" && r.ticked[attribute(t, "control")]:
				text.add(formatCheckBox(true), false)
			case name == "p" || name == "line-break":
				scope.inParagraph = true
				scope.text.add("\n", false)
			case name == "s" || name == "tab":
				scope.text.add(" ", false)
			case len(open) == 1:
				scope.text, inGroup = &note, inGroup || name == "g"
			}
			scope.style = attribute(t, "style-name")
			scope.struck = r.styles.isStruck(scope.style, scope.struck)
			open = append(open, scope)
		}
	}
	if inGroup && len(row.Pictures) > 1 { // A group may reach over the rows of several persons.
		s.LoosePictures, row.Pictures = s.LoosePictures+len(row.Pictures), nil
	}
	row.addNote(string(note.all))
	shown := text.toValue()
	return cellValue{odsValue(cell, shown.text, r.styles.showsMonthOnly(style)), shown.struck || struck}, nil
}

// monthAndYear matches a date that is shown without its day.
var monthAndYear = lazyregexp.New(`^(\d\d?|\pL+)[ ./-]+\d{4}$|^\d{4}[./-]\d\d?$`)

// odsValue returns a date with the year first, a number in full, and anything else as the cell shows it.
func odsValue(cell xml.StartElement, shown string, monthOnly bool) string {
	if value := attribute(cell, "date-value"); len(value) >= len(time.DateOnly) {
		t, err := parseStoredTime(value)
		days := int(t.Sub(time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)).Hours() / 24)
		switch {
		case err != nil || shown == value[:4]:
			return shown
		case days == 0: // a formula that refers to an empty cell
			return ""
		case days >= 1900 && days <= 2100: // a bare year, typed into a column of dates
			return strconv.Itoa(days)
		case monthOnly || monthAndYear.MatchString(shown):
			return t.Format(dateLayouts["month"])
		}
		return formatTime(t, "day")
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
