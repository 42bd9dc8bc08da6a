package listfile

import (
	"crypto/sha256"
	"fmt"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/list/field"
)

// CodeRowsDiffer is the code of the question, and of a node's warning, about a value on which the rows of a merged entry may differ.
const CodeRowsDiffer = "rows_differ"

var (
	allParts = field.Select(func(*field.Part) bool { return true })
	// rowParts tell when and under which number a row was filed. The rows of one warrant may differ in them without a question.
	rowParts = field.ByKey["case_reference"] | field.ByKey["issued"] | field.ByKey["review_by"]
)

// joinMergedRows lets one record of each merged entry say what all its rows agree on.
func (l *List) joinMergedRows(matches map[int]Match) {
	rows := map[watchlist.EntryID][]*Record{}
	for _, r := range l.Records {
		if l.StepAt(r.Line).state == stateUpdate {
			rows[r.Entry.ID] = append(rows[r.Entry.ID], r)
		}
	}
	for _, r := range l.Records {
		count := matches[r.Line].MergedRows
		isDelta := l.foreign != nil && r.Update != nil
		if count > 0 && count == len(rows[r.Entry.ID]) && !isDelta {
			l.joinRows(r, rows[r.Entry.ID])
		}
	}
}

// joinRows moves what the rows state into first, which is among them. It holds a row that contradicts the others.
func (l *List) joinRows(first *Record, rows []*Record) {
	for _, r := range rows {
		if r.Update == nil {
			r.Update = MakePublishedUpdate(&r.Entry)
		}
	}
	l.StepAt(first.Line).Person = first.Entry.Clone() // The plan goes on showing the row as it was read.
	patch, _ := field.ParsePatch(first.Update.Fields)
	var disputed field.Set
	for _, r := range rows {
		if r == first {
			continue
		}
		own, _ := field.ParsePatch(r.Update.Fields)
		// Where first states nothing, it holds a default, which contradicts nobody.
		first.Entry = *field.Patch{Stated: own.Stated &^ patch.Stated}.Apply(&first.Entry, &r.Entry, nil)
		differing := own.Stated.Join(&first.Entry, &r.Entry)
		patch.Stated |= own.Stated
		patch.Added |= own.Added
		disputed |= differing
		if len(first.Photos)+len(first.Pictures) == 0 {
			first.Photos, first.Pictures = r.Photos, r.Pictures
		}
		l.StepAt(r.Line).setState(stateRepeated)
		l.askOfDifference(r, first, differing&^rowParts)
	}
	if aliases := field.ByKey["names.alias"]; patch.Stated&aliases == 0 {
		patch.Stated |= aliases // The other rows' names are aliases now.
		patch.Added |= aliases
	}
	if disputed&field.ByKey["case_reference"] != 0 {
		patch.Added |= field.ByKey["facts"] // The merge has noted the other case there.
	}
	patch.Stated &^= disputed
	first.Update.Fields, first.Update.MergedRows = patch.ListKeys(), len(rows)
}

// askOfDifference holds a row that differs from the first row of its entry. Other values make another question.
func (l *List) askOfDifference(r, first *Record, parts field.Set) {
	if parts == 0 {
		return
	}
	patch := field.Patch{Stated: parts}
	blank := &watchlist.Entry{ID: r.Entry.ID}
	digest := sha256.Sum256(fmt.Append(nil, *patch.Apply(blank, &r.Entry, nil), *patch.Apply(blank, &first.Entry, nil)))
	fields := strings.Join(patch.ListKeys(), ", ")
	detail := fmt.Sprintf("line %d is of the same merged entry, and differs in %s: make the rows agree, "+
		"or answer that the person is wanted to keep what the entry has there", RowOf(first.Line), fields)
	id := makeHoldID(fmt.Sprintf("%s %.4x", CodeRowsDiffer, digest))
	l.ask(l.StepAt(r.Line), Hold{ID: id, Code: CodeRowsDiffer, Column: fields, Detail: detail}, false)
}

// LimitMergedUpdate returns what becomes of a merged entry if some of its parts have no row in the file. wanted is the entry as the
// file would leave it. Nothing is taken away from the entry, and kept names the fields in which it so has more. A single value
// changes only if no row elsewhere may still state the old one, and else held names it.
func LimitMergedUpdate(stored, wanted *watchlist.Entry, hasRowsElsewhere bool) (e *watchlist.Entry, kept, held []string) {
	e = stored.Clone()
	e.Faces = wanted.Faces
	disputed := allParts.Join(e, wanted)
	if !hasRowsElsewhere {
		e = field.Patch{Stated: disputed &^ field.ByKey["case_reference"]}.Apply(e, wanted, nil)
		disputed = 0
	}
	// The merge has noted the duplicate's wording among the facts.
	if strings.Contains(stored.Facts, wanted.Offence+" ; "+wanted.LegalBasis) {
		disputed &^= field.ByKey["offence"] | field.ByKey["legal_basis"]
	}
	listFields := func(s field.Set) []string {
		return (&PartialUpdate{Fields: field.Patch{Stated: s}.ListKeys()}).ListWholeFields()
	}
	return e, listFields((allParts &^ disputed &^ rowParts).FindChanged(e, wanted)), listFields(disputed &^ rowParts)
}
