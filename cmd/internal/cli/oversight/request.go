package oversight

import (
	"cmp"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/dossier"
	"vigie/cmd/internal/hint"
)

// RequestCmd returns the command 'vigie request'.
func RequestCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("request", "Keep what people ask about their own data, search for it, and answer in time",
		`Whoever asks what is held of them, or to have it put right or erased, must have an answer by
a deadline. Record the request, search by their own data, put right what is wrong, answer.

The restricted answer says the same to everybody, whether they are listed or not: an
answer that nothing is held would tell all others that they are wanted.`,
		requestOpenCmd(env), requestListCmd(env), requestShowCmd(env), requestSearchCmd(env), requestExtendCmd(env),
		requestAnswerCmd(env), requestCloseCmd(env))
}

func requestOpenCmd(env *cli.Env) *cobra.Command {
	in := client.SubjectRequestInput{Kind: "access"}
	var names, documents []string
	received, due, birth := "", "", ""
	cmd := &cobra.Command{
		Use: "open", Short: "Record a request and its deadline", Args: cli.NoArgs,
		Example: "  vigie request open --name 'Mamadou Diallo' --birth 1984-05-17 --document O00012345 --contact 'BP 12, " +
			"Dakar' --proof 'passport shown at the counter' --title 'by letter'",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if len(names) == 0 || in.Claimant.Contact == "" || in.Claimant.Proof == "" {
				return cli.Usagef("say who asks, where the answer goes, and how you know that it is them: --name, --contact, --proof")
			}
			if in.ReceivedAt, err = parseTimeFlag(received, time.Now()); err != nil {
				return err
			}
			if in.Due, err = parseTimeFlag(due, time.Time{}); err != nil {
				return err
			}
			for _, n := range names {
				in.Claimant.Names = append(in.Claimant.Names, client.ProbeName{Full: n})
			}
			for _, d := range documents {
				in.Claimant.Documents = append(in.Claimant.Documents, client.ProbeDocument{Number: d})
			}
			typed := env.Typed()
			if in.Claimant.Birth = typed.Birth("--birth", birth); typed.Err != nil {
				return typed.Err
			}
			params := &client.OpenSubjectRequestParams{IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.CaseWritten](env.Client().OpenSubjectRequest(cmd.Context(), params, in))
			return reply.Emit(env, func(w io.Writer, out *client.CaseWritten) {
				cli.Row(w, out.Id+" is recorded. Next: 'vigie request search "+out.Id+"'.")
			})
		},
	}
	f := cmd.Flags()
	f.StringVar((*string)(&in.Kind), "kind", "access", "access, or rectification for putting right and erasing")
	f.StringVar(&in.Title, "title", "by letter", "how it came in; names nobody")
	f.StringArrayVar(&names, "name", nil, "a name of whoever asks (required); may be repeated")
	f.StringVar(&birth, "birth", "", "date of birth, such as 1984-05-17 or 1984")
	f.StringArrayVar(&documents, "document", nil, "number of a document of theirs; may be repeated")
	f.StringVar(&in.Claimant.Contact, "contact", "", "where the answer goes (required)")
	f.StringVar(&in.Claimant.Proof, "proof", "", "how their identity was checked (required)")
	f.StringVar(&received, "received", "", "when it came in (default: now)")
	f.StringVar(&due, "due", "", "deadline (default: 30 days after it came in)")
	cli.ReadFlags(cmd, cli.AsUsageReader(cli.ReadTime), "received", "due")
	cli.RestrictFlag(cmd, "kind", cli.Choose("access", "rectification"))
	return cmd
}

func requestListCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List requests, those whose clock runs first", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.CaseList](env.Client().ListSubjectRequests(cmd.Context(), &client.ListSubjectRequestsParams{}))
			return reply.Emit(env, writeCases)
		},
	}
}

func requestShowCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show a request with all that was done about it",
		Args: cli.ExactArgs(1, "the id of a request; 'vigie request list' shows them"),
		RunE: func(cmd *cobra.Command, args []string) error {
			list := cli.Receive[client.CaseList](env.Client().ListSubjectRequests(cmd.Context(), &client.ListSubjectRequestsParams{}))
			return showCase(env, args[0], list)
		},
	}
}

func requestSearchCmd(env *cli.Env) *cobra.Command {
	var photos []string
	cmd := &cobra.Command{
		Use: "search ID", Short: "Search for what is held of whoever asks, by their own data", Args: cli.ExactArgs(1, "the id of a request"),
		Long: `Searches by the names, birth and documents of the request, and by a photo of them if they
brought one, which is not kept: also drafts, suspended entries and ended ones that are not
erased yet, which match no traveller. What comes up may be about somebody else: a person
decides. Look at an entry with 'vigie entry get', put it right with 'vigie entry edit' or
'withdraw'.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			in := client.SubjectSearch{}
			for _, file := range photos {
				b, err := os.ReadFile(file)
				if err != nil {
					return err
				}
				in.Photos = append(in.Photos, client.PhotoInput{Image: b})
			}
			lead, err := cli.Answer[client.Lead](env.Client().SearchForSubject(cmd.Context(), args[0], in))
			if err != nil {
				return err
			}
			return env.PrintLead(lead)
		},
	}
	cmd.Flags().StringArrayVar(&photos, "photo", nil, "photo of whoever asks; may be repeated")
	cmd.Flags().BoolVar(&env.Explain, "explain", false, cli.FiguresUsage)
	_ = cmd.MarkFlagFilename("photo", "jpg", "jpeg", "png")
	return cmd
}

// addToRequest records a step and says so.
func addToRequest(env *cli.Env, cmd *cobra.Command, id string, in client.CaseStepInput, done string) error {
	params := &client.AddSubjectRequestStepParams{IdempotencyKey: cli.IdempotencyKey()}
	reply := cli.Receive[client.CaseWritten](env.Client().AddSubjectRequestStep(cmd.Context(), id, params, in))
	return reply.Emit(env, func(w io.Writer, out *client.CaseWritten) { cli.Row(w, out.Id, done) })
}

func requestExtendCmd(env *cli.Env) *cobra.Command {
	until, reason := "", ""
	cmd := &cobra.Command{
		Use: "extend ID", Short: "Put the deadline off, with the reason", Args: cli.ExactArgs(1, "the id of a request"),
		RunE: func(cmd *cobra.Command, args []string) error {
			due, err := parseTimeFlag(until, time.Time{})
			if err != nil {
				return err
			}
			return addToRequest(env, cmd, args[0], client.CaseStepInput{Act: "extended", Text: reason, Due: due},
				"put off until "+cli.FormatTime(due))
		},
	}
	cmd.Flags().StringVar(&until, "until", "", "new deadline, 92 days after the request at most (required)")
	cli.ReadFlags(cmd, cli.AsUsageReader(cli.ReadTime), "until")
	cmd.Flags().StringVar(&reason, "reason", "", "why (required)")
	cli.RequireFlags(cmd, "say until when and why: --until YYYY-MM-DD --reason TEXT; tell the person too", "until", "reason")
	return cmd
}

func requestAnswerCmd(env *cli.Env) *cobra.Command {
	reply, text, file, office := "restricted", "", "", ""
	cmd := &cobra.Command{
		Use: "answer ID", Short: "Write the letter, and record the answer", Args: cli.ExactArgs(1, "the id of a request"),
		Long: `restricted: the letter says that the checks were made and what was wrong was put right, and
nothing of whether anything is held; it is the same for everybody. disclosed: it also says
what --text says; use it when telling harms no investigation, and the owner agrees.`,
		Example: "  vigie request answer D-2026-0001 --to letter.html --office 'DPAF, Dakar'\n" +
			"  vigie request answer D-2026-0001 --reply disclosed --text 'Votre fiche a été effacée.' --to letter.html --office 'DPAF, Dakar'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if file == "" || office == "" || (reply == "disclosed") != (text != "") {
				return cli.Usagef("give --to FILE and --office NAME, and --text with --reply disclosed only")
			}
			list, err := cli.Answer[client.CaseList](env.Client().ListSubjectRequests(cmd.Context(), &client.ListSubjectRequestsParams{}))
			if err != nil {
				return err
			}
			for _, k := range list.Items {
				if k.Id != args[0] || len(k.Claimant.Names) == 0 {
					continue
				}
				letter, err := dossier.LetterPage(&dossier.Letter{
					Office: office, Name: k.Claimant.Names[0].Full, Contact: k.Claimant.Contact, Request: k.Id, ReceivedAt: k.KnownAt,
					At: time.Now(), Disclosed: text,
				})
				if err != nil {
					return err
				}
				if err := os.WriteFile(file, letter, 0o600); err != nil {
					return err
				}
				text = cmp.Or(text, "the letter that says the same to everybody")
				return addToRequest(env, cmd, k.Id, client.CaseStepInput{Act: "answered", Text: text, Reply: client.CaseReply(reply)},
					"answered; send "+file)
			}
			return hint.Wrap(cli.Usagef("there is no request %s", cli.Printable(args[0])), "'vigie request list' shows them.")
		},
	}
	f := cmd.Flags()
	f.StringVar(&reply, "reply", reply, "restricted or disclosed")
	cli.RestrictFlag(cmd, "reply", cli.Choose("restricted", "disclosed"))
	f.StringVar(&text, "text", "", "what is disclosed, in French")
	f.StringVar(&file, "to", "", "file for the letter (HTML, required)")
	f.StringVar(&office, "office", "", "who answers: office and address (required)")
	_ = cmd.MarkFlagFilename("to", "html")
	return cmd
}

func requestCloseCmd(env *cli.Env) *cobra.Command {
	text := ""
	cmd := &cobra.Command{
		Use: "close ID", Short: "Close an answered request; it is deleted a year later", Args: cli.ExactArgs(1, "the id of a request"),
		RunE: func(cmd *cobra.Command, args []string) error {
			return addToRequest(env, cmd, args[0], client.CaseStepInput{Act: "closed", Text: text}, "closed")
		},
	}
	cmd.Flags().StringVar(&text, "text", "nothing more to do", "how it ended")
	return cmd
}
