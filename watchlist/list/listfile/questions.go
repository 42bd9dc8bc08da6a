package listfile

import (
	"fmt"
	"slices"
	"strings"

	"vigie/watchlist/list/wanted"
)

const (
	// maxSingleQuestions is how many questions of one kind an office's own list asks one by one.
	maxSingleQuestions = 10
	maxExamples        = 3
	maxQuoteLength     = 400
	maxExampleLength   = 160
)

// The kinds that are set apart from the other questions about a text, so that no answer about trades or arrests covers them.
const (
	kindDeath     = "death"
	kindProtected = "protected"
)

var kindDetails = map[string]string{
	kindDeath:     "this speaks of a death, which may be the person's",
	kindProtected: "this speaks of a victim, a migrant, a witness or a child: read each row, since such persons are never listed",
}

// findKind returns the kind with whose other questions a question may be asked, or "" if it is always asked alone.
func (l *List) findKind(question *Hold) string {
	if (question.Code == "label" || question.Code == "offence") && l.listKinds(question.Column) != nil {
		return "" // One answer must not list two kinds of person.
	}
	switch question.Code {
	case codeWithdrawn, MaybeListed, "heading", "file_name", "hidden":
		return ""
	case "remark", "label", "offence", "marked":
		isNotAccused := question.Code == "offence" && wanted.MentionsNotAccused(question.Text)
		if isNotAccused || wanted.MentionsProtected(question.Text) {
			return kindProtected
		}
		if wanted.MentionsDeath(question.Text) {
			return kindDeath
		}
	}
	return question.Code
}

// makeKindID returns the id of the question about a whole kind. It fits this file alone, so an answer in a script never covers rows
// that nobody has seen.
func (l *List) makeKindID(kind string) string { return makeHoldID("all " + kind + " " + l.fileDigest) }

// findKindAnswer returns the answer that was given for a question's whole kind.
func (l *List) findKindAnswer(question *Hold) (isWanted, isAnswered bool) {
	if len(l.answers) == 0 {
		return false, false
	}
	isWanted, isAnswered = l.answers[l.makeKindID(l.findKind(question))]
	return isWanted, isAnswered
}

// groupHolds returns the open questions, with one question in place of the many of a kind. Each step keeps its own questions,
// and an answer to one of those goes before the answer for its kind.
func (l *List) groupHolds(holds []*Hold) (grouped []*Hold) {
	limit := maxSingleQuestions
	if l.isPublished() {
		limit = 1
	}
	kinds := make([]string, len(holds))
	members := map[string][]*Hold{}
	for i, hold := range holds {
		kinds[i] = l.findKind(hold)
		members[kinds[i]] = append(members[kinds[i]], hold)
	}
	for i, kind := range kinds {
		if kind == "" || l.rows == nil || len(members[kind]) <= limit {
			grouped = append(grouped, holds[i])
		} else if members[kind][0] == holds[i] {
			grouped = append(grouped, l.joinHolds(kind, members[kind]))
		}
	}
	return grouped
}

// joinHolds returns one question for several, with their lines and the first texts as examples.
func (l *List) joinHolds(kind string, holds []*Hold) *Hold {
	joined := &Hold{ID: l.makeKindID(kind), Code: kind, Detail: holds[0].Detail}
	if detail, ok := kindDetails[kind]; ok {
		joined.Detail = detail
	}
	var examples []string
	for _, hold := range holds {
		joined.Lines = append(joined.Lines, hold.Lines...)
		if hold.Text != "" && len(examples) < maxExamples {
			examples = append(examples, shorten(wanted.Quote(hold.Text), maxExampleLength))
		}
	}
	slices.Sort(joined.Lines)
	joined.Lines = slices.Compact(joined.Lines)
	joined.Text = strings.Join(examples, " | ")
	if more := len(holds) - len(examples); more > 0 && examples != nil {
		joined.Text += fmt.Sprintf(" | … (+%d)", more)
	}
	return joined
}

// quote adds the file's words to the step's question of a code. They are added after the question is asked, because remembered
// answers are found by the question without them.
func (s *Step) quote(code, words string) {
	for _, hold := range s.Holds {
		if hold.Code == code && hold.Text == "" {
			hold.Text = shorten(words, maxQuoteLength)
		}
	}
}
