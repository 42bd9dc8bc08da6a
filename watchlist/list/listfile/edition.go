package listfile

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
)

// NameList returns the name of an office's list as entries store it, so that letter case and accents make no second list.
func NameList(name string) string { return cell.Fold(strings.TrimSpace(name)) }

// Identity is what a node needs to find the entry of a line's person. It is the contract's ListedPerson.
type Identity struct {
	// Answer is AnswerOther, or the end of the id of the entry that somebody has said to be this person's, or "".
	Answer        string
	Birth         string
	CaseReference string
	Documents     []string
	// Ending is the watchlist.EndKind that a closed or a held line states, or "".
	Ending string
	Father string
	Line   int
	Mother string
	Name   string
	// OwnCase tells that the file gives the case reference.
	OwnCase bool
	// SourceKeys are the present and former ids of the person in another service's list.
	SourceKeys []string
	// State is LineWanted, LineClosed, LineHeld or LineRejected.
	State string
}

// cutShort returns as much of a text as a node takes for a name, a number or a case.
func cutShort(text string) string {
	return strings.ToValidUTF8(text[:min(len(text), watchlist.MaxShort)], "")
}

// IdentityOf returns the identity of an entry.
func IdentityOf(e *watchlist.Entry) Identity {
	id := Identity{CaseReference: cutShort(e.CaseReference), Father: cutShort(e.Parents.Father), Mother: cutShort(e.Parents.Mother)}
	if len(e.Names) > 0 {
		id.Name = cutShort(e.Names[0].Full)
	}
	if len(e.Births) > 0 {
		id.Birth = e.Births[0].From.String()
	}
	for _, d := range e.Documents[:min(len(e.Documents), watchlist.MaxDocuments)] {
		id.Documents = append(id.Documents, cutShort(d.Number))
	}
	return id
}

// Identities lists the persons for a node to recognise. It leaves out those who have ids of their own.
func (l *List) Identities() []Identity {
	all := make([]Identity, 0, len(l.Plan))
	for _, s := range l.Plan {
		if s.isRepeat || s.state == stateSkipped || l.foreign != nil || s.Person.ID != "" {
			continue
		}
		id := IdentityOf(s.Person)
		id.Line, id.OwnCase, id.Answer = s.Line, s.hasOwnCase, s.entryAnswer
		id.State, id.Ending = stateViews[s.state].line, string(s.ending)
		all = append(all, id)
	}
	return all
}

// maxSourceKeys is the most ids of one person that a node takes.
const maxSourceKeys = 100

// ForeignIdentities is Identities for another service's list, of which a node only looks for those who were taken off.
func (l *List) ForeignIdentities() (all []Identity) {
	for _, r := range l.Records {
		id := IdentityOf(&r.Entry)
		keys := append([]string{r.Entry.Source.ID}, r.FormerIDs...)
		keys = slices.DeleteFunc(keys, func(key string) bool { return key == "" || len(key) > watchlist.MaxShort })
		id.Line, id.SourceKeys = r.Line, keys[:min(len(keys), maxSourceKeys)]
		all = append(all, id)
	}
	return all
}

// IsExcerpt reports whether the file is known to hold only some of a list's persons, so that nobody is gone by being absent.
func (l *List) IsExcerpt() bool {
	return l.isExport || l.isPartial || slices.ContainsFunc(l.Columns, func(c roster.Column) bool { return isReasonColumn(c.Header) })
}

// Match is the entry that a node has recognised for a line. It is the contract's ListMatch.
type Match struct {
	// Digest is DigestEntry of an entry that is still as an import has made it, and "" for any other.
	Digest string
	Entry  string
	// KeepsList tells that the line updates an entry of another list, where it stays.
	KeepsList bool
	Line      int
	// MergedRows is set on one line of a merged entry whose rows are all in the file, and counts them.
	MergedRows int
	// Name is the entry's, unless that has ended.
	Name string
	// Relation is "edition" where the line may update the entry, "listed" where it may not, "withdrawn", or "merged" where the match
	// only brings MergedRows. A line of another case is "other_warrant" if it has a document of the entry, "other_case" if it has
	// not, and "new_case" if the entry was withdrawn. A closed or held line of a named list is "unwritten", and its entry only tags
	// the answers about it. See also MaybeListed and NamesakeInCase.
	Relation string
	Revision int64
}

// NamesakeInCase is the Match.Relation of a new row with the name and the case of an entry that seems to be somebody else's.
const NamesakeInCase = "namesake_in_case"

// matchWarnings has the warnings about a new row, by its Match.Relation.
var matchWarnings = map[string]string{
	"other_case":   "another entry has this name and birth under another case: " + offerOfLink,
	"new_case":     "an entry of this name was withdrawn under another case: check that this row is a new warrant",
	NamesakeInCase: "another entry has this name and case: if they are one person, merge the two entries, and keep one row",
}

// ApplyMatches turns the records of recognised persons into updates, or holds them.
func (l *List) ApplyMatches(matches []Match) {
	l.heldNames = map[string]bool{}
	updates := newUpdateMaker(l)
	byLine := make(map[int]Match, len(matches))
	for _, m := range matches {
		byLine[m.Line] = m
		if m.Relation == "edition" {
			l.StepAt(m.Line).staysOnList = true
		}
	}
	for _, r := range l.Records {
		m, s := byLine[r.Line], l.StepAt(r.Line)
		switch m.Relation {
		case "other_case", "new_case", NamesakeInCase:
			l.Warnings = append(l.Warnings, Problem{Line: r.Line, Code: m.Relation, Detail: matchWarnings[m.Relation]})
		case MaybeListed:
			l.askOfVanished(s, m)
		case "withdrawn":
			if s.state == stateNew {
				l.askOfWithdrawn(s, r, watchlist.EntryID(m.Entry))
			}
		case "edition", "listed":
			s.setState(stateUpdate)
			r.Entry.ID = watchlist.EntryID(m.Entry)
			r.Update = updates.makeUpdate(s)
			r.Update.Revision, r.Update.CompareOnly = m.Revision, !s.staysOnList
			if m.KeepsList {
				r.Entry.Source = watchlist.Source{}
			}
		}
		if s.state.isHeld() {
			l.heldNames[makeNameKey(IdentityOf(s.Person).Name)] = true
		}
	}
	l.Warnings = slices.DeleteFunc(l.Warnings, func(p Problem) bool {
		isAboutLink := p.Code == codeLinkedLine || p.Code == codeOtherCaseLine
		return isAboutLink && l.StepAt(p.Line).state != stateNew
	})
	for _, s := range l.Plan {
		s.match = watchlist.EntryID(byLine[s.Line].Entry)
	}
	l.joinMergedRows(byLine)
	l.settlePlan()
	for _, r := range l.Records {
		l.StepAt(r.Line).IsUnchanged = r.Update != nil && r.repeatsEntry(byLine[r.Line].Digest)
	}
}
