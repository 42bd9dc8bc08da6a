package listfile

import (
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

var (
	doubtFilledBirth = &cell.Error{Code: "birth_filled", Detail: "a program has given this date of birth to many persons of the file, so " +
		"it is not compared: give the true date, or the year alone"}
	doubtSharedBirth = &cell.Error{Code: "birth_shared", Detail: "most persons of the file have this date of birth, and a wrong one lets " +
		"a person pass: check whether a cell was copied down"}
)

// ReviewSharedBirth warns of the date that cell.FindSharedBirth finds among the records; Doubts returns the warnings. If programs write
// such a date for an unknown one, it moves to the facts. Any other was typed, and is the keeper's to check.
func ReviewSharedBirth(records []*Record, today time.Time) {
	births := map[string]watchlist.Birth{}
	for _, r := range records {
		if e := &r.Entry; len(e.Names) > 0 && len(e.Births) > 0 {
			births[e.Names[0].Full] = e.Births[0]
		}
	}
	shared := cell.FindSharedBirth(births)
	// Forms propose the first or last day of a year, a day like 9/9/99, or the day on which they are filled in.
	isFilledIn := shared.IsRegisterDefault() || shared.Day == shared.Month || shared.Year > today.Year()-adultAge
	for _, r := range records {
		e := &r.Entry
		if len(e.Births) == 0 || e.Births[0].From != shared {
			continue
		}
		doubt := doubtSharedBirth
		if isFilledIn {
			doubt = doubtFilledBirth
			r.dropBirth(shared)
		}
		r.Warnings = append(r.Warnings, Problem{Line: r.Line, Field: "/births/0/date", Code: doubt.Code, Detail: doubt.Detail})
	}
}

// dropBirth moves the record's first birth, which has the given day, to the facts.
func (r *Record) dropBirth(day watchlist.PartialDate) {
	e := &r.Entry
	place := e.Births[0].Place
	e.Births = slices.Delete(e.Births, 0, 1)
	e.Facts = strings.TrimSpace(e.Facts + "\nDate de naissance non retenue : " + day.String())
	r.keepBirthPlace(place)
}
