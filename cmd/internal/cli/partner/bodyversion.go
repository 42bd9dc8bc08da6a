package partner

import (
	"strconv"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func partnerBodyVersionCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "body-version COUNTRY VERSION", Short: "Set which fields a partner without a link can read",
		Args: cli.ExactArgs(2, "a country code, such as MLI, and a number from 1 to 8"),
		Long: `A partner gets entries without parents, warnings and contact (body version 1) until Vigie
knows that the partner can read these fields. A partner with a link reports its body version
automatically once all its nodes are upgraded. From Vigie 1.3.0, so do its card and its
files. That report overrides this command.

If an older partner has no link, ask its operator what 'vigie version' prints on its
oldest node. Versions of Vigie before 1.0.0 print only a commit, whose number is in the
changelog.

  2  from Vigie 0.2.0: parents, warnings and contact
  3  from Vigie 1.0.0: boats, vehicles and phones, where the policy grants them
  4  from Vigie 1.1.0: how an alert ended; measures and clearances in hit reports
  5  from Vigie 1.2.0: links between warrants; tickets and waiting times in hit reports
  6  from Vigie 1.3.0: photos and disclosures in files; the last word on an executed alert
  7  from Vigie 1.4.0: which revisions were corrected; the last link of an ended entry
  8  from Vigie 1.5.0: what agreed in a hit, hits on documents, and the arrest that was meant

Never set a higher body version than the partner can read: an older Vigie sets aside every
entry that has a field it does not know, and does not find that person. After a change, the
next file brings the affected entries again.`,
		Example: "  vigie partner body-version MLI 2",
		RunE: func(cmd *cobra.Command, args []string) error {
			version, err := strconv.Atoi(args[1])
			if err != nil || version < 1 || version > 8 {
				return cli.Usagef("the version is 1 (without parents, warnings and contact), 2 (with them), 3 (with objects too), " +
					"4 (with endings, measures and clearances too), 5 (with linked warrants and tickets too), " +
					"6 (with photos and disclosures in files too), 7 (with corrections too) or 8 (with a person's case too)")
			}
			params, in := &client.SetPartnerBodyVersionParams{IdempotencyKey: cli.IdempotencyKey()}, client.BodyVersionInput{Version: version}
			err = cli.Check(env.Client().SetPartnerBodyVersion(cmd.Context(), args[0], params, in))
			return env.Confirm(err, "the feed to %s has version %d of the bodies", args[0], version)
		},
	}
}
