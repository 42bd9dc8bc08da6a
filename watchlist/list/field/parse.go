package field

import (
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// Text is the unread text of a cell.
type Text struct {
	Value, Column string
	// Dates reads it if it is a date.
	Dates cell.Dates
	// Mapped tells that a mapping has cut and translated the cell. The text is then one value, and never a word for "nothing".
	Mapped bool
}

// Cells are the texts that a row has for one field.
type Cells struct {
	Texts []Text
	// Refuse records the error of a column's cell, unless the error is nil.
	Refuse func(column string, err *cell.Error)
	// Warn records a doubt about a column's cell, which does not reject the row.
	Warn func(column string, doubt *cell.Error)
}

// ReadText returns the cells of a field, joined where there are several.
func (c Cells) ReadText() string {
	var parts []string
	for _, text := range c.Texts {
		if !text.Mapped {
			text.Value = strings.ReplaceAll(text.Value, "\r", "")
		}
		parts = append(parts, text.Value)
	}
	return strings.Join(parts, " / ")
}

// ReadTerm returns the first term that the cells name.
func ReadTerm[T ~string](c Cells, terms cell.Terms[T]) (value T) {
	for _, text := range c.Texts {
		var err *cell.Error
		if value, err = terms.Read(text.Value); err == nil {
			return value
		}
		c.Refuse(text.Column, err)
	}
	return value
}

// ReadDate returns the date in the first cell.
func (c Cells) ReadDate() (d watchlist.PartialDate) {
	for _, text := range c.Texts {
		d, err := text.Dates.Read(text.Value)
		c.Refuse(text.Column, err)
		return d
	}
	return d
}

// ErrFullDate refuses a date without its day.
var ErrFullDate = &cell.Error{Code: "date_partial", Detail: "a full date is needed: write it like 2029-12-31"}

// ReadInstant returns Unix milliseconds, or 0 for an empty field.
func (c Cells) ReadInstant(end bool) int64 {
	for _, text := range c.Texts {
		t, err := ReadInstant(text, end)
		if c.Refuse(text.Column, err); !t.IsZero() {
			return t.UnixMilli()
		}
	}
	return 0
}

// ReadCountries returns the countries of all cells.
func (c Cells) ReadCountries() (all []watchlist.Country) {
	for _, text := range c.Texts {
		countries, err := cell.Countries(text.Value)
		c.Refuse(text.Column, err)
		all = append(all, countries...)
	}
	return all
}

// ReadBool reads yes or no in the first cell; without a cell it is false.
func (c Cells) ReadBool() bool {
	if len(c.Texts) == 0 {
		return false
	}
	yes, ok := sheet.Yes(c.Texts[0].Value)
	if !ok {
		c.Refuse(c.Texts[0].Column, &cell.Error{Code: "yes_or_no", Detail: "use true or false"})
	}
	return yes
}

// ReadInstant reads a day with or without a time, which is in UTC unless it names its zone. With end, a bare day gives its last second.
func ReadInstant(text Text, end bool) (time.Time, *cell.Error) {
	// Vigie's own exports have this form. Patterns would take almost as long for it as all the rest of the row.
	if t, err := time.Parse("2006-01-02T15:04:05Z", text.Value); err == nil && text.Column == "" {
		_, outOfRange := text.Dates.Read(t.Format(time.DateOnly))
		return t.Round(time.Millisecond), outOfRange
	}
	d, err := text.Dates.Read(text.Value)
	switch {
	case err != nil || d.IsZero():
		return time.Time{}, err
	case d.Day == 0:
		return time.Time{}, ErrFullDate
	}
	clock, err := cell.ReadClock(text.Value)
	if err != nil {
		return time.Time{}, err
	}
	day := time.Date(d.Year, time.Month(d.Month), d.Day, 0, 0, 0, 0, time.UTC)
	// Databases export a bare day with 00:00. In a mapping's column, so they do with a zone.
	isExportedDay := text.Column != "" && clock.SinceMidnight == 0 && (!clock.HasZone || text.Mapped)
	switch {
	case clock.IsSet && !isExportedDay:
		return day.Add(clock.SinceMidnight - clock.Offset), nil
	case end:
		return day.AddDate(0, 0, 1).Add(-time.Second), nil
	}
	return day, nil
}

func parseReleasableTo(r *Record, c Cells) { r.ReleasableTo = c.ReadCountries() }

func parseSpecimen(r *Record, c Cells) { r.Specimen = c.ReadBool() }

func parseCaveats(r *Record, c Cells) {
	for _, text := range c.Texts {
		if text.Mapped {
			r.Caveats = append(r.Caveats, text.Value)
			continue
		}
		for line := range strings.Lines(text.Value) {
			if line = strings.TrimSpace(line); line != "" {
				r.Caveats = append(r.Caveats, line)
			}
		}
	}
}

var errWarning = &cell.Error{
	Detail: "a warning is armed, violent or escape_risk: translate other words by the mapping's values, and part several by split",
}

func splitWarnings(text string) []string {
	return cell.Split(strings.NewReplacer(" et ", ",", " and ", ",", " e ", ",", "/", ",").Replace(text))
}

func parseWarnings(r *Record, c Cells) {
	for _, text := range c.Texts {
		if yes, ok := sheet.Yes(text.Value); ok && !yes {
			continue
		}
		for _, word := range splitWarnings(text.Value) {
			switch w, err := cell.SafetyWarnings.Read(word); {
			case text.Mapped && !strings.EqualFold(word, string(w)):
				c.Refuse(text.Column, errWarning)
			case err != nil:
				// A danger in other words still has to reach the officer.
				r.Caveats = append(r.Caveats, text.Column+": "+word)
			case !slices.Contains(r.Warnings, w):
				r.Warnings = append(r.Warnings, w)
			}
		}
	}
}
