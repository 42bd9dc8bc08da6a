package list

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// reportsPerRequest is how many lines an import of documents sends in one request.
const reportsPerRequest = 250

// documentImport is one import of reported documents.
type documentImport struct {
	env                *cli.Env
	path, label, batch string
	read               readFlags
	dryRun             bool
	keepUntil          time.Time
	report             documentReport
}

// documentReport is what an import prints.
type documentReport struct {
	Batch     string             `json:"batch,omitempty"`
	DryRun    bool               `json:"dry_run"`
	Lines     int                `json:"lines"`
	Good      int                `json:"good"`
	Created   int                `json:"created"`
	Replaced  int                `json:"replaced"`
	Unchanged int                `json:"unchanged"`
	Problems  []listfile.Problem `json:"problems"`
	// Warnings are about lines that were written despite them.
	Warnings []listfile.Problem `json:"warnings,omitempty"`
	Reading  *reading           `json:"reading,omitempty"`
}

func documentImportCmd(env *cli.Env) *cobra.Command {
	d := &documentImport{env: env}
	keep := ""
	cmd := &cobra.Command{
		Use: "import FILE", Short: "Import reported documents from xlsx, ods, CSV, text or JSON lines", Args: cli.ExactArgs(1, "a file"),
		Long: `A table has the columns type, number, issuer, status, reported and reference, under these
or their usual French or Portuguese headers; and where needed number_to, expiry, keep_until,
releasable_to, specimen. --set supplies a column that it lacks. JSON lines have the same
fields, one object a line. Run with --dry-run first.

Valid lines are imported, and invalid lines are listed. A document that your service has
reported already takes only what its row has changed, and nothing from --set. 'vigie document
undo BATCH' undoes the import.`,
		Example: "  vigie document import stolen.csv --dry-run\n  vigie document import stolen.csv --label 'list of March'",
		RunE: func(cmd *cobra.Command, args []string) error {
			var err error
			if d.keepUntil, err = parseKeepUntil(env.Typed(), keep); err != nil {
				return err
			}
			list, err := d.open(args[0])
			if err != nil {
				return err
			}
			return d.run(cmd.Context(), list)
		},
	}
	f := cmd.Flags()
	f.StringVar(&d.label, "label", "", "what to call the batch (default: the file's name)")
	f.StringVar(&d.batch, "batch", "", "name the batch; needed to import a file again after its batch was undone")
	d.read.add(cmd, listfile.ReportKeys)
	f.StringVar(&keep, "keep-until", "", "YYYY-MM-DD: expiry for reports that have no keep_until (default: ten years from now)")
	f.BoolVar(&d.dryRun, "dry-run", false, "check everything here and send nothing")
	return cmd
}

// open reads the file and names the batch.
func (d *documentImport) open(path string) (*listfile.List, error) {
	opt, err := d.read.options()
	if err != nil {
		return nil, err
	}
	b, err := readListFile(d.env, path)
	if err != nil {
		return nil, err
	}
	d.path = path
	d.label = cmp.Or(d.label, filepath.Base(path))
	d.batch = cmp.Or(d.batch, fmt.Sprintf("documents-%.6x", sha256.Sum256(append(b, d.read.nameSheets()...))))
	list, err := listfile.ReadReports(b, opt, d.keepUntil)
	return list, explainReading(path, list, err)
}

// run writes the good lines unless it is a dry run, and prints the report.
func (d *documentImport) run(ctx context.Context, list *listfile.List) (err error) {
	r := &d.report
	r.DryRun, r.Lines, r.Good, r.Reading = d.dryRun, list.Lines, len(list.Reports), newReading(list)
	r.Problems, r.Warnings = list.Problems, list.Warnings
	if !d.dryRun && len(list.Reports) > 0 {
		err = d.write(ctx, list.Reports)
	}
	if err == nil {
		err = r.Reading.saveRejected(list, r.Problems, d.path, &d.read, d.dryRun)
	}
	r.Problems, r.Warnings = list.Locate(r.Problems), list.Locate(r.Warnings)
	return cmp.Or(d.print(err), explainImport(err, r.Batch != "", r.Problems))
}

// write sends the lines. A report's id is derived from batch and line, so a line whose answer was lost is found
// "unchanged" on the next run.
func (d *documentImport) write(ctx context.Context, good []*listfile.Report) error {
	c := d.env.Client()
	st, err := cli.Answer[client.ClusterStatus](c.GetCluster(ctx))
	if err != nil {
		return err
	}
	d.report.Batch = d.batch
	loop := batchLoop[client.ReportImportLine]{
		maxLines: reportsPerRequest, parallel: 1, record: d.countResults,
		load: func(_ context.Context, i int) (*client.ReportImportLine, int, error) {
			id := formatID(st.Origin.Country, sha256.Sum256(fmt.Appendf(nil, "vigie report/%s/%d", d.batch, good[i].Line)))
			r := good[i]
			return &client.ReportImportLine{Line: r.Line, Id: id, Report: toReportInput(&r.Document), Fields: r.Fields}, 0, nil
		},
		post: func(ctx context.Context, lines []client.ReportImportLine) (*http.Response, error) {
			return c.ImportReports(ctx, d.batch, &client.ImportReportsParams{}, client.ReportImportRequest{Label: d.label, Lines: lines})
		},
	}
	if err := loop.run(ctx, d.env, len(good)); !isUnknownField(err) {
		return err
	}
	for _, r := range good {
		r.Fields = nil
	}
	const detail = "the node's version takes a missing column for an empty one, also in reports that were made by hand"
	d.report.Warnings = append(d.report.Warnings, listfile.Problem{Detail: detail})
	return loop.run(ctx, d.env, len(good))
}

func (d *documentImport) countResults(_ []client.ReportImportLine, out *client.ImportReport) (again []client.ReportImportLine, _ error) {
	d.report.Created += out.Created
	d.report.Replaced += out.Replaced
	d.report.Unchanged += out.Unchanged
	for _, r := range out.Results {
		for _, x := range r.Warnings {
			d.report.Warnings = append(d.report.Warnings, listfile.Problem{Line: r.Line, Field: x.Pointer, Code: x.Code, Detail: x.Detail})
		}
		if r.Outcome == "rejected" {
			d.report.Problems = append(d.report.Problems, explainRefusal(r.Line, "", r.Code, r.Errors)...)
		}
	}
	return nil, nil
}

// toReportInput converts a report into the form that the API accepts.
func toReportInput(r *watchlist.ReportedDocument) client.ReportInput {
	in := client.ReportInput{
		Type: client.DocumentType(r.Type), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer),
		Status:   client.ReportStatus(r.Status),
		Reported: r.Reported.String(), Expiry: r.Expiry.String(), Reference: r.Reference,
		KeepUntil: time.UnixMilli(r.KeepUntil).UTC(), Specimen: r.Specimen,
	}
	in.ReleasableTo = watchlist.Map(r.ReleasableTo, func(c watchlist.Country) client.Country { return string(c) })
	return in
}

// print shows the report; stopped is why the import ended early, or nil.
func (d *documentImport) print(stopped error) error {
	r := d.report
	return d.env.Emit(r, func(w io.Writer) {
		r.Reading.write(w)
		writeFindings(w, r.Lines, r.Good, r.Problems, r.Warnings, listfile.Problem.Error)
		switch {
		case r.DryRun:
			cli.Row(w, "Dry run: nothing was sent.")
		case r.Batch != "":
			cli.Rowf(w, "Batch %s: %d reports created, %d replaced, %d unchanged.", r.Batch, r.Created, r.Replaced, r.Unchanged)
			cli.Row(w, "Undo it: vigie document undo "+r.Batch+" --reason …")
		}
		r.Reading.writeRemedies(w, r.Problems)
		if stopped != nil {
			cli.Row(w, "STOPPED before the end.")
		}
	})
}

func documentUndoCmd(env *cli.Env) *cobra.Command {
	cmd := newUndoCmd(env, "reports", "--batch NAME", func(ctx context.Context, batch string, in client.ReasonInput) (*http.Response, error) {
		return env.Client().UndoReports(ctx, batch, &client.UndoReportsParams{IdempotencyKey: cli.IdempotencyKey()}, in)
	})
	cmd.Short = "Undo an import: withdraw its new reports and restore those that it changed"
	cmd.Example = "  vigie document undo documents-1a2b3c4d5e6f --reason 'wrong file'"
	return cmd
}
