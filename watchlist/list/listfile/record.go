package listfile

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/country"
	"vigie/watchlist/docnum"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// Record is one entry to be written, as read from one line.
type Record struct {
	// Line is the line of the input where the record begins, from 1.
	Line int
	// Entry has everything but Origin and Faces. It has an ID when it updates an entry (see List.Link) or comes from an
	// export, and a Revision only in the second case.
	Entry watchlist.Entry
	// Assessment is the justification for a later review or end date.
	Assessment string
	// Photos are the names of photo files; PhotoIndex.Resolve replaces them by the files' paths.
	Photos []string
	// Pictures are the photos that the file itself holds.
	Pictures [][]byte

	// StatesDescription is set for the row of an export in which an empty detail of Entry.Description clears the stored one.
	StatesDescription bool
	// FormerIDs are earlier ids of the entry's Source.
	FormerIDs []string
	// Warnings are about values that were read but are doubtful.
	Warnings []Problem

	// Update is set when the record changes only some fields of the entry with its ID; see List.ApplyMatches.
	Update *PartialUpdate
	// Review is set for the row of a review sheet. Of Entry, only ID and Revision then count.
	Review *Review
}

// Problem is one thing that is wrong in one line of the input.
type Problem struct {
	// Line is 0 for what concerns the whole file.
	Line int `json:"line"`
	// Field is the column, or a JSON pointer into the entry.
	Field string `json:"field,omitempty"`
	// Code names the cause for programs and translations, where it has a name.
	Code   string `json:"code,omitempty"`
	Detail string `json:"detail"`
}

// Error implements error as "line N: field: detail".
func (p Problem) Error() string {
	return roster.Problem{Line: p.Line, Column: p.Field, Detail: p.Detail}.Error()
}

// EntryIDPattern finds the ids of entries in a detail, for which people are shown the names.
var EntryIDPattern = lazyregexp.New(`\b[A-Z]{1,3}-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b`)

// placeholder stands for the id that the node will give, so that the entry's own
// rules can be checked before anything is sent.
const placeholder = "00000000-0000-7000-8000-000000000000"

// Check applies the rules of the watchlist to the record. now is the time of the
// check: an entry that is already over is refused, since it would never match.
func (r *Record) Check(now time.Time) []Problem {
	return append(r.checkRules(now), r.findImplausible(now)...)
}

// checkRules is Check without the search for values that are allowed but can't be meant.
func (r *Record) checkRules(now time.Time) []Problem {
	var out []Problem
	e := r.Entry
	e.Origin = watchlist.Origin{Country: "XXX", Authority: "import"}
	e.ID = watchlist.NewEntryID(e.Origin.Country, placeholder)
	e.Person = "" // Only the node can check a link.
	if !r.Entry.ID.Valid() && e.IsOwnerUnknown() {
		e.Objects = nil // A row with a plate and no name has more likely lost its name.
	}
	if len(e.Names) == 0 && len(e.Documents) == 0 && r.CountPhotos() > 0 {
		// The photos will identify the person, so a placeholder satisfies the rule on identity.
		e.Documents = []watchlist.Document{{Type: "other", Number: "0"}}
	}
	if err := e.Validate(); err != nil {
		fields, ok := err.(watchlist.ValidationError)
		if !ok {
			return []Problem{{Line: r.Line, Detail: err.Error()}}
		}
		for _, f := range fields {
			out = append(out, Problem{Line: r.Line, Field: f.Pointer, Code: f.Code, Detail: f.Detail})
		}
	}
	if e.ExpiresAt > 0 && e.ExpiresAt <= now.UnixMilli() {
		out = append(out, Problem{Line: r.Line, Field: "/expires_at", Detail: "the end date has passed: the entry could never match"})
	}
	if r.CountPhotos() > watchlist.MaxFaces {
		out = append(out, Problem{Line: r.Line, Field: "photos", Detail: fmt.Sprintf("at most %d photos", watchlist.MaxFaces)})
	}
	return out
}

// CountPhotos counts the photo files and the pictures.
func (r *Record) CountPhotos() int { return len(r.Photos) + len(r.Pictures) }

// keepBirthPlace notes a place of birth among the facts when there is no date, since a birth needs one.
func (r *Record) keepBirthPlace(place string) {
	if e := &r.Entry; place != "" && len(e.Births) == 0 {
		e.Facts = strings.TrimSpace(e.Facts + "\nLieu de naissance : " + place)
	}
}

// deriveFields sets the fields that follow from others.
func (r *Record) deriveFields() {
	e := &r.Entry
	e.Status = cmp.Or(e.Status, watchlist.StatusActive)
	deriveNames(e)
	e.Parents.Father, e.Parents.Mother = watchlist.DropHidden(e.Parents.Father), watchlist.DropHidden(e.Parents.Mother)
	for _, d := range watchlist.Details {
		if d.IsLine {
			*d.Of(e) = watchlist.DropHidden(*d.Of(e))
		}
	}
	for i := range e.Documents {
		e.Documents[i].Number = docnum.Digits(e.Documents[i].Number)
	}
	e.ReviewBy = cmp.Or(e.ReviewBy, e.ExpiresAt)
}

// deriveNames gives each name its kind and its full form, without the invisible characters that come with pasted text.
func deriveNames(e *watchlist.Entry) {
	for i := range e.Names {
		n := &e.Names[i]
		n.Full, n.Given, n.Surname = watchlist.DropHidden(n.Full), watchlist.DropHidden(n.Given), watchlist.DropHidden(n.Surname)
		if n.Kind == "" {
			n.Kind = watchlist.NameAlias
			if i == 0 {
				n.Kind = watchlist.NamePrimary
			}
		}
		n.Full = cmp.Or(n.Full, strings.TrimSpace(n.Given+" "+n.Surname))
	}
}

// findImplausible lists values that are well-formed but can't be meant.
func (r *Record) findImplausible(now time.Time) (out []Problem) {
	add := func(pointer, detail string) { out = append(out, Problem{Line: r.Line, Field: pointer, Detail: detail}) }
	e := &r.Entry
	issued := time.UnixMilli(e.Issued).UTC().Year()
	for i, n := range e.Names {
		switch at := fmt.Sprintf("/names/%d/full", i); {
		case sheet.Misread(n.Full):
			add(at, wrongEncoding)
		case strings.Contains(n.Full, "\n"):
			add(at, "a name is one line: put others into names of their own, in a mapping by split")
		}
	}
	if sheet.Misread(e.Parents.Father) {
		add("/parents/father", wrongEncoding)
	}
	if sheet.Misread(e.Parents.Mother) {
		add("/parents/mother", wrongEncoding)
	}
	for _, d := range watchlist.Details {
		if sheet.Misread(*d.Of(e)) {
			add("/"+d.Key, wrongEncoding)
		}
	}
	for i, b := range e.Births {
		if sheet.Misread(b.Place) {
			add(fmt.Sprintf("/births/%d/place", i), wrongEncoding)
		}
		at := fmt.Sprintf("/births/%d/date", i)
		if e.Issued > 0 && b.From.Year > issued {
			add(at, "the date of birth lies after the date of issue: write years with four digits")
		} else if fault := cell.CheckBirth(b, now); fault != nil {
			out = append(out, Problem{Line: r.Line, Field: at, Code: fault.Code, Detail: fault.Detail})
		}
	}
	for i, d := range e.Documents {
		if several, err := cell.Documents(d.Number); err != nil && err != cell.ErrNoNumber && !e.Source.IsPublic() {
			add(fmt.Sprintf("/documents/%d/number", i), err.Detail)
		} else if len(several) > 1 {
			add(fmt.Sprintf("/documents/%d/number", i), "two document numbers stand in one: give each a document of its own")
		}
		if d.Issuer.Valid() && d.Issuer != "" && !country.Assigned(d.Issuer) {
			add(fmt.Sprintf("/documents/%d/issuer", i), noCountry)
		}
	}
	for i, c := range e.Nationalities {
		if c.Valid() && !country.Assigned(c) {
			add(fmt.Sprintf("/nationalities/%d", i), noCountry)
		}
	}
	for i, c := range e.ReleasableTo {
		if c.Valid() && !country.Assigned(c) {
			add(fmt.Sprintf("/releasable_to/%d", i), noCountry)
		}
	}
	return out
}

const (
	wrongEncoding = "its letters were changed by a wrong encoding, the mapping's or that of a program before: " +
		"save the list as UTF-8 from its source"
	noCountry = "neither ISO 3166-1 alpha-3 nor ICAO Doc 9303 has this code"
)
