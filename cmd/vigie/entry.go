package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
)

func (p *program) entryCmd() *cobra.Command {
	cmd := group("entry", "Add, read, change and withdraw entries", "",
		p.entryAddCmd(), p.entryGetCmd(), p.entryImpactCmd(), p.alertAnywayCmd(), p.entryListCmd(), p.entryEditCmd(), p.entryExtendCmd(), p.entryWithdrawCmd(), p.entryHistoryCmd(), p.entryHoldersCmd(), p.entryEraseCmd(), p.faceAddCmd(), p.faceRemoveCmd(), p.entryExampleCmd())
	p.linkTo(cmd)
	return cmd
}

// etag is a revision as If-Match wants it.
func etag(revision int64) string { return strconv.Quote(strconv.FormatInt(revision, 10)) }

// exampleEntry gives the example with dates that fit now.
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
  "specimen": true
}
`

func (p *program) entryExampleCmd() *cobra.Command {
	return &cobra.Command{
		Use: "example", Short: "Print an entry as JSON, to be filled in", Args: noArgs,
		RunE: func(*cobra.Command, []string) error {
			_, err := io.WriteString(p.out, exampleEntry(time.Now()))
			return err
		},
	}
}

func (p *program) readJSON(path string, into any) error {
	b, err := p.readText(path)
	if err != nil {
		return err
	}
	return strictJSON(b, into)
}

func strictJSON(b []byte, into any) error {
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	if err := dec.Decode(into); err != nil {
		return withHint(fmt.Errorf("the JSON does not fit: %w", err), "'vigie entry example' prints one that does.")
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return errors.New("the JSON does not fit: more text follows the object; give one object")
	}
	return nil
}

func (p *program) entryAddCmd() *cobra.Command {
	var photos []string
	cmd := &cobra.Command{
		Use: "add FILE", Short: "Create an entry from JSON, with photos if there are any",
		Long: `Creates an entry. With "status": "draft" in the file it does not match yet, and what it
would do to the list is shown as by 'vigie entry impact' (not with --json), which is
audited like a search; activate it with 'vigie entry edit'.

"parents" tell namesakes apart. "warnings" (armed, violent, escape_risk) and "contact",
whom to call, are shown to the officer with a lead.`,
		Example: "  vigie entry example > e.json   # then edit it\n  vigie entry add e.json --photo front.jpg\n  vigie entry add - < e.json",
		Args:    exactArgs(1, "a JSON file, or -"),
		RunE: func(cmd *cobra.Command, args []string) error {
			var in client.EntryInput
			if err := p.readJSON(args[0], &in); err != nil {
				return err
			}
			files, err := readPhotos(photos)
			if err != nil {
				return err
			}
			c := p.client()
			w, err := answer[client.EntryWritten](c.CreateEntry(cmd.Context(), &client.CreateEntryParams{IdempotencyKey: freshKey()}, in))
			if err != nil {
				return err
			}
			for i, b := range files {
				f, err := sendFace(cmd.Context(), c, w.Id, b, freshKey())
				if err != nil {
					return withHint(fmt.Errorf("entry %s is written, but %s was refused: %w", w.Id, photos[i], err), "Add another photo: vigie entry face-add %s FILE", w.Id)
				}
				w.Revision, w.Index = f.Revision, f.Index
				for _, x := range f.Warnings {
					w.Warnings = append(w.Warnings, client.Warning{Pointer: photos[i], Code: x.Code, Detail: x.Detail})
				}
			}
			if err := p.printWritten(w); err != nil || p.json || in.Status != "draft" {
				return err
			}
			if err := p.impact(cmd.Context(), c, w.Id, client.ImpactRequest{Purpose: "investigation", Reason: "draft of case " + in.CaseReference}); err != nil {
				return withHint(fmt.Errorf("the draft %s is written, but not what it does to the list: %w", w.Id, err), "Ask again: vigie entry impact %s --reason TEXT", w.Id)
			}
			return nil
		},
	}
	cmd.Flags().StringArrayVar(&photos, "photo", nil, "a photo of the person; may be repeated")
	_ = cmd.MarkFlagFilename("photo", "jpg", "jpeg", "png", "webp")
	return cmd
}

func (p *program) printWritten(e *client.EntryWritten) error {
	return p.emit(e, func(w io.Writer) {
		row(w, "entry", e.Id)
		row(w, "revision", e.Revision)
		row(w, "index", e.Index)
		writeWarnings(w, e.Warnings)
	})
}

func (p *program) entryGetCmd() *cobra.Command {
	local := false
	cmd := &cobra.Command{
		Use: "get ID", Short: "Show an entry", Args: exactArgs(1, "the id of an entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c := p.client()
			params := &client.GetEntryParams{}
			if local {
				params.Consistency = "local"
			}
			res, err := c.GetEntry(cmd.Context(), args[0], params)
			e, err := answer[client.Entry](res, err)
			if err != nil {
				return err
			}
			return p.emit(e, func(w io.Writer) {
				writeEntry(w, e)
				if age, ok := partnerAge(res.Header, e.Origin.Country); ok {
					row(w, "copy", "of "+e.Origin.Country+"'s list, "+since(age)+" old")
				}
			})
		},
	}
	cmd.Flags().BoolVar(&local, "local", false, "this node's own copy, also when it is cut off")
	return cmd
}

func writeEntry(w io.Writer, e *client.Entry) {
	row(w, "entry", e.Id)
	fieldf(w, "status", "%s, revision %d", e.Status, e.Revision)
	row(w, "owner", e.Origin.Country+", "+e.Origin.Authority)
	if len(e.Limited.Groups) > 0 {
		row(w, "shown here", joined(e.Limited.Groups)+". "+e.Limited.Notice.En)
	}
	fieldf(w, "wanted as", "%s; on sight: %s", e.Category, e.Action)
	if len(e.Warnings) > 0 {
		row(w, "WARNING", joined(e.Warnings))
	}
	if e.Contact != "" {
		row(w, "whom to call", e.Contact)
	}
	if o := e.AlertOverride; o.State != "" {
		row(w, "alerts anyway", string(o.State)+": "+o.Reason)
	}
	for _, n := range e.Names {
		row(w, string(n.Kind)+" name", n.Full)
	}
	for _, b := range e.Births {
		row(w, "born", strings.TrimSpace(b.Date+" "+b.To+" "+b.Place))
	}
	if e.Parents.Father != "" {
		row(w, "father", e.Parents.Father)
	}
	if e.Parents.Mother != "" {
		row(w, "mother", e.Parents.Mother)
	}
	row(w, "sex, nationality", dash(string(e.Sex))+" "+strings.Join(e.Nationalities, " "))
	for _, d := range e.Documents {
		row(w, string(d.Type), strings.TrimSpace(fmt.Sprintf("%s %s %s %s", d.Issuer, d.Number, d.Status, d.Expiry)))
	}
	for _, f := range e.Faces {
		fieldf(w, "face", "%s, eyes %.0f px apart %s", f.Id, f.Quality.InterEyePx, strings.Join(f.Quality.Flags, " "))
		if !f.ReplaceBy.IsZero() {
			row(w, "", "weak reference: find a better photo by "+showDate(f.ReplaceBy))
		}
	}
	row(w, "legal basis", e.LegalBasis)
	row(w, "offence", e.Offence)
	row(w, "case", e.CaseReference)
	fieldf(w, "valid", "%s to %s, review by %s", showDate(e.Issued), showDate(e.ExpiresAt), showDate(e.ReviewBy))
	for _, x := range e.Extensions {
		fieldf(w, "extended", "%s by %s, until then review by %s, end %s: %s", showDate(x.At), x.By, showDate(x.ReviewBy), showDate(x.ExpiresAt), x.Assessment)
	}
	for _, d := range e.DistinctFrom {
		row(w, "not the person of", d.Entry+": "+d.Reason)
	}
	if e.Facts != "" {
		row(w, "facts", e.Facts)
	}
	if e.Assessments != "" {
		row(w, "assessments", e.Assessments)
	}
	writeDisclosed(w, e.Disclosed)
	if e.Specimen {
		row(w, "SPECIMEN", "demonstration data")
	}
}

func (p *program) entryWithdrawCmd() *cobra.Command {
	reason := ""
	cmd := &cobra.Command{
		Use: "withdraw ID", Short: "Withdraw an entry: it stops matching at once, for good", Args: exactArgs(1, "the id of an entry"),
		Example: "  vigie entry withdraw SEN-0192… --reason 'warrant lifted by the court'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if reason == "" {
				return usagef("a withdrawal needs --reason; it is kept with the entry")
			}
			c := p.client()
			w, err := answer[client.EntryWritten](c.WithdrawEntry(cmd.Context(), args[0], &client.WithdrawEntryParams{IdempotencyKey: freshKey()}, client.ReasonInput{Reason: reason}))
			if err != nil {
				return err
			}
			return p.printWritten(w)
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "why (required)")
	return cmd
}

// writeDisclosed shows what a partner has disclosed of its entry.
func writeDisclosed(w io.Writer, list []client.DisclosedPart) {
	for _, d := range list {
		fieldf(w, "disclosed", "%s, of revision %d, on %s:", d.Group, d.Revision, showDate(d.ReceivedAt))
		e := d.Entry
		for _, n := range e.Names {
			row(w, "  "+string(n.Kind)+" name", n.Full)
		}
		for _, b := range e.Births {
			row(w, "  born", b.Date+" "+b.Place)
		}
		for _, x := range e.Documents {
			row(w, "  "+string(x.Type), x.Issuer+" "+x.Number)
		}
		for _, f := range e.Faces {
			row(w, "  photo", f.Id)
		}
		for _, l := range [][2]string{
			{"father", e.Parents.Father},
			{"mother", e.Parents.Mother},
			{"offence", e.Offence},
			{"case", e.CaseReference},
			{"legal basis", e.LegalBasis},
			{"facts", e.Facts},
			{"assessments", e.Assessments},
		} {
			if l[1] != "" {
				row(w, "  "+l[0], l[1])
			}
		}
	}
}

// partnerAge finds in an answer how old a partner country's list is.
func partnerAge(h http.Header, country string) (time.Duration, bool) {
	for _, x := range strings.Split(h.Get("X-Vigie-Partner-Ages"), ", ") {
		if c, ms, _ := strings.Cut(x, "="); c == country {
			n, err := strconv.ParseInt(ms, 10, 64)
			return time.Duration(n) * time.Millisecond, err == nil
		}
	}
	return 0, false
}
