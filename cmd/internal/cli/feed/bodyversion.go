package feed

import (
	"strconv"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func partnerBodyVersionCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "body-version COUNTRY VERSION", Short: "Say that a partner without a link has upgraded",
		Args: cli.ExactArgs(2, "a country code, such as MLI, and a number from 1 to 9"),
		Long: `A partner gets no list until Vigie knows that it runs version 1.5.0 or later, which reads
version 8 of a feed's bodies. Its link, its card and its files say so by themselves.

If a partner without a link has upgraded and sent no file since, ask its operator what
'vigie version' prints on its oldest node. Give 8 for 1.5.0, and 9 for a later version. A
number below 8 stops the files again.

Never give too high a number: a partner sets aside every entry that has a field it does not
know, and does not find that person.`,
		Example: "  vigie partner body-version MLI 8",
		RunE: func(cmd *cobra.Command, args []string) error {
			version, err := strconv.Atoi(args[1])
			if err != nil || version < 1 || version > 9 {
				return cli.Usagef("the version is 8 for Vigie 1.5.0, 9 for later ones, and 1 to 7 for older ones")
			}
			params := &client.SetPartnerBodyVersionParams{IdempotencyKey: cli.IdempotencyKey()}
			in := client.BodyVersionInput{Version: version}
			err = cli.Check(env.Client().SetPartnerBodyVersion(cmd.Context(), args[0], params, in))
			return env.Confirm(err, "the feed to %s has version %d of the bodies", args[0], version)
		},
	}
}
