package list

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// The choices of an entry's fields.
var (
	categories = cli.ChooseTerm(cell.Categories, "smuggler", "trafficker", "document_fraud", "facilitator")
	actions    = cli.ChooseTerm(cell.Actions,
		"arrest", "refuse", "locate", "discreet_check", "inquiry_check", "specific_check", "seize_document")
	entryStatuses  = cli.ChooseTerm(cell.Statuses, "draft", "active", "suspended", "withdrawn", "expired")
	openStatuses   = cli.ChooseTerm(cell.Statuses, "draft", "active", "suspended")
	safetyWarnings = cli.ChooseTerm(cell.SafetyWarnings, "armed", "violent", "escape_risk")
)

// requiredEntryFlags have no default: Vigie does not guess on what ground, to what end and for how long somebody is wanted.
var requiredEntryFlags = []string{"name", "category", "action", "legal-basis", "offence", "case", "until"}

// entryFlags describes a new entry: by a file or by flags, and with photos.
type entryFlags struct {
	env *cli.Env
	// fields are the flags that stand in for a file, and in holds those that need no further reading.
	fields *pflag.FlagSet
	in     client.EntryInput

	samePersonAs                          string
	name, birth, birthPlace, sex, issuer  string
	issued, review, until                 string
	aliases, passports, cards, photos     []string
	nationalities, releasableTo, warnings []string
}

// add gives cmd the flags, and its rule for arguments.
func (f *entryFlags) add(cmd *cobra.Command) {
	f.fields = pflag.NewFlagSet("entry", pflag.ContinueOnError)
	fl, in := f.fields, &f.in
	fl.StringVar(&f.name, "name", "", "the whole name, or 'SURNAME, Given names'")
	fl.StringArrayVar(&f.aliases, "alias", nil, "another name; may be repeated")
	fl.StringVar(&f.birth, "birth", "", "date of birth, such as 1984-03-17, 17/03/1984, 1984 or 'vers 1980'")
	fl.StringVar(&f.birthPlace, "birth-place", "", "place of birth; goes with --birth")
	fl.StringVar(&f.sex, "sex", "", "M, F or X")
	fl.StringSliceVar(&f.nationalities, "nationality", nil, "a country's code or name, or a word such as Senegalese; may be repeated")
	fl.StringVar(&in.Parents.Father, "father", "", "the father's name")
	fl.StringVar(&in.Parents.Mother, "mother", "", "the mother's name")
	for _, d := range watchlist.DescriptionDetails {
		fl.Func(strings.ReplaceAll(d.Key, "_", "-"), texts.Label(d.Key).English, func(text string) error {
			d.Set(in, text)
			return nil
		})
	}
	fl.StringArrayVar(&f.passports, "passport", nil, "number of a passport; may be repeated")
	fl.StringArrayVar(&f.cards, "identity-card", nil, "number of an identity card; may be repeated")
	fl.StringVar(&f.issuer, "issuer", "", "the country that issued these documents")
	for _, kind := range []client.ObjectKind{client.ObjectKindVehicle, client.ObjectKindBoat, client.ObjectKindPhone} {
		fl.Func(string(kind), "a linked "+string(kind)+", which needs no --name; may be repeated", func(text string) error {
			in.Objects = append(in.Objects, client.LinkedObject{Kind: kind, Value: text})
			return nil
		})
	}
	fl.StringVar((*string)(&in.Category), "category", "", categories.String())
	fl.StringVar((*string)(&in.Action), "action", "", actions.String())
	fl.StringVar((*string)(&in.Status), "status", "", openStatuses.String()+" (default: active)")
	fl.StringVar(&in.LegalBasis, "legal-basis", "", "the warrant or decision")
	fl.StringVar(&in.Offence, "offence", "", "what the person is wanted for")
	fl.StringVar(&in.CaseReference, "case", "", "the case's reference")
	fl.StringVar(&in.Facts, "facts", "", "the established facts of the case")
	fl.StringSliceVar(&f.warnings, "warning", nil, safetyWarnings.String()+"; may be repeated")
	fl.StringVar(&in.Contact, "contact", "", "whom the officer calls")
	fl.StringVar(&f.issued, "issued", "", "the day of the warrant (default: today)")
	fl.StringVar(&f.review, "review", "", "date of the next review (default: in a year, or the entry's last day)")
	fl.StringVar(&f.until, "until", "", "the entry's last day")
	fl.StringSliceVar(&f.releasableTo, "releasable-to", nil, "the partner countries that may get the entry")
	fl.BoolVar(&in.Specimen, "specimen", false, "mark the entry as made up for an exercise")
	for _, name := range requiredEntryFlags {
		fl.Lookup(name).Usage += " (required without FILE)"
	}
	cmd.Flags().AddFlagSet(fl)
	cli.ChoiceFlag(cmd, "category", categories)
	cli.ChoiceFlag(cmd, "action", actions)
	cli.ChoiceFlag(cmd, "status", openStatuses)
	cli.ChoiceFlag(cmd, "warning", safetyWarnings)
	cmd.Flags().StringArrayVar(&f.photos, "photo", nil, "a photo of the person; may be repeated")
	cmd.Flags().StringVar(&f.samePersonAs, "same-person-as", "", "the id of another warrant for this person")
	_ = cmd.MarkFlagFilename("photo", cli.PhotoExtensions...)
	cmd.Args = f.checkArgs
}

// checkArgs asks for either one file or all required flags.
func (f *entryFlags) checkArgs(cmd *cobra.Command, args []string) error {
	hasFields := false
	f.fields.VisitAll(func(flag *pflag.Flag) { hasFields = hasFields || flag.Changed })
	isGiven := func(name string) bool {
		return f.fields.Lookup(name).Value.String() != "" || name == "name" && len(f.in.Objects) > 0
	}
	missing := slices.DeleteFunc(slices.Clone(requiredEntryFlags), isGiven)
	switch {
	case !hasFields:
		return cli.ExactArgs(1, "a JSON file, or -, or a person by --name and the other flags")(cmd, args)
	case len(args) > 0:
		return cli.Usagef("give the person by a file or by flags, not both; put a name of several words in quotes")
	case len(missing) > 0:
		return cli.Usagef("the entry still needs %q", "--"+strings.Join(missing, " --"))
	}
	return nil
}

// readEntry returns the entry of the file in args, or else of the flags, and its photos.
func (f *entryFlags) readEntry(args []string) (in client.EntryInput, photos [][]byte, err error) {
	if len(args) > 0 {
		err = readJSON(f.env, args[0], &in)
	} else {
		in, err = f.buildEntry()
	}
	if err != nil {
		return in, nil, err
	}
	in.SamePersonAs = cmp.Or(f.samePersonAs, in.SamePersonAs)
	photos, err = cli.ReadPhotos(f.photos)
	return in, photos, err
}

func (f *entryFlags) buildEntry() (client.EntryInput, error) {
	in, typed := f.in, f.env.Typed()
	in.Names = f.readNames()
	if b := typed.Birth("--birth", f.birth); b.Date != "" {
		in.Births = []client.Birth{{Date: b.Date, To: b.To, Place: cmp.Or(f.birthPlace, b.Place)}}
	}
	in.Sex = typed.Sex("--sex", f.sex)
	in.Nationalities = typed.Countries("--nationality", f.nationalities)
	in.ReleasableTo = typed.Countries("--releasable-to", f.releasableTo)
	issuer := typed.Country("--issuer", f.issuer)
	in.Documents = slices.Concat(
		typed.Documents("--passport", f.passports, client.DocumentTypePassport, issuer),
		typed.Documents("--identity-card", f.cards, client.DocumentTypeIdentityCard, issuer))
	for _, warning := range f.warnings {
		in.Warnings = append(in.Warnings, client.SafetyWarning(warning))
	}
	today := typed.Dates.Today.UTC().Truncate(24 * time.Hour)
	in.Issued = cmp.Or(typed.Day("--issued", f.issued, false), today)
	in.ExpiresAt = typed.Day("--until", f.until, true)
	usualReview := slices.MinFunc([]time.Time{today.AddDate(1, 0, 0), in.ExpiresAt}, time.Time.Compare)
	in.ReviewBy = cmp.Or(typed.Day("--review", f.review, false), usualReview)
	switch {
	case typed.Err != nil:
		return in, cli.AsUsage(typed.Err)
	case len(in.Names) == 0 && (f.name != "" || len(in.Objects) == 0):
		return in, cli.Usagef("the entry still needs %q", "--name")
	case !in.ExpiresAt.After(typed.Dates.Today):
		return in, cli.Usagef("--until: give a day to come")
	case f.birthPlace != "" && len(in.Births) == 0:
		return in, cli.Usagef("--birth-place goes with --birth: give the year at least")
	case issuer != "" && len(in.Documents) == 0:
		return in, cli.Usagef("--issuer goes with --passport or --identity-card")
	}
	return in, nil
}

func (f *entryFlags) readNames() (names []client.Name) {
	all := cell.FullNames(f.name)
	for _, alias := range f.aliases {
		all = cell.AppendNames(all, cell.Aliases(alias)...)
	}
	return watchlist.Map(all, func(n watchlist.Name) client.Name {
		return client.Name{Kind: client.NameKind(n.Kind), Full: n.Full, Surname: n.Surname, Given: n.Given}
	})
}
