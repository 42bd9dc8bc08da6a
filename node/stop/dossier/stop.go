package dossier

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"html/template"
	"net/http"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/names"
)

// TravellerWithheld is the state of a traveller who was not confirmed as a hit, and is therefore not disclosed.
const TravellerWithheld watchlist.AttachmentState = "withheld"

// Stop is what the handover page and the court's file both say of the traveller who was stopped.
type Stop struct {
	// State says whether the traveller is here, or why not.
	State      watchlist.AttachmentState   `json:"state"`
	Comparison []watchlist.FieldComparison `json:"comparison,omitempty"`
	Photos     []watchlist.TravellerPhoto  `json:"-"`
	// RecordDigest covers the search and the verdicts that counted. It leaves out the measures, which go on after a handover.
	// TravellerDigest covers the traveller's data and photos, and is "" without them.
	RecordDigest    string `json:"record_digest"`
	TravellerDigest string `json:"traveller_digest,omitempty"`
	// HandoverDigest is what RecordDigest was at the handover, if a verdict has followed.
	HandoverDigest string `json:"handover_digest,omitempty"`
	// Correction is nil unless the second line has corrected the traveller.
	Correction *Correction `json:"correction,omitempty"`
}

// Correction says who corrected a traveller, and what the officer had sent.
type Correction struct {
	By string `json:"by"`
	At int64  `json:"at"`
	// MarksError tells that something was attached in error, and is left out.
	MarksError bool `json:"marks_error,omitempty"`
	// Original holds the officer's values of the fields that were corrected, and Photos the officer's photos that were replaced.
	Original []watchlist.FieldComparison `json:"original,omitempty"`
	Photos   []watchlist.TravellerPhoto  `json:"-"`
}

// NewStop compares a record's attachment with its entry, and computes the digests. The attachment and the entry may be nil.
func NewStop(
	table *names.Table, record *watchlist.Adjudication, a *watchlist.Attachment, state watchlist.AttachmentState, e *watchlist.Entry,
) (s Stop, err error) {
	s.State = state
	traveller := new(watchlist.Traveller)
	if a != nil {
		*traveller = a.Current()
		s.Photos = traveller.Photos
		covered := []any{record.ID, &a.Traveller}
		if a.Correction != nil {
			s.Correction = describeCorrection(table, a)
			correction := *a.Correction
			_, correction.By = watchlist.SplitAccount(correction.By)
			correction.Undo, correction.ErrorsUntil, correction.SetsAside = nil, 0, "" // A post of release 1.3.0 lacks these.
			covered = append(covered, correction)
		}
		if s.TravellerDigest, err = computeDigest(covered...); err != nil {
			return s, err
		}
	}
	s.Comparison = Compare(table, traveller, cmp.Or(e, new(watchlist.Entry)))
	if s.HandoverDigest, err = digestAtHandover(record); err != nil {
		return s, err
	}
	s.RecordDigest, err = digestRecord(record)
	return s, err
}

// digestRecord returns the digest of a record's search and of the verdicts that counted when they were given.
func digestRecord(record *watchlist.Adjudication) (string, error) {
	// A post or a verifier of release 1.1.0 must get the same digest, so the fields that it does not know are left out.
	encounter := record.Encounter
	encounter.Restricted, encounter.ForDesk = false, false
	encounter.Results, encounter.Cleared, encounter.Rule = watchlist.ComparisonResults{}, nil, ""
	counted := slices.DeleteFunc(slices.Clone(record.Steps), func(v watchlist.VerdictStep) bool { return v.Late })
	for i := range counted {
		step := &counted[i]
		step.Void = false
		step.GivenOn, step.Corrected, step.DidNotCome = "", false, false
		step.Sequence = watchlist.Sequence{}
		// An edge post prints its accounts without its own name. Verdicts of earlier releases name no revision, and keep their digest.
		if step.Revision != 0 {
			_, step.By = watchlist.SplitAccount(step.By)
			_, encounter.By = watchlist.SplitAccount(encounter.By)
		}
	}
	return computeDigest(record.ID, encounter, counted)
}

func describeCorrection(table *names.Table, a *watchlist.Attachment) *Correction {
	c := &Correction{By: a.Correction.By, At: a.Correction.At, MarksError: a.Correction.MarksError()}
	current := a.Current()
	was, is := Compare(table, &a.Traveller, new(watchlist.Entry)), Compare(table, &current, new(watchlist.Entry))
	findValues := func(fields []watchlist.FieldComparison, name string) []string {
		return watchlist.FindOrZero(fields, func(f watchlist.FieldComparison) bool { return f.Field == name }).Traveller
	}
	c.Original = watchlist.Filter(was, func(f watchlist.FieldComparison) bool {
		return !slices.Equal(f.Traveller, findValues(is, f.Field))
	})
	for _, f := range is {
		if findValues(was, f.Field) == nil {
			c.Original = append(c.Original, watchlist.FieldComparison{Field: f.Field, Agreement: watchlist.AgreementUnknown})
		}
	}
	c.Photos = watchlist.Filter(a.Traveller.Photos, func(old watchlist.TravellerPhoto) bool {
		return !slices.ContainsFunc(current.Photos, func(p watchlist.TravellerPhoto) bool { return bytes.Equal(p.Image, old.Image) })
	})
	return c
}

// computeDigest returns the first 160 bits of the SHA-256 of the values' CBOR, in groups that a person can compare.
func computeDigest(values ...any) (string, error) {
	b, err := command.Marshal(values)
	if err != nil {
		return "", fmt.Errorf("compute a digest: %w", err)
	}
	groups := slices.Collect(slices.Chunk([]byte(watchlist.Digest(b)[:40]), 4))
	return string(bytes.Join(groups, []byte(" "))), nil
}

// embedPhoto returns a photo as the source of an image, so that a page needs no other file.
func embedPhoto(image []byte) template.URL {
	return template.URL("data:" + http.DetectContentType(image) + ";base64," + base64.StdEncoding.EncodeToString(image))
}
