package listfile

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
)

// The codes of the warnings about numbers and births that no search compares: one for each row, and one that counts them.
const (
	codeMentionUnread  = "mention_unread"
	codeMentionsUnread = "mentions_unread"
)

// textFields are the fields in whose cells a document's number or a birth may stand unread.
var textFields = slices.Concat(remarkFields, []roster.Field{
	roster.Offence, roster.Warnings, roster.Action, roster.Status, roster.Category, roster.BirthPlace, roster.DocumentType,
})

// unreadValues counts what a file holds and no search compares.
type unreadValues struct {
	count    int
	examples []string
}

// listFreeTexts returns the texts of a row that are stored without being compared.
func (l *List) listFreeTexts(row *roster.Row) []roster.Text {
	texts := slices.DeleteFunc(row.Texts(roster.Unused), func(text roster.Text) bool { return !l.kept[text.Column] })
	for _, field := range textFields {
		texts = append(texts, row.Texts(field)...)
	}
	return append(texts, row.Remarks...)
}

// warnOfMentions warns of each text with a document's number or a birth that the person does not have.
func (l *List) warnOfMentions(line int, person *watchlist.Entry, texts []roster.Text, today time.Time) {
	seen := map[string]bool{}
	for _, text := range texts {
		for _, m := range cell.FindMentions(text.Column, text.Value, today) {
			isOtherDate := m.Kind == cell.BirthDates && !m.IsLabelled && (len(person.Births) > 0 || l.isPublished())
			if isOtherDate || seen[m.Value] || m.IsAmong(person.Births, person.Documents, today) {
				continue
			}
			seen[m.Value] = true
			l.unread.count++
			if len(l.unread.examples) < maxExamples {
				example := fmt.Sprintf("%s (%s)", shorten(m.Value, maxExampleLength), text.Column)
				l.unread.examples = append(l.unread.examples, strings.TrimSuffix(example, " ()"))
			}
			l.warnOfCell(line, text.Column)
		}
	}
}

// warnOfNotes warns of the titles and footers that seem to describe a person.
func (l *List) warnOfNotes(notes []roster.Note, today time.Time) {
	for _, note := range notes {
		l.warnOfMentions(note.Line, &watchlist.Entry{}, []roster.Text{{Value: strings.Join(note.Cells, " ")}}, today)
	}
}

// warnOfCell adds the warning about an unread value, unless its cell has just had one.
func (l *List) warnOfCell(line int, column string) {
	for _, have := range slices.Backward(l.Warnings) {
		if have.Line != line {
			break
		}
		if have.Field == column && (have.Code == codeMentionUnread || have.Code == roster.CodeValueUnread) {
			return
		}
	}
	l.Warnings = append(l.Warnings, Problem{
		Line: line, Field: column, Code: codeMentionUnread,
		Detail: "this seems to hold a document number or a birth that is not compared: " +
			"if it is the wanted person's, put it in its own column",
	})
}

// countMentions adds the warning that counts the unread values of the whole file. The console shows what follows the colon.
func (l *List) countMentions() {
	if l.unread.count > 0 {
		l.Warnings = append(l.Warnings, Problem{Code: codeMentionsUnread, Detail: fmt.Sprintf(
			"values that look like a document number or a birth are not compared (%d in all), such as: %s",
			l.unread.count, strings.Join(l.unread.examples, ", "))})
	}
}
