package field

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/object"
)

// Part is a piece of an entry that a list changes by itself: a field, one parent, one type of document or one kind of object.
type Part struct {
	// Key is a field of the API's EntryInput, followed by a dot and a name where the field has several parts.
	Key string
	// Columns hold the whole part, so that an empty cell clears it.
	Columns []string
	// SharedColumn may hold the part or another, so it replaces the part only in a row that has a value.
	SharedColumn string
	// Published says what another service's list changes.
	Published Publication
	IsSet     func(*watchlist.Entry) bool
	// Merge writes the part of row into e.
	Merge func(e, row *watchlist.Entry, how Mode)
	// Add puts the values of row beside those of e. It is nil for a part that has room for one value only.
	Add func(e, row *watchlist.Entry)
}

// Mode says what becomes of the stored values of a part that has several.
type Mode struct {
	// Adds keeps the stored values beside the row's.
	Adds bool
	// Headers are those of the columns that a table keeps among the facts.
	Headers []string
}

// Publication says how far another service's list speaks of a part.
type Publication uint8

const (
	// NeverPublished parts are what administrators decide.
	NeverPublished Publication = iota
	// PublishedIfSet parts stay where the list has no value.
	PublishedIfSet
	// AlwaysPublished parts are cleared where the list has no value.
	AlwaysPublished
)

type entry = watchlist.Entry

// Parts lists all that a list can change, in the order in which it is merged. A Set has room for 64 parts.
var Parts = append([]Part{
	namesPart("names.primary", true).published(AlwaysPublished),
	namesPart("names.alias", false).in("alias").published(AlwaysPublished),
	Part{Key: "births.date", Columns: []string{"birth"}, Published: AlwaysPublished, IsSet: hasBirth, Merge: mergeBirthDates}.
		addedBy(addBirths),
	Part{Key: "births.place", Columns: []string{"birth_place"}, Published: AlwaysPublished, IsSet: hasBirthPlace, Merge: mergeBirthPlaces}.
		addedBy(addBirths),
	valuePart("sex", func(e *entry) *watchlist.Sex { return &e.Sex }).in("sex").published(PublishedIfSet),
	listPart("nationalities", func(e *entry) *[]watchlist.Country { return &e.Nationalities }).in("nationality").published(AlwaysPublished),
	valuePart("parents.father", func(e *entry) *string { return &e.Parents.Father }).in("father", "parents").published(PublishedIfSet),
	valuePart("parents.mother", func(e *entry) *string { return &e.Parents.Mother }).in("mother", "parents").published(PublishedIfSet),
	documentsPart("passport"),
	documentsPart("identity_card"),
	documentsPart("residence_permit"),
	documentsPart("visa"),
	documentsPart("driving_licence"),
	documentsPart("other").in("number"),
	{Key: "documents.issuer", Published: AlwaysPublished, IsSet: hasIssuer, Merge: mergeIssuers, Add: addIssuers},
	objectsPart(watchlist.ObjectBoat),
	objectsPart(watchlist.ObjectVehicle),
	objectsPart(watchlist.ObjectPhone),
	{Key: "facts", Columns: []string{"facts"}, Published: PublishedIfSet, IsSet: hasFacts, Merge: mergeFacts, Add: addFacts},
	{Key: "status", IsSet: func(e *entry) bool { return e.Status != "" }, Merge: mergeStatus},
	valuePart("assessments", func(e *entry) *string { return &e.Assessments }).in("assessments").addedBy(addAssessments),
	valuePart("category", func(e *entry) *watchlist.Category { return &e.Category }),
	valuePart("action", func(e *entry) *watchlist.Action { return &e.Action }),
	valuePart("legal_basis", func(e *entry) *string { return &e.LegalBasis }),
	valuePart("offence", func(e *entry) *string { return &e.Offence }),
	valuePart("case_reference", func(e *entry) *string { return &e.CaseReference }).in("case_reference"),
	valuePart("issued", func(e *entry) *int64 { return &e.Issued }),
	valuePart("review_by", func(e *entry) *int64 { return &e.ReviewBy }),
	valuePart("expires_at", func(e *entry) *int64 { return &e.ExpiresAt }),
	valuePart("contact", func(e *entry) *string { return &e.Contact }).in("contact"),
	listPart("releasable_to", func(e *entry) *[]watchlist.Country { return &e.ReleasableTo }).in("releasable_to").addedBy(nil),
	listPart("caveats", func(e *entry) *[]string { return &e.Caveats }).in("caveats"),
	listPart("warnings", func(e *entry) *[]watchlist.SafetyWarning { return &e.Warnings }).in("warnings"),
}, listDescriptionParts()...)

func listDescriptionParts() (parts []Part) {
	for _, d := range watchlist.DescriptionDetails {
		part := valuePart(d.Key, d.Of).in(d.Key).published(PublishedIfSet)
		if d.Merge == watchlist.AddLines {
			part.Add = func(e, row *entry) { *d.Of(e) = addLines(*d.Of(e), *d.Of(row)) }
		}
		parts = append(parts, part)
	}
	return parts
}

func (p Part) in(columns ...string) Part {
	p.Columns = columns
	return p
}

func (p Part) published(how Publication) Part {
	p.Published = how
	return p
}

func (p Part) addedBy(add func(e, row *entry)) Part {
	p.Add = add
	return p
}

func valuePart[T comparable](key string, value func(*entry) *T) Part {
	var zero T
	return Part{
		Key:   key,
		IsSet: func(e *entry) bool { return *value(e) != zero },
		Merge: func(e, row *entry, _ Mode) { *value(e) = *value(row) },
	}
}

func listPart[T comparable](key string, list func(*entry) *[]T) Part {
	return Part{
		Key:   key,
		IsSet: func(e *entry) bool { return len(*list(e)) > 0 },
		Merge: func(e, row *entry, how Mode) {
			if how.Adds {
				*list(e) = watchlist.AppendMissing(*list(e), *list(row)...)
			} else {
				*list(e) = slices.Clone(*list(row))
			}
		},
		Add: func(e, row *entry) { *list(e) = watchlist.AppendMissing(*list(e), *list(row)...) },
	}
}

func itemsPart[T any](key string, list func(*entry) *[]T, rule itemRule[T]) Part {
	return Part{
		Key:   key,
		IsSet: func(e *entry) bool { return slices.ContainsFunc(*list(e), rule.belongs) },
		Merge: func(e, row *entry, how Mode) { *list(e) = rule.merge(*list(e), *list(row), how.Adds) },
		Add:   func(e, row *entry) { *list(e) = rule.merge(*list(e), *list(row), true) },
	}
}

func namesPart(key string, isPrimary bool) Part {
	belongs := func(n watchlist.Name) bool { return (n.Kind == watchlist.NamePrimary) == isPrimary }
	isSame := func(a, b watchlist.Name) bool { return a.Full == b.Full && belongs(a) == belongs(b) }
	p := itemsPart(key, func(e *entry) *[]watchlist.Name { return &e.Names }, itemRule[watchlist.Name]{belongs, isSame, completeName})
	if isPrimary {
		// A person has one primary name, whatever columns it was read from.
		merge := p.Merge
		p.Merge = func(e, row *entry, _ Mode) { merge(e, row, Mode{}) }
	}
	return p.addedBy(addNames)
}

func documentsPart(documentType string) Part {
	belongs := func(d watchlist.Document) bool { return d.Type == documentType }
	rule := itemRule[watchlist.Document]{belongs, haveSameNumber, completeDocument}
	p := itemsPart("documents."+documentType, func(e *entry) *[]watchlist.Document { return &e.Documents }, rule)
	p.SharedColumn = "number"
	return p.in(documentType).published(AlwaysPublished)
}

func objectsPart(kind watchlist.ObjectKind) Part {
	rule := itemRule[watchlist.Object]{
		belongs:  func(o watchlist.Object) bool { return o.Kind == kind },
		isSame:   func(a, b watchlist.Object) bool { return a == b || object.Same(a, b) },
		complete: takeNewer[watchlist.Object],
	}
	p := itemsPart("objects."+string(kind), func(e *entry) *[]watchlist.Object { return &e.Objects }, rule)
	return p.in(string(kind)).published(PublishedIfSet)
}
