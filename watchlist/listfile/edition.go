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
	Birth         string
	CaseReference string
	Documents     []string
	// Ending is the watchlist.EndKind that a closed line states, or "".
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

// IdentityOf returns the identity of an entry.
func IdentityOf(e *watchlist.Entry) Identity {
	cut := func(text string) string { return strings.ToValidUTF8(text[:min(len(text), watchlist.MaxShort)], "") }
	id := Identity{CaseReference: cut(e.CaseReference), Father: cut(e.Parents.Father), Mother: cut(e.Parents.Mother)}
	if len(e.Names) > 0 {
		id.Name = cut(e.Names[0].Full)
	}
	if len(e.Births) > 0 {
		id.Birth = e.Births[0].From.String()
	}
	for _, d := range e.Documents[:min(len(e.Documents), watchlist.MaxDocuments)] {
		id.Documents = append(id.Documents, cut(d.Number))
	}
	return id
}

// Identities lists the persons for a node to recognise. It leaves out those who have ids of their own.
func (l *List) Identities() (all []Identity) {
	for _, s := range l.Plan {
		if s.isRepeat || s.state == stateSkipped || l.foreign != nil || s.Person.ID != "" {
			continue
		}
		id := IdentityOf(s.Person)
		id.Line, id.OwnCase = s.Line, s.hasOwnCase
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
	return l.isExport || slices.ContainsFunc(l.Columns, func(c roster.Column) bool { return isReasonColumn(c.Header) })
}

// Match is the entry that a node has recognised for a line. It is the contract's ListMatch.
type Match struct {
	Entry string
	Line  int
	// Relation is "edition" where the line may update the entry, "listed" where it may not, "other_case" or "withdrawn".
	Relation string
	Revision int64
}

// PartialUpdate says how a record changes its entry. It is the contract's LineUpdate.
type PartialUpdate struct {
	// AddDocuments keeps the stored documents beside the record's.
	AddDocuments bool
	// CompareOnly refuses any difference.
	CompareOnly bool
	// Fields are those of the API's EntryInput that the record sets.
	Fields   []string
	Revision int64
}

// ApplyMatches turns the records of recognised persons into updates, or holds them.
func (l *List) ApplyMatches(matches []Match) {
	l.heldNames = map[string]bool{}
	byLine := map[int]Match{}
	for _, m := range matches {
		byLine[m.Line] = m
	}
	for _, r := range l.Records {
		switch m, s := byLine[r.Line], l.StepAt(r.Line); m.Relation {
		case "other_case":
			l.askOfPerson(s, m.Relation, "entry "+m.Entry+" has this name and birth under another case, so the row would make a second",
				false)
		case "withdrawn":
			if s.state == stateNew {
				l.askOfWithdrawn(s, r, watchlist.EntryID(m.Entry))
			}
		case "edition", "listed":
			s.setState(stateUpdate)
			r.Entry.ID = watchlist.EntryID(m.Entry)
			r.Update = &PartialUpdate{Fields: s.stated, Revision: m.Revision, CompareOnly: m.Relation == "listed"}
		}
	}
	l.settlePlan()
}

// clearedBy says which field of an entry an empty cell of a column clears, or sets to its default.
var clearedBy = map[roster.Field]string{
	roster.Birth: "births", roster.Sex: "sex", roster.Nationality: "nationalities", roster.Facts: "facts", roster.Warnings: "warnings",
	roster.Father: "parents", roster.Mother: "parents", roster.Parents: "parents", roster.Assessments: "assessments",
	roster.DocumentNumber: "documents", roster.Passport: "documents", roster.IdentityCard: "documents", roster.Contact: "contact",
	roster.CaseReference: "case_reference",
	roster.Residence:     "documents", roster.Visa: "documents", roster.Licence: "documents",
	roster.Caveats: "caveats", roster.ReleasableTo: "releasable_to", "boat": "objects", "vehicle": "objects", "phone": "objects",
}

// listStatedFields returns the fields that the file itself gives for a record, before it gets its defaults. An update leaves the
// others as administrators have decided them.
func (l *List) listStatedFields(s *Step, opt *Options) (fields []string) {
	e := s.Person
	for _, f := range []struct {
		name  string
		isSet bool
	}{
		{"names", len(e.Names) > 0},
		{"births", len(e.Births) > 0},
		{"sex", e.Sex != ""},
		{"nationalities", len(e.Nationalities) > 0},
		{"documents", len(e.Documents) > 0},
		{"parents", e.Parents != watchlist.Parents{}},
		{"objects", len(e.Objects) > 0},
		{"facts", e.Facts != "" || len(s.keptTexts)+len(l.kept) > 0},
		{"assessments", e.Assessments != ""},
		{"category", e.Category != ""},
		{"action", e.Action != ""},
		{"status", e.Status != "" || opt.Set["status"] != ""},
		{"legal_basis", e.LegalBasis != ""},
		{"offence", e.Offence != ""},
		{"case_reference", e.CaseReference != ""},
		{"issued", e.Issued != 0},
		{"review_by", e.ReviewBy != 0},
		{"expires_at", e.ExpiresAt != 0},
		{"contact", e.Contact != ""},
		{"releasable_to", len(e.ReleasableTo) > 0},
		{"caveats", len(e.Caveats) > 0},
		{"warnings", len(e.Warnings) > 0},
	} {
		if f.isSet {
			fields = append(fields, f.name)
		}
	}
	for i := range s.columns {
		if name := clearedBy[s.columns[i].Field]; name != "" && !slices.Contains(fields, name) {
			fields = append(fields, name)
		}
	}
	return fields
}
