package listfile

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"vigie/watchlist/cell"
)

var (
	// personFields are the properties of a person that have a place of their own in an entry.
	personFields = strings.Fields("name alias previousName weakAlias notes birthDate birthPlace nationality citizenship gender " +
		"passportNumber idNumber")
	nameParts = strings.Fields("firstName secondName middleName fatherName motherName lastName")
	// bookkeeping describes the record and not the person. It changes without any news, which would update the entry each time.
	bookkeeping = strings.Fields("createdAt modifiedAt retrievedAt indexText")
	sensitive   = strings.Fields("ethnicity religion political")

	warnSensitive = &cell.Error{Code: "value_set_aside", Detail: "ethnicity, religion and politics are never stored, and were left out"}
)

// addFacts keeps what the fields of an entry have no place for. Sanctions come first, in case the room runs out.
func (g *graph) addFacts(p *ForeignPerson, e *entity) {
	var sanctions, others []string
	for _, link := range e.links {
		parts := g.describe(link, e, listReadProperties(link))
		if link.Schema == "Sanction" {
			sanctions = append(sanctions, "Sanction: "+strings.Join(parts, "; "))
		} else if len(parts) > 0 && link.Schema != "Person" {
			others = append(others, tidy(link.Schema+" "+link.first("number"))+": "+strings.Join(parts, "; "))
		}
	}
	read := slices.Clone(personFields)
	for _, property := range nameParts {
		if !slices.ContainsFunc(e.values[property], func(part string) bool { return !p.hasNamePart(part) }) {
			read = append(read, property)
		}
	}
	// Sources write values in any order, and another order is no change.
	slices.Sort(sanctions)
	slices.Sort(others)
	for _, fact := range slices.Concat(slices.Compact(sanctions), g.describe(e, e, read), slices.Compact(others)) {
		p.addFact(fact)
	}
	if len(e.texts(sensitive...)) > 0 {
		p.Warnings = append(p.Warnings, warnSensitive)
	}
}

// listReadProperties returns the properties of a link that readDocumentEntity has put into fields.
func listReadProperties(link *entity) []string {
	if !link.isDocument() {
		return nil
	}
	read := []string{"number", "passportNumber"}
	d := describeDocument(link)
	for property, isRead := range map[string]bool{
		"type": d.Type != "other", "country": d.Issuer != "", "endDate": d.Expiry.Year != 0, "summary": d.Status != "",
	} {
		if isRead && len(link.values[property]) == 1 {
			read = append(read, property)
		}
	}
	return read
}

// describe writes the properties of an entity for the facts of a subject. It names other entities, but never a victim.
func (g *graph) describe(e, subject *entity, without []string) (parts []string) {
	for _, property := range slices.Sorted(maps.Keys(e.values)) {
		if slices.Contains(without, property) || slices.Contains(bookkeeping, property) || slices.Contains(sensitive, property) {
			continue
		}
		refers := slices.Contains(endProperties, property) || slices.Contains([]string{"addressEntity", "asset", "organization"}, property)
		var values []string
		for _, value := range e.values[property] {
			switch other := g.byID[value]; {
			case other == nil || !refers:
				values = append(values, value)
			case other == subject:
			case other.person != nil && other.person.Refusal != nil:
				values = append(values, "(not stored)")
			default:
				values = append(values, cmp.Or(other.Caption, other.first("name"), other.first("full"), value))
			}
		}
		if slices.Sort(values); len(values) > 0 {
			parts = append(parts, property+": "+strings.Join(values, ", "))
		}
	}
	return parts
}
