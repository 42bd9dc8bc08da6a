package lifecycle

import (
	"cmp"
	"slices"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// What is true of a stop is true of each of its records, so each has all the marks.

// AddMark puts a mark on all records, in place of an earlier one on the same subject.
func (s Stop) AddMark(m watchlist.Mark) {
	for _, l := range s {
		marks := slices.Clone(l.Record.Marks)
		if i := slices.IndexFunc(marks, func(x watchlist.Mark) bool { return isSameSubject(x, m) }); i >= 0 {
			marks[i] = m
		} else if len(marks) < watchlist.MaxMarks {
			marks = append(marks, m)
		}
		l.Record.Marks = marks
	}
}

func isSameSubject(a, b watchlist.Mark) bool {
	return a.IsOfMachine() == b.IsOfMachine() && watchlist.SameAccount(a.Subject, b.Subject)
}

// DropMarks takes the marks that pass a test off all records.
func (s Stop) DropMarks(test func(watchlist.Mark) bool) {
	for _, l := range s {
		if slices.ContainsFunc(l.Record.Marks, test) {
			l.Record.Marks = slices.DeleteFunc(slices.Clone(l.Record.Marks), test)
		}
	}
}

// shareMarks gives a record that has joined the stop the marks of the others.
func (s Stop) shareMarks() {
	if !s.Has(func(a *watchlist.Adjudication) bool { return !slices.Equal(a.Marks, s[0].Record.Marks) }) {
		return
	}
	var marks []watchlist.Mark
	for _, l := range s.SortByAge() {
		marks = addMissing(marks, l.Record.Marks, isSameSubject)
	}
	for _, l := range s {
		l.Record.Marks = marks[:min(len(marks), watchlist.MaxMarks)]
	}
}

// FindLastAct returns when an account last gave a verdict or took a measure on the stop, or 0.
func (s Stop) FindLastAct(account string) (at int64) {
	for _, l := range s {
		for _, v := range l.Record.Steps {
			if watchlist.SameAccount(v.By, account) {
				at = max(at, v.At)
			}
		}
		for _, m := range l.Record.FollowUps {
			if watchlist.SameAccount(m.By, account) {
				at = max(at, m.At)
			}
		}
	}
	return at
}

// RestsOnAccount reports whether a confirmation of an account counts on a record.
func RestsOnAccount(a *watchlist.Adjudication, account string) bool {
	isOfAccount := func(v watchlist.VerdictStep) bool { return watchlist.SameAccount(v.By, account) }
	return !isDismissed(a) && slices.ContainsFunc(a.Confirmations(), isOfAccount)
}

// FindAuthorsMark returns the mark on an account that has acted on a record, or the zero value.
func FindAuthorsMark(a *watchlist.Adjudication, account string) watchlist.Mark {
	return watchlist.FindOrZero(a.Marks, func(m watchlist.Mark) bool { return isSameSubject(m, watchlist.Mark{Subject: account}) })
}

// MayRestOnThief reports whether a record became a hit while a thief may have had its machine.
func MayRestOnThief(a *watchlist.Adjudication) bool {
	m := a.FindMark(watchlist.MarkStolenMachine)
	return a.Status == watchlist.VerdictConfirmed && m.At <= a.DecidedAt && a.DecidedAt <= m.ActedAt
}

// FindMarkToReport returns what another country's owner is told of a stolen machine, or the zero value.
func FindMarkToReport(a *watchlist.Adjudication) watchlist.Mark {
	m := cmp.Or(a.FindMark(watchlist.MarkStolenMachine), a.FindMark(watchlist.MarkLostMachine))
	return watchlist.Mark{Kind: m.Kind, At: m.At}
}

// DescribeMark words a mark. It names no person.
func DescribeMark(m watchlist.Mark) watchlist.Advice {
	machine := ""
	if m.Machine != "" {
		machine = " (" + m.Machine + ")"
	}
	switch {
	case m.Kind == watchlist.MarkStolenMachine:
		return texts.Get("mark.stolen_machine", machine, FormatMoment(m.At))
	case m.Kind == watchlist.MarkLostMachine:
		return texts.Get("mark.lost_machine", machine)
	case m.ActedAt < m.At:
		return texts.Get("mark.acted_before", FormatMoment(m.ActedAt), texts.Find("lost_right", m.Kind), FormatMoment(m.At))
	}
	return texts.Get("mark.acted_after", FormatMoment(m.ActedAt), texts.Find("lost_right", m.Kind), FormatMoment(m.At))
}
