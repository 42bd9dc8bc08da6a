package account

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/plaintext"
	"vigie/watchlist/sheet"
)

const (
	maxRows      = 10_000
	maxTitles    = 20
	maxStaffName = 80
)

// StaffSheet is a staff sheet as it was read.
type StaffSheet struct {
	Problems []StaffProblem
	// Unread has the headers of the columns that are not used.
	Unread []string
	// Choices has the names of a workbook's sheets that hold staff.
	Choices []string

	name    string
	heads   []string
	columns map[field]int
	people  []person
}

// person is one row. An empty value leaves the account's as it is.
type person struct {
	line                       int
	login, name, post, service string
	role                       watchlist.Role
	isActive, isGone, renews   bool
}

// ReadStaffSheet reads a file in any format of package sheet. name chooses among several sheets, and may be "".
func ReadStaffSheet(ctx context.Context, file []byte, name string) (*StaffSheet, error) {
	book, err := sheet.Load(file, sheet.Limits{Rows: maxRows, Done: ctx.Done()})
	if err != nil {
		return nil, err
	}
	s := &StaffSheet{}
	var chosen []sheet.Sheet
	for _, table := range book.Sheets {
		if table.Hidden || findHeaders(table.Rows) < 0 {
			continue
		}
		s.Choices = append(s.Choices, table.Name)
		if name == "" || name == table.Name {
			chosen = append(chosen, table)
		}
	}
	switch {
	case len(s.Choices) == 0:
		s.report(0, "", "no_headers")
	case len(chosen) != 1:
		s.report(0, "", "which_sheet")
	default:
		s.readTable(&chosen[0])
	}
	return s, nil
}

// findHeaders returns the index of the row with the headers, or -1.
func findHeaders(rows []sheet.Row) int {
	return slices.IndexFunc(rows[:min(len(rows), maxTitles)], func(row sheet.Row) bool {
		columns, _ := findColumns(row.Cells)
		_, hasLogin := columns[fieldLogin]
		return hasLogin && len(columns) > 1
	})
}

// findColumns returns the column of each field, and the headers that repeat a field.
func findColumns(heads []string) (columns map[field]int, repeated []string) {
	columns = map[field]int{}
	isTaken := map[int]bool{}
	for f, groups := range headers {
		for _, group := range groups {
			isFound := false
			for i, head := range heads {
				if isTaken[i] || !group.has(head) {
					continue
				}
				if isFound {
					repeated = append(repeated, head)
				}
				columns[field(f)], isTaken[i], isFound = i, true, true
			}
			if isFound {
				break
			}
		}
	}
	return columns, repeated
}

func (s *StaffSheet) readTable(table *sheet.Sheet) {
	at := findHeaders(table.Rows)
	s.name, s.heads = table.Name, table.Rows[at].Cells
	var repeated []string
	if s.columns, repeated = findColumns(s.heads); len(repeated) > 0 {
		s.report(table.Rows[at].Line, repeated[0], "column_twice")
		return
	}
	s.Unread = s.listUnread(s.heads)
	for _, row := range table.Fit(table.Rows[at+1:], len(s.heads)) {
		if broken, ok := errors.AsType[sheet.Error](row.Err); ok {
			s.Problems = append(s.Problems, StaffProblem{Line: broken.Line, Code: "row", Detail: broken.Detail})
		} else if !slices.Equal(row.Cells, s.heads) { // Printed tables repeat their headers on each page.
			s.readRow(&row)
		}
	}
}

// listUnread returns the filled cells that belong to no field.
func (s *StaffSheet) listUnread(cells []string) []string {
	cells = slices.Clone(cells)
	for _, at := range s.columns {
		cells[at] = ""
	}
	return slices.DeleteFunc(cells, func(text string) bool { return text == "" })
}

// readCell returns a field's cell, or "" if the column is missing or the cell holds a dash.
func (s *StaffSheet) readCell(cells []string, f field) string {
	at, ok := s.columns[f]
	if !ok || strings.Trim(cells[at], "-–—") == "" {
		return ""
	}
	return cells[at]
}

func (s *StaffSheet) reportCell(line int, f field, code string) {
	s.report(line, s.readCell(s.heads, f), code)
}

// roundedNumber matches what a spreadsheet makes of a long staff number.
var roundedNumber = lazyregexp.New(`^[0-9.]+e\+[0-9]+$`)

func (s *StaffSheet) readRow(row *sheet.Row) {
	before := len(s.Problems)
	p := person{line: row.Line, post: s.readCell(row.Cells, fieldPost), service: s.readCell(row.Cells, fieldService)}
	var err error
	if p.login, err = ParseLogin(s.readCell(row.Cells, fieldLogin)); err != nil || roundedNumber.MatchString(p.login) {
		s.reportCell(row.Line, fieldLogin, "login")
	}
	p.name = s.readName(row)
	p.isActive, p.isGone = s.readStatus(row)
	if !p.isGone {
		p.role = s.readRole(row)
		p.renews, _ = s.readFlag(row, fieldRenew)
		remarks := slices.Concat(s.listUnread(row.Cells), row.Notes, []string{s.name})
		if row.Hidden || len(row.Struck) > 0 {
			s.report(row.Line, "", "struck")
		} else if !p.isActive && slices.ContainsFunc(remarks, goneWords.occurIn) {
			s.report(row.Line, "", "remark")
		}
	}
	if len(s.Problems) == before {
		s.people = append(s.people, p)
	}
}

func (s *StaffSheet) readName(row *sheet.Row) string {
	given, name := s.readCell(row.Cells, fieldGiven), s.readCell(row.Cells, fieldName)
	full := norm.NFC.String(strings.Join(strings.Fields(given+" "+name), " "))
	isDamaged := sheet.Failed(given) || sheet.Failed(name) || sheet.Misread(full) || strings.ContainsFunc(full, plaintext.IsControl)
	if isDamaged || strings.ContainsAny(full, "()") || utf8.RuneCountInString(full) > maxStaffName {
		s.reportCell(row.Line, fieldName, "name")
	}
	if cell.EmptyName(full) {
		return ""
	}
	return full
}

func (s *StaffSheet) readRole(row *sheet.Row) watchlist.Role {
	text := s.readCell(row.Cells, fieldRole)
	for role, words := range roleWords {
		if words.has(text) && !strings.Contains(text, "?") {
			return role
		}
	}
	if text != "" {
		s.reportCell(row.Line, fieldRole, "role")
	}
	return ""
}

// readStatus reads the columns that say whether a person serves. Both results are false if they say nothing.
func (s *StaffSheet) readStatus(row *sheet.Row) (isActive, isGone bool) {
	text := s.readCell(row.Cells, fieldStatus)
	isActive, isGone = activeWords.has(text), goneWords.has(text)
	isUnknown := text != "" && !isActive && !isGone
	isDoubted := strings.Contains(text, "?")
	active, inactive := s.readFlag(row, fieldActive)
	disabled, enabled := s.readFlag(row, fieldDisabled)
	isActive = isActive || active || enabled
	isGone = isGone || inactive || disabled
	isContradictory := isActive && isGone
	at, hasColumn := s.columns[fieldStatus]
	isTakenBack := isGone && hasColumn && slices.Equal(row.Struck, []int{at})
	if isUnknown || isDoubted || isTakenBack || isContradictory {
		s.reportCell(row.Line, fieldStatus, "status")
	}
	return isActive, isGone
}

// readFlag reads a cell that says yes, no or nothing.
func (s *StaffSheet) readFlag(row *sheet.Row, f field) (yes, no bool) {
	text := s.readCell(row.Cells, f)
	yes, ok := readYes(text)
	if !ok && text != "" {
		s.reportCell(row.Line, f, "yes_or_no")
	}
	return yes, ok && !yes
}

// computeDigest identifies what the sheet says, whatever its format and the order of its rows.
func (s *StaffSheet) computeDigest() string {
	var rows []string
	for _, p := range s.people {
		p.line = 0
		rows = append(rows, fmt.Sprintf("%+v", p))
	}
	slices.Sort(rows)
	return watchlist.Digest([]byte(strings.Join(rows, "\n")))[:16]
}
