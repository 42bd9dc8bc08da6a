package feed

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func partnerRemoveCmd(env *cli.Env) *cobra.Command {
	preview := cli.Preview{Yes: true} // This command always needs --yes.
	sure, params := false, &client.RemovePartnerParams{}
	cmd := &cobra.Command{
		Use: "remove COUNTRY --yes", Short: "End the pairing with a country", Args: cli.ExactArgs(1, "a country code, such as MLI"),
		Long: `Without --yes, the command only says who waits or is held on either country's entries, and
what the partner stores.

The partner's list is deleted here. A post that holds somebody on it must call the owner, and
a traveller who is not confirmed yet is released. Your entries and documents are withdrawn
from the partner in the same way: over its link, or by one last 'vigie partner export'. It is
named until it has confirmed that. --forget ends the wait, and answers the partner no more.`,
		Example: "  vigie partner remove MLI\n  vigie partner remove MLI --yes",
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, country := cmd.Context(), args[0]
			if goOn, err := preview.Confirm(ctx, env, client.PlannedChange{RemovePartner: country}); !goOn {
				return err
			}
			if !sure {
				return cli.Usagef("add --yes: pairing again needs both countries")
			}
			params.IdempotencyKey = cli.IdempotencyKey()
			out, err := cli.Answer[client.PartnerRemoved](env.Client().RemovePartner(ctx, country, params))
			if err != nil {
				return err
			}
			if out.NotTakenBack {
				env.Note("Nothing was taken back from %s. Unless it says that your list is gone, call it and have the list deleted.", country)
			}
			defer tellWhatIsLeft(ctx, env, country)
			return env.Emit(out, func(w io.Writer) {
				cli.Row(w, country+" is no partner any more")
				writeHeld(w, &out.Held)
			})
		},
	}
	cmd.Flags().BoolVar(&sure, "yes", false, "confirm that the pairing ends")
	cmd.Flags().BoolVar(&params.Forget, "forget", false, "take nothing back, or stop waiting for a removed partner's confirmation")
	return preview.AddFlags(cmd)
}

// tellWhatIsLeft gives a removed partner some seconds to confirm, and says what to do if it has not.
func tellWhatIsLeft(ctx context.Context, env *cli.Env, country string) {
	cli.TellWhomToCall(ctx, env)
	list, err := cli.Answer[client.PartnerPage](env.Client().ListPartners(ctx, &client.ListPartnersParams{}))
	if err == nil && slices.Contains(list.Former, country) {
		env.Note("%s", describeFormer(country))
	}
}

func describeFormer(country string) string {
	return fmt.Sprintf("%s is removed, and may still have this country's list. Without a link, send it 'vigie partner export %[1]s FILE'. "+
		"Once it says that the list is gone: 'vigie partner remove %[1]s --yes --forget'.", country)
}
