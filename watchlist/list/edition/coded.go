package edition

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/listfile"
)

// CodedRow is a row that carries the code of an entry. Cells get out of line, so the code alone does not say whom the row is about.
type CodedRow struct {
	// Identity has the birth as it was written. A fact that is empty or unreadable contradicts nothing.
	listfile.Identity
	// MayCorrect is true of an export, whose purpose is to change what the entry says.
	MayCorrect bool
	Today      time.Time
}

// distance is how far a fact of a row is from that of an entry.
type distance int

const (
	same distance = iota
	// near is a fact that is respelt, damaged, or more or less exact.
	near
	// corrected is a birth of which one part differs.
	corrected
	other
)

// distances are those of a row from one version of an entry. details stands for documents and parents.
type distances struct{ name, birth, reference, details distance }

func (d distances) add() distance { return d.name + d.birth + d.reference + d.details }

// NamesAnother reports whether the row is about somebody else than the entry of its code. own are that entry as it was exported and as
// it is now. listRivals returns the versions of other entries with the row's name or case, and is called only if the row differs.
func (r *CodedRow) NamesAnother(own []*watchlist.Entry, listRivals func() ([]*watchlist.Entry, error)) (bool, error) {
	best := r.measure(own[0])
	for _, e := range own[1:] {
		if d := r.measure(e); d.add() < best.add() {
			best = d
		}
	}
	if best.add() == same || r.contradicts(best) {
		return best.add() != same, nil
	}
	// Twins and namesakes differ by no more than a correction, so the row must fit no other entry better.
	rivals, err := listRivals()
	return slices.ContainsFunc(rivals, func(e *watchlist.Entry) bool {
		d := r.measure(e)
		hasTakenName := best.name == other && d.name == same && e.PersonID() != own[0].PersonID()
		return hasTakenName || d.add() < best.add() && d.name <= best.name
	}), err
}

// contradicts reports whether the row differs by more than damage explains, or in an export by more than the change of one fact.
func (r *CodedRow) contradicts(d distances) bool {
	if !r.MayCorrect {
		return max(d.name, d.birth, d.reference) > near
	}
	others := slices.DeleteFunc([]distance{d.name, d.birth, d.reference}, func(fact distance) bool { return fact != other })
	return len(others) > 1
}

func (r *CodedRow) measure(e *watchlist.Entry) distances {
	stored := listfile.IdentityOf(e)
	d := distances{name: measureName(r.Name, stored.Name), reference: measureCase(r.CaseReference, stored.CaseReference)}
	d.birth = measureBirth(r.Birth, stored.Birth, r.Today)
	if d.name == other && slices.ContainsFunc(e.Names, func(n watchlist.Name) bool { return measureName(r.Name, n.Full) == same }) {
		d.name = near
	}
	if row, entry := newPerson(&r.Identity), newPerson(&stored); differInPapers(row, entry) || differInParents(row, entry) {
		d.details = near
	}
	if r.MayCorrect && stored.Name == "" {
		d.name = min(d.name, near) // The person has got a name.
	}
	return d
}

func measureName(text, stored string) distance {
	switch {
	case text == stored, cell.Empty(text), sortWords(text) == sortWords(stored):
		return same
	case isGarbled(text, stored), haveAlikeNames(text, stored):
		return near
	}
	return other
}

// isGarbled reports whether text is sound after any change of encoding, which leaves only the letters and digits of ASCII as they were.
func isGarbled(text, sound string) bool {
	keepPlain := func(r rune) rune {
		if r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return unicode.ToLower(r)
	}
	// A text that still has letters of the stored script was not garbled, although it may have no plain letter at all.
	isRare := func(r rune) bool { return r > unicode.MaxASCII && unicode.IsLetter(r) }
	keepsScript := strings.ContainsFunc(text, func(r rune) bool {
		return isRare(r) && !unicode.Is(unicode.Latin, r) && strings.ContainsRune(sound, r)
	})
	hasSamePlain := strings.Map(keepPlain, text) == strings.Map(keepPlain, sound)
	return IsMisencoded(text, sound) || hasSamePlain && strings.ContainsFunc(sound, isRare) && !keepsScript
}

// measureBirth reads a birth in either order of day and month, since a spreadsheet writes it as its computer does.
func measureBirth(text, stored string, today time.Time) distance {
	if text == stored || stored == "" {
		return same
	}
	var found []distance
	for _, order := range []cell.Order{cell.DayFirst, cell.MonthFirst} {
		births, _, _ := cell.Dates{Order: order, Today: today}.ReadBirths(text)
		for _, b := range births {
			switch birth := b.From.String(); {
			case birth == stored:
				found = append(found, same)
			case strings.HasPrefix(birth, stored), strings.HasPrefix(stored, birth):
				found = append(found, near)
			case haveNearBirths(birth, stored):
				found = append(found, corrected)
			default:
				found = append(found, other)
			}
		}
	}
	if len(found) == 0 {
		return same
	}
	return slices.Min(found)
}

func measureCase(text, stored string) distance {
	switch {
	case cell.Empty(text), slices.Equal(cell.Words(text), cell.Words(stored)):
		return same
	case IsRetyped(text, stored), IsDayNumber(text, stored), isGarbled(text, stored):
		return near
	}
	return other
}
