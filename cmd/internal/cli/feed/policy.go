package feed

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"
	"go.yaml.in/yaml/v3"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func partnerPolicyCmd(env *cli.Env) *cobra.Command {
	return cli.Group("policy", "Show or change what is shared with partners and other services",
		`The policy is one file. To change it:

  vigie partner policy show > policy.yaml
  vigie partner policy set policy.yaml

  grants:
    - partner: MLI
      categories: [smuggler, trafficker]   # left out: all
      groups: [identity, templates]        # also documents, photo, case, objects
      reports: true                        # reported documents too
  caveats:
    - caveat: informant
      withhold: [case]
      services: true                       # from the country's other services too
  services:
    - service: Douanes                     # left out: every other service
      of: CENTIF                           # whose entries; left out: all others'
      groups: [core, documents]            # left out: nothing
  terms:                                   # left out: unchanged; see 'vigie partner terms'
    - {partner: MLI, ask_first: [arrest], bureau: '+221 33 800 00 00', paused: false}
  custody: {wait_minutes: 120, hold_minutes: 1440}   # then a traveller calls for attention

An entry goes only to countries that its releasable_to names, and to none if it has a
caveat that the policy does not list.

The services of this country see each other's entries in full, unless a rule under
'services' limits this. A search still finds every entry. An officer who may not see the
entry is told that the traveller may be wanted, what to do, and whom to call. Only discreet
checks are hidden from a service that may not see them; their owner is told of the lead.

'vigie partner preview' shows the effect of the policy on an entry.`, policyShowCmd(env), policySetCmd(env))
}

func policyShowCmd(env *cli.Env) *cobra.Command {
	params := &client.GetSharingPolicyParams{}
	cmd := &cobra.Command{
		Use: "show", Short: "Print the current or an earlier policy, in the format that 'set' reads", Args: cli.NoArgs,
		Example: "  vigie partner policy show > policy.yaml\n  vigie partner policy show --revision 3",
		RunE: func(cmd *cobra.Command, _ []string) error {
			pol, err := cli.Answer[client.SharingPolicy](env.Client().GetSharingPolicy(cmd.Context(), params))
			if err != nil {
				return err
			}
			if env.JSON {
				return env.EmitJSON(pol)
			}
			return writePolicy(env.Out, pol)
		},
	}
	cmd.Flags().Int64Var(&params.Revision, "revision", 0, "print this earlier revision, with who set it and when")
	return cmd
}

// writePolicy writes a policy as YAML with the API's field names.
func writePolicy(w io.Writer, pol *client.SharingPolicy) error {
	b, err := json.Marshal(pol)
	if err != nil {
		return err
	}
	// JSON is YAML: the order of its keys stays.
	var doc yaml.Node
	if err := yaml.Unmarshal(b, &doc); err != nil {
		return err
	}
	useBlockStyle(&doc)
	enc := yaml.NewEncoder(w)
	enc.SetIndent(2)
	if err := enc.Encode(&doc); err != nil {
		return err
	}
	return enc.Close()
}

// useBlockStyle switches a YAML node from JSON's flow style to block style, except for short lists.
func useBlockStyle(n *yaml.Node) {
	n.Style = 0
	if n.Kind == yaml.SequenceNode && len(n.Content) > 0 && n.Content[0].Kind == yaml.ScalarNode {
		n.Style = yaml.FlowStyle
	}
	for _, c := range n.Content {
		useBlockStyle(c)
	}
}

// readPolicy reads YAML or JSON and refuses unknown fields.
func readPolicy(b []byte) (client.SharingPolicy, error) {
	var pol client.SharingPolicy
	var v any
	if err := yaml.Unmarshal(b, &v); err != nil {
		return pol, fmt.Errorf("the policy is not YAML: %w", err)
	}
	again, err := json.Marshal(v)
	if err != nil {
		return pol, fmt.Errorf("the policy can't be read: %w", err)
	}
	dec := json.NewDecoder(bytes.NewReader(again))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&pol); err != nil {
		return pol, fmt.Errorf("the policy can't be read: %w", err)
	}
	// An empty list would be left out of the request, and a missing list means all.
	none := func(c []client.Category) bool { return c != nil && len(c) == 0 }
	if slices.ContainsFunc(pol.Grants, func(g client.SharingGrant) bool { return none(g.Categories) }) ||
		slices.ContainsFunc(pol.Services, func(r client.ServiceRule) bool { return none(r.Categories) }) {
		return pol, errors.New("an empty list of categories: leave \"categories\" out for all of them, and empty \"groups\" for none")
	}
	if pol.Grants == nil {
		pol.Grants = []client.SharingGrant{}
	}
	if pol.Caveats == nil {
		pol.Caveats = []client.SharingCaveat{}
	}
	return pol, nil
}

func policySetCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	return preview.AddFlags(&cobra.Command{
		Use: "set FILE", Short: "Replace the sharing policy", Args: cli.ExactArgs(1, "a file with the policy, - for standard input"),
		Long: `The file must have the revision of the current policy, as 'show' printed it. This protects
changes that somebody else made in the meantime. Partners get the change within seconds.`,
		Example: "  vigie partner policy set policy.yaml",
		RunE: func(cmd *cobra.Command, args []string) error {
			b, err := env.ReadText(args[0])
			if err != nil {
				return err
			}
			pol, err := readPolicy(b)
			if err != nil {
				return err
			}
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{Policy: &pol}); !goOn {
				return err
			}
			c := env.Client()
			err = cli.Check(c.SetSharingPolicy(cmd.Context(), &client.SetSharingPolicyParams{IdempotencyKey: cli.IdempotencyKey()}, pol))
			if err := env.Confirm(err, "policy %d is in force", pol.Revision+1); err != nil {
				return err
			}
			return warnOfUnknownServices(cmd.Context(), env, c, pol.Services)
		},
	})
}

// warnOfUnknownServices warns of rules for services that have no account, and the reverse: a mistyped name restricts nobody.
func warnOfUnknownServices(ctx context.Context, env *cli.Env, c *client.Client, rules []client.ServiceRule) error {
	if len(rules) == 0 {
		return nil
	}
	known, err := cli.Answer[client.Offices](c.ListOffices(ctx))
	if err != nil {
		env.Note("the names of the services were not checked: %v", err)
		return nil
	}
	for _, warning := range known.Warnings {
		if env.JSON {
			env.Note("WARNING: %s", warning.Advice.En) // Standard output holds one JSON document.
		} else if err := env.Say("WARNING: %s", warning.Advice.En); err != nil {
			return err
		}
	}
	return nil
}

func partnerPreviewCmd(env *cli.Env) *cobra.Command {
	partner, service := "", ""
	cmd := &cobra.Command{
		Use: "preview ENTRY --partner COUNTRY | --service NAME", Short: "Show what a partner or another service sees of an entry, and why",
		Args: cli.ExactArgs(1, "the id of an entry"),
		Long: `Uses the current policy and the current entry. --json prints the data that the partner or
the service gets.`,
		Example: "  vigie partner preview SEN-0192f0c1-3333-7abc-8def-0123456789ab --partner MLI\n" +
			"  vigie partner preview SEN-0192f0c1-3333-7abc-8def-0123456789ab --service Douanes",
		RunE: func(cmd *cobra.Command, args []string) error {
			if (partner == "") == (service == "") {
				return cli.Usagef("give --partner, a country code such as MLI, or --service, a service of this country")
			}
			c, ctx, id, who := env.Client(), cmd.Context(), args[0], partner+service
			var reply cli.Reply[client.PartnerPreview]
			if partner != "" {
				reply = cli.Receive[client.PartnerPreview](c.PreviewPartnerEntry(ctx, partner, id, &client.PreviewPartnerEntryParams{}))
			} else {
				reply = cli.Receive[client.PartnerPreview](c.PreviewServiceEntry(ctx, service, id, &client.PreviewServiceEntryParams{}))
			}
			return reply.Emit(env, func(w io.Writer, v *client.PartnerPreview) {
				if !v.Shown {
					cli.Row(w, who+" sees nothing of it", v.Detail)
					return
				}
				cli.Head(w, "GROUP", who+" SEES IT", "WHY")
				for _, g := range v.Groups {
					cli.Row(w, g.Group, map[bool]string{true: "yes", false: "no"}[g.Shown], g.Detail)
				}
			})
		},
	}
	cmd.Flags().StringVar(&partner, "partner", "", "the partner's country, by name or code")
	cli.ReadFlags(cmd, cli.ReadOrigin, "partner")
	cmd.Flags().StringVar(&service, "service", "", "a service of this country, as its entries name it")
	return cmd
}
