package watchlist

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"vigie/watchlist/frozen"
)

// The size limits of an entry, per list and per text field (in characters).
const (
	MaxNames     = 50
	MaxBirths    = 10
	MaxDocuments = 20
	MaxFaces     = 10
	MaxCountries = 60
	MaxCaveats   = 10
	MaxName      = 200
	MaxText      = 4000
	MaxShort     = 200
)

// checker collects what is wrong. Pointers are put together only then: most entries
// are right, and every node checks each.
type checker struct {
	errs ValidationError
	// base comes before all pointers and, if not 0, the number of an item from 1 on.
	base string
	item int
}

// in has the following pointers begin with an item of a list, out with "".
func (c *checker) in(list string, index int) { c.base, c.item = list, index+1 }

func (c *checker) out() { c.base, c.item = "", 0 }

func (c *checker) add(ptr, code, detail string) {
	if c.item > 0 {
		ptr = "/" + strconv.Itoa(c.item-1) + ptr
	}
	c.errs = append(c.errs, FieldError{Pointer: c.base + ptr, Code: code, Detail: detail})
}

func (c *checker) err() error {
	if len(c.errs) == 0 {
		return nil
	}
	return c.errs
}

// text checks a free-text field: length in characters, valid UTF-8, no control
// characters other than newline and tab.
func (c *checker) text(ptr, s string, max int, required bool) {
	switch {
	case required && frozen.TrimSpace(s) == "":
		c.add(ptr, "required", "this field is required")
	case !utf8.ValidString(s):
		c.add(ptr, "invalid_utf8", "the text is not valid UTF-8")
	case utf8.RuneCountInString(s) > max:
		c.add(ptr, "too_long", fmt.Sprintf("at most %d characters", max))
	case strings.IndexFunc(s, func(r rune) bool { return frozen.IsControl(r) && r != '\n' && r != '\t' }) >= 0:
		c.add(ptr, "control_character", "control characters are not allowed")
	}
}

// visible refuses characters that change how a name is shown without being seen:
// bidirectional embeddings, overrides and isolates (UAX #9), zero-width spaces
// and joiners of words. The zero-width joiner and non-joiner, which Arabic script
// and N'Ko need, pass, and so do the direction marks.
func (c *checker) visible(ptr, s string) {
	if strings.ContainsFunc(s, isHidden) {
		c.add(ptr, "control_character", "invisible characters that reorder or split a name are not allowed")
	}
}

func isHidden(r rune) bool {
	return r >= 0x202A && r <= 0x202E || r >= 0x2066 && r <= 0x2069 || r == 0x200B || r == 0x2060 || r == 0xFEFF
}

// DropHidden returns a name as a search reads it, without the invisible characters that no entry may have.
func DropHidden(name string) string {
	if !strings.ContainsFunc(name, isHidden) {
		return name
	}
	return string(slices.DeleteFunc([]rune(name), isHidden))
}

func oneOf[T comparable](c *checker, ptr string, v T, allowed ...T) {
	if !slices.Contains(allowed, v) {
		c.add(ptr, "unknown_value", "not one of the allowed values")
	}
}

func (c *checker) count(ptr string, n, max int) {
	if n > max {
		c.add(ptr, "too_many", fmt.Sprintf("at most %d items", max))
	}
}

// Validate checks everything that an entry must hold before it is written
// (L12, L15 to L17). It returns a ValidationError or nil.
func (e *Entry) Validate() error {
	c := &checker{}
	if !e.ID.Valid() {
		c.add("/id", "malformed", "an entry id is ORIGIN-uuid")
	} else if e.ID.Origin() != e.Origin.Country {
		c.add("/id", "foreign_origin", "the id must begin with the origin's country")
	}
	if !e.Origin.Country.Valid() {
		c.add("/origin/country", "malformed", "a country is an ISO 3166-1 alpha-3 code")
	}
	c.text("/origin/authority", e.Origin.Authority, MaxShort, true)
	oneOf(c, "/category", e.Category, CategorySmuggler, CategoryTrafficker, CategoryDocumentFraud, CategoryFacilitator)
	oneOf(c, "/action", e.Action, ActionArrest, ActionRefuse, ActionLocate, ActionDiscreetCheck, ActionInquiryCheck, ActionSpecificCheck, ActionSeizeDocument)
	oneOf(c, "/status", e.Status, StatusDraft, StatusActive, StatusSuspended, StatusWithdrawn)
	e.checkIdentity(c)
	e.checkLegal(c)
	e.checkDistinct(c)
	e.checkPerson(c)
	c.parents(e.Parents)
	e.checkWarnings(c)
	e.checkDetails(c, false)
	c.source(e.Source)
	for _, reference := range e.References {
		c.text("/reference", reference, MaxShort, true)
	}
	c.objects(e.Objects)
	return c.err()
}

func (c *checker) parents(p Parents) {
	c.text("/parents/father", p.Father, MaxName, false)
	c.visible("/parents/father", p.Father)
	c.text("/parents/mother", p.Mother, MaxName, false)
	c.visible("/parents/mother", p.Mother)
}

// Validate checks the parents' names of an entry or a probe. It returns a ValidationError or nil.
func (p Parents) Validate() error {
	c := &checker{}
	c.parents(p)
	return c.err()
}

func (e *Entry) checkWarnings(c *checker) {
	for i, w := range e.Warnings {
		c.in("/warnings", i)
		oneOf(c, "", w, WarningArmed, WarningViolent, WarningEscapeRisk)
		if slices.Contains(e.Warnings[:i], w) {
			c.add("", "duplicate", "give each warning once")
		}
	}
	c.out()
}

func (e *Entry) checkIdentity(c *checker) {
	switch {
	case e.identifiesPerson():
	case len(e.Objects) == 0:
		c.add("/names", "required", "an entry needs a name, a face or a document; an object alone is listed by hand")
	case len(e.Births) > 0:
		// The object of a minor sends whoever has it to the second line, which an unknown owner's must never do.
		c.add("/names", "required", "a date of birth needs a name, a face or a document: while the owner is unknown, put it in the facts")
	}
	c.count("/names", len(e.Names), MaxNames)
	for i, n := range e.Names {
		c.in("/names", i)
		c.name(n)
		c.visible("/full", n.Full)
		c.visible("/surname", n.Surname)
		c.visible("/given", n.Given)
	}
	c.out()
	c.count("/births", len(e.Births), MaxBirths)
	for i, b := range e.Births {
		c.in("/births", i)
		c.birth(b)
	}
	c.out()
	oneOf(c, "/sex", e.Sex, SexMale, SexFemale, SexUnspecified, SexUnknown)
	c.countries("/nationalities", e.Nationalities)
	c.count("/documents", len(e.Documents), MaxDocuments)
	for i, d := range e.Documents {
		c.in("/documents", i)
		c.document(d)
	}
	c.out()
	e.checkFaces(c)
}

// ValidateFaces is the part of Validate about faces, for an entry that was valid
// without them.
func (e *Entry) ValidateFaces() error {
	c := &checker{}
	e.checkFaces(c)
	return c.err()
}

func (e *Entry) checkFaces(c *checker) {
	c.count("/faces", len(e.Faces), MaxFaces)
	for i, f := range e.Faces {
		c.in("/faces", i)
		if !encodedTemplate(f.Template) {
			c.add("/template", "template_invalid", "the template must hold "+TemplateDims+" finite values")
		}
		c.text("/model", f.Model, MaxShort, true)
		c.text("/id", f.ID, MaxShort, true)
		if f.Photo != "" && !f.Photo.Valid() {
			c.add("/photo", "malformed", "a photo is named by its SHA-256")
		}
	}
	c.out()
}

func (e *Entry) checkLegal(c *checker) {
	e.checkDetails(c, true)
	c.text("/withdrawn_reason", e.WithdrawnReason, MaxText, false)
	e.checkEnd(c)
	if e.Issued <= 0 {
		c.add("/issued", "required", "the date of issue is required")
	}
	if e.ReviewBy < e.Issued {
		c.add("/review_by", "out_of_range", "the review date must not lie before the date of issue")
	}
	if e.ExpiresAt <= e.Issued {
		c.add("/expires_at", "out_of_range", "the end date must lie after the date of issue")
	}
	if e.ReviewBy > e.ExpiresAt {
		c.add("/review_by", "out_of_range", "the review date must not lie after the end date")
	}
	c.countries("/releasable_to", e.ReleasableTo)
	c.count("/caveats", len(e.Caveats), MaxCaveats)
	for i, s := range e.Caveats {
		c.in("/caveats", i)
		c.text("", s, MaxShort, true)
	}
	c.out()
}

func (c *checker) countries(ptr string, list []Country) {
	c.count(ptr, len(list), MaxCountries)
	for i, x := range list {
		if !x.Valid() {
			c.add(fmt.Sprintf("%s/%d", ptr, i), "malformed", "a country is an ISO 3166-1 alpha-3 code")
		}
	}
}

// CheckName appends to errs what is wrong with a name, of an entry or of a probe;
// ptr is the name's JSON pointer. Invisible characters pass: a probe may hold
// them, and comparing folds them away.
func CheckName(n Name, ptr string, errs *ValidationError) {
	c := &checker{errs: *errs, base: ptr}
	c.name(n)
	*errs = c.errs
}

func (c *checker) name(n Name) {
	oneOf(c, "/kind", n.Kind, NamePrimary, NameAlias, NameWeak)
	c.text("/full", n.Full, MaxName, true)
	c.text("/surname", n.Surname, MaxName, false)
	c.text("/given", n.Given, MaxName, false)
	if n.Full != "" && strings.IndexFunc(n.Full, frozen.IsLetter) < 0 {
		c.add("/full", "no_letters", "a name has at least one letter")
	}
}

// CheckBirth appends to errs what is wrong with a birth; ptr is its JSON
// pointer.
func CheckBirth(b Birth, ptr string, errs *ValidationError) {
	c := &checker{errs: *errs, base: ptr}
	c.birth(b)
	*errs = c.errs
}

func (c *checker) birth(b Birth) {
	if b.From.IsZero() || !b.From.Valid() {
		c.add("/date", "malformed", "a date is YYYY, YYYY-MM or YYYY-MM-DD")
	}
	if !b.To.Valid() || !b.To.IsZero() && b.To.String() < b.From.String() {
		c.add("/to", "out_of_range", "the end of a range must not lie before its beginning")
	}
	c.text("/place", b.Place, MaxShort, false)
}

// CheckDocument appends to errs what is wrong with a document; ptr is its JSON
// pointer.
func CheckDocument(d Document, ptr string, errs *ValidationError) {
	c := &checker{errs: *errs, base: ptr}
	c.document(d)
	*errs = c.errs
}

func (c *checker) document(d Document) {
	oneOf(c, "/type", d.Type, "passport", "identity_card", "residence_permit", "visa", "driving_licence", "other")
	c.text("/number", d.Number, 40, true)
	if d.Number != "" && strings.IndexFunc(d.Number, isASCIIAlphanumeric) < 0 {
		c.add("/number", "malformed", "a document number has letters A-Z or digits")
	}
	if d.Issuer != "" && !d.Issuer.Valid() {
		c.add("/issuer", "malformed", "an issuer is an ICAO Doc 9303 code")
	}
	if !d.Expiry.Valid() {
		c.add("/expiry", "malformed", "a date is YYYY, YYYY-MM or YYYY-MM-DD")
	}
	oneOf(c, "/status", d.Status, DocumentValid, DocumentLost, DocumentStolen, DocumentCancelled, DocumentForged, DocumentUnknown, "")
}

func isASCIIAlphanumeric(r rune) bool {
	return r >= '0' && r <= '9' || r < utf8.RuneSelf && frozen.IsLetter(r)
}
