package listfile

import (
	"cmp"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// offenceCategories maps INTERPOL's offence codes to the categories that they settle.
var offenceCategories = map[string]watchlist.Category{
	"IIO": watchlist.CategorySmuggler, "IIP": watchlist.CategoryTrafficker, "IIT": watchlist.CategoryTrafficker,
	"PCT": watchlist.CategoryDocumentFraud,
}

// illegalImmigration is the offence code of a migrant.
const illegalImmigration = "III"

var (
	errMigrant  = &cell.Error{Code: "never_listed", Detail: "offence code III marks a migrant, and migrants are never listed"}
	errNoPerson = &cell.Error{
		Code: "no_person", Detail: "the transaction has no name and no face: ask its sender for one with a Type-2 name or a Type-10 face",
	}
)

// setOffence reads the offence of an ANSI/NIST-ITL transaction, and the day on which its record ends.
func (p *ForeignPerson) setOffence(codes []string, description, expiry string) {
	for _, code := range cell.Words(strings.Join(codes, " ")) {
		if code = strings.ToUpper(code); code == illegalImmigration {
			p.Refusal = errMigrant
		}
		p.Entry.Category = cmp.Or(p.Entry.Category, offenceCategories[code])
	}
	p.Entry.Offence = tidy(description)
	p.addNamedFact("offence code", strings.Join(codes, ", "))
	p.judgeRemark(description)
	if d, err := p.dates.Read(expiry); err == nil && d.Day > 0 {
		p.Entry.ExpiresAt = time.Date(d.Year, time.Month(d.Month), d.Day, 23, 59, 59, 0, time.UTC).UnixMilli()
		if p.Entry.ExpiresAt < p.dates.Today.UnixMilli() {
			p.addDoubt(doubtEnded, expiry)
		}
	} else if !cell.Empty(expiry) {
		p.setAside("expiry", expiry)
	}
}

// requirePerson refuses a transaction that describes nobody, such as a fingerprint alone or the answer to a search.
func (p *ForeignPerson) requirePerson() {
	if len(p.Entry.Names)+len(p.Pictures) == 0 {
		p.Refusal = cmp.Or(p.Refusal, errNoPerson)
	}
}

// judgeTransaction doubts every type of transaction that is not known to be about a suspect, and a record that was taken for a
// civil reason. The lists of types, INTERPOL's and the FBI's, are model-written.
func (p *ForeignPerson) judgeTransaction(kind, civil string) {
	switch strings.ToUpper(tidy(kind)) {
	case "", "CPS", "ATP", "SUP", "CAR", "CNA":
	case "DEK", "DEU":
		p.addDoubt(doubtDead, kind)
	case "DFP":
		p.addDoubt(doubtEnded, kind)
	default:
		p.addDoubt(doubtNotTarget, kind)
	}
	p.addNamedFact("type of transaction", kind)
	if civil != "" {
		p.addDoubt(doubtNotTarget, civil)
		p.addNamedFact("civil record", civil)
		p.judgeRemark(civil)
	}
}
