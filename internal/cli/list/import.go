package list

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
	"vigie/internal/hint"
	"vigie/internal/importer"
	"vigie/watchlist"
)

// ImportCmd returns the command 'vigie import'.
func ImportCmd(env *cli.Env) *cobra.Command {
	cmd := cli.Group("import", "Write many entries from a file, or undo that",
		`Reads a list, checks every line, and writes the good ones. Run with --dry-run first.
Save a spreadsheet as "CSV UTF-8", with document numbers formatted as text.

It may be interrupted at any time (Ctrl-C, a broken link): a journal beside the input
remembers the batch and what is done, and running the same command again goes on.
Nothing is written twice. 'vigie import undo BATCH' takes a batch back.`,
		importFileCmd(env, "csv", "Import a CSV file; --mapping says what its columns mean"),
		importFileCmd(env, "jsonl", "Import JSON lines, each an entry as 'vigie entry example' shows, with \"photos\": [\"a.jpg\"]"),
		importUndoCmd(env), importMappingCmd(env))
	return cmd
}

// importFlags are the flags of one import.
type importFlags struct {
	mapping, photos, label string
	dryRun, restart        bool
}

func importFileCmd(env *cli.Env, kind, short string) *cobra.Command {
	f := importFlags{}
	example := "  vigie import " + kind + " list." + kind + " --photos photos/"
	if kind == "csv" {
		example = "  vigie import csv list.csv --mapping mapping.yaml --photos photos/"
	}
	cmd := &cobra.Command{
		Use: kind + " FILE", Short: short, Args: cli.ExactArgs(1, "a file"),
		Example: example + " --dry-run\n" + example + " --label 'transfer of 23 November'",
		RunE: func(cmd *cobra.Command, args []string) error {
			im, err := newImport(env, args[0], kind, f)
			if err != nil {
				return err
			}
			defer im.close()
			return im.run(cmd.Context())
		},
	}
	fl := cmd.Flags()
	if kind == "csv" {
		fl.StringVar(&f.mapping, "mapping", "", "YAML file: which column becomes what; 'vigie import mapping' prints one (required)")
		_ = cmd.MarkFlagFilename("mapping", "yaml", "yml")
	}
	fl.StringVar(&f.photos, "photos", "", "folder that the photo names in the file are relative to")
	fl.StringVar(&f.label, "label", "", "what to call the batch (default: the file's name)")
	fl.BoolVar(&f.dryRun, "dry-run", false, "check everything here, photos' presence included, and send nothing")
	fl.BoolVar(&f.restart, "restart", false,
		"begin a new batch although a journal of an earlier one exists; enters everybody again, so undo that one first")
	_ = cmd.MarkFlagDirname("photos")
	env.AddLinkFlags(cmd)
	return cmd
}

func importMappingCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "mapping", Short: "Print a commented mapping file for CSV", Args: cli.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			_, err := io.WriteString(env.Out, importer.ExampleMapping)
			return err
		},
	}
}

func importUndoCmd(env *cli.Env) *cobra.Command {
	reason := ""
	cmd := &cobra.Command{
		Use: "undo BATCH", Short: "Withdraw what a batch created and put back what it changed", Args: cli.ExactArgs(1, "the id of a batch"),
		Example: "  vigie import undo import-20261123-1a2b3c4d --reason 'wrong file'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if reason == "" {
				return cli.Usagef("undoing a batch needs --reason; it is kept with the entries")
			}
			c := env.Client()
			// Each run has a new key, because a batch may grow after an undo.
			r, err := cli.Answer[client.UndoReport](c.UndoImport(cmd.Context(), args[0],
				&client.UndoImportParams{IdempotencyKey: cli.IdempotencyKey()}, client.ReasonInput{Reason: reason}))
			if err != nil {
				return err
			}
			return env.Emit(r, func(w io.Writer) {
				cli.Row(w, "batch", r.Batch)
				cli.Row(w, "undone", r.Undone)
				cli.Row(w, "left alone, changed since", r.Kept)
				cli.Row(w, "import it again", "the same command with --restart")
			})
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "why (required)")
	env.AddLinkFlags(cmd)
	return cmd
}

// importRun is one import: the input in memory, and the progress of writing it.
type importRun struct {
	env     *cli.Env
	flags   importFlags
	path    string
	input   []byte
	records func() iter.Seq2[*importer.Record, error]
	mapSum  string
	photos  *os.Root
	report  importReport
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
	Problems []importer.Problem `json:"problems"`
	// Warnings are about lines that were written despite them.
	Warnings []importer.Problem `json:"warnings,omitempty"`
}

func newImport(env *cli.Env, path, kind string, f importFlags) (*importRun, error) {
	im := &importRun{env: env, flags: f, path: path}
	im.report.DryRun = f.dryRun
	var err error
	if im.input, err = os.ReadFile(path); err != nil {
		return nil, err
	}
	if kind == "csv" {
		if f.mapping == "" {
			return nil, hint.Wrap(cli.Usagef("--mapping is missing: it says what the columns mean"),
				"Begin with: vigie import mapping > mapping.yaml")
		}
		text, err := os.ReadFile(f.mapping)
		if err != nil {
			return nil, err
		}
		m, err := importer.ParseMapping(f.mapping, text)
		if err != nil {
			return nil, cli.AsUsage(err)
		}
		im.mapSum = importer.Digest(text)
		im.records = func() iter.Seq2[*importer.Record, error] { return importer.CSV(im.input, m) }
	} else {
		im.records = func() iter.Seq2[*importer.Record, error] { return importer.JSONLines(im.input) }
	}
	if f.photos != "" {
		if im.photos, err = os.OpenRoot(f.photos); err != nil {
			return nil, fmt.Errorf("open the photo folder: %w", err)
		}
	}
	return im, nil
}

func (im *importRun) close() {
	if im.photos != nil {
		im.photos.Close()
	}
}

// run checks all lines, then writes the good ones unless it is a dry run.
func (im *importRun) run(ctx context.Context) error {
	good, err := im.check(time.Now())
	if err != nil {
		return err
	}
	if !im.flags.dryRun && len(good) > 0 {
		err = im.write(ctx, good)
	}
	if perr := im.print(err); perr != nil {
		return perr
	}
	return explainImport(err, im.report.Batch != "", im.report.Problems)
}

// explainImport returns the error that an import of entries or documents ends with. begun tells that a batch was started.
func explainImport(err error, begun bool, problems []importer.Problem) error {
	switch {
	case err != nil && begun && hint.Of(err) == "":
		return hint.Wrap(err, "What is written stays written. Run the same command again to go on.")
	case err == nil && len(problems) > 0:
		return cli.ErrSilent
	}
	return err
}

// checkLines counts the lines of a file, collects their problems, and returns the records in which check finds none.
func checkLines[R any](records iter.Seq2[*R, error], lines *int, problems *[]importer.Problem,
	check func(*R) []importer.Problem,
) (good []*R, _ error) {
	*problems = []importer.Problem{} // never null in JSON
	for rec, err := range records {
		*lines++
		var bad importer.Problems
		if err == nil {
			bad = check(rec)
		} else if !errors.As(err, &bad) {
			return nil, err
		}
		if *problems = append(*problems, bad...); err == nil && len(bad) == 0 {
			good = append(good, rec)
		}
	}
	return good, nil
}

// writeFindings prints the problems and warnings of an import, and then their count.
func writeFindings(w io.Writer, lines, good int, problems, warnings []importer.Problem) {
	for _, x := range problems {
		cli.Row(w, x.Error())
	}
	for _, x := range warnings {
		cli.Row(w, "WARNING: "+x.Error())
	}
	cli.Rowf(w, "%d lines, %d good, %d problems.", lines, good, len(problems))
}

// check reads every line and keeps those that can be written.
func (im *importRun) check(now time.Time) ([]*importer.Record, error) {
	good, err := checkLines(im.records(), &im.report.Lines, &im.report.Problems, func(rec *importer.Record) []importer.Problem {
		bad := rec.Check(now)
		for _, name := range rec.Photos {
			if detail := im.checkPhoto(name); detail != "" {
				bad = append(bad, importer.Problem{Line: rec.Line, Field: "photos", Detail: detail})
			}
		}
		return bad
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", im.path, err)
	}
	im.report.Good = len(good)
	im.report.Warnings = importer.Doubts(good)
	return good, nil
}

func (im *importRun) checkPhoto(name string) string {
	if im.photos == nil {
		return "the line names a photo: give --photos DIR"
	}
	f, err := im.openPhoto(name)
	if err != nil {
		return "the photo is not in the photo folder, or can't be read"
	}
	defer f.Close()
	st, err := f.Stat()
	switch {
	case err != nil:
		return "the photo can't be read"
	case st.IsDir() || st.Size() == 0:
		return "the photo is empty"
	case st.Size() > cli.MaxPhotoBytes:
		return fmt.Sprintf("the photo has %d bytes; at most %d are accepted", st.Size(), cli.MaxPhotoBytes)
	}
	return ""
}

// journalPath returns the path of an input file's journal.
func journalPath(input string) string { return input + ".vigie-journal" }

// openJournal opens the journal of an earlier run, or starts a new journal.
func (im *importRun) openJournal() (*importer.Journal, error) {
	path := journalPath(im.path)
	if im.flags.restart {
		if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
			return nil, err
		}
	}
	batch := fmt.Sprintf("import-%s-%s", time.Now().UTC().Format("20060102"), uuid.NewString()[:8])
	j, err := importer.OpenJournal(path,
		importer.Header{Batch: watchlist.BatchID(batch), Input: importer.Digest(im.input), Mapping: im.mapSum})
	if errors.Is(err, importer.ErrOtherInput) {
		return nil, hint.Wrap(err, "Put corrected lines into a file of their own and import that. If the earlier batch was undone, "+
			"give --restart to begin a new batch from %s; otherwise that enters everybody a second time.", filepath.Base(im.path))
	}
	return j, err
}

// print shows the report; stopped is why the import ended early, or nil.
func (im *importRun) print(stopped error) error {
	r := im.report
	// Requests finish in any order, but people read the report by line.
	byLine := func(a, b importer.Problem) int { return a.Line - b.Line }
	slices.SortStableFunc(r.Problems, byLine)
	slices.SortStableFunc(r.Warnings, byLine)
	return im.env.Emit(r, func(w io.Writer) {
		writeFindings(w, r.Lines, r.Good, r.Problems, r.Warnings)
		switch {
		case r.DryRun:
			cli.Row(w, "Dry run: nothing was sent.")
		case r.Batch != "":
			cli.Rowf(w, "Batch %s: %d entries and %d photos written, %d written by an earlier run.", r.Batch, r.Written, r.Photos, r.Skipped)
			cli.Row(w, "Undo it: vigie import undo "+string(r.Batch)+" --reason …")
			if len(r.Problems) > 0 {
				cli.Row(w, "Correct the lines with problems in a file of their own, and import that.")
			}
		}
		if stopped != nil {
			cli.Row(w, "STOPPED before the end.")
		}
	})
}
