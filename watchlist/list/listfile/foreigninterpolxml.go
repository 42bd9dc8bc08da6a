package listfile

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

// readInterpolXML reads an ANSI/NIST-ITL transaction in the XML of INTERPOL's implementation, version 6.
func readInterpolXML(text []byte, opt *ForeignOptions) (*ForeignFile, error) {
	root, err := parseXML(text, opt)
	if err != nil {
		return nil, err
	}
	f := &ForeignFile{Format: NIST}
	description := root.find("PackageDescriptiveTextRecord")
	reference := func(name string) string {
		return description.find(name).join("/", "LocationCountryISO3166Alpha3Code", "IdentificationID")
	}
	p, err := f.newPerson(1, cmp.Or(reference("NationalPersonIdentifier"), description.get("InterpolReferenceNumber"),
		reference("NationalBusinessReference"), root.get("TransactionControlIdentification")), opt)
	if err != nil {
		return nil, err
	}
	readSubject(p, description.find("RecordSubject"))
	codes := watchlist.Map(description.findAll("OffenceDescriptionCode"), (*element).readText)
	p.setOffence(codes, description.get("OffenceDescriptionText"), description.get("ExpirationDate"))
	p.judgeTransaction(root.get("TransactionCategoryCode"), description.join("; ", "CivilDescriptionCode", "CivilDescriptionText"))
	keepOtherElements(p, description)
	for _, record := range root.findAll("PackageFacialAndSMTImageRecord") {
		if record.get("ImageCategoryCode") != "FACE" { // scars and tattoos share the type
			continue
		}
		picture, err := base64.StdEncoding.DecodeString(strings.ReplaceAll(record.get("BinaryBase64Object"), " ", ""))
		if err != nil {
			return nil, sheet.Error{Line: record.line, Detail: "the face's image is not in base64: get the file again from its source"}
		}
		p.Pictures = append(p.Pictures, picture)
	}
	p.requirePerson()
	return f, nil
}

func readSubject(p *ForeignPerson, subject *element) {
	aliases := subject.find("PersonAliases").findAll("PersonName")
	own := slices.DeleteFunc(subject.findAll("PersonName"), func(name *element) bool { return slices.Contains(aliases, name) })
	for _, name := range slices.Concat(own, aliases) {
		given, surname := name.join(" ", "PersonGivenName", "PersonMiddleName"), name.get("PersonSurName")
		p.addName(watchlist.Name{Kind: watchlist.NameAlias, Given: given, Surname: surname})
		if maiden := name.get("PersonMaidenName"); maiden != "" {
			p.addName(watchlist.Name{Kind: watchlist.NameAlias, Given: given, Surname: maiden})
		}
		if extended := name.get("PersonExtendedName"); !strings.EqualFold(extended, surname) {
			p.addAliases(extended, watchlist.NameAlias)
		}
	}
	p.addBirths(subject.get("PersonBirthDate"))
	p.addBirths(subject.find("PersonBirthDateRange").join(" to ", "StartDate", "EndDate"))
	place := subject.find("PersonBirthLocation")
	p.addBirthPlaces([]string{cmp.Or(place.get("LocationCityName"), place.get("AddressFullText"))})
	for _, nationality := range subject.findAll("PersonCitizenshipISO3166Alpha3Code") {
		p.addNationality(nationality.readText())
	}
	p.setSex(subject.get("PersonSexCode"))
	parent := func(name string) string {
		e := subject.find(name)
		return tidy(e.join(" ", "PersonGivenName", "PersonMiddleName") + " " + cmp.Or(e.get("PersonSurName"), e.get("PersonMaidenName")))
	}
	p.Entry.Parents = watchlist.Parents{Father: parent("PersonFather"), Mother: parent("PersonMother")}
}

// interpolRead names the elements that are read into fields, or that only describe the record.
var interpolRead = strings.Fields("RecordCategoryCode ImageReferenceIdentification RecordCreationDate RecordLastUpdateDate " +
	"TransactionMetadata NationalPersonIdentifier ExpirationDate OffenceDescriptionCode OffenceDescriptionText RecordCivil PersonName " +
	"PersonAliases PersonBirthDate PersonBirthDateRange PersonCitizenshipISO3166Alpha3Code PersonSexCode PersonFather PersonMother")

var sensitiveElement = lazyregexp.New(`Race|Ethnic|Religio|Politic`)

// keepOtherElements keeps among the facts the elements of a description that no field takes.
func keepOtherElements(p *ForeignPerson, group *element) {
	if group == nil {
		return
	}
	for _, e := range group.children {
		switch {
		case slices.Contains(interpolRead, e.name):
		case sensitiveElement.MatchString(e.name):
			p.Warnings = append(p.Warnings, warnSensitive)
		case len(e.children) > 0 && (strings.HasPrefix(e.name, "Record") || strings.HasSuffix(e.name, "DescriptiveDetail")):
			keepOtherElements(p, e)
		default:
			p.addNamedFact(e.name, e.readText())
			p.judgeRemark(e.readText())
			if strings.Contains(e.name, "Death") && e.readText() != "" {
				p.addDoubt(doubtDead)
			}
		}
	}
}
