package feed

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func countryReturnedCmd(env *cli.Env) *cobra.Command {
	params := &client.ListReturnedParams{}
	cmd := &cobra.Command{
		Use: "returned", Short: "List what differs after a loss of data, and what was sent back", Args: cli.NoArgs,
		Long: `After 'vigie restore' or 'vigie recover', partners and edge posts send back the lost changes
at their next contact. The entries return to the list as this country had signed them.
Fields that nobody had received are as in the backup, or empty. The command names these
fields, so that you can enter them again. Photos come back from those who had opened them,
and the missing photos are counted. Entries that had been removed from a partner's copy are
suspended: withdraw them, or activate them again. An item leaves this list when somebody
changes it.

For an administrator, the output starts with the persons on whom somebody may have decided
otherwise, the most urgent first: travellers who wait or are held, clearances, refusals,
endings, erasures and accounts. Each line says what to do.

Then come the partners and posts that have not answered. Such a partner keeps its copy and
gets nothing new. The same applies to a partner whose sharing policy was lost. See
'vigie country resume'.`,
		Example: "  vigie country returned",
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.ReturnedList](env.Client().ListReturned(cmd.Context(), params))
			return reply.Emit(env, func(w io.Writer, page *client.ReturnedList) {
				writeDifferences(w, page)
				for _, u := range page.Unsettled {
					writeUnsettled(w, &u)
				}
				cli.Head(w, cli.ChooseLabel(w, "ITEM", "RECORD"), "REVISION", "FROM", "CAME BACK", "TO DO")
				for _, r := range page.Items {
					cli.Row(w, r.Record, r.Revision, cli.Dash(strings.Join(r.From, " ")), cli.FormatTime(r.At), describeReturned(&r))
				}
				cli.MoreRow(w, cmd, "cursor", page.Next)
			})
		},
	}
	cli.AddPageFlags(cmd, &params.Limit, &params.Cursor, "maximum number of items")
	return cmd
}

// writeDifferences writes each person with what differs about him.
func writeDifferences(w io.Writer, page *client.ReturnedList) {
	for _, person := range page.Differences {
		title := cmp.Or(person.Name, person.Differences[0].EntryId)
		if person.Urgent {
			title = "URGENT: " + title
		}
		cli.Row(w, title)
		for _, d := range person.Differences {
			cli.Row(w, "  "+d.Text.En)
			cli.Row(w, "    "+describeSource(&d))
		}
	}
	if page.MoreDifferences > 0 {
		cli.Rowf(w, "Less urgent persons who are not shown: %d.", page.MoreDifferences)
	}
	if len(page.Differences) > 0 {
		cli.Row(w, "")
	}
}

// describeSource says who has decided, when and where, and which record to open.
func describeSource(d *client.Difference) string {
	var parts []string
	if !d.At.IsZero() {
		parts = append(parts, cli.FormatTime(d.At))
	}
	for _, field := range [][2]string{{"by", d.By}, {"post", d.Post}, {"record", d.Record}} {
		if field[1] != "" {
			parts = append(parts, field[0]+" "+field[1])
		}
	}
	if d.Record == "" && d.EntryId != "" {
		parts = append(parts, "item "+d.EntryId)
	}
	return strings.Join(parts, ", ")
}

func describeReturned(r *client.ReturnedRecord) string {
	switch {
	case r.OffList && r.Kind == client.ReturnedRecordKindReport:
		return "withdrawn: report it anew if it still holds"
	case r.OffList:
		return "suspended: withdraw it, or put it in force again"
	}
	var words []string
	if len(r.Missing) > 0 {
		words = append(words, "write anew: "+cli.Join(r.Missing))
	}
	if r.LostPhotos > 0 {
		words = append(words, fmt.Sprintf("enrol anew: photos that nobody gave back (%d)", r.LostPhotos))
	}
	if len(r.Leaves) > 0 {
		words = append(words, "no longer shown to "+strings.Join(r.Leaves, ", ")+": check the sharing policy")
	}
	if len(r.NotHeldBy) > 0 {
		words = append(words, "not stored by "+strings.Join(r.NotHeldBy, ", ")+": check whether it was withdrawn, and its releasable_to")
	} else if r.ReleaseUnknown {
		words = append(words, "check releasable_to: no partner has given it back")
	}
	if r.Conflict {
		words = append(words, "changed here since, so a copy was not taken: check its content")
	}
	return cli.Dash(strings.Join(words, "; "))
}

// writeUnsettled says why a recipient is not settled, and what to do.
func writeUnsettled(w io.Writer, u *client.UnsettledRecipient) {
	switch u.Cause {
	case "policy_lost":
		cli.Row(w, u.Recipient+" was served under a sharing policy that is lost. Set it again: 'vigie partner policy --help'.")
	case "would_lose":
		cli.Row(w, u.Recipient+" holds items that are off the list because another partner had lost them. Decide on each.")
	case "no_answer":
		cli.Row(w, u.Recipient+" has not answered yet with what it holds. If this cluster has a new address, see 'vigie status'.")
	}
	if len(u.Unread) > 0 {
		cli.Row(w, u.Recipient+" holds items that could not be recovered: "+strings.Join(u.Unread, " "))
	}
	if !u.HeldBack {
		return
	}
	if u.Cause == "no_answer" || len(u.Unread) > 0 {
		cli.Row(w, fmt.Sprintf("  Without a link, import its file from 'vigie partner export … --lost-after %d'.", u.LostAfter))
	}
	cli.Row(w, "  It keeps what it holds and gets nothing new, not even withdrawals.")
	cli.Row(w, "  To serve it the list as it is here: vigie country resume "+u.Recipient+" --reason TEXT")
}

func countryResumeCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	var in client.FeedResumption
	cmd := &cobra.Command{
		Use: "resume COUNTRY", Short: "Resume sending the list to a partner after a loss of data",
		Args: cli.ExactArgs(1, "a country code, such as MLI, or post/NAME"),
		Long: `Read 'vigie country returned' first. The partner loses the items that it has not given back,
and gets what the sharing policy now allows. For an edge post, post/NAME only ends the wait
for its answer; 'vigie cluster confirm' gives it new entries.`,
		Example: "  vigie country resume MLI --reason 'the sharing policy is as before the fire'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{ResumeFeed: args[0]}); !goOn {
				return err
			}
			in.Recipient = args[0]
			err := cli.Check(env.Client().ResumeFeed(cmd.Context(), &client.ResumeFeedParams{IdempotencyKey: cli.IdempotencyKey()}, in))
			return env.Confirm(err, "%s gets the list as it is now", args[0])
		},
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why, for the audit log (required)")
	cli.RequireFlags(cmd, "say why: --reason TEXT", "reason")
	return preview.AddFlags(cmd)
}
