package list

import (
	"cmp"
	"context"
	"errors"
	"net/http"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// endKinds are the kinds that a withdrawal can have. It is only read.
var endKinds = []string{"executed", "lifted", "mistaken", "expired"}

// describeEnding names a kind of ending, and what follows from it.
func describeEnding(l cli.Language, kind client.EndKind) string {
	switch kind {
	case "executed":
		return l.Text("executed: a recorded arrest goes on to its handover; in doubt the post calls the owner")
	case "lifted":
		return l.Text("lifted: whoever is held is released, unless another alert keeps them")
	case "mistaken":
		return l.Text("mistaken: whoever is held is released, unless another alert keeps them")
	case "expired":
		return l.Text("expired: a post that holds somebody calls the owner")
	case "":
		return l.Text("no kind stated: a post that holds somebody calls the owner")
	}
	return string(kind)
}

func entryWithdrawCmd(env *cli.Env) *cobra.Command {
	act := setAct{in: client.SetChange{Act: "end"}}
	in := &act.in
	cmd := &cobra.Command{
		Use: "withdraw [ID]...", Short: "Withdraw an entry or a whole case at once, or correct how an entry ended",
		Long: `First lists the travellers who wait or are held because of the entry. --kind decides what
their posts are told. With lifted or mistaken, the traveller is released, unless another
alert applies. With executed, a person whose arrest is recorded is still handed over. In
every other case, the post calls you.

On a terminal, the command asks for a missing kind, and for a confirmation if somebody is
held. If the entry has already ended, the command corrects the kind and the reason. For a
duplicate, use 'vigie entry merge'.

With filters or several ids, the command first shows the count and who is held, and goes on
once you agree, or with --yes. 'vigie entry relist' brings some of them back.`,
		Example: "  vigie entry withdraw SEN-0192… --kind lifted --reason 'warrant lifted by the court'\n" +
			"  vigie entry withdraw --case DKR-2026-0012 --kind lifted --reason 'case dismissed'",
		RunE: func(cmd *cobra.Command, args []string) error {
			act.ids = append(act.ids, args...)
			if err := act.check(cmd); err != nil {
				return err
			}
			d, isAnswered := newDialogue(env), true
			if act.isOne() && !act.DryRun {
				return withdrawEntry(cmd.Context(), d, act.ids[0], client.ReasonInput{Reason: in.Reason, Kind: in.Kind}, act.Yes)
			}
			if in.Kind == "" && d.isAttended && !act.Yes && !act.DryRun {
				in.Kind, isAnswered = d.askKind()
			}
			if !isAnswered {
				return errors.New(env.Language().Text("nothing was withdrawn"))
			}
			env.Note("%s", describeEnding(env.Language(), in.Kind))
			return act.run(cmd.Context(), env)
		},
	}
	cli.AddReasonFlag(cmd, &in.Reason, "a withdrawal needs --reason; it is kept with the entry")
	cmd.Flags().StringVar((*string)(&in.Kind), "kind", "", "how the alert has ended: executed, lifted, mistaken or expired")
	cli.ChoiceFlag(cmd, "kind", cli.Choose(endKinds...))
	return act.addTo(cmd)
}

// withdrawEntry shows who is held on an entry, asks what is open unless yes is set, and withdraws the entry.
func withdrawEntry(ctx context.Context, d *dialogue, id string, in client.ReasonInput, yes bool) error {
	env, l := d.env, d.env.Language()
	stops := lookForStops(ctx, env, id)
	tellStops(env, stops)
	isAnswered := true
	if in.Kind == "" && d.isAttended && !yes {
		in.Kind, isAnswered = d.askKind()
	}
	if len(stops) > 0 {
		env.Note("%s", describeEnding(l, in.Kind))
	}
	if !isAnswered || !d.confirmEnding(stops, yes) {
		return errors.New(l.Text("nothing was withdrawn"))
	}
	params := &client.WithdrawEntryParams{IdempotencyKey: cli.IdempotencyKey()}
	written, err := cli.Answer[client.EntryWritten](env.Client().WithdrawEntry(ctx, id, params, in))
	if err != nil {
		return err
	}
	defer cli.TellWhomToCall(ctx, env)
	defer tellTasks(ctx, env, written)
	return env.Print(written, func(w *cli.Printer) { writeWritten(w, written) })
}

func entryRelistCmd(env *cli.Env) *cobra.Command {
	act := setAct{in: client.SetChange{Act: "relist"}}
	in := &act.in
	var until, review string
	cmd := &cobra.Command{
		Use: "relist [ID]...", Short: "Bring one person or many back on the list after their entries have ended",
		Long: `Makes a new, active entry with the same identity, photos, case and dates. If the end date
has passed, give --until. Whoever is still at a post because of the ended entry gets a lead on
the new one.

For a merged entry, the command takes the merge back. The entry returns under its own id
with its hits, and the other entry loses what this one brought.

With filters or several ids, the command first shows the count and who is held, and goes on
once you agree, or with --yes. Entries that were ended together in the last 30 days return
under their own ids, unless you give dates.`,
		Example: "  vigie entry relist SEN-0192… --reason 'the prisoner was another man'\n" +
			"  vigie entry relist --case DKR-2026-0012/3 --reason 'these warrants stand'",
		RunE: func(cmd *cobra.Command, args []string) error {
			act.ids = append(act.ids, args...)
			typed := env.Typed()
			if until != "" {
				in.ExpiresAt = typed.Day("--until", until, true)
			}
			if review != "" {
				in.ReviewBy = typed.Day("--review", review, false)
			}
			if err := cmp.Or(typed.Err, act.check(cmd)); err != nil {
				return err
			}
			if !act.isOne() || act.DryRun {
				return act.run(cmd.Context(), env)
			}
			tellStops(env, lookForStops(cmd.Context(), env, act.ids[0]))
			one := client.RelistInput{Reason: in.Reason, ReviewBy: in.ReviewBy, ExpiresAt: in.ExpiresAt}
			params := &client.RelistEntryParams{IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.EntryWritten](env.Client().RelistEntry(cmd.Context(), act.ids[0], params, one))
			return reply.Print(env, writeWritten)
		},
	}
	cli.AddReasonFlag(cmd, &in.Reason, "say with --reason why the person is still wanted")
	cmd.Flags().StringVar(&until, "until", "", "the last day of the new entry, YYYY-MM-DD")
	cmd.Flags().StringVar(&review, "review", "", "date of the next review, YYYY-MM-DD")
	return act.addTo(cmd)
}

func entryMergeCmd(env *cli.Env) *cobra.Command {
	var in client.MergeInput
	cmd := &cobra.Command{
		Use: "merge DUPLICATE", Short: "Merge a duplicate into the entry that stays", Args: cli.ExactArgs(1, "the id of an entry"),
		Long: `Names, papers, photos, source and open referrals pass to the entry that stays, and nobody is
released. 'vigie entry relist DUPLICATE' takes the merge back. If the two entries differ in sex,
parents, category, action or countries, correct them first. If births or faces differ, the
command asks on a terminal. For two cases of one person, use 'vigie entry link'.`,
		Example: "  vigie entry merge SEN-0193… --into SEN-0192… --reason 'same person, entered twice'",
		RunE: func(cmd *cobra.Command, args []string) error {
			stops := lookForStops(cmd.Context(), env, args[0])
			tellStops(env, stops)
			written, err := newDialogue(env).joinPersons(func(refuses bool) (*http.Response, error) {
				params := &client.MergeEntryParams{IdempotencyKey: cli.IdempotencyKey(), XRefuseConflicts: refuses}
				return env.Client().MergeEntry(cmd.Context(), args[0], params, in)
			})
			if err != nil {
				return err
			}
			return env.Print(written, func(w *cli.Printer) { writeWritten(w, written) })
		},
	}
	cmd.Flags().StringVar(&in.Into, "into", "", "the id of the entry that stays (required)")
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why (required)")
	cli.RequireFlags(cmd, "a merge needs --into and --reason", "into", "reason")
	return cmd
}
