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
}

// NewStop compares a record's attachment with its entry, and computes the digests. The attachment and the entry may be nil.
func NewStop(
	table *names.Table, record *watchlist.Adjudication, a *watchlist.Attachment, state watchlist.AttachmentState, e *watchlist.Entry,
) (s Stop, err error) {
	s.State = state
	traveller := new(watchlist.Traveller)
	if a != nil {
		traveller, s.Photos = &a.Traveller, a.Traveller.Photos
		if s.TravellerDigest, err = computeDigest(record.ID, traveller); err != nil {
			return s, err
		}
	}
	s.Comparison = Compare(table, traveller, cmp.Or(e, new(watchlist.Entry)))
	counted := slices.DeleteFunc(slices.Clone(record.Steps), func(v watchlist.VerdictStep) bool { return v.Late })
	s.RecordDigest, err = computeDigest(record.ID, record.Encounter, counted)
	return s, err
}

// computeDigest returns the first 160 bits of the SHA-256 of the values' CBOR, in groups that a person can compare.
func computeDigest(values ...any) (string, error) {
	b, err := command.Marshal(values)
	if err != nil {
		return "", fmt.Errorf("compute a digest: %w", err)
	}
	groups := slices.Collect(slices.Chunk([]byte(hexSHA256(b)[:40]), 4))
	return string(bytes.Join(groups, []byte(" "))), nil
}

// embedPhoto returns a photo as the source of an image, so that a page needs no other file.
func embedPhoto(image []byte) template.URL {
	return template.URL("data:" + http.DetectContentType(image) + ";base64," + base64.StdEncoding.EncodeToString(image))
}
