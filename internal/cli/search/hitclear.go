package search

import (
	"io"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
	"vigie/internal/importer"
)

func hitClearCmd(env *cli.Env) *cobra.Command {
	in, until, withdraw := client.ClearanceInput{}, "", false
	cmd := &cobra.Command{
		Use: "clear RECORD", Short: "Remember that a traveller is another person, so that no post holds them up again",
		Args: cli.ExactArgs(1, "the id of a record that says not_same_person"),
		Long: `After the verdict not_same_person, and with the traveller's agreement. Leads on somebody
who shows one of the documents then say that they were ruled out before; the officer
decides. Kept are hashes of the numbers, until the end date.

--misused-identity: the wanted person uses this traveller's name or document. Then the
entry is left out of the traveller's leads, if a photo is searched and the face speaks
against the entry's.`,
		Example: `  vigie hit clear SEN-0192f0c1-… --document A00123456 --until 2027-06-30 --reason 'stopped twice for a resemblance'
  vigie hit clear SEN-0192f0c1-… --withdraw --reason "at the traveller's wish"`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if in.Reason == "" {
				return cli.Usagef("say why: --reason TEXT, at least 10 characters; it is kept")
			}
			c, err := env.Dial()
			if err != nil {
				return err
			}
			if withdraw {
				out, err := cli.Answer[client.ClearanceWritten](c.WithdrawClearance(cmd.Context(),
					args[0], &client.WithdrawClearanceParams{IdempotencyKey: cli.IdempotencyKey()}, client.ClearanceWithdrawal{Reason: in.Reason}))
				if err != nil {
					return err
				}
				return env.Emit(out, func(w io.Writer) { cli.Row(w, "The traveller is not remembered any more.") })
			}
			if len(in.Documents) == 0 || until == "" {
				return cli.Usagef("give --document NUMBER, as printed, and --until YYYY-MM-DD, less than a year ahead")
			}
			if in.Until, err = time.Parse(time.DateOnly, until); err != nil {
				return cli.Usagef("--until: use YYYY-MM-DD")
			}
			in.Until = importer.EndOf(in.Until)
			out, err := cli.Answer[client.ClearanceWritten](c.ClearTraveller(cmd.Context(),
				args[0], &client.ClearTravellerParams{IdempotencyKey: cli.IdempotencyKey()}, in))
			if err != nil {
				return err
			}
			return env.Emit(out, func(w io.Writer) {
				cli.Row(w, "Leads on the holder of the document say from now on that they were ruled out, until "+until+".")
			})
		},
	}
	f := cmd.Flags()
	f.StringSliceVar(&in.Documents, "document", nil, "number of a document of the traveller; may be repeated")
	f.StringVar(&until, "until", "", "the last day, YYYY-MM-DD, less than a year ahead")
	f.BoolVar(&in.MisusedIdentity, "misused-identity", false, "the wanted person uses the traveller's identity")
	f.BoolVar(&withdraw, "withdraw", false, "forget the traveller again")
	f.StringVar(&in.Reason, "reason", "", "why (required); never who the traveller is")
	return cmd
}
