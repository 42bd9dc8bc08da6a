package audit

import (
	"cmp"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/stop/dossier"
)

// RequestCmd returns the command 'vigie request'.
func RequestCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("request", "Handle people's requests to see, correct or erase their own data",
		`Anybody may ask which data is stored about them, or ask to have it corrected or erased. You
must answer before a deadline. Record the request, search with the person's data, correct
any errors, and then answer.

The restricted answer is the same for everybody, listed or not. If some people were told
that nothing is stored, all the others would know that they are wanted.`,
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
	f.StringVar((*string)(&in.Kind), "kind", "access", "access (to see data) or rectification (to correct or erase data)")
	f.StringVar(&in.Title, "title", "by letter", "how the request arrived; write no person's name")
	f.StringArrayVar(&names, "name", nil, "the requester's name (required); may be repeated")
	f.StringVar(&birth, "birth", "", "date of birth, such as 1984-05-17 or 1984")
	f.StringArrayVar(&documents, "document", nil, "number of one of the requester's documents; may be repeated")
	f.StringVar(&in.Claimant.Contact, "contact", "", "where the answer goes (required)")
	f.StringVar(&in.Claimant.Proof, "proof", "", "how the requester's identity was checked (required)")
	f.StringVar(&received, "received", "", "when the request arrived (default: now)")
	f.StringVar(&due, "due", "", "deadline (default: 30 days after the request arrived)")
	cli.ReadFlags(cmd, cli.AsUsageReader(cli.ReadTime), "received", "due")
	cli.RestrictFlag(cmd, "kind", cli.Choose("access", "rectification"))
	return cmd
}

func requestListCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List requests, starting with those that have an open deadline", Args: cli.NoArgs,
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
		Use: "search ID", Short: "Search for the data that is stored about a requester", Args: cli.ExactArgs(1, "the id of a request"),
		Long: `Searches with the names, date of birth and documents in the request, and with a photo if the
requester brought one. The photo is not kept. Unlike a border check, this search also finds
drafts, suspended entries, and ended entries that are not erased yet. A result may be about
somebody else, so a person must decide. Read an entry with 'vigie entry get', and correct it
with 'vigie entry edit' or 'vigie entry withdraw'.`,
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
	cmd.Flags().StringArrayVar(&photos, "photo", nil, "photo of the requester; may be repeated")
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
		Use: "extend ID", Short: "Extend the deadline of a request", Args: cli.ExactArgs(1, "the id of a request"),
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
		Long: `With --reply restricted, the letter says that the checks were made and that any errors were
corrected. It does not say whether data is stored, and is the same for everybody. With
--reply disclosed, the letter also contains --text. Use disclosed only if it harms no
investigation and the entry's owner agrees.`,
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
	cmd.Flags().StringVar(&text, "text", "nothing more to do", "how the request ended")
	return cmd
}
