package feed

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/feed"
)

// PartnerCmd returns the command 'vigie partner'.
func PartnerCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("partner", "Pair with partner countries, and manage what is shared with them",
		`Two countries pair by exchanging cards. A card is a file without secrets. Read its
fingerprint to the partner by telephone, so that nobody can replace the card on the way:

  vigie partner init senegal.card --name … --address … --key …   once; send the card to the partner
  vigie partner add mali.card --fingerprint … --share …          its card, and the fingerprint from the call
  vigie partner status                                           what is shared, or why nothing is

The sharing policy ('vigie partner policy') decides what a partner sees, within the limits
of each entry's releasable_to. 'vigie country' sets a country up with offline keys.`,
		partnerInitCmd(env), partnerCardCmd(env), partnerAddCmd(env),
		partnerListCmd(env, "list", "List the partners"), partnerListCmd(env, "status",
			"Show what is shared with each partner, and any problems"),
		partnerPolicyCmd(env), partnerPreviewCmd(env), partnerDiscloseCmd(env), partnerImportCmd(env),
		readCountryArg(env, partnerShowCmd(env)), readCountryArg(env, partnerRotateCmd(env)), readCountryArg(env, partnerRemoveCmd(env)),
		readCountryArg(env, partnerDisclosuresCmd(env)), readCountryArg(env, partnerExportCmd(env)),
		readCountryArg(env, partnerBodyVersionCmd(env)), readCountryArg(env, partnerTermsCmd(env)),
		partnerDecideCmd(env), partnerDecisionsCmd(env))
}

// readCountryArg lets the first argument of cmd be a country as people type it.
func readCountryArg(env *cli.Env, cmd *cobra.Command) *cobra.Command {
	return env.ReadArg(cmd, 0, "COUNTRY", cli.ReadOrigin)
}

func partnerCardCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "card FILE", Short: "Write this country's card", Args: cli.ExactArgs(1, "the file to write"),
		Long: `Send the file in any way. Then give the partner the fingerprint in a different way, such as
by telephone.`,
		Example: "  vigie partner card senegal.card",
		RunE: func(cmd *cobra.Command, args []string) error {
			st, err := fetchCountryStatus(env, cmd)
			if err != nil {
				return err
			}
			if err := writeCard(args[0], st.Card); err != nil {
				return err
			}
			return env.Emit(struct {
				File        string `json:"file"`
				Fingerprint string `json:"fingerprint"`
			}{args[0], st.Fingerprint}, func(w io.Writer) {
				cli.Row(w, "card", args[0])
				cli.Row(w, "fingerprint", st.Fingerprint)
			})
		},
	}
}

func partnerAddCmd(env *cli.Env) *cobra.Command {
	in, courier := client.PartnerInput{}, false
	var share []string
	var terms termsFlags
	cmd := &cobra.Command{
		Use: "add CARD --fingerprint F", Short: "Pair with a country, using its card",
		Args: cli.ExactArgs(1, "the file with the partner's card"),
		Long: `Give the fingerprint that the partner's staff read to you, not a fingerprint that came with
the file. From then on the partner gets what the sharing policy grants it. Its own list is
fetched from the addresses on its card, unless --courier says that it comes by file.

--share replaces the policy's grants to this partner. It takes identity (names, birth,
parents), documents, templates (to search by face), photo, case, objects (boats, vehicles
and phones, beside another group) and reports (reported documents), or nothing. Only entries
whose releasable_to names the partner are sent.`,
		Example: "  vigie partner add mali.card --fingerprint ABCD-EFGH-IJKL-MNOP-QRST --share identity,documents,templates,reports",
		RunE: func(cmd *cobra.Command, args []string) error {
			grant, err := parseShare(share)
			if err != nil {
				return err
			}
			b, err := os.ReadFile(args[0])
			if err != nil {
				return err
			}
			in.Card, in.Follow = string(b), !courier
			c := env.Client()
			// The node says what is wrong with a card.
			if card, err := feed.ParseCard(in.Card); err == nil && terms.isGiven() {
				in.Terms = &client.PartnerTerms{}
				if _, *in.Terms, err = terms.editPolicy(cmd.Context(), c, string(card.Country)); err != nil {
					return err
				}
			}
			if _, err := cli.Answer[client.Written](c.AddPartner(cmd.Context(),
				&client.AddPartnerParams{IdempotencyKey: cli.IdempotencyKey()}, in)); err != nil {
				return err
			}
			if in.Anew {
				env.Note("Its entries raise no lead until its new list is here. Posts keep whoever waits or is held on one, and call you.")
			}
			if len(share) == 0 {
				return sayPaired(cmd.Context(), env, "it gets only what the policy grants it ('vigie partner policy show')")
			}
			card, err := feed.ParseCard(in.Card)
			if err == nil {
				grant.Partner = string(card.Country)
				err = replaceGrants(cmd.Context(), env, grant)
			}
			if err != nil {
				return hint.Wrap(fmt.Errorf("paired, but the policy could not be changed: %w", err),
					"Run the command again with --replace.")
			}
			return sayPaired(cmd.Context(), env, fmt.Sprintf("%s gets %s of what is releasable to it", card.Country, strings.Join(share, ", ")))
		},
	}
	terms.add(cmd)
	f := cmd.Flags()
	f.StringVar(&in.Fingerprint, "fingerprint", "", "the card's fingerprint, as the partner's staff read it to you (required)")
	f.StringSliceVar(&share, "share", nil, "what the partner gets, separated by commas: "+strings.Join(shareWords, ", "))
	cli.ChoiceFlag(cmd, "share", cli.Choose(shareWords...))
	f.BoolVar(&in.Replace, "replace", false, "replace the card of an existing partner, as after it has lost its country key")
	f.BoolVar(&in.Anew, "anew", false, "as --replace, for a partner that has paired anew: delete its list here, and take its new one")
	f.StringVar(&in.Phone, "phone", "", "the numbers to call when the partner lacks a withdrawal")
	f.BoolVar(&courier, "courier", false, "don't fetch the partner's list: it comes by file")
	f.IntVar(&in.QuotaMb, "quota-mb", 0,
		"the maximum space for the partner's items here, in MiB (default: unchanged, or 256 for a new partner)")
	cli.RequireFlags(cmd, "give --fingerprint, as the partner's people read it out", "fingerprint")
	return cmd
}

// sayPaired reports a pairing, and warns that the partner's entries, which arrive later, may displace own entries.
func sayPaired(ctx context.Context, env *cli.Env, gets string) error {
	if err := env.Say("paired; %s; next: vigie partner status", gets); err != nil {
		return err
	}
	env.Note("Its entries arrive later and share the false-lead budget: 'vigie partner status' says how many of yours they displace.")
	if counts := fetchAlertCounts(ctx, env); !counts.CountedAt.IsZero() {
		env.Note("%s", cli.DescribeDisplaced(&counts))
	}
	return nil
}

// fetchAlertCounts returns the node's last counts, or the zero value: a partner's state is worth showing without them.
func fetchAlertCounts(ctx context.Context, env *cli.Env) client.AlertCounts {
	st, err := cli.Answer[client.ClusterStatus](env.Client().GetCluster(ctx))
	if err != nil {
		return client.AlertCounts{}
	}
	return st.Alerts
}

func partnerListCmd(env *cli.Env, name, short string) *cobra.Command {
	return &cobra.Command{
		Use: name, Short: short, Args: cli.NoArgs,
		Example: "  vigie partner " + name,
		RunE: func(cmd *cobra.Command, _ []string) error {
			list, err := cli.Answer[client.PartnerPage](env.Client().ListPartners(cmd.Context(), &client.ListPartnersParams{}))
			if err != nil {
				return err
			}
			out := struct {
				*client.PartnerPage
				Alerts client.AlertCounts    `json:"alerts,omitzero"`
				Terms  []client.PartnerTerms `json:"terms,omitempty"`
			}{PartnerPage: list}
			if name == "status" && len(list.Items) > 0 {
				out.Alerts, out.Terms = fetchAlertCounts(cmd.Context(), env), fetchTerms(cmd.Context(), env)
			}
			return env.Emit(out, func(w io.Writer) {
				if name == "list" {
					cli.Head(w, "COUNTRY", "NAME", "FINGERPRINT", "PAIRED")
					for _, x := range list.Items {
						cli.Row(w, x.Country, x.Name, x.Fingerprint, cli.FormatTime(x.AddedAt))
					}
					return
				}
				cli.Head(w, "COUNTRY", "SEES", "STEPS", "VERIFIED", "ASKED HERE", "STATE", "ITS LIST HERE")
				for _, x := range list.Items {
					f := x.Sending
					cli.Row(w, x.Country, f.Records, f.Size, describeVerified(f), formatAgo(f.AskedAt), describeSending(f),
						describeReceiving(&x.Receiving))
				}
				if len(list.Items) == 0 {
					cli.Row(w, "No partner, so nothing flows. 'vigie partner --help' says how to pair.")
				}
				if !out.Alerts.CountedAt.IsZero() {
					cli.Row(w, cli.DescribeDisplaced(&out.Alerts))
				}
				for _, country := range list.Former {
					cli.Row(w, describeFormer(country))
				}
				writeTerms(w, list.Items, out.Terms)
				writeObstacles(w, list.Items...)
			})
		},
	}
}

func partnerShowCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show COUNTRY", Short: "Show a partner", Args: cli.ExactArgs(1, "a country code, such as MLI"),
		Long: `'history' is a digest of everything that one country has sent to the other. Compare it with
the partner by telephone. At the same step, both countries must see the same value. If they
do not, somebody is pretending to be one of them.`,
		Example: "  vigie partner show MLI",
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.Partner](env.Client().GetPartner(cmd.Context(), args[0], &client.GetPartnerParams{}))
			return reply.Emit(env, func(w io.Writer, x *client.Partner) {
				f := x.Sending
				cli.Row(w, "country", x.Country)
				cli.Row(w, "name", x.Name)
				cli.Row(w, "addresses", cli.Dash(strings.Join(x.Addresses, ", ")))
				cli.OptionalField(w, "phone", x.Phone)
				cli.Row(w, "fingerprint", x.Fingerprint)
				cli.Fieldf(w, "paired", "%s by %s", cli.FormatTime(x.AddedAt), x.AddedBy)
				cli.Fieldf(w, "room for its list", "%d MiB", x.QuotaMb)
				cli.Row(w, "feed to it", f.Feed)
				cli.Fieldf(w, "  sees", "%d entries and reported documents, under policy %d", f.Records, f.Policy)
				cli.Fieldf(w, "  steps", "%d, epoch %d", f.Size, f.Epoch)
				cli.Row(w, "  history", f.History)
				cli.Row(w, "  verified", describeVerified(f))
				cli.Row(w, "  asked this node", formatAgo(f.AskedAt))
				cli.Fieldf(w, "  secrets", "number %d, drawn %s", f.KeyGeneration, cli.FormatTime(f.KeyedAt))
				cli.Row(w, "  state", describeSending(f))
				if !f.CosignedAt.IsZero() {
					cli.Fieldf(w, "  signed by both", "up to step %d, on %s", f.CosignedSize, cli.FormatTime(f.CosignedAt))
				}
				cli.OptionalField(w, "  loss", describeLoss(f.Loss, f.Loss != client.FeedLoss{}))
				if l := x.Receiving; l.Origin != "" {
					cli.Row(w, "its list here", cli.PartnerListLines([]client.PartnerList{l}, "")[0])
					cli.Row(w, "  history", cli.Dash(l.History))
					cli.Row(w, "  shown to all", describeWitness(&l))
				}
				writeObstacles(w, *x)
			})
		},
	}
}

func partnerRotateCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "rotate COUNTRY", Short: "Replace the secrets of the feed to a partner", Args: cli.ExactArgs(1, "a country code, such as MLI"),
		Long: `Replaces the key that encrypts the feed, and the secret that hides the fields that are not
shared. This happens automatically every 30 days. Run the command if a disk or USB stick
with a file for the partner was lost.`,
		Example: "  vigie partner rotate MLI",
		RunE: func(cmd *cobra.Command, args []string) error {
			params := &client.RotatePartnerParams{IdempotencyKey: cli.IdempotencyKey()}
			err := cli.Check(env.Client().RotatePartner(cmd.Context(), args[0], params))
			return env.Confirm(err, "the feed to %s has new secrets", args[0])
		},
	}
}
