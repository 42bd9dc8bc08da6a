package listfile

import (
	"crypto/sha256"
	"fmt"

	"github.com/google/uuid"

	"vigie/watchlist"
)

// codeWithdrawn is the code of the question about a person who was taken off. As an answer it stands for all such questions.
const codeWithdrawn = "withdrawn"

// askOfWithdrawn holds a row that may be the person of a withdrawn or erased entry. Each row has a question of its own, so that
// listing a namesake does not list the acquitted man with him.
func (l *List) askOfWithdrawn(s *Step, r *Record, earlier watchlist.EntryID) {
	e := s.Person
	digest := sha256.Sum256(fmt.Append(nil, earlier, e.Names, e.Births, e.Documents, e.Source.ID))
	id := fmt.Sprintf("%s-%.4x", codeWithdrawn, digest)
	_, hasOwnAnswer := l.answers[id]
	if _, hasCommonAnswer := l.answers[codeWithdrawn]; hasCommonAnswer && !hasOwnAnswer {
		id = codeWithdrawn
	}
	const detail = "an entry of this person, or of somebody similar, has been withdrawn"
	l.ask(s, Hold{ID: id, Code: codeWithdrawn, Detail: detail, Entry: string(earlier)}, false)
	if s.state == stateNew {
		// The id that follows from file and line may be that of the withdrawn entry.
		r.Entry.ID = watchlist.NewEntryID(earlier.Origin(), uuid.Must(uuid.NewV7()).String())
	}
}

func makeNameKey(name string) string {
	return makePersonKey(&watchlist.Entry{Names: []watchlist.Name{{Full: name}}})
}
