package sheet

import (
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"
)

// The limits of a tree of nodes.
const (
	maxDepth = 200
	maxNodes = 4_000_000
)

var errTooComplex = TooLargeError{"the file has more than 4,000,000 elements or 200 levels: copy its table into a new .xlsx file"}

// node is an element of XML or HTML without its namespace, or a text if it has no name. The methods take nil for an absent one.
type node struct {
	name, text string
	attributes []xml.Attr
	children   []*node
}

// visitNodes calls visit with the tree of each outermost element that has one of the names, so that a large file is never in
// memory whole. Without names it visits the root.
func visitNodes(tokens *boundedTokens, visit func(*node) error, names ...string) error {
	var open []*node
	for depth, count := 0, 0; depth <= maxDepth && count <= maxNodes; {
		token, err := tokens.readToken()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		switch t := token.(type) {
		case xml.StartElement:
			if depth++; len(open) > 0 || len(names) == 0 || slices.Contains(names, t.Name.Local) {
				open, count = append(open, &node{name: t.Name.Local, attributes: t.Attr}), count+1
			}
		case xml.CharData:
			if len(open) > 0 {
				open[len(open)-1].add(&node{text: string(t)})
				count++
			}
		case xml.EndElement:
			if depth--; len(open) == 0 {
				continue
			}
			n := open[len(open)-1]
			if open = open[:len(open)-1]; len(open) == 0 {
				if count, err = 0, visit(n); err != nil {
					return err
				}
			} else if n.name != "Fallback" { // Office repeats content there for older programs.
				open[len(open)-1].add(n)
			}
		}
	}
	return errTooComplex
}

func (n *node) add(child *node) { n.children = append(n.children, child) }

// get returns the value of an attribute, or "".
func (n *node) get(name string) string {
	if n == nil {
		return ""
	}
	return attribute(xml.StartElement{Attr: n.attributes}, name)
}

// findChild follows a path of children's names, and returns nil if there is none.
func (n *node) findChild(path ...string) *node {
	if n == nil || len(path) == 0 {
		return n
	}
	for _, child := range n.children {
		if child.name == path[0] {
			return child.findChild(path[1:]...)
		}
	}
	return nil
}

// findAll returns the elements within n that have one of the names, at any depth, but not those within each other.
func (n *node) findAll(names ...string) (found []*node) {
	if n == nil {
		return nil
	}
	for _, child := range n.children {
		if slices.Contains(names, child.name) {
			found = append(found, child)
		} else {
			found = append(found, child.findAll(names...)...)
		}
	}
	return found
}

// find returns the first of findAll, or nil.
func (n *node) find(name string) *node { return getItem(n.findAll(name), 0) }

// readText returns all the text within n, with a line break after each paragraph.
func (n *node) readText() string {
	if n == nil {
		return ""
	}
	var text strings.Builder
	text.WriteString(n.text)
	for _, child := range n.children {
		text.WriteString(child.readText())
	}
	if n.name == "p" || n.name == "br" {
		text.WriteByte('\n')
	}
	return text.String()
}

// isOn reports whether a property such as <strike/> is present and not switched off by its value.
func (n *node) isOn() bool {
	return n != nil && !slices.Contains([]string{"0", "false", "off"}, n.get("val"))
}

// getItem returns an item of a list, or the zero value if a file names one that the list lacks.
func getItem[T any](list []T, i int) (item T) {
	if i >= 0 && i < len(list) {
		return list[i]
	}
	return item
}
