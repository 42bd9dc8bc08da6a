package feed

import (
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

var decisionResults = map[string]string{
	"refuse": "refused. Whoever is held on it alone is released. A second administrator must review this. " +
		"Make a backup now: an older one lacks the refusal",
	"review":   "reviewed: the refusal stands",
	"accept":   "accepted: it is in force here, unless its owner has ended it or its list is paused",
	"send":     "the report goes to the partner",
	"withhold": "the report stays here, and can still be sent later",
}

var stateWords = map[client.PartnerItemState]string{
	"unsent": "hit report: send or withhold", "unreviewed": "refused: review or accept", "action": "outside the terms: accept or refuse",
	"same_person": "may be a refused person: accept or refuse", "refused": "refused", "withheld": "hit report, withheld",
	"accepted": "accepted",
}

func partnerDecideCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	var in client.PartnerDecisionInput
	cmd := &cobra.Command{
		Use: "decide DECISION ID", Short: "Refuse or accept a partner's item, or approve a hit report",
		Args: cli.ExactArgs(2, "refuse, review, accept, send or withhold, and then an id"),
		Long: `refuse    The entry or reported document raises no lead in this country, nor do the
          warrants that are linked with it. Whoever is held on these alone is released, and
          the partner is told nothing more of that person.
review    A second administrator upholds a refusal.
accept    Lifts a refusal, or puts an item in force that waits for a decision. Its hit reports
          then leave, unless they need approval or you have withheld them.
send      Lets a hit report go to the partner. This cannot be taken back.
withhold  Keeps a hit report here.`,
		Example: "  vigie partner decide refuse MLI-0192… --reference 'decision 14/2027'",
		RunE: func(cmd *cobra.Command, args []string) error {
			result, isKnown := decisionResults[args[0]]
			if !isKnown {
				return cli.Usagef("begin with refuse, review, accept, send or withhold, and then give the id")
			}
			in.Decision, in.Id = client.PartnerDecisionKind(args[0]), args[1]
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{Decide: in}); !goOn {
				return err
			}
			params := &client.DecideOnPartnerItemParams{IdempotencyKey: cli.IdempotencyKey()}
			err := cli.Check(env.Client().DecideOnPartnerItem(cmd.Context(), params, in))
			if err == nil && in.Decision == "refuse" {
				defer cli.TellWhomToCall(cmd.Context(), env)
			}
			return env.Confirm(err, "%s", result)
		},
	}
	cmd.Flags().StringVar(&in.Reference, "reference", "", "the number of the written decision, to refuse or accept; never its ground")
	cmd.Flags().Int64Var(&in.Version, "if-version", 0, "send the report only if it still has this version")
	return preview.AddFlags(cmd)
}

func partnerDecisionsCmd(env *cli.Env) *cobra.Command {
	var params client.ListPartnerDecisionsParams
	cmd := &cobra.Command{
		Use: "decisions", Short: "List refusals, and the items and hit reports that wait for a decision", Args: cli.NoArgs,
		Example: "  vigie partner decisions",
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.PartnerItemList](env.Client().ListPartnerDecisions(cmd.Context(), &params))
			return reply.Emit(env, func(w io.Writer, list *client.PartnerItemList) {
				cli.Head(w, "ID", "STATE", "ABOUT")
				for _, x := range list.Items {
					writeItem(w, x)
				}
				if list.Truncated {
					cli.Rowf(w, "There are more: --offset %d", params.Offset+len(list.Items))
				}
			})
		},
	}
	cmd.Flags().IntVar(&params.Offset, "offset", 0, "how many to skip")
	return cmd
}

func writeItem(w io.Writer, x client.PartnerItem) {
	facts := slices.Clone(x.Names)
	for _, b := range x.Births {
		facts = append(facts, b.Date)
	}
	facts = slices.Concat(facts, x.Documents, []string{string(x.Action), x.Offence, x.Contact})
	cli.Row(w, x.Id, stateWords[x.State], cli.Dash(strings.Join(slices.DeleteFunc(facts, func(s string) bool { return s == "" }), ", ")))
	if r := x.Report; r.Id != "" {
		cli.Rowf(w, "  version %d tells %s: %s, measure %s, at %s on %s",
			x.Version, x.Partner, r.Verdict, cli.Dash(string(r.Measure)), cli.Dash(r.Post), cli.FormatTime(r.At))
	}
	for _, s := range x.Steps {
		cli.Rowf(w, "  %s by %s on %s: %s", s.Decision, s.By, cli.FormatTime(s.At), cli.Dash(s.Reference))
	}
}
