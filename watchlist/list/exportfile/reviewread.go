package exportfile

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/field"
	"vigie/watchlist/list/wanted"
	"vigie/watchlist/sheet"
)

// ReviewRow is the decision on one entry. Its Assessment is "" if nothing was decided.
type ReviewRow struct {
	sheet.Row
	// Name, Birth and Case are the cells that say whom the row is about.
	Name, Birth, Case string
	Entry             watchlist.EntryID
	Revision          uint64
	Assessment        string
	// End is "" for an entry that is kept. Next and Until may be zero.
	End         watchlist.EndKind
	Next, Until time.Time
	Problem     *Problem
}

// Problem says what is wrong in a column.
type Problem struct{ Column, Code, Detail string }

// maxReviewTitles is how many rows somebody may have added above the headers.
const maxReviewTitles = 20

// reader reads the rows of one sheet.
type reader struct {
	headers []string
	// places has the place of each column in a row, or -1.
	places [columns]int
	dates  cell.Dates
}

// findColumn returns the column of a header in any language, whatever its hint in brackets, or -1.
func findColumn(header string) int {
	name := func(header string) []string {
		header, _, _ = strings.Cut(norm.NFKC.String(header), "(")
		return cell.Words(header)
	}
	words := name(header)
	for _, row := range headers {
		if at := slices.IndexFunc(row[:], func(known string) bool { return slices.Equal(name(known), words) }); at >= 0 {
			return at
		}
	}
	return -1
}

func isReviewHeader(row sheet.Row) bool {
	return slices.ContainsFunc(row.Cells, func(text string) bool {
		return strings.Contains(strings.ToLower(text), "vigie") && findColumn(text) == colCode
	})
}

func findHeader(s *sheet.Sheet) int {
	return slices.IndexFunc(s.Rows[:min(len(s.Rows), maxReviewTitles+1)], isReviewHeader)
}

// CountReviewRows counts the rows below the headers of a review sheet, without reading them. It returns 0 for any other table.
func CountReviewRows(s *sheet.Sheet) int {
	if at := findHeader(s); at >= 0 {
		return len(s.Rows) - at - 1
	}
	return 0
}

// ReadReviewSheet returns the rows of a review sheet. isSheet is false for any other table.
func ReadReviewSheet(s *sheet.Sheet, dates cell.Dates) (rows []ReviewRow, isSheet bool, _ *Problem) {
	at := findHeader(s)
	if at < 0 {
		return nil, false, nil
	}
	r := reader{headers: s.Rows[at].Cells, dates: dates}
	if problem := r.placeColumns(); problem != nil {
		return nil, true, problem
	}
	body := s.Rows[at+1:]
	r.dates.Future = true
	r.dates.Order = cmp.Or(dates.Order, field.SettleOrder(body, dates.Today, r.places[colNext], r.places[colUntil]), cell.DayFirst)
	for _, line := range body {
		if len(cell.Words(strings.Join(line.Cells, " "))) == 0 && line.Err == nil || isReviewHeader(line) {
			continue
		}
		row := ReviewRow{Row: line, Name: r.getCell(line, colName), Birth: r.getCell(line, colBirth), Case: r.getCell(line, colCase)}
		row.Problem = r.readRow(&row)
		rows = append(rows, row)
	}
	r.refuseRepeated(rows)
	return rows, true, nil
}

func (r *reader) placeColumns() *Problem {
	for column := range r.places {
		isIt := func(header string) bool { return findColumn(header) == column }
		at := slices.IndexFunc(r.headers, isIt)
		r.places[column] = at
		if column >= colDecision && (at < 0 || slices.ContainsFunc(r.headers[at+1:], isIt)) {
			return &Problem{headers["en"][column], "review_columns", "the review sheet needs this column once: put its header back as it was"}
		}
	}
	return nil
}

func (r *reader) getCell(row sheet.Row, column int) string {
	if at := r.places[column]; at >= 0 && at < len(row.Cells) {
		return strings.TrimSpace(field.UnguardFormula(strings.ReplaceAll(row.Cells[at], "\r\n", "\n")))
	}
	return ""
}

func (r *reader) refuse(column int, code, detail string) *Problem {
	return &Problem{r.headers[r.places[column]], code, detail}
}

var keepWords = strings.Fields("garder maintenir maintien conserver prolonger keep extend manter prorrogar")

func (r *reader) readRow(row *ReviewRow) *Problem {
	decision, assessment := norm.NFKC.String(r.getCell(row.Row, colDecision)), r.getCell(row.Row, colAssessment)
	id, revision, _ := strings.Cut(norm.NFKC.String(r.getCell(row.Row, colCode)), "/")
	row.Entry = watchlist.EntryID(id)
	row.Revision, _ = strconv.ParseUint(revision, 10, 63)
	if row.Err != nil || !row.Entry.Valid() || row.Revision == 0 {
		return r.refuse(colCode, "review_code", "the code is lost or the cells have shifted: take the row from a new sheet")
	}
	if problem := cmp.Or(r.readDay(row.Row, colNext, &row.Next), r.readDay(row.Row, colUntil, &row.Until)); problem != nil {
		return problem
	}
	hasDate := !row.Next.IsZero() || !row.Until.IsZero()
	verb := strings.TrimPrefix(strings.Join(cell.Words(decision), " "), "a ")
	isKept := slices.Contains(keepWords, verb) || decision == "" && hasDate
	if !isKept {
		row.End = wanted.ReadEnding(decision)
	}
	switch {
	case decision+assessment == "" && !hasDate && len(row.Struck) == 0:
		return nil
	case !isKept && (row.End == "" || hasDate), len(row.Struck) > 0:
		return r.refuse(colDecision, "review_decision", "write one of the decisions that the header names, and dates only to keep an entry")
	case cell.Empty(assessment):
		return r.refuse(colAssessment, "review_assessment", "say why this person is kept or taken off")
	case isKept && SaysLifted(assessment):
		return r.refuse(colAssessment, "review_contradicted", DetailLifted)
	}
	row.Assessment = assessment
	return nil
}

// DetailLifted explains the refusal of an assessment that SaysLifted accepts.
const DetailLifted = "this assessment says that the person is no longer wanted: end the entry, or say why it is still needed"

// SaysLifted reports whether a clause of an assessment says that the search was lifted or mistaken, and none that it goes on.
func SaysLifted(assessment string) bool {
	isLifted := false
	for clause := range strings.FieldsFuncSeq(assessment, func(r rune) bool { return strings.ContainsRune(",;.\n", r) }) {
		kind := wanted.ReadEnding(clause)
		isLifted = isLifted || kind == watchlist.EndLifted || kind == watchlist.EndMistaken
	}
	return isLifted && wanted.ReadRemark(assessment) != wanted.Neutral
}

func (r *reader) readDay(row sheet.Row, column int, into *time.Time) *Problem {
	day, err := field.ReadInstant(field.Text{Value: r.getCell(row, column), Dates: r.dates}, column == colUntil)
	if err != nil {
		return r.refuse(column, err.Code, err.Detail)
	}
	*into = day
	return nil
}

// refuseRepeated refuses all decisions on an entry that has two, and an assessment that has kept another person.
func (r *reader) refuseRepeated(rows []ReviewRow) {
	decisions, keptBy := map[watchlist.EntryID]int{}, map[string]bool{}
	for _, row := range rows {
		if row.Assessment != "" {
			decisions[row.Entry]++
		}
	}
	for i := range rows {
		row := &rows[i]
		switch words := strings.Join(cell.Words(row.Assessment), " "); {
		case row.Assessment == "":
		case decisions[row.Entry] > 1:
			row.Problem = r.refuse(colCode, "duplicate", "another row decides on this entry: keep one of them")
		case row.End == "" && keptBy[words]:
			row.Problem = r.refuse(colAssessment, "review_repeated", "this assessment was given for another person: write one for this case")
		case row.End == "":
			keptBy[words] = true
		}
	}
}
