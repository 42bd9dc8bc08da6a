package listfile

import (
	"slices"
	"strings"
	"time"

	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// OrderOf returns the order of day and month in a Go time layout such as 02/01/2006. It is unknown unless the layout
// writes both as numbers before the year.
func OrderOf(layout string) cell.Order {
	example := time.Date(2033, 11, 22, 0, 0, 0, 0, time.UTC).Format(layout)
	day, month, year := strings.Index(example, "22"), strings.Index(example, "11"), strings.Index(example, "33")
	switch {
	case day < 0 || month < 0 || year >= 0 && year < month:
		return cell.UnknownOrder
	case day < month:
		return cell.DayFirst
	}
	return cell.MonthFirst
}

// applyLayout writes a date that fits a layout with the year first, and no more exact than the layout is: 01/2006 has no
// day. Any other text is returned as it is.
func applyLayout(text, layout string, dates cell.Dates) string {
	t, err := time.Parse(layout, text)
	if err != nil || layout == "" {
		return text
	}
	if !strings.Contains(layout, "2006") && !dates.Future && t.After(dates.Today) {
		t = t.AddDate(-100, 0, 0)
	}
	first := t.AddDate(0, 0, 1-t.Day())
	switch {
	case t.Hour()+t.Minute()+t.Second() > 0:
		return t.Format(time.RFC3339)
	case first.Format(layout) != first.AddDate(0, 0, 1).Format(layout):
		return t.Format(time.DateOnly)
	case first.Format(layout) != first.AddDate(0, 1, 0).Format(layout):
		return t.Format("2006-01")
	}
	return t.Format("2006")
}

// explainDates gives the problems of ambiguous dates the remedy that a mapping has for them.
func explainDates(problems Problems) Problems {
	for i, p := range problems {
		if p.Detail == cell.ErrDateAmbiguous.Detail {
			problems[i].Detail = "day and month can be read either way: give the column its format, such as 02/01/2006"
		}
	}
	return problems
}

// checkDayMonthOrder refuses a column whose dates have day and month the other way round than the layout says. All its
// dates are then wrong, including those like 03/04/1984 that look right.
func checkDayMonthOrder(t *sheet.Table, rows []sheet.Row, column, layout string, today time.Time) error {
	at, _ := t.Column(column)
	dates := cell.Dates{Order: OrderOf(layout), Today: today}
	if at < 0 || dates.Order == cell.UnknownOrder {
		return nil
	}
	opposite := cell.Dates{Order: cell.DayFirst, Today: today}
	if dates.Order == cell.DayFirst {
		opposite.Order = cell.MonthFirst
	}
	against, line := 0, 0
	for _, r := range slices.DeleteFunc(slices.Clone(rows), func(r sheet.Row) bool { return r.Err != nil }) {
		if _, err := opposite.Read(r.Cells[at]); err == cell.ErrDateOrder {
			against--
		}
		if _, err := dates.Read(r.Cells[at]); err == cell.ErrDateOrder {
			if against++; line == 0 {
				line = r.Line
			}
		}
	}
	if against <= 0 {
		return nil
	}
	return Problem{
		Line: line, Field: column,
		Detail: "day and month stand the other way round than the format " + layout + " says: " +
			"other dates of this column would be read wrong",
	}
}
