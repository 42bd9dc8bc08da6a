package manifest

import (
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist/sheet"
)

const (
	// maxTransport is how many flights are listed, and maxTransportName the length that EDIFACT allows the name of one.
	maxTransport     = 20
	maxTransportName = 35
)

// paxlstReader builds a manifest from the segments of one or more PAXLST messages.
type paxlstReader struct {
	manifest Manifest
	year     int
	// person is the person whose segments are being read, or nil.
	person *personReader
	// message is the message that is being read, or nil between messages.
	message *message
	// lists holds the lists that are sent in several messages, by their common reference.
	lists map[string]*splitList
}

// message holds what is counted of one message.
type message struct {
	segments, persons int
	// list is the list that the message is a part of, or nil.
	list *splitList
}

// splitList holds what is known of a list that is sent in several messages.
type splitList struct {
	parts map[int]bool
	// last is the number of the final part, or 0 until that part is read. announced reports that more than one part exists.
	last      int
	announced bool
	// declared is the largest count of persons in any part, and line is where it stands. Carriers count either the persons
	// of the part or those of the whole list; declaredSum serves the first kind.
	declared, declaredSum, line int
	persons                     int
}

// readPAXLST reads the interchange that begins at start.
func readPAXLST(text string, start, year int) (*Manifest, error) {
	r := &paxlstReader{manifest: Manifest{Format: FormatPAXLST}, year: year, lists: map[string]*splitList{}}
	segments := newScanner(text, start)
	line := 0
	for seg, ok := segments.next(); ok; seg, ok = segments.next() {
		if slices.ContainsFunc(seg.elements, func(values []string) bool { return slices.ContainsFunc(values, sheet.IsTooLong) }) {
			return nil, convertTableError(sheet.ErrLongCell)
		}
		if err := r.readJoinedSegments(seg); err != nil {
			return nil, err
		}
		if line = seg.line; len(r.manifest.Persons) > MaxPersons {
			return nil, errTooManyPersons()
		}
	}
	if r.message != nil {
		r.warnCutShort(line)
	}
	if r.endPerson(); len(r.manifest.Persons) > MaxPersons {
		return nil, errTooManyPersons()
	}
	r.checkSplitLists()
	return &r.manifest, nil
}

func (r *paxlstReader) warn(w Warning) { r.manifest.Warnings = appendWarning(r.manifest.Warnings, w) }

func (r *paxlstReader) readSegment(seg *segment) error {
	if r.message != nil {
		r.message.segments++
	}
	switch tag := seg.tag(); tag {
	case "UNH":
		return r.beginMessage(seg)
	case "UNT":
		r.endMessage(seg)
	case "CNT":
		r.endPerson()
		r.checkPersonCount(seg)
	case "UNE", "UNZ":
		r.endPerson()
	case "TDT":
		r.addTransport(seg)
	case "NAD":
		r.endPerson()
		// Every party but the sender, the recipient and the carrier is screened.
		if party := strings.ToUpper(seg.value(1, 0)); party != "MS" && party != "MR" && party != "CA" {
			r.person = newPersonReader(seg, r.year)
		}
	default:
		if !anyTag.MatchString(tag) || !strings.Contains(knownTags, tag) {
			r.readDamaged(seg)
			return nil
		}
		r.readDetail(seg)
	}
	return nil
}

// readDetail passes a segment to the current person. A detail that can't be theirs shows that the next person's NAD segment
// is lost or damaged. It begins a person without a name, so that two travellers are not merged into one.
func (r *paxlstReader) readDetail(seg *segment) {
	if r.person != nil && r.person.contradicts(seg) {
		r.endPerson()
	}
	if r.person == nil && isPersonal(seg) {
		r.person = &personReader{Person: Person{Line: seg.line}, year: r.year}
	}
	if r.person != nil {
		r.person.read(seg)
	}
}

func (r *paxlstReader) endPerson() {
	if r.person == nil {
		return
	}
	r.manifest.Persons = append(r.manifest.Persons, r.person.finish())
	r.person = nil
	if r.message == nil {
		return
	}
	if r.message.persons++; r.message.list != nil {
		r.message.list.persons++
	}
}

func (r *paxlstReader) beginMessage(unh *segment) error {
	if !strings.EqualFold(unh.value(2, 0), "PAXLST") {
		return errOtherMessage()
	}
	if r.message != nil {
		r.warnCutShort(unh.line)
	}
	r.endPerson()
	r.message = &message{segments: 1}
	part, err := strconv.Atoi(unh.value(4, 0))
	if err != nil {
		return nil // A message without a part number is a whole list.
	}
	reference, mark := unh.value(3, 0), unh.value(4, 1)
	list := r.lists[reference]
	if list == nil {
		list = &splitList{parts: map[int]bool{}}
		r.lists[reference] = list
	}
	list.parts[part] = true
	list.announced = list.announced || part > 1 || mark == "C"
	if mark == "F" {
		list.last = part
	}
	r.message.list = list
	return nil
}

func (r *paxlstReader) endMessage(unt *segment) {
	r.endPerson()
	if declared, err := strconv.Atoi(unt.value(1, 0)); err == nil && r.message != nil && declared != r.message.segments {
		r.warn(warnSegmentCount(declared, r.message.segments, unt.line))
	}
	r.message = nil
}

// checkPersonCount compares a CNT segment, which counts crew (41) or passengers (42), with the persons found.
func (r *paxlstReader) checkPersonCount(cnt *segment) {
	declared, err := strconv.Atoi(cnt.value(1, 1))
	if kind := cnt.value(1, 0); err != nil || r.message == nil || kind != "41" && kind != "42" {
		return
	}
	if list := r.message.list; list != nil {
		list.declared, list.declaredSum, list.line = max(list.declared, declared), list.declaredSum+declared, cnt.line
	} else if declared != r.message.persons {
		r.warn(warnPersonCount(declared, r.message.persons, cnt.line))
	}
}

// checkSplitLists warns of lists that lack a part or whose persons differ from their count.
func (r *paxlstReader) checkSplitLists() {
	var warnings []Warning
	for _, list := range r.lists {
		if list.announced && len(list.parts) != list.last {
			warnings = append(warnings, warnPartsMissing())
		}
		if list.line > 0 && list.declared != list.persons && list.declaredSum != list.persons {
			warnings = append(warnings, warnPersonCount(list.declared, list.persons, list.line))
		}
	}
	slices.SortFunc(warnings, func(a, b Warning) int { return strings.Compare(a.Advice.English, b.Advice.English) })
	for _, w := range warnings {
		r.warn(w)
	}
}

// addTransport notes the flight or voyage number, or else the name of the vessel or vehicle.
func (r *paxlstReader) addTransport(tdt *segment) {
	for _, value := range []string{tdt.value(2, 0), tdt.value(8, 3), tdt.value(8, 0)} {
		name, _ := cleanName(value)
		if name == "" || len(name) > maxTransportName {
			continue
		}
		if len(r.manifest.Transport) < maxTransport && !slices.Contains(r.manifest.Transport, name) {
			r.manifest.Transport = append(r.manifest.Transport, name)
		}
		return
	}
}
