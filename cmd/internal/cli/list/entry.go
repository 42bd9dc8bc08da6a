package list

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// EntryCmd returns the command 'vigie entry'.
func EntryCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("entry", "Add, read, change and withdraw entries", "",
		entryAddCmd(env), entryGetCmd(env), entryImpactCmd(env), alertAnywayCmd(env), entryListCmd(env), entryEditCmd(env),
		entryExtendCmd(env),
		entryEditManyCmd(env), entryMergeCmd(env), entryLinkCmd(env), entryStopsCmd(env), entryCaseCmd(env), entryFreedCmd(env),
		entryRelistCmd(env),
		entryReviewCmd(env),
		entryWithdrawCmd(env), entryHistoryCmd(env), entryHoldersCmd(env), entryEraseCmd(env), faceAddCmd(env),
		faceRemoveCmd(env), entryExampleCmd(env))
}

// formatETag quotes a revision for the If-Match header.
func formatETag(revision int64) string { return strconv.Quote(strconv.FormatInt(revision, 10)) }

// exampleEntry returns the example entry with dates counted from now.
func exampleEntry(now time.Time) string {
	day := func(years int) string { return now.UTC().AddDate(years, 0, 0).Format(time.DateOnly) }
	return strings.NewReplacer("2026-11-23", day(0), "2027-11-23", day(1), "2028-11-23", day(2)).Replace(entryExample)
}

const entryExample = `{
  "category": "smuggler",
  "action": "locate",
  "names": [{"kind": "primary", "full": "Mamadou DIALLO", "surname": "DIALLO", "given": "Mamadou"}],
  "births": [{"date": "1984-05-17", "place": "Labé"}],
  "parents": {"father": "Alpha DIALLO", "mother": "Kadiatou BARRY"},
  "sex": "M",
  "nationalities": ["GIN"],
  "documents": [{"type": "passport", "number": "O00012345", "issuer": "GIN", "status": "valid"}],
  "facts": "Convicted in 2024.",
  "warnings": ["escape_risk"],
  "contact": "Duty officer, +221 33 000 00 00",
  "legal_basis": "arrest warrant 12/2026",
  "offence": "smuggling of migrants",
  "case_reference": "DKR-2026-0012",
  "issued": "2026-11-23T00:00:00Z",
  "review_by": "2027-11-23T00:00:00Z",
  "expires_at": "2028-11-23T00:00:00Z",
  "releasable_to": [],
  "specimen": false
}
`

func entryExampleCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "example", Short: "Print an entry as JSON, to be filled in", Args: cli.NoArgs,
		Long: `Dates may be plain days, such as 2028-12-26. "releasable_to" lists the partner countries that
may get the entry, such as ["GMB", "MRT"]. "specimen": true marks an entry for an exercise.`,
		RunE: func(*cobra.Command, []string) error {
			_, err := io.WriteString(env.Out, exampleEntry(time.Now()))
			return err
		},
	}
}

// readJSON reads an entry, or a part of one, whose dates and countries may be as people type them.
func readJSON(env *cli.Env, path string, into any) error {
	b, err := env.ReadText(path)
	if err != nil {
		return err
	}
	if b, err = listfile.NormaliseJSON(b, env.Typed().Dates); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	if err := dec.Decode(into); err != nil {
		if wrong := new(json.UnmarshalTypeError); errors.As(err, &wrong) {
			err = fmt.Errorf("%s: a JSON %s can't stand here", cmp.Or(wrong.Field, "the whole"), wrong.Value)
		}
		return hint.Wrap(fmt.Errorf("the JSON does not fit: %w", err), "'vigie entry example' prints one that does.")
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return errors.New("the JSON does not fit: more text follows the object; give one object")
	}
	return nil
}

func entryAddCmd(env *cli.Env) *cobra.Command {
	flags := &entryFlags{env: env}
	cmd := &cobra.Command{
		Use: "add [FILE]", Short: "Create an entry from flags or JSON, with photos if there are any",
		Long: `Creates an entry from flags, or from a file. Searches do not find a draft until you activate
it with 'vigie entry edit'. For a draft, the command also prints the result of
'vigie entry impact' (not with --json), which is audited like a search.

"parents" tell namesakes apart. "warnings" (armed, violent, escape_risk) and "contact",
whom to call, are shown to the officer with a lead. "objects" are boats, vehicles and phones:
[{"kind": "vehicle", "value": "DK-1234-AB"}].`,
		Example: `  vigie entry add --name 'DIALLO, Mamadou' --birth 17/05/1984 --nationality Guinée --photo front.jpg \
    --category smuggler --action locate --legal-basis 'warrant 12/2026' --offence 'smuggling of migrants' \
    --case DKR-2026-0012 --until 31/12/2028
  vigie entry example > e.json   # then edit it
  vigie entry add e.json --photo front.jpg
  vigie entry add - < e.json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			in, files, err := flags.readEntry(args)
			if err != nil {
				return err
			}
			c := env.Client()
			w, err := newDialogue(env).joinPersons(func(refuses bool) (*http.Response, error) {
				params := &client.CreateEntryParams{IdempotencyKey: cli.IdempotencyKey(), XKeepPictures: true, XRefuseConflicts: refuses}
				return c.CreateEntry(cmd.Context(), params, in)
			})
			if err != nil {
				return err
			}
			for i, b := range files {
				params := &client.AddFaceParams{IdempotencyKey: cli.IdempotencyKey(), XKeepPictures: true}
				f, err := cli.Answer[client.FaceWritten](c.AddPhoto(cmd.Context(), w.Id, params, b))
				if err != nil {
					return hint.Wrap(fmt.Errorf("entry %s is written, but %s was refused: %w", w.Id, flags.photos[i], err),
						"Add another photo: vigie entry face-add %s FILE", w.Id)
				}
				w.Revision, w.Index = f.Revision, f.Index
				for _, x := range f.Warnings {
					w.Warnings = append(w.Warnings, client.Warning{Pointer: flags.photos[i], Code: x.Code, Detail: x.Detail})
				}
			}
			if len(files) > 0 {
				dropOutdatedWarning(cmd.Context(), c, w)
			}
			if err := env.Print(w, func(p *cli.Printer) { writeWritten(p, w) }); err != nil || env.JSON || in.Status != "draft" {
				return err
			}
			if err := printImpact(cmd.Context(), env, c, w.Id,
				client.ImpactRequest{Purpose: "investigation", Reason: "draft of case " + in.CaseReference}); err != nil {
				return hint.Wrap(fmt.Errorf("the draft %s is written, but not what it does to the list: %w", w.Id, err),
					"Ask again: vigie entry impact %s --reason TEXT", w.Id)
			}
			return nil
		},
	}
	flags.add(cmd)
	return cmd
}

// dropOutdatedWarning removes the warning that a new entry is indistinct, if the photos that were added afterwards have mended that.
// The entry is written by then, so a failed read only leaves the warning standing.
func dropOutdatedWarning(ctx context.Context, c *client.Client, w *client.EntryWritten) {
	isIndistinct := func(x client.Warning) bool { return x.Code == "indistinct" }
	if !slices.ContainsFunc(w.Warnings, isIndistinct) {
		return
	}
	e, err := cli.Answer[client.Entry](c.GetEntry(ctx, w.Id, &client.GetEntryParams{}))
	if err == nil && e.Alerts != "" && !watchlist.AlertCondition(e.Alerts).Indistinct() {
		w.Warnings = slices.DeleteFunc(w.Warnings, isIndistinct)
	}
}

func writeWritten(w *cli.Printer, e *client.EntryWritten) {
	w.Field("entry", e.Id)
	w.Field("revision", e.Revision)
	w.Field("index", e.Index)
	writeOtherWarrants(w, e.OtherWarrants)
	writeWarnings(w, e.Warnings)
}

func entryGetCmd(env *cli.Env) *cobra.Command {
	local := false
	cmd := &cobra.Command{
		Use: "get ID", Aliases: []string{"show"}, Short: "Show an entry", Args: cli.ExactArgs(1, "the id of an entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			params := &client.GetEntryParams{}
			if local {
				params.Consistency = "local"
			}
			res, err := env.Client().GetEntry(cmd.Context(), args[0], params)
			reply := cli.Receive[client.Entry](res, err)
			return reply.Print(env, func(w *cli.Printer, e *client.Entry) {
				writeEntry(w, e)
				if age, ok := parsePartnerAge(res.Header, e.Origin.Country); ok {
					w.Fieldf("copy", "of %s's list, %s old", e.Origin.Country, w.Duration(age))
				}
			})
		},
	}
	cmd.Flags().BoolVar(&local, "local", false, "read this node's own copy, even when the node is cut off")
	return cmd
}

func writeEntry(w *cli.Printer, e *client.Entry) {
	w.Field("entry", e.Id)
	w.Fieldf("status", "%s, revision %d", w.Word(e.Status), e.Revision)
	if e.MergedInto != "" {
		w.Field("merged into", e.MergedInto)
	} else if e.EndKind != "" {
		w.Field("ended as", describeEnding(w.Language, e.EndKind))
	}
	w.OptionalField("withdrawn because", e.WithdrawnReason)
	w.Field("owner", e.Origin.Country+", "+e.Origin.Authority)
	if len(e.Limited.Groups) > 0 {
		w.Field("shown here", cli.Words(w.Language, e.Limited.Groups)+". "+w.Advice(e.Limited.Notice))
	}
	w.Fieldf("wanted as", "%s; on sight: %s", w.Word(e.Category), w.Word(e.Action))
	if len(e.Warnings) > 0 {
		w.Field("WARNING", cli.Words(w.Language, e.Warnings))
	}
	w.OptionalField("whom to call", e.Contact)
	cli.FieldEach(w, w.Word("caveat"), e.Caveats)
	if o := e.AlertOverride; o.State != "" {
		w.Fieldf(cli.ChooseLabel(w, "leads on name alone", "alerts anyway"), "%s: %s", w.Word(o.State), o.Reason)
	}
	writeAlerts(w, e.Status, e.Alerts, e.Displaced, e.ReliesOnWord, e.AsNamesake, e.ToAdd)
	if w.IsOnTerminal() { // A pipe gets the lines that releases have printed.
		w.OptionalField("by face", w.Word(faceConditionTexts[e.ByFace]))
	}
	for _, n := range e.Names {
		w.Field(string(n.Kind)+" name", n.Full)
	}
	for _, b := range e.Births {
		w.Field("born", strings.TrimSpace(b.Date+" "+b.To+" "+b.Place))
	}
	w.OptionalField("father", e.Parents.Father)
	w.OptionalField("mother", e.Parents.Mother)
	writeDescription(w, "", e)
	w.Field("sex, nationality", cli.Dash(string(e.Sex))+" "+strings.Join(e.Nationalities, " "))
	for _, d := range e.Documents {
		w.Field(string(d.Type), strings.TrimSpace(fmt.Sprintf("%s %s %s %s", d.Issuer, d.Number, w.Word(d.Status), d.Expiry)))
	}
	for _, o := range e.Objects {
		w.Field(string(o.Kind), o.Value)
	}
	for _, f := range e.Faces {
		if f.Model == watchlist.PictureOnly {
			w.Field("photo", f.Id+". "+w.Advice(f.Quality.Advice))
			continue
		}
		w.Fieldf("face", "%s, eyes %.0f px apart %s", f.Id, f.Quality.InterEyePx, cli.Words(w.Language, f.Quality.Flags))
		if !f.ReplaceBy.IsZero() {
			w.OptionalField("", w.Advice(f.Quality.Advice))
			w.Fieldf("", "weak reference: find a better photo by %s", cli.FormatDate(f.ReplaceBy))
		}
	}
	w.Field("legal basis", e.LegalBasis)
	w.Field("offence", e.Offence)
	if countries := strings.Join(e.ReleasableTo, " "); w.IsOnTerminal() || countries == "" {
		w.Field("case", e.CaseReference)
		w.OptionalField("releasable to", countries)
	} else {
		cli.Row(w, w.Word("case"), e.CaseReference, w.Word("releasable to")+" "+countries)
	}
	if e.Source.Id != "" {
		w.Field("imported from", string(e.Source.Format)+" "+e.Source.Id)
	}
	if len(e.References) > 0 {
		w.Field("reference", strings.Join(e.References, ", "))
	}
	end := cli.FormatDate(e.ExpiresAt)
	if e.ExpiresAt.UTC().Format(time.TimeOnly) != "23:59:59" { // The entry ends before its last day does.
		end += e.ExpiresAt.UTC().Format(" 15:04 UTC")
	}
	w.Fieldf("valid", "%s to %s, review by %s", cli.FormatDate(e.Issued), end, cli.FormatDate(e.ReviewBy))
	for _, x := range e.Extensions {
		w.Fieldf("extended", "%s by %s, until then review by %s, end %s: %s",
			cli.FormatDate(x.At), x.By, cli.FormatDate(x.ReviewBy), cli.FormatDate(x.ExpiresAt), x.Assessment)
	}
	writeOtherWarrants(w, e.OtherWarrants)
	for _, d := range e.DistinctFrom {
		w.Field("not the person of", d.Entry+": "+d.Reason)
	}
	w.OptionalField("facts", e.Facts)
	w.OptionalField("assessments", e.Assessments)
	writeDisclosed(w, e.Disclosed)
	if e.Minor {
		w.Fieldf("MINOR", "leads go to the second line alone")
	}
	if e.Specimen {
		w.Fieldf("SPECIMEN", "demonstration data")
	}
}

// conditionTexts explains the conditions under which an entry alerts. It is only read.
var conditionTexts = map[client.AlertCondition]string{
	client.AlertConditionAlways:        "always: the person's papers are enough, also a new passport",
	client.AlertConditionAfterQuestion: "after a question: the officer is asked for a photo, the parents or the place of birth",
	client.AlertConditionWithDocument:  "ONLY WITH A LISTED DOCUMENT: the person passes with a new passport",
	client.AlertConditionNever:         "NEVER: the person passes whatever papers they show",
}

// awaitsActivation reports whether an entry alerts nobody until somebody makes it active.
func awaitsActivation(status client.EntryStatus) bool {
	return status == client.EntryStatusDraft || status == client.EntryStatusSuspended
}

// writeAlerts says when an entry alerts and what would improve that.
func writeAlerts(
	w *cli.Printer, status client.EntryStatus, when client.AlertCondition, displaced, reliesOnWord, asNamesake bool, toAdd []client.Settle,
) {
	label := cli.ChooseLabel(w, "leads", "alerts")
	if awaitsActivation(status) {
		w.Fieldf(label, "NONE until 'vigie entry edit ID --set status=active'")
		label = "once active"
	}
	if when != "" {
		w.Field(label, w.Word(cmp.Or(conditionTexts[when], string(when))))
	}
	if asNamesake {
		w.Fieldf("", "but while the list is short, the exact name goes to the second line as a namesake")
	}
	if reliesOnWord {
		w.Fieldf("", "the person goes free by lying about parents or birthplace: add a photo or a full date of birth")
	}
	if displaced {
		w.Fieldf("", "displaced: it would raise leads more readily without partners' entries and public lists")
	}
	for _, s := range toAdd {
		w.Field("add", w.Advice(s.Advice))
	}
}

// faceConditionTexts word what a search by face makes of an entry.
var faceConditionTexts = map[string]string{
	"good":      "found, by a good photo",
	"weak":      "found less often, by a weak photo",
	"no_photo":  "not found: no photo can be compared",
	"minor":     "not found: minors are not searched by face",
	"suspended": "not found: face search is suspended",
}

func writeDescription(w *cli.Printer, indent string, e *client.Entry) {
	for d, text := range watchlist.ListDetails(watchlist.DescriptionDetails, e) {
		w.OptionalField(indent+d.Key, text)
	}
}

// writeDisclosed shows what a partner has disclosed of its entry.
func writeDisclosed(w *cli.Printer, list []client.DisclosedPart) {
	for _, d := range list {
		w.Fieldf("disclosed", "%s, of revision %d, on %s:", w.Word(d.Group), d.Revision, cli.FormatDate(d.ReceivedAt))
		e := d.Entry
		for _, n := range e.Names {
			w.Field("  "+string(n.Kind)+" name", n.Full)
		}
		for _, b := range e.Births {
			w.Field("  born", b.Date+" "+b.Place)
		}
		for _, x := range e.Documents {
			w.Field("  "+string(x.Type), x.Issuer+" "+x.Number)
		}
		for _, f := range e.Faces {
			w.Field("  photo", f.Id)
		}
		w.OptionalField("  father", e.Parents.Father)
		w.OptionalField("  mother", e.Parents.Mother)
		writeDescription(w, "  ", &e)
		w.OptionalField("  sex", string(e.Sex))
		w.OptionalField("  nationality", strings.Join(e.Nationalities, " "))
		w.OptionalField("  offence", e.Offence)
		w.OptionalField("  case", e.CaseReference)
		w.OptionalField("  legal basis", e.LegalBasis)
		w.OptionalField("  facts", e.Facts)
		w.OptionalField("  assessments", e.Assessments)
	}
}

// parsePartnerAge reads from a response's headers how old a partner country's list is.
func parsePartnerAge(h http.Header, country string) (time.Duration, bool) {
	for _, x := range strings.Split(h.Get("X-Vigie-Partner-Ages"), ", ") {
		if c, ms, _ := strings.Cut(x, "="); c == country {
			n, err := strconv.ParseInt(ms, 10, 64)
			return time.Duration(n) * time.Millisecond, err == nil
		}
	}
	return 0, false
}
