package sheet

import (
	"slices"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
)

const (
	// fieldMark stands for what a program fills in when it prints, such as the page number.
	fieldMark = "\ue001"
	// maxPageTexts bounds the lines that are kept of a sheet's page headers, and of its footers.
	maxPageTexts = 40
)

var (
	// pageCode matches a formatting code of Excel's headers and footers (ECMA-376 part 1, 18.3.1.46).
	pageCode = lazyregexp.New(`&(?:"[^"]*"|K[\da-fA-F+-]{6}|\d+|\[\w+\]|.)`)
	// pageField matches a field with the words that belong to it, as in "Page 1 of 3".
	pageField = lazyregexp.New(`(?i)(?:\b(?:page|p[aá]gina|p\.) *)?` + fieldMark + `(?: *(?:/|sur|of|de) *` + fieldMark + `)?`)
)

// pageTexts are the lines that are printed above and below each page of a sheet.
type pageTexts struct{ headers, footers []string }

// PageTexts returns the lines that are printed above and below each page, without page numbers and other fields.
func (s *Sheet) PageTexts() (headers, footers []string) {
	return slices.Clone(s.page.headers), slices.Clone(s.page.footers)
}

// appendPageText adds those lines of a text that say something new.
func appendPageText(lines []string, text string) []string {
	for line := range strings.Lines(pageField.ReplaceAllString(text, " ")) {
		line = strings.Trim(collapseSpaces(line), " -–,")
		if len(lines) < maxPageTexts && strings.ContainsFunc(line, unicode.IsLetter) && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	return lines
}

// addExcelText adds a header or a footer that has Excel's formatting codes.
func (p *pageTexts) addExcelText(text string, isHeader bool) {
	text = pageCode.ReplaceAllStringFunc(strings.ReplaceAll(text, "_x000a_", "\n"), func(code string) string {
		switch code[1] {
		case '&':
			return "&"
		case 'L', 'C', 'R':
			return "\n"
		case 'P', 'N', 'D', 'T', 'A', 'F', 'Z', 'G', '[':
			return fieldMark
		}
		return ""
	})
	if isHeader {
		p.headers = appendPageText(p.headers, text)
	} else {
		p.footers = appendPageText(p.footers, text)
	}
}

// readMasterPage reads the headers and footers that an OpenDocument page shows.
func readMasterPage(master *node) (p pageTexts) {
	for _, field := range master.findAll("page-number", "page-count", "sheet-name", "title", "file-name", "date", "time") {
		*field = node{text: fieldMark}
	}
	for _, space := range master.findAll("s", "tab", "line-break") {
		space.text = " "
	}
	for _, part := range master.children {
		switch {
		case part.get("display") == "false":
		case strings.HasPrefix(part.name, "header"):
			p.headers = appendPageText(p.headers, part.readText())
		case strings.HasPrefix(part.name, "footer"):
			p.footers = appendPageText(p.footers, part.readText())
		}
	}
	return p
}
