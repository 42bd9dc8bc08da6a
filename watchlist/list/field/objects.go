package field

import (
	"errors"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/object"
)

// objectField reads a column of boats, vehicles or phones. What else a cell says goes to the facts, so the field must follow
// that one in Case.
func objectField(kind watchlist.ObjectKind, headers string) Field {
	return Field{Key: string(kind), Headers: headers, Parse: func(r *Record, c Cells) {
		for _, text := range c.Texts {
			cellKind := kind
			if kind == watchlist.ObjectVehicle && len(c.Texts) == 1 && len(r.Objects) > 0 && isBareRegistration(text.Column) {
				cellKind = r.Objects[0].Kind
			}
			objects, isWhole := object.Read(cellKind, text.Column, text.Value)
			isMissed := !isWhole && (len(objects) == 0 || countLeftDigits(text.Value, objects) >= minNumberDigits)
			for _, o := range objects {
				if len(r.Objects) == watchlist.MaxObjects {
					isWhole, isMissed = false, true
				} else if !slices.Contains(r.Objects, o) {
					r.Objects = append(r.Objects, o)
				}
			}
			if isMissed {
				c.Warn(text.Column, doubtNoObject)
			}
			if !isWhole {
				r.addFact(object.Clean(text.Column + " : " + text.Value))
			}
		}
	}}
}

var doubtNoObject = &cell.Error{Code: "object_unread", Detail: "a boat, plate or phone was not read, so no search finds it: " +
	"put a boat's name in quotation marks, and / between numbers"}

// minNumberDigits is how many digits beside a cell's objects may be a further object. Fewer are a model or a year.
const minNumberDigits = 5

// countLeftDigits counts the digits of a cell that are in none of its objects.
func countLeftDigits(text string, objects []watchlist.Object) (left int) {
	text = object.Clean(text)
	for digit := range strings.SplitSeq("0123456789", "") {
		left += strings.Count(text, digit)
		for _, o := range objects {
			left -= strings.Count(o.Value, digit)
		}
	}
	return left
}

// isBareRegistration reports whether a header says "registration" and not of what. Beside a boat, it is that boat's.
func isBareRegistration(header string) bool {
	return !slices.ContainsFunc(cell.Words(header), func(word string) bool {
		return !slices.Contains(strings.Fields("n no numero number d de immatriculation immat registration matricula"), word)
	})
}

// addFact adds a line to the facts. It cuts the line short rather than make them too long for an entry.
func (r *Record) addFact(line string) {
	facts := []rune(strings.TrimSpace(r.Facts + "\n" + line))
	if len(facts) <= watchlist.MaxText {
		r.Facts = string(facts)
	} else if len([]rune(r.Facts)) < watchlist.MaxText {
		r.Facts = string(facts[:watchlist.MaxText-1]) + "…"
	}
}

func objectsColumn() Field {
	f := partsColumn(Objects, "kind | value", func(r *Record) *[]watchlist.Object { return &r.Objects },
		func(o watchlist.Object) []string { return []string{string(o.Kind), o.Value} }, restoreObject)
	restore := f.Restore
	f.Restore = func(r *Record, text string) error {
		if r.Objects == nil {
			r.Objects = []watchlist.Object{} // An empty cell removes an entry's objects; nil, for a missing column, keeps them.
		}
		return restore(r, text)
	}
	return f
}

// restoreObject reads a line of an export. The kind may be any header of its column in a list.
func restoreObject(_ *Record, p []string) ([]watchlist.Object, error) {
	if p[1] == "" {
		p[0], p[1], _ = strings.Cut(p[0], " ")
		p[0], p[1] = strings.TrimRight(p[0], ":."), strings.TrimLeft(p[1], ": ")
	}
	kinds := []watchlist.ObjectKind{watchlist.ObjectBoat, watchlist.ObjectVehicle, watchlist.ObjectPhone}
	i := slices.Index(kinds, watchlist.ObjectKind(p[0]))
	if i < 0 {
		i = slices.IndexFunc(kinds, func(kind watchlist.ObjectKind) bool {
			return slices.Contains(cell.Split(cell.Fold(find(string(kind)).Headers)), cell.Fold(p[0]))
		})
	}
	if i < 0 {
		return nil, errors.New("the kind is not known: write boat, vehicle or phone")
	}
	return []watchlist.Object{{Kind: kinds[i], Value: p[1]}}, nil
}
