package account

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/sheet"
)

// passwordFile is the workbook that takes the one-time passwords of an import. Its cells are text, so none runs as a formula.
type passwordFile struct {
	// path is "" for none.
	path string
	// isSaved tells that the file has all passwords so far.
	isSaved bool
}

// create makes the file before the first password is drawn, if the plan has any.
func (p *passwordFile) create(plan []client.StaffChange) error {
	if p.path == "" || !slices.ContainsFunc(plan, func(c client.StaffChange) bool { return c.NewPassword }) {
		p.path = ""
		return nil
	}
	if !strings.EqualFold(filepath.Ext(p.path), ".xlsx") {
		return cli.Usagef("--passwords: the file is a workbook, so end its name with .xlsx. Nothing was written")
	}
	f, err := os.OpenFile(p.path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return hint.Wrap(fmt.Errorf("--passwords: %w", err), "Nothing was written. Name a new file: an old one may hold unused passwords.")
	}
	return f.Close()
}

func (p *passwordFile) save(done []client.StaffChange) error {
	if p.path == "" {
		return nil
	}
	book, err := sheet.WriteXLSX(listPasswordRows(done))
	if err == nil {
		err = cli.WriteSecret(p.path, book)
	}
	p.isSaved = err == nil
	return err
}

// listPasswordRows returns the headers and a row for each password, by post.
func listPasswordRows(done []client.StaffChange) []sheet.Row {
	rows := []sheet.Row{{Cells: []string{"Post", "Name", "Login", "One-time password"}}}
	for _, c := range done {
		if c.OneTimePassword != "" {
			rows = append(rows, sheet.Row{Cells: []string{c.Post, c.FullName, c.Login, c.OneTimePassword}})
		}
	}
	slices.SortFunc(rows[1:], func(a, b sheet.Row) int { return slices.Compare(a.Cells, b.Cells) })
	return rows
}
