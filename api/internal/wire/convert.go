package wire

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/country"
	"vigie/watchlist/docnum"
	"vigie/watchlist/sharing"
)

// Map converts every element of a slice. It returns an empty slice for nil, so that JSON has [].
func Map[A, B any](in []A, f func(A) B) []B {
	out := make([]B, len(in))
	for i := range in {
		out[i] = f(in[i])
	}
	return out
}

// Cast converts between string types.
func Cast[B, A ~string](a A) B { return B(string(a)) }

// CastAll converts a slice between string types. It returns nil for an empty slice.
func CastAll[B, A ~string](in []A) []B { return watchlist.Map(in, Cast[B, A]) }

func nameOut(n watchlist.Name) client.Name {
	return client.Name{Kind: client.NameKind(n.Kind), Script: client.Script(n.Script), Full: n.Full, Surname: n.Surname, Given: n.Given}
}

// BirthOut converts a date and place of birth.
func BirthOut(b watchlist.Birth) client.Birth {
	return client.Birth{Date: b.From.String(), To: b.To.String(), Place: b.Place}
}

func documentOut(d watchlist.Document) client.Document {
	return client.Document{
		Type: client.DocumentType(d.Type), Number: d.Number, Issuer: string(d.Issuer),
		Expiry: d.Expiry.String(), Status: client.DocumentStatus(d.Status),
	}
}

// BoxOut converts the box around a face.
func BoxOut(b watchlist.Box) client.Box {
	return client.Box{Left: b.Left, Top: b.Top, Right: b.Right, Bottom: b.Bottom}
}

// BoxesOut converts the boxes around faces.
func BoxesOut(in []watchlist.Box) []client.Box { return watchlist.Map(in, BoxOut) }

// BoxIn converts the box that a client picked. It returns nil for the zero box.
func BoxIn(b client.Box) *watchlist.Box {
	if b == (client.Box{}) {
		return nil
	}
	return &watchlist.Box{Left: b.Left, Top: b.Top, Right: b.Right, Bottom: b.Bottom}
}

// QualityOut converts the measured quality of a face, with advice.
func QualityOut(q watchlist.FaceQuality) client.FaceQuality {
	out := client.FaceQuality{
		InterEyePx: Finite(q.InterEye), Sharpness: Finite(q.Sharpness), Dark: Finite(q.Dark), Bright: Finite(q.Bright),
		Flags: q.Flags, Measures: q.Measures,
		Components: watchlist.Map(q.Components, func(c watchlist.QualityComponent) client.QualityComponent {
			return client.QualityComponent{Name: c.Name, Value: Finite(c.Value), Score: c.Score}
		}),
	}
	if a, ok := q.Advice(); ok {
		out.Advice = AdviceOut(a)
	}
	return out
}

// AdviceOut converts advice in three languages.
func AdviceOut(a watchlist.Advice) client.Advice {
	return client.Advice{Fr: a.French, En: a.English, Pt: a.Portuguese}
}

// MeasuredOut converts the measure for which a photo was refused.
func MeasuredOut(m watchlist.FaceMeasure) client.FaceMeasure {
	return client.FaceMeasure{Component: m.Component, Value: Finite(m.Value), Limit: Finite(m.Limit)}
}

// OrderFaces returns an entry's faces as they are shown beside a traveller: mere pictures come last.
func OrderFaces(e *watchlist.Entry) []watchlist.Face {
	var portraits, pictures []watchlist.Face
	for _, f := range e.Faces {
		if f.IsPictureOnly() {
			pictures = append(pictures, f)
		} else {
			portraits = append(portraits, f)
		}
	}
	return append(portraits, pictures...)
}

// FaceOut converts a face of an entry whose review is due at reviewBy.
func FaceOut(f watchlist.Face, reviewBy int64) client.Face {
	quality := QualityOut(f.Quality)
	// The owner of a weak reference can seldom take it again, and reads what it is still good for.
	if advice, isLimited := watchlist.PhotoAdvice(f.Limitation()); isLimited {
		quality.Advice = AdviceOut(advice)
	}
	return client.Face{
		Id: f.ID, Model: f.Model, Quality: quality, HasPhoto: f.Photo != "",
		AddedAt: OptionalTime(f.AddedAt), ReplaceBy: OptionalTime(f.ReplaceBy(reviewBy)),
	}
}

// StampOut converts the stamp that says which state of the list an answer saw.
func StampOut(s watchlist.ListStamp) client.Stamp {
	return client.Stamp{
		Paused: CastAll[string](s.Paused),
		Node:   string(s.Node), AppliedIndex: int64(s.AppliedIndex), StateHash: s.StateHash,
		AgeMs: s.AgeMillis, Connected: s.Connected, Diverged: s.Diverged, Incomplete: s.Incomplete, Entries: s.Entries,
		Partners: watchlist.Map(s.Partners, partnerAgeOut), Provisional: s.Provisional, ClockDoubt: ClockDoubtOut(s.Clock),
	}
}

// OriginOut converts the owner of a record.
func OriginOut(o watchlist.Origin) client.Origin {
	return client.Origin{Country: string(o.Country), Authority: o.Authority}
}

// EntryOut converts a whole entry, with the status that it has at now.
func EntryOut(e *watchlist.Entry, now time.Time) client.Entry {
	return watchlist.WithDetails(client.Entry{
		Id: string(e.ID), Origin: OriginOut(e.Origin),
		Category: client.Category(e.Category), Action: client.Action(e.Action),
		Status: client.EntryStatus(e.EffectiveStatus(now.UnixMilli())), Revision: int64(e.Revision),
		Names: Map(e.Names, nameOut), Births: watchlist.Map(e.Births, BirthOut), Sex: client.Sex(e.Sex),
		Nationalities: CastAll[client.Country](e.Nationalities), Documents: watchlist.Map(e.Documents, documentOut),
		Faces:  Map(e.Faces, func(f watchlist.Face) client.Face { return FaceOut(f, e.ReviewBy) }),
		Issued: TimeAt(e.Issued), ReviewBy: TimeAt(e.ReviewBy), ExpiresAt: TimeAt(e.ExpiresAt),
		ReleasableTo: CastAll[client.Country](e.ReleasableTo), Caveats: e.Caveats, Specimen: e.Specimen, Minor: e.Minor(now.UnixMilli()),
		CreatedAt: TimeAt(e.CreatedAt), UpdatedAt: TimeAt(e.UpdatedAt), WithdrawnReason: e.WithdrawnReason,
		EndKind: client.EndKind(e.End.Kind), MergedInto: string(e.End.Into),
		DistinctFrom: watchlist.Map(e.Distinct, distinctionOut), Extensions: watchlist.Map(e.Extensions, extensionOut),
		AlertOverride: OverrideOut(e), Parents: ParentsOut(e.Parents), Warnings: CastAll[client.SafetyWarning](e.Warnings),
		Source: SourceOut(e.Source), Objects: watchlist.Map(e.Objects, objectOut), References: e.References,
	}, e)
}

func distinctionOut(d watchlist.Distinction) client.Distinction {
	return client.Distinction{Entry: string(d.Entry), Reason: d.Reason}
}

func extensionOut(x watchlist.Extension) client.Extension {
	return client.Extension{
		At: TimeAt(x.At), By: x.By, ReviewBy: TimeAt(x.ReviewBy), ExpiresAt: TimeAt(x.ExpiresAt), Assessment: x.Assessment,
	}
}

// SummaryOut converts what a list shows of an entry.
func SummaryOut(e *watchlist.Entry, now time.Time) client.EntrySummary {
	var objects []watchlist.Object
	if len(e.Names) == 0 {
		objects = e.Objects
	}
	return client.EntrySummary{
		Id: string(e.ID), Origin: OriginOut(e.Origin), Category: client.Category(e.Category), Action: client.Action(e.Action),
		Status: client.EntryStatus(e.EffectiveStatus(now.UnixMilli())), Revision: int64(e.Revision),
		Names: Map(e.Names, nameOut), Births: watchlist.Map(e.Births, BirthOut), Faces: e.CountEncodedFaces(), Specimen: e.Specimen,
		ReviewBy: TimeAt(e.ReviewBy), ExpiresAt: TimeAt(e.ExpiresAt), UpdatedAt: TimeAt(e.UpdatedAt),
		Extensions: len(e.Extensions), CaseReference: e.CaseReference, Objects: watchlist.Map(objects, objectOut),
	}
}

// EditableOut converts the part of an entry that a client can edit.
func EditableOut(e *watchlist.Entry) client.EntryInput {
	return watchlist.WithDetails(client.EntryInput{
		Category: client.Category(e.Category), Action: client.Action(e.Action), Status: client.EntryInputStatus(e.Status),
		Names: watchlist.Map(e.Names, nameOut), Births: watchlist.Map(e.Births, BirthOut), Sex: client.Sex(e.Sex),
		Nationalities: CastAll[client.Country](e.Nationalities), Documents: watchlist.Map(e.Documents, documentOut),
		Issued: TimeAt(e.Issued), ReviewBy: TimeAt(e.ReviewBy), ExpiresAt: TimeAt(e.ExpiresAt),
		ReleasableTo: CastAll[client.Country](e.ReleasableTo), Caveats: e.Caveats, Specimen: e.Specimen,
		DistinctFrom: watchlist.Map(e.Distinct, distinctionOut), Objects: editableObjectsOut(e.Objects), SamePersonAs: string(e.Person),
		Parents: ParentsOut(e.Parents), Warnings: CastAll[client.SafetyWarning](e.Warnings),
	}, e)
}

// ParentsOut converts the names of a person's parents.
func ParentsOut(p watchlist.Parents) client.Parents {
	return client.Parents{Father: p.Father, Mother: p.Mother}
}

// ParentsIn converts and trims the names of a person's parents.
func ParentsIn(p client.Parents) watchlist.Parents {
	return watchlist.Parents{Father: strings.TrimSpace(p.Father), Mother: strings.TrimSpace(p.Mother)}
}

// BirthIn converts a date, or range of dates, and a place of birth. It adds faults under pointer to errs.
func BirthIn(date, to, place, pointer string, errs *watchlist.ValidationError) watchlist.Birth {
	return watchlist.Birth{From: DateIn(date, pointer+"/date", errs), To: DateIn(to, pointer+"/to", errs), Place: place}
}

// NumberIn returns a document number as it is stored.
func NumberIn(s string) string { return docnum.Digits(strings.TrimSpace(s)) }

// CountryIn converts a country's code. It adds a fault to errs for a code that no state or organisation has, which would differ
// from every country.
func CountryIn(code, pointer string, errs *watchlist.ValidationError) watchlist.Country {
	c := watchlist.Country(code)
	if c != "" && !country.Assigned(c) {
		*errs = append(*errs,
			watchlist.FieldError{Pointer: pointer, Code: "unknown_country", Detail: "neither ISO 3166-1 nor ICAO Doc 9303 has this code"})
	}
	return c
}

// CountriesIn is CountryIn for a list.
func CountriesIn(in []client.Country, pointer string, errs *watchlist.ValidationError) []watchlist.Country {
	var out []watchlist.Country
	for i, c := range in {
		out = append(out, CountryIn(c, pointer+"/"+strconv.Itoa(i), errs))
	}
	return out
}

// DateIn converts a date that may lack day and month. It adds a fault to errs if the calendar has no such date.
func DateIn(s, pointer string, errs *watchlist.ValidationError) watchlist.PartialDate {
	d, err := watchlist.ParsePartialDate(s)
	if err != nil {
		*errs = append(*errs,
			watchlist.FieldError{Pointer: pointer, Code: "malformed", Detail: "no such date in the calendar, or outside 1850 to 2150"})
	}
	return d
}

// TimeAt converts Unix milliseconds to a time in UTC.
func TimeAt(ms int64) time.Time { return time.UnixMilli(ms).UTC() }

// maxNumber is the longest document number that is searched. A probe may send more, for the labels and remarks around it.
const maxNumber = 40

// ProbeNameIn converts a name of a traveller or claimant.
func ProbeNameIn(n client.ProbeName) watchlist.Name {
	return watchlist.Name{
		Kind: watchlist.NamePrimary, Script: watchlist.Script(n.Script),
		Full: strings.TrimSpace(n.Full), Surname: strings.TrimSpace(n.Surname), Given: strings.TrimSpace(n.Given),
	}
}

// ProbeDocumentIn converts a document of a traveller or claimant, without its expiry.
func ProbeDocumentIn(d client.ProbeDocument) watchlist.Document {
	out := watchlist.Document{
		Type: string(d.Type), Number: docnum.Shorten(NumberIn(d.Number), maxNumber), Issuer: watchlist.Country(d.Issuer),
	}
	out.Type = cmp.Or(out.Type, "other")
	return out
}

// ReencodingOut converts the progress of re-encoding the stored photos.
func ReencodingOut(r watchlist.Reencoding) client.Reencoding {
	return client.Reencoding{
		State: client.ReencodingState(r.State), Total: r.Total(), Done: r.Done, Pending: r.Pending,
		NoPhoto: r.NoPhoto, Missing: r.Missing, Failed: r.Failed, OtherEncoder: r.OtherEncoder,
	}
}

// OverrideOut converts an entry's alert override. It returns the zero value, which answers leave out, if there is none.
func OverrideOut(e *watchlist.Entry) client.AlertOverride {
	o := e.AlertOverride
	if o == nil {
		return client.AlertOverride{}
	}
	out := client.AlertOverride{
		State: client.AlertOverrideStateProposed, Reason: o.Reason, ProposedBy: o.ProposedBy, ProposedAt: OptionalTime(o.ProposedAt),
		ApprovedBy: o.ApprovedBy, ApprovedAt: OptionalTime(o.ApprovedAt), NameAlertsPerDay: o.NameAlerts,
	}
	if e.AlertsAnyway() {
		out.State = client.AlertOverrideStateApproved
	}
	return out
}

// SourceOut converts the list from which an entry was imported.
func SourceOut(s watchlist.Source) client.EntrySource {
	return client.EntrySource{Format: client.EntrySourceFormat(s.Format), List: s.List, Id: s.ID}
}

// WrittenOut converts the result of a write that has no record to show.
func WrittenOut(r command.Result) client.Written {
	return client.Written{Index: int64(r.Index), Replayed: r.Replayed}
}

func partnerAgeOut(a watchlist.PartnerAge) client.PartnerAge {
	return client.PartnerAge{
		Origin: string(a.Origin), AgeMs: a.AgeMillis, Late: a.Late, Quarantine: a.Quarantine, Unusable: int64(a.Unusable),
	}
}

// PartnerListOut converts the state of a list that is received from a partner.
func PartnerListOut(l watchlist.PartnerList) client.PartnerList {
	return client.PartnerList{
		Origin: string(l.Origin), AgeMs: l.AgeMillis, Late: l.Late, Quarantine: l.Quarantine, QuarantineDetail: l.QuarantineDetail,
		LastQuarantine: l.LastQuarantine, Feed: l.Feed, Entries: int64(l.Entries), Reports: int64(l.Reports), Bytes: int64(l.Bytes),
		Epoch: int64(l.Epoch), Size: int64(l.Size), Behind: int64(l.Behind), Deleting: int64(l.Deleting), History: l.History,
		Unusable: int64(l.Unusable), UnusableReason: l.UnusableReason, UnusableRecord: l.UnusableRecord,
		SplitView: l.SplitView, SplitWith: string(l.SplitWith), SameAs: CastAll[string](l.SameAs),
		QuarantinedAt: OptionalTime(l.QuarantinedAt), VerifiedAt: OptionalTime(l.VerifiedAt),
		WitnessedAt: OptionalTime(l.WitnessedAt), HeardAt: OptionalTime(l.HeardAt),
	}
}

// GroupWords has the contract's word for each group of fields. It is only read.
var GroupWords = map[sharing.Groups]client.FieldGroup{
	sharing.Core: client.FieldGroupCore, sharing.Identity: client.FieldGroupIdentity, sharing.Templates: client.FieldGroupTemplates,
	sharing.Documents: client.FieldGroupDocuments, sharing.Photo: client.FieldGroupPhoto, sharing.Case: client.FieldGroupCase,
	sharing.Objects: client.FieldGroupObjects,
}

// GroupsOut converts a set of field groups.
func GroupsOut(g sharing.Groups) []client.FieldGroup {
	var out []client.FieldGroup
	each := sharing.Each()
	for _, one := range append(each[:], sharing.Objects) {
		if g.Has(one) {
			out = append(out, GroupWords[one])
		}
	}
	return out
}

// GroupsIn converts a list of field groups to a set.
func GroupsIn(in []client.FieldGroup) (g sharing.Groups) {
	for one, word := range GroupWords {
		if slices.Contains(in, word) {
			g |= one
		}
	}
	return g
}

// OptionalTime converts Unix milliseconds to a time in UTC, and 0 to the zero time, which answers leave out.
func OptionalTime(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return TimeAt(ms)
}

// OptionalList returns nil for an empty list. It is for the lists that the generated types hold by pointer.
func OptionalList[T any](list []T) *[]T {
	if len(list) == 0 {
		return nil
	}
	return &list
}
