package listfile

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// MaybeListed is the Match.Relation of a new row that may be the person of an entry which has no row in the file, and the code of the
// question about it.
const MaybeListed = "maybe_listed"

// AnswerOther is the Identity.Answer of a row that is about nobody of the list.
const AnswerOther = "other"

// The question has two ids: "same-ROW-ENTRY" and "other-ROW". ROW is a digest of the row, so the answers are known before the node is
// asked, and ENTRY is the end of the entry's id, so that an answer never passes to another entry.
const (
	answerSame = "same"
	// entryEndLength is the length of the last group of a UUID.
	entryEndLength = 12
)

// AbridgeEntryID returns the Identity.Answer that says that a row is the person of an entry.
func AbridgeEntryID(id string) string { return id[max(len(id)-entryEndLength, 0):] }

func digestRow(s *Step) string {
	e := s.Person
	return fmt.Sprintf("%.4x", sha256.Sum256(fmt.Append(nil, e.Names, e.Births, e.CaseReference)))
}

// askOfVanished holds a row until somebody says whether it is the person of the matched entry.
func (l *List) askOfVanished(s *Step, m Match) {
	row := digestRow(s)
	l.ask(s, Hold{
		ID: answerSame + "-" + row + "-" + AbridgeEntryID(m.Entry), OtherID: AnswerOther + "-" + row,
		Code: MaybeListed, Entry: m.Entry, EntryName: m.Name,
		Detail: "this may be a listed person who has no row of their own in the file, or somebody else such as a twin",
	}, false)
}

// readVanishedAnswers gives each row the answer to its question of askOfVanished. The list remembers it, because an entry whose name a
// person has corrected goes on differing from its row.
func (l *List) readVanishedAnswers() {
	byRow := map[string][]string{}
	for _, id := range slices.Sorted(maps.Keys(l.answers)) {
		words := strings.Split(id, "-")
		isSame := len(words) == 3 && words[0] == answerSame && len(words[2]) == entryEndLength
		if isSame || len(words) == 2 && words[0] == AnswerOther {
			byRow[words[1]] = append(byRow[words[1]], id)
		}
	}
	if len(byRow) == 0 {
		return
	}
	for _, s := range l.Plan {
		if ids := byRow[digestRow(s)]; len(ids) > 0 && s.state == stateNew {
			l.applyVanishedAnswer(s, ids)
		}
	}
}

// applyVanishedAnswer takes the answers about one row, which are sorted. If one of them says that the person is wanted, that counts, and
// "same" goes before "other": a row that was listed as somebody else has an entry of its own by now.
func (l *List) applyVanishedAnswer(s *Step, ids []string) {
	chosen := ids[0]
	for _, id := range ids {
		if l.answers[id] {
			chosen = id
		}
	}
	s.answers = append(s.answers, keptAnswer{chosen, l.answers[chosen]})
	switch {
	case !l.answers[chosen]:
		s.setState(stateDeclined)
	case strings.HasPrefix(chosen, answerSame):
		s.entryAnswer = AbridgeEntryID(chosen)
	default:
		s.entryAnswer = AnswerOther
	}
}
