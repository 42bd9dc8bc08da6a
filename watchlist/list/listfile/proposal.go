package listfile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// Proposal is the list that a node proposes for a file. It is the contract's ListProposal.
type Proposal struct {
	// Common counts the list's persons whom the file has.
	Common int
	Name   string
	// Partial tells that the file holds only some of the list's persons.
	Partial bool
	// Size counts the list's persons, and is 0 for a new list.
	Size int
}

// ListOfIDs is the name under which a service keeps the unfinished imports of exports and of other services' lists. Their persons have
// ids, and so belong to no named list.
const ListOfIDs = "#"

var listNumber = lazyregexp.New(` #\d+$`)

// NumberList returns the name that Vigie gives the n-th list whose files have a stem.
func NumberList(stem string, n int) string { return fmt.Sprintf("%s #%d", stem, n) }

// CutListNumber returns the stem of a list's name.
func CutListNumber(name string) string { return listNumber.ReplaceAllString(name, "") }

// IsProposedName reports whether Vigie has named a list, and not a person.
func IsProposedName(name string) bool { return listNumber.MatchString(name) }

// Lists is what OpenEdition asks of a node.
type Lists struct {
	// Propose returns the list of a file's persons. Recall returns what a list remembers.
	Propose func(persons []Identity, stem string) (Proposal, error)
	Recall  func(name string) (SourceSettings, error)
}

// OpenEdition reads a file as an edition of the list that the options name, or else of the one that the node proposes. With forget, it
// does not use the settings that the list remembers.
func OpenEdition(file []byte, opt Options, forget bool, lists Lists) (_ *Edition, err error) {
	var proposal Proposal
	if opt.Source == "" {
		plain := opt
		opt.loadOnce = sync.OnceValues(func() (*sheet.Book, error) { return loadBook(file, &plain) })
		if surveyed := surveyPersons(file, opt); surveyed != nil {
			if opt.Source, _ = surveyed.readOrigins(); opt.Source == "" {
				persons := surveyed.Identities()
				proposal, err = lists.Propose(persons, findStem(opt.FileName, persons))
				opt.Source, opt.Partial = proposal.Name, opt.Partial || proposal.Partial
				forget = forget || proposal.Size == 0 // Another list may have had the name.
			}
		}
	}
	if err != nil {
		return nil, err
	}
	name := cmp.Or(NameList(opt.Source), ListOfIDs)
	remembered, err := lists.Recall(name)
	if err != nil {
		return nil, err
	}
	if forget {
		remembered = SourceSettings{Unfinished: remembered.Unfinished}
	}
	e, err := ReadEdition(file, opt, remembered)
	e.Name, e.Proposal, e.remembered = name, proposal, remembered
	e.options.loadOnce = nil // The edition must not keep the cells in memory.
	return e, err
}

// surveyPersons reads who is in an office's file, whatever else it lacks. It returns nil for any other file, or an unreadable one.
func surveyPersons(file []byte, opt Options) *List {
	opt.Kind = roster.Entries
	l := &List{holds: map[string]*Hold{}}
	records, err := l.openEntries(file, &opt)
	if len(l.Sheets) > 1 && records == nil && !opt.AllSheets {
		opt.AllSheets = true // The list may remember which sheets to read.
		return surveyPersons(file, opt)
	}
	if err != nil || records == nil || l.foreign != nil || l.isExport {
		return nil
	}
	isRead := map[int]bool{}
	for r, err := range stopWhenDone(records, opt.Done) {
		if errors.Is(err, context.Canceled) {
			return nil
		}
		if r != nil {
			s := l.StepAt(r.Line)
			s.Person, s.hasOwnCase, isRead[r.Line] = &r.Entry, r.Entry.CaseReference != "", true
		}
	}
	for _, s := range l.Plan {
		if deriveNames(s.Person); s.state == stateNew && !isRead[s.Line] {
			s.setState(stateFaulty) // The list may remember how to read its dates.
		}
	}
	return l
}

// maxStemWords is how many words of a file's name make the name of a list.
const maxStemWords = 4

// findStem returns what a file's name says of its list: its words without dates. A list outlasts an erasure, so it has no word of its
// persons' names either.
func findStem(fileName string, persons []Identity) string {
	bare := cell.Fold(strings.TrimSuffix(fileName, path.Ext(fileName)))
	words := slices.DeleteFunc(strings.FieldsFunc(bare, func(r rune) bool { return !unicode.IsLetter(r) }), func(word string) bool {
		date, _ := cell.Dates{}.Read(word + " 2000")
		return date.Month > 0 || len(word) > 40
	})
	for _, p := range persons {
		ofName := cell.Words(p.Name)
		words = slices.DeleteFunc(words, func(word string) bool { return slices.Contains(ofName, word) })
	}
	return cmp.Or(strings.Join(words[:min(len(words), maxStemWords)], " "), "liste")
}
