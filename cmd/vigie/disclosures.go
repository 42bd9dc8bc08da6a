package main

import (
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"vigie/api"
	"vigie/api/client"
	"vigie/cluster/feed"
	"vigie/cluster/received"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Disclosures implements api.Disclosures.
func (d partnerDesk) Disclosures() ([]api.PartnerDisclosure, error) {
	all, err := d.reg.Disclosures()
	out := make([]api.PartnerDisclosure, len(all))
	for i, x := range all {
		out[i] = api.PartnerDisclosure{To: x.To, Entry: x.Entry, Groups: x.Groups, By: x.By, Reason: x.Reason, At: x.At}
	}
	return out, err
}

// Disclosed implements api.Disclosures.
func (d partnerDesk) Disclosed(id watchlist.EntryID) ([]api.DisclosedPart, error) {
	all, err := d.reg.Disclosed(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	out := make([]api.DisclosedPart, len(all.Parts))
	for i, p := range all.Parts {
		var x feed.Disclosure
		if err := command.Unmarshal(p.Disclosure, &x); err != nil {
			return nil, fmt.Errorf("a disclosure that is kept: %w", err)
		}
		out[i] = api.DisclosedPart{Group: p.Group, At: p.At}
		if out[i].Entry, err = x.Entry(); err != nil {
			return nil, fmt.Errorf("a disclosure that is kept: %w", err)
		}
		for j := range out[i].Entry.Faces {
			f := &out[i].Entry.Faces[j]
			f.ID = received.FaceID(id, f.ID)
		}
	}
	return out, nil
}

func (p *program) partnerDiscloseCmd() *cobra.Command {
	var partner, reason string
	var groups []string
	end := false
	cmd := &cobra.Command{
		Use: "disclose ENTRY --partner COUNTRY --group GROUP --reason TEXT", Short: "Show a partner more of one entry than the policy does", Args: usage(cobra.ExactArgs(1), "the id of an entry"),
		Long: `For instance after a confirmed hit. The partner must be shown the entry already. Its nodes
check what comes against the signed feed: it is what it was when the entry was written, and
not what somebody made of it since.

Later versions of the entry are disclosed likewise, until --end. What was told stays told.`,
		Example: "  vigie partner disclose SEN-0192f0c1-3333-7abc-8def-0123456789ab --partner MLI --group case --reason 'hit confirmed at Kidira'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if partner == "" || len(groups) == 0 || reason == "" {
				return usagef("give --partner, --group (identity, templates, documents, photo or case) and --reason")
			}
			c, err := p.dial()
			if err != nil {
				return err
			}
			in := client.PartnerDisclosureInput{Reason: reason, End: end}
			for _, g := range groups {
				if err := oneOf("--group", g, []string{"identity", "templates", "documents", "photo", "case"}); err != nil {
					return err
				}
				in.Groups = append(in.Groups, client.FieldGroup(g))
			}
			if _, err := answer[client.Written](c.DisclosePartnerEntry(cmd.Context(), partner, args[0], &client.DisclosePartnerEntryParams{IdempotencyKey: freshKey()}, in)); err != nil {
				return err
			}
			if end {
				return p.say("%s gets %s of later versions no more.", partner, joined(in.Groups))
			}
			return p.say("%s gets %s of this entry as soon as it asks.", partner, joined(in.Groups))
		},
	}
	f := cmd.Flags()
	f.StringVar(&partner, "partner", "", "the partner's country code (required)")
	f.StringSliceVar(&groups, "group", nil, "identity, templates, documents, photo or case (required)")
	f.StringVar(&reason, "reason", "", "why; kept, and in the audit log (required)")
	f.BoolVar(&end, "end", false, "disclose later versions no more")
	return cmd
}

func (p *program) partnerDisclosuresCmd() *cobra.Command {
	return &cobra.Command{
		Use: "disclosures COUNTRY", Short: "List what a partner is shown of single entries", Args: usage(cobra.ExactArgs(1), "a country code"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := p.dial()
			if err != nil {
				return err
			}
			l, err := answer[client.PartnerDisclosureList](c.ListDisclosures(cmd.Context(), args[0], &client.ListDisclosuresParams{}))
			if err != nil {
				return err
			}
			return p.emit(l, func(w io.Writer) {
				row(w, "ENTRY", "GROUPS", "SINCE", "BY", "REASON")
				for _, d := range l.Items {
					row(w, d.EntryId, joined(d.Groups), showDate(d.DecidedAt), d.DecidedBy, d.Reason)
				}
			})
		},
	}
}

// writeDisclosed shows what a partner has disclosed of its entry.
func writeDisclosed(w io.Writer, list []client.DisclosedPart) {
	for _, d := range list {
		row(w, "disclosed", fmt.Sprintf("%s, of revision %d, on %s:", d.Group, d.Revision, showDate(d.ReceivedAt)))
		e := d.Entry
		for _, n := range e.Names {
			row(w, "  "+string(n.Kind)+" name", n.Full)
		}
		for _, b := range e.Births {
			row(w, "  born", b.Date+" "+b.Place)
		}
		for _, x := range e.Documents {
			row(w, "  "+string(x.Type), x.Issuer+" "+x.Number)
		}
		for _, f := range e.Faces {
			row(w, "  photo", f.Id)
		}
		for _, l := range [][2]string{
			{"father", e.Parents.Father},
			{"mother", e.Parents.Mother},
			{"offence", e.Offence},
			{"case", e.CaseReference},
			{"legal basis", e.LegalBasis},
			{"facts", e.Facts},
			{"assessments", e.Assessments},
		} {
			if l[1] != "" {
				row(w, "  "+l[0], l[1])
			}
		}
	}
}
