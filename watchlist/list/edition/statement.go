package edition

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/object"
)

// Statement is what a person, a list or a program says of an entry.
type Statement struct {
	// Entry has the values of EntryFields. An empty status leaves the stored one.
	Entry *watchlist.Entry
	// Unsaid names the fields of which it says nothing.
	Unsaid []string
	// Faults are the values that could not be read, such as dates that aren't in the calendar.
	Faults watchlist.ValidationError
}

// WriteOver writes the stated fields over e, and leaves id, origin, ending, faces and stamps alone. It returns a
// watchlist.ValidationError for Faults, and for the rules that hold only for new values. The others are Entry.Validate's.
func (s *Statement) WriteOver(e *watchlist.Entry) error {
	stored, stated := *e, s.Entry.Clone()
	for name := range EntryFields {
		if name != "end" && !slices.Contains(s.Unsaid, name) {
			Copy(e, stated, EntryFields, name)
		}
	}
	e.Status = cmp.Or(e.Status, stored.Status)
	var errs watchlist.ValidationError
	// Another service's list may well give parts that its full name lacks.
	if unclear := correctNames(stored.Names, e.Names); !e.Source.IsPublic() {
		errs = unclear
	}
	if !slices.Contains(s.Unsaid, "objects") {
		errs = append(errs, object.Check(e.Objects, stored.Objects...)...)
	}
	if errs = slices.Concat(errs, s.Faults, checkBirths(e, stored.Births)); len(errs) > 0 {
		return errs
	}
	return nil
}

// checkBirths compares the dates of birth with the date of issue. An unlikely one that is stored already may stay.
func checkBirths(e *watchlist.Entry, stored []watchlist.Birth) (errs watchlist.ValidationError) {
	issued := time.UnixMilli(e.Issued).UTC()
	for i, b := range e.Births {
		at := "/births/" + strconv.Itoa(i) + "/date"
		if b.From.Year > issued.Year() {
			const detail = "the date of birth must not lie after the date of issue"
			errs = append(errs, watchlist.FieldError{Pointer: at, Code: "out_of_range", Detail: detail})
		} else if fault := cell.CheckBirth(b, issued); fault != nil && !slices.Contains(stored, b) {
			errs = append(errs, watchlist.FieldError{Pointer: at, Code: fault.Code, Detail: fault.Detail})
		}
	}
	return errs
}

// IsSameEntry compares two versions of an entry by what an import can set. Faces are compared by template and photo.
func IsSameEntry(a, b *watchlist.Entry) bool {
	isSameFace := func(a, b watchlist.Face) bool { return slices.Equal(a.Template, b.Template) && a.Photo == b.Photo }
	return len(Diff(a, b, EntryFields)) == 0 && a.Person == b.Person && a.Source == b.Source &&
		slices.EqualFunc(a.Faces, b.Faces, isSameFace) && slices.Equal(a.References, b.References)
}
