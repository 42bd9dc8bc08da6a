package stop

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// The values of --verdict and --ground, as the API contract lists them.
var (
	verdicts = []string{"possible", "confirmed", "not_same_person", "inconclusive"}
	grounds  = []string{"face_compared", "document_examined", "interview", "fingerprints", "owner_consulted"}
)

// HitCmd returns the command 'vigie hit'.
func HitCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("hit", "Give verdicts on leads, and follow the second line's queue",
		`A lead becomes a hit when a person confirms it. Two people must confirm if the entry asks to
hold, refuse or search somebody. Every verdict is stored with its author, time, post and
grounds. A referral can include the traveller's photo and data, for the second line only.
Officers do not see entries that ask for a discreet check: those leads wait here for the
second line.`,
		hitReportCmd(env), hitListCmd(env), hitWatchCmd(env), hitShowCmd(env), hitDecideCmd(env), hitClearCmd(env), hitExportCmd(env),
		hitTravellerCmd(env), hitFollowUpCmd(env), hitAwaitCmd(env), hitShiftCmd(env), hitAnswerCmd(env), hitSkipCmd(env),
		hitHandoverCmd(env), hitCorrectCmd(env), hitClearancesCmd(env), hitSightingCmd(env),
		hitReportsCmd(env), hitAcknowledgeCmd(env), cli.InEnglish(hitWebhookCmd(env)))
}

// verdictFlags holds the flags that make up a verdict.
type verdictFlags struct {
	verdict, note string
	grounds       []string
	didNotCome    bool
}

func (f *verdictFlags) add(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.verdict, "verdict", "", strings.Join(verdicts, ", ")+" (required)")
	cmd.Flags().StringSliceVar(&f.grounds, "ground", nil, "the ground for the verdict: "+strings.Join(grounds, ", ")+"; may be repeated")
	cmd.Flags().StringVar(&f.note, "note", "", "a note, such as why you confirm against the evidence; never write who the traveller is")
	cmd.Flags().BoolVar(&f.didNotCome, "did-not-come", false, "close all leads on a passenger who was referred in advance and never came")
	cli.ChoiceFlag(cmd, "verdict", cli.Choose(verdicts...))
	cli.ChoiceFlag(cmd, "ground", cli.Choose(grounds...))
}

func (f *verdictFlags) input() (in client.DecisionInput, err error) {
	if f.didNotCome {
		in.DidNotCome, f.verdict = true, cmp.Or(f.verdict, "inconclusive")
	}
	if f.verdict == "" {
		return in, cli.Usagef("say what became of the candidate: --verdict %s", strings.Join(verdicts, "|"))
	}
	if len(f.grounds) == 0 && f.verdict != "possible" && !f.didNotCome {
		return in, cli.Usagef("say what the verdict rests on: --ground %s", strings.Join(grounds, "|"))
	}
	in.Verdict, in.Note = client.Verdict(f.verdict), f.note
	for _, g := range f.grounds {
		in.Grounds = append(in.Grounds, client.Ground(g))
	}
	return in, nil
}

func hitReportCmd(env *cli.Env) *cobra.Command {
	f, traveller, file, entry, rank := &verdictFlags{}, &travellerFlags{}, "", "", 1
	var sameAs string
	cmd := &cobra.Command{
		Use: "report --lead FILE", Short: "Give a verdict on a candidate of a lead", Args: cli.NoArgs,
		Long: `Reads a lead that 'vigie match … --json' printed. You can send the verdict to any node. The
verdict 'possible' refers the traveller to the second line, with all the leads of the search
and a ticket number. A node that is cut off stores the verdict, and sends it when the link
returns. Reported documents are ranked after the candidates. For a document, 'confirmed'
means that it is the reported document, and 'not_same_person' means that it is a different
document.

A referral includes the traveller's data from the lead's MRZ, and from flags such as
--photo, --name and --father. The referral is valid even if this data cannot be sent.`,
		Example: `  vigie match photo probe.jpg --purpose border_check --reason 'lane 3' --json >lead.json
  vigie hit report --lead lead.json --rank 1 --verdict not_same_person --ground face_compared,document_examined
  vigie hit report --lead lead.json --verdict possible --photo probe.jpg`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			in, err := f.input()
			if err != nil {
				return err
			}
			lead, err := readLead(env, file)
			if err != nil {
				return err
			}
			if entry == "" {
				if entry, err = pickRanked(lead, rank); err != nil {
					return err
				}
			}
			if i := slices.IndexFunc(lead.Candidates, func(x client.Candidate) bool { return x.EntryId == entry }); i >= 0 {
				askReason(env, &in, entry, lead.Candidates[i].Person)
			}
			c := env.Client()
			out, err := cli.Answer[client.VerdictTaken](c.GiveVerdict(cmd.Context(), &client.GiveVerdictParams{IdempotencyKey: cli.IdempotencyKey()},
				client.VerdictInput{
					Receipt: lead.Receipt, EntryId: entry, Verdict: in.Verdict, Grounds: in.Grounds, Note: in.Note, SameAs: sameAs,
					DidNotCome: in.DidNotCome,
				}))
			if err != nil {
				return err
			}
			if err := env.Print(out, func(w *cli.Printer) { writeVerdict(w, out) }); err != nil {
				return err
			}
			traveller.attach(cmd.Context(), env, lead, out)
			return nil
		},
	}
	f.add(cmd)
	traveller.add(cmd)
	cmd.Flags().StringVar(&file, "lead", "", "file with the lead, - for standard input (required)")
	cmd.Flags().IntVar(&rank, "rank", rank, "the candidate's rank in the lead")
	cmd.Flags().StringVar(&entry, "entry", "", "which candidate, by the id of its entry; or which document, by the id of its report")
	cmd.Flags().StringVar(&sameAs, "same-as", "", "the ticket under which this traveller already waits or is held at this post")
	_ = cmd.MarkFlagFilename("lead", "json")
	return cmd
}

func hitSkipCmd(env *cli.Env) *cobra.Command {
	file := ""
	cmd := &cobra.Command{
		Use: "skip --lead FILE", Short: "Tell the second line that a lead got no verdict, or a question no answer", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			lead, err := readLead(env, file)
			if err != nil {
				return err
			}
			in := client.SkipInput{Receipt: lead.Receipt, EntryIds: listRanked(lead)}
			if lead.QuestionReceipt != "" {
				in = client.SkipInput{Receipt: lead.QuestionReceipt}
			}
			err = cli.Check(env.Client().SkipLead(cmd.Context(), in))
			return env.Confirm(err, "%s", env.Language().Text("The second line will see that this lead was skipped."))
		},
	}
	cmd.Flags().StringVar(&file, "lead", "", "file with the lead, - for standard input (required)")
	return cmd
}

// listRanked returns the ids of a lead's candidates, followed by those of its reported documents.
func listRanked(lead *savedLead) (ids []string) {
	ids = watchlist.Map(lead.Candidates, func(c client.Candidate) string { return c.EntryId })
	for _, d := range lead.Documents {
		if d.Kind != client.DocumentFindingKindNear {
			ids = append(ids, d.ReportId)
		}
	}
	return ids
}

// pickRanked returns the id that has a rank in listRanked, counted from 1.
func pickRanked(lead *savedLead, rank int) (string, error) {
	ids := listRanked(lead)
	if rank < 1 || rank > len(ids) {
		people := len(lead.Candidates)
		return "", cli.Usagef("--rank: the lead has %d candidates and %d reported documents", people, len(ids)-people)
	}
	return ids[rank-1], nil
}

// savedLead is a lead from a file. That of a manifest's traveller has his row too.
type savedLead struct {
	client.Lead
	Person client.ManifestPerson `json:"person"`
}

// readLead reads a lead that 'vigie match --json' printed.
func readLead(env *cli.Env, file string) (*savedLead, error) {
	lead, err := readAnyLead(env, file)
	switch {
	case err != nil || lead.Receipt != "" || lead.QuestionReceipt != "":
		return lead, err
	case len(lead.Objects) > 0:
		return nil, cli.Usagef("an object takes no verdict: note it with 'vigie hit sighting --lead %s'", file)
	}
	return nil, fmt.Errorf("the lead in %s has no candidate to report on", file)
}

func readAnyLead(env *cli.Env, file string) (*savedLead, error) {
	if file == "" {
		return nil, cli.Usagef("give the lead: --lead FILE, printed by 'vigie match … --json'")
	}
	b, err := env.ReadText(file)
	if err != nil {
		return nil, err
	}
	var lead savedLead
	if json.Unmarshal(b, &lead) != nil || lead.QueryId == "" {
		return nil, fmt.Errorf("%s is not a lead as 'vigie match … --json' prints it", file)
	}
	return &lead, nil
}

func writeVerdict(w *cli.Printer, v *client.VerdictTaken) {
	w.Field("record", v.Id)
	writeStop(w, v.Stop)
	switch {
	case v.Awaits:
		w.Fieldf("status", "possible, another person must confirm")
	default:
		w.Field("status", w.Word(v.Status)+describeOrder(w.Language, v.Instruction, v.EntryNow))
	}
	if v.Kept && (v.EntryNow == nil || !v.EntryNow.Stamp.Connected) {
		w.Fieldf("", "KEPT AT THIS NODE, which is cut off")
	}
	w.Field("next", w.Advice(v.Advice))
	writeView(w, v.View, v.EntryNow)
	writeEntryNow(w, v.EntryNow, v.Status)
}

func hitDecideCmd(env *cli.Env) *cobra.Command {
	f := &verdictFlags{}
	var revision int64
	var sameAs string
	splits, isFreeAgain := false, false
	cmd := &cobra.Command{
		Use:   "decide RECORD",
		Short: "Give the second line's verdict on a record", Args: cli.ExactArgs(1, "the id of a record; 'vigie hit list' shows them"),
		Long: `The same account cannot confirm twice. The verdict 'possible' reopens a decided record, and
the earlier verdicts stay in the record.

A decision erases the traveller's data unless it confirms the hit. To decide not_same_person
and clear the traveller by the referral's document number, use 'vigie hit clear --decide'.

If two travellers were taken for one, give --split on a record of the later search, and then
decide on each. --same-as joins two stops of one traveller. If he was handed over at his
earlier stop and has been freed since, confirm him and then give --free-again.`,
		Example: "  vigie hit decide SEN-0192f0c1-… --verdict confirmed --ground fingerprints",
		RunE: func(cmd *cobra.Command, args []string) error {
			if f.verdict == "" && (splits || isFreeAgain || sameAs != "") {
				f.verdict = "possible"
			}
			in, err := f.input()
			if err != nil {
				return err
			}
			in.Revision, in.Split, in.SameAs, in.FreeAgain = revision, splits, sameAs, isFreeAgain
			if mayAskReason(env, &in) {
				a, err := cli.Answer[client.Adjudication](env.Client().GetAdjudication(cmd.Context(), args[0], &client.GetAdjudicationParams{}))
				if err == nil && a.View != nil { // The verdict itself reports what is wrong with the record.
					askReason(env, &in, a.EntryId, a.View.Evidence...)
				}
			}
			params := &client.DecideAdjudicationParams{IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.VerdictTaken](env.Client().DecideAdjudication(cmd.Context(), args[0], params, in))
			return reply.Print(env, writeVerdict)
		},
	}
	f.add(cmd)
	cmd.Flags().BoolVar(&splits, "split", false, "this search met another traveller: give it a stop of its own")
	cmd.Flags().StringVar(&sameAs, "same-as", "", "the ticket or a record of this traveller's other stop")
	cmd.Flags().BoolVar(&isFreeAgain, "free-again", false, "this is the traveller who was handed over as this person before")
	cmd.Flags().Int64Var(&revision, "revision", 0, "the revision of the entry that you compared (default: the present one)")
	return cmd
}
