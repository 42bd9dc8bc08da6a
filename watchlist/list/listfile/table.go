package listfile

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
)

// requiredFields are those that every entry has.
var requiredFields = []roster.Field{
	roster.Category, roster.Action, roster.LegalBasis, roster.Offence, roster.CaseReference, roster.Issued, roster.ExpiresAt,
}

// readEntryRows makes a record of each row of the table, or sets the Question.
func (l *List) readEntryRows(opt *Options) iter.Seq2[*Record, error] {
	review := newReviewer(l, opt)
	unused := map[roster.Field]bool{
		roster.Category: dropUnknownTerms(l, roster.Category, cell.Categories, opt),
		roster.Action:   dropUnknownTerms(l, roster.Action, cell.Actions, opt),
		roster.Status:   dropUnknownTerms(l, roster.Status, cell.Statuses, opt),
	}
	l.chooseKeptColumns(review.kinds)
	l.unreadNationalities = map[int]bool{}
	review.unread = l.findUnreadColumns(opt.Today)
	l.repeatedNames = l.findRepeatedNames(opt)
	var lacking []string
	for _, f := range requiredFields {
		// The day of issue is today unless the list says it.
		if f != roster.Issued && !l.hasColumn(f) {
			lacking = append(lacking, string(f))
		}
	}
	l.requireFields(opt, lacking...)
	return func(yield func(*Record, error) bool) {
		for i := range l.rows {
			if !yield(l.readEntryRow(&l.rows[i], unused, review, opt)) {
				return
			}
		}
	}
}

// chooseRows leaves out the persons whose identifiers do not fit Options.Only.
func (l *List) chooseRows(opt *Options) error {
	if len(opt.Only) == 0 {
		return nil
	}
	if !slices.ContainsFunc(l.rows, func(row roster.Row) bool { return row.ID() != "" }) {
		return errNoIDs
	}
	isChosen := newSelection(opt)
	l.unchosenNames = map[string]bool{}
	l.rows = slices.DeleteFunc(l.rows, func(row roster.Row) bool {
		if isChosen(row.ID()) {
			return false
		}
		l.Unchosen++
		for _, name := range row.Names {
			l.unchosenNames[makeNameKey(name.Full)] = true
		}
		return true
	})
	if len(l.rows) == 0 {
		l.Warnings = append(l.Warnings, Problem{Code: "nobody_chosen", Detail: "no id fits the pattern; * stands for any characters"})
	}
	return nil
}

var errNoIDs = Problem{Code: "only_foreign", Detail: "the file has no ids to choose by: name their column, as in --column 1=person_id, " +
	"or delete the other rows"}

// dropUnknownTerms reports whether no cell of a field's columns holds one of its terms, and then marks them as unused:
// "Situation" may as well be the family's.
func dropUnknownTerms[T ~string](l *List, field roster.Field, terms cell.Terms[T], opt *Options) bool {
	if slices.Contains(slices.Collect(maps.Values(opt.Columns)), field) {
		return false // the caller has said what the column is, and wants to hear of its unknown words
	}
	for i := range l.rows {
		for _, text := range l.rows[i].Texts(field) {
			if _, err := terms.Read(text.Value); err == nil {
				return false
			}
		}
	}
	for i := range l.Columns {
		if c := &l.Columns[i]; c.Field == field {
			c.Field = roster.Unused
		}
	}
	return true
}

func (l *List) readEntryRow(row *roster.Row, unused map[roster.Field]bool, review *reviewer, opt *Options) (*Record, error) {
	var unread []roster.Text
	v := &values{line: row.Line, found: fromTable(row.Problems...)}
	v.texts = func(field roster.Field) []roster.Text {
		return slices.DeleteFunc(row.Texts(field), func(text roster.Text) bool {
			// The review decides on a role or status that is no term. The entry then gets the default, if there is one.
			if field == roster.Status && !isTerm(cell.Statuses, text.Value) ||
				field == roster.Category && !isTerm(cell.Categories, text.Value) && opt.Set["category"] != "" {
				unread = append(unread, text)
				return true
			}
			return unused[field]
		})
	}
	r := v.readRecord(row)
	s := l.setPerson(row.Line, &r.Entry)
	s.Sheet, s.Cells, s.hasOwnCase = row.Sheet, row.Cells, r.Entry.CaseReference != ""
	if err := review.review(s, row); err != nil {
		r.Entry.CaseReference = cmp.Or(r.Entry.CaseReference, opt.Set["case_reference"]) // It tells which warrant has ended.
		return nil, err
	}
	if l.repeatedNames != nil {
		l.ask(s, *l.repeatedNames, false)
	}
	if len(row.Problems) > 0 && row.Problems[0].Column == "" {
		return nil, fromTable(row.Problems...)
	} else if len(v.found) > 0 {
		return nil, v.found
	}
	for _, text := range row.Texts(roster.Photo) {
		// Beside an embedded picture, the cell often says just "oui".
		if len(row.Pictures) == 0 && !saysWhetherPhoto.MatchString(cell.Fold(text.Value)) {
			r.Photos = slices.Concat(r.Photos, cell.Split(cell.DropLinks(text.Value)), cell.ListLinks(text.Value))
		}
	}
	if len(row.Nationalities) == 0 && len(row.Texts(roster.Nationality)) > 0 {
		l.unreadNationalities[row.Line] = true
	}
	s.dangerTexts = review.listDangerTexts(row)
	s.keptTexts, s.columns = l.listKeptTexts(row, unread), listReadColumns(row)
	l.Warnings = append(l.Warnings, fromTable(row.Warnings...)...)
	l.Warnings = append(l.Warnings, v.warnings...)
	l.warnOfMentions(row.Line, &r.Entry, l.listFreeTexts(row), opt.Today)
	return r, nil
}

func isTerm[T ~string](terms cell.Terms[T], text string) bool {
	_, err := terms.Read(text)
	return err == nil
}

var saysWhetherPhoto = lazyregexp.New(`^(oui|non|yes|no|sim|nao|ci.jointe?|voir .*|disponible|pas de photo|sans photo|no photo)$`)

// readReportRows makes a report of each row of the table, or sets the Question.
func (l *List) readReportRows(opt *Options) iter.Seq2[*Report, error] {
	var lacking []string
	if !l.hasColumn(roster.DocumentType) && l.hasColumn(roster.DocumentNumber) {
		lacking = append(lacking, "type")
	}
	for i, f := range []roster.Field{roster.DocumentIssuer, roster.Status, roster.Reported, roster.CaseReference} {
		if !l.hasColumn(f) {
			lacking = append(lacking, []string{"issuer", "status", "reported", "reference"}[i])
		}
	}
	l.requireFields(opt, lacking...)
	return func(yield func(*Report, error) bool) {
		for i := range l.rows {
			if !yield(readReportRow(&l.rows[i])) {
				return
			}
		}
	}
}

func readReportRow(row *roster.Row) (*Report, error) {
	v := &values{line: row.Line, texts: row.Texts, found: fromTable(row.Problems...)}
	if len(row.Problems) > 0 && row.Problems[0].Column == "" {
		return nil, v.found
	}
	r := &Report{Line: row.Line, columns: row.Columns()}
	v.readReport(&r.Document)
	if len(row.Documents) > 1 {
		v.addProblem("", &cell.Error{Code: "number_several", Detail: "the row has several document numbers: give each a row of its own"})
	}
	for _, text := range row.Texts(roster.NumberTo) {
		last, err := cell.Documents(text.Value)
		if v.addProblem(text.Column, err); len(last) > 1 {
			v.addProblem(text.Column, cell.ErrTwoNumbers)
		} else if len(last) == 1 {
			r.Document.NumberTo = last[0].Number
		}
	}
	if len(v.found) > 0 {
		return nil, v.found
	}
	d := row.Documents[0]
	r.Document.Type, r.Document.Number, r.Document.Issuer, r.Document.Expiry = d.Type, d.Number, d.Issuer, d.Expiry
	return r, nil
}
