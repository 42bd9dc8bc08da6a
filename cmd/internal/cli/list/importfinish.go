package list

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// finishFlags are the decisions on what an import has left.
type finishFlags struct {
	importFlags
	keepGone, skipRows bool
}

func importFinishCmd(env *cli.Env) *cobra.Command {
	var f finishFlags
	cmd := &cobra.Command{
		Use: "finish [BATCH]", Short: "Show and decide what imports have left: persons who are gone, and rows", Args: cobra.MaximumNArgs(1),
		Long: `An import is a task until nothing is left to decide. Without a flag, this shows the unfinished
imports of your service, whoever began them. A decision needs BATCH if there are several.

The node keeps nothing of what a row says. To answer or correct a row, import its file again.`,
		Example: "  vigie import finish\n  vigie import finish --withdraw-gone",
		RunE: func(cmd *cobra.Command, args []string) error {
			all, err := fetchUnfinished(cmd.Context(), env, args)
			if err == nil && len(all) > 0 && (f.withdrawGone || f.keepGone || f.skipRows) {
				if len(all) > 1 {
					return cli.Usagef("%d imports are unfinished: name the batch of one, as 'vigie import finish' shows it", len(all))
				}
				if err = f.decide(cmd.Context(), env, &all[0]); err == nil {
					all, err = fetchUnfinished(cmd.Context(), env, nil)
				}
			}
			if err != nil {
				return err
			}
			return env.Emit(map[string]any{"unfinished": all}, func(w io.Writer) { writeUnfinished(w, all) })
		},
	}
	cmd.Flags().BoolVar(&f.withdrawGone, "withdraw-gone", false, "withdraw the persons who have left the list, but for those in doubt")
	cmd.Flags().IntVar(&f.confirmGone, "confirm-gone", 0, "allow up to this many withdrawals, when more than a fifth of the list is gone")
	cmd.Flags().BoolVar(&f.keepGone, "keep-gone", false, "the persons who are not withdrawn stay wanted")
	cmd.Flags().BoolVar(&f.skipRows, "skip-rows", false, "the pending and rejected rows stay unwritten")
	addYesFlag(cmd, &f.yes)
	return env.WithLinkFlags(cmd)
}

// fetchUnfinished returns the unfinished imports of some batches, or all.
func fetchUnfinished(ctx context.Context, env *cli.Env, batches []string) ([]client.UnfinishedImport, error) {
	past, err := cli.Answer[client.PastImportList](env.Client().ListMyImports(ctx))
	if err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(past.Unfinished, func(u client.UnfinishedImport) bool {
		return len(batches) > 0 && !slices.Contains(batches, u.Batch)
	})
	if len(batches) > 0 && len(all) == 0 {
		return nil, hint.Wrap(errors.New("no unfinished import has this batch"), "'vigie import finish' shows those that there are.")
	}
	return append([]client.UnfinishedImport{}, all...), nil
}

func makeGonePlan(u *client.UnfinishedImport) *plan {
	p := &plan{Withdrawal: u.Withdrawal}
	p.Gone = watchlist.Map(u.Gone, func(g client.GoneEntry) goneEntry { return goneEntry{GoneEntry: g} })
	return p
}

// decide carries out the decisions on one import. Its withdrawals are part of its batch, and so of its undo.
func (f *finishFlags) decide(ctx context.Context, env *cli.Env, u *client.UnfinishedImport) error {
	if f.withdrawGone {
		im := &importRun{env: env, flags: f.importFlags, report: importReport{Batch: watchlist.BatchID(u.Batch), Plan: makeGonePlan(u)}}
		im.flags.label = cmp.Or(u.Label, u.Source)
		if im.confirmGone(); im.report.Plan.Unconfirmed {
			err := fmt.Errorf("%d of the list's %d persons are gone, so nothing is decided", u.Withdrawal.Count, u.Withdrawal.ListSize)
			return cli.WithExitCode(hint.Wrap(err, "If the file was whole, add --confirm-gone %d.", u.Withdrawal.Count), exitHeld)
		}
		defer cli.TellWhomToCall(ctx, env)
		if err := im.settleGone(ctx); err != nil {
			return err
		}
		for _, g := range im.report.Plan.Gone {
			if g.Withdrawn {
				env.Note("Withdrawn: %s", cli.Printable(cmp.Or(g.Name, g.EntryId)))
			} else if g.isSure() {
				return nil // The person at the terminal has not agreed, which must not pass for keeping them.
			}
		}
	}
	for part, isSettled := range map[string]bool{"gone": f.keepGone, "rows": f.skipRows} {
		if !isSettled {
			continue
		}
		source := client.ListSource{Name: u.Source, Settle: part}
		if _, err := cli.Answer[client.ImportReport](env.Client().RememberListSource(ctx, u.Batch, nil, source)); err != nil {
			return err
		}
	}
	return nil
}

func writeUnfinished(w io.Writer, all []client.UnfinishedImport) {
	if len(all) == 0 {
		cli.Row(w, "Every import is finished.")
	}
	for _, u := range all {
		title := strings.TrimSpace(u.Label + " of " + u.At.UTC().Format(time.DateOnly))
		if u.Source != listfile.ListOfIDs {
			title += fmt.Sprintf(", in the list %q", u.Source)
		}
		cli.Rowf(w, "The import %s:", title)
		makeGonePlan(&u).writeGone(w)
		for _, r := range u.Rows {
			if r.Pending {
				cli.Rowf(w, "%-9s line %d waits for an answer", "PENDING", r.Row)
			} else {
				cli.Rowf(w, "%-9s line %d must be corrected: %s", "REJECTED", r.Row, cmp.Or(spellOut(r.Field), "see its import"))
			}
		}
		if u.MoreGone+u.MoreRows > 0 {
			cli.Rowf(w, "There are %d more persons and %d more rows. Importing the file again names them.", u.MoreGone, u.MoreRows)
		}
		if len(u.Gone)+u.MoreGone > 0 {
			cli.Rowf(w, "Those who are gone are still wanted. Decide with --withdraw-gone or --keep-gone: vigie import finish %s", u.Batch)
		}
		if len(u.Rows)+u.MoreRows > 0 {
			cli.Rowf(w, "Answer or correct, and import the file again. Or do without the rows: vigie import finish %s --skip-rows", u.Batch)
		}
		cli.Row(w)
	}
}
