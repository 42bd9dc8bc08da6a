package list

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/roster"
)

// reading is the part of an import's report that says how the file was read.
type reading struct {
	Format    string             `json:"format"`
	IsExport  bool               `json:"export,omitempty"`
	Encoding  string             `json:"encoding,omitempty"`
	Separator string             `json:"separator,omitempty"`
	Columns   []readColumn       `json:"columns,omitempty"`
	Unused    []string           `json:"unused_columns,omitempty"`
	Skipped   []listfile.Problem `json:"skipped_lines,omitempty"`
	// The following concern another service's list. Updated and Unchanged count the persons that an earlier file brought, and
	// Gone lists those who have left it.
	Unchosen  int                 `json:"unchosen,omitempty"`
	NoPersons int                 `json:"not_persons,omitempty"`
	Updated   int                 `json:"updated,omitempty"`
	Unchanged int                 `json:"unchanged,omitempty"`
	Gone      []listfile.Imported `json:"gone,omitempty"`
	// List is the name of the file's list. Proposal is zero unless the node has chosen it.
	List     string              `json:"list,omitempty"`
	Proposal client.ListProposal `json:"proposal,omitzero"`
	// Remembered has the flags that the list's source has supplied.
	Remembered []string `json:"remembered,omitempty"`
	// Rejected is the path of the workbook with the rejected rows.
	Rejected string `json:"rejected_rows,omitempty"`
	// lacksPlace tells that the workbook could be written neither beside the list nor in the current folder.
	lacksPlace bool
}

type readColumn struct {
	Column      int          `json:"column"`
	Header      string       `json:"header"`
	Field       roster.Field `json:"field"`
	DateOrder   cell.Order   `json:"date_order,omitempty"`
	DateOrderBy string       `json:"date_order_by,omitempty"`
	// Kept tells that the cells of an unused column go into the facts.
	Kept bool `json:"kept,omitempty"`
}

func newReading(list *listfile.List) *reading {
	r := &reading{Format: list.Format, Encoding: list.Encoding, Separator: list.Separator, Skipped: list.Skipped}
	r.Unchosen, r.NoPersons, r.IsExport = list.Unchosen, list.NoPersons, list.IsExport()
	for _, c := range list.Columns {
		column := readColumn{c.Index, c.Name(), c.Field, c.Order, c.OrderBy, list.IsKept(c)}
		if slices.Contains(r.Columns, column) {
			continue // several sheets have the same columns
		}
		if r.Columns = append(r.Columns, column); c.Field == roster.Unused {
			r.Unused = append(r.Unused, c.Name())
		}
	}
	return r
}

func (r *reading) countUpdate(changed bool) {
	if changed {
		r.Updated++
	} else {
		r.Unchanged++
	}
}

var orderReasons = map[string]string{
	"option": "as --dates says", "values": "as its dates show", "header": "as its header says", "other_columns": "as in the other columns",
	"language": "by the list's language",
}

func (r *reading) write(w io.Writer) {
	if r == nil {
		return
	}
	if r.Separator != "" {
		cli.Rowf(w, "Read as text in %s, separated by %q.", r.Encoding, r.Separator)
	} else {
		cli.Rowf(w, "Read as %s.", r.Format)
	}
	if p := r.Proposal; p.Size > 0 {
		cli.Rowf(w, "It is an edition of the list %q: it has %d of its %d persons. --source NAME chooses another list.",
			p.Name, p.Common, p.Size)
	} else if p.Name != "" {
		cli.Rowf(w, "It begins the list %q. If it belongs to another, add --source NAME, and --partial for mere additions.", p.Name)
	}
	if len(r.Remembered) > 0 {
		cli.Rowf(w, "Remembered from the last edition (--forget drops it): %s", strings.Join(r.Remembered, " "))
	}
	if r.IsExport {
		cli.Row(w, "It is an export of Vigie, so its texts are taken as they stand.")
	}
	if r.Unchosen+r.NoPersons > 0 {
		cli.Rowf(w, "Left out: %d persons who were not chosen, and %d items that are no persons.", r.Unchosen, r.NoPersons)
	}
	for _, c := range r.Columns {
		read := strings.ReplaceAll(string(c.Field), "unused", "NOT USED")
		if c.Kept {
			read = "no field, kept among the facts"
		} else if c.DateOrderBy == "open" {
			read += ", day or month first? Say it with --dates day-first or --dates month-first"
		} else if c.DateOrder != "" {
			read += ", " + strings.ReplaceAll(string(c.DateOrder), "_", " ") + " " + orderReasons[c.DateOrderBy]
		}
		cli.Row(w, "  "+c.Header, read)
	}
	lines := watchlist.Map(r.Skipped, func(p listfile.Problem) string { return strconv.Itoa(p.Line) })
	if lines != nil {
		cli.Row(w, "Skipped as titles or footers: line "+strings.Join(lines, ", ")+".")
	}
}

// writeRemedies says how to answer the questions among the problems, and where the rejected rows are.
func (r *reading) writeRemedies(w io.Writer, problems []listfile.Problem) {
	if r == nil {
		return
	}
	if slices.ContainsFunc(problems, func(p listfile.Problem) bool { return p.Code == cell.CodeCountryAmbiguous }) {
		cli.Row(w, "Say what an ambiguous country means for all lines with --value, such as --value NIG=NER.")
	}
	if r.Updated+r.Unchanged > 0 && r.IsExport {
		cli.Rowf(w, "Of the entries that were on the list already, %d have changed and %d have not.", r.Updated, r.Unchanged)
	} else if r.Updated+r.Unchanged > 0 {
		cli.Rowf(w, "Of the persons that an earlier file brought, %d have changed and %d have not.", r.Updated, r.Unchanged)
	}
	if slices.ContainsFunc(problems, func(p listfile.Problem) bool { return strings.HasSuffix(p.Code, "_unknown") }) {
		cli.Row(w, "Say what an unknown word means for all lines with --value, such as --value 'Garder à vue=arrest'.")
	}
	if slices.ContainsFunc(problems, func(p listfile.Problem) bool { return p.Field == "/extension_assessment" }) {
		cli.Row(w, "A later date needs the assessment on which it rests: give it with --set extension_assessment=TEXT.")
	}
	if r.lacksPlace {
		cli.Row(w, "No file can be written here. To get the rejected rows as a workbook, add --rejects FILE.")
	}
	if r.Rejected != "" {
		cli.Row(w, "The rejected rows are in "+r.Rejected+", each with its reason. Correct them and import that file.")
	}
}

// saveRejected writes the rejected rows. It never replaces a file unless --rejects names it, since somebody may have begun
// to correct it.
func (r *reading) saveRejected(list *listfile.List, problems []listfile.Problem, input string, f *readFlags, dryRun bool) error {
	if dryRun && f.rejects == "" {
		return nil
	}
	workbook, err := list.RejectedRows(problems)
	if workbook == nil {
		return err
	}
	if f.rejects != "" {
		if filepath.Clean(f.rejects) == filepath.Clean(input) {
			return cli.Usagef("--rejects names the list itself: choose another file")
		}
		r.Rejected = f.rejects
		return os.WriteFile(f.rejects, workbook, 0o600)
	}
	stem := strings.TrimSuffix(input, filepath.Ext(input))
	if isPipe(input) {
		stem = "list"
	} else if !mayWriteIn(filepath.Dir(input)) {
		stem = filepath.Base(stem)
	}
	if r.lacksPlace = !mayWriteIn(filepath.Dir(stem)); r.lacksPlace {
		return nil
	}
	for n := 1; ; n++ {
		path := stem + ".rejected" + strings.TrimSuffix("-"+strconv.Itoa(n), "-1") + ".xlsx"
		file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if errors.Is(err, os.ErrExist) {
			continue
		} else if err != nil {
			return hint.Wrap(fmt.Errorf("write the rejected rows: %w", err), "Name another place with --rejects FILE.")
		}
		_, err = file.Write(workbook)
		r.Rejected = path
		return errors.Join(err, file.Close())
	}
}
