package list

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/listfile"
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
	remembered, sources, err := h.loadSource(ctx, in.Source)
	if err != nil {
		return nil, err
	}
	if in.Forget {
		remembered = listfile.SourceSettings{}
	}
	var kind roster.Kind
	var edition *listfile.Edition
	err = h.Scheduler.Run(ctx, request.LongJobs, func() (err error) {
		kind, edition, err = readList(ctx, in, remembered, h.Now())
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
	var known gen.Recognition
	if kind == roster.Entries && read.SourceFormat() == "" && len(in.Rejected) == 0 {
		if known, err = h.recognise(ctx, read.Identities(), in.Source, read.IsExcerpt() || read.Question != nil); err != nil {
			return nil, err
		}
		read.ApplyMatches(wire.Map(known.Matches, func(m gen.ListMatch) listfile.Match { return listfile.Match(m) }))
	}
	read.CompletePlan()
	out := gen.ListReading{
		Gone: append(gone, known.Gone...), Unchosen: read.Unchosen, Stale: known.Stale,
		Plan: wire.Map(read.Plan, stepOut), Holds: wire.Map(read.Holds, holdOut),
		Format: read.Format, Encoding: read.Encoding, Separator: read.Separator, Sheets: read.Sheets, Missing: read.Missing,
		Count:  read.Lines,
		Fields: wire.CastAll[string](kind.Fields()), Columns: wire.Map(read.Columns, listColumnOut),
		Problems: wire.Map(read.Problems, listProblemOut), Warnings: wire.Map(read.Warnings, listProblemOut),
		Skipped: wire.Map(read.Skipped, listProblemOut), Lines: []gen.ListLine{},
	}
	if err := h.nameStoredPersons(ctx, read.Plan, out.Plan); err != nil {
		return nil, err
	}
	out.Sources = slices.Compact(slices.Sorted(slices.Values(append(sources, known.Sources...))))
	out.Withdrawal = decideGone(read, out.Gone, in.Refused)
	if in.Source != "" {
		out.Recalled, out.Settings = (*gen.SourceSettings)(&edition.Recalled), (*gen.SourceSettings)(edition.MakeSettings())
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
		out.RejectedRows, err = read.RejectedRows(wire.Map(in.Rejected, func(p gen.ListProblem) listfile.Problem {
			return listfile.Problem{Line: p.Line, Field: p.Field, Detail: p.Detail}
		}))
	default:
		out.Lines = append(wire.Map(read.Records, entryLineOut), wire.Map(read.Reports, reportLineOut)...)
	}
	return gen.ReadList200JSONResponse(out), err
}

// decideGone settles the reasons of the entries that are gone.
func decideGone(read *listfile.List, gone []gen.GoneEntry, refused []int) gen.WithdrawalPlan {
	departures := wire.Map(gone, func(g gen.GoneEntry) listfile.Departure { return listfile.Departure{Name: g.Name, Reason: g.Reason} })
	plan := read.DecideGone(departures, refused)
	for i, d := range departures {
		gone[i].Reason, gone[i].Stated = d.Reason, d.IsStated
	}
	return gen.WithdrawalPlan(plan)
}

func readList(
	ctx context.Context, in *gen.ListRequest, remembered listfile.SourceSettings, now time.Time,
) (roster.Kind, *listfile.Edition, error) {
	if len(in.File) > maxListBytes {
		return 0, nil, sheet.TooLargeError{Detail: "the file has more than 32 MiB: split it, or use 'vigie import file'"}
	}
	opt := listfile.Options{Set: in.Set, Only: in.Only, All: in.All, Wanted: in.Wanted, Source: in.Source}
	opt.AllSheets, opt.FileName, opt.Done = in.AllSheets, in.FileName, ctx.Done()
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
	read, err := listfile.ReadEdition(in.File, opt, remembered)
	return roster.Entries, read, err
}

func listProblemOut(p listfile.Problem) gen.ListProblem {
	return gen.ListProblem{Line: p.Line, Field: p.Field, Code: p.Code, Detail: p.Detail}
}

func listColumnOut(c roster.Column) gen.ListColumn {
	return gen.ListColumn{Column: c.Index, Header: c.Name(), Field: string(c.Field), DateOrder: string(c.Order), DateOrderBy: c.OrderBy}
}

func stepOut(s *listfile.Step) gen.PlanStep {
	e := wire.EditableOut(s.Person)
	step := gen.PlanStep{
		Line: s.Line, Row: listfile.RowOf(s.Line), Sheet: s.Sheet, Cells: s.Cells, Outcome: string(s.Outcome),
		Names: e.Names, Births: e.Births, Sex: e.Sex, Nationalities: e.Nationalities, Documents: e.Documents, Parents: e.Parents,
		Objects: e.Objects,
	}
	if s.Outcome == listfile.Add && s.Person.ID == "" {
		step.Action, step.ExpiresAt = e.Action, e.ExpiresAt
	}
	return step
}

func holdOut(h *listfile.Hold) gen.ListHold {
	return gen.ListHold{
		Id: h.ID, Code: h.Code, Column: h.Column, Text: h.Text, Detail: h.Detail, Lines: h.Lines,
		EntryId: h.Entry, EntryName: h.EntryName, OtherId: h.OtherID,
	}
}

func entryLineOut(r *listfile.Record) gen.ListLine {
	if r.Review != nil {
		review := gen.LineReview{Assessment: r.Assessment, End: gen.EndKind(r.Review.End), ReviewBy: r.Review.Next, ExpiresAt: r.Review.Until}
		review.Person = (*gen.NamedPerson)(&r.Review.Person)
		return gen.ListLine{Line: r.Line, Id: string(r.Entry.ID), Revision: int64(r.Entry.Revision), Review: &review}
	}
	line := gen.ListLine{
		Line: r.Line, Id: string(r.Entry.ID), Source: wire.SourceOut(r.Entry.Source), Entry: wire.EditableOut(&r.Entry),
		PhotoFiles: r.Photos, Revision: int64(r.Entry.Revision), Update: (*gen.LineUpdate)(r.Update),
	}
	line.Entry.ExtensionAssessment = r.Assessment
	for _, picture := range r.Pictures {
		line.Entry.Faces = append(line.Entry.Faces, gen.FaceInput{Photo: gen.PhotoInput{Image: picture}})
	}
	return line
}

func reportLineOut(report *listfile.Report) gen.ListLine {
	r := &report.Document
	line := gen.ListLine{Line: report.Line, Fields: report.Fields, Report: gen.ReportInput{
		Type: gen.DocumentType(r.Type), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer),
		Status:   gen.ReportStatus(r.Status),
		Reported: r.Reported.String(), Expiry: r.Expiry.String(), Reference: r.Reference, KeepUntil: wire.TimeAt(r.KeepUntil),
		ReleasableTo: wire.CastAll[gen.Country](r.ReleasableTo), Specimen: r.Specimen,
	}}
	if line.Report.ReleasableTo == nil && slices.Contains(report.Fields, "releasable_to") {
		line.Report.ReleasableTo = []gen.Country{} // An empty cell also counts for a caller that does not send the fields on.
	}
	return line
}

// ReadValues reads the texts of a form as an import would.
func (h *Importer) ReadValues(_ context.Context, req gen.ReadValuesRequestObject) (gen.ReadValuesResponseObject, error) {
	dates := cell.Dates{Order: cell.Order(req.Body.DateOrder), Today: h.LatestTime()}
	return gen.ReadValues200JSONResponse{Values: wire.Map(req.Body.Values, func(v gen.TypedValue) gen.ValueReading {
		out, err := readValue(v, dates)
		if err != nil {
			return gen.ValueReading{Problem: gen.FieldProblem{Code: err.Code, Detail: err.Detail}}
		}
		return out
	})}, nil
}

func readValue(v gen.TypedValue, dates cell.Dates) (gen.ValueReading, *cell.Error) {
	switch text := strings.TrimSpace(v.Text); v.Kind {
	case "birth":
		b, err := dates.ReadOneBirth(text)
		return gen.ValueReading{Birth: wire.BirthOut(b)}, err
	case "countries":
		if code, err := cell.CountryCode(text); err == nil && code != "" {
			return gen.ValueReading{Countries: []gen.Country{string(code)}}, nil
		}
		countries, err := cell.Countries(text)
		return gen.ValueReading{Countries: wire.CastAll[gen.Country](countries)}, err
	case "document_number":
		documents, err := cell.Documents(text)
		if len(documents) > 1 {
			return gen.ValueReading{}, &cell.Error{Code: "number_several", Detail: "two document numbers stand in one field: " +
				"give each its own"}
		} else if len(documents) == 0 {
			return gen.ValueReading{}, err
		}
		return gen.ValueReading{DocumentNumber: documents[0].Number, DocumentType: gen.DocumentType(documents[0].Type)}, nil
	default:
		dates.Future = v.Kind == "future_date"
		d, err := dates.ReadDay(text)
		return gen.ValueReading{Date: d.String()}, err
	}
}

// linkImported connects a list from another service with the entries that its earlier files made, and returns those whose
// persons it no longer has.
func (h *Importer) linkImported(ctx context.Context, read *listfile.List) ([]gen.GoneEntry, error) {
	if read.SourceFormat() == "" || read.Question != nil {
		return nil, nil
	}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	c := request.CallOf(ctx)
	keep, err := h.Reader.filterBySource(c, func(*watchlist.Entry) bool { return true }, read.SourceFormat())
	if err != nil {
		return nil, err
	}
	var earlier []listfile.Imported
	for e, err := range request.WalkEntries(ctx, h.Entries, keep) {
		if err != nil {
			return nil, err
		}
		earlier = append(earlier, listfile.Imported{Entry: e.ID, Source: e.Source})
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
	read.ApplyMatches(wire.Map(known.Matches, func(m gen.ListMatch) listfile.Match { return listfile.Match(m) }))
	return wire.Map(gone, func(e listfile.Imported) gen.GoneEntry {
		if len(c.Event.Entries) < request.MaxAudited {
			c.Event.Entries = append(c.Event.Entries, e.Entry)
		}
		return gen.GoneEntry{EntryId: string(e.Entry), Source: wire.SourceOut(e.Source), Reason: e.Reason(), Merged: e.IsShared}
	}), nil
}
