package partner

import (
	"strconv"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func partnerBodyVersionCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "body-version COUNTRY 1|2|3|4", Short: "Say whether a partner without a link can read parents, warnings and contact",
		Args: cli.ExactArgs(2, "a country code, such as MLI, and 1, 2, 3 or 4"),
		Long: `A partner gets entries without parents, warnings and contact (version 1) until it is known to
read them (version 2). One with a link says so by itself once all of its nodes are upgraded, and
what it says holds.

For one that is served by courier, ask its operator what 'vigie version' prints on its oldest node.
Releases before 1.0.0 print only a commit, whose number is in the changelog.

  2  from release 0.2.0: parents, warnings and contact
  3  from release 1.0.0: boats, vehicles and phones, where the policy grants them
  4  from release 1.1.0: how an alert ended; measures and clearances in hit reports

Never set a higher version: an older release sets aside every entry that has a field it does not
know, and does not find that person. After a change, the next file brings the affected entries again.`,
		Example: "  vigie partner body-version MLI 2",
		RunE: func(cmd *cobra.Command, args []string) error {
			version, err := strconv.Atoi(args[1])
			if err != nil || version < 1 || version > 4 {
				return cli.Usagef("the version is 1 (without parents, warnings and contact), 2 (with them), 3 (with objects too) " +
					"or 4 (with endings, measures and clearances too)")
			}
			params, in := &client.SetPartnerBodyVersionParams{IdempotencyKey: cli.IdempotencyKey()}, client.BodyVersionInput{Version: version}
			err = cli.Check(env.Client().SetPartnerBodyVersion(cmd.Context(), args[0], params, in))
			return env.Confirm(err, "the feed to %s has version %d of the bodies", args[0], version)
		},
	}
}
