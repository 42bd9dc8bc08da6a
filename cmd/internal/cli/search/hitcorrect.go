package search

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
	sex, nationality string
}

func hitCorrectCmd(env *cli.Env) *cobra.Command {
	f := &correctionFlags{}
	cmd := &cobra.Command{
		Use: "correct RECORD", Short: "Correct a referred traveller's data, or add your photo",
		Args: cli.ExactArgs(1, "the id of a record; 'vigie hit list' shows them"),
		Long: `Only the second line can use this command. Each flag replaces one field, and the others
stay. What the officer sent is kept, and the handover page shows both.`,
		Example: "  vigie hit correct SEN-0192f0c1-… --name 'Landing SAMBOU' --father Ansou --photo second-line.jpg",
		RunE: func(cmd *cobra.Command, args []string) error {
			if *f == (correctionFlags{}) {
				return cli.Usagef("say what to correct, such as --name, --birth, --number or --photo")
			}
			c, ctx := env.Client(), cmd.Context()
			now, err := cli.Answer[client.Attachment](c.GetAttachment(ctx, args[0]))
			if err != nil {
				return err
			}
			given, err := f.readTraveller(ctx, c, &client.MrzResult{})
			if err != nil {
				return err
			}
			err = cli.Check(c.CorrectTraveller(ctx, args[0], client.CorrectionInput{Traveller: f.correct(now.Traveller, given)}))
			return env.Confirm(err, "%s", env.Language().Text("The traveller is corrected, and the original is kept."))
		},
	}
	f.add(cmd)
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
