package exportfile

import (
	"fmt"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/list/field"
)

// Line is one entry of an export. Its JSON form is a line of the format JSONLines.
type Line struct {
	// ID and Revision say which version of which entry was exported. A line that somebody has added has neither.
	ID       watchlist.EntryID `json:"vigie_id"`
	Revision uint64            `json:"vigie_revision"`

	Status        watchlist.Status     `json:"status"`
	Category      watchlist.Category   `json:"category"`
	Action        watchlist.Action     `json:"action"`
	Names         []watchlist.Name     `json:"names,omitempty"`
	Births        []watchlist.Birth    `json:"births,omitempty"`
	Sex           watchlist.Sex        `json:"sex,omitempty"`
	Nationalities []watchlist.Country  `json:"nationalities,omitempty"`
	Parents       watchlist.Parents    `json:"parents,omitzero"`
	Documents     []watchlist.Document `json:"documents,omitempty"`
	// Objects is nil for a line that says nothing of them, as in an older export.
	Objects []watchlist.Object `json:"objects,omitempty"`

	LegalBasis    string `json:"legal_basis"`
	Offence       string `json:"offence"`
	CaseReference string `json:"case_reference"`
	// The dates are RFC 3339 instants. A table has the day alone where that says the same.
	Issued    string `json:"issued"`
	ReviewBy  string `json:"review_by"`
	ExpiresAt string `json:"expires_at"`

	Facts           string                    `json:"facts,omitempty"`
	Assessments     string                    `json:"assessments,omitempty"`
	Warnings        []watchlist.SafetyWarning `json:"warnings,omitempty"`
	Contact         string                    `json:"contact,omitempty"`
	Caveats         []string                  `json:"caveats,omitempty"`
	ReleasableTo    []watchlist.Country       `json:"releasable_to,omitempty"`
	Specimen        bool                      `json:"specimen,omitempty"`
	Distinct        []watchlist.Distinction   `json:"distinct_from,omitempty"`
	Person          watchlist.EntryID         `json:"same_person_as,omitempty"`
	Source          watchlist.Source          `json:"source,omitzero"`
	WithdrawnReason string                    `json:"withdrawn_reason,omitempty"`
	End             watchlist.AlertEnd        `json:"end,omitzero"`
	watchlist.Description
	// ExtensionAssessment is empty in an export. Whoever postpones the review or the end gives the grounds here.
	ExtensionAssessment string `json:"extension_assessment,omitempty"`
	// Photos are the paths of the photos in the archive.
	Photos []string `json:"photos,omitempty"`
}

// newLine returns the line of an entry, with the status that it has at now.
func newLine(e *watchlist.Entry, now time.Time) *Line {
	l := toLine(&field.Record{Entry: *e})
	l.Status = e.EffectiveStatus(now.UnixMilli())
	l.Issued, l.ReviewBy, l.ExpiresAt = formatInstant(e.Issued), formatInstant(e.ReviewBy), formatInstant(e.ExpiresAt)
	return l
}

func (l *Line) toRecord() *field.Record {
	return &field.Record{Entry: l.Entry(), IssuedText: l.Issued, ReviewByText: l.ReviewBy, ExpiresAtText: l.ExpiresAt, Photos: l.Photos}
}

func toLine(e *field.Record) *Line {
	return &Line{
		ID: e.ID, Revision: e.Revision, Status: e.Status, Category: e.Category, Action: e.Action,
		Names: e.Names, Births: e.Births, Sex: e.Sex, Nationalities: e.Nationalities, Parents: e.Parents, Documents: e.Documents,
		LegalBasis: e.LegalBasis, Offence: e.Offence, CaseReference: e.CaseReference,
		Issued: e.IssuedText, ReviewBy: e.ReviewByText, ExpiresAt: e.ExpiresAtText,
		ExtensionAssessment: e.ExtensionAssessment, Photos: e.Photos, Objects: e.Objects,
		Facts: e.Facts, Assessments: e.Assessments, Warnings: e.Warnings, Contact: e.Contact, Caveats: e.Caveats,
		ReleasableTo: e.ReleasableTo, Specimen: e.Specimen, Distinct: e.Distinct, Source: e.Source, WithdrawnReason: e.WithdrawnReason,
		End: e.End, Person: e.Person, Description: e.Description,
	}
}

func formatInstant(millis int64) string { return time.UnixMilli(millis).UTC().Format(time.RFC3339Nano) }

// Entry returns the line's entry without its three dates, which the caller reads.
func (l *Line) Entry() watchlist.Entry {
	return watchlist.Entry{
		ID: l.ID, Revision: l.Revision, Status: l.Status, Category: l.Category, Action: l.Action,
		Names: l.Names, Births: l.Births, Sex: l.Sex, Nationalities: l.Nationalities, Parents: l.Parents, Documents: l.Documents,
		LegalBasis: l.LegalBasis, Offence: l.Offence, CaseReference: l.CaseReference, Objects: l.Objects,
		Facts: l.Facts, Assessments: l.Assessments, Warnings: l.Warnings, Contact: l.Contact, Caveats: l.Caveats,
		ReleasableTo: l.ReleasableTo, Specimen: l.Specimen, Distinct: l.Distinct, Source: l.Source, WithdrawnReason: l.WithdrawnReason,
		End: l.End, Person: l.Person, Description: l.Description,
	}
}

// Row is a line as it was read: either the Line, or the Err that keeps it from being read.
type Row struct {
	// Number is the line of the file, from 1.
	Number int
	Line   *Line
	Err    *FieldError
	// Pictures are those that somebody has put into a workbook's row.
	Pictures [][]byte
}

// FieldError says what is wrong with a field of a line. Field is "" if it concerns the whole line.
type FieldError struct {
	Field string
	Cause error
}

// Error implements error.
func (e *FieldError) Error() string { return fmt.Sprintf("%s: %v", e.Field, e.Cause) }
