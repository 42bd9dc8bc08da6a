package listfile

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/wanted"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

var (
	errNeverListed = &cell.Error{Code: "never_listed", Detail: "migrants, victims and witnesses are never listed: delete the row"}
	errOver        = &cell.Error{Code: "no_longer_wanted", Detail: "by its status the person is no longer wanted: delete the row, " +
		"or write active"}
)

// holdDetails explains the questions about a table's own words.
var holdDetails = map[string]string{
	"heading":        "the title, subtitle or sheet's name above the row is not known to mean that its persons are wanted",
	"file_name":      "by the name of the file, its persons may not be wanted",
	"label":          "this role or status is not known to mean that the person is wanted",
	"label_empty":    "the row has no role or status, while others in this column are not wanted",
	"remark":         "this may speak of an arrest, a death, a lifted measure, a victim or a child",
	"remark_unknown": "this remark is not understood: read whether the person is still wanted",
	"offence":        "this reason is not known as an offence to list: missing persons, migrants, victims and witnesses are never listed",
	"hidden":         "the row is hidden, which may be a filter left on, or the office's way to take a person off the list",
	"marked":         "by this column the person may not be wanted",
}

// documentEnd matches the folded words that, beside a document's number, are about the document and not about the search.
var documentEnd = lazyregexp.New(`\b(expir|an+ul|cancel|caduc|retir|revo|withdrawn|missing|found|retrouv)\w*`)

// documentColumns are the columns of document numbers.
var documentColumns = []roster.Field{
	roster.DocumentNumber, roster.Passport, roster.IdentityCard, roster.Residence, roster.Visa, roster.Licence,
}

// reviewer decides by a table's own words whether each of its persons is wanted.
type reviewer struct {
	list  *List
	today time.Time
	// kinds has, by name, the columns that fit no field, and those of roles and statuses.
	kinds map[string]wanted.Column
	// mixed has the columns in which a blank cell is doubtful, because others say who is wanted and who is not.
	mixed map[string]bool
	// ofDocuments has the columns of document numbers.
	ofDocuments map[string]bool
	// unread has the columns that look like document numbers or births, and fit no field.
	unread []string
	// fileNameSays is what the name of the file says against listing its persons.
	fileName     string
	fileNameSays wanted.Meaning
	// The readers remember their results, since most rows repeat the same words.
	readLabel, readTitle, readRemark, readAside, searchText, readCaseText, readOffence func(string) wanted.Meaning
}

func memoize(read func(string) wanted.Meaning) func(string) wanted.Meaning {
	known := map[string]wanted.Meaning{}
	return func(text string) wanted.Meaning {
		if bare := cell.DropLinks(text); bare != text {
			if text = bare; text == "" {
				return wanted.Neutral
			}
		}
		meaning, ok := known[text]
		if !ok {
			if meaning = read(text); len(known) < 10_000 {
				known[text] = meaning
			}
		}
		return meaning
	}
}

// readLabel is wanted.ReadLabel, which also knows the watchlist's own terms.
func readLabel(text string) wanted.Meaning {
	if status, _ := cell.Statuses.Read(text); status == watchlist.StatusActive {
		return wanted.Sought
	}
	meaning := wanted.ReadLabel(text)
	if meaning == wanted.Protected {
		meaning = wanted.ReadLabel(wanted.DropStreets(text))
	}
	if _, err := cell.Categories.Read(text); err == nil && meaning != wanted.Protected && !strings.Contains(text, "?") {
		return wanted.Offender
	}
	return meaning
}

func newReviewer(l *List, opt *Options) *reviewer {
	v := &reviewer{
		list: l, today: opt.Today, kinds: map[string]wanted.Column{}, mixed: map[string]bool{}, ofDocuments: map[string]bool{},
		readLabel: memoize(readLabel), readTitle: memoize(wanted.ReadTitle), readRemark: memoize(wanted.ReadRemark),
		searchText: memoize(wanted.SearchText), readCaseText: memoize(wanted.ReadCaseText), readOffence: memoize(wanted.ReadOffence),
		readAside: memoize(wanted.ReadAside),
	}
	if !l.isPublished() {
		v.fileName, v.fileNameSays = opt.FileName, wanted.ReadFileName(opt.FileName)
	}
	hasHeaders := slices.ContainsFunc(l.Columns, func(c roster.Column) bool { return c.Header != "" })
	for _, c := range l.Columns {
		v.ofDocuments[c.Name()] = slices.Contains(documentColumns, c.Field)
		if c.Field == roster.Category || c.Field == roster.Status {
			v.kinds[c.Name()] = wanted.Labels
		} else if c.Field == roster.Unused && !isReasonColumn(c.Header) {
			v.kinds[c.Name()] = wanted.ReadHeader(c.Header)
		}
		// For a publisher, this is the person's job. For an office, it may be custody.
		if c.Field == roster.Unused && l.isPublished() && strings.EqualFold(c.Header, "position") {
			v.kinds[c.Name()] = wanted.Details
		}
		// A column that somebody has filled beside the table's own, without a header, holds remarks.
		if c.Header == "" && c.Field == roster.Unused && hasHeaders {
			v.kinds[c.Name()] = wanted.Remarks
		}
	}
	v.findLabelColumns()
	return v
}

// listCells returns a row's cells in the columns of kinds, as the file has them. Leaving a column out does not unsay it.
func (v *reviewer) listCells(row *roster.Row) (texts []roster.Text) {
	if len(v.kinds) == 0 {
		return nil
	}
	for i, c := range row.Columns() {
		name := c.Name()
		if _, ok := v.kinds[name]; !ok {
			continue
		}
		first := len(texts)
		for part := range row.AllRows() {
			if i >= len(part.Cells) || part != row && part.Cells[i] == "" {
				continue
			}
			if text := (roster.Text{Column: name, Value: cell.DropLinks(part.Cells[i])}); !slices.Contains(texts[first:], text) {
				texts = append(texts, text)
			}
		}
	}
	return texts
}

func (v *reviewer) ask(s *Step, code string, text roster.Text, meaning wanted.Meaning) {
	if code == "remark" && meaning == wanted.Unknown {
		code = "remark_unknown"
	}
	if meaning >= wanted.Unknown {
		v.list.ask(s, Hold{Code: code, Column: text.Column, Text: text.Value, Detail: holdDetails[code]}, meaning == wanted.Over)
	}
}

// review asks what must be asked about a row. It returns the problem of a person who is not listed whatever the answers are.
func (v *reviewer) review(s *Step, row *roster.Row) error {
	err := v.reviewRow(s, row)
	if s.state.isClosed() {
		s.ending = v.readEnding(row)
	}
	return err
}

func (v *reviewer) reviewRow(s *Step, row *roster.Row) error {
	refuse := func(state rowState, column string, err *cell.Error) error {
		s.setState(state)
		return Problems{{Line: s.Line, Field: column, Code: err.Code, Detail: err.Detail}}
	}
	own := wanted.Neutral
	for _, text := range v.listCells(row) {
		if v.isStrayProtected(text) {
			return refuse(stateBarred, text.Column, errNeverListed)
		}
		switch meaning := v.reviewCell(s, row, text); meaning {
		case wanted.Protected:
			return refuse(stateClosed, text.Column, errNeverListed)
		case wanted.Over:
			return refuse(stateClosed, text.Column, errOver)
		case wanted.Offender, wanted.Sought:
			own = max(own, meaning)
		}
	}
	unknownTypes := row.ListUnknownTypes()
	for _, text := range unknownTypes {
		v.ask(s, "label", text, v.readLabel(text.Value))
	}
	for _, text := range slices.Concat(row.Remarks, unknownTypes) {
		if v.readLabel(text.Value) == wanted.Protected {
			return refuse(stateBarred, text.Column, errNeverListed)
		}
	}
	isVouched, protectedState := v.reviewHeadings(s, row, own)
	if protectedState != stateNew {
		return refuse(protectedState, "", errNeverListed)
	}
	v.reviewTexts(s, row, isVouched)
	v.reviewFileName(s, row, own)
	v.reviewUnreadColumns(s, row)
	if row.Hidden {
		v.list.askOfHidden(s)
	}
	for _, doubt := range row.Doubts {
		v.list.askOfPerson(s, doubt.Code, doubt.Detail, false)
		at := slices.IndexFunc(row.Columns(), func(c roster.Column) bool { return c.Name() == doubt.Column })
		if at >= 0 && at < len(row.Cells) {
			s.quote(doubt.Code, row.Cells[at])
		}
	}
	// An acquittal in plain words ends the person's entry while the row is pending. An arrest may be one of the past, and waits.
	if s.state.isHeld() && own != wanted.Sought && v.readEnding(row) == watchlist.EndLifted {
		s.ending = watchlist.EndLifted
	}
	return nil
}

// reviewFileName asks about an alarming name of the file, unless the table says better who the person is, whose role or status says own.
func (v *reviewer) reviewFileName(s *Step, row *roster.Row, own wanted.Meaning) {
	if v.fileNameSays == wanted.Neutral || own == wanted.Sought {
		return
	}
	isAccused := own == wanted.Offender || slices.ContainsFunc(row.Headings, func(h roster.Heading) bool {
		return h.Kind != "footer" && (v.readTitle(h.Text) == wanted.Offender || v.readTitle(h.Text) == wanted.Sought)
	})
	// A victim's row names an offence too, so that answers only a name which is merely doubtful.
	hasOffence := slices.ContainsFunc(row.Texts(roster.Offence), func(text roster.Text) bool {
		return v.readOffence(text.Value) < wanted.Unknown
	})
	if v.fileNameSays == wanted.Over || !isAccused && (v.fileNameSays == wanted.Protected || !hasOffence) {
		v.ask(s, "file_name", roster.Text{Value: v.fileName}, v.fileNameSays)
	}
}

// isStrayProtected reports whether a cell outside the columns of roles calls the person a victim. A longer address or trade is only
// asked about.
func (v *reviewer) isStrayProtected(text roster.Text) bool {
	kind := v.kinds[text.Column]
	isShortDetail := kind == wanted.Details && strings.Count(text.Value, " ") < 3
	return (kind == wanted.Other || kind == wanted.Reasons || isShortDetail) && v.readLabel(text.Value) == wanted.Protected
}

func (l *List) askOfHidden(s *Step) {
	l.ask(s, Hold{ID: makeHoldID("hidden rows"), Code: "hidden", Detail: holdDetails["hidden"]}, false)
}

// reviewTexts asks about the free text in a row's fields. isVouched tells that a role or heading calls the person wanted.
func (v *reviewer) reviewTexts(s *Step, row *roster.Row, isVouched bool) {
	for _, text := range row.Remarks {
		switch {
		case v.ofDocuments[text.Column]:
			v.ask(s, "remark", text, v.searchText(documentEnd.ReplaceAllString(cell.Fold(text.Value), "")))
		case text.Column == "": // This is the comment of a cell.
			v.ask(s, "remark", text, v.readRemark(text.Value))
		default:
			v.ask(s, "remark", text, v.readAside(text.Value))
		}
	}
	for _, text := range listRemarks(row) {
		v.ask(s, "remark", text, v.searchText(text.Value))
	}
	v.reviewReasons(s, row, isVouched)
	for _, field := range []roster.Field{roster.Action, roster.LegalBasis, roster.CaseReference, roster.Alias} {
		for _, text := range row.Texts(field) {
			v.ask(s, "remark", text, v.readCaseText(text.Value))
		}
	}
}

// reviewCell asks about a cell of listCells. It returns what the cell says if it is a role or status, and else Neutral.
func (v *reviewer) reviewCell(s *Step, row *roster.Row, text roster.Text) wanted.Meaning {
	kind, isEmpty := v.kinds[text.Column], cell.Empty(text.Value)
	yes, isTick := wanted.ReadTick(text.Value)
	if kind == wanted.Victims || kind == wanted.Endings {
		yes = yes || cell.IsMark(text.Value)
	}
	marked := roster.Text{Column: text.Column, Value: strings.TrimSpace(text.Column + " : " + text.Value)}
	switch {
	case kind == wanted.Labels && isEmpty && v.mixed[text.Column]:
		v.ask(s, "label_empty", marked, wanted.Unknown)
	case kind == wanted.Labels && !isEmpty:
		meaning := v.readLabel(text.Value)
		// Options.Values answers a question too, but it makes no victim a suspect.
		for _, replaced := range slices.Concat(row.Texts(roster.Category), row.Texts(roster.Status)) {
			if replaced.Column == text.Column && meaning != wanted.Protected {
				// The entry gets a status that is one of the watchlist's, so "suspendu" needs no question here.
				if meaning = v.readLabel(replaced.Value); isTerm(cell.Statuses, replaced.Value) && len(row.Texts(roster.Status)) > 0 {
					meaning = wanted.Sought
				}
			}
		}
		if meaning == wanted.Neutral && v.mixed[text.Column] {
			meaning = wanted.Unknown
		}
		v.ask(s, "label", text, meaning)
		return meaning
	case kind == wanted.Endings && (yes || !isTick && !isEmpty && v.readLabel(text.Value) != wanted.Sought):
		v.ask(s, "marked", roster.Text{Column: text.Column, Value: text.Column}, wanted.Doubtful)
	case kind == wanted.Victims && yes, kind == wanted.Searches && !yes && (isTick || isEmpty && v.mixed[text.Column]):
		v.ask(s, "marked", marked, wanted.Doubtful)
	case kind == wanted.Validity && v.hasPassed(text.Value):
		v.ask(s, "marked", marked, wanted.Doubtful)
	case kind == wanted.Validity && !isEmpty && v.list.isUnusedEnd(text.Column):
		id := makeHoldID("end " + text.Column)
		v.list.ask(s, Hold{ID: id, Code: "end_unread", Column: text.Column, Text: text.Column, Detail: detailEndUnread}, false)
	case kind == wanted.Remarks && !isEmpty:
		v.ask(s, "remark", text, v.readRemark(text.Value))
	case kind != wanted.Victims && kind != wanted.Reasons && !isEmpty:
		v.ask(s, "remark", text, v.searchText(text.Value))
	}
	return wanted.Neutral
}

// hasPassed reports whether a text is a date that lies in the past, in either order of day and month.
func (v *reviewer) hasPassed(text string) bool {
	return slices.ContainsFunc([]cell.Order{cell.DayFirst, cell.MonthFirst}, func(order cell.Order) bool {
		date, err := cell.Dates{Order: order, Today: v.today, Future: true}.Read(text)
		return err == nil && !date.IsZero() && date.Passed(v.today)
	})
}

// reviewHeadings asks about the texts around a row, whose role or status says own. It reports whether these or own call the person
// wanted. If they call the person a victim or migrant while nothing says otherwise, it returns the row's state, and else stateNew.
func (v *reviewer) reviewHeadings(s *Step, row *roster.Row, own wanted.Meaning) (isVouched bool, protectedState rowState) {
	isVouched, isVouchedNearby := own != wanted.Neutral, own != wanted.Neutral
	for _, h := range row.Headings {
		if meaning := v.readTitle(h.Text); h.Kind != "footer" && (meaning == wanted.Offender || meaning == wanted.Sought) {
			isVouched, isVouchedNearby = true, isVouchedNearby || h.Kind == "subtitle" || h.Kind == "header"
		}
	}
	for _, h := range row.Headings {
		meaning := v.readTitle(h.Text)
		// A letterhead can't be known word by word. A text that divides the persons into groups must be.
		isLetterhead := h.Kind == "title" || h.Kind == "sheet" && len(v.list.Sheets) < 2
		switch {
		case h.Kind == "footer":
			meaning = min(v.searchText(h.Text), wanted.Doubtful)
		case meaning == wanted.Protected && !isVouchedNearby && isLetterhead:
			return false, stateBarred // This is more likely the wrong file than the end of a whole list.
		case meaning == wanted.Protected && !isVouchedNearby:
			return false, stateClosed
		case meaning == wanted.Unknown && (isLetterhead && isVouched || own == wanted.Sought):
			continue
		case meaning == wanted.Over && (own == wanted.Sought || isLetterhead && isVouched):
			meaning = wanted.Doubtful
		}
		v.ask(s, "heading", roster.Text{Value: h.Text}, meaning)
	}
	return isVouched, stateNew
}

// reviewExportedRow asks about what an office has added to a row of an export, and keeps its remarks.
func (l *List) reviewExportedRow(s *Step) {
	table := l.exported
	at, found := slices.BinarySearchFunc(table.Body, s.Line, func(row sheet.Row, line int) int { return row.Line - line })
	if !found {
		return
	}
	row := table.Body[at]
	if s.Cells = row.Cells; len(row.Struck) > 0 {
		l.askOfPerson(s, "struck_through", "text is struck through: delete it, or remove the line through it", false)
	}
	if row.Hidden {
		l.askOfHidden(s)
	}
	remarks := slices.Clone(row.Notes)
	for i, header := range table.Headers[:min(len(table.Headers), len(row.Cells))] {
		if table.Fields[i] == "" && !cell.Empty(row.Cells[i]) && !isReasonColumn(header) {
			remarks = append(remarks, strings.TrimPrefix(header+" : "+row.Cells[i], " : "))
		}
	}
	for _, text := range remarks {
		header, value, _ := strings.Cut(text, " : ")
		if wanted.SearchText(text) != wanted.Neutral || wanted.ReadAside(cmp.Or(value, text)) != wanted.Neutral {
			l.ask(s, Hold{Code: "remark", Text: text, Detail: holdDetails["remark"]}, false)
		}
		if kind := wanted.ReadHeader(header); kind != wanted.Sensitive && kind != wanted.Victims {
			s.keptTexts = append(s.keptTexts, strings.Join(strings.Fields(text), " "))
		}
	}
}

// adultAge is the age of majority in the UN's protocol on trafficking in persons.
const adultAge = 18

// reviewAge holds a person who may be a child: on a smuggler's list, most children are passengers.
func (l *List) reviewAge(s *Step, today time.Time) {
	limit := today.AddDate(-adultAge, 0, 1)
	for _, b := range s.Person.Births {
		if !b.From.IsZero() && !b.From.Passed(limit) || !b.To.IsZero() && !b.To.Passed(limit) {
			l.askOfPerson(s, "child", "by the date of birth the person may be under 18", false)
			s.quote("child", cmp.Or(b.To, b.From).String())
			return
		}
	}
}
