package list

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
)

// This file is about the rows of a review sheet or an export, which carry the code of an entry.

// The most entries of a row's name, and of its case, that the row is compared with. A case of more persons singles nobody out.
const (
	maxRivalsByName = 256
	maxRivalsByCase = 32
)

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
		return w.listRivals(&row.Identity, stored)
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

// listRivals returns all versions of the owner's other entries that have a row's name or case.
func (h *Importer) listRivals(row *listfile.Identity, own *watchlist.Entry) (rivals []*watchlist.Entry, _ error) {
	byName, byCase := h.Reader.Node.Listing.ListRows(listing.ByName), h.Reader.Node.Listing.ListRows(listing.ByCase)
	rows := listing.FindByName(byName, row.Name)
	rows = rows[:min(len(rows), maxRivalsByName)]
	if ofCase := listing.FindByCase(byCase, row.CaseReference); len(ofCase) <= maxRivalsByCase {
		rows = slices.Concat(rows, ofCase)
	}
	for _, r := range rows {
		if r.ID == own.ID || !h.Access.SameOwner(r.Kind.Value().Origin, own.Origin) {
			continue
		}
		e, err := findEntry(h.Node.Registry, r.ID)
		if err != nil {
			return nil, err
		}
		if e == nil || e.End.Into == own.ID {
			continue
		}
		changes, err := h.Node.Registry.EntryChanges(e.ID)
		if err != nil {
			return nil, err
		}
		rivals = append(rivals, e)
		for _, c := range changes {
			if c.Before != nil {
				rivals = append(rivals, c.Before)
			}
		}
	}
	return rivals, nil
}

// nameStoredPersons gives each step that has the code of one of the caller's entries the names and births of that entry.
func (h *Importer) nameStoredPersons(ctx context.Context, steps []*listfile.Step, out []client.PlanStep) error {
	c := request.CallOf(ctx)
	for i, s := range steps {
		if s.Person.Revision == 0 {
			continue
		}
		e, err := findEntry(h.Node.Registry, s.Person.ID)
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
