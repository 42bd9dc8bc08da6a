package listfile

import (
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/sheet"
)

// Review is the decision on an entry: a kind of ending, or else to keep it. Its dates may be zero.
type Review struct {
	End         watchlist.EndKind
	Next, Until time.Time
	// Person is whom the row names, for the node to compare with the entry of the row's code.
	Person NamedPerson
}

// CodeOtherPerson is the code of a node's refusal of a row that is about somebody else than the entry of its code.
const CodeOtherPerson = "other_person"

// NamedPerson says whom a row is about. It is the contract's NamedPerson.
type NamedPerson struct{ Birth, CaseReference, Name string }

// readReviewSheets fills the list from the review sheets of a book, if it has any.
func (l *List) readReviewSheets(book *sheet.Book, opt *Options) error {
	for i := range book.Sheets {
		s := &book.Sheets[i]
		if opt.Sheet != "" && cell.Fold(opt.Sheet) != cell.Fold(s.Name) {
			continue
		}
		if err := checkRowCount(exportfile.CountReviewRows(s), opt); err != nil {
			return err
		}
		rows, isSheet, problem := exportfile.ReadReviewSheet(s, cell.Dates{Order: opt.Order, Today: opt.Today})
		switch {
		case isSheet && l.isReview:
			l.Warnings = append(l.Warnings, Problem{Field: "sheet " + s.Name, Code: "sheet_unread", Detail: "this sheet was not read"})
		case problem != nil:
			return Problem{Field: problem.Column, Code: problem.Code, Detail: problem.Detail}
		case isSheet:
			l.isReview, l.isExport = true, true
			l.Format, l.Encoding = book.Format, book.Encoding
			l.addReviews(rows)
		}
	}
	return nil
}

func (l *List) addReviews(rows []exportfile.ReviewRow) {
	l.Lines = len(rows)
	for _, row := range rows {
		r := &Record{Line: row.Line, Assessment: row.Assessment, Review: &Review{End: row.End, Next: row.Next, Until: row.Until}}
		r.Review.Person = NamedPerson{Name: cutShort(row.Name), Birth: cutShort(row.Birth), CaseReference: cutShort(row.Case)}
		r.Entry = watchlist.Entry{ID: row.Entry, Revision: row.Revision, Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: row.Name}}}
		s := l.StepAt(row.Line)
		s.Person, s.Cells = &r.Entry, row.Cells
		switch p := row.Problem; {
		case p != nil:
			l.Problems = append(l.Problems, Problem{Line: row.Line, Field: p.Column, Code: p.Code, Detail: p.Detail})
		case row.Assessment == "":
			s.setState(stateSkipped)
			const detail = "nothing is decided, so the entry stays due and ends at its date"
			l.Warnings = append(l.Warnings, Problem{Line: row.Line, Code: "review_undecided", Detail: detail})
		default:
			s.setState(stateUpdate)
			l.Records = append(l.Records, r)
		}
	}
	l.settlePlan()
}
