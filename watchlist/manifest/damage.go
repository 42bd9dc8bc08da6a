package manifest

import (
	"slices"
	"strings"
	"unicode"

	"vigie/internal/lazyregexp"
)

// joinedSegment matches the end of a value and the next element, with "+" between them, where a terminator was lost.
var joinedSegment = lazyregexp.New(`(?:NAD\+(?:FL|FM|DDU|DDT)|(?:ATT|NAT|GEI|EMP)\+\d|(?:DTM|LOC|CNT|UNT)\+\d{1,5}|DOC\+[A-Z]{1,2}|` +
	`(?:RFF|FTX|MEA)\+[A-Z]{2,3})$`)

// readJoinedSegments reads a segment, and those that lost terminators have joined to it.
func (r *paxlstReader) readJoinedSegments(seg segment) error {
	for {
		rest, joined := cutJoined(&seg)
		if err := r.readSegment(&seg); err != nil || !joined {
			return err
		}
		r.warnDamaged(seg.line)
		seg = rest
	}
}

// cutJoined ends a segment where the tag and the qualifier of another one stand in it, and returns that other segment.
func cutJoined(seg *segment) (rest segment, ok bool) {
	const tagLength = 3
	for i := 1; i+1 < len(seg.elements); i++ {
		element := seg.elements[i]
		if len(element) == 0 || len(element[len(element)-1]) < tagLength {
			continue
		}
		last := &element[len(element)-1]
		value, tag := (*last)[:len(*last)-tagLength], (*last)[len(*last)-tagLength:]
		if strings.Contains(knownTags, tag) && joinedSegment.MatchString(tag+"+"+seg.value(i+1, 0)) {
			rest = segment{line: seg.line, elements: slices.Concat([][]string{{tag}}, seg.elements[i+1:])}
			*last, seg.elements = strings.TrimSpace(value), seg.elements[:i+1]
			return rest, true
		}
	}
	return segment{}, false
}

// readDamaged handles a segment with an unknown tag. One with the qualifier of a traveller is a NAD segment, and begins a person.
func (r *paxlstReader) readDamaged(seg *segment) {
	if roles[strings.ToUpper(seg.value(1, 0))] != "" || strings.HasPrefix(seg.tag(), "NAD") {
		r.endPerson()
		r.person = newPersonReader(seg, r.year)
	}
	r.warnDamaged(seg.line)
}

// warnDamaged notes a damaged segment for the file, and for the person whom it may belong to.
func (r *paxlstReader) warnDamaged(line int) {
	r.warn(warnUnreadableSegment(line))
	if r.person != nil {
		r.person.warn(warnDamagedSegment(line))
	}
}

// warnCutShort notes a message without an end for the file, and for the person in whose segments it stops.
func (r *paxlstReader) warnCutShort(line int) {
	r.warn(warnCutShort(line))
	if r.person != nil {
		r.person.warn(warnDamagedSegment(line))
	}
}

// hasStrayText reports whether a NAD segment has words beside a name of one part, where a wrong separator puts the other part.
func hasStrayText(nad *segment) bool {
	filled := 0
	for element := 2; element <= 5; element++ {
		if strings.ContainsFunc(strings.Join(nad.components(element), ""), unicode.IsLetter) {
			filled++
		}
	}
	return filled > 1 && nad.value(4, 1) == ""
}

// isStrayDate reports whether a segment is a date but neither a date of birth with a value, nor a document's expiry or issue.
func isStrayDate(seg *segment) bool {
	qualifier := seg.value(1, 0)
	return seg.tag() == "DTM" && qualifier != "36" && qualifier != "182" && (qualifier != "329" || seg.value(1, 1) == "")
}
