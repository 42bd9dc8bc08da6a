package search

import (
	"fmt"
	"io"
	"strconv"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// SearchRulesCmd returns the command 'vigie search-rules'.
func SearchRulesCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("search-rules", "Show or change the limits on face search, for the whole cluster",
		`The setting match.target_fpir is the share of unlisted travellers who may get a
false lead. The search rules set the maximum for that setting. A higher share means a lower
threshold, so more innocent people are stopped. A share above 0.01 needs two administrators
and a reason.

Face search for minors is off at first, and also needs two administrators and a reason.
Minors are still found by name and by document, and only the second line sees those leads.`,
		searchRulesShowCmd(env), searchRulesProposeCmd(env), searchRulesReviewCmd(env))
}

func searchRulesShowCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show", Short: "Show the rules in force and every decision", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.SearchRules](env.Client().GetSearchRules(cmd.Context()))
			return reply.Emit(env, func(w io.Writer, r *client.SearchRules) {
				cli.Fieldf(w, "target FPIR", "%g at most; this node searches at %g (match.target_fpir %g)", r.TargetFpir, r.NodeFpir, r.NodeSetting)
				cli.Row(w, "minors", describeMinorsRule(r.MinorsFpir))
				for _, c := range r.History {
					writeRuleChange(w, &c)
				}
			})
		},
	}
}

func describeMinorsRule(fpir float64) string {
	if fpir == 0 {
		return "not found by their faces; by names and documents, for the second line"
	}
	return fmt.Sprintf("found by their faces at a target FPIR of %g, for the second line", fpir)
}

func writeRuleChange(w io.Writer, c *client.RuleChange) {
	cli.Row(w, fmt.Sprintf("change %d", c.Number), fmt.Sprintf("%s: target FPIR %g, minors %g; by %.13s on %s: %s",
		c.Status, c.TargetFpir, c.MinorsFpir, c.ProposedBy, cli.FormatTime(c.ProposedAt), c.Reason))
	switch {
	case c.Status == "proposed":
		cli.Fieldf(w, "next", "another administrator: vigie search-rules review %d --accept --reason …", c.Number)
	case c.ReviewedBy != "":
		cli.Fieldf(w, "", "decided by %.13s on %s: %s", c.ReviewedBy, cli.FormatTime(c.ReviewedAt), c.Review)
	}
}

func searchRulesProposeCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	in := client.SearchRulesInput{}
	cmd := &cobra.Command{
		Use: "propose", Short: "Propose new rules; stricter rules apply at once", Args: cli.NoArgs,
		Example: "  vigie search-rules propose --target-fpir 0.02 --reason 'second look at each traveller during the trial in Rosso'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c := env.Client()
			now, err := cli.Answer[client.SearchRules](c.GetSearchRules(cmd.Context()))
			if err != nil {
				return err
			}
			if !cmd.Flags().Changed("target-fpir") {
				in.TargetFpir = now.TargetFpir
			}
			if !cmd.Flags().Changed("minors-fpir") {
				in.MinorsFpir = now.MinorsFpir
			}
			rules := client.PlannedRules{TargetFpir: in.TargetFpir, MinorsFpir: in.MinorsFpir}
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{SearchRules: rules}); !goOn {
				return err
			}
			return cli.Receive[client.RuleChange](c.ProposeSearchRules(cmd.Context(), in)).Emit(env, writeRuleChange)
		},
	}
	cmd.Flags().Float64Var(&in.TargetFpir, "target-fpir", 0, "the maximum for match.target_fpir (default: unchanged)")
	cmd.Flags().Float64Var(&in.MinorsFpir, "minors-fpir", 0,
		"the target for entries about minors, at most a tenth of --target-fpir; 0 turns their face search off (default: unchanged)")
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why, 10 characters at least (required)")
	cli.RequireFlags(cmd, "give --reason: it is kept for good", "reason")
	return preview.AddFlags(cmd)
}

func searchRulesReviewCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	in, refuse := client.RuleReviewInput{}, false
	cmd := &cobra.Command{
		Use: "review NUMBER --accept|--refuse", Short: "Accept or refuse proposed rules", Args: cli.ExactArgs(1, "the number of a change"),
		Long: "You cannot accept your own proposal, but you can cancel it with --refuse.",
		RunE: func(cmd *cobra.Command, args []string) error {
			n, err := strconv.ParseInt(args[0], 10, 64)
			if err != nil || n < 1 {
				return cli.Usagef("%q is not the number of a change; 'vigie search-rules show' lists them", args[0])
			}
			if in.Accept == refuse || in.Reason == "" {
				return cli.Usagef("give --accept or --refuse, and --reason")
			}
			if in.Accept || preview.DryRun {
				if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{AcceptRules: n}); !goOn {
					return err
				}
			}
			return cli.Receive[client.RuleChange](env.Client().ReviewSearchRules(cmd.Context(), n, in)).Emit(env, writeRuleChange)
		},
	}
	cmd.Flags().BoolVar(&in.Accept, "accept", false, "apply the proposed rules")
	cmd.Flags().BoolVar(&refuse, "refuse", false, "keep the current rules")
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why, 10 characters at least (required)")
	return preview.AddFlags(cmd)
}
