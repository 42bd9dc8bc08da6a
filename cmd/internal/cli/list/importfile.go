package list

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// readFlags are the flags that say how to read a list without a mapping.
type readFlags struct {
	set, columns, values, sheets []string
	dates, rejects               string
	allSheets                    bool
}

func (f *readFlags) add(cmd *cobra.Command, keys []string) {
	fl := cmd.Flags()
	fl.StringArrayVar(&f.set, "set", nil, "FIELD=VALUE for the lines that lack the field; may be repeated. Fields: "+
		""+strings.Join(keys, ", "))
	fl.StringArrayVar(&f.columns, "column", nil, "HEADER=FIELD reads a column as this field; HEADER=unused ignores the column")
	fl.StringArrayVar(&f.values, "value", nil, "CELL=VALUE says what a cell means, such as NIG=NER; may be repeated")
	fl.StringVar(&f.dates, "dates", "", "day-first or month-first, if the file's dates could be either; or a layout such as 02/01/2006")
	fl.StringArrayVar(&f.sheets, "sheet", nil, "the sheet to read, if several sheets contain a list; may be repeated")
	fl.BoolVar(&f.allSheets, "all-sheets", false, "read every sheet that contains a list")
	fl.StringVar(&f.rejects, "rejects", "",
		"where to write the rejected rows (default: beside the list, or else here; in a dry run, nowhere)")
}

// parsePairs reads the values of a flag of the form KEY=VALUE.
func parsePairs[V ~string](flag string, pairs []string) (map[string]V, error) {
	parsed := map[string]V{}
	for _, pair := range pairs {
		key, value, ok := strings.Cut(pair, "=")
		if key = strings.TrimSpace(key); !ok || key == "" {
			return nil, cli.Usagef("%s: write it as NAME=VALUE", flag)
		}
		if _, twice := parsed[key]; twice {
			return nil, cli.Usagef("%s: %s is given twice; separate several values with commas", flag, key)
		}
		parsed[key] = V(strings.TrimSpace(value))
	}
	return parsed, nil
}

func (f *readFlags) options() (opt listfile.Options, err error) {
	opt.Today, opt.AllSheets = time.Now(), f.allSheets
	if len(f.sheets) > 0 {
		opt.Sheet, opt.Sheets = f.sheets[0], f.sheets[1:]
	}
	switch order := cell.Order(strings.ReplaceAll(strings.ToLower(f.dates), "-", "_")); {
	case order == cell.DayFirst || order == cell.MonthFirst || order == cell.UnknownOrder:
		opt.Order = order
	case strings.Contains(f.dates, "06"):
		opt.Order = listfile.OrderOf(f.dates)
	default:
		return opt, cli.Usagef("--dates: write day-first or month-first")
	}
	if opt.Set, err = parsePairs[string]("--set", f.set); err != nil {
		return opt, err
	}
	if opt.Values, err = parsePairs[string]("--value", f.values); err != nil {
		return opt, err
	}
	opt.Columns, err = parsePairs[roster.Field]("--column", f.columns)
	return opt, err
}

// nameSheets tells apart the choices of sheets, each of which numbers the lines in its own way.
func (f *readFlags) nameSheets() string {
	if f.allSheets {
		return "*"
	}
	return cell.Fold(strings.Join(f.sheets, "/"))
}

func explainTooLarge(path string) error {
	return fmt.Errorf("%s has more than %d MiB: split it, and keep photos in a folder", path, sheet.MaxFileBytes>>20)
}

// setExamples are the values that a hint shows for the required fields.
var setExamples = map[string]string{
	"category": "smuggler", "action": "locate", "legal_basis": "'warrant 12/2026'", "offence": "'smuggling of migrants'",
	"case_reference": "DKR-2026-12", "expires_at": "YYYY-MM-DD", "type": "passport", "issuer": "SEN", "status": "stolen",
	"reported": "YYYY-MM-DD", "reference": "'PV 12/2026'",
}

// explainReading returns the error of a list that was not read, or that waits for an answer.
func explainReading(path string, list *listfile.List, err error) error {
	switch {
	case err != nil:
		return fmt.Errorf("%s: %w", path, err)
	case list.Question == nil:
		return nil
	case list.Question.Code == listfile.CodeChoosePersons:
		return hint.Wrap(cli.Usagef("%s: %s", path, list.Question.Detail), "Add --only PATTERN, such as --only 'LYi.02*', or --all.")
	case list.Question.Code == roster.CodeChooseSheet:
		return hint.Wrap(cli.Usagef("%s: %s", path, list.Question.Detail), "Add --sheet NAME, or --all-sheets.")
	}
	flags := watchlist.Map(list.Missing, func(field string) string { return "--set " + field + "=" + setExamples[field] })
	return hint.Wrap(cli.Usagef("%s: %s", path, list.Question.Detail), "Add, with your own values: %s", strings.Join(flags, " "))
}

func importFileCmd(env *cli.Env) *cobra.Command {
	var f importFlags
	var read readFlags
	var only, wanted, notWanted []string
	all, partial, source := false, false, ""
	cmd := &cobra.Command{
		Use: "file LIST", Short: "Import a list as it is: a spreadsheet, a text, " +
			"or another service's file", Args: cli.ExactArgs(1, "a file"),
		Long: `Detects the format from the content, and recognises headers in French, English, Portuguese,
Spanish and Arabic. --set supplies what the file lacks; "issued" is today and "review_by" in
a year unless the file or --set gives these dates. Columns that fit no field are kept among
the facts.

--dry-run prints the plan: each person as read, beside the source row. If a row may not be
about a wanted person, the row stays pending and the exit status is 3. Answer with --wanted
or --not-wanted.

Each file is an edition of a list, which Vigie recognises by its persons or else names itself;
--source NAME chooses another. Next month's file updates the entries of this one, with the
same flags and answers, and the plan shows who has left the list. A row that says that its
person is no longer wanted ends the entry. Whatever is left to decide is a task until then:
see 'vigie import finish'.

Photos come from the workbook itself, or from --photos: by a column that names them, or by
files that are named after the case or the document number.

It also reads the UN's consolidated list (XML), FollowTheMoney and ANSI/NIST-ITL. Choose
their persons with --only or --all. They come in as drafts unless --set status=active. A
newer file updates them, and names those who have left the list.

A file of 'vigie export' is read exactly as it is, with its photos. Its entries keep their
ids, so a corrected export updates them.

Rejected rows are written to LIST.rejected.xlsx with their reasons; correct and import that
file. LIST may be a pipe, or - for the standard input.`,
		Example: "  vigie import file list.xlsx --set category=smuggler --set action=locate --set legal_basis='warrant 12/2026' \\\n" +
			"    --set offence='smuggling of migrants' --set expires_at=2029-12-31 --dry-run",
		RunE: func(cmd *cobra.Command, args []string) error {
			opt, err := read.options()
			if err != nil {
				return err
			}
			opt.Only, opt.All, opt.Source, opt.Wanted = only, all, strings.TrimSpace(source), map[string]bool{}
			opt.Partial = partial
			for _, id := range slices.Concat(wanted, notWanted) {
				opt.Wanted[id] = !slices.Contains(notWanted, id)
			}
			im, err := newImport(env, args[0], f)
			if err != nil {
				return err
			}
			defer im.close()
			return im.importList(cmd.Context(), opt, &read)
		},
	}
	cmd.Flags().StringVar(&source, "source", "", "the name of the list (default: the list that has the file's persons, or a new one)")
	cmd.Flags().BoolVar(&partial, "partial", false, "the file holds only additions or corrections, so nobody is gone by being absent")
	cmd.Flags().BoolVar(&f.withdrawGone, "withdraw-gone", false,
		"also withdraw the persons whom the new edition lacks, or whom an answer leaves out")
	cmd.Flags().IntVar(&f.confirmGone, "confirm-gone", 0, "allow up to this many withdrawals, when more than a fifth of the list is gone")
	cmd.Flags().BoolVar(&f.forget, "forget", false, "read the file without the flags and answers that its list remembers, and replace them")
	addYesFlag(cmd, &f.yes)
	cmd.Flags().StringArrayVar(&wanted, "wanted", nil, "answer a question of the plan (give its id or its text): these persons are wanted")
	cmd.Flags().StringArrayVar(&notWanted, "not-wanted", nil,
		"answer a question of the plan: these persons are not wanted, so leave them out")
	read.add(cmd, listfile.EntryKeys)
	cmd.Flags().StringSliceVar(&only, "only", nil,
		"from another service's list, import only the ids that match a pattern such as 'LYi.02[1-6]'")
	cmd.Flags().BoolVar(&all, "all", false, "from another service's list, import every person")
	cmd.Flags().StringVar(&f.identity, "identity", "", "file of the private key, for an export that is encrypted")
	cmd.MarkFlagsMutuallyExclusive("only", "all")
	f.add(cmd, "check everything, also on the node, and write nothing")
	return env.WithLinkFlags(cmd)
}

// importList reads a list, makes its plan, and carries it out unless this is a dry run.
func (im *importRun) importList(ctx context.Context, opt listfile.Options, read *readFlags) error {
	opt.Photos, opt.FileName, opt.Done = im.photos.index, im.fileName(), ctx.Done()
	im.env.Progress(0, "reading the list")
	edition, err := im.readEdition(ctx, opt)
	if err != nil {
		return err
	}
	list := edition.List
	source := edition.Name
	if source == listfile.ListOfIDs {
		source = ""
	}
	if im.flags.withdrawGone && source == "" && list.SourceFormat() == "" {
		return cli.Usagef("--withdraw-gone: an export is no edition of a list, so nobody is gone from it; leave the flag out")
	}
	// Answers to questions are left out: giving them goes on with the same batch.
	settings, err := json.Marshal([]any{opt.Set, opt.Columns})
	if err != nil {
		return err
	}
	im.mapSum, im.sheet, im.asksNode = DigestInput(append(settings, source...)), read.nameSheets(), true
	im.isEdition = source != "" || list.SourceFormat() != ""
	im.list, im.report.Reading, im.report.Plan = list, newReading(list), &plan{}
	im.report.Reading.List, im.report.Reading.Proposal = source, client.ListProposal(edition.Proposal)
	im.env.Progress(0, "comparing with the stored list")
	if err := im.recognise(ctx, source); err != nil {
		return err
	}
	im.report.Reading.Remembered = describeSettings(&edition.Recalled)
	im.decideGone()
	im.confirmGone()
	im.report.Lines, im.report.Problems, im.report.Warnings = list.Lines, list.Problems, list.Warnings
	im.finish = func() error {
		im.env.Progress(0, "finishing")
		err := im.settleGone(ctx)
		if im.rememberSettings(ctx, edition); err != nil {
			return err
		}
		// A line whose photo the node refused is written without it.
		rejected := slices.DeleteFunc(slices.Clone(im.report.Problems), func(p listfile.Problem) bool {
			return strings.HasPrefix(p.Field, "photo ") && !im.refused[p.Line] || isHeld(p)
		})
		return im.report.Reading.saveRejected(list, rejected, im.path, read, im.flags.dryRun)
	}
	err = im.run(ctx, list.Records)
	if err == nil && im.report.Plan.Unconfirmed {
		return cli.WithExitCode(cli.ErrSilent, exitHeld)
	}
	return err
}
