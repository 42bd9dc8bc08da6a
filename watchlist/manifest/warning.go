package manifest

import (
	"slices"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// Warning is something that the officer should know about a person or a file.
type Warning struct {
	// Code is one of the Code constants, or the table reader's code for a sheet or a column.
	Code string
	// Field is one of the Field constants, or "" when the warning is not about one value.
	Field string
	// Line is the line of the file, from 1, or 0 when the warning is about no line.
	Line   int
	Advice watchlist.Advice
}

// The codes of warnings.
const (
	CodeUnreadableValue   = "unreadable_value"
	CodeUnreadableSegment = "unreadable_segment"
	CodeDoubtfulValue     = "doubtful_value"
	CodeDoubtfulRow       = "doubtful_row"
	CodeDateOrder         = "date_order"
	CodeLinesSkipped      = "lines_skipped"
	CodeDamagedName       = "damaged_name"
	CodeNoName            = "no_name"
	CodeNothingToSearch   = "nothing_to_search"
	CodeTooManyDocuments  = "too_many_documents"
	CodePersonCount       = "person_count"
	CodeSegmentCount      = "segment_count"
	CodeCutShort          = "cut_short"
	CodePartsMissing      = "parts_missing"
	CodeColumnUnread      = "column_unread"
)

// The fields that a warning can be about.
const (
	FieldName         = "name"
	FieldBirth        = "birth"
	FieldBirthPlace   = "birth_place"
	FieldSex          = "sex"
	FieldNationality  = "nationality"
	FieldDocument     = "document"
	FieldDocumentType = "document_type"
	FieldIssuer       = "issuer"
	FieldExpiry       = "expiry"
)

// mayHideLead reports whether a person's warning is about a loss that can keep a listed person from being found.
func (w Warning) mayHideLead() bool {
	switch w.Code {
	case CodeUnreadableValue, CodeDateOrder:
		return w.Field == FieldName || w.Field == FieldBirth || w.Field == FieldDocument
	case CodeColumnUnread, CodeUnreadableSegment, CodeCutShort, CodeDoubtfulRow, CodeDamagedName, CodeNoName, CodeTooManyDocuments:
		return true
	}
	return false
}

// appendWarning adds a warning unless the list has it already or is full.
func appendWarning(list []Warning, w Warning) []Warning {
	if len(list) >= MaxWarnings || slices.Contains(list, w) {
		return list
	}
	return append(list, w)
}

// warnOfField returns a warning whose advice begins with the name of a field.
func warnOfField(code, field string, line int, advice watchlist.Advice) Warning {
	return Warning{code, field, line, texts.Get("manifest.about_field", texts.Find("manifest_field", field), advice)}
}

func warnUnreadable(field string, line int) Warning {
	return warnOfField(CodeUnreadableValue, field, line, texts.Get("manifest.unreadable"))
}

func warnDoubtful(field string, line int) Warning {
	return warnOfField(CodeDoubtfulValue, field, line, texts.Get("manifest.doubtful"))
}

func warnControls(field string, line int) Warning {
	return warnOfField(CodeDoubtfulValue, field, line, texts.Get("manifest.controls"))
}

func warnDateOrder(field string, line int) Warning {
	return warnOfField(CodeDateOrder, field, line, texts.Get("manifest.date_order"))
}

func warnColumnUnread(field, column string, line int) Warning {
	return warnOfField(CodeColumnUnread, field, line, texts.Get("manifest.column_unread", column))
}

func warnUnreadableZone(line int) Warning {
	return warnOfField(CodeUnreadableValue, FieldName, line, texts.Get("manifest.unreadable_zone"))
}

func warnDamagedSegment(line int) Warning {
	return Warning{CodeUnreadableSegment, "", line, texts.Get("manifest.damaged_segment", line)}
}

func warnDoubtfulRow(line int) Warning {
	return Warning{CodeDoubtfulRow, "", line, texts.Get("manifest.doubtful_row")}
}

func warnSeveralPersons(line int) Warning {
	return Warning{CodeDoubtfulRow, "", line, texts.Get("manifest.several_persons")}
}

func warnReplaced(line int) Warning {
	return Warning{CodeDoubtfulRow, "", line, texts.Get("manifest.replaced")}
}

func warnStruck(line int) Warning {
	return Warning{CodeDoubtfulRow, "", line, texts.Get("manifest.struck")}
}

func warnHalfName(line int) Warning {
	return warnOfField(CodeNoName, FieldName, line, texts.Get("manifest.half_name"))
}

func warnLinesSkipped(lines string) Warning {
	return Warning{CodeLinesSkipped, "", 0, texts.Get("manifest.lines_skipped", lines)}
}

// WarnUnusableName is the warning for a name that was read, and that the matcher can't compare.
func WarnUnusableName(line int) Warning {
	return Warning{CodeUnreadableValue, FieldName, line, texts.Get("manifest.unusable_name")}
}

// WarnNothingToSearch is the warning for a person who has neither a name nor a document.
func WarnNothingToSearch(line int) Warning {
	return Warning{CodeNothingToSearch, "", line, texts.Get("manifest.nothing_to_search")}
}

func warnNoName(line int) Warning {
	return Warning{CodeNoName, FieldName, line, texts.Get("manifest.no_name")}
}

func warnDamagedName(line int) Warning {
	return Warning{CodeDamagedName, FieldName, line, texts.Get("manifest.damaged_name")}
}

func warnGarbledName(line int) Warning {
	return warnOfField(CodeDamagedName, FieldName, line, texts.Get("manifest.garbled_name"))
}

func warnTooManyDocuments(line int) Warning {
	return Warning{CodeTooManyDocuments, FieldDocument, line, texts.Get("manifest.too_many_documents", MaxDocuments)}
}

func warnUnreadableSegment(line int) Warning {
	return Warning{CodeUnreadableSegment, "", line, texts.Get("manifest.unreadable_segment", line)}
}

func warnPersonCount(declared, found, line int) Warning {
	return Warning{CodePersonCount, "", line, texts.Get("manifest.person_count", declared, found)}
}

func warnSegmentCount(declared, found, line int) Warning {
	return Warning{CodeSegmentCount, "", line, texts.Get("manifest.segment_count", declared, found)}
}

func warnCutShort(line int) Warning {
	return Warning{CodeCutShort, "", line, texts.Get("manifest.cut_short")}
}

func warnPartsMissing() Warning {
	return Warning{CodePartsMissing, "", 0, texts.Get("manifest.parts_missing")}
}
