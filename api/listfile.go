package api

import (
	"cmp"
	"context"
	"errors"
	"time"

	"vigie/api/gen"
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
func (s *service) ReadList(ctx context.Context, req gen.ReadListRequestObject) (gen.ReadListResponseObject, error) {
	in := req.Body
	kind, read, err := readList(in, s.opt.Now())
	var problem listfile.Problem
	switch {
	case errors.As(err, new(sheet.TooLargeError)):
		return nil, failField("list_too_large", "/file", "too_long", err.Error())
	case errors.As(err, &problem):
		return nil, failField("list_unreadable", "/file", cmp.Or(problem.Code, "file_unreadable"), problem.Error())
	case err != nil:
		return nil, err
	}
	gone, err := s.linkImported(ctx, read)
	if err != nil {
		return nil, err
	}
	out := gen.ListReading{
		Gone: gone, Unchosen: read.Unchosen,
		Format: read.Format, Encoding: read.Encoding, Separator: read.Separator, Sheets: read.Sheets, Missing: read.Missing,
		Count:  read.Lines,
		Fields: castAll[string](kind.Fields()), Columns: mapAll(read.Columns, listColumnOut),
		Problems: mapAll(read.Problems, listProblemOut), Warnings: mapAll(read.Warnings, listProblemOut), Skipped: mapAll(read.Skipped,
			listProblemOut),
		Lines: []gen.ListLine{},
	}
	for i, p := range read.Problems {
		out.Problems[i].Cell = read.FindUnknownWord(p)
	}
	switch {
	case read.Question != nil:
		out.Question = listProblemOut(*read.Question)
	case len(in.Rejected) > 0:
		out.RejectedRows, err = read.RejectedRows(mapAll(in.Rejected, func(p gen.ListProblem) listfile.Problem {
			return listfile.Problem{Line: p.Line, Field: p.Field, Detail: p.Detail}
		}))
	default:
		out.Lines = append(mapAll(read.Records, entryLineOut), mapAll(read.Reports, reportLineOut)...)
	}
	return gen.ReadList200JSONResponse(out), err
}

func readList(in *gen.ListRequest, now time.Time) (roster.Kind, *listfile.List, error) {
	if len(in.File) > maxListBytes {
		return 0, nil, sheet.TooLargeError{Detail: "the file has more than 32 MiB: split it, or use 'vigie import file'"}
	}
	opt := listfile.Options{Set: in.Set, Only: in.Only, All: in.All}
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
		return roster.Documents, read, err
	}
	read, err := listfile.ReadEntries(in.File, opt)
	return roster.Entries, read, err
}

func listProblemOut(p listfile.Problem) gen.ListProblem {
	return gen.ListProblem{Line: p.Line, Field: p.Field, Code: p.Code, Detail: p.Detail}
}

func listColumnOut(c roster.Column) gen.ListColumn {
	return gen.ListColumn{Column: c.Index, Header: c.Name(), Field: string(c.Field), DateOrder: string(c.Order), DateOrderBy: c.OrderBy}
}

func entryLineOut(r *listfile.Record) gen.ListLine {
	line := gen.ListLine{
		Line: r.Line, Id: string(r.Entry.ID), Source: sourceOut(r.Entry.Source), Entry: editableOut(&r.Entry),
		PhotoFiles: r.Photos, Revision: int64(r.Entry.Revision),
	}
	line.Entry.ExtensionAssessment = r.Assessment
	for _, picture := range r.Pictures {
		line.Entry.Faces = append(line.Entry.Faces, gen.FaceInput{Photo: gen.PhotoInput{Image: picture}})
	}
	return line
}

func reportLineOut(report *listfile.Report) gen.ListLine {
	r := &report.Document
	return gen.ListLine{Line: report.Line, Report: gen.ReportInput{
		Type: gen.DocumentType(r.Type), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer),
		Status:   gen.ReportStatus(r.Status),
		Reported: r.Reported.String(), Expiry: r.Expiry.String(), Reference: r.Reference, KeepUntil: timeAt(r.KeepUntil),
		ReleasableTo: castAll[gen.Country](r.ReleasableTo), Specimen: r.Specimen,
	}}
}
