package list

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"iter"
	"net/http"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// ImportCmd returns the command 'vigie import'.
func ImportCmd(env *cli.Env) *cobra.Command {
	cmd := cli.Group("import", "Import many entries from a file, or undo an import",
		`Reads a list, checks every line, and imports the valid lines. Run with --dry-run first.
'vigie import file' reads a list as it is. The other commands need a mapping, or Vigie's own
format.

You can interrupt an import at any time (Ctrl-C, a broken link). A journal remembers the batch
and the progress, beside the input or else in ~/.local/state/vigie. Run the same command again
to continue: nothing is written twice. 'vigie import undo BATCH' undoes an import.`,
		importFileCmd(env),
		importFormatCmd(env, "csv", "Import a table; --mapping says what its columns mean"),
		importFormatCmd(env, "jsonl", "Import JSON lines, each an entry as 'vigie entry example' shows, with \"photos\": [\"a.jpg\"]"),
		importFinishCmd(env), importUndoCmd(env), importMappingCmd(env))
	return cmd
}

// importFlags are the flags of one import.
type importFlags struct {
	yes, forget                      bool
	confirmGone                      int
	mapping, photos, label, identity string
	dryRun, restart, withdrawGone    bool
}

func (f *importFlags) add(cmd *cobra.Command, dryRun string) {
	fl := cmd.Flags()
	fl.StringVar(&f.photos, "photos", "", "folder or zip file with the photos that the list names")
	fl.StringVar(&f.label, "label", "", "what to call the batch (default: the file's name)")
	fl.BoolVar(&f.dryRun, "dry-run", false, dryRun)
	fl.BoolVar(&f.restart, "restart", false,
		"start a new batch even if an earlier batch has left a journal; undo the earlier batch first")
}

// importFormatCmd returns 'vigie import csv' or 'vigie import jsonl'.
func importFormatCmd(env *cli.Env, kind, short string) *cobra.Command {
	f := importFlags{}
	example := "  vigie import " + kind + " list." + kind + " --photos photos/"
	if kind == "csv" {
		example = "  vigie import csv list.csv --mapping mapping.yaml --photos photos/"
	}
	cmd := &cobra.Command{
		Use: kind + " FILE", Short: short, Args: cli.ExactArgs(1, "a file"),
		Example: example + " --dry-run\n" + example + " --label 'transfer of 23 November'",
		RunE: func(cmd *cobra.Command, args []string) error {
			im, err := newImport(env, args[0], f)
			if err != nil {
				return err
			}
			defer im.close()
			records := listfile.JSONLines(im.input, time.Now())
			if kind == "csv" {
				m, err := im.readMapping()
				if err != nil {
					return err
				}
				records = listfile.CSV(im.input, m, time.Now())
			}
			good, err := im.check(records)
			if err != nil {
				return err
			}
			return im.run(cmd.Context(), good)
		},
	}
	if kind == "csv" {
		cmd.Flags().StringVar(&f.mapping, "mapping", "",
			"YAML file that maps columns to fields; 'vigie import mapping' prints an example (required)")
		_ = cmd.MarkFlagFilename("mapping", "yaml", "yml")
	}
	f.add(cmd, "check everything and write nothing; photos are checked by the node, if one can be reached")
	return env.WithLinkFlags(cmd)
}

func importMappingCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "mapping", Short: "Print a commented mapping file for CSV", Args: cli.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			_, err := io.WriteString(env.Out, listfile.ExampleMapping)
			return err
		},
	}
}

func importUndoCmd(env *cli.Env) *cobra.Command {
	cmd := newUndoCmd(env, "entries", "--restart", func(ctx context.Context, batch string, in client.ReasonInput) (*http.Response, error) {
		return env.Client().UndoImport(ctx, batch, &client.UndoImportParams{IdempotencyKey: cli.IdempotencyKey()}, in)
	})
	cmd.Short = "Undo an import: withdraw its new entries and restore those that it changed or withdrew"
	cmd.Example = "  vigie import undo import-20261123-1a2b3c4d --reason 'wrong file'\n" +
		"  vigie import undo change-20261123-1a2b3c4d --case DKR-2026-0012 --reason 'only this case was wrong'"
	addPartialUndo(env, cmd)
	return env.WithLinkFlags(cmd)
}

// undoRequest asks a node to undo a batch. Each run needs a new idempotency key, because a batch may grow after an undo.
type undoRequest func(ctx context.Context, batch string, in client.ReasonInput) (*http.Response, error)

// newUndoCmd returns the command that undoes a batch of records. againFlag is the flag that imports the same file anew.
func newUndoCmd(env *cli.Env, records, againFlag string, undo undoRequest) *cobra.Command {
	var preview cli.Preview
	reason := ""
	cmd := &cobra.Command{
		Use: "undo BATCH", Args: cli.ExactArgs(1, "the id of a batch"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if reason == "" {
				return cli.Usagef("undoing a batch needs --reason; it is kept with the %s", records)
			}
			change := client.PlannedChange{UndoImport: args[0]}
			if records == "reports" {
				change = client.PlannedChange{UndoReports: args[0]}
			}
			if goOn, err := preview.Confirm(cmd.Context(), env, change); !goOn {
				return err
			}
			reply := cli.Receive[client.UndoReport](undo(cmd.Context(), args[0], client.ReasonInput{Reason: reason}))
			if reply.Err == nil {
				defer cli.TellWhomToCall(cmd.Context(), env)
			}
			return reply.Emit(env, func(w io.Writer, r *client.UndoReport) {
				cli.Row(w, "batch", r.Batch)
				cli.Row(w, "undone", r.Undone)
				cli.Row(w, "left alone, changed since", r.Kept-r.NotRelisted)
				if r.Relisted > 0 {
					cli.Row(w, "listed again", r.Relisted)
				}
				if r.NotRelisted > 0 {
					cli.Row(w, "NOT listed again: erased, or entered anew", r.NotRelisted)
				}
				cli.Row(w, "import it again", "the same command with "+againFlag)
			})
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "why (required)")
	return preview.AddFlags(cmd)
}

// importRun is one import: the input in memory, and the progress of writing it.
type importRun struct {
	env    *cli.Env
	flags  importFlags
	path   string
	input  []byte
	photos photoSource
	// mapSum is the digest of what says how to read the input, and sheet the part of a workbook; a journal belongs to both.
	mapSum, sheet string
	// asksNode tells that a dry run has the node check the lines.
	asksNode bool
	// bySource tells that lines find their entries without the journal, so that a newer file under the same name enters nobody twice.
	// isEdition tells that the file belongs to an office's or another service's list.
	bySource, isEdition bool
	// list is nil for a file with a mapping. results has what the node said of each line.
	list    *listfile.List
	results map[int]client.ImportResult
	// names has the names of the entries of which the results speak, by id.
	names map[string]string
	// finish, if set, runs after the lines are written and before the report is printed.
	finish func() error
	report importReport
	// refused has the lines that the node did not take.
	refused map[int]bool
}

// importReport is what an import prints.
type importReport struct {
	Batch   watchlist.BatchID `json:"batch,omitempty"`
	DryRun  bool              `json:"dry_run"`
	Lines   int               `json:"lines"`
	Good    int               `json:"good"`
	Written int               `json:"written"`
	Photos  int               `json:"photos"`
	// Skipped counts the lines that an earlier run wrote.
	Skipped  int                `json:"skipped"`
	Problems []listfile.Problem `json:"problems"`
	// Warnings are about lines that were written despite them.
	Warnings []listfile.Problem `json:"warnings,omitempty"`
	Reading  *reading           `json:"reading,omitempty"`
	Plan     *plan              `json:"plan,omitempty"`
	// Alerts is nil unless the import has changed the counts of the entries by when they alert.
	Alerts *cli.AlertChange `json:"alerts,omitempty"`
}

func newImport(env *cli.Env, path string, f importFlags) (im *importRun, err error) {
	im = &importRun{env: env, flags: f, path: path, refused: map[int]bool{}, report: importReport{DryRun: f.dryRun}}
	im.results, im.names = map[int]client.ImportResult{}, map[string]string{}
	if err = im.openInput(); err == nil && f.photos != "" {
		im.photos, err = openPhotos(f.photos)
	}
	return im, err
}

func (im *importRun) readMapping() (*listfile.Mapping, error) {
	if im.flags.mapping == "" {
		return nil, hint.Wrap(cli.Usagef("--mapping is missing: it says what the columns mean"),
			"'vigie import file' needs none. Or begin with: vigie import mapping > mapping.yaml")
	}
	text, err := os.ReadFile(im.flags.mapping)
	if err != nil {
		return nil, err
	}
	m, err := listfile.ParseMapping(im.flags.mapping, text)
	if err != nil {
		return nil, cli.AsUsage(err)
	}
	im.mapSum = DigestInput(text)
	return m, nil
}

func (im *importRun) close() {
	if im.photos.closer != nil {
		im.photos.closer.Close()
	}
}

// run writes the records whose photos can be read, or in a dry run has them checked, and prints the report.
func (im *importRun) run(ctx context.Context, good []*listfile.Record) (err error) {
	good = slices.DeleteFunc(good, func(rec *listfile.Record) bool {
		before := len(im.report.Problems)
		for n := range rec.CountPhotos() {
			if detail := im.photos.check(rec, n); detail != "" {
				im.report.Problems = append(im.report.Problems, listfile.Problem{Line: rec.Line, Field: "photos", Detail: detail})
				im.refused[rec.Line], im.results[rec.Line] = true, client.ImportResult{Outcome: "rejected"}
			}
		}
		return len(im.report.Problems) > before
	})
	im.report.Good = len(good)
	if im.flags.dryRun && !im.asksNode && slices.ContainsFunc(good, func(rec *listfile.Record) bool { return rec.CountPhotos() > 0 }) {
		_, unreachable := cli.Answer[client.ClusterStatus](im.env.Client().GetCluster(ctx))
		if im.asksNode = unreachable == nil; !im.asksNode {
			im.report.Warnings = append(im.report.Warnings, listfile.Problem{Detail: "no node answers, so nobody has looked at the photos"})
		}
	}
	if len(good) > 0 && (!im.flags.dryRun || im.asksNode) {
		err = im.write(ctx, good)
	}
	if im.finish != nil && err == nil {
		err = im.finish()
	}
	if !im.flags.dryRun && im.report.Batch != "" && ctx.Err() == nil {
		defer cli.TellWhomToCall(ctx, im.env) // A row may suspend an entry, and an edition withdraws.
	}
	return cmp.Or(im.print(err), explainImport(err, im.report.Batch != "", im.report.Problems))
}

// explainImport returns the error that an import of entries or documents ends with. begun tells that a batch was started.
func explainImport(err error, begun bool, problems []listfile.Problem) error {
	switch {
	case err != nil && begun && hint.Of(err) == "":
		return hint.Wrap(err, "What is written stays written. Run the same command again to go on.")
	case err == nil && slices.ContainsFunc(problems, func(p listfile.Problem) bool { return !isHeld(p) }):
		return cli.ErrSilent
	case err == nil && len(problems) > 0:
		return cli.WithExitCode(cli.ErrSilent, exitHeld)
	}
	return err
}

// writeFindings prints the problems and warnings of an import, and then their count.
func writeFindings(w io.Writer, lines, good int, problems, warnings []listfile.Problem, describe func(listfile.Problem) string) {
	for _, x := range problems {
		if x.Code != listfile.CodeHeld { // the plan asks each question once
			cli.Row(w, describe(x))
		}
	}
	counts, unlisted := map[string]int{}, 0
	for _, x := range warnings {
		if counts[x.Code]++; counts[x.Code] > maxListed && !cli.IsPiped(w) {
			unlisted++
		} else {
			cli.Row(w, "WARNING: "+describe(x))
		}
	}
	if unlisted > 0 {
		cli.Rowf(w, "… and %d more warnings of these kinds. A pipe gets all, also in a dry run.", unlisted)
	}
	cli.Rowf(w, "%d lines, %d good, %d problems.", lines, good, len(problems))
}

// check reads every line and keeps those that can be written.
func (im *importRun) check(records iter.Seq2[*listfile.Record, error]) ([]*listfile.Record, error) {
	now, r := time.Now(), &im.report
	im.env.Progress(0, "reading the list")
	good, err := listfile.CheckLines(records, &r.Lines, &r.Problems,
		func(rec *listfile.Record) []listfile.Problem { return rec.Check(now) })
	if err != nil {
		return nil, fmt.Errorf("%s: %w", im.path, err)
	}
	listfile.ReviewSharedBirth(good, now)
	links := im.photos.index.DropLinks(good)
	good, problems := im.photos.index.Resolve(good)
	r.Problems, r.Warnings = append(r.Problems, problems...), append(listfile.Doubts(good), links...)
	return good, nil
}

// print shows the report; stopped is why the import ended early, or nil.
func (im *importRun) print(stopped error) error {
	r := im.report
	// Requests finish in any order, but people read the report by line.
	listfile.SortByLine(r.Problems)
	listfile.SortByLine(r.Warnings)
	if r.Plan != nil {
		r.Plan.fill(im.list, im.results, r.DryRun || im.env.JSON)
		r.Problems, r.Warnings = im.list.Locate(r.Problems), im.list.Locate(r.Warnings)
	}
	return im.env.Emit(r, func(w io.Writer) {
		if r.Reading.write(w); r.Plan != nil {
			r.Plan.writeSteps(w)
			r.Plan.writeGone(w)
		}
		writeFindings(w, r.Lines, r.Good, im.report.Problems, im.report.Warnings, im.describeFinding)
		if r.Plan != nil {
			r.Plan.writeSummary(w, r.Problems)
		}
		switch {
		case r.DryRun && r.Skipped > 0:
			cli.Rowf(w, "Dry run: nothing was written. An earlier run has written %d of these lines.", r.Skipped)
		case r.DryRun && im.asksNode:
			cli.Row(w, "Dry run: nothing was written.")
		case r.DryRun:
			cli.Row(w, "Dry run: nothing was sent.")
		case r.Batch != "":
			cli.Rowf(w, "Batch %s: %d entries and %d photos written, "+
				"%d written by an earlier run.", r.Batch, r.Written, r.Photos, r.Skipped)
			cli.Row(w, "Undo it: vigie import undo "+string(r.Batch)+" --reason …")
			if len(r.Problems) > 0 && r.Reading == nil {
				cli.Row(w, "Correct the lines with problems in a file of their own, and import that.")
			}
		}
		r.Alerts.Write(w)
		r.Reading.writeRemedies(w, r.Problems)
		if r.Plan != nil && r.Plan.Unfinished {
			cli.Row(w, "The list is NOT FINISHED: what is left to decide is a task until then. See 'vigie import finish'.")
		}
		if stopped != nil {
			cli.Row(w, "STOPPED before the end.")
		}
	})
}
