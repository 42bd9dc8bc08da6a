package roster

import (
	"slices"
	"strings"

	"vigie/watchlist/cell"
)

// CodeValueUnread is the code of the warning about a value that is among a row's Remarks, because it could not be read.
const CodeValueUnread = "value_unread"

var doubtUnread = &cell.Error{Code: CodeValueUnread, Detail: "a value is not understood, so it is kept among the facts and not compared"}

// wordingCodes are the errors of a value in unusual words. The other errors show a slip or damage, which an office can correct.
var wordingCodes = []string{
	cell.ErrCountry.Code, cell.ErrDateForm.Code, cell.ErrAge.Code, cell.ErrNoNumber.Code,
	"country_several", "sex_unknown", "document_type_unknown", "status_unknown",
}

// isListed reports whether the row is one of a list of wanted persons that is read without a mapping.
func (r *Row) isListed() bool { return r.table.opt != nil && r.table.opt.Kind == Entries }

// noteUnread records the error of a value beside the name, if there is one. Where it can, it keeps the value as a remark, so that a
// wanted person is not rejected for it.
func (r *Row) noteUnread(text Text, err *cell.Error) {
	if err == nil {
		return
	}
	// One option settles the order of all dates, so it is worth asking for.
	isPastCorrection := r.table.isPublished && err != cell.ErrDateAmbiguous
	// A name or a place where a date belongs shows that the row is not what it seems.
	isMisplaced := err == cell.ErrDateForm && r.table.isPlainName(text.Value)
	isWording := slices.Contains(wordingCodes, err.Code) && !isMisplaced
	isKept := isPastCorrection || isWording
	if !r.isListed() || !isKept {
		r.addProblem(text.Column, err)
		return
	}
	r.keepUnread(text)
}

func (r *Row) keepUnread(text Text) {
	r.addRemark(text, text.Value)
	r.addWarning(text.Column, doubtUnread)
}

// readEach reads a cell as a whole or, if that fails, each value that it lists. Commas separate values only if all can be read.
func readEach[T any](r *Row, text Text, read func(string) ([]T, *cell.Error)) []T {
	all, err := read(text.Value)
	if err == nil || text.Mapped {
		r.noteUnread(text, err)
		return all
	}
	for _, text.Value = range cell.SplitItems(text.Value, ";|\n") {
		values, err := read(strings.TrimSuffix(text.Value, "."))
		if err != nil {
			values = readAllOrNone(cell.SplitItems(text.Value, ","), read)
		}
		if values == nil {
			r.noteUnread(text, err)
		}
		all = append(all, values...)
	}
	return all
}

func readAllOrNone[T any](texts []string, read func(string) ([]T, *cell.Error)) (all []T) {
	for _, text := range texts {
		values, err := read(text)
		if err != nil {
			return nil
		}
		all = append(all, values...)
	}
	return all
}
