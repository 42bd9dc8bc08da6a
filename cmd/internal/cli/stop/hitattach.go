package stop

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/search"
	"vigie/watchlist"
)

// travellerFlags holds what 'vigie hit report' attaches to a referral beside the lead's MRZ.
type travellerFlags struct {
	photo, documentPhoto, name, birth, number string
	birthPlace, father, mother, fromDocument  string
}

func (f *travellerFlags) add(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.photo, "photo", "", "photo of the traveller, for the second line")
	cmd.Flags().StringVar(&f.documentPhoto, "document-photo", "", "the photo in the traveller's document, for the second line")
	cmd.Flags().StringVar(&f.name, "name", "", "the traveller's name, for the second line")
	cmd.Flags().StringVar(&f.birth, "birth", "", "the traveller's date of birth, such as 17/03/1984 or 1984, for the second line")
	cmd.Flags().StringVar(&f.number, "number", "", "number of the traveller's document, for the second line")
	cmd.Flags().StringVar(&f.birthPlace, "birth-place", "", "the traveller's place of birth")
	cmd.Flags().StringVar(&f.father, "father", "", "the name of the traveller's father")
	cmd.Flags().StringVar(&f.mother, "mother", "", "the name of the traveller's mother")
	cmd.Flags().StringVar(&f.fromDocument, "from-document", "", search.FromDocumentUsage)
	cli.ReadFlags(cmd, cli.AsUsageReader(search.ReadStatedFields), "from-document")
	cli.ReadFlags(cmd, cli.ReadBirthDate, "birth")
}

// readTraveller joins the flags and the lead's MRZ or row, and reads the photos.
func (f *travellerFlags) readTraveller(ctx context.Context, c *client.Client, lead *savedLead) (client.Traveller, error) {
	zone, row := &lead.Mrz, &lead.Person
	t := client.Traveller{
		Birth: cmp.Or(f.birth, zone.Birth.Date, row.Birth.Date), BirthPlace: cmp.Or(f.birthPlace, row.Birth.Place),
		Sex: cmp.Or(zone.Sex, row.Sex), Nationality: cmp.Or(zone.Nationality, row.Nationality),
		Parents: client.Parents{Father: f.father, Mother: f.mother},
	}
	for _, d := range row.Documents {
		t.Documents = append(t.Documents, client.TravellerDocument{Number: d.Number, Issuer: d.Issuer})
	}
	if f.fromDocument != "" {
		t.FromDocument = search.ToStatedFields(strings.Split(f.fromDocument, ","))
	}
	for _, name := range []string{zone.Surname + " " + zone.Given, row.Name, f.name} {
		if name = strings.TrimSpace(name); name != "" {
			t.Names = append(t.Names, name)
		}
	}
	for _, d := range []client.TravellerDocument{{Number: zone.Number, Issuer: zone.Issuer}, {Number: f.number}} {
		if d.Number != "" {
			t.Documents = append(t.Documents, d)
		}
	}
	for i, path := range []string{f.photo, f.documentPhoto} {
		if path == "" {
			continue
		}
		photos, err := cli.ReadPhotos([]string{path})
		if err == nil {
			err = cli.FitPhotos(ctx, c, photos, watchlist.MaxAttachedPhoto)
		}
		if err != nil {
			return t, err
		}
		t.Photos = append(t.Photos, client.TravellerPhoto{Image: photos[0], OfDocument: i == 1})
	}
	return t, nil
}

// attach sends the traveller after a referral, and says what became of that. A failure is a note and no error, because
// the referral stands.
func (f *travellerFlags) attach(ctx context.Context, env *cli.Env, lead *savedLead, taken *client.VerdictTaken) {
	given := *f != travellerFlags{}
	if taken.AttachToken == "" {
		if given {
			env.Tell("Nothing of the traveller was sent: that goes only with a referral by the account that searched.")
		}
		return
	}
	t, err := f.readTraveller(ctx, env.Client(), lead)
	if err == nil && !given && len(t.Names)+len(t.Documents) == 0 {
		return
	}
	if err == nil {
		in := client.AttachmentInput{Token: taken.AttachToken, Traveller: t}
		_, err = cli.Answer[struct{}](env.Client().AttachTraveller(ctx, taken.Id, in))
	}
	if err != nil {
		env.Tell("The referral stands, but the traveller's photo and data were not sent: %s", env.Language().DescribeCause(err))
		return
	}
	env.Tell("The traveller's data is attached, for the second line alone.")
}

// attachmentWords says why a referral shows no traveller.
var attachmentWords = map[client.AttachmentState]string{
	client.AttachmentStateAbsent:      "none: no node has one; it was not sent, is still on its way, or was lost with its machine",
	client.AttachmentStateUnreachable: "the node that may hold it does not answer: ask again later",
	client.AttachmentStateErased:      "none is kept: the referral is decided or older than 72 hours, or its entry was erased",
}

func hitTravellerCmd(env *cli.Env) *cobra.Command {
	dir := ""
	cmd := &cobra.Command{
		Use: "traveller RECORD", Short: "Show the photo and data that came with a referral",
		Args: cli.ExactArgs(1, "the id of a record; 'vigie hit list' shows them"),
		Long: `The second line can use this command, and so can an officer while the traveller is at his
post. Each use is audited. The node erases the photo and data at the decision, unless the
hit is confirmed. Without a decision, it erases them after 72 hours. The node cannot erase
what you saved with --photos or --json: delete those files yourself.`,
		Example: "  vigie hit traveller SEN-0192f0c1-… --photos /dev/shm",
		RunE: func(cmd *cobra.Command, args []string) error {
			a, err := cli.Answer[client.Attachment](env.Client().GetAttachment(cmd.Context(), args[0]))
			if err != nil {
				return err
			}
			files, err := savePhotos(dir, args[0], a.Traveller.Photos)
			if err != nil {
				return err
			}
			return env.Print(a, func(w *cli.Printer) { writeAttachment(w, a, files) })
		},
	}
	cmd.Flags().StringVar(&dir, "photos", "", "folder to write the photos to, not encrypted")
	_ = cmd.MarkFlagDirname("photos")
	return cmd
}

// savePhotos writes photos into a folder, unless dir is "", and returns their paths.
func savePhotos(dir, record string, photos []client.TravellerPhoto) (paths []string, err error) {
	if dir == "" {
		return nil, nil
	}
	for i, p := range photos {
		kind, ext := "traveller", "jpg"
		if p.OfDocument {
			kind = "document"
		}
		if bytes.HasPrefix(p.Image, []byte("\x89PNG")) {
			ext = "png"
		} else if bytes.HasPrefix(p.Image, []byte("RIFF")) {
			ext = "webp"
		}
		path := filepath.Join(dir, fmt.Sprintf("%s-%d-%s.%s", record, i+1, kind, ext))
		if err := os.WriteFile(path, p.Image, 0o600); err != nil {
			return nil, fmt.Errorf("--photos: can't write to %s (%w): name a folder that exists and is yours", dir, errors.Unwrap(err))
		}
		paths = append(paths, path)
	}
	return paths, nil
}

func writeAttachment(w *cli.Printer, a *client.Attachment, files []string) {
	if a.Lost {
		w.Field("attachment",
			w.Text("LOST: it was attached, and no node has it any more; enter it again with hit correct, and keep the older backups"))
		return
	}
	if why, ok := attachmentWords[a.State]; ok {
		w.Field("attachment", w.Word(why))
		return
	}
	t := &a.Traveller
	writeReferred(w, t)
	writeEvidence(w, a.Evidence)
	cli.FieldEach(w, w.Word("photo"), files)
	if len(files) < len(t.Photos) {
		w.Fieldf("photos", "%d; --photos DIR writes them", len(t.Photos))
	}
	w.Field("kept until", cli.FormatTime(a.KeepUntil))
	for _, c := range a.Comparison {
		field := w.Word(c.Field)
		if c.Stated {
			field += w.Text(" (stated)")
		}
		w.Fieldf("compared", "%s: %s; the entry has %s", field, w.Word(c.Agreement), cli.Dash(strings.Join(c.Entry, "; ")))
	}
	if !a.CorrectedAt.IsZero() {
		w.Fieldf("corrected", "%s by %s; the officer had sent:", cli.FormatTime(a.CorrectedAt), a.CorrectedBy)
		writeReferred(w, &a.Original)
	}
}

func writeReferred(w *cli.Printer, t *client.Traveller) {
	w.OptionalField("name", strings.Join(t.Names, "; "))
	w.OptionalField("born", strings.TrimSpace(t.Birth+" "+t.BirthPlace))
	w.OptionalField("sex", string(t.Sex))
	w.OptionalField("nationality", t.Nationality)
	w.OptionalField("father", t.Parents.Father)
	w.OptionalField("mother", t.Parents.Mother)
	for _, d := range t.Documents {
		w.Field("document", strings.TrimSpace(d.Number+" "+d.Issuer))
	}
}
