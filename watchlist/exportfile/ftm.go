package exportfile

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/language"

	"vigie/watchlist"
)

// entity is a FollowTheMoney entity. The model has no place for much of an entry, such as the action or which name has
// which parts, so a person also carries the whole line. The format allows such keys beside the properties.
type entity struct {
	ID         string     `json:"id"`
	Schema     string     `json:"schema"`
	Properties properties `json:"properties"`
	Line       *Line      `json:"vigie,omitempty"`
}

// properties has the values of each property of an entity.
type properties map[string][]string

// add adds a value unless it is empty or there already.
func (p properties) add(property, value string) {
	if value != "" && !slices.Contains(p[property], value) {
		p[property] = append(p[property], value)
	}
}

func writeEntities(encoder *json.Encoder, l *Line) error {
	for _, e := range makeEntities(l) {
		if err := encoder.Encode(e); err != nil {
			return err
		}
	}
	return nil
}

// makeEntities returns the person of a line, and then the documents.
func makeEntities(l *Line) []entity {
	person := entity{ID: string(l.ID), Schema: "Person", Properties: describePerson(l), Line: l}
	entities := []entity{person}
	for i, d := range l.Documents {
		document := entity{ID: fmt.Sprintf("%s-document-%d", l.ID, i+1), Schema: "Identification", Properties: properties{}}
		if d.Type == "passport" {
			document.Schema = "Passport"
		}
		document.Properties.add("holder", person.ID)
		document.Properties.add("number", d.Number)
		document.Properties.add("type", d.Type)
		document.Properties.add("country", findAlpha2(d.Issuer))
		document.Properties.add("endDate", d.Expiry.String())
		entities = append(entities, document)
	}
	return entities
}

var nameProperties = map[watchlist.NameKind]string{
	watchlist.NamePrimary: "name", watchlist.NameAlias: "alias", watchlist.NameWeak: "weakAlias",
}

var genders = map[watchlist.Sex]string{watchlist.SexMale: "male", watchlist.SexFemale: "female", watchlist.SexUnspecified: "other"}

func describePerson(l *Line) properties {
	p := properties{}
	for _, n := range l.Names {
		p.add(nameProperties[n.Kind], n.Full)
		if n.Kind == watchlist.NamePrimary {
			p.add("lastName", n.Surname)
			p.add("firstName", n.Given)
		}
	}
	if p["name"] == nil { // the model requires one
		p.add("name", cmp.Or(cmp.Or(p["alias"]...), string(l.ID)))
	}
	for _, b := range l.Births {
		p.add("birthDate", b.From.String())
		// The model has no ranges, so a range becomes each of its years.
		for year := b.From.Year + 1; year < b.To.Year; year++ {
			p.add("birthDate", watchlist.PartialDate{Year: year}.String())
		}
		p.add("birthDate", b.To.String())
		p.add("birthPlace", b.Place)
	}
	for _, c := range l.Nationalities {
		p.add("nationality", findAlpha2(c))
	}
	p.add("gender", genders[l.Sex])
	p.add("fatherName", l.Parents.Father)
	p.add("motherName", l.Parents.Mother)
	p.add("classification", string(l.Category))
	p.add("status", string(l.Status))
	p.add("program", l.LegalBasis)
	p.add("summary", l.Offence)
	p.add("notes", l.Facts)
	if l.Status == watchlist.StatusActive {
		p.add("topics", "wanted")
	}
	return p
}

// findAlpha2 returns a country's code as FollowTheMoney writes it, or "" for one that ISO 3166-1 lacks.
func findAlpha2(c watchlist.Country) string {
	if c == "D" { // German documents have this code
		return "de"
	}
	region, err := language.ParseRegion(string(c))
	if err != nil || !region.IsCountry() {
		return ""
	}
	return strings.ToLower(region.String())
}
