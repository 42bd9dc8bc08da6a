package stop

import (
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func hitSightingCmd(env *cli.Env) *cobra.Command {
	var file, note string
	var traveller travellerFlags
	cmd := &cobra.Command{
		Use: "sighting --lead FILE", Short: "Tell the owner that a listed boat, vehicle or phone was at the post", Args: cli.NoArgs,
		Long: `Reads a lead that 'vigie match … --json' printed, and notes each of its objects in the owner's
case. A sighting identifies nobody and supports no measure. You may add who had the object.
That is kept for a year at most, and does not go to another country.`,
		Example: "  vigie hit sighting --lead lead.json --name 'Modou Fall' --note 'towards Kayes'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			lead, err := readAnyLead(env, file)
			if err != nil {
				return err
			}
			if len(lead.Objects) == 0 {
				return cli.Usagef("the lead in %s has no listed object: give a verdict with 'vigie hit report'", file)
			}
			in := client.SightingInput{Note: note}
			if in.Traveller, err = traveller.readTraveller(cmd.Context(), env.Client(), &savedLead{}); err != nil {
				return err
			}
			var noted []*client.ClearanceWritten
			for _, found := range lead.Objects {
				in.Receipt = found.Receipt
				out, err := cli.Answer[client.ClearanceWritten](env.Client().NoteSighting(cmd.Context(), &client.NoteSightingParams{}, in))
				if err != nil {
					return err
				}
				noted = append(noted, out)
			}
			return env.Print(map[string]any{"items": noted}, func(w *cli.Printer) {
				for _, one := range noted {
					w.Rowf("The sighting is noted for the owner (record %s).", one.Id)
				}
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&file, "lead", "", "file with the lead, - for standard input (required)")
	f.StringVar(&note, "note", "", "a note, such as the direction of travel; never write who anybody is")
	f.StringVar(&traveller.name, "name", "", "the name of whoever had the object")
	f.StringVar(&traveller.birth, "birth", "", "his date of birth, such as 17/03/1984 or 1984")
	f.StringVar(&traveller.number, "number", "", "the number of his document")
	cli.ReadFlags(cmd, cli.ReadBirthDate, "birth")
	_ = cmd.MarkFlagFilename("lead", "json")
	return cmd
}
