package sheet

import (
	"bytes"
	"encoding/xml"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

var (
	emptyElements = strings.Fields("area base br col embed frame hr img input link meta param source track wbr")
	// tableRanks orders the parts of a table from the inside out. No tag closes an element of a higher rank than its own.
	tableRanks = map[string]int{"td": 1, "th": 1, "tr": 2, "caption": 2, "thead": 3, "tbody": 3, "tfoot": 3, "table": 4}
)

// parseHTML builds the tree of a page, whose tables may lack end tags. It does not use html.Parse, which copies unclosed
// elements without a bound on their number, and does not tell that a page is cut off.
func parseHTML(text []byte, limits Limits) (*node, error) {
	open := []*node{{name: "div"}}
	tokens := html.NewTokenizer(bytes.NewReader(text))
	cellBytes := 0 // cellBytes counts the text since the last cell or paragraph began.
	for count := 0; tokens.Next() != html.ErrorToken; {
		switch t := tokens.Token(); t.Type {
		case html.TextToken:
			if !isCode(open[len(open)-1]) {
				cellBytes += len(strings.TrimSpace(t.Data))
			}
			if parent := open[len(open)-1]; parent.name != "tr" || strings.TrimSpace(t.Data) != "" {
				parent.add(&node{text: t.Data})
				count++
			}
		case html.StartTagToken, html.SelfClosingTagToken:
			n := &node{name: t.Data}
			if tableRanks[n.name] > 0 || slices.Contains(blockElements, n.name) && !isInCell(open) {
				cellBytes = 0
			}
			for _, a := range t.Attr {
				n.attributes = append(n.attributes, xml.Attr{Name: xml.Name{Local: a.Key}, Value: a.Val})
			}
			open, count = openElement(open, n), count+1
			if slices.Contains(emptyElements, n.name) || t.Type == html.SelfClosingTagToken && tableRanks[n.name] == 0 {
				open = open[:len(open)-1]
			}
		case html.EndTagToken:
			open = closeElement(open, t.Data)
		}
		if count > maxNodes || len(open) > maxDepth {
			return nil, errTooComplex
		} else if cellBytes > maxCellBytes {
			return nil, ErrLongCell
		} else if err := limits.checkCancelled(); err != nil {
			return nil, err
		}
	}
	if slices.ContainsFunc(open, func(n *node) bool { return n.name == "table" }) {
		return nil, errDamaged
	}
	return open[0], nil
}

func isInCell(open []*node) bool {
	return slices.ContainsFunc(open, func(n *node) bool { return tableRanks[n.name] == tableRanks["td"] })
}

// openElement adds an element to the open ones, after closing those that it ends.
func openElement(open []*node, n *node) []*node {
	rank := tableRanks[n.name]
	if n.name == "p" || n.name == "li" {
		open = closeElement(open, n.name)
	} else if rank > 0 && n.name != "table" {
		for len(open) > 1 && tableRanks[open[len(open)-1].name] <= rank {
			open = open[:len(open)-1]
		}
		if rank == tableRanks["td"] && open[len(open)-1].name != "tr" {
			open = openElement(open, &node{name: "tr"})
		}
	}
	open[len(open)-1].add(n)
	return append(open, n)
}

func closeElement(open []*node, name string) []*node {
	for i := len(open) - 1; i > 0 && (name == "html" || tableRanks[open[i].name] <= tableRanks[name]); i-- {
		if open[i].name == name {
			return open[:i]
		}
	}
	return open
}
