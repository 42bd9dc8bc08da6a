package list

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
	"vigie/internal/hint"
	"vigie/internal/importer"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/listfile"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// readFlags are the flags that say how to read a list without a mapping.
type readFlags struct {
	set, columns, values  []string
	dates, sheet, rejects string
}

func (f *readFlags) add(cmd *cobra.Command, keys []string) {
	fl := cmd.Flags()
	fl.StringArrayVar(&f.set, "set", nil, "FIELD=VALUE for the lines that lack the field; may be repeated. Fields: "+
		""+strings.Join(keys, ", "))
	fl.StringArrayVar(&f.columns, "column", nil, "HEADER=FIELD reads a column otherwise than the report says; HEADER=unused leaves it out")
	fl.StringArrayVar(&f.values, "value", nil, "CELL=VALUE says what a cell means, such as NIG=NER; may be repeated")
	fl.StringVar(&f.dates, "dates", "", "day-first or month-first, where the file leaves it open; or a layout such as 02/01/2006")
	fl.StringVar(&f.sheet, "sheet", "", "the sheet to read, where several hold a list")
	fl.StringVar(&f.rejects, "rejects", "", "where to write the rejected rows (default: beside the list; in a dry run, nowhere)")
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
	opt.Today, opt.Sheet = time.Now(), f.sheet
	switch order := cell.Order(strings.ReplaceAll(f.dates, "-", "_")); {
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

// readListFile reads a list into memory, and refuses one that is too large before doing so.
func readListFile(path string) ([]byte, error) {
	if st, err := os.Stat(path); err == nil && st.Size() > sheet.MaxFileBytes {
		return nil, explainTooLarge(path)
	}
	return os.ReadFile(path)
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
		return hint.Wrap(cli.Usagef("%s: %s", path, list.Question.Detail), "Add --sheet NAME.")
	}
	var flags []string
	for _, field := range list.Missing {
		flags = append(flags, "--set "+field+"="+setExamples[field])
	}
	return hint.Wrap(cli.Usagef("%s: %s", path, list.Question.Detail), "Add, with your own values: %s", strings.Join(flags, " "))
}

func importFileCmd(env *cli.Env) *cobra.Command {
	var f importFlags
	var read readFlags
	var only []string
	all := false
	cmd := &cobra.Command{
		Use: "file LIST", Short: "Import a list as it is: a spreadsheet, a text, " +
			"or another service's file", Args: cli.ExactArgs(1, "a file"),
		Long: `Tells the format by content and recognises headers in French, English and Portuguese.
The report says how each column was read and which were not used. --set supplies what the
file lacks; "issued" is today and "review_by" in a year unless the file or --set says more.

Photos come from the workbook itself, or from --photos: by a column that names them, or by
files that are called after the case or the document number.

It also reads the UN's consolidated list (XML), FollowTheMoney and ANSI/NIST-ITL. Choose
their persons with --only or --all. They come in as drafts unless --set status=active. A
newer file updates them, and names those who have left the list.

A file of 'vigie export' is read exactly as it stands, with its photos. Its entries keep
their ids, so a corrected export updates them.

Rejected rows are written to LIST.rejected.xlsx with their reasons; correct and import that.`,
		Example: "  vigie import file list.xlsx --set category=smuggler --set action=locate --set legal_basis='warrant 12/2026' \\\n" +
			"    --set offence='smuggling of migrants' --set expires_at=2029-12-31 --dry-run",
		RunE: func(cmd *cobra.Command, args []string) error {
			opt, err := read.options()
			if err != nil {
				return err
			}
			im, err := newImport(env, args[0], f)
			if err != nil {
				return err
			}
			defer im.close()
			opt.Photos, opt.Only, opt.All = im.photos.index, only, all
			list, err := listfile.ReadEntries(im.input, opt)
			if err := explainReading(im.path, list, err); err != nil {
				return err
			}
			// Answers to questions are left out: giving them goes on with the same batch.
			settings, err := json.Marshal([]any{opt.Set, opt.Columns})
			if err != nil {
				return err
			}
			im.mapSum, im.sheet, im.asksNode = importer.Digest(settings), cell.Fold(opt.Sheet), true
			im.report.Lines, im.report.Problems, im.report.Warnings = list.Lines, list.Problems, list.Warnings
			im.report.Reading, im.bySource = newReading(list), list.SourceFormat() != ""
			if im.report.Reading.Gone, err = linkImported(cmd.Context(), env, list); err != nil {
				return err
			}
			im.saveRejected = func() error {
				// A line whose photo the node refused is written without it, and would be entered twice.
				rejected := slices.DeleteFunc(slices.Clone(im.report.Problems), func(p listfile.Problem) bool {
					return strings.HasPrefix(p.Field, "photo ") && !im.refused[p.Line]
				})
				return im.report.Reading.saveRejected(list, rejected, im.path, &read, f.dryRun)
			}
			return im.run(cmd.Context(), list.Records)
		},
	}
	read.add(cmd, listfile.EntryKeys)
	cmd.Flags().StringSliceVar(&only, "only", nil, "of another service's list, the persons whose ids fit a pattern such as 'LYi.02[1-6]'")
	cmd.Flags().BoolVar(&all, "all", false, "of another service's list, every person")
	cmd.Flags().StringVar(&f.identity, "identity", "", "file of the private key, for an export that is encrypted")
	cmd.MarkFlagsMutuallyExclusive("only", "all")
	f.add(cmd, "check everything, also on the node, and write nothing")
	return env.WithLinkFlags(cmd)
}

// linkImported connects a list from another service with the entries that its earlier files made, and returns those whose
// persons it no longer has.
func linkImported(ctx context.Context, env *cli.Env, list *listfile.List) ([]listfile.Imported, error) {
	if list.SourceFormat() == "" {
		return nil, nil
	}
	var earlier []listfile.Imported
	c, params := env.Client(), &client.ListEntriesParams{Source: client.ListEntriesParamsSource(list.SourceFormat()), Limit: 500}
	for {
		page, err := cli.Answer[client.EntryList](c.ListEntries(ctx, params))
		if err != nil {
			return nil, err
		}
		for _, e := range page.Items {
			source := watchlist.Source{Format: string(e.Source.Format), List: e.Source.List, ID: e.Source.Id}
			earlier = append(earlier, listfile.Imported{Entry: watchlist.EntryID(e.Id), Source: source})
		}
		if params.Cursor = page.Next; page.Next == "" {
			return list.Link(earlier), nil
		}
	}
}
