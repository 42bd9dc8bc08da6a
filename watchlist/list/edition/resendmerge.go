package edition

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// Fields maps names in the API to fields of a struct.
type Fields map[string]string

// The fields that a sender states.
var (
	EntryFields = addDetails(Fields{
		"status": "Status", "review_by": "ReviewBy", "expires_at": "ExpiresAt", "releasable_to": "ReleasableTo",
		"category": "Category", "action": "Action", "names": "Names", "births": "Births", "sex": "Sex", "nationalities": "Nationalities",
		"documents": "Documents", "issued": "Issued", "caveats": "Caveats", "specimen": "Specimen", "distinct_from": "Distinct",
		"parents": "Parents", "warnings": "Warnings", "objects": "Objects", "end": "End",
	})
	ReportFields = Fields{
		"type": "Type", "number": "Number", "number_to": "NumberTo", "issuer": "Issuer", "status": "Status", "reported": "Reported",
		"expiry": "Expiry", "reference": "Reference", "keep_until": "KeepUntil", "releasable_to": "ReleasableTo", "specimen": "Specimen",
	}
)

func addDetails(fields Fields) Fields {
	for _, d := range watchlist.Details {
		fields[d.Key] = d.Name
	}
	return fields
}

// requiredFields are never empty in an entry or a report.
var requiredFields = []string{
	"status", "category", "action", "legal_basis", "offence", "case_reference", "reported", "reference", "keep_until",
}

func getField(of any, field string) reflect.Value {
	return watchlist.FindField(of, field)
}

func agree(a, b reflect.Value) bool {
	if a.Kind() != reflect.Slice {
		return a.Equal(b)
	}
	for i := range min(a.Len(), b.Len()) {
		if !agree(a.Index(i), b.Index(i)) {
			return false
		}
	}
	return a.Len() == b.Len()
}

// Diff names the fields in which two versions differ, in order.
func Diff[T any](a, b *T, fields Fields) (names []string) {
	for name, field := range fields {
		if !agree(getField(a, field), getField(b, field)) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// Merge is a three-way merge: it returns stored with what the sender has changed from last to sent. Lists merge item by item, and
// long texts line by line. Where a person has changed the same value, the sender's is taken and its field is named among the conflicts.
func Merge[T any](last, sent, stored *T, fields Fields) (merged *T, conflicts []string) {
	return mergeFields(merger{}, last, sent, stored, fields)
}

// Complete returns what a person has entered, with what a sender adds who meets it for the first time. It replaces and removes nothing,
// and adds nothing that a person has taken out of the first version.
func Complete[T any](first, sent, stored *T, fields Fields) *T {
	corrected, _ := Merge(first, stored, sent, fields)
	merged, _ := mergeFields(merger{keepsStored: true}, new(T), corrected, stored, fields)
	return merged
}

// Copy sets the named fields of a version to those of another.
func Copy[T any](into, from *T, fields Fields, names ...string) {
	for _, name := range names {
		getField(into, fields[name]).Set(getField(from, fields[name]))
	}
}

func mergeFields[T any](blank merger, last, sent, stored *T, fields Fields) (merged *T, conflicts []string) {
	merged = new(*stored)
	for _, name := range Diff(last, sent, fields) {
		field, m := fields[name], blank
		m.isChoice = name == "releasable_to"
		if slices.Contains(requiredFields, name) && getField(last, field).IsZero() {
			m.keepsStored = true // The sender has never stated the value, so the stored one is a person's.
		}
		merge := m.mergeValue
		if slices.ContainsFunc(watchlist.Details, func(d watchlist.Detail) bool { return d.Key == name && d.Merge == watchlist.AddLines }) {
			merge = m.mergeLines
		}
		getField(merged, field).Set(merge(getField(last, field), getField(sent, field), getField(stored, field)))
		if m.hasConflict {
			conflicts = append(conflicts, name)
		}
	}
	return merged, conflicts
}

// merger merges one field.
type merger struct {
	// keepsStored settles a conflict for the person, and not for the sender.
	keepsStored bool
	// isChoice tells that each item of the list is a decision of its own, and corrects no other.
	isChoice    bool
	hasConflict bool
}

func (m *merger) mergeValue(last, sent, stored reflect.Value) reflect.Value {
	switch {
	case agree(last, sent), agree(stored, sent):
		return stored
	case agree(last, stored):
		return sent
	case sent.Kind() == reflect.Slice:
		return m.mergeItems(last, sent, stored)
	}
	switch sent.Interface().(type) {
	case watchlist.Birth:
		return reflect.ValueOf(m.mergeBirths(last.Interface().(watchlist.Birth), sent.Interface().(watchlist.Birth),
			stored.Interface().(watchlist.Birth)))
	case watchlist.Parents, watchlist.Document:
		merged := reflect.New(sent.Type()).Elem()
		for i := range merged.NumField() {
			merged.Field(i).Set(m.mergeValue(last.Field(i), sent.Field(i), stored.Field(i)))
		}
		return merged
	}
	m.hasConflict = true
	if m.keepsStored {
		return stored
	}
	return sent
}

// mergeBirths takes both ends of a range from the same side.
func (m *merger) mergeBirths(last, sent, stored watchlist.Birth) watchlist.Birth {
	getDates := func(b watchlist.Birth) reflect.Value { return reflect.ValueOf([2]watchlist.PartialDate{b.From, b.To}) }
	dates := m.mergeValue(getDates(last), getDates(sent), getDates(stored)).Interface().([2]watchlist.PartialDate)
	if m.keepsStored && sent.To.IsZero() && stored.To.IsZero() && strings.HasPrefix(sent.From.String(), stored.From.String()) {
		dates[0] = sent.From // A more exact date takes nothing away.
	}
	place := m.mergeValue(reflect.ValueOf(last.Place), reflect.ValueOf(sent.Place), reflect.ValueOf(stored.Place))
	return watchlist.Birth{From: dates[0], To: dates[1], Place: place.String()}
}

func (m *merger) mergeLines(last, sent, stored reflect.Value) reflect.Value {
	split := func(text reflect.Value) reflect.Value {
		if text.Len() == 0 {
			return reflect.ValueOf([]string{})
		}
		return reflect.ValueOf(strings.Split(text.String(), "\n"))
	}
	lines := m.mergeValue(split(last), split(sent), split(stored))
	return reflect.ValueOf(strings.Join(lines.Interface().([]string), "\n"))
}

// mergeItems keeps the order of the stored items, and puts the sender's new ones behind them.
func (m *merger) mergeItems(last, sent, stored reflect.Value) reflect.Value {
	isSingle := max(last.Len(), sent.Len(), stored.Len()) == 1
	lastKeys, was := indexItems(last, isSingle)
	sentKeys, now := indexItems(sent, isSingle)
	storedKeys, has := indexItems(stored, isSingle)
	var overruled map[string]string
	if !m.isChoice {
		overruled = findOverruled(keyedList{lastKeys, was}, keyedList{sentKeys, now}, keyedList{storedKeys, has})
	}
	merged := reflect.Zero(stored.Type())
	for _, key := range storedKeys {
		switch {
		case overruled[key] != "":
			m.hasConflict = true
			merged = reflect.Append(merged, now[overruled[key]])
			has[overruled[key]] = now[overruled[key]]
		case now[key].IsValid() && was[key].IsValid():
			merged = reflect.Append(merged, m.mergeValue(was[key], now[key], has[key]))
		case now[key].IsValid():
			merged = reflect.Append(merged, m.mergeValue(reflect.Zero(has[key].Type()), now[key], has[key]))
		case !was[key].IsValid():
			merged = reflect.Append(merged, has[key])
		case !agree(was[key], has[key]):
			m.hasConflict = true // The sender removes what a person has changed.
		}
	}
	// An item that a person has removed stays out, even if the sender has changed a detail of it.
	for _, key := range sentKeys {
		isNew := !was[key].IsValid() || key == onlyItem && !agree(was[key], now[key])
		if isNew && !has[key].IsValid() {
			merged = reflect.Append(merged, now[key])
		}
	}
	return merged
}

// onlyItem is the key of the main name and of a single date of birth, which stay the same item when they are corrected.
const onlyItem = "\x00"

// indexItems returns the key of each item of a list, and the items by their keys.
func indexItems(list reflect.Value, isSingle bool) (keys []string, items map[string]reflect.Value) {
	items = map[string]reflect.Value{}
	for i := range list.Len() {
		key := identifyItem(list.Index(i).Interface(), isSingle)
		for items[key].IsValid() {
			key += "\x00"
		}
		keys, items[key] = append(keys, key), list.Index(i)
	}
	return keys, items
}

func identifyItem(item any, isSingle bool) string {
	switch x := item.(type) {
	case watchlist.Name:
		if x.Kind == watchlist.NamePrimary {
			return onlyItem
		}
		return x.Full
	case watchlist.Birth:
		if isSingle {
			return onlyItem
		}
		return x.From.String()
	case watchlist.Document:
		return docnum.Normalise(x.Number)
	case watchlist.Distinction:
		return string(x.Entry)
	}
	return fmt.Sprintf("=%v", item)
}
