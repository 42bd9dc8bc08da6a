package listfile

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/field"
	"vigie/watchlist/roster"
)

// EndNotice is how near an end date must be for an edition not to rely on it.
const EndNotice = 90 * 24 * time.Hour

// passingKeys are the keys of Options.Set that speak of one edition or of its persons, and are not remembered.
var passingKeys = []string{"issued", "review_by", "facts", "assessments", field.Assessment}

// SourceSettings say how the editions of a named list are read. They are the contract's SourceSettings.
type SourceSettings struct {
	All       bool
	AllSheets bool
	// Answers say who is wanted, by the keys of watchlist.MakeAnswerKey.
	Answers   map[string]bool
	Columns   map[string]string
	DateOrder string
	// HeadersDigest stands for the headers under which the numbers in Columns hold.
	HeadersDigest string
	Only          []string
	Set           map[string]string
	Sheets        []string
	// SheetsDigest stands for the sheets among which Sheets or AllSheets chose.
	SheetsDigest string
	// Unfinished is what the list's imports have left to decide; see ReadUnfinished.
	Unfinished string
	Values     map[string]string
}

// Edition is a file that was read with what its source remembers.
type Edition struct {
	*List
	// Name is that of the list, or ListOfIDs. Proposal is zero unless the node has chosen the list. OpenEdition sets both.
	Name     string
	Proposal Proposal
	// Recalled are the remembered settings that were used.
	Recalled SourceSettings
	// options are those that were given, with Recalled.
	options Options
	// remembered is all that the list remembers.
	remembered SourceSettings
}

// ReadEdition is ReadEntries with remembered settings for what the options leave open.
func ReadEdition(file []byte, opt Options, remembered SourceSettings) (*Edition, error) {
	e := &Edition{Recalled: recall(remembered, &opt)}
	e.options = addRecalled(opt, &e.Recalled)
	var err error
	e.List, err = ReadEntries(file, e.options)
	hasOtherSheets := err != nil || digestTexts(e.Sheets) != remembered.SheetsDigest
	choosesSheets := len(e.Recalled.Sheets) > 0 || e.Recalled.AllSheets
	if choosesSheets && hasOtherSheets {
		// Last month's sheet may still be there, beside this month's.
		remembered.Sheets, remembered.AllSheets = nil, false
		return ReadEdition(file, opt, remembered)
	}
	if problem, ok := errors.AsType[Problem](err); ok && len(e.Recalled.Columns)+len(e.Recalled.Only) > 0 {
		problem.Detail += " (the list remembers columns or filters: if they no longer fit, forget its settings)"
		return e, problem
	}
	if err != nil || len(e.Columns) == 0 {
		return e, err
	}
	columns := maps.Clone(e.Recalled.Columns)
	for given := range opt.Columns {
		maps.DeleteFunc(columns, func(key, _ string) bool { return cell.Fold(key) == cell.Fold(e.nameColumn(given)) })
	}
	if len(columns) < len(e.Recalled.Columns) {
		// A column that is remembered by its header was given by its number.
		remembered.Columns = columns
		return ReadEdition(file, opt, remembered)
	}
	if slices.ContainsFunc(slices.Collect(maps.Keys(columns)), isColumnNumber) && e.digestHeaders() != remembered.HeadersDigest {
		return e, Problem{Field: "columns", Code: "source_columns_moved", Detail: "the list remembers columns by their numbers, and this " +
			"file has other headers: name those columns again, or forget the list's settings"}
	}
	return e, nil
}

// recall returns the remembered settings that still hold and that the options do not replace.
func recall(s SourceSettings, opt *Options) SourceSettings {
	s.Set, s.Columns, s.Values = dropGiven(s.Set, opt.Set), dropGiven(s.Columns, opt.Columns), dropGiven(s.Values, opt.Values)
	s.Unfinished = ""
	end, err := time.Parse(time.RFC3339, s.Set["expires_at"])
	if err != nil || end.Before(opt.Today.Add(EndNotice)) {
		delete(s.Set, "expires_at")
	}
	if opt.Order != cell.UnknownOrder {
		s.DateOrder = ""
	}
	if opt.Sheet != "" || opt.AllSheets {
		s.Sheets, s.AllSheets = nil, false
	}
	if len(opt.Only) > 0 || opt.All {
		s.Only, s.All = nil, false
	}
	return s
}

func dropGiven[V any](remembered map[string]string, given map[string]V) map[string]string {
	left := maps.Clone(remembered)
	for key := range given {
		maps.DeleteFunc(left, func(old, _ string) bool { return cell.Fold(old) == cell.Fold(key) })
	}
	return left
}

func joinMaps[V any](a, b map[string]V) map[string]V {
	joined := map[string]V{}
	maps.Copy(joined, a)
	maps.Copy(joined, b)
	return joined
}

func addRecalled(opt Options, s *SourceSettings) Options {
	opt.Set, opt.Values = joinMaps(s.Set, opt.Set), joinMaps(s.Values, opt.Values)
	opt.Wanted = joinMaps(readKeptAnswers(s.Answers), opt.Wanted)
	opt.Columns = joinMaps(nil, opt.Columns)
	for column, name := range s.Columns {
		opt.Columns[column] = roster.Field(name)
	}
	opt.Order = cmp.Or(opt.Order, cell.Order(s.DateOrder))
	opt.Only, opt.All = orList(opt.Only, s.Only), opt.All || s.All
	opt.AllSheets = opt.AllSheets || s.AllSheets
	if len(s.Sheets) > 0 {
		opt.Sheet, opt.Sheets = s.Sheets[0], s.Sheets[1:]
	}
	return opt
}

// MakeSettings returns what the source is to remember once the edition is written, or nil if it keeps what it has. Call it after
// ApplyMatches, which asks questions too.
func (e *Edition) MakeSettings() *SourceSettings {
	opt := &e.options
	defaults, err := readEntryDefaults(opt)
	if err != nil || NameList(opt.Source) == "" || e.Question != nil || e.IsExcerpt() {
		return nil
	}
	s := &SourceSettings{
		Set: maps.Clone(opt.Set), Columns: map[string]string{}, Values: opt.Values, DateOrder: string(opt.Order),
		Only: opt.Only, All: opt.All, AllSheets: opt.AllSheets, Answers: e.listKeptAnswers(),
		SheetsDigest: digestTexts(e.Sheets), HeadersDigest: e.digestHeaders(),
	}
	maps.DeleteFunc(s.Set, func(key, value string) bool { return value == "" || slices.Contains(passingKeys, key) })
	if defaults.Status == watchlist.StatusSuspended {
		delete(s.Set, "status") // It would suspend the whole list with each edition.
	}
	if defaults.ExpiresAt > 0 {
		s.Set["expires_at"] = time.UnixMilli(defaults.ExpiresAt).UTC().Format(time.RFC3339)
	}
	if opt.Sheet != "" {
		s.Sheets = append([]string{opt.Sheet}, opt.Sheets...)
	}
	for column, name := range opt.Columns {
		s.Columns[e.nameColumn(column)] = string(name)
	}
	return s
}

func isColumnNumber(key string) bool {
	_, err := strconv.Atoi(key)
	return err == nil
}

// nameColumn returns the header for a column's number, if both mean the same columns. It returns any other key as it is.
func (l *List) nameColumn(key string) string {
	hasNumber := func(c roster.Column) bool { return strconv.Itoa(c.Index) == key }
	at := slices.IndexFunc(l.Columns, hasNumber)
	if at < 0 {
		return key
	}
	header := l.Columns[at].Header
	differs := func(c roster.Column) bool { return hasNumber(c) != (cell.Fold(c.Header) == cell.Fold(header)) }
	if header == "" || isColumnNumber(header) || slices.ContainsFunc(l.Columns, differs) {
		return key
	}
	return header
}

func (l *List) digestHeaders() string {
	var headers []string
	for _, c := range l.Columns {
		if !isReasonColumn(c.Header) {
			headers = append(headers, strconv.Itoa(c.Index), c.Header)
		}
	}
	return digestTexts(headers)
}

func digestTexts(texts []string) string {
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", texts)))
}
