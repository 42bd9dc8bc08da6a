package stop

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/list/listfile"
)

// clearFlags holds the flags of 'vigie hit clear'.
type clearFlags struct {
	env              *cli.Env
	in               client.ClearanceInput
	until            string
	grounds          []string
	withdraw, decide bool
}

func hitClearCmd(env *cli.Env) *cobra.Command {
	f := &clearFlags{env: env}
	cmd := &cobra.Command{
		Use: "clear RECORD", Short: "Clear a traveller who is not the wanted person, to prevent further stops",
		Args: cli.ExactArgs(1, "the id of a record that says not_same_person"),
		Long: `Get the traveller's agreement first. This entry then raises no lead on a person who shows
one of the cleared documents, unless the face matches the entry. One line tells the officer
when the traveller was cleared. If the entry has a photo, the officer is first asked to take
a photo. Only hashes of the document numbers are stored, until the end date.

A decision erases the document number that came with the referral. --decide reads that
number first, gives the verdict not_same_person, and clears. After a decision, give the
number with --document.

Give --misused-identity if the wanted person uses this traveller's name or document. The
entry is then left out of the traveller's leads, if a photo is searched and the face differs
from the entry's face. A document that the entry lists can be cleared only with this flag,
and only by an administrator of the entry's owner.`,
		Example: `  vigie hit clear SEN-0192f0c1-… --decide --ground face_compared --until 2027-06-30 --reason 'stopped twice for a resemblance'
  vigie hit clear SEN-0192f0c1-… --document A00123456 --until 2027-06-30 --reason 'stopped twice for a resemblance'
  vigie hit clear SEN-0192f0c1-… --withdraw --reason "at the traveller's wish"`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if utf8.RuneCountInString(strings.TrimSpace(f.in.Reason)) < watchlist.MinFamilyReason {
				return cli.Usagef("say why: --reason TEXT, at least 10 characters; it is kept")
			}
			if _, err := env.Dial(); err != nil {
				return err
			}
			if f.withdraw {
				return f.withdrawClearance(cmd.Context(), args[0])
			}
			return f.clearTraveller(cmd.Context(), args[0])
		},
	}
	fl := cmd.Flags()
	fl.StringSliceVar(&f.in.Documents, "document", nil, "number of a document of the traveller; may be repeated")
	fl.BoolVar(&f.decide, "decide", false, "first decide not_same_person; without --document, take the numbers from the referral")
	fl.StringSliceVar(&f.grounds, "ground", nil, "with --decide, the ground for the verdict: "+strings.Join(grounds, ", "))
	fl.StringVar(&f.until, "until", "", "the last day, such as 31/12/2027, less than a year ahead")
	cli.ReadFlags(cmd, cli.AsUsageReader(cli.ReadDay), "until")
	fl.BoolVar(&f.in.MisusedIdentity, "misused-identity", false, "the wanted person uses the traveller's identity")
	fl.BoolVar(&f.withdraw, "withdraw", false, "revoke the clearance")
	fl.StringVar(&f.in.Reason, "reason", "", "why (required); never who the traveller is")
	cli.ChoiceFlag(cmd, "ground", cli.Choose(grounds...))
	cmd.MarkFlagsMutuallyExclusive("decide", "withdraw")
	return cmd
}

func (f *clearFlags) withdrawClearance(ctx context.Context, record string) error {
	reply := cli.Receive[client.ClearanceWritten](f.env.Client().WithdrawClearance(ctx, record,
		&client.WithdrawClearanceParams{IdempotencyKey: cli.IdempotencyKey()}, client.ClearanceWithdrawal{Reason: f.in.Reason}))
	if reply.Err == nil {
		defer cli.TellWhoLacksRevocation(ctx, f.env)
	}
	return reply.Print(f.env, func(w *cli.Printer, _ *client.ClearanceWritten) { w.Rowf("The traveller is not remembered any more.") })
}

func (f *clearFlags) clearTraveller(ctx context.Context, record string) error {
	switch {
	case !f.decide && len(f.grounds) > 0:
		return cli.Usagef("--ground goes with --decide")
	case !f.decide && len(f.in.Documents) == 0:
		return cli.Usagef("give --document NUMBER, as printed: a decision erases the referral's number. " +
			"If the referral is still open, --decide reads the number, decides and clears")
	case f.until == "":
		return cli.Usagef("give --until YYYY-MM-DD, less than a year ahead")
	}
	day, err := time.Parse(time.DateOnly, f.until)
	if err != nil {
		return err
	}
	f.in.Until = listfile.EndOf(day)
	if f.decide {
		if err := f.decideFirst(ctx, record); err != nil {
			return err
		}
	}
	out, err := cli.Answer[client.ClearanceWritten](f.env.Client().ClearTraveller(ctx, record,
		&client.ClearTravellerParams{IdempotencyKey: cli.IdempotencyKey()}, f.in))
	if err != nil && f.decide {
		return hint.Wrap(err, "The decision stands, but the traveller is not cleared: repeat with --document NUMBER and without --decide.")
	} else if err != nil {
		return err
	}
	return f.env.Print(out, func(w *cli.Printer) {
		w.Rowf("The holder of the document is not stopped for this entry again, until %s, unless the face says otherwise.", f.until)
	})
}

// decideFirst gives the verdict not_same_person. The verdict erases the referral's numbers, so decideFirst reads them before, and
// refuses an end date with which the clearance would fail.
func (f *clearFlags) decideFirst(ctx context.Context, record string) error {
	verdict, err := (&verdictFlags{verdict: string(client.VerdictNotSamePerson), grounds: f.grounds}).input()
	if err != nil {
		return err
	}
	if left := time.Until(f.in.Until).Milliseconds(); left <= 0 || left > watchlist.MaxClearance {
		return cli.Usagef("give --until YYYY-MM-DD, less than a year ahead")
	}
	if err := checkCanClear(ctx, f.env, record); err != nil {
		return err
	}
	typed := len(f.in.Documents) > 0
	if !typed {
		if f.in.Documents, err = readReferredNumbers(ctx, f.env, record); err != nil {
			return err
		}
	}
	params := &client.DecideAdjudicationParams{IdempotencyKey: cli.IdempotencyKey()}
	if _, err := cli.Answer[client.VerdictTaken](f.env.Client().DecideAdjudication(ctx, record, params, verdict)); err != nil {
		return err
	}
	if typed {
		f.env.Tell("Decided: not the same person.")
	} else {
		f.env.Tell("Decided: not the same person. The referral's document numbers are used: %s.", strings.Join(f.in.Documents, ", "))
	}
	return nil
}

// checkCanClear fails if the node says that it would refuse the clearance whatever the verdict.
func checkCanClear(ctx context.Context, env *cli.Env, record string) error {
	a, err := cli.Answer[client.Adjudication](env.Client().GetAdjudication(ctx, record, &client.GetAdjudicationParams{}))
	if err != nil || a.CannotClear.En == "" {
		return err
	}
	language := env.Language()
	return hint.Wrap(errors.New(language.Text("nothing was decided. %s", language.Advice(a.CannotClear))),
		"To let the traveller go now, note the document's number and run 'vigie hit decide RECORD --verdict not_same_person'.")
}

// readReferredNumbers returns the numbers of a referred traveller's documents that a clearance can hold.
func readReferredNumbers(ctx context.Context, env *cli.Env, record string) (numbers []string, _ error) {
	a, err := cli.Answer[client.Attachment](env.Client().GetAttachment(ctx, record))
	if err != nil {
		return nil, err
	}
	for _, d := range a.Traveller.Documents {
		if docnum.Identifies(docnum.Normalise(d.Number)) && !slices.Contains(numbers, d.Number) {
			numbers = append(numbers, d.Number)
		}
	}
	switch {
	case a.State == client.AttachmentStateUnreachable:
		err = errors.New("nothing was decided: the node that may hold the referral's document number does not answer")
	case len(numbers) == 0:
		err = errors.New("nothing was decided: the referral holds no document number")
	default:
		return numbers[:min(len(numbers), watchlist.MaxClearedDocuments)], nil
	}
	return nil, hint.Wrap(err, "Add --document NUMBER, as printed on the traveller's document.")
}
