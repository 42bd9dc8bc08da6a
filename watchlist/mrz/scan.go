package mrz

import (
	"errors"
	"slices"
	"strings"

	"vigie/watchlist"
)

const (
	// CodeNotFound is the code of the *watchlist.FaceError for a picture without a readable zone.
	CodeNotFound = "mrz_not_found"
	// WarningDoubtful is the code of the warning on a zone whose picture leaves characters open.
	WarningDoubtful = "doubtful_characters"
	// MaxOtherReadings is the most readings that a Scan has beside its lines.
	MaxOtherReadings = 4
	// maxProbeItems is how many names, and how many documents, a probe takes.
	maxProbeItems = 10
)

// Scan is what a picture of a data page shows.
type Scan struct {
	// Lines are the likeliest reading.
	Lines []string
	// Doubts are the characters that a person must compare with the document, in reading order.
	Doubts []Doubt
	// OtherReadings are other whole readings that the picture allows, the likeliest first.
	OtherReadings [][]string
	// Portrait is the holder's photo cut from the page, as an upright JPEG; nil if none was found.
	Portrait []byte
}

// Doubt is a character that a picture leaves open.
type Doubt struct {
	// Line and Position count from 0.
	Line, Position int
	// Others are the characters that it may also be, the likeliest first. There are none if the
	// character can hardly be seen.
	Others string
}

// Validate checks a Scan that comes from another process.
func (s Scan) Validate() error {
	malformed := errors.New("the reading of a picture is malformed")
	inAlphabet := func(text string) bool { return strings.Trim(text, Characters) == "" }
	if len(s.OtherReadings) > MaxOtherReadings {
		return malformed
	}
	for _, lines := range append([][]string{s.Lines}, s.OtherReadings...) {
		if _, err := detect(lines); err != nil || !inAlphabet(strings.Join(lines, "")) {
			return malformed
		}
	}
	for _, d := range s.Doubts {
		if d.Line < 0 || d.Line >= len(s.Lines) || d.Position < 0 || d.Position >= len(s.Lines[0]) || !inAlphabet(d.Others) {
			return malformed
		}
	}
	return nil
}

// ProbeAsOtherReading adds the name and the numbers of another reading of a zone to a probe that
// already holds the first reading. It adds only what is new, and only while the probe has room.
func (d Document) ProbeAsOtherReading(p *watchlist.Probe) {
	var other watchlist.Probe
	d.Probe(&other)
	if len(other.Names) > 0 && len(p.Names) < maxProbeItems {
		name := other.Names[0]
		if !slices.ContainsFunc(p.Names, func(n watchlist.Name) bool { return n.Full == name.Full }) {
			p.Names = append(p.Names, name)
		}
	}
	for i, doc := range other.Documents {
		known := slices.ContainsFunc(p.Documents, func(have watchlist.Document) bool {
			return have.Number == doc.Number && have.Issuer == doc.Issuer
		})
		if known || len(p.Documents) >= maxProbeItems {
			continue
		}
		if slices.Contains(other.Checked, i) {
			p.Checked = append(p.Checked, len(p.Documents))
		}
		if slices.Contains(other.Secondary, i) {
			p.Secondary = append(p.Secondary, len(p.Documents))
		}
		p.Documents = append(p.Documents, doc)
	}
}
