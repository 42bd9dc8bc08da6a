package list

import (
	"cmp"
	"context"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
)

// This file is about the rows of a review sheet or an export, which carry the code of an entry.

// checkCodedPerson refuses a line that is about somebody else than the caller's entry of its code, and notes that entry's person for
// the result.
func (w *lineWriter) checkCodedPerson(
	ctx context.Context, line *client.ImportLine, stored *watchlist.Entry, changes []watchlist.EntryChange,
) error {
	id := listfile.IdentityOf(stored)
	w.persons[line.Line] = &client.NamedPerson{Name: id.Name, Birth: id.Birth, CaseReference: id.CaseReference}
	row := edition.CodedRow{Identity: identifyLine(line), MayCorrect: line.Review == nil, Today: w.Now()}
	exported, _ := edition.FindExported(stored, changes, uint64(line.Revision))
	isOther, err := row.NamesAnother([]*watchlist.Entry{exported, stored}, func() ([]*watchlist.Entry, error) {
		return w.Node.Imports.ListRivals(&row.Identity, stored)
	})
	// Returning a sheet is no browsing, so the audit log names only the persons whom the caller did not know.
	if isOther || cell.Empty(row.Name) {
		request.CallOf(ctx).RecordDisclosed(stored.ID)
	}
	if err != nil || !isOther {
		return err
	}
	return request.FailField("invalid", "", listfile.CodeOtherPerson, "the row has the code of entry "+string(stored.ID)+
		", but not its name, birth and case: take the row from a new sheet, or to change who the person is, edit the entry itself")
}

// identifyLine returns what a line says of its person.
func identifyLine(line *client.ImportLine) listfile.Identity {
	if line.Review != nil {
		p := cmp.Or(line.Review.Person, &client.NamedPerson{})
		return listfile.Identity{Name: p.Name, Birth: p.Birth, CaseReference: p.CaseReference}
	}
	in := &line.Entry
	id := listfile.Identity{CaseReference: in.CaseReference, Father: in.Parents.Father, Mother: in.Parents.Mother}
	if len(in.Names) > 0 {
		id.Name = cmp.Or(in.Names[0].Full, strings.TrimSpace(in.Names[0].Given+" "+in.Names[0].Surname))
	}
	if len(in.Births) > 0 {
		id.Birth = in.Births[0].Date
	}
	id.Documents = wire.Map(in.Documents, func(d client.Document) string { return d.Number })
	return id
}

// nameStoredPersons gives each step that has the code of one of the caller's entries the names and births of that entry.
func (h *Importer) nameStoredPersons(ctx context.Context, steps []*listfile.Step, out []client.PlanStep) error {
	c := request.CallOf(ctx)
	for i, s := range steps {
		if s.Person.Revision == 0 {
			continue
		}
		e, err := h.Node.Registry.FindEntry(s.Person.ID)
		if err != nil {
			return err
		}
		if e == nil || h.Access.CheckOwner(c, e.Origin) != nil {
			continue
		}
		if listfile.IdentityOf(e).Name != listfile.IdentityOf(s.Person).Name {
			c.RecordDisclosed(e.ID)
		}
		stored := wire.EditableOut(e)
		out[i].Names, out[i].Births = stored.Names, stored.Births
	}
	return nil
}
