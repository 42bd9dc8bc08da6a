package list

import (
	"io"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist/cell"
)

// documentStatuses are the values of --status, as the API contract lists them.
var documentStatuses = []string{"lost", "stolen", "stolen_blank", "revoked", "forged_series"}

// keepYears is how long a report counts by default: the longest validity of a passport.
const keepYears = 10

// DocumentCmd returns the command 'vigie document'.
func DocumentCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("document", "Report lost, stolen, revoked and forged documents",
		`Manages the list of documents that must not be accepted without a check. This list is
separate from the list of wanted persons, and a report names no person. A search shows
whether each of the traveller's documents is reported. That result is about the document
only: the traveller may be the person from whom it was stolen.`,
		documentAddCmd(env), documentListCmd(env), documentShowCmd(env), documentRemoveCmd(env), documentImportCmd(env), documentUndoCmd(env))
}

func documentAddCmd(env *cli.Env) *cobra.Command {
	in := client.ReportInput{}
	kind, status, keep, releasable := "passport", "", "", []string(nil)
	cmd := &cobra.Command{
		Use:   "add NUMBER",
		Short: "Report a document, or a range of document numbers with --to", Args: cli.ExactArgs(1, "a document number"),
		Example: "  vigie document add A00123456 --issuer SEN --status stolen --reported 2026-03-01 --reference 'PV 12/2026'\n" +
			"  vigie document add A0050000 --to A0050999 --issuer SEN --status stolen_blank --reported 2026-03 --reference 'PV 13/2026'",
		RunE: func(cmd *cobra.Command, args []string) error {
			typed := env.Typed()
			in.Issuer, in.Reported = typed.Country("--issuer", in.Issuer), typed.Date("--reported", in.Reported, false)
			in.Expiry = typed.Date("--expiry", in.Expiry, true)
			for _, c := range releasable {
				in.ReleasableTo = append(in.ReleasableTo, typed.Country("--releasable-to", c))
			}
			until, err := parseKeepUntil(typed, keep)
			if err != nil {
				return err
			}
			in.Number, in.Type, in.Status, in.KeepUntil = args[0], client.DocumentType(kind), client.ReportStatus(status), until
			params := &client.CreateReportParams{IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.ReportWritten](env.Client().CreateReport(cmd.Context(), params, in))
			return reply.Emit(env, writeReportWritten)
		},
	}
	f := cmd.Flags()
	f.StringVar(&in.NumberTo, "to", "", "last number of the range; it has the length of the first number, and only its final digits differ")
	f.StringVar(&kind, "type", kind, strings.Join(cli.DocumentTypes.Words, ", "))
	f.StringVar(&in.Issuer, "issuer", "", "who issued it: a country's name or code, or an ICAO code (required)")
	f.StringVar(&status, "status", "", strings.Join(documentStatuses, ", ")+" (required)")
	f.StringVar(&in.Reported, "reported", "", "when it was reported: YYYY, YYYY-MM or YYYY-MM-DD (required)")
	f.StringVar(&in.Reference, "reference", "", "the report's reference, such as a police file number; not a name (required)")
	f.StringVar(&in.Expiry, "expiry", "", "the document's own date of expiry")
	f.StringVar(&keep, "keep-until", "", "YYYY-MM-DD: the day on which the report expires (default: ten years from now)")
	f.StringSliceVar(&releasable, "releasable-to", nil,
		"countries that may get the report, if the sharing policy gives them reports")
	f.BoolVar(&in.Specimen, "specimen", false, "mark demonstration data")
	cli.RequireFlags(cmd, "a report needs --issuer, --status, --reported and --reference", "issuer", "status", "reported", "reference")
	cli.RestrictFlag(cmd, "status", cli.ChooseTerm(cell.ReportStatuses, documentStatuses...))
	cli.RestrictFlag(cmd, "type", cli.DocumentTypes)
	return cmd
}

// parseKeepUntil reads the end date of a report; the default is keepYears from now.
func parseKeepUntil(typed *cli.Typed, text string) (time.Time, error) {
	now := typed.Dates.Today
	if text == "" {
		return now.UTC().AddDate(keepYears, 0, 0).Truncate(24 * time.Hour), typed.Err
	}
	t := typed.Day("--keep-until", text, true)
	if typed.Err == nil && !t.After(now) {
		return t, cli.Usagef("--keep-until: give a day to come, such as 2036-12-31")
	}
	return t, typed.Err
}

func writeReportWritten(w io.Writer, r *client.ReportWritten) {
	cli.Row(w, "report", r.Id)
	cli.Row(w, "revision", r.Revision)
	cli.Row(w, "index", r.Index)
	if r.Warnings == nil {
		return
	}
	for _, x := range *r.Warnings {
		cli.Row(w, "WARNING", x.Pointer+": "+x.Detail)
	}
}

func documentListCmd(env *cli.Env) *cobra.Command {
	params := &client.ListReportsParams{}
	cmd := &cobra.Command{
		Use: "list", Short: "List reported documents", Args: cli.NoArgs,
		Long:    "Lists the reports in the order of their ids. To check a traveller's document, use 'vigie match document'.",
		Example: "  vigie document list --status stolen_blank --issuer SEN",
		RunE: func(cmd *cobra.Command, _ []string) error {
			params.XVigieSearch = url.PathEscape(params.XVigieSearch)
			reply := cli.Receive[client.ReportList](env.Client().ListReports(cmd.Context(), params))
			return reply.Emit(env, func(w io.Writer, list *client.ReportList) {
				cli.Head(w, "REPORT", "TYPE", "NUMBER", "ISSUER", "STATUS", "REPORTED", "COUNTS", "ENDS")
				for _, r := range list.Items {
					cli.Row(w, r.Id, r.Type, cli.English.NumberRange(r.Number, r.NumberTo), r.Issuer, r.Status, r.Reported,
						formatYesNo(r.Counts), cli.FormatDate(r.KeepUntil))
				}
				cli.TotalRow(w, len(list.Items), list.Total)
				cli.MoreRow(w, cmd, "cursor", list.Next)
			})
		},
	}
	f := cmd.Flags()
	f.StringVar((*string)(&params.Status), "status", "", strings.Join(documentStatuses, ", "))
	f.StringVar(&params.Issuer, "issuer", "", "only documents of this issuer")
	cli.FilterFlag(cmd, "status", cli.ChooseTerm(cell.ReportStatuses, documentStatuses...))
	cli.ReadFlags(cmd, cli.ReadOrigin, "issuer")
	f.StringVar(&params.XVigieSearch, "search", "", "a part of a number or of a reference")
	cli.AddSortFlags(cmd, &params.Sort, &params.Offset, "number, reported, reference or keep_until")
	cli.AddPageFlags(cmd, &params.Limit, &params.Cursor, "maximum number of reports")
	return cmd
}

func formatYesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

func documentShowCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show a reported document", Args: cli.ExactArgs(1, "the id of a report"),
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.Report](env.Client().GetReport(cmd.Context(), args[0], &client.GetReportParams{}))
			return reply.Emit(env, func(w io.Writer, r *client.Report) {
				cli.Row(w, "report", r.Id)
				cli.Row(w, "owner", r.Origin.Country+", "+r.Origin.Authority)
				cli.Fieldf(w, "document", "%s %s %s", r.Issuer, r.Type, cli.English.NumberRange(r.Number, r.NumberTo))
				cli.Fieldf(w, "status", "%s, reported %s", r.Status, r.Reported)
				cli.Row(w, "reference", r.Reference)
				cli.Row(w, "expiry of the document", cli.Dash(r.Expiry))
				cli.Row(w, "counts", formatYesNo(r.Counts)+", until "+cli.FormatDate(r.KeepUntil))
				if r.Withdrawn {
					cli.Row(w, "WITHDRAWN", r.WithdrawnReason)
				}
				if r.Specimen {
					cli.Row(w, "SPECIMEN", "demonstration data")
				}
				cli.Row(w, "revision", r.Revision)
			})
		},
	}
}

func documentRemoveCmd(env *cli.Env) *cobra.Command {
	reason := ""
	cmd := &cobra.Command{
		Use: "remove ID", Short: "Withdraw a report at once and permanently", Args: cli.ExactArgs(1, "the id of a report"),
		Long:    "Searches no longer find the report. It stays stored, with the reason and with who withdrew it.",
		Example: "  vigie document remove SEN-0192… --reason 'found again by its holder'",
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.ReportWritten](env.Client().WithdrawReport(cmd.Context(), args[0],
				&client.WithdrawReportParams{IdempotencyKey: cli.IdempotencyKey()}, client.ReasonInput{Reason: reason}))
			if reply.Err == nil {
				defer cli.TellWhomToCall(cmd.Context(), env)
			}
			return reply.Emit(env, writeReportWritten)
		},
	}
	cli.AddReasonFlag(cmd, &reason, "withdrawing a report needs --reason; it is kept with the report")
	return cmd
}
