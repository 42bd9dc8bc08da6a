package search

import (
	"context"
	"strings"
	"unicode"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func matchMRZCmd(env *cli.Env, f *probeFlags) *cobra.Command {
	proposal := 0
	cmd := &cobra.Command{
		Use: "mrz LINE LINE [LINE]", Short: "Search with the machine-readable zone (MRZ) of a document",
		Long: `Give each line of the zone as one argument, in quotes: '<' means something to a
shell. With '-' the lines are read from standard input. They may also come in one
string, as readers deliver them. A national number in the zone is searched too.

When check digits are wrong, 'vigie mrz read' shows other readings of the zone. Compare the
readings with the document, and search with the right reading by giving --proposal N.`,
		Example: "  vigie match mrz 'P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<' 'L898902C36UTO7408122F1204159ZE184226B<<<<<10' " +
			"--purpose border_check --reason 'primary inspection'",
		Args: cli.Args(cobra.RangeArgs(1, 3), "two or three lines, or -"),
		RunE: func(cmd *cobra.Command, args []string) error {
			lines, err := readMRZLines(env, args)
			if err != nil {
				return err
			}
			req, err := f.request()
			if err != nil {
				return err
			}
			if cmd.Flags().Changed("proposal") {
				if lines, err = chooseProposal(cmd.Context(), env, lines, proposal); err != nil {
					return err
				}
			}
			req.Mrz = client.MrzInput{Lines: lines, AcceptErrors: f.acceptErrors}
			return f.matchWithPhotos(cmd.Context(), req)
		},
	}
	cmd.Flags().BoolVar(&f.acceptErrors, "accept-errors", false, "search although check digits are wrong")
	cmd.Flags().IntVar(&proposal, "proposal", 0, "search with this reading, as 'vigie mrz read' numbers them for the same lines")
	f.addPhotoFlag(cmd)
	cmd.MarkFlagsMutuallyExclusive("proposal", "accept-errors")
	return cmd
}

func matchDocumentCmd(env *cli.Env, f *probeFlags) *cobra.Command {
	kind, issuer := "", ""
	cmd := &cobra.Command{
		Use: "document NUMBER", Short: "Search for a document number",
		Long: `Looks the number up among the documents of wanted persons and among those that are reported
lost, stolen, revoked or forged. Give the issuer: a number alone does not identify a
document.`,
		Example: "  vigie match document A00123456 --issuer SEN --type passport --purpose border_check --reason 'primary inspection'",
		Args:    cli.ExactArgs(1, "a document number"),
		RunE: func(cmd *cobra.Command, args []string) error {
			req, err := f.request()
			if err != nil {
				return err
			}
			typed := env.Typed()
			issuer = typed.Country("--issuer", issuer)
			req.Documents = []client.ProbeDocument{{Number: args[0], Type: client.DocumentType(kind), Issuer: issuer}}
			if typed.Err != nil {
				return typed.Err
			}
			return f.matchWithPhotos(cmd.Context(), req)
		},
	}
	cmd.Flags().StringVar(&kind, "type", "", strings.Join(cli.DocumentTypes.Words, ", "))
	cli.ChoiceFlag(cmd, "type", cli.DocumentTypes)
	cmd.Flags().StringVar(&issuer, "issuer", "", "who issued it: a country's name or code, or an ICAO code")
	cmd.Flags().StringArrayVar(&f.names, "name", nil, "a name to compare as well; may be repeated")
	f.addPhotoFlag(cmd)
	return cmd
}

// maxMRZLine is the width of a passport's MRZ lines. A longer line may be a whole MRZ.
const maxMRZLine = 44

// readMRZLines returns the MRZ lines in the arguments, or on standard input for "-". The node handles spaces within a
// line, and splits an MRZ that comes as one string.
func readMRZLines(env *cli.Env, args []string) ([]string, error) {
	if len(args) == 1 && args[0] == "-" {
		b, err := env.ReadText("-")
		if err != nil {
			return nil, err
		}
		args = []string{string(b)}
	}
	var lines []string
	for line := range strings.FieldsFuncSeq(strings.Join(args, "\n"), func(r rune) bool { return r == '\n' || r == '\r' }) {
		if line = strings.TrimFunc(line, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsGraphic(r) }); line != "" {
			lines = append(lines, line)
		}
	}
	if len(lines) == 0 || len(lines) > 3 || len(lines) == 1 && len(lines[0]) <= maxMRZLine {
		return nil, cli.Usagef("a machine readable zone has two or three lines, not %d: give all of them, and nothing else", len(lines))
	}
	return lines, nil
}

// chooseProposal returns the lines of the alternative reading with number n, and says on standard error what that
// reading changes.
func chooseProposal(ctx context.Context, env *cli.Env, lines []string, n int) ([]string, error) {
	r, err := cli.Answer[client.MrzReading](env.Client().ReadMrz(ctx, client.MrzReadRequest{Lines: lines}))
	if err != nil {
		return nil, err
	}
	if n < 1 || n > len(r.Proposals) {
		return nil, cli.Usagef("--proposal: there are %d proposals for these lines; 'vigie mrz read' shows them", len(r.Proposals))
	}
	chosen := r.Proposals[n-1]
	env.Tell("Searching with another reading than the lines given: %s.", describeRepairs(env.Language(), chosen.Repairs))
	return chosen.Lines, nil
}

// MRZCmd returns the command 'vigie mrz'.
func MRZCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("mrz", "Read the machine-readable zone (MRZ) of a document", "", mrzReadCmd(env), mrzScanCmd(env))
}

func mrzReadCmd(env *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use: "read LINE LINE [LINE]", Short: "Decode an MRZ, test its check digits, and suggest corrections",
		Long: `Nothing is searched and nothing is kept. Give each line as one argument, in quotes, or '-'
to read them from standard input. Other readings are proposed when check digits are wrong or
a character is not allowed in its position. No such reading is used unless you give its
number to 'vigie match mrz --proposal'. The exit code is 1 when something is wrong with the
zone. An expired document is marked EXPIRED; since its zone was read right, that does not
change the exit code.`,
		Example: "  vigie mrz read 'P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<' 'L898902C36UTO7408122F1204159ZE184226B<<<<<10'",
		Args:    cli.Args(cobra.RangeArgs(1, 3), "two or three lines, or -"),
		RunE: func(cmd *cobra.Command, args []string) error {
			lines, err := readMRZLines(env, args)
			if err != nil {
				return err
			}
			r, err := cli.Answer[client.MrzReading](env.Client().ReadMrz(cmd.Context(), client.MrzReadRequest{Lines: lines}))
			if err != nil {
				return err
			}
			return cli.FailIf(!r.Consistent, env.Print(r, func(w *cli.Printer) { writeReading(w, r) }))
		},
	}
	return cmd
}

func writeReading(w *cli.Printer, r *client.MrzReading) {
	z := r.Result
	cut := ""
	if z.Truncated {
		cut = w.Text(" (may be cut off)")
	}
	w.Field("format", z.Format)
	w.Field("document", cli.Dash(z.DocumentCode), z.Number, w.Text("issued by %s", cli.Dash(z.IssuerPrinted)))
	w.OptionalField("other numbers", strings.Join(z.OtherNumbers, ", "))
	w.Field("name", strings.TrimSpace(z.Surname+", "+z.Given)+cut)
	if z.LikelySurname != "" || z.LikelyGiven != "" {
		w.Field("likely name", z.LikelySurname+", "+z.LikelyGiven)
	}
	w.Field("born", cli.Dash(z.Birth.Date), w.Text("sex %s", cli.Dash(string(z.Sex))),
		w.Text("nationality %s", cli.Dash(z.NationalityPrinted)))
	if z.Expired {
		w.Field("EXPIRED", z.Expiry)
	} else {
		w.Field("expires", cli.Dash(z.Expiry))
	}
	for _, c := range z.Checks {
		w.Field("check", w.Word(c.Field), w.Word(c.Status))
	}
	for _, a := range z.Advice {
		w.Field("advice", w.Advice(a.Advice))
	}
	for i, p := range r.Proposals {
		cli.Row(w, w.Text("proposal %d", i+1), describeRepairs(w.Language, p.Repairs))
		cli.FieldEach(w, "", p.Lines)
	}
}

// describeRepairs lists the characters that a reading changes. Lines and positions count from 1.
func describeRepairs(l cli.Language, repairs []client.MrzRepair) string {
	var parts []string
	for _, r := range repairs {
		line := 1
		if n := len(r.Pointer); n > 0 {
			line += int(r.Pointer[n-1] - '0')
		}
		parts = append(parts, l.Text("%s: line %d, place %d: %s for %s", l.Word(r.Field), line, r.Position+1, r.To, r.From))
	}
	return strings.Join(parts, "; ")
}
