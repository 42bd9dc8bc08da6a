package list

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// The words that the flags of families take, as the API's contract lists them.
var (
	familyParts    = []string{"surname", "given"}
	familyStatuses = []string{"proposed", "accepted", "refused"}
)

// parseChange reads the number of a change.
func parseChange(s string) (int64, error) {
	n, err := strconv.ParseInt(s, 10, 64)
	if err != nil || n < 1 {
		return 0, cli.Usagef("%q is not the number of a change; 'vigie names family history' lists them", s)
	}
	return n, nil
}

func familyProposeCmd(env *cli.Env) *cobra.Command {
	in := client.FamilyChangeInput{Kind: "add"}
	part := ""
	cmd := &cobra.Command{
		Use: "propose SPELLING...", Short: "Propose a new family, or new spellings for an existing family",
		Args: cli.Args(cobra.MinimumNArgs(1), "the spellings"),
		Long: `Without --family, the spellings make a new family. With --family, they join the family that
has this id or this spelling. A spelling is one word in Latin, Arabic or N'Ko script; case
and accents make no difference. A spelling that already belongs to another family is
refused, and the error names that family. Give --allow-shared to put it in both. Nothing
changes until another administrator accepts the proposal.`,
		Example: "  vigie names family propose Djaloo --family Diallo --source 'civil register of Ziguinchor, 2026' --justification 'written " +
			"so on both sides of the border' --dry-run\n  vigie names family propose Tendeng Tendengue --part surname --per-million 300 --source " +
			"'partner service, letter 12/2026' --justification 'two spellings in the passports of one family'",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Spellings = args
			switch {
			case in.Family != "":
				in.Kind = "extend"
			case part == "":
				return cli.Usagef("say what a new family is, --part surname or given; or which family the spellings join, --family")
			}
			in.Part = client.FamilyPart(part)
			return proposeFamily(cmd.Context(), env, in)
		},
	}
	f := cmd.Flags()
	f.StringVar(&in.Family, "family", "", "the family that the spellings join: its id, or a spelling that only this family has")
	f.StringVar(&part, "part", "", "surname or given, for a new family")
	f.IntVar(&in.PerMillion, "per-million", 0,
		"how many names in a million contain a spelling of the new family; by default the name counts as rare, which is stronger evidence")
	f.BoolVar(&in.AllowShared, "allow-shared", false, "spellings may belong to another family too")
	addJustificationFlags(cmd, &in, "proposal")
	cli.ChoiceFlag(cmd, "part", cli.Choose(familyParts...))
	return cmd
}

// addJustificationFlags adds the flags that every proposal has.
func addJustificationFlags(cmd *cobra.Command, in *client.FamilyChangeInput, what string) {
	cmd.Flags().StringVar(&in.Source, "source", "", "the source that supports this change (required)")
	cmd.Flags().StringVar(&in.Justification, "justification", "", "why (required)")
	cmd.Flags().BoolVar(&in.DryRun, "dry-run", false, "only show what would change")
	cli.RequireFlags(cmd, "a "+what+" needs --source and --justification, at least 10 characters each; both are kept for good",
		"source", "justification")
}

func familyWithdrawCmd(env *cli.Env) *cobra.Command {
	in := client.FamilyChangeInput{Kind: "withdraw"}
	cmd := &cobra.Command{
		Use: "withdraw NUMBER", Short: "Propose to undo an accepted change", Args: cli.ExactArgs(1, "the number of an accepted change"),
		Long: `You can withdraw only what administrators have added, not the built-in families. A
withdrawal is a proposal too, so another administrator decides. To cancel your own proposal
before its review, refuse it: 'vigie names family review NUMBER --refuse'.`,
		Example: "  vigie names family withdraw 3 --source 'partner service, letter 15/2026' --justification 'two families after all'",
		RunE: func(cmd *cobra.Command, args []string) error {
			n, err := parseChange(args[0])
			if err != nil {
				return err
			}
			in.Change = n
			return proposeFamily(cmd.Context(), env, in)
		},
	}
	addJustificationFlags(cmd, &in, "withdrawal")
	return cmd
}

func proposeFamily(ctx context.Context, env *cli.Env, in client.FamilyChangeInput) error {
	params := &client.ProposeFamilyChangeParams{IdempotencyKey: cli.IdempotencyKey()}
	reply := cli.Receive[client.FamilyProposal](env.Client().ProposeFamilyChange(ctx, params, in))
	return reply.Emit(env, func(w io.Writer, out *client.FamilyProposal) {
		if out.DryRun {
			cli.Row(w, "Dry run: nothing was proposed.")
		} else {
			cli.Row(w, "change", out.Number)
			cli.Row(w, "index", out.Index)
			cli.Fieldf(w, "next", "another administrator: vigie names family review %d --accept --revision %d --reason …",
				out.Number, out.Preview.Revision)
		}
		writeFamilyPreview(w, &out.Preview)
	})
}

func familyReviewCmd(env *cli.Env) *cobra.Command {
	in := client.FamilyReviewInput{}
	accept, refuse, revision := false, false, int64(-1)
	cmd := &cobra.Command{
		Use: "review NUMBER --accept|--refuse", Short: "Accept or refuse a proposed change", Args: cli.ExactArgs(1, "the number of a change"),
		Long: `First check the effect with 'vigie names family show NUMBER'. You cannot accept your own
proposal, but you can cancel it with --refuse. Give --revision as the preview showed it. If
another change was accepted since the preview, the review fails (412).`,
		Example: "  vigie names family show 3\n  vigie names family review 3 --accept --revision 2 --reason 'seen in both registers myself'",
		RunE: func(cmd *cobra.Command, args []string) error {
			n, err := parseChange(args[0])
			switch {
			case err != nil:
				return err
			case accept == refuse:
				return cli.Usagef("decide: --accept or --refuse")
			case in.Reason == "":
				return cli.Usagef("say why: --reason TEXT, at least 10 characters; it is kept for good")
			case accept && revision < 0:
				return cli.Usagef("give --revision, the table that you saw the effect on: 'vigie names family show %d'", n)
			}
			in.Accept, in.Revision = accept, max(revision, 0)
			return reviewFamily(cmd.Context(), env, n, in, revision >= 0)
		},
	}
	f := cmd.Flags()
	f.BoolVar(&accept, "accept", false, "put the change in force")
	f.BoolVar(&refuse, "refuse", false, "refuse the change")
	f.StringVar(&in.Reason, "reason", "", "why (required)")
	f.Int64Var(&revision, "revision", revision, "the table's revision in the preview (required to accept)")
	return cmd
}

// reviewFamily sends a decision. A refusal that names no revision applies to the current revision.
func reviewFamily(ctx context.Context, env *cli.Env, n int64, in client.FamilyReviewInput, known bool) error {
	c := env.Client()
	if !known {
		d, err := cli.Answer[client.FamilyChangeDetail](c.GetFamilyChange(ctx, n, &client.GetFamilyChangeParams{}))
		if err != nil {
			return err
		}
		in.Revision = d.Preview.Revision
	}
	params := &client.ReviewFamilyChangeParams{IdempotencyKey: cli.IdempotencyKey()}
	reply := cli.Receive[client.FamilyReviewed](c.ReviewFamilyChange(ctx, n, params, in))
	return reply.Emit(env, func(w io.Writer, out *client.FamilyReviewed) {
		cli.Row(w, "change", out.Number)
		cli.Row(w, "status", out.Status)
		cli.Row(w, "table", out.Version)
		cli.Row(w, "index", out.Index)
	})
}

func familyHistoryCmd(env *cli.Env) *cobra.Command {
	params := &client.ListFamilyChangesParams{}
	cmd := &cobra.Command{
		Use: "history", Short: "List every change that was proposed, the newest first", Args: cli.NoArgs,
		Long: `Shows who proposed each change, who decided, and the resulting revision of the table.
Nothing is ever removed from this history.`,
		Example: "  vigie names family history --status proposed",
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.FamilyChangeList](env.Client().ListFamilyChanges(cmd.Context(), params))
			return reply.Emit(env, func(w io.Writer, list *client.FamilyChangeList) {
				cli.Head(w, "NUMBER", "KIND", "WHAT", "STATUS", "REVISION", "PROPOSED", "BY", "REVIEWED BY", "REASON")
				for _, x := range list.Items {
					cli.Row(w, x.Number, x.Kind, describeChange(&x), formatChangeStatus(&x), x.Revision, cli.FormatTime(x.ProposedAt),
						fmt.Sprintf("%.13s", x.ProposedBy), cli.Dash(fmt.Sprintf("%.13s", x.ReviewedBy)), cli.Dash(truncate(x.Reason)))
				}
				cli.MoreRow(w, cmd, "cursor", list.Next)
			})
		},
	}
	cmd.Flags().StringVar((*string)(&params.Status), "status", "", strings.Join(familyStatuses, ", "))
	cli.ChoiceFlag(cmd, "status", cli.Choose(familyStatuses...))
	cli.AddPageFlags(cmd, &params.Limit, &params.Cursor, "maximum number of changes")
	return cmd
}

// describeChange says in a table cell what a change does.
func describeChange(c *client.FamilyChange) string {
	switch c.Kind {
	case "withdraw":
		return fmt.Sprintf("change %d", c.Change)
	case "extend":
		return c.Family + " + " + strings.Join(c.Spellings, ", ")
	}
	return strings.Join(c.Spellings, ", ")
}

func formatChangeStatus(c *client.FamilyChange) string {
	if c.WithdrawnBy != 0 {
		return fmt.Sprintf("%s, withdrawn by %d", c.Status, c.WithdrawnBy)
	}
	return string(c.Status)
}

func writeFamilyChange(w io.Writer, c *client.FamilyChange) {
	cli.Row(w, "change", c.Number)
	cli.Row(w, "kind", c.Kind)
	cli.Row(w, "what", describeChange(c))
	cli.Row(w, "status", formatChangeStatus(c))
	if c.PerMillion > 0 {
		cli.Fieldf(w, "names with it", "about %d of a million", c.PerMillion)
	}
	cli.Row(w, "source", c.Source)
	cli.Row(w, "justification", c.Justification)
	cli.Fieldf(w, "proposed", "%s by %s, index %d", cli.FormatTime(c.ProposedAt), c.ProposedBy, c.ProposedIndex)
	if c.ReviewedBy != "" {
		cli.Fieldf(w, "reviewed", "%s by %s, index %d", cli.FormatTime(c.ReviewedAt), c.ReviewedBy, c.ReviewedIndex)
		cli.Row(w, "reason", c.Reason)
	}
	if c.Revision > 0 {
		cli.Row(w, "revision of the table", c.Revision)
	}
}

// writeFamilyPreview shows what a change would do to the list.
func writeFamilyPreview(w io.Writer, v *client.FamilyPreview) {
	cli.Fieldf(w, "table", "%s, revision %d; then %s", v.Version, v.Revision, v.Then)
	cli.Row(w, "family", cli.Dash(v.Family))
	cli.Fieldf(w, "entries", "%d can be found by name, %d have one of the spellings", v.Entries, v.Bearers)
	cli.Row(w, "linked", v.Linked)
	cli.Row(w, "nearer", v.Nearer)
	cli.Row(w, "parted", v.Parted)
	for _, s := range v.Spellings {
		mark := ""
		if s.New {
			mark = " (this change)"
		}
		cli.Fieldf(w, "", "%s: %d entries%s", s.Spelling, s.Entries, mark)
	}
	for _, s := range v.Shared {
		cli.Fieldf(w, "SHARED", "%s belongs already to %s", s.Spelling, strings.Join(s.Families, ", "))
	}
}
