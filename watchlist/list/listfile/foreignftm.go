package listfile

import (
	"cmp"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// readFollowTheMoney reads entities, one a line. Passports and sanctions are lines of their own, before or after their person.
func readFollowTheMoney(text []byte, opt *ForeignOptions) (*ForeignFile, error) {
	f := &ForeignFile{Format: FollowTheMoney}
	g, err := readGraph(text, f, opt)
	if err != nil {
		return nil, err
	}
	hasSigns := slices.ContainsFunc(g.ordered, (*entity).hasSignOfListing)
	deleted := watchlist.NewSet(f.Deleted)
	isNews := func(link *entity) bool {
		return link.isDocument() || link.Schema == "Sanction" && link.hasEnded(opt.Today)
	}
	for _, e := range g.ordered {
		isAbsent := g.isDelta && e.Schema == "" && !deleted[e.ID] && slices.ContainsFunc(e.links, isNews)
		if e.Schema != "Person" && !isAbsent {
			continue
		}
		if e.line == 0 { // A person who is only nested in another is judged, so that the facts name no victim.
			e.person = &ForeignPerson{}
		} else if e.person, err = f.newPerson(e.line, e.ID, opt); err != nil {
			return nil, err
		}
		e.person.Partial = g.isDelta
		readPersonEntity(e.person, e)
		if isAbsent {
			judgeSanctions(e.person, e)
		} else {
			judgeEntity(e.person, e, hasSigns)
		}
	}
	for _, e := range g.ordered {
		if e.Schema == "Person" {
			g.addFacts(e.person, e)
		}
	}
	if g.isDelta {
		f.Lists = nil
	}
	return f, nil
}

func readPersonEntity(p *ForeignPerson, e *entity) {
	p.FormerIDs = append(p.FormerIDs, e.Referents...)
	if len(e.Datasets) > 0 {
		p.List = slices.Min(e.Datasets)
	}
	for _, name := range append([]string{e.Caption}, e.texts("name")...) {
		p.addAliases(name, watchlist.NameAlias)
	}
	readNameParts(p, e)
	for _, name := range e.texts("alias", "previousName") {
		p.addAliases(name, watchlist.NameAlias)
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
	for _, link := range e.links {
		if link.isDocument() {
			readDocumentEntity(p, link)
		}
	}
}

// readNameParts tells the names so far which of their words are the surname. Parts that make another name are added as one.
func readNameParts(p *ForeignPerson, e *entity) {
	for i := range p.Entry.Names {
		n := &p.Entry.Names[i]
		words := strings.Fields(strings.ReplaceAll(n.Full, ",", " "))
		for _, surname := range e.texts("lastName") {
			count := len(strings.Fields(surname))
			if count >= len(words) || len(surname) <= len(n.Surname) {
				continue
			}
			for _, at := range []int{0, len(words) - count} {
				if part := strings.Join(words[at:at+count], " "); joinWords(part) == joinWords(surname) {
					n.Surname, n.Given = part, strings.Join(slices.Concat(words[:at], words[at+count:]), " ")
				}
			}
		}
	}
	// Several values of the parts are not paired, so they might make the name of somebody else.
	first, last := e.first("firstName"), e.first("lastName")
	isPair := first != "" && last != "" && len(e.texts("firstName", "lastName")) == 2
	if len(p.Entry.Names) == 0 || isPair && !(p.hasNamePart(first) && p.hasNamePart(last)) {
		given := strings.Join([]string{first, e.first("secondName"), e.first("middleName")}, " ")
		p.addName(watchlist.Name{Kind: watchlist.NameAlias, Surname: last, Given: given})
	}
}

func (p *ForeignPerson) hasNamePart(part string) bool {
	part = " " + joinWords(part) + " "
	return slices.ContainsFunc(p.Entry.Names, func(n watchlist.Name) bool { return strings.Contains(" "+joinWords(n.Full)+" ", part) })
}

// readAlpha2 returns the codes that mean something else when people type them, in a form that does not.
func readAlpha2(code string) string {
	return cmp.Or(map[string]string{"gb": "GBR", "na": "NAM", "nc": "NCL", "nr": "NRU"}[code], code)
}

// describeDocument returns a document without its number.
func describeDocument(e *entity) watchlist.Document {
	d := watchlist.Document{Type: cmp.Or(cell.FindDocumentType(e.first("type")), "other")}
	if e.Schema == "Passport" {
		d.Type = "passport"
	}
	d.Issuer, _ = cell.Country(readAlpha2(e.first("country")))
	d.Expiry, _ = watchlist.ParsePartialDate(e.first("endDate"))
	if status := e.first("summary"); slices.Contains([]string{"lost", "stolen", "cancelled", "forged"}, status) {
		d.Status = watchlist.DocumentStatus(status)
	}
	return d
}

func readDocumentEntity(p *ForeignPerson, e *entity) {
	d := describeDocument(e)
	for _, number := range e.texts("number", "passportNumber") {
		p.addDocuments(number, d)
	}
}
