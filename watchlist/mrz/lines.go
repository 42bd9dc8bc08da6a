package mrz

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
)

const (
	// maxInput bounds a line before it is cleaned, in characters.
	maxInput = 200
	// maxLines is one more than any zone has; further lines are not looked at.
	maxLines = 4
	// maxLostInside is the most fillers that a line may lack before its last check digits.
	maxLostInside = 3
)

// shapes are the counts of lines, and their widths, that zones have.
var shapes = []struct{ lines, width int }{{3, 30}, {2, 36}, {2, 44}}

// restore turns what a reader delivered into the lines as they are printed, and finds their
// format. A guess that could shift a field is taken only if all check digits then hold.
func restore(delivered []string) ([]string, Format, error) {
	lines, err := normalise(delivered)
	if err != nil {
		return nil, "", err
	}
	format, refusal := detect(lines)
	if refusal == nil {
		return lines, format, nil
	}
	// Word processors put one « for two fillers, where optical readers put it for one.
	doubled, _ := normalise(watchlist.Map(delivered, func(s string) string { return strings.ReplaceAll(s, "«", "<<") }))
	spaced, _ := normalise(watchlist.Map(delivered, fillSpaces))
	// The safe readings shift no field, so they serve also to name a wrong check digit.
	var safe, guesses [][]string
	for _, whole := range [][]string{lines, doubled} {
		joined := strings.Join(whole, "")
		for _, shape := range shapes {
			if len(whole) == 1 && len(joined) == shape.lines*shape.width {
				safe = append(safe, splitJoined(joined, shape.lines, shape.width))
			}
		}
	}
	safe = append(safe, doubled)
	for _, shape := range shapes {
		if len(lines) == shape.lines && len(spaced) == shape.lines {
			padded := padLines(lines, spaced, shape.width)
			if len(lines[1]) == shape.width {
				safe = append(safe, padded)
			}
			guesses = append(guesses, padded, lengthenRuns(padded, shape.width), lengthenRuns(lines, shape.width))
		}
	}
	for _, shape := range shapes {
		guesses = append(guesses, splitJoined(strings.Join(lines, ""), shape.lines, shape.width))
	}
	for _, reading := range slices.Concat(safe, guesses) {
		if format, err := detect(reading); err == nil && checksHold(format, reading) {
			return reading, format, nil
		}
	}
	for _, reading := range safe {
		if format, err := detect(reading); err == nil {
			return reading, format, nil
		}
	}
	return nil, "", refusal
}

// normalise splits the lines at line breaks, cleans them and checks their characters.
func normalise(lines []string) ([]string, error) {
	var clean []string
	var errs watchlist.ValidationError
	for line := range strings.FieldsFuncSeq(strings.Join(lines, "\n"), func(r rune) bool { return r == '\n' || r == '\r' }) {
		if len(clean) == maxLines {
			break
		}
		refuse := func(code, detail string) {
			errs = append(errs, watchlist.FieldError{Pointer: fmt.Sprintf("/mrz/%d", len(clean)), Code: code, Detail: detail})
		}
		s := strings.Map(printedCharacter, line)
		switch {
		case s == "":
			continue
		case utf8.RuneCountInString(line) > maxInput:
			refuse(CodeLength, "a line has 30, 36 or 44 characters")
		case strings.ContainsFunc(s, func(r rune) bool { return !(r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '<') }):
			refuse(CodeCharacter, "only A to Z, 0 to 9 and < occur in a machine-readable zone")
		}
		clean = append(clean, s)
	}
	if len(errs) > 0 {
		return nil, errs
	}
	return clean, nil
}

// printedCharacter gives the character of a zone that a delivered one stands for, and -1 for
// spaces and the invisible characters with which readers frame their output.
func printedCharacter(r rune) rune {
	switch {
	case unicode.IsSpace(r) || unicode.IsControl(r) || unicode.Is(unicode.Cf, r):
		return -1
	case strings.ContainsRune("«‹＜≤", r):
		return '<'
	}
	return unicode.ToUpper(r)
}

// wordGap matches the spaces between two words.
var wordGap = lazyregexp.New(`\b[ \t\x{a0}]+\b`)

// fillSpaces puts fillers for the spaces between words.
func fillSpaces(line string) string {
	return wordGap.ReplaceAllStringFunc(line, func(gap string) string { return strings.Repeat("<", min(2, utf8.RuneCountInString(gap))) })
}

// padLines adds the fillers that lines lack at their ends. The line of the name is taken from
// spaced, where spaces have become fillers: dropping them would join its words, and no check
// digit would show it.
func padLines(lines, spaced []string, width int) []string {
	nameLine, nameFrom := 0, layouts[TD3].name.from
	if len(lines) == layouts[TD1].lines {
		nameLine, nameFrom = layouts[TD1].name.line, 0
	}
	out := make([]string, len(lines))
	for i, line := range lines {
		if i == nameLine && len(line) < width && len(line) > nameFrom {
			line = withSpacedName(line, spaced[i], nameFrom, width)
		}
		// A second line ends with a check digit, except on a visa.
		if i != 1 || strings.HasPrefix(lines[0], "V") {
			line += strings.Repeat("<", max(0, width-len(line)))
		}
		out[i] = line
	}
	return out
}

// withSpacedName returns the line with its name as spaced has it, if that fits the width.
func withSpacedName(line, spaced string, nameFrom, width int) string {
	if nameFrom > 0 && spaced[1] == '<' && line[1] != '<' {
		line = line[:1] + "<" + line[1:] // A space stood for the filler of the document code.
	}
	at := 0
	for i := range nameFrom {
		at += strings.IndexByte(spaced[at:], line[i]) + 1
	}
	if whole := line[:nameFrom] + strings.Trim(spaced[at:], "<"); len(whole) <= width {
		return whole
	}
	return line
}

// lengthenRuns gives back the few fillers that a reader has lost from a line's last long run.
func lengthenRuns(lines []string, width int) []string {
	return watchlist.Map(lines, func(line string) string {
		at, lost := strings.LastIndex(line, "<<<"), width-len(line)
		if at < 0 || lost < 0 || lost > maxLostInside {
			return line
		}
		return line[:at] + strings.Repeat("<", lost) + line[at:]
	})
}

// splitJoined cuts a zone without line breaks into lines. Only the line of the name may lack
// fillers at its end: it is the first of two lines, or the last of three.
func splitJoined(joined string, lines, width int) []string {
	lost := lines*width - len(joined)
	if lost < 0 || lost >= width {
		return nil
	}
	fillers := strings.Repeat("<", lost)
	if lines == 2 {
		name, data := joined[:width-lost], joined[width-lost:]
		// If the second line is the short one, it takes the first line's last character, and one
		// time in ten its check digits hold all the same.
		if lost > 0 && (data[0] == '<' || lost <= maxLostInside && !strings.HasSuffix(name, "<")) {
			return nil
		}
		return []string{name + fillers, data}
	}
	return []string{joined[:width], joined[width : 2*width], joined[2*width:] + fillers}
}

// checksHold reports whether no check digit of whole lines is wrong.
func checksHold(format Format, lines []string) bool {
	d := Document{Format: format}
	d.check(layoutOf(format), lines)
	return len(d.Wrong()) == 0
}
