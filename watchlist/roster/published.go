package roster

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// These patterns match the folded words of a whole cell.
var (
	personType = lazyregexp.New(`^((natural )?person|individual|individuo?|personne|(personne )?physique|` +
		`(pessoa|persona)( singular| fisica)?)s?$`)
	thingType = lazyregexp.New(`^((legal ?)?entit(y|ies|e)|entidade?|legal person|(personne )?morale|(pessoa|persona) (colec?tiva|` +
		`juridica)|company|societe|ent(er|re)prise|empresa|organi[sz]ation|publicbody|vessel|ship|navire|navio|buque|bateau|pirogue|boat|` +
		`aircraft|airplane|aeronef|cryptowallet|security)s?$`)
	primaryType = lazyregexp.New(`^((primary|prime|main)( name| alias)?|(nome? |nombre |identite )?principale?)$`)
	aliasType   = lazyregexp.New(`\b([afn] ?k ?a|alias|known as|varia\w+|script|spelling|surnom|alcunha)\b`)
	weakType    = lazyregexp.New(`^(low|weak|faible)\b`)
)

// These patterns match the result of splitHeader.
var (
	// personIDHeader says that equal values mean one person. Under recordIDHeader, numbers may begin again in each annex.
	personIDHeader = lazyregexp.New(`^((entity )?(logical|unique|person|individual|entity|subject|data) ?id|uid|ssid|ent num|` +
		`(id|identifiant) (de la |du )?(unique|personne|individu|registre))$`)
	recordIDHeader = lazyregexp.New(`^((record )?id|identifiant)$`)
	typeHeader     = lazyregexp.New(`\b(type|tipo|nature|schema)\b`)
	nameTypeHeader = lazyregexp.New(`^(name type|type (of|de) (name|nom))$`)
	qualityHeader  = lazyregexp.New(`^(alias|name) (quality|strength)$`)
	numberedName   = lazyregexp.New(`^(?:(?:name|nom|nome) ?([1-9])|(first|second|third|fourth) name)$`)
	innerCapital   = lazyregexp.New(`(\p{Ll})(\p{Lu})`)
)

// legalForm matches a name that begins or ends like a company's.
var legalForm = lazyregexp.New(`(?i)^(gie|ets|soci[ée]t[ée]|su?arl)\.? |` +
	` (su?arl|s\.a(\.r\.l)?|gie|ltd|limited|llc|inc|plc|gmbh|lda|company|corporation)\.?$`)

var doubtThing = &cell.Error{Code: "not_a_person", Detail: "the row has no birth, and may be a company or a ship"}

// splitHeader returns the folded words of a header, also where a program has written them as one: "recordId".
func splitHeader(header string) string {
	return joinWords(innerCapital.ReplaceAllString(header, "$1 $2"))
}

// lookUpPath reads a header that names a part of a record and then its property, as "NameAlias_LastName" does.
func lookUpPath(text string) meaning {
	part, property, isPath := strings.Cut(text, "_")
	if !isPath {
		return meaning{field: Unused}
	}
	owner, own := lookUpHeader(part), lookUpHeader(property)
	isPerson := owner.field == FullName || part == "individual" || part == "entity"
	switch {
	case isPerson && isPersonField(own.field) && property != "name":
		return own
	case owner.field == Birth && (property == "city" || property == "place"):
		return meaning{field: BirthPlace}
	case owner.field == Birth && property == "year":
		return meaning{field: Birth}
	case owner.field == Nationality && (property == "country description" || property == "value"):
		return meaning{field: Nationality}
	case owner.field == DocumentNumber && property == "type code":
		return meaning{field: DocumentType}
	case owner.field == DocumentNumber && property == "country description":
		return meaning{field: DocumentIssuer}
	}
	return meaning{field: Unused}
}

// joinNumberedNames reads neighbours such as "Name 1" and "Name 2" as the parts of one name, unless they hold whole names.
// "Name 6" is the surname, as in the United Kingdom's lists.
func (all columns) joinNumberedNames(rows []sheet.Row) {
	var parts []*Column
	hasSurname := false
	for i := range all {
		c := &all[i]
		m := numberedName.FindStringSubmatch(splitHeader(c.Header))
		switch {
		case m == nil || c.assigned:
			if c.Field == Given && m == nil {
				return // The numbered columns hold surnames.
			}
			hasSurname = hasSurname || c.Field == Surname
		case m[1] == "6":
			c.Field, c.key = Surname, "surname"
			hasSurname = true
		default:
			parts = append(parts, c)
		}
	}
	// A number that comes again, or stands apart from the one before, begins another person.
	for i := 1; i < len(parts); i++ {
		isApart := parts[i].key == parts[i-1].key && parts[i].Index > parts[i-1].Index+1
		if isApart || parts[i].Header == parts[0].Header {
			return
		}
	}
	if len(parts) == 0 || len(parts) == 1 && parts[0].key != "name" {
		return
	}
	slices.SortStableFunc(parts, func(a, b *Column) int { return readNamePart(a.Header) - readNamePart(b.Header) })
	if !hasSurname && (len(parts) < 2 || !holdsSingleWords(rows, parts[0].Index-1)) {
		return
	}
	parts[0].Field, parts[0].key = Given, "given"
	if !hasSurname {
		parts[0].Field = FullName
	}
	for _, c := range parts[1:] {
		c.namePart = readNamePart(c.Header)
		c.Field, c.key, c.continuesName = Middle, "middle", !hasSurname
	}
}

// readNamePart returns the number of a header that numberedName matches.
func readNamePart(header string) int {
	m := numberedName.FindStringSubmatch(splitHeader(header))
	return max(strings.Index(digits, m[1]), slices.Index([]string{"", "first", "second", "third", "fourth"}, m[2]))
}

// listNameColumns returns the columns of names in the order in which they are read.
func (all columns) listNameColumns() (names []*Column) {
	for i := range all {
		if slices.Contains(nameFields, all[i].Field) {
			names = append(names, &all[i])
		}
	}
	slices.SortStableFunc(names, func(a, b *Column) int { return a.namePart - b.namePart })
	return names
}

// findRecordColumns finds the columns that say what a row is and whose it is.
func (t *table) findRecordColumns() {
	for i := range t.columns {
		c := &t.columns[i]
		isFree := slices.Contains([]Field{Unused, DocumentType, Category, Status}, c.Field)
		switch header := splitHeader(c.Header); {
		case c.assigned || !isFree:
		case holdsRecordTypes(t.rows, i, header):
			c.Field = RecordType
		case holdsNameTypes(t.rows, i) || nameTypeHeader.MatchString(header) || qualityHeader.MatchString(header):
			c.Field = NameType
		}
	}
	t.idColumn = slices.IndexFunc(t.columns, func(c Column) bool { return c.Field == PersonID })
	t.findIDColumn(personIDHeader.MatchString)
	t.trustsIDs = t.idColumn >= 0
	t.isPublished = t.trustsIDs || t.columns.has(RecordType, NameType)
	if t.columns.has(NameType) {
		t.findIDColumn(func(header string) bool { return strings.HasSuffix(header, "group id") })
	}
	t.findIDColumn(recordIDHeader.MatchString)
	if t.idColumn >= 0 && t.isPublished {
		t.columns[t.idColumn].Field = PersonID
	}
	t.hasPersonIDs = t.idColumn >= 0
	if t.idColumn < 0 && t.isPublished {
		t.idColumn = slices.IndexFunc(t.columns, func(c Column) bool {
			return c.Field == CaseReference || c.Field == Counter || c.key == "no" || c.Index == 1 && c.Header == "" && c.Field == Unused
		})
	}
	hasOwnRemarks := t.isPublished || !t.namesOthers()
	for i := range t.columns {
		c := &t.columns[i]
		isKept := c.Field == Facts || c.Field == Unused && !c.assigned
		c.isProse = isKept && hasOwnRemarks && proseHeader.MatchString(splitHeader(c.Header))
		if t.isPublished && c.Field == Unused && !c.assigned && c.Header == "identifiers" {
			c.Field = DocumentNumber // FollowTheMoney has this one name for all numbers.
		}
	}
}

// findIDColumn takes the first column with a fitting header for the persons' identifiers, unless the table has such a column.
func (t *table) findIDColumn(fits func(header string) bool) {
	for i := range t.columns {
		c := &t.columns[i]
		if t.idColumn < 0 && !c.assigned && fits(splitHeader(c.Header)) {
			t.idColumn = i
		}
	}
}

// holdsRecordTypes reports whether a column tells persons from companies and ships. One that never says "person" may as well name
// each person's employer or means of transport.
func holdsRecordTypes(rows []sheet.Row, index int, header string) bool {
	has := func(test func(string) bool) bool {
		return slices.ContainsFunc(rows, func(row sheet.Row) bool { return test(cellAt(row, index)) })
	}
	isTypeHeader := typeHeader.MatchString(header) && !namesDocument(header)
	if isTypeHeader && holdsMostly(rows, index, func(text string) bool { return text == "P" || text == "E" }) {
		return has(func(text string) bool { return text == "E" }) && has(func(text string) bool { return text == "P" })
	}
	if isTypeHeader && has(isPersonType) && has(func(text string) bool { return len(text) > 1 && isThingType(text) }) {
		return true
	}
	isKnown := func(text string) bool { return len(text) > 1 && (isPersonType(text) || isThingType(text)) }
	return holdsMostly(rows, index, isKnown) && (header == "schema" || header == "group type" || has(isPersonType))
}

func isPersonType(text string) bool { return text == "P" || personType.MatchString(joinWords(text)) }

// isThingType also knows the "-0-" that OFAC gives all companies as their type.
func isThingType(text string) bool {
	return text == "E" || text == "-0-" || thingType.MatchString(joinWords(text))
}

func isPrimaryType(text string) bool { return primaryType.MatchString(joinWords(text)) }

func isAliasType(text string) bool {
	words := joinWords(text)
	return len(words) < 30 && !primaryType.MatchString(words) && (aliasType.MatchString(words) || weakType.MatchString(words))
}

// holdsNameTypes reports whether a column tells main names from aliases. Remarks such as "alias Baye" do not.
func holdsNameTypes(rows []sheet.Row, index int) bool {
	if !holdsMostly(rows, index, func(text string) bool { return isPrimaryType(text) || isAliasType(text) }) {
		return false
	}
	return slices.ContainsFunc(rows, func(row sheet.Row) bool {
		words := joinWords(cellAt(row, index))
		return words != "" && aliasType.FindString(words) == words || strings.HasPrefix(words, "prim")
	})
}

// hasCell reports whether one of a row's cells of a field passes a test.
func (t *table) hasCell(cells []string, field Field, test func(string) bool) bool {
	for i := range min(len(cells), len(t.columns)) {
		if t.columns[i].Field == field && test(cells[i]) {
			return true
		}
	}
	return false
}

// dropThings takes out the rows of companies and ships, and counts each identifier once.
func (t *table) dropThings() (count int) {
	// Some tables have no column of types, but one for the names of companies.
	nameColumn := slices.IndexFunc(t.columns, func(c Column) bool {
		first, _, _ := strings.Cut(strings.TrimSuffix(splitHeader(c.Header), " name"), " or ")
		return c.Field == Unused && thingType.MatchString(first)
	})
	if nameColumn < 0 && !t.columns.has(RecordType) {
		return 0
	}
	seen := map[string]bool{}
	t.rows = slices.DeleteFunc(slices.Clone(t.rows), func(row sheet.Row) bool {
		isThing := t.hasCell(row.Cells, RecordType, isThingType) && !t.hasCell(row.Cells, RecordType, isPersonType)
		if !isThing && nameColumn >= 0 && cellAt(row, nameColumn) != "" && countFilled(row.Cells) > 2 {
			isThing = t.lacksIdentity(row)
		}
		if !isThing || row.Err != nil {
			return false
		}
		id := t.readID(row.Cells)
		if !seen[id] && !t.hasCell(row.Cells, NameType, isAliasType) {
			count++
			seen[id] = id != "" && (t.trustsIDs || t.columns.has(NameType))
		}
		return true
	})
	return count
}

// lacksIdentity reports whether a row has neither a main name nor a document number.
func (t *table) lacksIdentity(row sheet.Row) bool {
	return !slices.ContainsFunc(t.columns, func(c Column) bool {
		return (isMainName(c.Field) || slices.Contains(numberFields, c.Field)) && cellAt(row, c.Index-1) != ""
	})
}

// doubtPerson notes a row that may be a company's, although no cell says so.
func (r *Row) doubtPerson() {
	t := r.table
	if len(r.Births) > 0 || len(r.Names) == 0 || t.hasCell(r.Cells, RecordType, isPersonType) {
		return
	}
	if t.columns.has(RecordType) || legalForm.MatchString(r.Names[0].Full) {
		r.addDoubt("", doubtThing)
	}
}

// IsPublished reports whether the row's table is laid out as publishers' are, with types of record or of name, or with persons'
// identifiers. The office can't correct such a file.
func (r *Row) IsPublished() bool { return r.table.isPublished }

// ListUnknownTypes returns the types of record and of name that were not understood. They may be roles.
func (r *Row) ListUnknownTypes() []Text {
	return slices.DeleteFunc(slices.Concat(r.Texts(RecordType), r.Texts(NameType)), func(text Text) bool {
		isQuality := qualityHeader.MatchString(splitHeader(text.Column))
		return isQuality || isPersonType(text.Value) || isPrimaryType(text.Value) || isAliasType(text.Value)
	})
}
