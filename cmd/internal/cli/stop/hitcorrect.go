package stop

import (
	"cmp"
	"slices"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// correctionFlags holds the flags of 'vigie hit correct'.
type correctionFlags struct {
	travellerFlags
	sex, nationality, inError string
}

func hitCorrectCmd(env *cli.Env) *cobra.Command {
	f := &correctionFlags{}
	cmd := &cobra.Command{
		Use: "correct RECORD", Short: "Correct a referred traveller's data, or add your photo",
		Args: cli.ExactArgs(1, "the id of a record; 'vigie hit list' shows them"),
		Long: `Only the second line can use this command. Each flag replaces one field, and the others
stay. What the officer sent is kept, and the handover page shows both. --number '' removes the
document.

If something is about another traveller, use --in-error. 'correction' erases the last correction
with its photos for good. Repeat it for the one before. 'original' keeps what the
officer sent off every screen and paper. Confirmations that may rest on it become void.`,
		Example: "  vigie hit correct SEN-0192f0c1-… --name 'Landing SAMBOU' --father Ansou --photo second-line.jpg",
		RunE: func(cmd *cobra.Command, args []string) error {
			dropsNumber := cmd.Flags().Changed("number") && f.number == ""
			if *f == (correctionFlags{}) && !dropsNumber {
				return cli.Usagef("say what to correct, such as --name, --birth, --number or --photo")
			}
			if f.inError != "" && *f != (correctionFlags{inError: f.inError}) {
				return cli.Usagef("give --in-error alone, and then enter what is right")
			}
			c, ctx := env.Client(), cmd.Context()
			now, err := cli.Answer[client.Attachment](c.GetAttachment(ctx, args[0]))
			if err != nil {
				return err
			}
			given, err := f.readTraveller(ctx, c, &savedLead{})
			if err != nil {
				return err
			}
			in := client.CorrectionInput{InError: client.CorrectionInputInError(f.inError)}
			done := env.Language().Text("The error is marked. Check the order with 'vigie hit show'.")
			if f.inError == "" {
				in.Traveller = f.correct(now.Traveller, given)
				done = env.Language().Text("The traveller is corrected, and the original is kept.")
			} else {
				in.CorrectedAt = now.CorrectedAt
			}
			if dropsNumber && len(in.Traveller.Documents) > 0 {
				in.Traveller.Documents = in.Traveller.Documents[1:]
			}
			return env.Confirm(cli.Check(c.CorrectTraveller(ctx, args[0], in)), "%s", done)
		},
	}
	f.add(cmd)
	cmd.Flags().StringVar(&f.inError, "in-error", "", "what was about another traveller: correction or original")
	cli.ChoiceFlag(cmd, "in-error", cli.Choose("correction", "original"))
	cmd.Flags().StringVar(&f.sex, "sex", "", "M, F or X")
	cmd.Flags().StringVar(&f.nationality, "nationality", "", "a country's code or name, or a word such as Senegalese")
	cli.ReadFlags(cmd, func(t *cli.Typed, flag, text string) string { return string(t.Sex(flag, text)) }, "sex")
	cli.ReadFlags(cmd, (*cli.Typed).Country, "nationality")
	return cmd
}

// correct returns t with the values of the flags. given holds those that readTraveller has read.
func (f *correctionFlags) correct(t, given client.Traveller) client.Traveller {
	if len(given.Names) > 0 {
		t.Names = given.Names
	}
	if len(given.Documents) > 0 && len(t.Documents) > 0 {
		t.Documents[0].Number = f.number
	} else if len(given.Documents) > 0 {
		t.Documents = given.Documents
	}
	t.Photos = given.Photos
	t.Birth = cmp.Or(given.Birth, t.Birth)
	t.BirthPlace = cmp.Or(f.birthPlace, t.BirthPlace)
	t.Parents.Father = cmp.Or(f.father, t.Parents.Father)
	t.Parents.Mother = cmp.Or(f.mother, t.Parents.Mother)
	// A new value is the traveller's word again, unless --from-document names it.
	isReplaced := map[client.StatedField]bool{
		client.StatedFieldParents: given.Parents != client.Parents{}, client.StatedFieldBirthPlace: given.BirthPlace != "",
	}
	t.FromDocument = slices.DeleteFunc(t.FromDocument, func(field client.StatedField) bool {
		return isReplaced[field] || slices.Contains(given.FromDocument, field)
	})
	t.FromDocument = append(t.FromDocument, given.FromDocument...)
	t.Sex = cmp.Or(client.Sex(f.sex), t.Sex)
	t.Nationality = cmp.Or(f.nationality, t.Nationality)
	return t
}
