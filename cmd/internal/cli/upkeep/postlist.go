package upkeep

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/account"
)

const (
	notReported = "not reported"
	// maxPostsInFull is up to how many posts a terminal shows their accounts.
	maxPostsInFull = 3
)

func edgePostListCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "list [NAME]", Short: "List the edge posts, with their problems and what to do",
		Args: cli.Args(cobra.MaximumNArgs(1), "at most the name of one post"),
		Long: `Posts with problems come first. Every node gives the same answer. The figures come from the
post's last contact, which is at most two minutes old while its link works. A terminal shows
accounts if you name a post, or if there are at most three posts.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			list, err := cli.Answer[client.EdgePostList](env.Client().ListEdgePosts(cmd.Context(), &client.ListEdgePostsParams{}))
			if err != nil {
				return err
			}
			if len(args) > 0 {
				list.Items = slices.DeleteFunc(list.Items, func(p client.EdgePost) bool { return !strings.EqualFold(p.Name, args[0]) })
				if len(list.Items) == 0 {
					return cli.Usagef("no post is named %s: 'vigie cluster post list' shows the names", args[0])
				}
			}
			return env.Emit(list, func(w io.Writer) { writePosts(w, list.Items) })
		},
	}
}

func writePosts(w io.Writer, posts []client.EdgePost) {
	if cli.IsPiped(w) {
		writePipedPostTable(w, posts)
	} else {
		writePostTable(w, posts)
	}
	for _, p := range posts {
		cli.Lines(w, cli.DescribePostProblems(p)...)
	}
	writePostModels(w, posts)
	writeHomeAddresses(w, posts)
	isRemoved := func(p client.EdgePost) bool { return p.State == "removed" }
	present := slices.DeleteFunc(slices.Clone(posts), isRemoved)
	if len(present) <= maxPostsInFull || cli.IsPiped(w) {
		writePostHosts(w, present)
		account.WritePostAccounts(w, posts)
	}
}

// writePostHosts says with which file tablets trust each post.
func writePostHosts(w io.Writer, posts []client.EdgePost) {
	for _, p := range posts {
		if p.Hosts != nil {
			cli.Rowf(w, "The home's ca.pem serves for %s at %s.", p.Name, strings.Join(*p.Hosts, ", "))
		}
		if p.RefusedHosts != nil {
			cli.Rowf(w, "At %s, tablets need the ca.pem of %s itself.", strings.Join(*p.RefusedHosts, ", "), p.Name)
		}
	}
}

// healthHeadings are those of listPostHealth's cells.
var healthHeadings = []any{"LIST AGE", "VERSION", "DISK FREE", "CLOCK", "UNSENT", "DECIDERS", "PHONE"}

func writePostTable(w io.Writer, posts []client.EdgePost) {
	cli.Head(w, slices.Concat([]any{"POST", "STATE", "ITEMS", "CONTACT"}, healthHeadings)...)
	for _, p := range posts {
		state, items, contact := string(p.State), "-", "-"
		if p.Condition == "trouble" {
			state += ", TROUBLE"
		}
		if p.State == client.EdgePostStateJoined {
			items, contact = fmt.Sprint(p.Records), formatAge(p.AskedAt)
		}
		if p.InQuarantine {
			items = "-"
		}
		cli.Row(w, slices.Concat([]any{p.Name, state, items, contact}, listPostHealth(p))...)
	}
}

// writePipedPostTable keeps the five released columns first, for the scripts that read them.
func writePipedPostTable(w io.Writer, posts []client.EdgePost) {
	cli.Head(w, slices.Concat([]any{"POST", "STATE", "RECORDS", "STEPS BEHIND", "ASKED", "CONDITION"}, healthHeadings)...)
	for _, p := range posts {
		behind, asked := "-", "-"
		if !p.AskedAt.IsZero() {
			behind, asked = fmt.Sprint(max(0, p.Size-p.VerifiedSize)), formatAge(p.AskedAt)+" ago"
		}
		if p.ClockInDoubt {
			asked += ", CLOCK IN DOUBT: see 'vigie status' there"
		}
		state, records := string(p.State), fmt.Sprint(p.Records)
		if p.InQuarantine {
			state, records, behind = "IN QUARANTINE", "-", "-"
		}
		cli.Row(w, slices.Concat([]any{p.Name, state, records, behind, asked, cli.Dash(p.Condition)}, listPostHealth(p))...)
	}
}

func listPostHealth(p client.EdgePost) []any {
	if p.State != client.EdgePostStateJoined {
		return []any{"-", "-", "-", "-", "-", "-", cli.Dash(p.Phone)}
	}
	cells := []any{formatAge(p.ListCurrentAt)}
	if r := p.Report; r == (client.PostReport{}) {
		cells = append(cells, notReported, "?", "?", "?")
	} else {
		cells = append(cells, r.Release, fmt.Sprintf("%d%%", r.DiskFreePercent), fmt.Sprintf("%+d s", r.ClockAheadS),
			r.Unsent+r.Provisional)
	}
	deciders := "?"
	if p.Deciders != nil {
		deciders = fmt.Sprint(*p.Deciders)
	}
	return append(cells, deciders, cli.Dash(p.Phone))
}

func formatAge(at time.Time) string {
	if at.IsZero() {
		return "?"
	}
	return cli.FormatDuration(max(0, time.Since(at)))
}

// writePostModels prints each set of models once, with the posts that use it.
func writePostModels(w io.Writer, posts []client.EdgePost) {
	users := map[string][]string{}
	for _, p := range posts {
		if r := p.Report; p.State == client.EdgePostStateJoined && r.Model != "" {
			models := strings.TrimSuffix(r.Model+" and "+r.SecondModel, " and ") + ", calibration " + r.Calibration
			users[models] = append(users[models], p.Name)
		}
	}
	for _, models := range slices.Sorted(maps.Keys(users)) {
		cli.Rowf(w, "Face model %s: %s.", models, strings.Join(users[models], ", "))
	}
}

// writeHomeAddresses says which posts have learnt the addresses on the home's card.
func writeHomeAddresses(w io.Writer, posts []client.EdgePost) {
	names := map[string][]string{}
	for _, p := range posts {
		names[p.HomeAddresses] = append(names[p.HomeAddresses], p.Name)
		if p.MissingAddresses != nil {
			cli.Rowf(w, "%s HAS NOT LEARNT %s. Keep its old address working, or run 'vigie cluster post home' there.",
				p.Name, strings.Join(*p.MissingAddresses, ", "))
		}
	}
	if unknown := names["unknown"]; len(unknown) > 0 {
		cli.Rowf(w, "The home's addresses are unknown for %s: read them in 'vigie status' there.", strings.Join(unknown, ", "))
	}
	if known := names["known"]; len(known) > 0 {
		cli.Rowf(w, "All addresses of the home are known at %s.", strings.Join(known, ", "))
	}
}

func edgePostPhoneCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "phone NAME NUMBER", Short: "Set the number to call when a post is silent or has missed a withdrawal",
		Args:    cli.ExactArgs(2, "the name of a post and its phone number, in quotes"),
		Example: "  vigie cluster post phone kidira '+221 33 000 00 00, +221 70 000 00 00'",
		RunE: func(cmd *cobra.Command, args []string) error {
			err := cli.Check(env.Client().UpdateEdgePost(cmd.Context(), args[0], client.EdgePostUpdate{Phone: &args[1]}))
			return env.Confirm(err, "The phone number of %s is now %s.", args[0], cli.Dash(args[1]))
		},
	}
}
