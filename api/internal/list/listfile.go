package list

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

const (
	// maxListBytes is the size of the largest list that a node reads. The CLI reads larger ones itself.
	maxListBytes = 32 << 20
	// reportYears is how long a report counts when its list does not say.
	reportYears = 10
)

// ReadList reads an uploaded list and returns its lines, without writing anything.
func (h *Importer) ReadList(ctx context.Context, req gen.ReadListRequestObject) (gen.ReadListResponseObject, error) {
	in := req.Body
	var kind roster.Kind
	var edition *listfile.Edition
	err := h.Scheduler.Run(ctx, request.LongJobs, func() (err error) {
		kind, edition, err = h.readList(ctx, in)
		return err
	})
	var problem listfile.Problem
	switch {
	case errors.As(err, new(sheet.TooLargeError)):
		return nil, request.FailField("list_too_large", "/file", "too_long", err.Error())
	case errors.As(err, &problem):
		return nil, request.FailField("list_unreadable", "/file", cmp.Or(problem.Code, "file_unreadable"), problem.Error())
	case err != nil:
		return nil, err
	}
	read := edition.List
	gone, err := h.linkImported(ctx, read)
	if err != nil {
		return nil, err
	}
	if err := h.Editor.Warrants.addToGone(request.CallOf(ctx), gone); err != nil {
		return nil, err
	}
	var known client.Recognition
	if kind == roster.Entries && read.SourceFormat() == "" && len(in.Rejected) == 0 {
		if known, err = h.recognise(ctx, read.Identities(), nameSource(edition), read.IsExcerpt() || read.Question != nil); err != nil {
			return nil, err
		}
		read.ApplyMatches(wire.Map(known.Matches, func(m client.ListMatch) listfile.Match { return listfile.Match(m) }))
	}
	read.CompletePlan()
	out := client.ListReading{
		Gone: append(gone, known.Gone...), Unchosen: read.Unchosen, Stale: known.Stale, Sources: known.Sources,
		Plan: wire.Map(read.Plan, stepOut), Holds: wire.Map(read.Holds, holdOut),
		Format: read.Format, Encoding: read.Encoding, Separator: read.Separator, Sheets: read.Sheets, Missing: read.Missing,
		Count:  read.Lines,
		Fields: wire.CastAll[string](kind.Fields()), Columns: wire.Map(read.Columns, listColumnOut),
		Problems: wire.Map(read.Problems, listProblemOut), Warnings: wire.Map(read.Warnings, listProblemOut),
		Skipped: wire.Map(read.Skipped, listProblemOut), Lines: []client.ListLine{},
	}
	if err := h.nameStoredPersons(ctx, read.Plan, out.Plan); err != nil {
		return nil, err
	}
	if kind == roster.Entries {
		if err := h.concludeReading(ctx, edition, in.Refused, &out); err != nil {
			return nil, err
		}
	}
	for i, p := range read.Problems {
		out.Problems[i].Cell = read.FindUnknownWord(p)
	}
	for i, c := range read.Columns {
		out.Columns[i].Kept = read.IsKept(c)
	}
	switch {
	case read.Question != nil:
		out.Question = listProblemOut(*read.Question)
	case len(in.Rejected) > 0:
		out.RejectedRows, err = read.RejectedRows(wire.Map(in.Rejected, func(p client.ListProblem) listfile.Problem {
			return listfile.Problem{Line: p.Line, Field: p.Field, Detail: p.Detail}
		}))
	default:
		out.Lines = append(wire.Map(read.Records, entryLineOut), wire.Map(read.Reports, reportLineOut)...)
	}
	return gen.ReadList200JSONResponse(out), err
}

// nameSource returns the office's list of which a file is an edition, or "".
func nameSource(e *listfile.Edition) string {
	if e.Name == listfile.ListOfIDs {
		return ""
	}
	return e.Name
}

// concludeReading settles who is gone, and says which list the file belongs to and what that is to remember.
func (h *Importer) concludeReading(ctx context.Context, e *listfile.Edition, refused []int, out *client.ListReading) error {
	departures := wire.Map(out.Gone, func(g client.GoneEntry) listfile.Departure {
		return listfile.Departure{Entry: watchlist.EntryID(g.EntryId), Name: g.Name, Reason: g.Reason, Kind: watchlist.EndKind(g.Kind)}
	})
	out.Withdrawal = client.WithdrawalPlan(e.DecideGone(departures))
	for i, d := range departures {
		out.Gone[i].Reason, out.Gone[i].Stated = d.Reason, d.IsStated
	}
	out.Source, out.Proposal = e.Name, client.ListProposal(e.Proposal)
	out.Settings = (*client.SourceSettings)(e.Conclude(departures, out.Withdrawal.ListSize, refused))
	if e.Name != listfile.ListOfIDs {
		out.Recalled = (*client.SourceSettings)(&e.Recalled)
	}
	sources, err := h.listSources(ctx)
	for _, source := range sources {
		if source.Name != listfile.ListOfIDs && !listfile.IsProposedName(source.Name) {
			out.Sources = append(out.Sources, source.Name)
		}
	}
	out.Sources = slices.Compact(slices.Sorted(slices.Values(out.Sources)))
	return err
}

func (h *Importer) readList(ctx context.Context, in *client.ListRequest) (roster.Kind, *listfile.Edition, error) {
	now := h.Now()
	if len(in.File) > maxListBytes {
		return 0, nil, sheet.TooLargeError{Detail: "the file has more than 32 MiB: split it, or use 'vigie import file'"}
	}
	opt := listfile.Options{Set: in.Set, Only: in.Only, All: in.All, Wanted: in.Wanted, Source: strings.TrimSpace(in.Source)}
	opt.Partial, opt.AllSheets, opt.FileName, opt.Done = in.Partial, in.AllSheets, in.FileName, ctx.Done()
	opt.Today, opt.Sheet, opt.Order, opt.Values = now, in.Sheet, cell.Order(in.DateOrder), in.Values
	opt.Columns = map[string]roster.Field{}
	for column, field := range in.Columns {
		opt.Columns[column] = roster.Field(field)
	}
	if len(in.PhotoFiles) > 0 {
		opt.Photos = listfile.NewPhotoIndex(in.PhotoFiles)
	}
	if in.Kind == "documents" {
		read, err := listfile.ReadReports(in.File, opt, now.UTC().AddDate(reportYears, 0, 0).Truncate(24*time.Hour))
		return roster.Documents, &listfile.Edition{List: read}, err
	}
	read, err := listfile.OpenEdition(in.File, opt, in.Forget, listfile.Lists{
		Propose: func(persons []listfile.Identity, stem string) (listfile.Proposal, error) {
			return h.proposeList(ctx, persons, stem)
		},
		Recall: func(name string) (listfile.SourceSettings, error) { return h.loadSource(ctx, name) },
	})
	return roster.Entries, read, err
}

func listProblemOut(p listfile.Problem) client.ListProblem {
	return client.ListProblem{Line: p.Line, Field: p.Field, Code: p.Code, Detail: p.Detail}
}

func listColumnOut(c roster.Column) client.ListColumn {
	return client.ListColumn{Column: c.Index, Header: c.Name(), Field: string(c.Field), DateOrder: string(c.Order), DateOrderBy: c.OrderBy}
}

func stepOut(s *listfile.Step) client.PlanStep {
	e := wire.EditableOut(s.Person)
	step := client.PlanStep{
		Line: s.Line, Row: listfile.RowOf(s.Line), Sheet: s.Sheet, Cells: s.Cells, Outcome: string(s.Outcome),
		Names: e.Names, Births: e.Births, Sex: e.Sex, Nationalities: e.Nationalities, Documents: e.Documents, Parents: e.Parents,
		Objects: e.Objects, Warnings: e.Warnings, Caveats: e.Caveats,
	}
	if s.Outcome == listfile.Add && s.Person.ID == "" {
		step.Action, step.ExpiresAt = e.Action, e.ExpiresAt
	}
	return step
}

func holdOut(h *listfile.Hold) client.ListHold {
	return client.ListHold{
		Id: h.ID, Code: h.Code, Column: h.Column, Text: h.Text, Detail: h.Detail, Lines: h.Lines,
		EntryId: h.Entry, EntryName: h.EntryName, OtherId: h.OtherID,
	}
}

func entryLineOut(r *listfile.Record) client.ListLine {
	if r.Review != nil {
		review := client.LineReview{
			Assessment: r.Assessment, End: client.EndKind(r.Review.End), ReviewBy: r.Review.Next, ExpiresAt: r.Review.Until,
		}
		review.Person = (*client.NamedPerson)(&r.Review.Person)
		return client.ListLine{Line: r.Line, Id: string(r.Entry.ID), Revision: int64(r.Entry.Revision), Review: &review}
	}
	line := client.ListLine{
		Line: r.Line, Id: string(r.Entry.ID), Source: wire.SourceOut(r.Entry.Source), Entry: wire.EditableOut(&r.Entry),
		PhotoFiles: r.Photos, Revision: int64(r.Entry.Revision), Update: (*client.LineUpdate)(r.Update),
	}
	if r.StatesDescription {
		watchlist.StateDescription(&line.Entry)
	}
	line.Entry.ExtensionAssessment = r.Assessment
	for _, picture := range r.Pictures {
		line.Entry.Faces = append(line.Entry.Faces, client.FaceInput{Photo: client.PhotoInput{Image: picture}})
	}
	return line
}

func reportLineOut(report *listfile.Report) client.ListLine {
	r := &report.Document
	line := client.ListLine{Line: report.Line, Fields: report.Fields, Report: client.ReportInput{
		Type: client.DocumentType(r.Type), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer),
		Status:   client.ReportStatus(r.Status),
		Reported: r.Reported.String(), Expiry: r.Expiry.String(), Reference: r.Reference, KeepUntil: wire.TimeAt(r.KeepUntil),
		ReleasableTo: wire.CastAll[client.Country](r.ReleasableTo), Specimen: r.Specimen,
	}}
	if line.Report.ReleasableTo == nil && slices.Contains(report.Fields, "releasable_to") {
		line.Report.ReleasableTo = []client.Country{} // An empty cell also counts for a caller that does not send the fields on.
	}
	return line
}

// ReadValues reads the texts of a form as an import would.
func (h *Importer) ReadValues(_ context.Context, req gen.ReadValuesRequestObject) (gen.ReadValuesResponseObject, error) {
	dates := cell.Dates{Order: cell.Order(req.Body.DateOrder), Today: h.LatestTime()}
	return gen.ReadValues200JSONResponse{Values: wire.Map(req.Body.Values, func(v client.TypedValue) client.ValueReading {
		out, err := readValue(v, dates)
		if err != nil {
			return client.ValueReading{Problem: client.FieldProblem{Code: err.Code, Detail: err.Detail}}
		}
		return out
	})}, nil
}

func readValue(v client.TypedValue, dates cell.Dates) (client.ValueReading, *cell.Error) {
	switch text := strings.TrimSpace(v.Text); v.Kind {
	case "birth":
		b, err := dates.ReadOneBirth(text)
		return client.ValueReading{Birth: wire.BirthOut(b)}, err
	case "countries":
		if code, err := cell.CountryCode(text); err == nil && code != "" {
			return client.ValueReading{Countries: []client.Country{string(code)}}, nil
		}
		countries, err := cell.Countries(text)
		return client.ValueReading{Countries: wire.CastAll[client.Country](countries)}, err
	case "document_number":
		documents, err := cell.Documents(text)
		if len(documents) > 1 {
			return client.ValueReading{}, &cell.Error{Code: "number_several", Detail: "two document numbers stand in one field: " +
				"give each its own"}
		} else if len(documents) == 0 {
			return client.ValueReading{}, err
		}
		return client.ValueReading{DocumentNumber: documents[0].Number, DocumentType: client.DocumentType(documents[0].Type)}, nil
	default:
		dates.Future = v.Kind == "future_date"
		d, err := dates.ReadDay(text)
		return client.ValueReading{Date: d.String()}, err
	}
}

// linkImported connects a list from another service with the entries that its earlier files made, and returns those whose
// persons it no longer has.
func (h *Importer) linkImported(ctx context.Context, read *listfile.List) ([]client.GoneEntry, error) {
	if read.SourceFormat() == "" || read.Question != nil {
		return nil, nil
	}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	c := request.CallOf(ctx)
	rows := listing.PickRows(h.Node.Imports.ListOwnGroups(h.Access.Owner(c)), func(g listing.Group) []*listing.Row {
		if !isFromSource(g[0], read.SourceFormat()) {
			return nil
		}
		return g
	})
	var earlier []listfile.Imported
	names := map[watchlist.EntryID]string{}
	for e, err := range h.Node.Imports.EachEntry(ctx, rows) {
		if err != nil {
			return nil, err
		}
		earlier = append(earlier, listfile.Imported{Entry: e.ID, Source: e.Source})
		names[e.ID] = listfile.IdentityOf(e).Name
	}
	known, err := h.recogniseForeign(ctx, read.ForeignIdentities(), read.SourceFormat())
	if err != nil {
		return nil, err
	}
	for _, part := range known.Merged {
		source := watchlist.Source{Format: string(part.Source.Format), List: part.Source.List, ID: part.Source.Id}
		earlier = append(earlier, listfile.Imported{Entry: watchlist.EntryID(part.EntryId), Source: source})
	}
	gone := read.Link(earlier)
	read.ApplyMatches(wire.Map(known.Matches, func(m client.ListMatch) listfile.Match { return listfile.Match(m) }))
	return wire.Map(gone, func(e listfile.Imported) client.GoneEntry {
		if len(c.Event.Entries) < request.MaxAudited {
			c.Event.Entries = append(c.Event.Entries, e.Entry)
		}
		return client.GoneEntry{
			EntryId: string(e.Entry), Name: names[e.Entry], Source: wire.SourceOut(e.Source), Reason: e.Reason(), Merged: e.IsShared,
		}
	}), nil
}
