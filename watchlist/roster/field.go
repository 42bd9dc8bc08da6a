package roster

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/list/field"
)

// Field says what a column holds.
type Field string

// The fields of a person.
const (
	FullName     Field = "name"
	Surname      Field = "surname"
	Given        Field = "given"
	Middle       Field = "middle_name"
	OtherSurname Field = "other_surname"
	Alias        Field = "alias"
	Birth        Field = "birth"
	BirthPlace   Field = "birth_place"
	Sex          Field = "sex"
	Nationality  Field = "nationality"
	Father       Field = "father"
	Mother       Field = "mother"
	Parents      Field = "parents"
	Photo        Field = "photo"
)

// The fields of published tables, in which a person may have several rows among those of companies.
const (
	PersonID   Field = "person_id"
	RecordType Field = "record_type"
	NameType   Field = "name_type"
	// WeakAlias holds names that are too common or too unsure to identify the person.
	WeakAlias Field = "weak_alias"
)

// The fields of a document. A column of numbers may also be named by the type of its documents, such as "passport".
const (
	DocumentNumber Field = "number"
	DocumentType   Field = "type"
	DocumentIssuer Field = "issuer"
	DocumentExpiry Field = "expiry"
	DocumentStatus Field = "document_status"
	Passport       Field = "passport"
	IdentityCard   Field = "identity_card"
	Residence      Field = "residence_permit"
	Visa           Field = "visa"
	Licence        Field = "driving_licence"
)

// The fields of an entry or a report, which Row.Text returns unread.
const (
	Category      Field = "category"
	Action        Field = "action"
	Status        Field = "status"
	LegalBasis    Field = "legal_basis"
	Offence       Field = "offence"
	CaseReference Field = "case_reference"
	Issued        Field = "issued"
	ReviewBy      Field = "review_by"
	ExpiresAt     Field = "expires_at"
	ReleasableTo  Field = "releasable_to"
	Facts         Field = "facts"
	Assessments   Field = "assessments"
	Caveats       Field = "caveats"
	Warnings      Field = "warnings"
	Specimen      Field = "specimen"
	NumberTo      Field = "number_to"
	Reported      Field = "reported"
	KeepUntil     Field = "keep_until"
)

// The columns that are not read.
const (
	Unused  Field = "unused"
	Counter Field = "row_counter"
)

var (
	nameFields   = []Field{FullName, Surname, Given, Middle, OtherSurname, Alias}
	numberFields = []Field{DocumentNumber, Passport, IdentityCard, Residence, Visa, Licence}
	// attributeFields describe the document in a column of numbers.
	attributeFields = []Field{DocumentType, DocumentIssuer, DocumentExpiry, DocumentStatus}
	dateFields      = []Field{Birth, DocumentExpiry, Issued, ReviewBy, ExpiresAt, Reported, KeepUntil}

	publishedFields = []Field{WeakAlias, PersonID, RecordType, NameType}

	personFields = slices.Concat(nameFields, []Field{Birth, BirthPlace, Sex, Nationality}, numberFields, attributeFields)
	// fieldsOf lists the fields that each kind of table may have.
	fieldsOf = map[Kind][]Field{
		Travellers: personFields,
		Entries:    slices.Concat(personFields, []Field{Father, Mother, Parents, Photo}, publishedFields, listCaseFields()),
		Documents: slices.Concat(numberFields, []Field{
			DocumentType, DocumentIssuer, DocumentExpiry, Status, NumberTo, Reported, CaseReference, KeepUntil, ReleasableTo, Specimen,
		}),
	}
)

// Kind says what the rows of a table are. It decides which headers count.
type Kind int

// The kinds of table.
const (
	// Travellers is a manifest. Every sheet with the headers of one is read.
	Travellers Kind = iota
	// Entries is a list of wanted persons.
	Entries
	// Documents is a list of lost, stolen or forged documents.
	Documents
)

// Fields lists what a column of this kind of table can be read as.
func (k Kind) Fields() []Field { return append(slices.Clone(fieldsOf[k]), Unused) }

func joinFields(fields []Field) string {
	return strings.Join(watchlist.Map(fields, func(f Field) string { return string(f) }), ", ")
}

func listCaseFields() (fields []Field) {
	return watchlist.Map(field.Case, func(f field.Field) Field { return Field(f.Key) })
}

// ListDescriptionFields returns the fields of a watchlist.Description.
func ListDescriptionFields() (fields []Field) {
	return watchlist.Map(watchlist.DescriptionDetails, func(d watchlist.Detail) Field { return Field(d.Key) })
}
