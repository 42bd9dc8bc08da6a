package list

import (
	"cmp"
	"fmt"
	"io"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/internal/hint"
)

// exportTimeout replaces the default of --timeout, which a long list on a slow link would outlast.
const exportTimeout = 12 * time.Hour

var exportFormats = []string{"jsonl", "csv", "xlsx", "ftm"}

// exportReport is what an export prints.
type exportReport struct {
	File    string `json:"file"`
	Entries int    `json:"entries"`
	Bytes   int64  `json:"bytes"`
}

// ExportCmd returns the command 'vigie export'.
func ExportCmd(env *cli.Env) *cobra.Command {
	var in client.ListExport
	var file string
	var only selection
	cmd := &cobra.Command{
		Use: "export", Short: "Write your service's entries to a file", Args: cli.NoArgs,
		Long: `Writes your service's own entries, never a partner's. The export is audited, and the other
administrators see it for 30 days in 'vigie status' and in the console. A person who signed
in more than five minutes ago is asked for the password again; a script can give it as one
line on standard input.

Withdrawn and expired entries are left out unless --status asks for them; they cannot be
imported again. With --photos the file is a ZIP archive of the list and its photos.
'vigie import file' can read every export format, even after corrections in a spreadsheet.`,
		Example: "  vigie export --format xlsx --clerk-sheet fr --to list.xlsx --reason 'yearly review'\n" +
			"  vigie export --format jsonl --photos --encrypt age1… --to list.zip.age --reason 'move to the new cluster'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if _, err := cli.ParseRecipients("encrypt", in.EncryptTo); err != nil {
				return err
			}
			if err := refuseBlank(cmd, "case", "batch", "entry"); err != nil {
				return err
			}
			in.Status, in.Category, in.Case, in.Batch, in.Entries = only.Status, only.Category, only.Case, only.Batch, only.listNamed()
			in.Source, in.EndingWithin, in.ReviewWithin = client.ListExportSource(only.Source), only.EndingWithin, only.ReviewWithin
			in.Indistinct, in.Displaced = only.Indistinct, only.Displaced
			report, err := saveExport(cmd, env, in, file)
			if err != nil {
				return err
			}
			return env.Emit(report, func(w io.Writer) { writeExportReport(w, report, &in) })
		},
	}
	fl := cmd.Flags()
	fl.StringVar((*string)(&in.Format), "format", "", "jsonl, csv, xlsx, or ftm for FollowTheMoney (required)")
	fl.StringVar(&file, "to", "", "file to write (required)")
	fl.StringVar(&in.Reason, "reason", "", "why; it is audited and shown to the other administrators (required)")
	fl.StringVar(&in.ReviewSheet, "review-sheet", "", "write only what a review needs, in this language: fr, en or pt")
	cli.FilterFlag(cmd, "review-sheet", cli.Choose("fr", "en", "pt"))
	fl.StringVar(&in.ClerkSheet, "clerk-sheet", "", "write xlsx or csv for a person, with one value a cell, in this language: fr, en or pt")
	cli.FilterFlag(cmd, "clerk-sheet", cli.Choose("fr", "en", "pt"))
	fl.BoolVar(&in.Photos, "photos", false, "write a ZIP archive of the list and its photos")
	fl.StringArrayVar(&in.EncryptTo, "encrypt", nil, "encrypt the file for this public key, age1…; may be repeated")
	only.addFlags(cmd)
	cli.RequireFlags(cmd, "say how to write it, where and why: --format jsonl|csv|xlsx|ftm --to FILE --reason TEXT",
		"format", "to", "reason")
	cli.RestrictFlag(cmd, "format", cli.Choose(exportFormats...))
	return env.WithLinkFlags(cmd)
}

// saveExport asks for the export once the file is known to be writable. The file gets its name only when it is whole.
func saveExport(cmd *cobra.Command, env *cli.Env, in client.ListExport, file string) (exportReport, error) {
	report := exportReport{File: file}
	link, err := env.ResolveLink()
	if err != nil {
		return report, err
	}
	c, err := env.DialWithin(link, exportTimeout)
	if cmd.Flags().Changed("timeout") {
		c, err = env.DialWith(link)
	}
	if err != nil {
		return report, err
	}
	var refused error
	err = durable.Write(file, 0o600, func(w io.Writer) error {
		bar := env.ProgressInBytes(0, "exporting")
		res, err := c.ExportList(cmd.Context(), in)
		var body io.ReadCloser
		if body, refused = cli.Download(res, err); refused != nil {
			return refused
		}
		defer body.Close()
		report.Entries, _ = strconv.Atoi(res.Header.Get("X-Vigie-Entries")) // the count is only shown
		if report.Bytes, err = io.Copy(w, bar.Count(body)); err != nil {
			return hint.Wrap(fmt.Errorf("the export broke off: %w", err),
				"No file was written. Run the command again; if it fails again, the node's log says why.")
		}
		return nil
	})
	return report, cli.ExplainInterruption(cmd.Context(), cmp.Or(refused, err), cli.NoFileWritten)
}

func writeExportReport(w io.Writer, report exportReport, in *client.ListExport) {
	form := string(in.Format)
	if in.Photos {
		form += " in a ZIP archive with their photos"
	}
	if len(in.EncryptTo) == 0 {
		form += ", NOT ENCRYPTED"
	}
	cli.Rowf(w, "%s: %d entries as %s, %d bytes.", report.File, report.Entries, form, report.Bytes)
	if isTable := in.Format == "xlsx" || in.Format == "csv"; isTable && in.ClerkSheet+in.ReviewSheet == "" {
		cli.Row(w, "This layout is for programs; --clerk-sheet fr, en or pt writes one for people.")
	}
	if in.Status == "" {
		cli.Row(w, "Withdrawn and expired entries are left out; --status asks for them.")
	}
	cli.Row(w, "The other administrators are told. Whoever exports the list answers for the copy.")
}
