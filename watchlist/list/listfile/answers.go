package listfile

import (
	"crypto/sha256"
	"fmt"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// maxKeptAnswers is the most answers that a list remembers, so that its settings fit one command.
const maxKeptAnswers = 2000

// keptAnswer is an answer as a source remembers it. A question may quote names, so only a digest of it is kept.
type keptAnswer struct {
	digest   string
	isWanted bool
}

// digestQuestion returns the key under which an answer is remembered for a person, or for all persons if that is nil.
func digestQuestion(question *Hold, person *watchlist.Entry) string {
	text := fmt.Appendf(nil, "%q %q %q", question.Code, cell.Fold(question.Column), cell.Fold(question.Text))
	if person != nil {
		text = fmt.Append(text, person.Names, person.Births, person.Documents, person.Parents)
	}
	return fmt.Sprintf("%.8x", sha256.Sum256(text))
}

// findAnswer returns the answer that was given to a question, or else the one that the source remembers. It notes the answer in
// the step if it is safe for the next edition.
func (l *List) findAnswer(s *Step, question *Hold, saysOver bool) (isWanted, isAnswered bool) {
	if len(l.answers) == 0 {
		return false, false
	}
	personal := digestQuestion(question, s.Person)
	// "Not wanted" is always personal, so that no old answer withdraws somebody else.
	digests := map[bool]string{false: personal, true: personal}
	switch question.Code {
	case codeWithdrawn, "hidden":
		digests[true] = "" // The person may be taken off in the same way again.
	case "heading", "file_name", "label", "offence", codeColumnUnread:
		if !saysOver {
			digests[true] = digestQuestion(question, nil)
		}
	}
	for _, key := range []string{question.ID, digests[false], digests[true]} {
		if !isAnswered {
			isWanted, isAnswered = l.answers[key]
		}
	}
	if !isAnswered {
		// The answer for a kind comes last, row by row: its question did not show the rows whose answers are remembered.
		isWanted, isAnswered = l.findKindAnswer(question)
	}
	if isAnswered && digests[isWanted] != "" {
		s.answers = append(s.answers, keptAnswer{digests[isWanted], isWanted})
	}
	return isWanted, isAnswered
}

// listKeptAnswers returns the answers that this edition has used, so those about persons who have left the file are forgotten. An
// answer that several rows share is tagged for the first.
func (l *List) listKeptAnswers() map[string]bool {
	answers, isKept := map[string]bool{}, map[string]bool{}
	for _, s := range l.Plan {
		for _, answer := range s.answers {
			if len(answers) < maxKeptAnswers && !isKept[answer.digest] {
				isKept[answer.digest] = true
				answers[watchlist.MakeAnswerKey(answer.digest, s.Person, s.match)] = answer.isWanted
			}
		}
	}
	return answers
}

// readKeptAnswers returns remembered answers by the digests of their questions.
func readKeptAnswers(kept map[string]bool) map[string]bool {
	answers := map[string]bool{}
	for key, isWanted := range kept {
		answers[watchlist.ReadAnswerDigest(key)] = isWanted
	}
	return answers
}
