package listfile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

const (
	// maxNesting is how deep entities may stand within each other.
	maxNesting = 8
	// maxEnds is the most entities that one link or document may refer to.
	maxEnds = 1000
)

// entity is a FollowTheMoney entity, or with Op a line of a delta.
type entity struct {
	ID         string
	Caption    string
	Schema     string
	Target     *bool
	Properties map[string][]json.RawMessage
	Datasets   []string
	Referents  []string

	Op     string
	Entity *entity

	line int
	// values has the properties as texts, with its id in the place of a nested entity.
	values map[string][]string
	// links has the documents, sanctions and relations that refer to the entity.
	links []*entity
	// person is what was read of the entity, if it is one.
	person *ForeignPerson
}

// texts returns the values of properties.
func (e *entity) texts(properties ...string) (texts []string) {
	return watchlist.FlatMap(properties, func(property string) []string { return e.values[property] })
}

// first returns the first value of a property, or "".
func (e *entity) first(property string) string { return cmp.Or(e.values[property]...) }

func (e *entity) isDocument() bool { return e.Schema == "Passport" || e.Schema == "Identification" }

// endProperties are those by which a document, a sanction, a relation or a thing refers to a person.
var endProperties = strings.Fields("holder entity person relative associate owner operator director member employee employer agent " +
	"client subject object party participant involved organizer payer beneficiary")

// graph has the entities of a file, each with its fragments merged.
type graph struct {
	byID    map[string]*entity
	ordered []*entity
	isDelta bool
}

// hasLongValue reports whether a line of JSON has a text that is too long for a cell.
func hasLongValue(line []byte) bool {
	// A character may be written as an escape of six bytes.
	const maxValueBytes = 6 * sheet.MaxCellLength
	for value := range bytes.SplitSeq(bytes.ReplaceAll(line, []byte(`\"`), nil), []byte(`"`)) {
		if len(value) > maxValueBytes {
			return true
		}
	}
	return false
}

// readGraph reads entities, one a line. It notes in f the lists, the deleted ids and the number of other records.
func readGraph(text []byte, f *ForeignFile, opt *ForeignOptions) (*graph, error) {
	g, lists, line := &graph{byID: map[string]*entity{}}, map[string]bool{}, 0
	for raw := range bytes.Lines(text) {
		if line++; len(bytes.TrimSpace(raw)) == 0 {
			continue
		}
		if err := sheet.CheckCancelled(opt.Done); err != nil {
			return nil, err
		} else if hasLongValue(raw) {
			return nil, sheet.ErrLongCell
		}
		e := new(entity)
		err := json.Unmarshal(raw, e)
		op := e.Op
		if g.isDelta = g.isDelta || op != ""; op != "" {
			e = e.Entity
		}
		if err != nil || e == nil || e.ID == "" || op != "DEL" && !g.add(e, 0) {
			return nil, sheet.Error{Line: line, Detail: "this is no FollowTheMoney entity: " +
				"the file has one JSON object with an id on each line"}
		}
		if op == "DEL" {
			f.Deleted = append(f.Deleted, e.ID)
			continue
		}
		if g.byID[e.ID].line = cmp.Or(g.byID[e.ID].line, line); e.Schema != "Person" {
			f.Others++
		}
		for _, list := range e.Datasets {
			if !lists[list] {
				f.Lists, lists[list] = append(f.Lists, list), true
			}
		}
	}
	return g, g.connect()
}

// getEntity returns the entity with an id. One that the file only refers to has no schema.
func (g *graph) getEntity(id string) *entity {
	if g.byID[id] == nil {
		g.byID[id] = &entity{ID: id, values: map[string][]string{}}
		g.ordered = append(g.ordered, g.byID[id])
	}
	return g.byID[id]
}

// add merges a fragment and the entities nested in it into the graph. It returns false if one of them is malformed.
func (g *graph) add(fragment *entity, depth int) bool {
	e := g.getEntity(fragment.ID)
	if e.Schema == "" || fragment.Schema == "Person" || fragment.Schema == "Passport" {
		e.Schema = fragment.Schema
	}
	if fragment.Caption != fragment.Schema { // An entity without a name is captioned by its schema.
		e.Caption = cmp.Or(e.Caption, fragment.Caption)
	}
	if e.Target == nil || fragment.Target != nil && *fragment.Target {
		e.Target = fragment.Target
	}
	e.Datasets, e.Referents = append(e.Datasets, fragment.Datasets...), append(e.Referents, fragment.Referents...)
	for _, property := range slices.Sorted(maps.Keys(fragment.Properties)) {
		for _, raw := range fragment.Properties[property] {
			var text string
			if bytes.HasPrefix(raw, []byte("{")) {
				nested := new(entity)
				err := json.Unmarshal(raw, nested)
				nested.ID = cmp.Or(nested.ID, "\x00"+strconv.Itoa(len(g.ordered)))
				if err != nil || depth == maxNesting || !g.add(nested, depth+1) {
					return false
				}
				if text = nested.ID; e.Schema == "Person" {
					e.links = append(e.links, g.byID[text])
					continue
				}
			} else if json.Unmarshal(raw, &text) != nil {
				text = string(raw) // a number
			}
			e.values[property] = append(e.values[property], text)
		}
	}
	return true
}

// connect gives each entity those that refer to it, also under an id that it had before.
func (g *graph) connect() error {
	for _, e := range g.ordered {
		for property, values := range e.values {
			e.values[property] = removeRepeats(values)
		}
		for _, former := range e.Referents {
			g.byID[former] = cmp.Or(g.byID[former], e)
		}
	}
	for _, link := range g.ordered {
		ends := link.texts(endProperties...)
		if len(ends) > maxEnds {
			return sheet.TooLargeError{Detail: "an entity refers to more than 1,000 others: split it"}
		}
		for _, id := range ends {
			end := g.getEntity(id)
			if end.links = append(end.links, link); end.Schema == "" {
				end.line = cmp.Or(end.line, link.line)
			}
		}
	}
	for _, e := range g.ordered {
		e.links = removeRepeats(e.links)
	}
	slices.SortStableFunc(g.ordered, func(a, b *entity) int { return a.line - b.line })
	return nil
}

func removeRepeats[T comparable](list []T) []T {
	seen := map[T]bool{}
	return slices.DeleteFunc(list, func(item T) bool {
		repeated := seen[item]
		seen[item] = true
		return repeated
	})
}
