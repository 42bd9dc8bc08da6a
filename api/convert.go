package api

import (
	"strconv"
	"strings"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/country"
	"vigie/watchlist/docnum"
)

// The conversions list every field one by one: a field added to the domain
// doesn't reach the wire by accident.

// mapAll converts every element of a slice. It returns an empty slice for nil, so that JSON has [].
func mapAll[A, B any](in []A, f func(A) B) []B {
	out := make([]B, len(in))
	for i := range in {
		out[i] = f(in[i])
	}
	return out
}

// mapOrNil converts every element of a slice. It returns nil for an empty slice, so that answers leave the field out.
func mapOrNil[A, B any](in []A, f func(A) B) []B {
	if len(in) == 0 {
		return nil
	}
	return mapAll(in, f)
}

// cast converts between string types.
func cast[B, A ~string](a A) B { return B(string(a)) }

// castAll converts a slice between string types. It returns nil for an empty slice.
func castAll[B, A ~string](in []A) []B { return mapOrNil(in, cast[B, A]) }

func nameOut(n watchlist.Name) gen.Name {
	return gen.Name{Kind: gen.NameKind(n.Kind), Script: gen.Script(n.Script), Full: n.Full, Surname: n.Surname, Given: n.Given}
}

func nameIn(n gen.Name) watchlist.Name {
	return watchlist.Name{
		Kind: watchlist.NameKind(n.Kind), Script: watchlist.Script(n.Script),
		Full: strings.TrimSpace(n.Full), Surname: strings.TrimSpace(n.Surname), Given: strings.TrimSpace(n.Given),
	}
}

// birthOut converts a date and place of birth.
func birthOut(b watchlist.Birth) gen.Birth {
	return gen.Birth{Date: b.From.String(), To: b.To.String(), Place: b.Place}
}

func documentOut(d watchlist.Document) gen.Document {
	return gen.Document{
		Type: gen.DocumentType(d.Type), Number: d.Number, Issuer: string(d.Issuer),
		Expiry: d.Expiry.String(), Status: gen.DocumentStatus(d.Status),
	}
}

// boxOut converts the box around a face.
func boxOut(b watchlist.Box) gen.Box {
	return gen.Box{Left: b.Left, Top: b.Top, Right: b.Right, Bottom: b.Bottom}
}

// boxesOut converts the boxes around faces.
func boxesOut(in []watchlist.Box) []gen.Box { return mapOrNil(in, boxOut) }

// boxIn converts the box that a client picked. It returns nil for the zero box.
func boxIn(b gen.Box) *watchlist.Box {
	if b == (gen.Box{}) {
		return nil
	}
	return &watchlist.Box{Left: b.Left, Top: b.Top, Right: b.Right, Bottom: b.Bottom}
}

// qualityOut converts the measured quality of a face, with advice.
func qualityOut(q watchlist.FaceQuality) gen.FaceQuality {
	out := gen.FaceQuality{
		InterEyePx: finite(q.InterEye), Sharpness: finite(q.Sharpness), Dark: finite(q.Dark), Bright: finite(q.Bright),
		Flags: q.Flags, Measures: q.Measures,
		Components: mapOrNil(q.Components, func(c watchlist.QualityComponent) gen.QualityComponent {
			return gen.QualityComponent{Name: c.Name, Value: finite(c.Value), Score: c.Score}
		}),
	}
	if a, ok := q.Advice(); ok {
		out.Advice = adviceOut(a)
	}
	return out
}

// adviceOut converts advice in three languages.
func adviceOut(a watchlist.Advice) gen.Advice {
	return gen.Advice{Fr: a.French, En: a.English, Pt: a.Portuguese}
}

// measuredOut converts the measure for which a photo was refused.
func measuredOut(m watchlist.FaceMeasure) gen.FaceMeasure {
	return gen.FaceMeasure{Component: m.Component, Value: finite(m.Value), Limit: finite(m.Limit)}
}

// faceOut converts a face of an entry whose review is due at reviewBy.
func faceOut(f watchlist.Face, reviewBy int64) gen.Face {
	return gen.Face{
		Id: f.ID, Model: f.Model, Quality: qualityOut(f.Quality), HasPhoto: f.Photo != "",
		AddedAt: optionalTime(f.AddedAt), ReplaceBy: optionalTime(f.ReplaceBy(reviewBy)),
	}
}

// stampOut converts the stamp that says which state of the list an answer saw.
func stampOut(s watchlist.ListStamp) gen.Stamp {
	return gen.Stamp{
		Node: string(s.Node), AppliedIndex: int64(s.AppliedIndex), StateHash: s.StateHash,
		AgeMs: s.AgeMillis, Connected: s.Connected, Diverged: s.Diverged, Entries: s.Entries,
		Partners: mapOrNil(s.Partners, partnerAgeOut), Provisional: s.Provisional,
	}
}

// originOut converts the owner of a record.
func originOut(o watchlist.Origin) gen.Origin {
	return gen.Origin{Country: string(o.Country), Authority: o.Authority}
}

// entryOut converts a whole entry, with the status that it has at now.
func entryOut(e *watchlist.Entry, now time.Time) gen.Entry {
	return gen.Entry{
		Id: string(e.ID), Origin: originOut(e.Origin),
		Category: gen.Category(e.Category), Action: gen.Action(e.Action),
		Status: gen.EntryStatus(e.EffectiveStatus(now.UnixMilli())), Revision: int64(e.Revision),
		Names: mapAll(e.Names, nameOut), Births: mapOrNil(e.Births, birthOut), Sex: gen.Sex(e.Sex),
		Nationalities: castAll[gen.Country](e.Nationalities), Documents: mapOrNil(e.Documents, documentOut),
		Faces: mapAll(e.Faces, func(f watchlist.Face) gen.Face { return faceOut(f, e.ReviewBy) }), Facts: e.Facts, Assessments: e.Assessments,
		LegalBasis: e.LegalBasis, Offence: e.Offence, CaseReference: e.CaseReference,
		Issued: timeAt(e.Issued), ReviewBy: timeAt(e.ReviewBy), ExpiresAt: timeAt(e.ExpiresAt),
		ReleasableTo: castAll[gen.Country](e.ReleasableTo), Caveats: e.Caveats, Specimen: e.Specimen,
		CreatedAt: timeAt(e.CreatedAt), UpdatedAt: timeAt(e.UpdatedAt), WithdrawnReason: e.WithdrawnReason,
		DistinctFrom: mapOrNil(e.Distinct, distinctionOut), Extensions: mapOrNil(e.Extensions, extensionOut), AlertOverride: overrideOut(e),
		Parents: parentsOut(e.Parents), Warnings: castAll[gen.SafetyWarning](e.Warnings), Contact: e.Contact,
		Source: sourceOut(e.Source),
	}
}

func distinctionOut(d watchlist.Distinction) gen.Distinction {
	return gen.Distinction{Entry: string(d.Entry), Reason: d.Reason}
}

func distinctionIn(d gen.Distinction) watchlist.Distinction {
	return watchlist.Distinction{Entry: watchlist.EntryID(d.Entry), Reason: d.Reason}
}

func extensionOut(x watchlist.Extension) gen.Extension {
	return gen.Extension{At: timeAt(x.At), By: x.By, ReviewBy: timeAt(x.ReviewBy), ExpiresAt: timeAt(x.ExpiresAt), Assessment: x.Assessment}
}

// summaryOut converts what a list shows of an entry.
func summaryOut(e *watchlist.Entry, now time.Time) gen.EntrySummary {
	return gen.EntrySummary{
		Id: string(e.ID), Origin: originOut(e.Origin), Category: gen.Category(e.Category), Action: gen.Action(e.Action),
		Status: gen.EntryStatus(e.EffectiveStatus(now.UnixMilli())), Revision: int64(e.Revision),
		Names: mapAll(e.Names, nameOut), Births: mapOrNil(e.Births, birthOut), Faces: len(e.Faces), Specimen: e.Specimen,
		ReviewBy: timeAt(e.ReviewBy), ExpiresAt: timeAt(e.ExpiresAt), UpdatedAt: timeAt(e.UpdatedAt),
		Extensions: len(e.Extensions),
	}
}

// editableOut converts the part of an entry that a client can edit.
func editableOut(e *watchlist.Entry) gen.EntryInput {
	return gen.EntryInput{
		Category: gen.Category(e.Category), Action: gen.Action(e.Action), Status: gen.EntryInputStatus(e.Status),
		Names: mapOrNil(e.Names, nameOut), Births: mapOrNil(e.Births, birthOut), Sex: gen.Sex(e.Sex),
		Nationalities: castAll[gen.Country](e.Nationalities), Documents: mapOrNil(e.Documents, documentOut),
		Facts: e.Facts, Assessments: e.Assessments,
		LegalBasis: e.LegalBasis, Offence: e.Offence, CaseReference: e.CaseReference,
		Issued: timeAt(e.Issued), ReviewBy: timeAt(e.ReviewBy), ExpiresAt: timeAt(e.ExpiresAt),
		ReleasableTo: castAll[gen.Country](e.ReleasableTo), Caveats: e.Caveats, Specimen: e.Specimen,
		DistinctFrom: mapOrNil(e.Distinct, distinctionOut),
		Parents:      parentsOut(e.Parents), Warnings: castAll[gen.SafetyWarning](e.Warnings), Contact: e.Contact,
	}
}

// applyInput writes a client's fields over e, and leaves id, origin, faces and
// stamps alone. It returns a watchlist.ValidationError for dates that aren't in
// the calendar and for new control characters; the other rules are Entry.Validate's.
func applyInput(e *watchlist.Entry, in *gen.EntryInput) error {
	if err := checkTexts("", in, e); err != nil {
		return err
	}
	var errs watchlist.ValidationError
	e.Category, e.Action = watchlist.Category(in.Category), watchlist.Action(in.Action)
	if in.Status != "" {
		e.Status = watchlist.Status(in.Status)
	}
	e.Names = mapOrNil(in.Names, nameIn)
	e.Births = nil
	for i, b := range in.Births {
		e.Births = append(e.Births, birthIn(b.Date, b.To, b.Place, "/births/"+strconv.Itoa(i), &errs))
	}
	e.Sex = watchlist.Sex(in.Sex)
	e.Nationalities = countriesIn(in.Nationalities, "/nationalities", &errs)
	e.Documents = nil
	for i, d := range in.Documents {
		e.Documents = append(e.Documents, documentIn(d, "/documents/"+strconv.Itoa(i), &errs))
	}
	e.Facts, e.Assessments = in.Facts, in.Assessments
	e.LegalBasis, e.Offence, e.CaseReference = in.LegalBasis, in.Offence, in.CaseReference
	e.Issued, e.ReviewBy, e.ExpiresAt = in.Issued.UnixMilli(), in.ReviewBy.UnixMilli(), in.ExpiresAt.UnixMilli()
	for i, b := range e.Births {
		if b.From.Year > in.Issued.UTC().Year() {
			errs = append(errs, watchlist.FieldError{Pointer: "/births/" + strconv.Itoa(i) + "/date", Code: "out_of_range", Detail: "the date of birth must not lie after the date of issue"})
		}
	}
	e.ReleasableTo = countriesIn(in.ReleasableTo, "/releasable_to", &errs)
	e.Caveats = append([]string(nil), in.Caveats...)
	e.Specimen = in.Specimen
	e.Parents = parentsIn(in.Parents)
	e.Warnings, e.Contact = castAll[watchlist.SafetyWarning](in.Warnings), strings.TrimSpace(in.Contact)
	e.Distinct = mapOrNil(in.DistinctFrom, distinctionIn)
	if len(errs) > 0 {
		return errs
	}
	return nil
}

// parentsOut converts the names of a person's parents.
func parentsOut(p watchlist.Parents) gen.Parents {
	return gen.Parents{Father: p.Father, Mother: p.Mother}
}

// parentsIn converts and trims the names of a person's parents.
func parentsIn(p gen.Parents) watchlist.Parents {
	return watchlist.Parents{Father: strings.TrimSpace(p.Father), Mother: strings.TrimSpace(p.Mother)}
}

// birthIn converts a date, or range of dates, and a place of birth. It adds faults under pointer to errs.
func birthIn(date, to, place, pointer string, errs *watchlist.ValidationError) watchlist.Birth {
	return watchlist.Birth{From: dateIn(date, pointer+"/date", errs), To: dateIn(to, pointer+"/to", errs), Place: place}
}

func documentIn(d gen.Document, pointer string, errs *watchlist.ValidationError) watchlist.Document {
	return watchlist.Document{
		Type: string(d.Type), Number: numberIn(d.Number), Issuer: countryIn(d.Issuer, pointer+"/issuer", errs),
		Expiry: dateIn(d.Expiry, pointer+"/expiry", errs), Status: watchlist.DocumentStatus(d.Status),
	}
}

// numberIn returns a document number as it is stored.
func numberIn(s string) string { return docnum.Digits(strings.TrimSpace(s)) }

// countryIn converts a country's code. It adds a fault to errs for a code that no state or organisation has, which would differ
// from every country.
func countryIn(code, pointer string, errs *watchlist.ValidationError) watchlist.Country {
	c := watchlist.Country(code)
	if c != "" && !country.Assigned(c) {
		*errs = append(*errs, watchlist.FieldError{Pointer: pointer, Code: "unknown_country", Detail: "neither ISO 3166-1 nor ICAO Doc 9303 has this code"})
	}
	return c
}

// countriesIn is CountryIn for a list.
func countriesIn(in []gen.Country, pointer string, errs *watchlist.ValidationError) []watchlist.Country {
	var out []watchlist.Country
	for i, c := range in {
		out = append(out, countryIn(c, pointer+"/"+strconv.Itoa(i), errs))
	}
	return out
}

// dateIn converts a date that may lack day and month. It adds a fault to errs if the calendar has no such date.
func dateIn(s, pointer string, errs *watchlist.ValidationError) watchlist.PartialDate {
	d, err := watchlist.ParsePartialDate(s)
	if err != nil {
		*errs = append(*errs, watchlist.FieldError{Pointer: pointer, Code: "malformed", Detail: "no such date in the calendar, or outside 1850 to 2150"})
	}
	return d
}
