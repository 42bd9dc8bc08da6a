package main

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
)

// watchSeconds is how long one request waits for news.
const watchSeconds = 25

func (p *program) hitListCmd() *cobra.Command {
	status, before, all, limit := "possible", "", false, 100
	cmd := &cobra.Command{
		Use: "list", Short: "List what waits for the second line, or the hits", Args: noArgs,
		Example: "  vigie hit list\n  vigie hit list --status confirmed",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if all {
				status = ""
			} else if err := oneOf("--status", status, verdicts); err != nil {
				return err
			}
			c := p.client()
			list, err := answer[client.AdjudicationList](c.ListAdjudications(cmd.Context(), &client.ListAdjudicationsParams{Status: client.Verdict(status), Before: before, Limit: limit}))
			if err != nil {
				return err
			}
			return p.emit(list, func(w io.Writer) {
				row(w, "CHANGED", "STATUS", "ACTION", "POST", "SEARCHED", "BAND", "ENTRY", "RECORD")
				for _, a := range list.Items {
					hitRow(w, &a)
				}
				moreRow(w, cmd, "before", list.Next)
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&status, "status", status, strings.Join(verdicts, ", "))
	f.BoolVar(&all, "all", false, "records of every status")
	f.IntVar(&limit, "limit", limit, "most records to show, 1 to 500")
	f.StringVar(&before, "before", "", "go on where the last page ended")
	return cmd
}

func hitRow(w io.Writer, a *client.Adjudication) {
	row(w, formatTime(a.ChangedAt), hitStatus(a), dash(string(a.Action)), dash(a.Post), formatTime(a.SearchedAt), a.Band, a.EntryId, a.Id)
}

// hitStatus says in a cell how a record stands.
func hitStatus(a *client.Adjudication) string {
	out := string(a.Status)
	if a.Awaits {
		out += ", one more must confirm"
	}
	if a.Discreet {
		out += ", DISCREET"
	}
	return out
}

func (p *program) hitWatchCmd() *cobra.Command {
	since := ""
	return watchFlags(&cobra.Command{
		Use: "watch", Short: "Print what changes, as it changes, until interrupted", Args: noArgs,
		Long:    "Waits at the node and prints a line for each record that is new or has changed. The place\nat the end of a line is where --since goes on after an interruption, so that nothing is\nmissed.",
		Example: "  vigie hit watch\n  vigie hit watch --since 4711.1",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c := p.client()
			ctx := cmd.Context()
			if since == "" {
				newest, err := answer[client.AdjudicationList](c.ListAdjudications(ctx, &client.ListAdjudicationsParams{Limit: 1}))
				if err != nil {
					return err
				}
				if since = "0.0"; len(newest.Items) > 0 {
					since = newest.Items[0].Place
				}
			}
			for {
				list, err := answer[client.AdjudicationList](c.ListAdjudications(ctx, &client.ListAdjudicationsParams{Since: since, Wait: watchSeconds}))
				if ctx.Err() != nil {
					return nil
				} else if err != nil {
					return withHint(err, "Go on where this ended: vigie hit watch --since %s", since)
				}
				for _, a := range list.Items {
					if err := p.printNews(&a); err != nil {
						return err
					}
				}
				since = list.Next
			}
		},
	}, &since)
}

func watchFlags(cmd *cobra.Command, since *string) *cobra.Command {
	cmd.Flags().StringVar(since, "since", "", "the place to go on from (default: what is new from now on)")
	return cmd
}

func (p *program) printNews(a *client.Adjudication) error {
	if p.json {
		return p.emitJSON(a)
	}
	_, err := fmt.Fprintln(p.out, printable(fmt.Sprintf("%s  %s  %s  %s  entry %s  record %s  %s",
		formatTime(a.ChangedAt), hitStatus(a), dash(string(a.Action)), dash(a.Post), a.EntryId, a.Id, a.Place)))
	return err
}

func (p *program) hitShowCmd() *cobra.Command {
	return &cobra.Command{
		Use: "show RECORD", Short: "Show what people made of a candidate", Args: exactArgs(1, "the id of a record; 'vigie hit list' shows them"),
		RunE: func(cmd *cobra.Command, args []string) error {
			a, err := answer[client.Adjudication](p.client().GetAdjudication(cmd.Context(), args[0], &client.GetAdjudicationParams{}))
			if err != nil {
				return err
			}
			return p.emit(a, func(w io.Writer) { writeHit(w, a) })
		},
	}
}

func writeHit(w io.Writer, a *client.Adjudication) {
	row(w, "record", a.Id)
	row(w, "status", hitStatus(a))
	fieldf(w, "entry", "%s, revision %d, action %s", a.EntryId, a.Revision, dash(string(a.Action)))
	fieldf(w, "came up", "%s at %s, searched by %s", formatTime(a.SearchedAt), dash(a.Post), a.SearchedBy)
	fieldf(w, "lead", "%s, carried by %s, query %s on node %.8s", a.Band, dash(joined(a.CarriedBy)), a.QueryId, a.Node)
	for _, s := range a.Steps {
		how := ""
		if s.Kept {
			how += ", kept at a post that was cut off"
		}
		if s.Late {
			how += ", too late to count"
		}
		words := make([]string, len(s.Grounds))
		for i, g := range s.Grounds {
			words[i] = string(g)
		}
		fieldf(w, "verdict", "%s on %s, %s by %s (%s) at %s%s", s.Verdict, dash(strings.Join(words, ", ")), formatTime(s.At), s.By, s.Role, dash(s.Post), how)
		if s.Note != "" {
			row(w, "", s.Note)
		}
	}
	if c := a.Clearance; !c.Until.IsZero() {
		what := "ruled out"
		if c.MisusedIdentity {
			what = "victim of a misused identity"
		}
		fieldf(w, "traveller", "%s, known by %d documents until %s, by %s: %s", what, c.Documents, formatTime(c.Until), c.By, c.Reason)
	}
	row(w, "kept until", formatTime(a.KeepUntil))
}
