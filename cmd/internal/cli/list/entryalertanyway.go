package list

import (
	"bufio"
	"context"
	"errors"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
)

func alertAnywayCmd(env *cli.Env) *cobra.Command {
	return cli.Group("alert-anyway", "Let an entry raise leads on a common name alone (needs two administrators)",
		`A common name alone raises no lead at a border check, because it would stop every namesake.
A document number helps only until the person has a new passport. If you can, add the
details that 'vigie entry impact' suggests. If the name alone must raise leads, one
administrator proposes this and another approves it. Both must be signed in with their
accounts, and both first see the expected number of false leads a day.

The decision ends when the entry's names change. Other changes do not affect it. It applies
at edge posts too, but not in partner countries.`,
		overrideStepCmd(env, client.AlertOverrideInputStepPropose, "Propose that an entry raises leads on its name alone",
			"Proposed for %s. Another administrator must agree: 'vigie entry alert-anyway approve'."),
		overrideStepCmd(env, client.AlertOverrideInputStepApprove, "Approve another administrator's proposal",
			"%s raises leads on its name from now on, while it is active."),
		overrideStepCmd(env, client.AlertOverrideInputStepWithdraw, "Withdraw a proposal, or a decision in force",
			"Withdrawn: %s has the same threshold as other entries."))
}

// overrideStepCmd returns the command for one step of an override. done is the message on success, with %s for the
// entry.
func overrideStepCmd(env *cli.Env, step client.AlertOverrideInputStep, short, done string) *cobra.Command {
	in, sure := client.AlertOverrideInput{Step: step}, false
	withdraws := step == client.AlertOverrideInputStepWithdraw
	cmd := &cobra.Command{
		Use: string(step) + " ID --reason TEXT", Short: short, Args: cli.ExactArgs(1, "the id of an entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if utf8.RuneCountInString(strings.TrimSpace(in.Reason)) < watchlist.MinFamilyReason {
				return cli.Usagef("give --reason, of at least %d characters: it is kept in the entry's history", watchlist.MinFamilyReason)
			}
			c := env.Client()
			params := &client.DecideAlertOverrideParams{IdempotencyKey: cli.IdempotencyKey()}
			if !withdraws {
				revision, err := showOverrideCost(cmd.Context(), env, c, args[0], in.Reason)
				if err != nil {
					return err
				}
				if !sure && !confirmStep(env, step) {
					return hint.Wrap(errors.New("nothing was changed"), "Answer yes, or give --yes, once you have seen the false leads.")
				}
				params.IfMatch = formatETag(revision)
			}
			reply := cli.Receive[client.EntryWritten](c.DecideAlertOverride(cmd.Context(), args[0], params, in))
			return reply.Print(env, func(w *cli.Printer, written *client.EntryWritten) { w.Rowf(done, written.Id) })
		},
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why (required)")
	if !withdraws {
		cmd.Flags().BoolVar(&sure, "yes", false, "do not ask for confirmation after showing the expected false leads")
	}
	return cmd
}

// showOverrideCost prints the expected false alerts of an override on standard error, and returns the revision that
// the estimate is for.
func showOverrideCost(ctx context.Context, env *cli.Env, c *client.Client, id, reason string) (revision int64, err error) {
	e, err := cli.Answer[client.Entry](c.GetEntry(ctx, id, &client.GetEntryParams{}))
	if err != nil {
		return 0, err
	}
	impact, err := cli.Answer[client.Impact](c.EntryImpact(ctx, id, client.ImpactRequest{Purpose: "investigation", Reason: reason}))
	if err != nil {
		return 0, err
	}
	for _, n := range e.Names {
		env.Tell("Name: %s", n.Full)
	}
	if o := e.AlertOverride; o.State != "" {
		env.Tell("Proposed on %s: %s", cli.FormatDate(o.ProposedAt), o.Reason)
	}
	env.Tell("Expected false leads by name: %.3g a day at %g travellers a day.", impact.NameAlertsPerDay, impact.TravellersPerDay)
	for _, s := range impact.ToAdd {
		env.Tell("Would single the person out instead: %s", env.Language().Advice(s.Advice))
	}
	if !impact.Indistinct {
		env.Tell("The entry singles its person out as it is: it needs no such decision today.")
	}
	// The entry was read first: if it changed before the estimate, the node refuses this revision.
	return e.Revision, nil
}

// confirmStep asks on standard error, and reports whether the answer on standard input is yes.
func confirmStep(env *cli.Env, step client.AlertOverrideInputStep) bool {
	env.Tell("Do you %s that the entry raises leads on its name alone? (yes/no)", env.Language().Word(step))
	line, _ := bufio.NewReader(env.In).ReadString('\n') // without an answer it is no
	line = strings.TrimSpace(line)
	return strings.EqualFold(line, "yes") || strings.EqualFold(line, env.Language().Word("yes"))
}
