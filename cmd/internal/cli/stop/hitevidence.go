package stop

import (
	"bufio"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func writeEvidence(w *cli.Printer, persons []client.PersonEvidence) {
	for _, person := range persons {
		w.OptionalField("compared with", person.Name)
		for _, line := range person.Lines {
			if line.Side == "against" {
				w.Field("AGAINST", w.Advice(line.Text))
			} else {
				w.Field("evidence", w.Advice(line.Text))
			}
		}
	}
}

// mayAskReason reports whether somebody at a terminal confirms without a note. A script is never asked.
func mayAskReason(env *cli.Env, in *client.DecisionInput) bool {
	return env.IsAttended() && in.Verdict == client.VerdictConfirmed && in.Note == ""
}

// askReason asks why an entry is confirmed against the evidence, if it is, and makes the answer the verdict's note.
func askReason(env *cli.Env, in *client.DecisionInput, entry string, persons ...client.PersonEvidence) {
	i := slices.IndexFunc(persons, func(p client.PersonEvidence) bool { return slices.Contains(p.EntryIds, entry) })
	if i < 0 || persons[i].Question.Fr == "" || !mayAskReason(env, in) {
		return
	}
	env.Note("%s", env.Language().Advice(persons[i].Question))
	answers := bufio.NewScanner(env.In)
	answers.Scan()
	in.Note = strings.TrimSpace(answers.Text())
}
