package search

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// probeFlags holds the flags that all subcommands of 'vigie match' share.
type probeFlags struct {
	env                                               *cli.Env
	birth, birthTo, sex, nationality, purpose, reason string
	face                                              string
	document                                          string
	birthPlace, father, mother                        string
	names, photos                                     []string
	cannotAnswer, fromDocument                        []string
	limit                                             int
	acceptErrors                                      bool
	minIndex                                          int64
}

// MatchCmd returns the command 'vigie match'.
func MatchCmd(env *cli.Env) *cobra.Command {
	f := &probeFlags{env: env}
	cmd := cli.Group("match", "Search the list for a traveller, a document or an object",
		`Sends the traveller's data to a node and prints the lead: its outcome (none, refer, need
more or not checked), and the candidates with the evidence for and against each. A border
check lists only the candidates that pass the threshold. The purposes second_line_check and
investigation list the other candidates too. 'Need more' is a routine question: repeat the
search with the flags that the answer names.

An empty list does not prove that the traveller is not wanted, and the first candidate is
not an identification. A person decides. Every search is audited with purpose and reason.`,
		matchPhotoCmd(env, f), matchNameCmd(env, f), matchMRZCmd(env, f), matchDocumentCmd(env, f),
		matchManifestCmd(env, f), matchScanCmd(env, f), matchChipCmd(env, f),
		matchObjectCmd(f, client.ObjectKindBoat, "NAME|REGISTRATION", "Look up a boat by its name or registration", "SL-1234"),
		matchObjectCmd(f, client.ObjectKindVehicle, "PLATE", "Look up a vehicle by its number plate", "DK-1234-AB"),
		matchObjectCmd(f, client.ObjectKindPhone, "NUMBER", "Look up a phone number, with or without its country code", "+221700000000"))
	pf := cmd.PersistentFlags()
	pf.StringVar(&f.birth, "birth", "", "date of birth, such as 1984-03-17, 17/03/1984, 1984 or 'vers 1980'")
	pf.StringVar(&f.birthTo, "birth-to", "", "end of a range of dates of birth")
	pf.StringVar(&f.birthPlace, "birth-place", "", "place of birth; goes with --birth")
	pf.StringVar(&f.father, "father", "", "the father's name; the given name is enough")
	pf.StringVar(&f.mother, "mother", "", "the mother's name")
	pf.StringSliceVar(&f.fromDocument, "from-document", nil, FromDocumentUsage)
	pf.StringSliceVar(&f.cannotAnswer, "cannot-answer", nil, "what the traveller cannot give: "+strings.Join(questions, ", "))
	pf.StringVar(&f.sex, "sex", "", "M, F or X")
	pf.StringVar(&f.nationality, "nationality", "", "a country's code or name, or a word such as Senegalese")
	pf.StringVar(&f.purpose, "purpose", "", "border_check, second_line_check, investigation or test (required)")
	pf.StringVar(&f.reason, "reason", "", "why this person is searched now (required)")
	pf.IntVar(&f.limit, "limit", 10, "maximum number of candidates to show, 1 to 50")
	pf.BoolVar(&env.Explain, "explain", false, cli.FiguresUsage+", and how names were compared, word by word")
	pf.Int64Var(&f.minIndex, "min-index", 0, "wait until the node has applied this index")
	cli.ChoiceFlag(cmd, "purpose", cli.Purposes)
	cli.ChoiceFlag(cmd, "from-document", cli.Choose(statedFields...))
	cli.CompleteFlag(cmd, "cannot-answer", questions)
	cli.ReadFlags(cmd, cli.AsUsageReader(readQuestion), "cannot-answer")
	return env.WithLinkFlags(cmd)
}

func matchPhotoCmd(env *cli.Env, f *probeFlags) *cobra.Command {
	cmd := &cobra.Command{
		Use: "photo FILE…", Short: "Search with one to four photos of the same person",
		Example: `  vigie match photo probe.jpg --purpose border_check --reason 'primary inspection, lane 3'
  vigie match photo a.jpg b.jpg --name 'Mamadu Djallo' --birth 1984 --purpose second_line_check --reason 'forged visa'`,
		Args: cli.Args(cobra.RangeArgs(1, 4), "one to four photos"),
		RunE: func(cmd *cobra.Command, args []string) error {
			req, err := f.request()
			if err != nil {
				return err
			}
			photos, err := readPictures(append(args, f.photos...), f.document)
			if err != nil {
				return err
			}
			if f.face == "" {
				if err := cli.FitPictures(cmd.Context(), env.Client(), photos); err != nil {
					return err
				}
				return runMatch(cmd.Context(), env, req, photos)
			}
			if len(photos) != 1 {
				return cli.Usagef("--face goes with one photo")
			}
			box, err := cli.ParseBox(f.face)
			if err != nil {
				return err
			}
			one, err := cli.PhotoWithFace(cmd.Context(), env.Client(), photos[0].Bytes, box)
			if err != nil {
				return err
			}
			req.Photos = []client.PhotoInput{one}
			return runMatch(cmd.Context(), env, req, nil)
		},
	}
	cmd.Flags().StringVar(&f.face, "face", "",
		"LEFT,TOP,RIGHT,BOTTOM: the face to use if the photo has several; the error message lists them")
	cmd.Flags().StringVar(&f.document, "document", "",
		"a photo of the document's portrait; the other photos then show the traveller, who is also compared with the portrait")
	cmd.Flags().StringArrayVar(&f.names, "name", nil, "a name to compare as well; may be repeated")
	f.addPhotoFlag(cmd)
	return cmd
}

// readPictures reads the photos of a probe, and the document's portrait if there is one.
func readPictures(files []string, document string) ([]client.Picture, error) {
	if document == "" {
		return readPicturesOf("", files...)
	}
	live, err := readPicturesOf(client.PhotoInputSourceLive, files...)
	if err != nil {
		return nil, err
	}
	if len(files) > 3 {
		return nil, cli.Usagef("four photos at most, that of the document among them")
	}
	portrait, err := readPicturesOf(client.PhotoInputSourceDocument, document)
	return append(live, portrait...), err
}

func readPicturesOf(source client.PhotoInputSource, files ...string) (pictures []client.Picture, _ error) {
	photos, err := cli.ReadPhotos(files)
	return watchlist.Map(photos, func(b []byte) client.Picture { return client.Picture{Source: source, Bytes: b} }), err
}

func matchNameCmd(env *cli.Env, f *probeFlags) *cobra.Command {
	cmd := &cobra.Command{
		Use: "name NAME…", Short: "Search for a name, in any spelling",
		Long:    "All arguments together are one name: quotes are not needed.",
		Example: "  vigie match name Mamadu Djallo --birth 1984-05 --purpose border_check --reason 'primary inspection'",
		Args:    cli.Args(cobra.MinimumNArgs(1), "a name"),
		RunE: func(cmd *cobra.Command, args []string) error {
			f.names = []string{strings.Join(args, " ")}
			req, err := f.request()
			if err != nil {
				return err
			}
			return f.matchWithPhotos(cmd.Context(), req)
		},
	}
	f.addPhotoFlag(cmd)
	return cmd
}

func (f *probeFlags) addPhotoFlag(cmd *cobra.Command) {
	cmd.Flags().StringArrayVar(&f.photos, "photo", nil, "a photo of the traveller to compare as well; may be repeated")
	_ = cmd.MarkFlagFilename("photo", cli.PhotoExtensions...)
}

// matchWithPhotos searches for a traveller's papers together with the photos of --photo.
func (f *probeFlags) matchWithPhotos(ctx context.Context, req client.MatchRequest) error {
	photos, err := readLivePhotos(ctx, f.env, f.photos)
	if err != nil {
		return err
	}
	return runMatch(ctx, f.env, req, photos)
}

// request builds the part of the probe that all subcommands share.
func (f *probeFlags) request() (client.MatchRequest, error) {
	if f.purpose == "" || f.reason == "" {
		return client.MatchRequest{}, cli.Usagef("every search needs --purpose and --reason; both are audited")
	}
	if f.birthTo != "" && f.birth == "" {
		return client.MatchRequest{}, cli.Usagef("--birth-to ends the range that --birth begins: give both")
	}
	if f.birthPlace != "" && f.birth == "" {
		return client.MatchRequest{}, cli.Usagef("--birth-place goes with --birth: give the year at least")
	}
	typed := f.env.Typed()
	req := client.MatchRequest{
		Parents:      client.Parents{Father: f.father, Mother: f.mother},
		CannotAnswer: toQuestions(f.cannotAnswer), FromDocument: ToStatedFields(f.fromDocument),
		Purpose: client.Purpose(f.purpose), Reason: f.reason, Limit: f.limit, Explain: f.env.Explain, MinIndex: f.minIndex,
		Sex: typed.Sex("--sex", f.sex), Nationality: typed.Country("--nationality", f.nationality),
	}
	if b := typed.Birth("--birth", f.birth); b.Date != "" {
		req.Birth = client.ProbeBirth{
			Date: b.Date, To: cmp.Or(typed.Date("--birth-to", f.birthTo, false), b.To), Place: cmp.Or(f.birthPlace, b.Place),
		}
	}
	for _, n := range f.names {
		req.Names = append(req.Names, client.ProbeName{Full: n})
	}
	return req, typed.Err
}

func runMatch(ctx context.Context, env *cli.Env, req client.MatchRequest, photos []client.Picture) error {
	lead, err := cli.SendMatch(ctx, env.Client(), req, photos)
	if err != nil {
		return err
	}
	return env.PrintLead(lead)
}
