package feed

import (
	"context"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// termsFlags change the terms for one partner. A flag that is not given changes nothing.
type termsFlags struct {
	cmd      *cobra.Command
	askFirst []string
	bureau   string
	isPaused bool
}

func (f *termsFlags) add(cmd *cobra.Command) {
	f.cmd = cmd
	cmd.Flags().StringSliceVar(&f.askFirst, "ask-first", nil, "all actions that wait for your decision on each item, or nothing")
	cli.ChoiceFlag(cmd, "ask-first",
		cli.Choose("arrest", "refuse", "locate", "discreet_check", "inquiry_check", "specific_check", "seize_document", "nothing"))
	cmd.Flags().StringVar(&f.bureau, "bureau", "", "your duty number: posts call it, and hit reports wait for approval; '' ends that")
	cmd.Flags().BoolVar(&f.isPaused, "pause", false, "raise no lead on the partner's list; --pause=false ends that")
}

func (f *termsFlags) isGiven() bool {
	return slices.ContainsFunc([]string{"ask-first", "bureau", "pause"}, f.cmd.Flags().Changed)
}

// editPolicy returns the policy as the flags would have it, and the partner's terms in it.
func (f *termsFlags) editPolicy(ctx context.Context, c *client.Client, partner string) (*client.SharingPolicy, client.PartnerTerms, error) {
	policy, err := cli.Answer[client.SharingPolicy](c.GetSharingPolicy(ctx, &client.GetSharingPolicyParams{}))
	if err != nil {
		return nil, client.PartnerTerms{}, err
	}
	all := watchlist.ValueOf(policy.Terms)
	i := slices.IndexFunc(all, func(t client.PartnerTerms) bool { return t.Partner == partner })
	if i < 0 {
		i = len(all)
		all = append(all, client.PartnerTerms{Partner: partner})
	}
	terms, isChanged := &all[i], f.cmd.Flags().Changed
	if isChanged("ask-first") {
		terms.AskFirst = nil
	}
	for _, action := range f.askFirst {
		if action != "nothing" {
			terms.AskFirst = append(terms.AskFirst, client.Action(action))
		}
	}
	if isChanged("bureau") {
		terms.Bureau = f.bureau
	}
	if isChanged("pause") {
		terms.Paused = f.isPaused
	}
	policy.Terms = &all
	return policy, *terms, nil
}

func partnerTermsCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	var flags termsFlags
	cmd := &cobra.Command{
		Use: "terms COUNTRY", Short: "Say how this country acts on a partner's list, or pause it",
		Args: cli.ExactArgs(1, "a country code, such as MLI"),
		Long: `Changes the partner's terms in the policy, which 'vigie partner policy show' prints. An item
that is paused or waits for a decision raises no lead. A traveller who is not confirmed on it
yet is released. For somebody who is held, the post is told to call you.`,
		Example: "  vigie partner terms MLI --ask-first arrest --bureau '+221 33 800 00 00'\n  vigie partner terms MLI --pause",
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, c := cmd.Context(), env.Client()
			if !flags.isGiven() {
				return cli.Usagef("say what changes: --ask-first, --bureau or --pause")
			}
			if err := cli.Check(c.GetPartner(ctx, args[0], &client.GetPartnerParams{})); err != nil {
				return err
			}
			policy, _, err := flags.editPolicy(ctx, c, args[0])
			if err != nil {
				return err
			}
			if goOn, err := preview.Confirm(ctx, env, client.PlannedChange{Policy: policy}); !goOn {
				return err
			}
			params := &client.SetSharingPolicyParams{IdempotencyKey: cli.IdempotencyKey()}
			if err := cli.Check(c.SetSharingPolicy(ctx, params, *policy)); err != nil {
				return err
			}
			defer cli.TellWhomToCall(ctx, env)
			return env.Confirm(nil, "the terms for %s are in force; 'vigie partner decisions' lists what waits", args[0])
		},
	}
	flags.add(cmd)
	return preview.AddFlags(cmd)
}

// fetchTerms returns the terms in force, or none if the caller can't read the policy.
func fetchTerms(ctx context.Context, env *cli.Env) []client.PartnerTerms {
	policy, err := cli.Answer[client.SharingPolicy](env.Client().GetSharingPolicy(ctx, &client.GetSharingPolicyParams{}))
	if err != nil || policy.Terms == nil {
		return nil
	}
	return *policy.Terms
}

// writeTerms prints a line for each country that has terms.
func writeTerms(w io.Writer, partners []client.Partner, all []client.PartnerTerms) {
	for _, terms := range all {
		parts := watchlist.Map(terms.AskFirst, func(action client.Action) string { return string(action) + " waits for your decision" })
		if terms.Bureau != "" {
			parts = append(parts, "hit reports wait for the bureau at "+terms.Bureau)
		}
		if terms.Paused {
			parts = append(parts, "its list is PAUSED")
		}
		if len(parts) == 0 {
			continue
		}
		if !slices.ContainsFunc(partners, func(p client.Partner) bool { return p.Country == terms.Partner }) {
			parts = append(parts, "but it is NO PARTNER, so check the code in 'vigie partner policy show'")
		}
		cli.Rowf(w, "Terms for %s: %s.", terms.Partner, strings.Join(parts, "; "))
	}
}
