package cli

import (
	"regexp"
	"strings"

	"github.com/rivo/uniseg"
)

// gap separates two columns, and indents a line that goes on from the line above.
const gap = "  "

var (
	// phrase matches what is best kept on one line, with the spaces before it: a quoted command, a time, or a word with its French
	// punctuation.
	phrase = regexp.MustCompile(` *(?:\(?'vigie [^']*'|« |\d{4}-\d\d-\d\d \d\d:|[^ ])[^ ]*(?: [:;?!»·][^ ]*)*`)
	word   = regexp.MustCompile(` *[^ ]+`)
	// argument matches a word as a shell reads it, with the flag before it.
	argument  = regexp.MustCompile(` *(?:--[a-z-]+ (?:'[^']*'|"[^"]*"|\\.|[^ -])` + shellPart + `*|` + shellPart + `+)`)
	shellWord = regexp.MustCompile(` *` + shellPart + `+`)
	// commandStart matches where a command begins that runs to the end of its line.
	commandStart = regexp.MustCompile(`(?:^|: )((?:\$ |sudo )?(?:vigie|vigie-run|systemd-run) [a-z-])`)
)

const shellPart = `(?:'[^']*'|"[^"]*"|\\.|[^ ])`

// MeasureText returns the number of columns that a line without colour takes.
func MeasureText(line string) int { return uniseg.StringWidth(line) }

func pad(text string, width int) string {
	return text + strings.Repeat(" ", max(0, width-MeasureText(text)))
}

func cutIndent(line string) (indent, text string) {
	text = strings.TrimLeft(line, " ")
	return line[:len(line)-len(text)], text
}

// Wrap breaks one line of text. The first line begins with first, and the others with rest.
func (s Screen) Wrap(first, rest, text string) []string {
	if MeasureText(first+text) <= s.Width {
		return []string{first + text}
	}
	at := commandStart.FindStringSubmatchIndex(text)
	if at == nil || text[:at[0]] == "vigie" { // An error may begin with the name of its command.
		return s.fill(first, rest, "", splitText(text, s.Width-len(rest), phrase, word))
	}
	before, command := strings.TrimSpace(text[:at[2]]), text[at[2]:]
	if before == "" {
		return s.WrapCommand(first, command)
	}
	return append(s.Wrap(first, rest, before), s.WrapCommand(rest, command)...)
}

// WrapCommand breaks a command between its arguments, so that a shell reads the lines as it reads the command.
func (s Screen) WrapCommand(first, command string) []string {
	const continuation = ` \`
	if MeasureText(first+command) <= s.Width {
		return []string{first + command}
	}
	rest := pad("", MeasureText(first)) + gap
	return s.fill(first, rest, continuation, splitText(command, s.Width-len(rest+continuation), argument, shellWord))
}

// splitText splits text by coarse, and by fine where a piece is wider than room.
func splitText(text string, room int, coarse, fine *regexp.Regexp) (pieces []string) {
	for _, piece := range coarse.FindAllString(text, -1) {
		if MeasureText(strings.TrimSpace(piece)) > room {
			pieces = append(pieces, fine.FindAllString(piece, -1)...)
		} else {
			pieces = append(pieces, piece)
		}
	}
	return pieces
}

// fill puts as many pieces on each line as fit. All lines but the last end with end. A long piece takes the room of its indent.
func (s Screen) fill(first, rest, end string, pieces []string) (lines []string) {
	line := first
	for _, piece := range pieces {
		if MeasureText(line+piece+end) <= s.Width {
			line += piece
			continue
		}
		if strings.TrimSpace(line) != "" {
			lines = append(lines, strings.TrimRight(line, " ")+end)
		}
		piece = strings.TrimLeft(piece, " ")
		switch room := s.Width - MeasureText(piece+end); {
		case room >= len(rest):
			line = rest + piece
		case room >= len(gap):
			line = gap + piece
		default:
			line = piece
		}
	}
	return append(lines, line)
}

// wrapCell breaks a text of any number of lines. The text's first line follows first, and its other lines are aligned with that.
// What goes on from a line that is indented, or that begins at the margin, is indented further and cannot pass for a row.
func (s Screen) wrapCell(first, cell string) (lines []string) {
	margin := pad("", MeasureText(first))
	for line := range strings.SplitSeq(cell, "\n") {
		indent, text := cutIndent(line)
		rest := margin + indent
		if indent != "" || margin == "" {
			rest += gap
		}
		lines = append(lines, s.Wrap(first+indent, rest, text)...)
		first = margin
	}
	return lines
}

// Fit breaks each line of text that is too wide.
func (s Screen) Fit(text string) string { return strings.Join(s.wrapCell("", text), "\n") }
