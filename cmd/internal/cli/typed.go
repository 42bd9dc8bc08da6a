package cli

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/listfile"
)

// Typed reads the values of flags as people type them, and keeps the first error.
type Typed struct {
	Dates cell.Dates
	// Err names the flag, the cause and the remedy.
	Err error
}

// Typed returns a reader of flags. In a French or Portuguese locale the day comes before the month; in any other,
// a date such as 03/04/1984 is refused.
func (env *Env) Typed() *Typed {
	t := &Typed{Dates: cell.Dates{Today: time.Now()}}
	locale := cmp.Or(env.Getenv("LC_ALL"), env.Getenv("LC_TIME"), env.Getenv("LANG"))
	if strings.HasPrefix(locale, "fr") || strings.HasPrefix(locale, "pt") {
		t.Dates.Order = cell.DayFirst
	}
	return t
}

func (t *Typed) check(flag string, err *cell.Error) {
	if err == cell.ErrDateAmbiguous {
		err = &cell.Error{Detail: "day and month can be read either way: write the date like 1984-03-17 or '17 mars 1984'"}
	}
	if err != nil {
		t.fail(fmt.Errorf("%s: %w", flag, err))
	}
}

// fail keeps err, unless there is an earlier error.
func (t *Typed) fail(err error) {
	t.Err = cmp.Or(t.Err, err)
}

// Birth reads a date of birth, or a range such as "vers 1980".
func (t *Typed) Birth(flag, text string) client.ProbeBirth {
	b, err := t.Dates.ReadOneBirth(text)
	t.check(flag, err)
	return client.ProbeBirth{Date: b.From.String(), To: b.To.String(), Place: b.Place}
}

// Date reads a date whose day and month may be unknown. future settles a year of two digits.
func (t *Typed) Date(flag, text string, future bool) string {
	d, err := cell.Dates{Order: t.Dates.Order, Today: t.Dates.Today, Future: future}.ReadDay(text)
	t.check(flag, err)
	return d.String()
}

// Day reads a day to come, with or without a time. A bare day gives its beginning, or with end its last second.
// An empty text gives the zero time.
func (t *Typed) Day(flag, text string, end bool) time.Time {
	day, err := listfile.ReadInstant(text, cell.Dates{Order: t.Dates.Order, Today: t.Dates.Today, Future: true}, end)
	t.check(flag, err)
	return day
}

// Country reads a country's code, name or demonym.
func (t *Typed) Country(flag, text string) string {
	code, err := cell.CountryCode(text)
	t.check(flag, err)
	return string(code)
}

// Sex reads a sex.
func (t *Typed) Sex(flag, text string) client.Sex {
	sex, err := cell.Sexes.Read(text)
	t.check(flag, err)
	return client.Sex(sex)
}

// Countries reads the countries of a flag that takes several. A text such as "none" gives none.
func (t *Typed) Countries(flag string, texts []string) (codes []string) {
	for _, text := range texts {
		if code := t.Country(flag, strings.TrimSpace(text)); code != "" {
			codes = append(codes, code)
		}
	}
	return codes
}

// Documents reads document numbers. kind and issuer count where the text itself names none.
func (t *Typed) Documents(flag string, texts []string, kind client.DocumentType, issuer string) (documents []client.Document) {
	for _, text := range texts {
		found, err := cell.Documents(text)
		t.check(flag, err)
		for _, d := range found {
			documents = append(documents, client.Document{
				Number: d.Number, Type: cmp.Or(client.DocumentType(d.Type), kind), Issuer: cmp.Or(string(d.Issuer), issuer),
				Status: client.DocumentStatus(d.Status), Expiry: d.Expiry.String(),
			})
		}
	}
	return documents
}
