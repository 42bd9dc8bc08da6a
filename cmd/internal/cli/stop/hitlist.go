package stop

import (
	"cmp"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
)

// watchSeconds is how long one request of 'vigie hit watch' waits for changes.
const watchSeconds = 25

func hitListCmd(env *cli.Env) *cobra.Command {
	var post, ticket, search, sort string
	var offset int
	var atPost, againstFace bool
	status, before, entry, all, attention, limit := "possible", "", "", false, false, 100
	cmd := &cobra.Command{
		Use: "list", Short: "List the records that wait for the second line, or the hits", Args: cli.NoArgs,
		Example: "  vigie hit list\n  vigie hit list --status confirmed --entry SEN-0192f0c1-…",
		RunE: func(cmd *cobra.Command, _ []string) error {
			listsStops := search+sort != "" && !cmd.Flags().Changed("status")
			if all || attention || atPost || againstFace || ticket != "" || listsStops {
				status = ""
			}
			params := &client.ListAdjudicationsParams{
				Status: client.Verdict(status), EntryId: entry, Attention: attention, Before: before, Limit: limit, Post: post,
				Ticket: formatTicket(ticket), AtPost: atPost, XVigieSearch: url.PathEscape(search), Sort: sort, Offset: offset,
			}
			if againstFace {
				params.AgainstFace = &againstFace
			}
			reply := cli.Receive[client.AdjudicationList](env.Client().ListAdjudications(cmd.Context(), params))
			return reply.Print(env, func(w *cli.Printer, list *client.AdjudicationList) {
				w.Head("CHANGED", "STATUS", "ACTION", "POST", "SEARCHED", "BAND", "ENTRY", "RECORD", "OFFICER", "ABOUT", "TICKET")
				for _, a := range list.Items {
					writeHitRow(w, &a)
				}
				cli.TotalRow(w, len(list.Items), list.Total)
				cli.MoreRow(w, cmd, "before", list.Next)
				for _, l := range list.Losses {
					cli.Row(w, "! "+w.Language.Advice(l.Notice))
				}
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&status, "status", status, strings.Join(verdicts, ", "))
	cli.RestrictFlag(cmd, "status", cli.Choose(verdicts...))
	f.StringVar(&entry, "entry", "", "only records on this entry, at all posts")
	f.StringVar(&post, "post", "", "only the records of this post")
	f.StringVar(&ticket, "ticket", "", "all records of the traveller with this ticket, such as 482-913")
	f.StringVar(&search, "search", "", "the stops of any age with this ticket, case reference or post")
	cli.AddSortFlags(cmd, &sort, &offset, "searched_at, ticket or post, with one line for each decided stop")
	f.BoolVar(&all, "all", false, "records of every status")
	f.BoolVar(&attention, "attention", false,
		"only releases, calls to an owner, skipped leads, and strong leads that officers dismissed alone")
	f.BoolVar(&atPost, "at-post", false, "travellers who wait, are held or are to be released")
	f.BoolVar(&againstFace, "against-face", false, "records on which somebody confirmed although the face differed")
	f.IntVar(&limit, "limit", limit, "maximum number of records to show, 1 to 500")
	f.StringVar(&before, "before", "", "continue where the last page ended")
	return cmd
}

func writeHitRow(w *cli.Printer, a *client.Adjudication) {
	cli.Row(w, cli.FormatTime(a.ChangedAt), hitStatus(w.Language, a), cli.Dash(w.Word(a.Action)), cli.Dash(a.Post),
		cli.FormatTime(a.SearchedAt), w.Word(a.Band), a.EntryId, a.Id, cmp.Or(a.SearchedByLogin, a.SearchedBy),
		describeSubject(w.Language, a.EntryName, &a.Document), findTicket(a.Stop))
}

// hitStatus describes the state of a record for a table cell.
func hitStatus(l cli.Language, a *client.Adjudication) string {
	var last client.Measure
	if n := len(a.FollowUps); n > 0 {
		last = nameMeasure(a.FollowUps[n-1].Measure, a.FollowUps[n-1].Escaped)
	}
	out := describeStatus(l, a.Status, a.Awaits, last)
	if a.Unsettled && a.Status == client.VerdictPossible {
		out += ", " + l.Text("unsettled namesake")
	}
	if a.Minor {
		out += l.Text(", MINOR: the officer saw no lead, fetch the child")
	} else if a.Discreet {
		out += l.Text(", DISCREET")
	}
	if a.StolenMachine != "" {
		out += l.Text(", FROM A STOLEN MACHINE")
	}
	if a.PredatesRestore {
		out += l.Text(", FROM BEFORE A RESTORE: may be decided already")
	} else if a.HistoryGap.State != "" {
		out += l.Text(", GAP IN ITS HISTORY")
	}
	if a.Conflict != "" {
		out += l.Text(", CONFLICT")
	}
	if a.Unsent {
		out += l.Text(", not sent yet")
	}
	switch a.Attention {
	case client.AdjudicationAttentionRaised:
		out += ", " + strings.ToUpper(l.Advice(a.Instruction.Title))
	case client.AdjudicationAttentionHeldTwice:
		if a.Instruction.Order != client.OrderCallOwner {
			out += l.Text(", ANOTHER TRAVELLER IS HELD AS THIS PERSON")
		}
	case client.AdjudicationAttentionSkipped:
		out += l.Text(", SKIPPED")
	case client.AdjudicationAttentionDismissed:
		if a.Overruled {
			out += l.Text(", TO REVIEW by another supervisor")
		} else {
			out += l.Text(", DISMISSED by an officer alone")
		}
	}
	return out + describeOrder(l, a.Instruction, a.EntryNow) + markView(l, a.View)
}

// describeStatus words a verdict with what is still needed and what followed.
func describeStatus(l cli.Language, status client.Verdict, awaits bool, last client.Measure) string {
	out := l.Word(status)
	if awaits {
		out += l.Text(", one more must confirm")
	}
	if last != "" {
		out += ", " + l.Word(last)
	}
	return out
}

// describeSubject names the listed person or the reported document that a record is about.
func describeSubject(l cli.Language, name string, d *client.ReferredDocument) string {
	if d.ReportId == "" {
		return cli.Dash(name)
	}
	return strings.Join(strings.Fields(l.Text("document %s %s %s", d.Number, d.Issuer, l.Word(d.Status))), " ")
}

func hitWatchCmd(env *cli.Env) *cobra.Command {
	since := ""
	cmd := &cobra.Command{
		Use: "watch", Short: "Print new and changed records until you interrupt the command", Args: cli.NoArgs,
		Long: `Prints a line for each record that is new or has changed. Each line ends with a position.
After an interruption, give the last position to --since, so that you miss nothing.`,
		Example: "  vigie hit watch\n  vigie hit watch --since 4711.1",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c := env.Client()
			ctx := cmd.Context()
			if since == "" {
				newest, err := cli.Answer[client.AdjudicationList](c.ListAdjudications(ctx, &client.ListAdjudicationsParams{Limit: 1}))
				if err != nil {
					return err
				}
				if since = "0.0"; len(newest.Items) > 0 {
					since = newest.Items[0].Place
				}
			}
			for {
				list, err := cli.Answer[client.AdjudicationList](c.ListAdjudications(ctx,
					&client.ListAdjudicationsParams{Since: since, Wait: watchSeconds}))
				if ctx.Err() != nil {
					return nil
				} else if err != nil {
					return hint.Wrap(err, "Go on where this ended: vigie hit watch --since %s", since)
				}
				for _, a := range list.Items {
					if err := printChange(env, &a); err != nil {
						return err
					}
				}
				since = list.Next
			}
		},
	}
	cmd.Flags().StringVar(&since, "since", "", "the position to continue from (default: now)")
	return cmd
}

func printChange(env *cli.Env, a *client.Adjudication) error {
	if env.JSON {
		return env.EmitJSON(a)
	}
	l := env.Language()
	return env.Say("%s", l.Text("%s  %s  %s  %s  entry %s  record %s  %s",
		cli.FormatTime(a.ChangedAt), hitStatus(l, a), cli.Dash(l.Word(a.Action)), cli.Dash(a.Post), a.EntryId, a.Id, a.Place))
}

func hitShowCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show RECORD", Short: "Show a record with its verdicts and measures",
		Args: cli.ExactArgs(1, "the id of a record; 'vigie hit list' shows them"),
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.Adjudication](env.Client().GetAdjudication(cmd.Context(), args[0], &client.GetAdjudicationParams{}))
			return reply.Print(env, writeHit)
		},
	}
}

func writeHit(w *cli.Printer, a *client.Adjudication) {
	w.Field("record", a.Id)
	writeStop(w, a.Stop)
	w.Field("status", hitStatus(w.Language, a))
	if next := a.Instruction; next != nil {
		w.Field("next", w.Advice(next.Advice))
		w.OptionalField("WARNING", w.Advice(next.Notice))
		w.OptionalField("may follow", cli.Words(w.Language, next.Measures))
		if next.CanSplit {
			w.Field("another traveller?", "vigie hit decide "+a.Id+" --split")
		}
	} else if a.EntryNow != nil {
		w.OptionalField("next", w.Advice(a.EntryNow.Advice))
	}
	writeView(w, a.View, a.EntryNow)
	writeEntryNow(w, a.EntryNow, a.Status)
	w.Field("about", describeSubject(w.Language, a.EntryName, &a.Document))
	w.OptionalField("number examined", a.Document.ComparedNumber)
	w.Fieldf("entry", "%s, revision %d, action %s", a.EntryId, a.Revision, cli.Dash(w.Word(a.Action)))
	w.Fieldf("came up", "%s at %s, searched by %s", cli.FormatTime(a.SearchedAt), cli.Dash(a.Post),
		describeAccount(a.SearchedBy, a.SearchedByLogin))
	w.Fieldf("lead", "%s, carried by %s, query %s on node %.8s",
		w.Word(a.Band), cli.Dash(cli.Words(w.Language, a.CarriedBy)), a.QueryId, a.Node)
	if a.Rule.Code != "" && w.IsOnTerminal() {
		w.Fieldf("", "%s", w.Advice(a.Rule.Text))
	}
	for _, s := range a.Steps {
		how := ""
		if s.Kept {
			how += w.Text(", first recorded at the post")
		}
		if s.GivenOn != "" {
			how += w.Text(", given on record %s", s.GivenOn)
		}
		if s.Void {
			how += w.Text(", void")
		} else if s.Splits {
			how += w.Text(", another traveller: the stop was split")
		} else if s.DidNotCome {
			how += w.Text(", did not come")
		} else if s.Dissents {
			how += w.Text(", against a confirmation: the second line decides")
		} else if s.Late {
			how += w.Text(", too late to count")
		}
		w.Fieldf("verdict", "%s on %s, %s by %s (%s) at %s%s",
			w.Word(s.Verdict), cli.Dash(cli.Words(w.Language, s.Grounds)), cli.FormatTime(s.At),
			describeAccount(s.By, s.ByLogin), w.Word(s.Role), cli.Dash(s.Post), how)
		cli.OptionalField(w, "", s.Note)
	}
	if a.View == nil {
		for _, f := range a.FollowUps {
			writeFollowUp(w, f)
		}
	}
	if c := a.Clearance; !c.Until.IsZero() {
		what := w.Text("ruled out")
		if c.MisusedIdentity {
			what = w.Text("victim of a misused identity")
		}
		if c.Unconfirmed {
			what = w.Text("no effect yet: unconfirmed since a restore")
		}
		w.Fieldf("traveller", "%s, known by %d documents until %s, by %s: %s", what, c.Documents, cli.FormatTime(c.Until), c.By, c.Reason)
	}
	w.Field("kept until", cli.FormatTime(a.KeepUntil))
}

// describeAccount gives an account's id, after its login if that is known.
func describeAccount(id, login string) string { return strings.TrimSpace(login + " " + id) }

func hitReportsCmd(env *cli.Env) *cobra.Command {
	waiting := false
	cmd := &cobra.Command{
		Use: "reports", Short: "List the hit reports received from partners and sent to them", Args: cli.NoArgs,
		Long: `When a lead on a partner's entry is decided here, the partner gets a report. The report
gives the entry, the verdict, the post, the time, what agreed or differed, and a pseudonym of
the officer. It does not say who the traveller is. It travels with the feed, by link or by
courier, and waits for as long as the link is down. The partner must acknowledge the report
within 12 hours. After that, the report is marked LATE.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			params := &client.ListHitReportsParams{Waiting: waiting, Limit: 500}
			reply := cli.Receive[client.HitReportList](env.Client().ListHitReports(cmd.Context(), params))
			return reply.Print(env, func(w *cli.Printer, list *client.HitReportList) {
				w.Head("", "PARTNER", "VERDICT", "ENTRY", "POST", "GIVEN", "OFFICER", "ACKNOWLEDGED", "REPORT", "TICKET")
				for _, h := range list.Items {
					answered := w.Text("waits until %s", cli.FormatTime(h.Due))
					switch {
					case !h.AnsweredAt.IsZero():
						answered = cli.FormatTime(h.AnsweredAt)
					case h.Late:
						answered = w.Text("LATE since %s", cli.FormatTime(h.Due))
					}
					status := describeStatus(w.Language, h.Verdict, false, nameMeasure(h.Measure, h.Escaped))
					if h.DidNotCome {
						status = w.Text("did not come")
					} else if h.Object != "" {
						status = w.Text("object seen")
					}
					status += w.DescribeMarks(h.Warnings)
					cli.Row(w, w.Word(h.Direction), h.Partner, status, h.EntryId, cli.Dash(h.Post), cli.FormatTime(h.At),
						h.Officer, answered, h.Id, cli.Dash(h.Ticket))
				}
				if list.Truncated {
					w.Rowf("There are more: --waiting shows only those without an answer.")
				}
			})
		},
	}
	cmd.Flags().BoolVar(&waiting, "waiting", false, "only reports that nobody has acknowledged")
	return cmd
}

func hitAcknowledgeCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "acknowledge REPORT", Short: "Tell a partner that its report on our entry was read",
		Args: cli.ExactArgs(1, "the id of a report; 'vigie hit reports' shows them"),
		RunE: func(cmd *cobra.Command, args []string) error {
			params := &client.AcknowledgeHitReportParams{IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.ClearanceWritten](env.Client().AcknowledgeHitReport(cmd.Context(), args[0], params))
			return reply.Print(env, func(w *cli.Printer, _ *client.ClearanceWritten) {
				w.Rowf("Acknowledged; the partner is told with the next step of its feed.")
			})
		},
	}
}
