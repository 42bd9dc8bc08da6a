package feed

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// The versions of the bodies. A receiver sets aside a record with a field that it does not
// know, so an origin publishes a later version only to a recipient that has said that it reads it.
const (
	BodiesV1 uint8 = 1
	// BodiesV2 adds ExtraDetails and ExtraOverride.
	BodiesV2 uint8 = 2
	// BodiesV3 adds ExtraObjects.
	BodiesV3 uint8 = 3
	// BodiesV4 adds ExtraOutcome, and the kinds of endings in revocation sets.
	BodiesV4 uint8 = 4
	// BodiesV5 adds ExtraPerson and ExtraStop.
	BodiesV5 uint8 = 5
	// BodiesV6 adds ExtraEscape, the last word on an executed alert in revocation sets, and disclosures and photos in a courier's file.
	BodiesV6 uint8 = 6
	// BodiesV7 adds ExtraCorrected, and the correction and the link of any ended entry in revocation sets.
	BodiesV7 uint8 = 7
	// BodiesV8 adds ExtraCase, ExtraQuality, and the arrest that an executed alert means in revocation sets.
	BodiesV8 uint8 = 8
	// BodiesV9 adds ExtraFacts and ExtraDescription.
	BodiesV9 uint8 = 9
)

// Extras is a set of the fields that later versions of the bodies add. An entry without any has
// the same bytes in all versions.
type Extras uint16

const (
	// ExtraDetails: parents, warnings and contact.
	ExtraDetails Extras = 1 << iota
	// ExtraOverride: that the entry alerts although it singles nobody out. The decision spends
	// a country's own false alerts, so it goes to its edge posts and to no partner.
	ExtraOverride
	// ExtraObjects: boats, vehicles and phones. They go only to a recipient who may see sharing.Objects.
	ExtraObjects
	// ExtraOutcome is the measure and the clearance in a hit report, and the revoked clearance in an acknowledgment.
	ExtraOutcome
	// ExtraPerson is the link between the warrants of one person.
	ExtraPerson
	// ExtraStop is the stop in a hit report.
	ExtraStop
	// ExtraEscape is the escape in a hit report.
	ExtraEscape
	// ExtraCorrected says which revisions of an entry or a reported document were corrected.
	ExtraCorrected
	// ExtraCase is what the owner needs for a person's case: action, results and absence in a hit report, reports on documents, and
	// the owner's notice that another traveller is held.
	ExtraCase
	// ExtraQuality is the unified quality score of a face.
	ExtraQuality
	// ExtraFacts is the time of a handover, the word that its person is free again, a theft, and the sighting of an object in a hit report.
	ExtraFacts
	// ExtraDescription is an entry's watchlist.Description.
	ExtraDescription
)

// ExtrasFor gives the extras that a feed may carry in a version of the bodies.
func ExtrasFor(id ID, version uint8) Extras {
	switch {
	case version < BodiesV2:
		return 0
	case version >= BodiesV9:
		return ExtrasFor(id, BodiesV8) | ExtraFacts | ExtraDescription
	case version == BodiesV8:
		return ExtrasFor(id, BodiesV7) | ExtraCase | ExtraQuality
	case version == BodiesV7:
		return ExtrasFor(id, BodiesV6) | ExtraCorrected
	case version == BodiesV6:
		return ExtrasFor(id, BodiesV5) | ExtraEscape
	case version == BodiesV5:
		return ExtrasFor(id, BodiesV4) | ExtraPerson | ExtraStop
	case version == BodiesV4:
		return ExtrasFor(id, BodiesV3) | ExtraOutcome
	case version == BodiesV3:
		return ExtrasFor(id, BodiesV2) | ExtraObjects
	case id.Post() == "":
		return ExtraDetails
	}
	return ExtraDetails | ExtraOverride
}

// ExtrasOf gives the extras that an entry has. An override that is only proposed is none.
func ExtrasOf(e *watchlist.Entry) (x Extras) {
	if e.HasDetails() {
		x |= ExtraDetails
	}
	if e.IsDescribed() {
		x |= ExtraDescription
	}
	if len(e.Objects) > 0 {
		x |= ExtraObjects
	}
	if e.Person != "" {
		x |= ExtraPerson
	}
	if e.Corrected.IsKnown() {
		x |= ExtraCorrected
	}
	if e.AlertsAnyway() {
		x |= ExtraOverride
	}
	if slices.ContainsFunc(e.Faces, func(f watchlist.Face) bool { return f.Quality.IsRated() }) {
		x |= ExtraQuality
	}
	return x
}

// Has reports whether x holds all of y.
func (x Extras) Has(y Extras) bool { return x&y == y }

// within gives the extras that a recipient of the groups g may see.
func (x Extras) within(g sharing.Groups) Extras {
	if !g.Has(sharing.Objects) {
		return x &^ ExtraObjects
	}
	return x
}

// limit gives the entry without the extras that are not in x. It does not change e, and the
// result shares memory with it.
func (x Extras) limit(e *watchlist.Entry) *watchlist.Entry {
	if x.Has(ExtrasOf(e)) {
		return e
	}
	out := *e
	if !x.Has(ExtraDetails) {
		out.Parents, out.Warnings, out.Contact = watchlist.Parents{}, nil, ""
	}
	if !x.Has(ExtraDescription) {
		out.Description = watchlist.Description{}
	}
	if !x.Has(ExtraOverride) {
		out.AlertOverride = nil
	}
	if !x.Has(ExtraCorrected) {
		out.Corrected = watchlist.Corrected{}
	}
	if !x.Has(ExtraPerson) {
		out.Person = ""
	}
	if !x.Has(ExtraObjects) {
		out.Objects = nil
	}
	if !x.Has(ExtraQuality) {
		out.Faces = slices.Clone(e.Faces)
		for i := range out.Faces {
			out.Faces[i].Quality.Components = nil
		}
	}
	return &out
}

// ExtrasOfReport returns the extras that a reported document has.
func ExtrasOfReport(r *watchlist.ReportedDocument) Extras {
	if r.Corrected != 0 {
		return ExtraCorrected
	}
	return 0
}

// limitReport is limit for a reported document.
func (x Extras) limitReport(r *watchlist.ReportedDocument) *watchlist.ReportedDocument {
	if x.Has(ExtrasOfReport(r)) {
		return r
	}
	out := *r
	out.Corrected = 0
	return &out
}

// ExtrasOfHit returns the extras that a hit report has.
func ExtrasOfHit(h *watchlist.HitReport) Extras {
	var x Extras
	if !h.HasSameOutcome(&watchlist.HitReport{}) {
		x |= ExtraOutcome
	}
	if h.Stop != (watchlist.ReportedStop{}) {
		x |= ExtraStop
	}
	if h.Stop.Escaped {
		x |= ExtraEscape
	}
	if h.Stop.WithoutFacts() != h.Stop.WithoutCase() {
		x |= ExtraCase
	}
	if h.Stop != h.Stop.WithoutFacts() {
		x |= ExtraFacts
	}
	return x
}

// carriesHit reports whether a reader would understand a report at all. An older one would take a notice for an acknowledgment,
// a document for an entry, and an object for a traveller.
func (x Extras) carriesHit(h *watchlist.HitReport) bool {
	return (x.Has(ExtraCase) || !(h.Stop.IsNotice || h.Stop.OnDocument)) && (x.Has(ExtraFacts) || h.Stop.Object == "")
}

// LimitHit returns a copy of a hit report without the extras that are not in x.
func (x Extras) LimitHit(h *watchlist.HitReport) *watchlist.HitReport {
	out := *h
	if !x.Has(ExtraStop) {
		out.Stop = watchlist.ReportedStop{}
	}
	if !x.Has(ExtraCase) {
		out.Stop = out.Stop.WithoutCase()
	}
	if !x.Has(ExtraFacts) {
		out.Stop = out.Stop.WithoutFacts()
	}
	if !x.Has(ExtraEscape) {
		out.Stop.Escaped = false
	}
	if !x.Has(ExtraOutcome) {
		out.Measure, out.ClearedAt, out.ClearedUntil = "", 0, 0
	}
	return &out
}
