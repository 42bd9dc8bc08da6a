package main

import (
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
)

func (p *program) partnerCmd() *cobra.Command {
	cmd := group("partner", "Partner countries: pairing, what they are told, files for a courier",
		`Two countries pair by exchanging cards. A card is a file without secrets; its
fingerprint is read out over a telephone, so that nobody can put another in its place:

  vigie partner card senegal.card              here; send it to the partner
  vigie partner add mali.card --fingerprint …  the partner's card, and what its people read out

What a partner sees is the sharing policy ('vigie partner policy'), and never more than
an entry's releasable_to allows. This country must be set up first: 'vigie country'.`,
		p.partnerCardCmd(), p.partnerAddCmd(), p.partnerListCmd("list", "List the partners"), p.partnerListCmd("status", "What each partner is told, and how far it has got"), p.partnerShowCmd(),
		p.partnerRotateCmd(), p.partnerRemoveCmd(), p.partnerPolicyCmd(), p.partnerPreviewCmd(), p.partnerDiscloseCmd(),
		p.partnerDisclosuresCmd(), p.partnerExportCmd(), p.partnerImportCmd(), p.partnerBodyVersionCmd())
	p.linkTo(cmd)
	return cmd
}

func (p *program) partnerCardCmd() *cobra.Command {
	return &cobra.Command{
		Use: "card FILE", Short: "Write this country's card", Args: exactArgs(1, "the file to write"),
		Long:    "Send the file by any way, then read the fingerprint to the partner over another.",
		Example: "  vigie partner card senegal.card",
		RunE: func(cmd *cobra.Command, args []string) error {
			st, err := p.countryStatus(cmd)
			if err != nil {
				return err
			}
			if err := os.WriteFile(args[0], []byte(st.Card), 0o644); err != nil {
				return err
			}
			return p.emit(struct {
				File        string `json:"file"`
				Fingerprint string `json:"fingerprint"`
			}{args[0], st.Fingerprint}, func(w io.Writer) {
				row(w, "card", args[0])
				row(w, "fingerprint", st.Fingerprint)
			})
		},
	}
}

func (p *program) partnerAddCmd() *cobra.Command {
	in, courier := client.PartnerInput{}, false
	cmd := &cobra.Command{
		Use: "add CARD --fingerprint F", Short: "Pair with the country whose card this is", Args: exactArgs(1, "the file with the partner's card"),
		Long: `--fingerprint is what the partner's people read out, not what came with the file. From
then on the partner gets what the sharing policy grants it. Its own list is fetched from
the addresses on its card, unless --courier says that it comes by file.`,
		Example: "  vigie partner add mali.card --fingerprint ABCD-EFGH-IJKL-MNOP-QRST",
		RunE: func(cmd *cobra.Command, args []string) error {
			if in.Fingerprint == "" {
				return usagef("give --fingerprint, as the partner's people read it out")
			}
			b, err := os.ReadFile(args[0])
			if err != nil {
				return err
			}
			in.Card, in.Follow = string(b), !courier
			c := p.client()
			if _, err := answer[client.Written](c.AddPartner(cmd.Context(), &client.AddPartnerParams{IdempotencyKey: freshKey()}, in)); err != nil {
				return err
			}
			return p.say("paired; next: vigie partner policy show")
		},
	}
	f := cmd.Flags()
	f.StringVar(&in.Fingerprint, "fingerprint", "", "as the partner's people read it out (required)")
	f.BoolVar(&in.Replace, "replace", false, "the card of a partner that is there already has changed")
	f.BoolVar(&courier, "courier", false, "don't fetch the partner's list: it comes by file")
	f.IntVar(&in.QuotaMb, "quota-mb", 0, "the most that the partner's records take here, in MiB (256 unless said otherwise)")
	return cmd
}

func (p *program) partnerListCmd(name, short string) *cobra.Command {
	return &cobra.Command{
		Use: name, Short: short, Args: noArgs,
		Example: "  vigie partner " + name,
		RunE: func(cmd *cobra.Command, _ []string) error {
			list, err := answer[client.PartnerPage](p.client().ListPartners(cmd.Context(), &client.ListPartnersParams{}))
			if err != nil {
				return err
			}
			return p.emit(list, func(w io.Writer) {
				if name == "list" {
					row(w, "COUNTRY", "NAME", "FINGERPRINT", "PAIRED")
					for _, x := range list.Items {
						row(w, x.Country, x.Name, x.Fingerprint, formatTime(x.AddedAt))
					}
					return
				}
				row(w, "COUNTRY", "SEES", "STEPS", "VERIFIED", "ASKED HERE", "STATE", "ITS LIST HERE")
				for _, x := range list.Items {
					f := x.Sending
					row(w, x.Country, f.Records, f.Size, verifiedWords(f), ago(f.AskedAt), sendingWords(f), receivingWords(&x.Receiving))
				}
			})
		},
	}
}

func (p *program) partnerShowCmd() *cobra.Command {
	return &cobra.Command{
		Use: "show COUNTRY", Short: "Show a partner", Args: exactArgs(1, "a country code, such as MLI"),
		Long: `'history' stands for all that one country has told the other. Read it to the partner over
a telephone: at the same step both see the same, or somebody else speaks for one of them.`,
		Example: "  vigie partner show MLI",
		RunE: func(cmd *cobra.Command, args []string) error {
			x, err := answer[client.Partner](p.client().GetPartner(cmd.Context(), args[0], &client.GetPartnerParams{}))
			if err != nil {
				return err
			}
			return p.emit(x, func(w io.Writer) {
				f := x.Sending
				row(w, "country", x.Country)
				row(w, "name", x.Name)
				row(w, "addresses", dash(strings.Join(x.Addresses, ", ")))
				row(w, "fingerprint", x.Fingerprint)
				fieldf(w, "paired", "%s by %s", formatTime(x.AddedAt), x.AddedBy)
				fieldf(w, "room for its list", "%d MiB", x.QuotaMb)
				row(w, "feed to it", f.Feed)
				fieldf(w, "  sees", "%d entries and reported documents, under policy %d", f.Records, f.Policy)
				fieldf(w, "  steps", "%d, epoch %d", f.Size, f.Epoch)
				row(w, "  history", f.History)
				row(w, "  verified", verifiedWords(f))
				row(w, "  asked this node", ago(f.AskedAt))
				fieldf(w, "  secrets", "number %d, drawn %s", f.KeyGeneration, formatTime(f.KeyedAt))
				row(w, "  state", sendingWords(f))
				if !f.CosignedAt.IsZero() {
					fieldf(w, "  signed by both", "up to step %d, on %s", f.CosignedSize, formatTime(f.CosignedAt))
				}
				if text := lossWords(f.Loss, f.Loss != client.FeedLoss{}); text != "" {
					row(w, "  loss", text)
				}
				if l := x.Receiving; l.Origin != "" {
					row(w, "its list here", partnerListLines([]client.PartnerList{l}, "")[0])
					row(w, "  history", dash(l.History))
					row(w, "  shown to all", witnessWords(&l))
				}
			})
		},
	}
}

func (p *program) partnerRotateCmd() *cobra.Command {
	return &cobra.Command{
		Use: "rotate COUNTRY", Short: "Draw new secrets for the feed to a partner", Args: exactArgs(1, "a country code, such as MLI"),
		Long:    "The key that its content is encrypted with, and what hides withheld parts. It happens by itself every 30 days; do it when a medium with a file for the partner was lost.",
		Example: "  vigie partner rotate MLI",
		RunE: func(cmd *cobra.Command, args []string) error {
			c := p.client()
			if _, err := answer[client.Written](c.RotatePartner(cmd.Context(), args[0], &client.RotatePartnerParams{IdempotencyKey: freshKey()})); err != nil {
				return err
			}
			return p.say("the feed to %s has new secrets", args[0])
		},
	}
}

func (p *program) partnerRemoveCmd() *cobra.Command {
	sure := false
	cmd := &cobra.Command{
		Use: "remove COUNTRY --yes", Short: "End the pairing with a country", Args: exactArgs(1, "a country code, such as MLI"),
		Long: `It gets nothing more from here on. What it holds already stays there until it deletes
it. Its own list is deleted here; the answer says what it was. To withdraw everything
first, take its grants out of the sharing policy and wait until 'vigie partner status'
shows that it has verified all steps.`,
		Example: "  vigie partner remove MLI --yes",
		RunE: func(cmd *cobra.Command, args []string) error {
			if !sure {
				return usagef("add --yes: pairing again needs both countries")
			}
			c := p.client()
			out, err := answer[client.PartnerRemoved](c.RemovePartner(cmd.Context(), args[0], &client.RemovePartnerParams{IdempotencyKey: freshKey()}))
			if err != nil {
				return err
			}
			return p.emit(out, func(w io.Writer) {
				row(w, args[0]+" is no partner any more")
				writeHeld(w, &out.Held)
			})
		},
	}
	cmd.Flags().BoolVar(&sure, "yes", false, "I mean it")
	return cmd
}

func (p *program) partnerExportCmd() *cobra.Command {
	from, lost := int64(0), int64(0)
	cmd := &cobra.Command{
		Use: "export COUNTRY FILE", Short: "Write what a partner may see to a file for a courier", Args: exactArgs(2, "a country code and the file to write"),
		Long: `The file is encrypted to the partner and signed: it may travel on any medium. Without
--from it holds the whole state; with it only what came after that many steps, which is
smaller: the partner's status says how many it has. There: 'vigie partner import FILE'.

The file also tells the partner how far its own list was verified here. If the partner was
restored from a backup and has no link, --lost-after gives back what this country holds of
that list beyond the steps that are left there.`,
		Example: "  vigie partner export MLI /media/usb/mali.vigie\n  vigie partner export MLI /media/usb/mali.vigie --from 1200",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			c := p.client()
			body, err := download(c.ExportPartnerFeed(cmd.Context(), args[0], &client.ExportPartnerFeedParams{From: from, LostAfter: lost}))
			if err != nil {
				return err
			}
			n, err := saveBody(args[1], body)
			if err != nil {
				return err
			}
			return p.say("%s: %d bytes for %s", args[1], n, args[0])
		},
	}
	cmd.Flags().Int64Var(&from, "from", 0, "how many steps the partner has verified")
	cmd.Flags().Int64Var(&lost, "lost-after", 0, "how many steps of its own list the partner has left, as its 'vigie partner show' says")
	return cmd
}
