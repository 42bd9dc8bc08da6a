package listfile

import (
	"cmp"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// readUN reads the UN Security Council's consolidated list, or the part of it for one sanctions regime.
func readUN(text []byte, opt *ForeignOptions) (*ForeignFile, error) {
	root, err := parseXML(text, opt)
	if err != nil {
		return nil, err
	}
	f := &ForeignFile{Format: UN, Others: len(root.findAll("ENTITY"))}
	for _, individual := range root.findAll("INDIVIDUAL") {
		p, err := f.newPerson(individual.line, individual.get("REFERENCE_NUMBER"), opt)
		if err != nil {
			return nil, err
		}
		// A reference such as LYi.026 begins with its regime, which is the same in all of the list's languages.
		p.List, _, _ = strings.Cut(p.ID, ".")
		f.Lists = watchlist.AppendMissing(f.Lists, p.List)
		readIndividual(p, individual)
		readRemarks(p, individual)
	}
	return f, nil
}

func readIndividual(p *ForeignPerson, in *element) {
	p.addFact(in.get("COMMENTS1"))
	// The four parts are the name in its order: the second is not the surname.
	p.addName(watchlist.Name{Full: in.join(" ", "FIRST_NAME", "SECOND_NAME", "THIRD_NAME", "FOURTH_NAME")})
	p.addAliases(in.get("NAME_ORIGINAL_SCRIPT"), watchlist.NameAlias)
	p.setSex(in.get("GENDER"))
	for _, value := range in.find("NATIONALITY").findAll("VALUE") {
		p.addNationality(value.readText())
	}
	for _, birth := range in.findAll("INDIVIDUAL_DATE_OF_BIRTH") {
		date, _, _ := strings.Cut(birth.get("DATE"), "T")
		p.addBirths(cmp.Or(date[:min(len(date), len("2006-01-02"))], birth.get("YEAR"), birth.join("-", "FROM_YEAR", "TO_YEAR"),
			birth.get("NOTE")))
	}
	for _, alias := range in.findAll("INDIVIDUAL_ALIAS") {
		kind := watchlist.NameAlias
		if strings.EqualFold(alias.get("QUALITY"), "Low") {
			kind = watchlist.NameWeak
		}
		p.addAliases(alias.get("ALIAS_NAME"), kind)
		p.addBirths(alias.get("DATE_OF_BIRTH"))
	}
	var places []string
	for _, place := range in.findAll("INDIVIDUAL_PLACE_OF_BIRTH") {
		places = append(places, place.join(", ", "CITY", "STATE_PROVINCE", "COUNTRY"))
	}
	p.addBirthPlaces(places)
	for _, document := range in.findAll("INDIVIDUAL_DOCUMENT") {
		d := watchlist.Document{Type: "other"}
		switch kind := cell.Fold(document.get("TYPE_OF_DOCUMENT")); {
		case strings.Contains(kind, "port"): // passport, passeport, pasaporte
			d.Type = "passport"
		case strings.Contains(kind, "identi"):
			d.Type = "identity_card"
		}
		// An issuer that is not understood is left open, and the number is then found with any issuer.
		d.Issuer, _ = cell.Country(cmp.Or(document.get("ISSUING_COUNTRY"), document.get("COUNTRY_OF_ISSUE")))
		p.addDocuments(document.get("NUMBER"), d)
	}
}

// unRead names the elements of an individual that readIndividual reads whole, or that only describe the record.
var unRead = strings.Fields("DATAID VERSIONNUM REFERENCE_NUMBER LIST_TYPE LAST_DAY_UPDATED SORT_KEY SORT_KEY_LAST_MOD COMMENTS1 " +
	"FIRST_NAME SECOND_NAME THIRD_NAME FOURTH_NAME NAME_ORIGINAL_SCRIPT GENDER NATIONALITY")

// readRemarks sets the doubts, and keeps among the facts what readIndividual has left.
func readRemarks(p *ForeignPerson, in *element) {
	p.judgeRemark(in.get("COMMENTS1"))
	for _, e := range in.children {
		label, text := joinWords(strings.TrimPrefix(e.name, "INDIVIDUAL_")), e.readText()
		switch {
		case text == "" || slices.Contains(unRead, e.name):
		case e.name == "INDIVIDUAL_ALIAS" || e.name == "INDIVIDUAL_DOCUMENT" || e.name == "INDIVIDUAL_PLACE_OF_BIRTH":
			p.addNamedFact(tidy(label+" "+e.join(" ", "ALIAS_NAME", "NUMBER")),
				e.join(", ", "TYPE_OF_DOCUMENT2", "DATE_OF_ISSUE", "CITY_OF_ISSUE", "CITY_OF_BIRTH", "COUNTRY_OF_BIRTH", "STREET", "NOTE"))
		case e.name == "INDIVIDUAL_DATE_OF_BIRTH":
			if e.join("", "DATE", "YEAR", "FROM_YEAR") != "" {
				p.addNamedFact(label, e.get("NOTE"))
			}
		default:
			p.addNamedFact(label, text)
			p.judgeRemark(label + ": " + text) // The label may say it, as DELISTED_ON does.
		}
	}
}
