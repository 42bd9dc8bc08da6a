package listfile

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// Options says how to read a list. Only Today is required.
type Options struct {
	// Options of the table reader. Its Kind is set by the function that is called.
	roster.Options
	// Set supplies fields for the lines that lack them, as people write them: "expires_at" → "31/12/2029".
	Set map[string]string
	// Photos finds the photo files that lines name. With nil, a line that names one is refused.
	Photos *PhotoIndex
	// Only chooses the persons of a published list by patterns for their ids, and All takes every one.
	Only []string
	All  bool
	// Wanted answers the questions of List.Holds, by their id or their text: true lists their persons, and false leaves them out.
	Wanted map[string]bool
	// Source names the office's list of which the file is an edition, or is "".
	Source string
	// Partial tells that the file holds only some persons of its list, such as additions.
	Partial bool
	// FileName is read like a title, or is "".
	FileName string

	// loadOnce, unless it is nil, returns the cells of a file that is read several times. Unpacking a workbook is most of the work.
	loadOnce func() (*sheet.Book, error)
}

// List is a file as it was read.
type List struct {
	// Format is "xlsx", "ods", "csv", "jsonl" or one of package foreign. The others are those of roster.List.
	Format, Encoding, Separator, Language string
	Sheets                                []string
	Columns                               []roster.Column

	// Question is what must be answered before any line is read, or nil. With CodeFieldsMissing, Missing lists the keys
	// that Options.Set must have.
	Question *Problem
	Missing  []string

	// Lines counts the persons or documents of the file. Records or Reports holds those that can be written; the others
	// have Problems.
	Lines   int
	Records []*Record
	Reports []*Report
	// Problems are never nil. Warnings are about lines that can be written, or about the file. Skipped lists titles and footers.
	Problems, Warnings, Skipped []Problem

	// Plan has a step for each person, in the order of the lines, and Holds has the open questions.
	Plan  []*Step
	Holds []*Hold

	// Unchosen counts the persons of another service's list that Options.Only leaves out, and NoPersons its other records.
	Unchosen, NoPersons int

	// rows are the table's rows, for RejectedRows. foreign and isChosen are another service's file and the choice, for Link.
	rows     []roster.Row
	foreign  *ForeignFile
	isChosen func(id string) bool
	// isExport tells that Vigie wrote the file, and isReview that it is a review sheet. exported is the table of any other export.
	isExport, isReview bool
	exported           *exportfile.Table
	// answers and holds are by the id of their question. kept has the names of the columns that go into the facts.
	answers, kept map[string]bool
	holds         map[string]*Hold
	// heldNames has the names of the rows that are held as persons who were taken off.
	heldNames map[string]bool
	// unchosenNames has the names of a table's persons whom Options.Only leaves out. They are not gone from the list.
	unchosenNames map[string]bool
	// unreadNationalities has the lines whose nationality was not understood. They do not get that of Options.Set.
	unreadNationalities map[int]bool
	// unread has the numbers and births that no search compares. repeatedNames is the result of findRepeatedNames.
	unread        unreadValues
	repeatedNames *Hold
	// source and isPartial are those of the Options.
	source    string
	isPartial bool
	// fileDigest ties the answer for a kind of question to a table.
	fileDigest string
	// partSheets has the sheet of each run of lines; see RowOf.
	partSheets []string
	// kindsOf caches the results of listKinds.
	kindsOf map[string][]string
}

// CodeFieldsMissing is the code of the Question about required fields that the file lacks.
const CodeFieldsMissing = "fields_missing"

// ReadEntries reads a list of wanted persons. The error is a Problem, or a sheet.TooLargeError.
func ReadEntries(file []byte, opt Options) (*List, error) {
	if bytes.HasPrefix(file, []byte(exportfile.EncryptedPrefix)) {
		return nil, Problem{Code: "file_encrypted", Detail: "the file is encrypted: import it with 'vigie import file --identity KEY-FILE'"}
	}
	archive, err := exportfile.OpenArchive(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, explainArchive(err)
	}
	if archive != nil {
		return readArchive(archive, opt)
	}
	return readEntryList(file, opt)
}

func readEntryList(file []byte, opt Options) (*List, error) {
	opt.Kind = roster.Entries
	list := &List{Problems: []Problem{}, answers: map[string]bool{}, holds: map[string]*Hold{}}
	list.source, list.isPartial = NameList(opt.Source), opt.Partial
	for text, isWanted := range opt.Wanted {
		earlier, isTwice := list.answers[makeHoldID(text)]
		list.answers[makeHoldID(text)] = isWanted && (earlier || !isTwice)
	}
	defaults, err := readEntryDefaults(&opt)
	if err != nil {
		return nil, err
	}
	records, err := list.openEntries(file, &opt)
	if err != nil || list.Question != nil {
		return list, err
	}
	if opt.Source != "" && (list.foreign != nil || list.isExport) {
		return nil, Problem{Field: "source", Code: "source_needless", Detail: "this file finds its entries by its own ids: name no list"}
	}
	if list.isReview {
		return list, nil
	}
	mayLackLetters := list.isInPoorEncoding(file)
	list.Records, err = CheckLines(stopWhenDone(records, opt.Done), &list.Lines, &list.Problems, func(r *Record) []Problem {
		s := list.setPerson(r.Line, &r.Entry)
		s.hasOwnCase = r.Entry.CaseReference != ""
		s.stated = list.listStatedFields(s, &opt)
		if list.exported != nil {
			list.reviewExportedRow(s)
		}
		if r.Entry.ID == "" {
			list.reviewAge(s, opt.Today)
		}
		if r.Entry.ID == "" || mayLackLetters {
			list.reviewLetters(s)
		}
		if list.rows == nil && !list.isExport {
			list.warnOfMentions(r.Line, &r.Entry, []roster.Text{{Column: "/facts", Value: r.Entry.Facts}}, opt.Today)
		}
		own := r.Entry.Nationalities
		defaults.apply(r)
		if list.unreadNationalities[r.Line] {
			r.Entry.Nationalities = own
		}
		list.applyDangers(s)
		if len(s.keptTexts) > 0 {
			r.Entry.Facts = strings.TrimSpace(r.Entry.Facts + "\n" + strings.Join(s.keptTexts, "\n"))
		}
		if list.rows != nil {
			list.moveOverflow(r)
		}
		r.deriveFields()
		if list.isExport && r.Entry.ID != "" {
			// A stored name or number may look odd, and must come back all the same.
			return r.checkRules(opt.Today)
		}
		return r.Check(opt.Today)
	})
	if err != nil {
		return nil, err
	}
	if !list.isExport {
		ReviewSharedBirth(list.Records, opt.Today)
	}
	list.Records = list.refuseDuplicates(opt.Photos.resolve(list))
	if !list.isExport {
		list.Warnings = append(list.Warnings, Doubts(list.Records)...)
	}
	list.countMentions()
	list.readVanishedAnswers()
	list.settlePlan()
	return list, nil
}

// openEntries tells the format and returns the file's records, or sets the Question.
func (l *List) openEntries(file []byte, opt *Options) (iter.Seq2[*Record, error], error) {
	if records, err := l.openExportedJSON(file, opt); records != nil || err != nil {
		return records, err
	}
	switch other, err := readForeign(file, opt); {
	case err != nil:
		return nil, err
	case other != nil:
		return l.choosePersons(other, opt), nil
	case len(opt.Only) > 0 && isJSONLines(file):
		return nil, errNoIDs
	case isJSONLines(file):
		l.Format = "jsonl"
		return readJSONLines(file, func(line int, b []byte) (*Record, error) {
			return readJSONRecord(line, b, cell.Dates{Order: opt.Order, Today: opt.Today})
		}), nil
	}
	book, err := loadBook(file, opt)
	if err != nil {
		return nil, err
	}
	if err := l.readReviewSheets(book, opt); err != nil || l.isReview {
		return nil, err
	}
	if records, err := l.openExportedTable(book, opt); records != nil || err != nil {
		if len(opt.Only) > 0 {
			return nil, errNoIDs
		}
		return records, err
	}
	if err := l.readTable(book, opt); err != nil || l.Question != nil {
		return nil, err
	}
	if err := l.chooseRows(opt); err != nil {
		return nil, err
	}
	l.fileDigest = fmt.Sprintf("%.4x", sha256.Sum256(file))
	return l.readEntryRows(opt), nil
}

// ReadReports reads a list of reported documents. A report without an end gets keepUntil. The error is a Problem, or a
// sheet.TooLargeError.
func ReadReports(file []byte, opt Options, keepUntil time.Time) (*List, error) {
	opt.Kind = roster.Documents
	list := &List{Problems: []Problem{}}
	defaults, err := readReportDefaults(&opt)
	if err != nil {
		return nil, err
	}
	var reports iter.Seq2[*Report, error]
	if isJSONLines(file) {
		list.Format, reports = "jsonl", ReportsJSONLines(file)
	} else if book, err := loadBook(file, &opt); err != nil {
		return list, err
	} else if err := list.readTable(book, &opt); err != nil || list.Question != nil {
		return list, err
	} else if reports = list.readReportRows(&opt); list.Question != nil {
		return list, nil
	}
	lineOf := map[[4]string]int{}
	list.Reports, err = CheckLines(stopWhenDone(reports, opt.Done), &list.Lines, &list.Problems, func(r *Report) []Problem {
		r.Fields = r.listFields()
		defaults.apply(r)
		if problems := r.Check(opt.Today, keepUntil); len(problems) > 0 {
			return problems
		}
		d := &r.Document
		key := [4]string{string(d.Issuer), d.Type, docnum.Normalise(d.Number), docnum.Normalise(d.NumberTo)}
		if earlier := lineOf[key]; earlier > 0 {
			detail := fmt.Sprintf("line %d has the same document: keep one of the two", RowOf(earlier))
			return []Problem{{Line: r.Line, Field: "/number", Code: "duplicate_line", Detail: detail}}
		}
		lineOf[key] = r.Line
		return nil
	})
	if err != nil {
		return nil, err
	}
	list.Warnings = append(list.Warnings, ReportDoubts(list.Reports)...)
	list.sortFindings()
	return list, nil
}

func isJSONLines(file []byte) bool { return bytes.HasPrefix(sheet.Peek(file, 256), []byte("{")) }

func loadBook(file []byte, opt *Options) (*sheet.Book, error) {
	if opt.loadOnce != nil {
		book, err := opt.loadOnce()
		return book.Clone(), err
	}
	book, err := roster.Load(file, opt.Options)
	if bad := new(roster.Problem); errors.As(err, bad) {
		return nil, fromTable(*bad)[0]
	}
	return book, err
}

// readTable reads the book's rows and says how.
func (l *List) readTable(book *sheet.Book, opt *Options) error {
	table, err := roster.ReadBook(book, opt.Options)
	if bad, ok := errors.AsType[roster.Problem](err); ok && bad.Code == roster.CodeChooseSheet {
		l.Sheets, l.Question = table.Sheets, &Problem{Code: bad.Code, Detail: bad.Detail}
		return nil
	} else if errors.As(err, &bad) {
		return fromTable(bad)[0]
	} else if err != nil {
		return err
	}
	l.Format, l.Encoding, l.Separator, l.Language = table.Format, table.Encoding, table.Separator, table.Language
	l.Sheets, l.Columns, l.rows = table.Sheets, table.Columns, table.Rows
	l.Warnings, l.Skipped = fromTable(table.Warnings...), fromTable(table.Skipped...)
	l.NoPersons = table.NoPersons
	l.numberRows()
	if opt.Kind == roster.Entries {
		l.warnOfNotes(table.Notes, opt.Today)
	}
	return nil
}

func fromTable(problems ...roster.Problem) (out Problems) {
	for _, p := range problems {
		field := p.Column
		if p.Sheet != "" && field == "" {
			field = "sheet " + p.Sheet
		}
		out = append(out, Problem{Line: p.Line, Field: field, Code: p.Code, Detail: p.Detail})
	}
	return out
}

func fromSheet(err sheet.Error) Problem {
	return Problem{Line: err.Line, Field: err.Field, Code: err.Code, Detail: err.Detail}
}

func (l *List) isPublished() bool { return len(l.rows) > 0 && l.rows[0].IsPublished() }

func (l *List) hasColumn(fields ...roster.Field) bool {
	return slices.ContainsFunc(l.Columns, func(c roster.Column) bool { return slices.Contains(fields, c.Field) })
}

// requireFields asks for the required fields that neither the file nor Options.Set has.
func (l *List) requireFields(opt *Options, fields ...string) {
	l.Missing = append(l.Missing, watchlist.Filter(fields, func(field string) bool { return opt.Set[field] == "" })...)
	if l.Missing != nil {
		l.Question = &Problem{Code: CodeFieldsMissing, Detail: "the file does not say " + strings.Join(l.Missing, ", ") + ": " +
			"set each for all lines"}
	}
}

func (l *List) sortFindings() {
	refused := watchlist.NewSetBy(l.Problems, func(p Problem) int { return p.Line })
	l.Warnings = slices.DeleteFunc(l.Warnings, func(p Problem) bool { return p.Line > 0 && refused[p.Line] && p.Code != "dates_swapped" })
	SortByLine(l.Problems)
	SortByLine(l.Warnings)
}

// SortByLine puts problems into the order in which people read a report.
func SortByLine(problems []Problem) {
	slices.SortStableFunc(problems, func(a, b Problem) int { return a.Line - b.Line })
}

// stopWhenDone ends a sequence with context.Canceled once done is closed.
func stopWhenDone[R any](records iter.Seq2[*R, error], done <-chan struct{}) iter.Seq2[*R, error] {
	return func(yield func(*R, error) bool) {
		for rec, err := range records {
			if !yield(rec, cmp.Or(sheet.CheckCancelled(done), err)) {
				return
			}
		}
	}
}

// CheckLines counts the lines of a file, collects their problems, and returns the records in which check finds none.
// An error that is no Problems ends it.
func CheckLines[R any](records iter.Seq2[*R, error], lines *int, problems *[]Problem, check func(*R) []Problem) (good []*R, _ error) {
	*problems = []Problem{} // never null in JSON
	for rec, err := range records {
		*lines++
		var bad Problems
		if err == nil {
			bad = check(rec)
		} else if !errors.As(err, &bad) {
			return nil, err
		}
		if *problems = append(*problems, bad...); err == nil && len(bad) == 0 {
			good = append(good, rec)
		}
	}
	return good, nil
}
