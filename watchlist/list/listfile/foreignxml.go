package listfile

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

// The limits of an XML file. The UN's whole list has about 50,000 elements, five deep.
const (
	maxDepth    = 40
	maxElements = 2_000_000
)

// element is an XML element without its namespace and attributes. The methods take nil for one that is absent.
type element struct {
	name     string
	line     int
	text     []byte
	children []*element
}

// parseXML reads a text that is in UTF-8, whatever its declaration says. It refuses a DOCTYPE, and so every entity.
func parseXML(text []byte, opt *ForeignOptions) (*element, error) {
	tokens := xml.NewDecoder(bytes.NewReader(text))
	tokens.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	open := []*element{{}}
	for count := 0; ; {
		line, _ := tokens.InputPos()
		token, err := tokens.Token()
		if errors.Is(err, io.EOF) {
			return open[0], nil
		} else if err != nil {
			return nil, sheet.Error{Line: line, Detail: "the XML is damaged or cut off: get the file again from its source"}
		}
		switch parent := open[len(open)-1]; t := token.(type) {
		case xml.Directive:
			return nil, sheet.Error{Line: line, Detail: "the XML has a DOCTYPE, which no list needs: get the file again from its source"}
		case xml.StartElement:
			if count++; count > maxElements || len(open) > maxDepth {
				return nil, sheet.TooLargeError{Detail: "the XML has more than 2,000,000 elements or 40 levels: split it"}
			}
			if err := sheet.CheckCancelled(opt.Done); err != nil {
				return nil, err
			}
			e := &element{name: t.Name.Local, line: line}
			parent.children, open = append(parent.children, e), append(open, e)
		case xml.EndElement:
			open = open[:len(open)-1]
		case xml.CharData:
			if len(parent.children) == 0 {
				parent.text = append(parent.text, t...)
			}
			if isPicture := parent.name == "BinaryBase64Object"; !isPicture && sheet.IsTooLong(parent.text) {
				return nil, sheet.ErrLongCell
			}
		}
	}
}

// findAll returns the elements of a name within e, at any depth, but not those within each other.
func (e *element) findAll(name string) (found []*element) {
	if e == nil {
		return nil
	}
	for _, child := range e.children {
		if child.name == name {
			found = append(found, child)
		} else {
			found = append(found, child.findAll(name)...)
		}
	}
	return found
}

// find returns the first of findAll, or nil.
func (e *element) find(name string) *element {
	if found := e.findAll(name); len(found) > 0 {
		return found[0]
	}
	return nil
}

// readText returns all the text within e, with single spaces.
func (e *element) readText() string {
	if e == nil {
		return ""
	}
	parts := append([]string{string(e.text)}, watchlist.Map(e.children, (*element).readText)...)
	return tidy(strings.Join(parts, " "))
}

// join returns the texts of the named elements within e that have one, with a separator between them.
func (e *element) join(separator string, names ...string) string {
	texts := watchlist.Map(names, func(name string) string { return e.find(name).readText() })
	return strings.Join(watchlist.Filter(texts, func(text string) bool { return text != "" }), separator)
}

// get returns the text of the first element of a name within e, or "".
func (e *element) get(name string) string { return e.join("", name) }
