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
		document.Properties.addCountry("country", d.Issuer)
		document.Properties.add("summary", string(d.Status))
		if l.Specimen {
			document.Properties.add("description", "specimen")
		}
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
		p.addBirth(b)
		p.add("birthPlace", b.Place)
	}
	for _, c := range l.Nationalities {
		p.addCountry("nationality", c)
	}
	p.add("gender", genders[l.Sex])
	// The model's fatherName and motherName are parts of the person's own name.
	p.addDescription("father", l.Parents.Father)
	p.addDescription("mother", l.Parents.Mother)
	for d, text := range watchlist.ListDetails(watchlist.DescriptionDetails, l) {
		p.addDescription(d.Key, text)
	}
	p.add("classification", string(l.Category))
	p.add("status", string(l.Status))
	p.add("program", l.LegalBasis)
	p.add("summary", l.Offence)
	p.add("notes", l.Facts)
	if l.Specimen {
		p.add("keywords", "specimen")
	} else if l.Status == watchlist.StatusActive {
		p.add("topics", "wanted")
	}
	return p
}

// addDescription says in words what the model has no property for.
func (p properties) addDescription(label, value string) {
	if value != "" {
		p.add("description", label+": "+value)
	}
}

// addBirth writes a range as its months if it lies within a year, or else as its years. The model has only alternatives.
func (p properties) addBirth(b watchlist.Birth) {
	switch {
	case b.To.Year == 0 || b.To == b.From:
		p.add("birthDate", b.From.String())
		return
	case b.From.Year == b.To.Year && b.From.Month > 0 && b.To.Month > 0:
		for month := b.From.Month; month <= b.To.Month; month++ {
			p.add("birthDate", watchlist.PartialDate{Year: b.From.Year, Month: month}.String())
		}
	default:
		for year := b.From.Year; year <= b.To.Year; year++ {
			p.add("birthDate", watchlist.PartialDate{Year: year}.String())
		}
	}
	p.addDescription("born", "between "+b.From.String()+" and "+b.To.String())
}

// otherCountries has the model's codes for those of travel documents and former states. It has "" where the model has none.
var otherCountries = map[watchlist.Country]string{
	"RKS": "xk", "XXK": "xk", "UNK": "xk", "GBD": "gb", "GBN": "gb", "GBO": "gb", "GBP": "gb", "GBS": "gb",
	"EUE": "eu", "UNO": "un", "UNA": "un", "SUN": "suhh", "YUG": "yucs", "SCG": "csxx",
	"BUR": "mm", "DHY": "bj", "FXX": "fr", "HVO": "bf", "NHB": "vu", "RHO": "zw", "TMP": "tl", "VDR": "vn", "YMD": "ye",
	"ANT": "", "ATN": "", "CTE": "", "JTN": "", "MID": "", "NTZ": "", "PCI": "", "PCZ": "", "PUS": "", "WAK": "",
}

// addCountry also keeps in the description a code that the model lacks or says less exactly.
func (p properties) addCountry(property string, c watchlist.Country) {
	code, isOther := otherCountries[c]
	if !isOther {
		code = findAlpha2(c)
	}
	if p.add(property, code); isOther || code == "" {
		p.addDescription(property, string(c))
	}
}

// makeEarlierEntities returns the entities that earlier releases wrote for a line, so that their exports still open.
func makeEarlierEntities(l *Line) []entity {
	entities := makeEntities(l)
	p := entities[0].Properties
	p["description"], p["keywords"], p["birthDate"], p["nationality"] = nil, nil, nil, nil
	for _, b := range l.Births {
		p.add("birthDate", b.From.String())
		for year := b.From.Year + 1; year < b.To.Year; year++ {
			p.add("birthDate", watchlist.PartialDate{Year: year}.String())
		}
		p.add("birthDate", b.To.String())
	}
	for _, c := range l.Nationalities {
		p.add("nationality", findAlpha2(c))
	}
	p.add("fatherName", l.Parents.Father)
	p.add("motherName", l.Parents.Mother)
	if l.Status == watchlist.StatusActive {
		p.add("topics", "wanted")
	}
	for i, d := range l.Documents {
		p = entities[i+1].Properties
		p["description"], p["summary"], p["country"] = nil, nil, []string{findAlpha2(d.Issuer)}
	}
	return entities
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
