package foreign

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// entity is a FollowTheMoney entity, or with Op a line of a delta.
type entity struct {
	ID         string
	Caption    string
	Schema     string
	Properties map[string][]json.RawMessage
	Datasets   []string
	Referents  []string

	Op     string
	Entity *entity
}

// texts returns the values of properties that are texts. Others are nested entities.
func (e *entity) texts(properties ...string) (texts []string) {
	for _, property := range properties {
		for _, value := range e.Properties[property] {
			var text string
			if json.Unmarshal(value, &text) == nil {
				texts = append(texts, text)
			}
		}
	}
	return texts
}

// first returns the first value of a property, or "".
func (e *entity) first(property string) string { return cmp.Or(e.texts(property)...) }

// readFollowTheMoney reads entities, one a line. Passports are lines of their own that name their holder, before or after it.
func readFollowTheMoney(text []byte, opt *Options) (*File, error) {
	f := &File{Format: FollowTheMoney}
	byID := map[string]*Person{}
	var documents []*entity
	line, isDelta := 0, false
	for raw := range bytes.Lines(text) {
		if line++; len(bytes.TrimSpace(raw)) == 0 {
			continue
		}
		e := new(entity)
		err := json.Unmarshal(raw, e)
		op := e.Op
		if isDelta = isDelta || op != ""; op != "" {
			e = e.Entity
		}
		if err != nil || e == nil || e.ID == "" {
			return nil, sheet.Error{Line: line, Detail: "this is no FollowTheMoney entity: " +
				"the file has one JSON object with an id on each line"}
		}
		switch {
		case op == "DEL":
			f.Deleted = append(f.Deleted, e.ID)
		case e.Schema == "Person":
			if byID[e.ID] == nil { // an entity may come in several fragments
				if byID[e.ID], err = f.newPerson(line, e.ID, opt); err != nil {
					return nil, err
				}
			}
			readPersonEntity(byID[e.ID], e)
		case e.Schema == "Passport" || e.Schema == "Identification":
			documents = append(documents, e)
			fallthrough
		default:
			f.Others++
		}
		for _, list := range e.Datasets {
			if !slices.Contains(f.Lists, list) {
				f.Lists = append(f.Lists, list)
			}
		}
	}
	for _, document := range documents {
		for _, holder := range document.texts("holder") {
			if p := byID[holder]; p != nil {
				readDocumentEntity(p, document)
			}
		}
	}
	if isDelta {
		f.Lists = nil
	}
	return f, nil
}

func readPersonEntity(p *Person, e *entity) {
	p.FormerIDs = append(p.FormerIDs, e.Referents...)
	if len(e.Datasets) > 0 {
		p.List = slices.Min(e.Datasets)
	}
	if e.Caption != e.Schema { // an entity without a name is captioned by its schema
		p.addAliases(e.Caption, watchlist.NameAlias)
	}
	for _, name := range e.texts("name", "alias", "previousName") {
		p.addAliases(name, watchlist.NameAlias)
	}
	if len(p.Entry.Names) == 0 {
		p.addName(watchlist.Name{Surname: e.first("lastName"), Given: e.first("firstName")})
	}
	for _, name := range e.texts("weakAlias") {
		p.addAliases(name, watchlist.NameWeak)
	}
	for _, note := range e.texts("notes") {
		p.addFact(note)
	}
	for _, date := range e.texts("birthDate") {
		date, _, _ = strings.Cut(date, "T")
		p.addBirths(date)
	}
	p.addBirthPlaces(e.texts("birthPlace"))
	for _, code := range e.texts("nationality", "citizenship") {
		p.addNationality(readAlpha2(code))
	}
	if sexes := e.texts("gender"); len(sexes) == 1 {
		p.setSex(sexes[0])
	}
	for _, number := range e.texts("passportNumber") {
		p.addDocuments(number, watchlist.Document{Type: "passport"})
	}
	for _, number := range e.texts("idNumber") {
		p.addDocuments(number, watchlist.Document{Type: "other"})
	}
	for _, nested := range e.Properties["identification"] {
		if document := new(entity); json.Unmarshal(nested, document) == nil {
			readDocumentEntity(p, document)
		}
	}
}

// readAlpha2 returns the codes that mean something else when people type them, in a form that does not.
func readAlpha2(code string) string {
	return cmp.Or(map[string]string{"gb": "GBR", "na": "NAM", "nc": "NCL", "nr": "NRU"}[code], code)
}

func readDocumentEntity(p *Person, e *entity) {
	d := watchlist.Document{Type: cmp.Or(cell.FindDocumentType(e.first("type")), "other")}
	if e.Schema == "Passport" {
		d.Type = "passport"
	}
	d.Issuer, _ = cell.Country(readAlpha2(e.first("country")))
	d.Expiry, _ = watchlist.ParsePartialDate(e.first("endDate"))
	for _, number := range e.texts("number", "passportNumber") {
		p.addDocuments(number, d)
	}
}
