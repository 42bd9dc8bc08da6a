package evalnames

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

// query is one line of the queries; an empty id is a person on no list.
type query struct{ name, id string }

// pair is one labelled pair.
type pair struct {
	a, b  string
	match bool
}

// readText gives the text of a file; errors name its line and hold nothing of it.
func readText(what string, r io.Reader) ([]byte, error) {
	b, err := io.ReadAll(r)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", what, err)
	}
	text, err := sheet.Text(b)
	return text, at(what, err)
}

// at says in which file an error of package sheet lies.
func at(what string, err error) error {
	if bad, ok := errors.AsType[sheet.Error](err); ok {
		return fmt.Errorf("%s line %d: %s", what, bad.Line, bad.Detail)
	}
	return err
}

// eachLine calls f with the fields of each line, as columns has them. Where headers name
// the first two of columns in another order, or with others, they say which field is
// which; so they do where they are not separated by tabs. Comments are left out: lines
// that begin with # and have no tab.
func eachLine(what string, columns []string, text []byte, f func(fields []string) error) error {
	head, lacks := sheet.Open(text, '\t', columns[:2]...)
	start := 0
	if head != nil && len(lacks) == 0 {
		if head.Comma() != '\t' || !usual(head.Heads, columns) {
			return eachRow(what, columns, head, f)
		}
		start = head.Line
	}
	n := 0
	for line := range bytes.Lines(text) {
		if n++; n <= start || len(bytes.TrimSpace(line)) == 0 || line[0] == '#' && !bytes.ContainsRune(line, '\t') {
			continue
		}
		fields := strings.Split(strings.TrimRight(string(line), "\r\n"), "\t")
		for i, x := range fields {
			if len(x) > 1 && x[0] == '"' && x[len(x)-1] == '"' { // as spreadsheets write names with a comma
				fields[i] = strings.ReplaceAll(x[1:len(x)-1], `""`, `"`)
			}
		}
		if err := f(fields); err != nil {
			return fmt.Errorf("%s line %d: %w", what, n, err)
		}
	}
	return nil
}

// usual reports whether headers are the first of columns, in their order.
func usual(heads, columns []string) bool {
	for i, h := range heads {
		if i >= len(columns) || !strings.EqualFold(h, columns[i]) {
			return false
		}
	}
	return true
}

// eachRow calls f with the cells of each row under the given columns.
func eachRow(what string, columns []string, t *sheet.Table, f func(fields []string) error) error {
	for {
		line, cells, err := t.Next()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return at(what, err)
		}
		fields := make([]string, len(columns))
		for i, c := range columns {
			if from, _ := t.Column(c); from >= 0 {
				fields[i] = cells[from]
			}
		}
		if err := f(fields); err != nil {
			return fmt.Errorf("%s line %d: %w", what, line, err)
		}
	}
}

// readTargets gathers the lines of each id into one entry, in file order. Tabs within a
// name count as spaces. Dates of birth that can't be read are counted and left out: a
// search by name does not need them.
func readTargets(r io.Reader) (list []*watchlist.Entry, unread int, err error) {
	text, err := readText("targets", r)
	if err != nil {
		return nil, 0, err
	}
	byID := map[string]*watchlist.Entry{}
	err = eachLine("targets", []string{"id", "name", "birth"}, text, func(f []string) error {
		id := strings.TrimSpace(f[0])
		if len(f) < 2 || id == "" {
			return errors.New("want id, name and birth, separated by tabs")
		}
		full, birth := f[1], ""
		if last := len(f) - 1; last > 1 {
			full, birth = strings.Join(f[1:last], " "), strings.TrimSpace(f[last])
		}
		e := byID[id]
		if e == nil {
			e = &watchlist.Entry{ID: watchlist.EntryID(id), Status: watchlist.StatusActive}
			byID[id] = e
			list = append(list, e)
		}
		kind := watchlist.NamePrimary
		if len(e.Names) > 0 {
			kind = watchlist.NameAlias
		}
		e.Names = append(e.Names, watchlist.Name{Kind: kind, Full: full})
		if birth == "" {
			return nil
		}
		d, err := watchlist.ParsePartialDate(birth)
		if err != nil {
			unread++
			return nil
		}
		e.Births = append(e.Births, watchlist.Birth{From: d})
		return nil
	})
	return list, unread, err
}

// commas matches queries of which each has its id, or nothing, behind a comma or semicolon.
var commas = regexp.MustCompile(`^(\s*|.*[,;][ "]*(\S*[0-9]\S*)?\s*)$`)

// readQueries reads names, each with the id behind its last tab. Without any tab they are
// names of persons on no list.
func readQueries(r io.Reader) ([]query, error) {
	text, err := readText("queries", r)
	if err != nil {
		return nil, err
	}
	var list []query
	err = eachLine("queries", []string{"name", "id"}, text, func(f []string) error {
		last := len(f) - 1
		if last == 0 {
			list = append(list, query{name: f[0]})
			return nil
		}
		list = append(list, query{name: strings.Join(f[:last], " "), id: strings.TrimSpace(f[last])})
		return nil
	})
	if err == nil && len(list) > 0 && !slices.ContainsFunc(list, func(q query) bool { return q.id != "" || !commas.MatchString(q.name) }) {
		return nil, errors.New("queries: names and ids are separated by tabs, or the first line is name,id or name;id")
	}
	return list, err
}

func readPairs(r io.Reader) ([]pair, error) {
	text, err := readText("pairs", r)
	if err != nil {
		return nil, err
	}
	wanted := []string{"name1", "name2", "is_match"}
	t, lacks := sheet.Open(text, ',', wanted...)
	if t == nil {
		return nil, errors.New("pairs: the file is empty; want a header with name1, name2 and is_match")
	}
	if len(lacks) > 0 {
		return nil, fmt.Errorf("pairs: the header has no column %s", lacks[0])
	}
	schema, _ := t.Column("schema")
	var list []pair
	err = eachRow("pairs", append(wanted, "schema"), t, func(f []string) error {
		if schema >= 0 && f[3] != "Person" {
			return nil
		}
		match, ok := sheet.Yes(f[2])
		if !ok {
			return errors.New("is_match is neither true nor false")
		}
		list = append(list, pair{a: f[0], b: f[1], match: match})
		return nil
	})
	return list, err
}
