package stop

import (
	"errors"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/wait"
)

const (
	// maxShiftHours is how far back the API lists an account's referrals.
	maxShiftHours = 72
	// awaitPause is how long 'vigie hit await' pauses after an answer without news.
	awaitPause = 2 * time.Second
	linkDown   = "The link is down: decisions may be missing. Ask the second line in person."
)

// shiftOutput is what 'vigie hit shift --json' prints.
type shiftOutput struct {
	client.Shift
	Referrals []client.Referral `json:"referrals"`
	Current   bool              `json:"current"`
}

func hitShiftCmd(env *cli.Env) *cobra.Command {
	hours := 12
	cmd := &cobra.Command{
		Use: "shift", Short: "Count your own checks, and list the results of your leads", Args: cli.NoArgs,
		Example: "  vigie hit shift --hours 8",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if hours < 1 || hours > maxShiftHours {
				return cli.Usagef("--hours: give 1 to %d", maxShiftHours)
			}
			c := env.Client()
			shift, err := cli.Answer[client.Shift](c.GetMyShift(cmd.Context(), &client.GetMyShiftParams{Hours: hours}))
			if err != nil {
				return err
			}
			list, err := cli.Answer[client.ReferralList](c.ListMyReferrals(cmd.Context(), &client.ListMyReferralsParams{Hours: hours}))
			if err != nil {
				return err
			}
			out := shiftOutput{Shift: *shift, Referrals: list.Items, Current: list.Current}
			return env.Print(out, func(w *cli.Printer) { writeShift(w, &out) })
		},
	}
	cmd.Flags().IntVar(&hours, "hours", hours, "how many hours to look back")
	return cmd
}

func writeShift(w *cli.Printer, s *shiftOutput) {
	w.Rowf("Since %s: %d searches at this node, %d with a lead.", cli.FormatTime(s.Since), s.Searches, s.Alerts)
	if s.Skipped > 0 {
		w.Rowf("Leads and questions skipped: %d.", s.Skipped)
	}
	if !s.Current {
		w.Rowf(linkDown)
	}
	if len(s.Referrals) > 0 {
		w.Head("SEARCHED", "STATUS", "ABOUT", "RECORD", "TICKET")
	}
	for _, r := range s.Referrals {
		subject := describeSubject(w.Language, r.EntryName, &r.Document)
		if r.Unsettled && r.EntryName == "" {
			subject = w.Text("unsettled namesake")
		}
		cli.Row(w, cli.FormatTime(r.SearchedAt),
			describeStatus(w.Language, r.Status, r.Awaits, findLastMeasure(&r))+describeOrder(w.Language, r.Instruction, r.EntryNow)+
				markView(w.Language, r.View),
			subject, r.Id, findTicket(r.Stop))
	}
}

func hitAwaitCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "await RECORD", Short: "Wait until the second line has answered your referral",
		Args: cli.ExactArgs(1, "the id of a record, as 'vigie hit report' printed it"),
		Long: `The command ends when the referral is decided, or when one person has confirmed it and a
second confirmation is needed.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, ctx := env.Client(), cmd.Context()
			for seen, warned := "", false; ; {
				list, err := cli.Answer[client.ReferralList](c.ListMyReferrals(ctx,
					&client.ListMyReferralsParams{Hours: maxShiftHours, Seen: seen, Wait: watchSeconds}))
				if err != nil {
					return err
				}
				i := slices.IndexFunc(list.Items, func(r client.Referral) bool { return r.Id == args[0] })
				switch {
				case i >= 0 && isAnswered(&list.Items[i]):
					return printAnswer(env, &list.Items[i])
				case !warned && !list.Current:
					env.Tell(linkDown)
					warned = true
				case !warned && i < 0:
					env.Tell("Waiting: the record has not arrived yet, or is none of yours. 'vigie hit shift' lists them.")
					warned = true
				}
				if list.Version == seen {
					wait.Until(ctx, time.After(awaitPause))
				}
				seen = list.Version
			}
		},
	}
}

// isAnswered reports whether a referral has news for the officer who waits for it.
func isAnswered(r *client.Referral) bool {
	if r.Instruction == nil {
		return r.Status != client.VerdictPossible || r.Awaits
	}
	return r.Instruction.Order != client.OrderDecide
}

func printAnswer(env *cli.Env, r *client.Referral) error {
	return env.Print(r, func(w *cli.Printer) {
		w.Field("record", r.Id)
		w.Field("status", describeStatus(w.Language, r.Status, r.Awaits, findLastMeasure(r))+
			describeOrder(w.Language, r.Instruction, r.EntryNow))
		w.Field("next", w.Advice(r.Advice))
		writeView(w, r.View, r.EntryNow)
		writeEntryNow(w, r.EntryNow, r.Status)
	})
}

func hitAnswerCmd(env *cli.Env) *cobra.Command {
	f := &verdictFlags{}
	cmd := &cobra.Command{
		Use: "answer RECORD", Short: "Give the second verdict that your referral waits for",
		Args:    cli.ExactArgs(1, "the id of a record; 'vigie hit shift' shows them"),
		Example: "  vigie hit answer SEN-0192f0c1-… --verdict confirmed --ground face_compared",
		RunE: func(cmd *cobra.Command, args []string) error {
			in, err := f.input()
			if err != nil {
				return err
			}
			c, ctx := env.Client(), cmd.Context()
			list, err := cli.Answer[client.ReferralList](c.ListMyReferrals(ctx, &client.ListMyReferralsParams{Hours: maxShiftHours}))
			if err != nil {
				return err
			}
			i := slices.IndexFunc(list.Items, func(r client.Referral) bool { return r.Id == args[0] && r.Receipt != "" })
			if i < 0 {
				return errors.New("this node knows of no such record that waits for your verdict: 'vigie hit shift' says how yours stand")
			}
			r := &list.Items[i]
			if r.View != nil {
				askReason(env, &in, r.EntryId, r.View.Evidence...)
			}
			reply := cli.Receive[client.VerdictTaken](c.GiveVerdict(ctx, &client.GiveVerdictParams{IdempotencyKey: cli.IdempotencyKey()},
				client.VerdictInput{Receipt: r.Receipt, EntryId: r.EntryId, Verdict: in.Verdict, Grounds: in.Grounds, Note: in.Note}))
			return reply.Print(env, writeVerdict)
		},
	}
	f.add(cmd)
	return cmd
}
