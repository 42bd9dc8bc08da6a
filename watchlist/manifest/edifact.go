package manifest

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/sheet"
)

// The syntax follows ISO 9735. A message is a series of segments; a segment is a tag and elements; an element has components.

const (
	// maxPreamble is how many bytes may precede a message, such as the header of a telex or an e-mail.
	maxPreamble = 4096
	// maxValues is how many components of a segment are kept. No PAXLST segment has as many.
	maxValues = 100
	// unaLength is the length of the segment that sets the separators: its tag and six characters.
	unaLength = 9
)

var (
	// interchangeStart finds the first segment: UNA with the separators, the header of an interchange, or that of a message.
	interchangeStart = lazyregexp.New(`(?m)(?:^|[\r\x02])[ \t"]*(UNA[^\pL\pN\s]{2}[^\pL\pN]{4}|UNB *[+\x1d] *[A-Z]{4}|UN[GH] *[+\x1d])`)
	// anyTag matches a well-formed tag.
	anyTag = lazyregexp.New(`^[A-Z]{3}$`)
)

// knownTags are the tags of PAXLST and of its envelope.
const knownTags = "UNA UNB UNG UNH UNT UNE UNZ BGM RFF DTM NAD CTA COM TDT LOC ATT MEA GEI FTX EMP NAT DOC CPI QTY CNT AUT GID EQD"

// findInterchange reports whether a file is EDIFACT, and returns its text and where the first segment starts.
func findInterchange(file []byte) (text string, start int, ok bool) {
	decoded, err := sheet.Text(file)
	if err != nil {
		// One stray byte must not keep a whole flight from being screened. No letter beyond ASCII is trusted then, and its name is refused.
		decoded = bytes.Map(func(r rune) rune {
			if r >= utf8.RuneSelf {
				return utf8.RuneError
			}
			return r
		}, decoded)
	}
	at := interchangeStart.FindSubmatchIndex(decoded[:min(len(decoded), maxPreamble)])
	if at == nil {
		return "", 0, false
	}
	return string(decoded), at[2], true
}

// separators are the characters that structure a message. A release character makes the next character plain text.
type separators struct{ component, element, release, terminator rune }

// guessSeparators returns the separators of a message that has no UNA segment.
func guessSeparators(text string) separators {
	if len(text) > 3 && text[3] == '\x1d' {
		return separators{component: '\x1f', element: '\x1d', release: -1, terminator: '\x1c'} // These are the defaults of level B.
	}
	return separators{component: ':', element: '+', release: '?', terminator: '\''}
}

// segment is one segment of a message.
type segment struct {
	line int
	// elements[0][0] is the tag.
	elements [][]string
}

func (s *segment) tag() string { return strings.ToUpper(s.value(0, 0)) }

// value returns a component of an element, or "" if there is none. Elements count from 1 and components from 0.
func (s *segment) value(element, component int) string {
	if all := s.components(element); component < len(all) {
		return all[component]
	}
	return ""
}

func (s *segment) components(element int) []string {
	if element < len(s.elements) {
		return s.elements[element]
	}
	return nil
}

// scanner splits a text into segments.
type scanner struct {
	rest string
	line int
	sep  separators
}

// newScanner returns a scanner for the interchange that begins at start.
func newScanner(text string, start int) *scanner {
	s := &scanner{rest: text, line: 1}
	for len(s.rest) > len(text)-start {
		s.take()
	}
	s.sep = guessSeparators(s.rest)
	if !strings.HasPrefix(s.rest, "UNA") {
		s.guessTerminator()
	}
	return s
}

// guessTerminator recognises a message whose apostrophes a word processor has curled, or whose segments end with the line.
func (s *scanner) guessTerminator() {
	end := strings.IndexAny(s.rest, "'’\r\n")
	switch {
	case s.sep.terminator != '\'' || end < 0:
	case strings.HasPrefix(s.rest[end:], "’"):
		s.sep.terminator = '’'
	case s.rest[end] != '\'' && s.startsSegment(s.rest[end:]):
		s.sep.terminator = '\n'
	}
}

// take consumes one character. It returns every kind of line end as '\n'.
func (s *scanner) take() rune {
	r, size := utf8.DecodeRuneInString(s.rest)
	s.rest = s.rest[size:]
	if r == '\r' {
		s.rest, r = strings.TrimPrefix(s.rest, "\n"), '\n'
	}
	if r == '\n' {
		s.line++
	}
	return r
}

// next returns the next segment, or false at the end of the text.
func (s *scanner) next() (segment, bool) {
	for s.rest != "" {
		r, _ := utf8.DecodeRuneInString(s.rest)
		switch {
		case unicode.IsSpace(r) || unicode.IsControl(r) || r == '\ufeff' || r == s.sep.terminator:
			s.take()
		case strings.HasPrefix(s.rest, "UNA") && len(s.rest) >= unaLength && !isLetter(s.rest[3:]):
			s.readSeparators()
		default:
			seg := s.readSegment()
			if seg.tag() == "UNZ" {
				s.skipEnvelope()
			}
			return seg, true
		}
	}
	return segment{}, false
}

// readSeparators reads a UNA segment. Its third character, the decimal mark, and its fifth are of no use here.
func (s *scanner) readSeparators() {
	var una [unaLength]rune
	for i := range una {
		una[i] = s.take()
	}
	s.sep = separators{component: una[3], element: una[4], release: una[6], terminator: una[8]}
	if s.sep.release == ' ' {
		s.sep.release = -1
	}
}

// readSegment reads up to the terminator. Line ends within a segment are ignored, because some networks wrap long lines.
func (s *scanner) readSegment() segment {
	seg := segment{line: s.line, elements: [][]string{nil}}
	var value strings.Builder
	count, released := 0, false
	endValue := func() {
		if count++; count <= maxValues {
			last := &seg.elements[len(seg.elements)-1]
			*last = append(*last, strings.TrimSpace(value.String()))
		}
		value.Reset()
	}
	for s.rest != "" {
		switch r := s.take(); {
		case r == '\n' && s.sep.terminator != '\n':
		case released:
			value.WriteRune(r)
			released = false
		case r == s.sep.release:
			released = true
		case r == s.sep.terminator && !s.isApostropheInName(&seg), s.isOtherTerminator(r):
			endValue()
			return seg
		case r == s.sep.component:
			endValue()
		case r == s.sep.element:
			if endValue(); count < maxValues {
				seg.elements = append(seg.elements, nil)
			}
		default:
			value.WriteRune(r)
		}
	}
	endValue()
	return seg
}

// isOtherTerminator reports whether the character that was just read is an apostrophe that ends a segment, although the message
// began with another terminator. Messages that somebody has edited mix them.
func (s *scanner) isOtherTerminator(r rune) bool {
	return strings.ContainsRune("'’‘´`", r) && strings.ContainsRune("'’\n", s.sep.terminator) &&
		(s.startsSegment(s.rest) || strings.TrimLeft(s.rest, " \r\n") == "")
}

// skipEnvelope passes over the telex or e-mail lines between two interchanges, unless they may hold a segment.
func (s *scanner) skipEnvelope() {
	ahead := s.rest[:min(len(s.rest), maxPreamble)]
	if at := strings.IndexRune(ahead, s.sep.element); at >= 0 {
		ahead = ahead[:min(len(ahead), at+unaLength)]
	}
	at := interchangeStart.FindStringSubmatchIndex(ahead)
	if at == nil || strings.ContainsRune(ahead[:at[2]], s.sep.element) {
		return
	}
	for left := len(s.rest) - at[2]; len(s.rest) > left; {
		s.take()
	}
}

// isApostropheInName reports whether the terminator that was just read belongs to a name such as N'DIAYE. The sender
// should have put the release character before it. Taking it for a terminator would search the traveller as "N".
func (s *scanner) isApostropheInName(seg *segment) bool {
	apostrophe := s.sep.terminator == '\'' || s.sep.terminator == '’'
	return apostrophe && seg.tag() == "NAD" && isLetter(s.rest) && !s.startsSegment(s.rest)
}

// startsSegment reports whether a text begins, after any blanks, with a known tag and an element separator.
func (s *scanner) startsSegment(text string) bool {
	const lookahead = 32
	text = strings.Join(strings.Fields(text[:min(len(text), lookahead)]), "")
	tag, _, found := strings.Cut(text, string(s.sep.element))
	return found && anyTag.MatchString(tag) && strings.Contains(knownTags, tag)
}

// isLetter reports whether a text begins with a letter.
func isLetter(text string) bool {
	r, _ := utf8.DecodeRuneInString(text)
	return unicode.IsLetter(r)
}
